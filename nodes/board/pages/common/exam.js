// The exam dialog that all screens share: patient, request, images, reports and history.
// An exam with `withheld` has no patient, side, notes, studies or texts.

import {ExamFacts, ExamHead, highlightedNotes} from './exam_facts.js';
import {AckChange, ExamNotes, Opinions, Question, Timeline} from './exam_history.js';
import {Reports} from './exam_reports.js';
import {tr} from './labels.js';
import {AskText, Dialog, h, Trouble, useDirectory, useExam, useKeys, usePolling} from './ui.js';

export {cautionsOf, Changes, criticalCode, criticalText, ExamFacts, ExamHead, examText, protocolText, Safety, safetyCodes, Side} from './exam_facts.js';
export {AckChange, ExamNotes, Opinions, Reports};

/** @typedef {import('./types').Exam} Exam */
/** @typedef {import('./link.js').Link} Link */

const statedReasonBytes = 200;

/**
 * Where its images are looked at, as its hospital's entry in the directory says.
 * @param {{exam: Exam | null, hint?: string}} props
 */
export function OpenImages({exam, hint}) {
  const directory = useDirectory();
  const where =
      exam && directory && directory.establishments.find((one) => one.name === exam.establishment);
  const link = React.useRef(/** @type {HTMLAnchorElement | null} */ (null));
  const open = {
    key: (hint || '').toLowerCase(),
    label: tr('open_images'),
    run: () => link.current && link.current.click()
  };
  useKeys(hint && where && where.viewer ? [open] : []);
  if (!exam || !exam.studies || !where) return null;
  const accession = exam.accessions[0] || exam.accession || '';
  const study = exam.studies[0] || '';
  if (where.viewer) {
    const fill = (/** @type {string} */ text) =>
        text.replace(/\{accession\}/g, encodeURIComponent(accession))
            .replace(/\{study\}/g, encodeURIComponent(study));
    return h(
        'a', {
          className: 'button main',
          ref: link,
          href: fill(where.viewer),
          target: '_blank',
          rel: 'noreferrer'
        },
        tr('open_images'), hint && h('kbd', null, hint));
  }
  const place = where.wado_root && study ? `${where.wado_root}/studies/${study}` :
                                           where.ae_title && `AE ${where.ae_title}`;
  const numbers = [place, accession, !where.wado_root && study].filter(Boolean).join(' · ');
  return numbers ? h('code', null, tr('fetch_images', numbers)) : null;
}

/** @param {{exam: Exam}} props */
function Standing({exam}) {
  const hasReason = exam.reason && /REFUSED|CANCELLED|HELD|NEEDS_INFO/.test(exam.state);
  const tasks = exam.tasks.map((one) => tr('task_' + one.task)).join(' · ');
  return h(
      'p', null, h('b', null, tr('state_' + exam.state)), exam.reader && ` · ${exam.reader}`,
      hasReason && ` · ${exam.reason}`,
      tasks && h('span', {className: 'warn'}, ` · ${tr('exam_tasks')} : ${tasks}`));
}

/**
 * Asks a reader why they need a patient who is not theirs.
 * @param {{exam?: string, onReason: (reason: string) => void, onClose: (isGiven: boolean) => void}}
 *     props
 */
export function AskReason({exam, onReason, onClose}) {
  return h(AskText, {
    title: [tr('access_title'), exam].filter(Boolean).join(' · '),
    text: tr('access_how'),
    label: tr('reason'),
    confirm: tr('access_confirm'),
    choices: ['access_opinion', 'access_callback', 'access_prior'].map((key) => tr(key)),
    exam,
    maxBytes: statedReasonBytes,
    onConfirm: async (/** @type {string} */ reason) => {
      onReason(reason);
      return true;
    },
    onClose: (/** @type {boolean | undefined} */ isGiven) => onClose(!!isGiven)
  });
}

/**
 * Dates an exam that is only consulted, so that a prior is not taken for today's.
 * @param {{exam: Exam}} props
 */
function ReadOnlyNotice({exam}) {
  const day = new Date(exam.received_at).toLocaleDateString('fr-FR');
  return h(
      'p', {className: 'callout calm', 'data-region': 'read-only'},
      h('b', null, tr(exam.archived ? 'exam_archived' : 'exam_read_only', day)));
}

/**
 * @param {{exam: Exam, link: Link, again: () => void, revision?: string, isReadOnly?: boolean}}
 *     props
 */
function ExamBody({exam, link, again, revision, isReadOnly}) {
  const shown = isReadOnly ? {...exam, allows: []} : exam;
  return h(
      'div', null, (isReadOnly || exam.archived) && exam.received_at && h(ReadOnlyNotice, {exam}),
      h(ExamHead, {exam}), h(Standing, {exam}), h(Question, {exam}),
      h(AckChange, {exam: shown, link, onDone: again}), h(ExamFacts, {exam}), h(OpenImages, {exam}),
      h(Reports, {exam: shown, link, revision, isReadOnly, onDone: again}), h(Opinions, {exam}),
      h(ExamNotes, {exam, without: highlightedNotes}), h(Timeline, {exam}));
}

/**
 * All of an exam, open or closed, over the screen.
 * @param {{number: string, link: Link, onClose: () => void, revision?: string, reason?: string,
 *     isReadOnly?: boolean, children?: any}} props revision: the kind of revision to open at once;
 *     reason: already stated for this access; children: actions of the screen
 */
export function ExamDialog({number, link, onClose, revision, reason, isReadOnly, children}) {
  const [stated, setStated] = React.useState({number: '', reason: ''});
  const [exam, again, refused] =
      useExam(link, number, stated.number === number ? stated.reason : reason);
  const code = refused ? refused.code : '';
  const isSettled = ['reason_required', 'erased'].includes(code) || (!!exam && !!exam.archived);
  usePolling(React.useCallback(() => {
    if (!isSettled) again();
  }, [isSettled, again]));
  if (code === 'reason_required') {
    return h(AskReason, {
      exam: number,
      onReason: (/** @type {string} */ text) => setStated({number, reason: text}),
      onClose: (/** @type {boolean} */ isGiven) => isGiven || onClose()
    });
  }
  let body = h('p', {className: 'soft'}, tr('loading'));
  if (refused) body = h(Trouble, {text: code === 'erased' ? tr('exam_erased') : refused.message});
  if (exam && code !== 'erased')
    body = h(ExamBody, {key: number, exam, link, again, revision, isReadOnly});
  return h(
      Dialog, {
        title: number,
        exam: number,
        region: 'exam-dialog',
        onClose,
        isWide: true,
        actions: children
      },
      body);
}
