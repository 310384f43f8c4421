// What is known of an exam before it is read: patient, side, changes, safety, clinical context.

import './exam_labels.js';

import {emphasised, hasText, modalityText, placeName, tr} from './labels.js';
import {Context, h, Line, moment, patientAge, patientName, procedureText, Urgency, useDirectory} from './ui.js';

/** @typedef {import('./types').Card} Card */
/** @typedef {import('./types').Exam} Exam */
/** @typedef {import('./types').Sealed} Sealed */
/** @typedef {{modality: string, region?: string, procedure?: string, side?: string}} Described */

/** The code of a critical result that its reader did not name. */
export const criticalCode = 'CRITIQUE';
export const safetyCodes = () => emphasised('context', 'safety');
/** The notes that ExamFacts shows, by their event. */
export const highlightedNotes = ['UrgencySet', 'ResultTold'];

/**
 * "RÉSULTAT CRITIQUE · AVC".
 * @param {string} code
 */
export function criticalText(code) {
  return tr('flag_critical') + (code && code !== criticalCode ? ' · ' + code : '');
}

/**
 * "TDM membre".
 * @param {Described} exam
 */
export function examName(exam) {
  const region = exam.region && exam.region !== 'unknown' ? tr('region_' + exam.region) : '';
  return [modalityText(exam.modality), region].filter(Boolean).join(' ');
}

/** @param {{side?: string}} exam */
function sideText({side}) {
  if (!side || !hasText('side_' + side)) return '';
  return side === 'both' ? tr('side_both') : tr('exam_side', tr('side_' + side));
}

/** @param {Described} exam */
function procedureOf(exam) {
  return [examName(exam), procedureText(exam.procedure)].filter(Boolean).join(' · ');
}

/**
 * "TDM membre · Scanner du genou · côté GAUCHE".
 * @param {Described} exam
 */
export function examText(exam) {
  return [procedureOf(exam), sideText(exam)].filter(Boolean).join(' · ');
}

/**
 * The protocol's name, or its code if the directory has none.
 * @param {string | undefined} code
 * @param {import('./types').Directory | null} directory
 */
export function protocolText(code, directory) {
  const found = directory && directory.protocols.find((one) => one.code === code);
  return (found && found.name) || code || '';
}

/**
 * The patient in one line, for a list or a dialog.
 * @param {Card | Exam} exam
 */
export function patientLine({sealed, establishment}) {
  return [patientName(sealed), patientAge(sealed), placeName(establishment)].filter(Boolean).join(
      ' · ');
}

/** @param {{exam: {side?: string}}} props */
export function Side({exam}) {
  const text = sideText(exam).toUpperCase();
  return text ? h('b', {className: 'side', 'data-side': exam.side}, text) : null;
}

/**
 * An exam's first line.
 * @param {{exam: Card | Exam, children?: any}} props
 */
export function ExamHead({exam, children}) {
  const flags = (exam.flags || []).filter((flag) => emphasised('flag', 'warning').includes(flag));
  return h(
      'div', {className: 'exam-head'}, h(Urgency, {value: exam.urgency}),
      h('b', {className: 'number'}, exam.exam),
      exam.parent && h('b', {className: 'purpose'}, tr('purpose_' + exam.purpose)),
      h('span', null, procedureOf(exam)), h(Side, {exam}),
      exam.withheld && h('span', {className: 'warn'}, tr('exam_side_withheld')),
      exam.establishment && h('span', {className: 'soft'}, placeName(exam.establishment)),
      ...flags.map((flag) => h('span', {className: 'warn'}, '! ' + tr('flag_' + flag))), children);
}

/**
 * @param {Sealed | undefined} sealed
 * @param {string[]} codes
 */
function itemsOf(sealed, codes) {
  const all = (sealed && sealed.context) || [];
  return codes.flatMap((code) => all.filter((one) => one.code === code));
}

/**
 * The safety items that are not a plain "no". The whole text has to be that word: "compatible IRM :
 * non" is a caution.
 * @param {Sealed | undefined} sealed
 */
