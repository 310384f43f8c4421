// What is known of an exam before it is read: patient, side, changes, safety, clinical context.

import './exam.css';
import './labels';

import type {ReactNode} from 'react';

import {emphasised, hasText, modalityText, placeName, tr} from '../common/labels';
import {patientAge, patientName, procedureText} from '../common/patient';
import {useDirectory} from '../common/queries';
import {moment} from '../common/time';
import type {Card, Directory, Exam, Note, Sealed} from '../common/types';
import {Line} from '../design/layout';
import {Context, Urgency} from './context';

export type Described = {modality: string; region?: string; procedure?: string; side?: string};

/** The code of a critical result that its reader did not name. */
export const criticalCode = 'CRITIQUE';
export const safetyCodes = () => emphasised('context', 'safety');
/** The notes that ExamFacts shows, by their event. */
export const highlightedNotes = ['UrgencySet', 'ResultTold'];

/** "RÉSULTAT CRITIQUE · AVC". */
export function criticalText(code: string) {
  return tr('flag_critical') + (code && code !== criticalCode ? ' · ' + code : '');
}

/** "TDM membre". */
export function examName(exam: Described) {
  const region = exam.region && exam.region !== 'unknown' ? tr('region_' + exam.region) : '';
  return [modalityText(exam.modality), region].filter(Boolean).join(' ');
}

function sideText({side}: {side?: string}) {
  if (!side || !hasText('side_' + side)) return '';
  return side === 'both' ? tr('side_both') : tr('exam_side', tr('side_' + side));
}

export function procedureOf(exam: Described) {
  return [examName(exam), procedureText(exam.procedure)].filter(Boolean).join(' · ');
}

/** "TDM membre · Scanner du genou · côté GAUCHE". */
export function examText(exam: Described) {
  return [procedureOf(exam), sideText(exam)].filter(Boolean).join(' · ');
}

/** The protocol's name, or its code if the directory has none. */
export function protocolText(code: string | undefined, directory: Directory | null) {
  const found = directory && directory.protocols.find((one) => one.code === code);
  return (found && found.name) || code || '';
}

/** The patient in one line, for a list or a dialog. */
export function patientLine({sealed, establishment}: Card | Exam) {
  return [patientName(sealed), patientAge(sealed), placeName(establishment)].filter(Boolean).join(' · ');
}

export function Side({exam}: {exam: {side?: string}}) {
  const text = sideText(exam).toUpperCase();
  return text ? (
    <b className="side" data-side={exam.side}>
      {text}
    </b>
  ) : null;
}

/** An exam's first line. */
export function ExamHead({exam, children}: {exam: Card | Exam; children?: ReactNode}) {
  const flags = (exam.flags || []).filter((flag) => emphasised('flag', 'warning').includes(flag));
  return (
    <div className="exam-head">
      <Urgency value={exam.urgency} />
      <b className="number">{exam.exam}</b>
      {exam.parent && <b className="purpose">{tr('purpose_' + exam.purpose)}</b>}
      <span>{procedureOf(exam)}</span>
      <Side exam={exam} />
      {exam.withheld && <span className="warn">{tr('exam_side_withheld')}</span>}
      {exam.establishment && <span className="soft">{placeName(exam.establishment)}</span>}
      {flags.map((flag, index) => (
        <span key={index} className="warn">
          {'! ' + tr('flag_' + flag)}
        </span>
      ))}
      {children}
    </div>
  );
}

function itemsOf(sealed: Sealed | undefined, codes: string[]) {
  const all = (sealed && sealed.context) || [];
  return codes.flatMap((code) => all.filter((one) => one.code === code));
}

/**
 * The safety items that are not a plain "no". The whole text has to be that word: "compatible IRM :
 * non" is a caution.
 */
