// The exam dialog that all screens share: patient, request, images, reports and history.
// Support's view of an exam has no patient, notes, studies or texts.

import {ExamFacts, ExamHead, highlightedNotes} from './exam_facts.js';
import {AckChange, ExamNotes, Opinions, Question, Timeline} from './exam_history.js';
import {Reports} from './exam_reports.js';
import {tr} from './labels.js';
import {Dialog, h, useDirectory, useExam, useKeys, usePolling} from './ui.js';

export {cautionsOf, Changes, criticalCode, criticalText, ExamFacts, ExamHead, examText, protocolText, Safety, safetyCodes, Side} from './exam_facts.js';
export {AckChange, ExamNotes, Opinions, Reports};

/** @typedef {import('./types').Exam} Exam */
/** @typedef {import('./link.js').Link} Link */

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
 * All of an exam, over the screen.
 * @param {{number: string, link: Link, onClose: () => void, revision?: string, children?: any}}
 *     props revision: the kind of revision to open at once; children: actions of the screen
 */
export function ExamDialog({number, link, onClose, revision, children}) {
  const [exam, again] = useExam(link, number);
  usePolling(again);
  return h(
      Dialog, {
        title: number,
        exam: number,
        region: 'exam-dialog',
        onClose,
        isWide: true,
        actions: children
      },
      !exam ?
          h('p', {className: 'soft'}, tr('loading')) :
          h('div', {key: number}, h(ExamHead, {exam}), h(Standing, {exam}), h(Question, {exam}),
            h(AckChange, {exam, link, onDone: again}), h(ExamFacts, {exam}), h(OpenImages, {exam}),
            h(Reports, {exam, link, revision, onDone: again}), h(Opinions, {exam}),
            h(ExamNotes, {exam, without: highlightedNotes}), h(Timeline, {exam})));
}
