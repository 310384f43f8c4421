// What is known of an exam before it is read: patient, side, changes, safety, clinical context.

import './exam.css';
import './labels';

import type {ReactNode} from 'react';

import type {Finding} from '../common/api_types';
import {emphasised, hasText, placeName, tr, type LabelKey} from '../common/labels';
import {patientAge, patientName} from '../common/patient';
import {useDirectory} from '../common/queries';
import {dayAndTime} from '../common/time';
import type {Card, Directory, Exam, Note, Sealed} from '../common/types';
import {Badge, Line} from '../design/layout';
import {joined} from '../worklist/text';
import {Urgency} from './context';
import {RecordedChecklist} from './checklist';
import {describeFinding} from './findings';
import {Changes, OrderItems, OrderSummary, OtherInformation} from './order';
import {compactTimeText} from './viewer';
import {examName, type Named} from './wording';

/** The code of a critical result that its reader did not name. */
export const criticalCode = 'CRITIQUE';
/** The notes that ExamFacts shows, by their event. */
export const highlightedNotes = ['UrgencySet', 'ResultTold', 'ProcedureChanged'];

/** "RÉSULTAT CRITIQUE · AVC". */
export function criticalText(code: string) {
  return tr('flag_critical') + (code && code !== criticalCode ? ' · ' + code : '');
}

export function sideText({side}: {side?: string}) {
  if (!side || !hasText('side_' + side)) return '';
  return side === 'both' ? tr('side_both') : tr('exam_side', tr(`side_${side}`));
}

/** "Scanner du genou · côté GAUCHE". */
export function examText(exam: Named & {side?: string}) {
  return joined(examName(exam), sideText(exam));
}

/** The protocol's name, or its code if the directory has none. */
export function protocolText(code: string | undefined, directory: Directory | null) {
  return directory?.protocols.find((one) => one.code === code)?.name || code || '';
}

/** The patient in one line, for a list or a dialog. */
export function patientLine({sealed, establishment}: Pick<Card, 'sealed' | 'establishment'>) {
  return joined(patientName(sealed), patientAge(sealed), placeName(establishment));
}

export function Side({exam}: {exam: {side?: string}}) {
  const text = sideText(exam).toUpperCase();
  return text ? (
    <b className="side" data-side={exam.side}>
      {text}
    </b>
  ) : null;
}

/** The flags that the catalogue marks as warnings. A change is shown with its values instead. */
export function Flags({exam}: {exam: Card | Exam}) {
  const flags = (exam.flags ?? []).filter(
    (flag) => emphasised('flag', 'warning').includes(flag) && !['amended', 'unacked_change'].includes(flag),
  );
  return (
    <>
      {flags.map((flag) => (
        <Badge key={flag} tone="warn">
          {tr(`flag_${flag}`)}
        </Badge>
      ))}
    </>
  );
}

/** An exam's first line. */
export function ExamHead({exam, children}: {exam: Card | Exam; children?: ReactNode}) {
  return (
    <div className="exam-head row">
      <Urgency value={exam.urgency} />
      <b className="number">{exam.exam}</b>
      {exam.parent && <b className="purpose">{tr(`purpose_${exam.purpose ?? ''}`)}</b>}
      <span>{examName(exam)}</span>
      <Side exam={exam} />
      {exam.withheld && <span className="warn">{tr('exam_side_withheld')}</span>}
      {exam.establishment && <span className="soft">{placeName(exam.establishment)}</span>}
      <Flags exam={exam} />
      {children}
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
      {(notes ?? [])
        .filter((note) => note.event === event && note.text)
        .map((note, index) => (
          <Line key={index} label={label}>
            <span className="warn">{withoutEcho(note.text)}</span>
            <span className="soft">{` (${note.by} ${dayAndTime(note.at)})`}</span>
          </Line>
        ))}
    </>
  );
}

