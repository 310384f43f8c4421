// Merges two exams: a phone request and its order, or one patient's request under two numbers.

import {examText} from '../common/exam.js';
import {isFinished} from '../common/exam_lists.js';
import {tr} from '../common/labels.js';
import {command} from '../common/link.js';
import {Button, Dialog, Field, h, moment, patientAge, patientName, Trouble, Urgency, useAction, useDirectory, useExam, useReply} from '../common/ui.js';



/** @typedef {import('../common/types').Exam} Exam */
/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('../common/types').Json} Json */
/** @typedef {import('../common/link.js').Link} Link */

const shown = 8;

/**
 * Its hospital numbered it, and not this federation.
 * @param {Json} row
 */
function hasOrder(row) { return !['phone', 'board', ''].includes(row.order_authority || ''); }

/**
 * One of the two: whose patient it is decides, so that is shown.
 * @param {{number: string, link: Link, onChoose?: (exam: Exam) => void}} props
 */
function Candidate({number, link, onChoose}) {
  const [exam] = useExam(link, number);
  if (!exam) return h('p', {className: 'soft'}, number);
  const about =
      [number, examText(exam), moment(exam.received_at), hasOrder(exam) && exam.placer_order];
  return h(
      'div', {className: 'reg-row', 'data-exam': number}, h(Urgency, {value: exam.urgency}),
      h('div', {className: 'reg-text'}, h('b', null, patientName(exam.sealed) || tr('unknown')),
        ' ', patientAge(exam.sealed), h('br'),
        h('span', {className: 'soft'}, about.filter(Boolean).join(' · '))),
      onChoose && h(Button, {label: tr('reg_join_this', number), onClick: () => onChoose(exam)}));
}

/**
 * @param {{exam: Exam | Row, link: Link, onClose: () => void, onDone: () => void}} props
 */
export function Join({exam, link, onClose, onDone}) {
  const [open] = useReply(link, 'exams?of=' + encodeURIComponent(exam.establishment));
  const directory = useDirectory();
  const [number, setNumber] = React.useState('');
  const [typed, setTyped] = React.useState('');
  const [other, setOther] = React.useState(/** @type {Exam | null} */ (null));
  const [state, run] = useAction();
  const hospital =
      /** @type {any} */ (
          directory && directory.establishments.find((one) => one.name === exam.establishment));
  const rows =
      /** @type {Json[]} */ (open ? open.exams : [])
          .filter(
              (one) => one.establishment === exam.establishment && one.exam !== exam.exam &&
                  !one.parent && !isFinished(/** @type {Row} */ (one)));
  // The same number first, then those with an order, then the newest.
  const isSame = (/** @type {Json} */ one) =>
      2 * Number(one.placer_order === exam.placer_order) + Number(hasOrder(one));
  rows.sort((a, b) => isSame(b) - isSame(a) || b.received_at.localeCompare(a.received_at));
  const authorities = Array.from(new Set(rows.filter(hasOrder).map((one) => one.order_authority)));
  const authority = typed || authorities[0] || '';
  const isPhoned = exam.flags.includes('phoned');

  const send = (/** @type {Json} */ fields) =>
      run(() => command('link_order', link.role, fields).then(onDone));
  /** @param {Exam} second */
  const joinTo = (second) => {
    const its = /** @type {any} */ (second);
    if (isPhoned && hasOrder(its)) {
      return sendKey(its.order_authority, second.placer_order);
    }
    return send({exam: second.exam, same: exam.exam});
  };
  /**
   * @param {string} name
   * @param {string} order
   */
  const sendKey = (name, order) => send({
    exam: exam.exam,
    key: {legal_entity: hospital ? hospital.legal_entity : 0, authority: name, number: order}
  });
  if (other) {
    const confirm = h(Button, {
      label: tr('reg_join_both'),
      kind: 'danger',
      disabled: state.isBusy,
      onClick: () => joinTo(other)
    });
    return h(
        Dialog, {
          key: 'both',
          exam: exam.exam,
          title: tr('reg_join_title', exam.exam),
          onClose: () => setOther(null),
          isWide: true,
          actions: confirm
        },
        h('p', {className: 'warn'}, tr('reg_join_how')), h(Candidate, {number: exam.exam, link}),
        h(Candidate, {number: other.exam, link}), h(Trouble, {text: state.text}));
  }
  return h(
      Dialog, {title: tr('reg_join_title', exam.exam), exam: exam.exam, onClose, isWide: true},
      h(Candidate, {number: exam.exam, link}),
      h('h3', null, tr(rows.length ? 'reg_join_which' : 'reg_join_none')),
      ...rows.slice(0, shown).map(
          (one) => h(Candidate, {key: one.exam, number: one.exam, link, onChoose: setOther})),
      isPhoned &&
          h('form', {
            onSubmit: (/** @type {any} */ event) => {
              event.preventDefault();
              if (number.trim()) sendKey(authority, number.trim());
            }
          },
            h('h3', null, tr('reg_join_typed')),
            h('div', {className: 'fields'},
              h(Field, {label: tr('reg_join_number'), value: number, onChange: setNumber}),
              h(Field, {
                label: tr('reg_join_authority'),
                value: authority,
                onChange: setTyped,
                list: authorities
              })),
            h('button',
              {className: 'button', type: 'submit', disabled: !number.trim() || state.isBusy},
              tr('reg_join'))),
      h(Trouble, {text: state.text}));
}
