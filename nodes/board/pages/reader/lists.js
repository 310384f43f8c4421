// Around the reader's exam: the waiting room, availability, unsent drafts and the reader's own
// reports.

import {valueOf, versionsOf} from '../common/draft_versions.js';
import {discardDraft, draftsStored} from '../common/drafts.js';
import {ExamDialog} from '../common/exam.js';
import {examText, patientLine} from '../common/exam_facts.js';
import {hasText, placeName, tr} from '../common/labels.js';
import {command} from '../common/link.js';
import {age, Button, clock, Dialog, h, moment, Trouble, Urgency, useAction, useExam, useKeys, usePolling, useReply, useTicks} from '../common/ui.js';

import {StepDialog} from './reading.js';



/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {(exam: string, purpose?: string) => void} Show */
/**
 * @typedef {{exam: string, kind: string, revision: number, kept_at: string, content:
 * import('../common/draft_versions.js').Content}} Stored
 */

const reportsShown = 8;
const revisions = ['addendum', 'correction', 'withdrawal'];
/** The other drafts can be sent only while the exam is being read. */
const resumable = ['report', 'told', ...revisions];

/**
 * How the room stands, in a line.
 * @param {{link: Link}} props
 */
export function Waiting({link}) {
  const [status] = useReply(link, 'status');
  useTicks();
  if (!status) return null;
  const first = status.sites.find((/** @type {any} */ one) => one.waiting) ||
      {waiting: {}, oldest_wait_ms: {}};
  const since = link.now() - Date.parse(status.now);
  return h(
      'div', {className: 'waiting'}, h('span', {className: 'soft'}, tr('room')),
      ...['p0', 'p1', 'p2', 'p3'].map(
          (one) =>
              h('span', {key: one}, h(Urgency, {value: one}), ' ',
                h('b', null, String(first.waiting[one] || 0)),
                first.oldest_wait_ms[one] > 0 &&
                    h('span', {className: 'soft'},
                      ' ' + tr('oldest', age(first.oldest_wait_ms[one] + since))))));
}

/**
 * @param {{mode: string, aside: string, onResume: () => void}} props aside: an exam that is set
 *     aside
 */
export function Availability({mode, aside, onResume}) {
  const [state, run] = useAction();
  const set = (/** @type {string} */ wanted) =>
      run(() => command('set_reader', 'reader', {mode: wanted}));
  const resume = () => {
    onResume();
    run(() => command('resume', 'reader', {exam: aside}));
  };
  useKeys([
    {key: 'n', label: tr('ready'), run: () => set('free')},
    {key: 'p', label: tr('pause'), run: () => set('away')},
  ]);
  return h(
      'section', {className: 'panel empty'},
      h('p', {className: 'big', role: 'status'}, tr(mode === 'off' ? 'ready_how' : mode)),
      h('div', {className: 'actions', style: {justifyContent: 'center'}},
        aside && h(Button, {label: tr('resume', aside), kind: 'main', onClick: resume}),
        mode !== 'free' &&
            h('button', {
              type: 'button',
              className: 'button main big',
              onClick: () => set('free'),
              disabled: state.isBusy
            },
              tr('ready'), h('kbd', null, 'N')),
        mode !== 'away' && h(Button, {label: tr('pause'), hint: 'p', onClick: () => set('away')}),
        mode !== 'rest' && h(Button, {label: tr('sleep'), onClick: () => set('rest')})),
      aside && h('p', {className: 'soft'}, tr('pause_aside')), h(Trouble, {text: state.text}));
}

/** @param {{row: Row, onShow: Show}} props */
function ExamButton({row, onShow}) {
  const label = [
    `${clock(row.ready_at)} ${row.exam}`, row.parent && tr('purpose_' + row.purpose), examText(row),
    placeName(row.establishment)
  ];
  return h(
      'button',
      {type: 'button', className: 'button', 'data-exam': row.exam, onClick: () => onShow(row.exam)},
      label.filter(Boolean).join(' · '),
      row.flags.includes('unacked_change') &&
          h('span', {className: 'warn'}, ' ' + tr('flag_unacked_change')),
      row.flags.includes('critical') &&
          h('span', {className: 'warn'}, ` ${tr('flag_critical')} : ${tr('critical_waits')}`));
}

/**
 * Exams that this reader has reported and that need another look.
 * @param {{link: Link, onShow: Show}} props
 */
export function News({link, onShow}) {
  const [news, again] = useReply(link, 'exams?of=mine');
  usePolling(again);
  const rows = /** @type {Row[]} */ (news ? news.exams : []);
  return rows.length > 0 &&
      h('section', {className: 'actions news', 'aria-label': tr('news'), 'data-region': 'news'},
        h('b', null, tr('news')),
        ...rows.map((row) => h(ExamButton, {key: row.exam, row, onShow})));
}