export function cautionsOf(sealed) {
  const isNo = /^(n|no|non|none|néant|aucune?|(aucune|pas d['’]) ?allergie( connue)?)\.?$/i;
  return itemsOf(sealed, safetyCodes()).filter((one) => !isNo.test(one.text.trim()));
}

/**
 * Allergies, pregnancy, implants, creatinine and precautions.
 * @param {{sealed?: Sealed, isContrast?: boolean}} props isContrast: also says what is missing
 */
export function Safety({sealed, isContrast}) {
  const items = itemsOf(sealed, safetyCodes());
  const cautions = cautionsOf(sealed);
  const missing = (isContrast ? ['allergy', 'creatinine'] : [])
                      .filter((code) => !items.some((one) => one.code === code));
  if (items.length + missing.length === 0) return null;
  const textOf = (/** @type {{code: string, text: string}} */ {code, text}) =>
      code === 'creatinine' && /^[\d\s.,]+$/.test(text) ? tr('safety_no_unit', text) : text;
  return h(
      'dl', {className: cautions.length > 0 ? 'safety alert' : 'safety', 'data-region': 'safety'},
      ...items.map(
          (one) =>
              h(Line, {label: tr('context_' + one.code)},
                cautions.includes(one) ? h('strong', null, '⚠ ', textOf(one)) : textOf(one))),
      ...missing.map(
          (code) =>
              h(Line, {label: tr('context_' + code)},
                h('span', {className: 'warn'}, tr('safety_not_given')))));
}

/**
 * What later messages changed, with the old and the new value; the newest last.
 * @param {{exam?: {sealed?: Sealed}, sealed?: Sealed}} props
 */
export function Changes({exam, sealed}) {
  const items = itemsOf(sealed || (exam && exam.sealed), ['changed']);
  return items.length > 0 &&
      h('div', {className: 'callout', 'data-region': 'changes'},
        h('b', {className: 'warn'}, tr('changes_title')),
        ...items.map((one) => h('pre', null, one.text)));
}

/**
 * The note of a phoned result is "TO: TEXT", and its text often starts with the same words.
 * @param {string} text
 */
function withoutEcho(text) { return text.replace(/^([^:]+): (?=\1(\s*[,:]|$))/, ''); }

/**
 * A row for each note of one event.
 * @param {{notes?: import('./types').Note[], event: string, label: string}} props
 */
export function NoteLines({notes, event, label}) {
  return h(
      React.Fragment, null,
      ...(notes || [])
          .filter((note) => note.event === event && note.text)
          .map(
              (note) =>
                  h(Line, {label}, h('span', {className: 'warn'}, withoutEcho(note.text)),
                    h('span', {className: 'soft'}, ` (${note.by} ${moment(note.at)})`))));
}

/** @param {{sealed?: Sealed, isWithheld: boolean}} props */
function Patient({sealed, isWithheld}) {
  if (isWithheld) return h(Line, {label: tr('patient')}, tr('exam_withheld'));
  const who = (sealed && sealed.patient) || {};
  const numbers = [
    who.number && 'IPP ' + who.number, who.ins && 'INS ' + who.ins,
    who.visit && tr('exam_visit', who.visit),
    who.former_numbers && tr('exam_former', who.former_numbers.join(', '))
  ].filter(Boolean).join(' · ');
  return h(
      Line, {label: tr('patient')}, h('b', null, patientName(sealed) || tr('unknown')), ' ',
      patientAge(sealed),
      h('span', {className: who.validated ? 'good' : 'warn'},
        ' · ' + tr(who.validated ? 'identity_validated' : 'identity_provisional')),
      numbers && h('small', null, '\n' + numbers));
}

/** @param {{exam: Card & Partial<Exam>}} props */
function Requester({exam}) {
  const sealed = exam.sealed || {};
  const {name, given, rpps} = sealed.requester || {name: '', given: '', rpps: ''};
  const who = [name, given, rpps && `(${rpps})`].filter(Boolean).join(' ');
  const phones = [...new Set([sealed.callback_phone, exam.callback_phone])];
  return h(
      Line, {label: tr('requester')},
      [who, placeName(exam.establishment)].filter(Boolean).join(', '),
      ...phones.flatMap(
          (phone) =>
              phone ? [' · ', h('a', {href: 'tel:' + phone.replace(/[^+\d]/g, '')}, phone)] : []));
}

/**
 * "03/04/2026 21:14".
 * @param {string} time as HL7 writes it
 */
function hl7Time(time) {
  const parts = /^(\d{4})(\d\d)(\d\d)(?:(\d\d)(\d\d)[\d.]*)?([+-]\d{4})?$/.exec(time);
  if (!parts) return time;
  const [, year, month, day, hour, minute, zone] = parts;
  return [`${day}/${month}/${year}`, hour && `${hour}:${minute}`, zone].filter(Boolean).join(' ');
}

/**
 * The optional rows of an exam, as [label, text].
 * @param {Card & Partial<Exam>} exam
 * @param {import('./types').Directory | null} directory
 */
function rowsOf(exam, directory) {
  const sealed = exam.sealed || {};
  const asked = procedureText(sealed.procedure);
  const findings =
      (exam.findings ||
       []).map((one) => `${one.engine} ${one.version} : ${one.finding || tr('finding_none')}`);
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
 * @param {{exam: Card | Exam, details?: Exam | null}} props details: of `exams/N`, once loaded
 */
export function ExamFacts({exam, details}) {
  const directory = useDirectory();
  const known = /** @type {Card & Partial<Exam>} */ (Object.assign({}, exam, details));
  const {sealed, notes, answers} = known;
  // Nodes before level 9 do not send `withheld`.
  const isWithheld = !!(details || exam).withheld || (!!known.timeline && !notes);
  const isCut = !!sealed && !!sealed.cut && itemsOf(sealed, ['cut']).length === 0;
  return h(
      'div', {'data-exam': known.exam}, h('dl', null, h(Patient, {sealed, isWithheld})),
      h(Changes, {sealed}), h(Safety, {sealed}),
      isCut && h('p', {className: 'warn'}, tr('exam_cut')),
      h('dl', null, h(NoteLines, {notes, event: 'UrgencySet', label: tr('exam_urgency_reason')}),
        h(NoteLines, {notes, event: 'ResultTold', label: tr('exam_phoned')}),
        h(Context, {sealed, answers, without: [...safetyCodes(), 'changed']}),
        ...rowsOf(known, directory).map(([word, text]) => h(Line, {label: tr(word)}, text)),
        h(Requester, {exam: known})));
}