/** @param props hasName false under a banner, which has the name and the patient number */
function Patient({sealed, hasName}: {sealed?: Sealed; hasName: boolean}) {
  const who = sealed?.patient ?? {};
  const numbers = joined(
    hasName && who.number && 'IPP ' + who.number,
    who.ins && 'INS ' + who.ins,
    who.visit && tr('exam_visit', who.visit),
    who.former_numbers && tr('exam_former', who.former_numbers.join(', ')),
  );
  return (
    <Line label={tr('patient')}>
      {hasName && (
        <>
          <b>{patientName(sealed) || tr('unknown')}</b> {patientAge(sealed) + ' · '}
        </>
      )}
      {tr(who.validated ? 'identity_validated' : 'flag_identity_provisional')}
      {numbers && <small>{'\n' + numbers}</small>}
    </Line>
  );
}

type Known = Card & Partial<Exam>;

function Requester({exam}: {exam: Known}) {
  const {name, given, rpps} = exam.sealed?.requester ?? {};
  const who = [name, given, rpps && `(${rpps})`].filter(Boolean).join(' ');
  const phones = [...new Set([exam.sealed?.callback_phone, exam.callback_phone])].filter(Boolean) as string[];
  return (
    <Line label={tr('requester')}>
      {[who, placeName(exam.establishment)].filter(Boolean).join(', ')}
      {phones.map((phone) => (
        <span key={phone}>
          {' · '}
          <a href={'tel:' + phone.replace(/[^+\d]/g, '')}>{phone}</a>
        </span>
      ))}
    </Line>
  );
}

export function Findings({exam}: {exam: {findings?: Finding[]; possible_findings?: Finding[]}}) {
  const findings = [...(exam.findings ?? []), ...(exam.possible_findings ?? [])];
  return (
    <>
      {findings.map(describeFinding).map(({text, tone, caveat, detail}, index) => (
        <div key={index} className="finding" data-region="finding">
          <Badge tone={tone}>{text}</Badge> <b className="warn">{caveat}</b> <small>{detail}</small>
        </div>
      ))}
    </>
  );
}

/** The optional rows of an exam, as [label, text]. */
function rowsOf(exam: Known, directory: Directory | null) {
  const {sealed = {}} = exam;
  const isPartial = exam.flags?.includes('partial');
  const rows: [LabelKey, string][] = [
    ['exam_time', compactTimeText(sealed.exam_time ?? '')],
    ['field_protocol', protocolText(exam.protocol, directory)],
    ['exam_instructions', exam.instructions ?? ''],
    ['images', [exam.images, isPartial && tr('images_partial')].filter(Boolean).join(' ')],
    ['exam_dose', exam.dose ?? ''],
    ['priors', exam.priors?.length ? String(exam.priors.length) : ''],
  ];
  return rows.filter(([, text]) => text);
}

interface ExamFactsProps {
  exam: Card | Exam;
  /** The reply of `exams/NUMBER`, once loaded. It overrides a card, which is as old as its event. */
  details?: Exam | null;
  /** A PatientBanner above names the patient. */
  hasBanner?: boolean;
  /** They follow the question and the hazards. */
  children?: ReactNode;
}

/** Everything needed to decide or to read. */
export function ExamFacts({exam, details, hasBanner, children}: ExamFactsProps) {
  const directory = useDirectory();
  const known = {...exam, ...details} as Known;
  const {sealed, order, notes, answers} = known;
  const isWithheld = !!(details ?? exam).withheld;
  const patient = isWithheld ? (
    <Line label={tr('patient')}>{tr('exam_withheld')}</Line>
  ) : (
    <Patient sealed={sealed} hasName={!hasBanner} />
  );
  return (
    <div data-exam={known.exam}>
      {!hasBanner && <dl>{patient}</dl>}
      <OrderSummary order={order} />
      <Changes order={order} />
      {children}
      <dl>
        <NoteLines notes={notes} event="UrgencySet" label={tr('exam_urgency_reason')} />
        <NoteLines notes={notes} event="ResultTold" label={tr('exam_phoned')} />
        <OrderItems order={order} answers={answers} />
        {!!(known.findings?.length || known.possible_findings?.length) && (
          <Line label={tr('findings')}>
            <Findings exam={known} />
          </Line>
        )}
        {rowsOf(known, directory).map(([word, text]) => (
          <Line key={word} label={tr(word)}>
            {text}
          </Line>
        ))}
        <RecordedChecklist exam={known} />
        <Requester exam={known} />
        {hasBanner && patient}
      </dl>
      <OtherInformation order={order} />
    </div>
  );
}
