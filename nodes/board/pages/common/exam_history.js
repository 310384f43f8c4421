// What happened to an exam since its request: changes to acknowledge, opinions, notes, timeline.

import {examText} from './exam_facts.js';
import {eventLabel, hasText, modalityText, placeName, tr} from './labels.js';
import {command} from './link.js';
import {Button, h, moment, procedureText, Trouble, useAction} from './ui.js';

/** @typedef {import('./types').Exam} Exam */
/** @typedef {import('./types').Note} Note */

/**
 * Whether the logged-in person has a changed order to acknowledge.
 * @param {Exam | null} exam
 */
export function owesAck(exam) {
  return !!exam && exam.flags.includes('unacked_change') && exam.allows.includes('ack_change');
}

/**
 * The question of a child exam. The room asks for some readings itself, with a code.
 * @param {string} question
 */
function questionText(question) {
  return hasText('question_' + question) ? tr('question_' + question) : question;
}

/**
 * @param {string} attribute
 * @param {string} value
 */
function valueText(attribute, value) {
  if (['', 'none', 'unknown'].includes(value)) return tr('change_none');
  if (attribute === 'modality') return modalityText(value);
  if (attribute === 'procedure') return procedureText(value);
  return tr(`${attribute}_${value}`);
}

/**
 * A note's text; the room's own "side: left -> right" in words.
 * @param {Note} note
 */
function noteText({event, text}) {
  if (event === 'ReadAsked') return questionText(text);
  const change = event === 'ProcedureChanged' && /^(\w+): ?(.*?) ?-> ?(.*)$/s.exec(text);
  if (!change) return text;
  const [, what, before, after] = change;
  return `${tr('change_' + what)} : ${valueText(what, before)} → ${valueText(what, after)}`;
}

/**
 * Shown while a change awaits acknowledgement. The command carries the values on the screen, and is
 * refused if the hospital has changed them again.
 * @param {{exam: Exam | null, link: import('./link.js').Link, onDone: () => void}} props
 */
export function AckChange({exam, link, onDone}) {
  const [state, run] = useAction();
  if (!exam || !exam.flags.includes('unacked_change')) return null;
  const {modality, side, procedure} = exam;
  const acknowledge = () =>
      run(() => command('ack_change', link.role, {exam: exam.exam, modality, side, procedure}))
          .then(onDone);
  const changes = (exam.notes || []).filter((note) => note.event === 'ProcedureChanged');
  return h(
      'div', {className: 'callout alert', role: 'alert', 'data-region': 'ack-change'},
      h('p', null, tr('change_now'), ' ', h('strong', null, examText(exam))),
      ...changes.map((note) => h('p', null, `${moment(note.at)} ${noteText(note)}`)),
      owesAck(exam) &&
          h(Button,
            {label: tr('change_ack'), kind: 'main', disabled: state.isBusy, onClick: acknowledge}),
      state.text && h(Trouble, {text: state.text}));
}

/**
 * What a child exam (an opinion, a second reading) is asked, and by whom.
 * @param {{exam: Exam | null}} props
 */
export function Question({exam}) {
  if (!exam || !exam.parent) return null;
  const note = (exam.notes || []).find((one) => one.event === 'ReadAsked');
  const heading = [
    tr('purpose_' + exam.purpose), exam.parent, note && note.by && tr('opinion_asked_by', note.by)
  ];
  return h(
      'div', {className: 'callout calm', 'data-region': 'question'},
      h('b', null, heading.filter(Boolean).join(' · ')), note && h('pre', null, noteText(note)));
}

/** @param {{opinion: import('./types').Opinion}} props */
function Opinion({opinion}) {
  const {purpose, asked_by, question, reader, text, at, state} = opinion;
  const heading = [tr('purpose_' + purpose), asked_by && tr('opinion_asked_by', asked_by)];
  const isOver = /CANCELLED|REFUSED/.test(state);
  return h(
      'article', null, h('h3', null, heading.filter(Boolean).join(' · ')),
      h('pre', null, questionText(question)),
      h('p', {className: text ? 'good' : 'soft'},
        text ? tr('opinion_answer', reader, moment(at)) :
               tr(isOver ? 'opinion_ended' : 'opinion_none', tr('state_' + state))),
      text && h('pre', {className: 'report'}, text));
}

/**
 * The other readings of an exam, each with its question and answer.
 * @param {{exam: Exam}} props
 */
export function Opinions({exam}) {
  const opinions = exam.opinions || [];
  return opinions.length > 0 &&
      h('div', {className: 'part', 'data-region': 'opinions'}, h('h2', null, tr('opinions_title')),
        ...opinions.map((opinion) => h(Opinion, {opinion})));
}

/**
 * Why people did what needs a reason.
 * @param {{exam: Exam, without?: string[]}} props without: events whose notes are shown elsewhere
 */
export function ExamNotes({exam, without}) {
  const notes = (exam.notes || []).filter((note) => !(without || []).includes(note.event));
  return notes.length > 0 &&
      h('div', {className: 'part', 'data-region': 'notes'}, h('h2', null, tr('notes')),
        ...notes.map(
            (note) => h(
                'pre', null,
                h('span', {className: 'soft'},
                  [moment(note.at), note.by, eventLabel(note)].filter(Boolean).join(' · ') + ' : '),
                noteText(note))));
}

/** @param {{exam: Exam}} props */
export function Timeline({exam}) {
  return h(
      'details', {className: 'part'}, h('summary', null, tr('story')),
      h('ol', null,
        ...exam.timeline.map((one) => h('li', null, [
                               moment(one.at), eventLabel(one), one.by, placeName(one.site)
                             ].filter(Boolean).join(' · ')))));
}
