// The texts of an exam and their deliveries, and the author's addendum, correction and withdrawal.

import {useDraft} from './drafts.js';
import {criticalText, examText, patientLine} from './exam_facts.js';
import {placeName, tr} from './labels.js';
import {command, randomId} from './link.js';
import {ReadBack, reportBytes, snapshotOf, useForgetSigned} from './read_back.js';
import {AskText, Button, Dialog, DraftStatus, excessBytes, Field, h, moment, Trouble, useAction} from './ui.js';

/** @typedef {import('./types').Exam} Exam */
/** @typedef {import('./types').Report} Report */
/** @typedef {{exam: Exam, link: import('./link.js').Link, onDone: () => void}} ExamProps */

/** @param {Exam} exam */
function versionsOf(exam) {
  return exam.reports.filter((one) => one.version > 0).sort((a, b) => a.version - b.version);
}

/**
 * The report as it stands: the newest whole text and the addenda since. Empty once withdrawn.
 * @param {Exam} exam
 */
function currentText(exam) {
  return versionsOf(exam).reduce((before, {kind, text = ''}) => {
    if (kind === 'addendum') return `${before}\n\nADDENDUM :\n${text}`.trim();
    return kind === 'withdrawal' ? '' : text;
  }, '');
}

/**
 * The later version that ended this one's validity, if any.
 * @param {Exam} exam
 * @param {Report} report
 */
function successorOf(exam, report) {
  if (!report.version || report.kind === 'withdrawal') return undefined;
  return versionsOf(exam).find((one) => one.version > report.version && one.kind !== 'addendum');
}

/** @param {{exam: Exam, report: Report}} props */
function Acknowledgement({exam, report}) {
  const ack =
      exam.timeline.find((one) => one.event === 'CriticalAcked' && one.index > (report.index || 0));
  if (ack) return h('p', {className: 'good'}, tr('critical_acked', ack.by, moment(ack.at)));
  return exam.flags.includes('critical') && h('p', {className: 'warn'}, tr('critical_waits'));
}

/** @param {ExamProps & {report: Report}} props */
function SettleLate({exam, link, onDone, report}) {
  const [state, run] = useAction();
  const [isAdopting, setIsAdopting] = React.useState(false);
  const settle = (/** @type {boolean} */ adopt) =>
      command('settle_late', link.role, {exam: exam.exam, report: report.report, adopt})
          .then(onDone);
  return h(
      'div', {className: 'actions'},
      /READING|PRELIMINARY/.test(exam.state) &&
          h(Button, {label: tr('adopt'), onClick: () => setIsAdopting(true)}),
      h(Button,
        {label: tr('keep_mine'), onClick: () => run(() => settle(false)), disabled: state.isBusy}),
      h(Trouble, {text: state.text}), isAdopting && h(ReadBack, {
                                        exam,
                                        link,
                                        kind: 'final',
                                        text: report.text || '',
                                        isSigned: true,
                                        onSend: () => settle(true),
                                        onClose: () => setIsAdopting(false)
                                      }));
}

/** @param {{exam: Exam, report: Report, children?: any}} props */
function OneText({exam, report, children}) {
  const successor = successorOf(exam, report);
  const isWithdrawn = !!successor && successor.kind === 'withdrawal';
  const heading = [
    tr('report_' + report.kind), report.version && tr('report_version', report.version),
    report.author, moment(report.at), successor && !isWithdrawn && tr('report_replaced')
  ];
  const text = !!report.text && h('pre', {className: 'report'}, report.text);
  return h(
      'article', null,
      h('h3', {className: report.kind === 'withdrawal' ? 'bad' : ''},
        heading.filter(Boolean).join(' · '),
        report.critical && h('span', {className: 'bad'}, ' ' + criticalText(report.critical))),
      report.critical && report.kind !== 'late' && h(Acknowledgement, {exam, report}),
      isWithdrawn ?
          h('details', null, h('summary', {className: 'bad'}, tr('report_withdrawn')), text) :
          text,
      children);
}

/**
 * Every text of an exam, the newest first.
 * @param {ExamProps & {isReadOnly?: boolean}} props
 */
export function Texts({exam, link, onDone, isReadOnly}) {
  const maySettle = !isReadOnly && (link.role === 'reader' || link.role === 'duty_head');
  return h(
      React.Fragment, null,
      ...exam.reports.slice().reverse().map(
          (report) =>
              h(OneText, {key: report.report + report.kind, exam, report},
                maySettle && report.kind === 'late' && !report.settled &&
                    h(SettleLate, {exam, link, onDone, report}))));
}