export function cautionsOf(sealed: Sealed | undefined) {
  const isNo = /^(n|no|non|none|néant|aucune?|(aucune|pas d['’]) ?allergie( connue)?)\.?$/i;
  return itemsOf(sealed, safetyCodes()).filter((one) => !isNo.test(one.text.trim()));
}

/**
 * Allergies, pregnancy, implants, creatinine and precautions.
 * @param props isContrast: also says what is missing
 */
export function Safety({sealed, isContrast}: {sealed?: Sealed; isContrast?: boolean}) {
  const items = itemsOf(sealed, safetyCodes());
  const cautions = cautionsOf(sealed);
  const missing = (isContrast ? ['allergy', 'creatinine'] : []).filter(
    (code) => !items.some((one) => one.code === code),
  );
  if (items.length + missing.length === 0) return null;
  const textOf = ({code, text}: {code: string; text: string}) =>
    code === 'creatinine' && /^[\d\s.,]+$/.test(text) ? tr('safety_no_unit', text) : text;
  return (
    <dl className={cautions.length > 0 ? 'safety alert' : 'safety'} data-region="safety">
      {items.map((one, index) => (
        <Line key={index} label={tr('context_' + one.code)}>
          {cautions.includes(one) ? (
            <strong>
              {'⚠ '}
              {textOf(one)}
            </strong>
          ) : (
            textOf(one)
          )}
        </Line>
      ))}
      {missing.map((code, index) => (
        <Line key={index} label={tr('context_' + code)}>
          <span className="warn">{tr('safety_not_given')}</span>
        </Line>
      ))}
    </dl>
  );
}

/** What later messages changed, with the old and the new value; the newest last. */
export function Changes({exam, sealed}: {exam?: {sealed?: Sealed}; sealed?: Sealed}) {
  const items = itemsOf(sealed || (exam && exam.sealed), ['changed']);
  if (items.length === 0) return null;
  return (
    <div className="callout" data-region="changes">
      <b className="warn">{tr('changes_title')}</b>
      {items.map((one, index) => (
        <pre key={index}>{one.text}</pre>
      ))}
    </div>
  );
}

/** The note of a phoned result is "TO: TEXT", and its text often starts with the same words. */
function withoutEcho(text: string) {
  return text.replace(/^([^:]+): (?=\1(\s*[,:]|$))/, '');
}

/** A row for each note of one event. */
export function NoteLines({notes, event, label}: {notes?: Note[]; event: string; label: string}) {
  return (
    <>
      {(notes || [])
        .filter((note) => note.event === event && note.text)
        .map((note, index) => (
          <Line key={index} label={label}>
            <span className="warn">{withoutEcho(note.text)}</span>
            <span className="soft">{` (${note.by} ${moment(note.at)})`}</span>
          </Line>
        ))}
    </>
  );
}

function Patient({sealed, isWithheld}: {sealed?: Sealed; isWithheld: boolean}) {
  if (isWithheld) return <Line label={tr('patient')}>{tr('exam_withheld')}</Line>;
  const who = (sealed && sealed.patient) || {};
  const numbers = [
    who.number && 'IPP ' + who.number,
    who.ins && 'INS ' + who.ins,
    who.visit && tr('exam_visit', who.visit),
    who.former_numbers && tr('exam_former', who.former_numbers.join(', ')),
  ]
    .filter(Boolean)
    .join(' · ');
  return (
    <Line label={tr('patient')}>
      <b>{patientName(sealed) || tr('unknown')}</b> {patientAge(sealed)}
      <span className={who.validated ? 'good' : 'warn'}>
        {' · ' + tr(who.validated ? 'identity_validated' : 'identity_provisional')}
      </span>
      {numbers && <small>{'\n' + numbers}</small>}
    </Line>
  );
}

function Requester({exam}: {exam: Card & Partial<Exam>}) {
  const sealed = exam.sealed || {};
  const {name, given, rpps} = sealed.requester || {name: '', given: '', rpps: ''};
  const who = [name, given, rpps && `(${rpps})`].filter(Boolean).join(' ');
  const phones = [...new Set([sealed.callback_phone, exam.callback_phone])];
  return (
    <Line label={tr('requester')}>
      {[who, placeName(exam.establishment)].filter(Boolean).join(', ')}
      {phones.flatMap((phone) =>
        phone ? [' · ', <a href={'tel:' + phone.replace(/[^+\d]/g, '')}>{phone}</a>] : [],
      )}
    </Line>
  );
}

/**
 * "03/04/2026 21:14".
 * @param time as HL7 writes it
 */
function hl7Time(time: string) {
  const parts = /^(\d{4})(\d\d)(\d\d)(?:(\d\d)(\d\d)[\d.]*)?([+-]\d{4})?$/.exec(time);
  if (!parts) return time;
  const [, year, month, day, hour, minute, zone] = parts;
  return [`${day}/${month}/${year}`, hour && `${hour}:${minute}`, zone].filter(Boolean).join(' ');
}

/** The optional rows of an exam, as [label, text]. */
function rowsOf(exam: Card & Partial<Exam>, directory: Directory | null) {
  const sealed = exam.sealed || {};
  const asked = procedureText(sealed.procedure);
  const findings = (exam.findings || []).map(
    (one) => `${one.engine} ${one.version} : ${one.finding || tr('finding_none')}`,
  );
  const isPartial = (exam.flags || []).includes('partial');
  return [
    ['context_procedure', asked !== procedureText(exam.procedure) ? asked : ''],
    ['exam_time', hl7Time(sealed.exam_time || '')],
    ['context_document', (sealed.documents || []).map((one) => one.label || one.type).join('\n')],
    ['protocol', protocolText(exam.protocol, directory)],
    ['images', `${exam.images || 0} ${isPartial ? tr('images_partial') : ''}`],
    ['priors', (exam.priors || []).join('\n')],
    ['findings', findings.join('\n')],
  ].filter(([, text]) => text);
}

/**
 * Everything needed to decide or to read. A card is as old as its event, so `details` come first.
 * @param props details: of `exams/N`, once loaded
 */
export function ExamFacts({exam, details}: {exam: Card | Exam; details?: Exam | null}) {
  const directory = useDirectory();
  const known = Object.assign({}, exam, details) as Card & Partial<Exam>;
  const {sealed, notes, answers} = known;
  // Nodes before level 9 do not send `withheld`.
  const isWithheld = !!(details || exam).withheld || (!!known.timeline && !notes);
  const isCut = !!sealed && !!sealed.cut && itemsOf(sealed, ['cut']).length === 0;
  return (
    <div data-exam={known.exam}>
      <dl>
        <Patient sealed={sealed} isWithheld={isWithheld} />
      </dl>
      <Changes sealed={sealed} />
      <Safety sealed={sealed} />
      {isCut && <p className="warn">{tr('exam_cut')}</p>}
      <dl>
        <NoteLines notes={notes} event="UrgencySet" label={tr('exam_urgency_reason')} />
        <NoteLines notes={notes} event="ResultTold" label={tr('exam_phoned')} />
        <Context sealed={sealed} answers={answers} without={[...safetyCodes(), 'changed']} />
        {rowsOf(known, directory).map(([word, text], index) => (
          <Line key={index} label={tr(word)}>
            {text}
          </Line>
        ))}
        <Requester exam={known} />
      </dl>
    </div>
  );
}