/** @param {{me: import('../common/types').Me, link: Link, onShow: Show}} props */
export function OwnReports({me, link, onShow}) {
  const [signed] = useReply(link, 'exams?of=VALIDATED');
  const [delivered] = useReply(link, 'exams?of=DELIVERED');
  const [isWhole, setIsWhole] = React.useState(false);
  const all = /** @type {Row[]} */ ([signed, delivered].flatMap((list) => list ? list.exams : []));
  const own = [...new Map(all.map((row) => [row.exam, row])).values()]
                  .filter((row) => row.reader === me.name)
                  .sort((a, b) => b.ready_at.localeCompare(a.ready_at));
  const rows = isWhole ? own : own.slice(0, reportsShown);
  return own.length > 0 &&
      h('section', {className: 'panel', 'data-region': 'own-reports'}, h('h2', null, tr('mine')),
        h('div', {className: 'actions'},
          ...rows.map((row) => h(ExamButton, {key: row.exam, row, onShow})),
          rows.length < own.length &&
              h(Button,
                {label: tr('reader_show_all', own.length), onClick: () => setIsWhole(true)})));
}

/**
 * An exam that the reader is not reading now.
 * @param {{link: Link, shown: {exam: string, purpose: string}, tell: (text: string) => void,
 *     onClose:
 *     () => void}} props shown.purpose: the draft to go on with
 */
export function OwnExam({link, shown, tell, onClose}) {
  const [exam] = useExam(link, shown.exam);
  const [isTelling, setIsTelling] = React.useState(shown.purpose === 'told');
  const revision = revisions.includes(shown.purpose) ? shown.purpose : '';
  return h(
      React.Fragment, null,
      h(ExamDialog, {number: shown.exam, link, revision, onClose},
        h(Button, {label: tr('told'), onClick: () => setIsTelling(true)})),
      isTelling && h(StepDialog, {
        purpose: 'told',
        number: shown.exam,
        about: exam ? patientLine(exam) : '',
        onDone: tell,
        onClose: () => setIsTelling(false)
      }));
}

/** @param {{draft: Stored}} props */
function DraftTexts({draft}) {
  return h(
      React.Fragment, null,
      ...versionsOf(draft.content).map((one) => h('pre', {className: 'report'}, valueOf(one))));
}

/** @param {{draft: Stored, onContinue: () => void, onDiscard: () => void}} props */
function DraftRow({draft, onContinue, onDiscard}) {
  const heading =
      [draft.exam, tr('draft_' + draft.kind), draft.content.about, moment(draft.kept_at)];
  return h(
      'article', {'data-exam': draft.exam, 'data-purpose': draft.kind},
      h('h3', null, heading.filter(Boolean).join(' · ')),
      h('div', {className: 'excerpt', tabIndex: 0}, h(DraftTexts, {draft})),
      h('div', {className: 'actions'}, h(Button, {
          label: tr(resumable.includes(draft.kind) ? 'go_on' : 'reader_view'),
          onClick: onContinue
        }),
        h(Button, {label: tr('throw_away'), onClick: onDiscard})));
}

/** @param {{draft: Stored, onClose: () => void}} props */
function DiscardDialog({draft, onClose}) {
  const [state, run] = useAction();
  const discard = () =>
      run(() => discardDraft(draft.exam, draft.kind, draft.revision).then(onClose));
  const actions = h(Button, {label: tr('throw_away'), kind: 'danger', onClick: discard});
  return h(
      Dialog, {title: `${tr('throw_away')} ${draft.exam}`, exam: draft.exam, onClose, actions},
      h('p', null, tr('throw_how')), h(DraftTexts, {draft}), h(Trouble, {text: state.text}));
}

/**
 * Every text that this reader has typed and not sent.
 * @param {{link: Link, isHidden: boolean, onShow: Show, onOpen: (opened:
 *     import('./reading.js').Opened) => void}} props
 */
export function DraftList({link, isHidden, onShow, onOpen}) {
  const [reply, again] = useReply(link, isHidden ? '' : 'drafts?kind=all');
  React.useEffect(() => draftsStored.subscribe(again), [again]);
  const [discarded, setDiscarded] = React.useState(/** @type {Stored | null} */ (null));
  const drafts = /** @type {Stored[]} */ (reply ? reply.drafts : [])
                     .filter(
                         ({kind, content}) => hasText('draft_' + kind) &&
                             versionsOf(content).some((one) => one.text));
  const resume = (/** @type {Stored} */ {exam, kind, content}) => kind === 'report' ?
      onOpen({exam, epoch: content.epoch || {}, card: null}) :
      onShow(exam, kind);
  return h(
      React.Fragment, null,
      drafts.length > 0 &&
          h('section', {className: 'panel', 'data-region': 'drafts'}, h('h2', null, tr('drafts')),
            ...drafts.map((draft) => h(DraftRow, {
                            key: `${draft.exam} ${draft.kind}`,
                            draft,
                            onContinue: () => resume(draft),
                            onDiscard: () => setDiscarded(draft)
                          }))),
      discarded && h(DiscardDialog, {draft: discarded, onClose: () => setDiscarded(null)}));
}