/** @param {{delivery: Exam['deliveries'][0]}} props */
function Delivery({delivery}) {
  const {version, state, since, detail} = delivery;
  const to = placeName(delivery.recipient);
  const what = version ? tr('delivery_version', version, to) : tr('delivery_notice', to);
  return h(
      'p', {className: state === 'failed' ? 'bad' : 'soft'},
      `${what} : ${tr('delivery_' + state)} ${moment(since)}`,
      state !== 'acked' && detail && ` (${detail})`);
}

/**
 * Writes an addendum, or a correction, which starts from the current report.
 * @param {ExamProps & {kind: string, onClose: () => void}} props
 */
function Revision({exam, link, onDone, kind, onClose}) {
  const isCorrection = kind === 'correction';
  const start = isCorrection ? currentText(exam) : '';
  const newest = versionsOf(exam).length;
  const draft = useDraft(exam.exam, kind, '');
  useForgetSigned(draft, exam);
  const {text = start, basis = newest} = draft.source.content || {};
  const [asked, setAsked] =
      React.useState(/** @type {import('./read_back.js').Snapshot | null} */ (null));
  const isReady = !!text.trim() && text.trim() !== start.trim() && !excessBytes(text, reportBytes);
  const send = async (/** @type {string} */ critical) => {
    if (!asked) return;
    await command(
        'revise_report', link.role,
        {exam: exam.exam, report: asked.report, kind, text: asked.text, critical});
    asked.forget();
    onClose();
    onDone();
  };
  const actions = h(Button, {
    label: tr('revise_review'),
    kind: 'main',
    disabled: !isReady,
    onClick: () => setAsked(snapshotOf(draft, kind, text.trim()))
  });
  return h(
      Dialog, {title: tr('add_' + kind), exam: exam.exam, isWide: true, onClose, actions},
      h('p', {className: 'patient'}, `${patientLine(exam)} · ${examText(exam)}`),
      h('p', null, tr('revise_' + kind)),
      isCorrection && basis !== newest &&
          h('div', {className: 'callout'}, h('p', {className: 'warn'}, tr('revise_outdated')),
            h('pre', {className: 'report'}, start)),
      h(Field, {
        label: tr('text'),
        value: text,
        onChange: (/** @type {string} */ typed) =>
            draft.source.edit(typed, {about: patientLine(exam), basis}),
        isLong: true,
        isFirst: true,
        rows: isCorrection ? 14 : 6,
        maxBytes: reportBytes,
        purpose: kind
      }),
      h(DraftStatus, {draft: Object.assign({}, draft, {value: text})}),
      asked &&
          h(ReadBack,
            Object.assign({exam, link, onSend: send, onClose: () => setAsked(null)}, asked)));
}

/** @param {ExamProps & {onClose: () => void}} props */
function Withdrawal({exam, link, onDone, onClose}) {
  const report = React.useRef(randomId()).current;
  const kind = 'withdrawal';
  return h(AskText, {
    title: tr('add_withdrawal'),
    label: tr('reason'),
    text: tr('revise_withdrawal'),
    exam: exam.exam,
    purpose: kind,
    isLong: true,
    confirm: tr('add_withdrawal'),
    kind: 'danger',
    onConfirm: (/** @type {string} */ text) =>
        command('revise_report', link.role, {exam: exam.exam, report, kind, text}).then(onDone),
    patient: patientLine(exam),
    onClose
  });
}

/**
 * @param {Exam} exam
 * @param {string} role
 */
function revisionKinds(exam, role) {
  if (exam.parent || !exam.allows.includes('revise_report')) return [];
  const isWithdrawn = !currentText(exam);
  if (role !== 'reader') return isWithdrawn ? [] : ['withdrawal'];
  return isWithdrawn ? ['correction'] : ['addendum', 'correction', 'withdrawal'];
}

/**
 * The texts of an exam, where they went, and what may still be done with them.
 * @param {ExamProps & {revision?: string, isReadOnly?: boolean}} props revision: the kind to open
 *     at once
 */
export function Reports({exam, link, onDone, revision, isReadOnly}) {
  const [kind, setKind] = React.useState(revision || '');
  const key = `${exam.exam} ${kind}`;
  return h(
      'div', {className: 'part', 'data-region': 'reports'}, h('h2', null, tr('reports')),
      exam.reports.length === 0 && h('p', {className: 'soft'}, tr('nothing')),
      h(Texts, {exam, link, onDone, isReadOnly}),
      h('div', null, ...exam.deliveries.map((delivery) => h(Delivery, {delivery}))),
      h('div', {className: 'actions'},
        ...revisionKinds(exam, link.role).map((one) => h(Button, {
                                                key: one,
                                                label: tr('add_' + one),
                                                kind: one === 'withdrawal' ? 'danger' : 'plain',
                                                onClick: () => setKind(one)
                                              }))),
      kind &&
          h(kind === 'withdrawal' ? Withdrawal : Revision,
            {key, exam, link, onDone, kind, onClose: () => setKind('')}));
}
