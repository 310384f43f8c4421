// The requester's screen: items that need action, exams in progress and reports. The technologist's
// screen is in technologist.js.

import {countUnfinished, CutNote} from '../common/exam_lists.js';
import {addTexts, tr, trCount} from '../common/labels.js';
import {PendingList} from '../common/outage.js';
import {age, Button, clock, h, moment, Urgency, useKeys, useTicks} from '../common/ui.js';

import {Needs, needsOf, Who} from './action_items.js';
import {OpenExam, useShownExam} from './actions.js';
import {Top, useRinging, useTold} from './alarm.js';
import {isOver, isSigned, isWithdrawn, nameOf, reportsOf, since, useExams, useSeen} from './exams.js';
import {formOf} from './form.js';
import {RequestForm, useRequestDraft} from './request.js';
import {SecondQuestion} from './results.js';
import {Making} from './technologist.js';
import {UrgencyAnswer, useGuardPhone} from './urgency.js';



/** @typedef {import('./exams.js').HospitalExam} HospitalExam */
/** @typedef {import('./action_items.js').Need} Need */
/** @typedef {import('../common/link.js').Link} Link */

addTexts({
  hospital_under_way: ['Examens en cours', 'Exams in progress'],
  hospital_none_under_way: [
    'Aucun examen en cours. N pour en demander un.', 'No exam in progress. Press N to request one.'
  ],
  hospital_reports: ['Comptes rendus', 'Reports'],
  hospital_no_reports: ['Les comptes rendus arriveront ici.', 'Reports will appear here.'],
  hospital_since: ['depuis {0}', 'for {0}'],
  hospital_until: ['compte rendu attendu avant {0}', 'report expected before {0}'],
  hospital_late: ['attendu à {0}, en retard', 'expected at {0}, overdue'],
  hospital_unread: ['NON LU', 'UNREAD'],
  hospital_version: ['{0} versions', '{0} versions'],
  hospital_find: ['Chercher un patient', 'Find a patient'],
  hospital_more: ['Montrer les {0} autres', 'Show {0} more'],
  hospital_more_one: ['Montrer le dernier', 'Show {0} more'],
  hospital_draft: ['Brouillon non envoyé : {0}', 'Draft not sent: {0}'],
  hospital_go: ['Aller à ce qui vous attend', 'Go to the next action'],
  hospital_call_to_add: [
    '{0} : la demande est venue d’ailleurs. Complétez-la là-bas, ou appelez la garde : {1}',
    '{0}: the request was sent from another system. Amend it there, or call the on-call service: {1}'
  ],
});

/** @param {import('../app.js').ScreenProps} props */
export function Hospital({me, link}) {
  return h(link.role === 'technologist' ? Making : Asking, {me, link});
}

/** @param {import('../app.js').ScreenProps} props */
function Asking({me, link}) {
  const [exams, list] = useExams(link, me.establishment);
  const [isSeen, see] = useSeen();
  const [shown, setShown] = useShownExam(exams);
  const [told, setTold] = useTold();
  const [asking, setAsking] = useRequestForm();
  const phone = useGuardPhone(me.site);
  const [openedAt] = React.useState(link.now());
  const needs = needsOf(exams, isSeen, me.name);
  const [ringing, hear] = useRinging(needs.flatMap((need) => alarmsOf(need, openedAt)));
  const ask = () => setAsking(asking || {});
  useKeys([
    {key: 'n', label: tr('hospital_new'), run: ask},
    {key: 'a', label: tr('hospital_go'), run: goToNeed},
    {key: 's', label: tr('hospital_heard'), run: hear},
  ]);
  // The report that is on screen when the details are there counts as read; a later one does not.
  React.useEffect(() => {
    const [last] = shown ? reportsOf(shown) : [];
    if (shown && last) see(`${shown.exam} report ${last.report}`);
  }, [shown && shown.timeline && shown.exam]);
  const add = (/** @type {HospitalExam} */ exam) => {
    const known = formOf(exam);
    setShown(null);
    return known ? setAsking({known}) : setTold(tr('hospital_call_to_add', nameOf(exam), phone));
  };
  return h(
      React.Fragment, null, h(Top, {ringing, onHeard: hear, told}), h(Needs, {
        link,
        needs,
        phone,
        onSeen: see,
        onOpen: (/** @type {Need} */ need) => setShown(need.exam)
      }),
      !asking && h(AskButton, {onClick: ask}), asking && h(RequestForm, {
                                                 key: asking.known ? asking.known.exam : '',
                                                 hospital: me.establishment,
                                                 exams,
                                                 known: asking.known,
                                                 onSent: (/** @type {string} */ text) => {
                                                   setTold(text);
                                                   setAsking(null);
                                                 },
                                                 onClose: () => setAsking(null)
                                               }),
      h(CutNote, {lists: [list]}),
      !list.isLoaded ? h(PendingList, {link}) :
                       h('div', {className: exams.length > 0 ? 'hospital-columns' : ''},
                         h(UnderWay, {link, exams, list, phone, onOpen: setShown}),
                         h(Read, {exams, isSeen, onOpen: setShown})),
      shown && h(OpenExam, {
        key: shown.exam,
        link,
        exam: shown,
        phone,
        onTell: setTold,
        onClose: () => setShown(null),
        onAdd: isOver(shown) || shown.parent ? undefined : () => add(shown)
      }));
}

function goToNeed() {
  const first = /** @type {HTMLElement | null} */ (
      document.querySelector('.hospital-need input, .hospital-need button'));
  if (first) first.focus();
}

/**
 * @typedef {{known?: import('./form.js').Form}} OpenForm known: the request to complete
 */

/**
 * Which form is open. A page that is loaded again opens the request that was being written.
 * @returns {[OpenForm | null, (form: OpenForm | null) => void]}
 */
function useRequestForm() {
  const [asking, setAsking] = React.useState(/** @type {OpenForm | null} */ (null));
  const draft = useRequestDraft();
  React.useEffect(() => {
    const isIdle = document.activeElement === document.body;
    if (draft.isLoaded && draft.value.id && isIdle) setAsking((before) => before || {});
  }, [draft.isLoaded]);
  return [asking, setAsking];
}

/** @param {{onClick: () => void}} props */
function AskButton({onClick}) {
  const {value} = useRequestDraft();
  return h(
      'div', {className: 'actions hospital-ask'},
      h('button', {type: 'button', className: 'button main big', onClick}, tr('hospital_new'),
        h('kbd', {'aria-hidden': true}, 'N')),
      value.id && h('p', {className: 'warn'}, tr('hospital_draft', value.name || tr('unknown'))));
}

/**
 * @param {Need} need
 * @param {number} openedAt reports from before the page was opened do not chime
 * @returns {import('./alarm.js').Alarm[]}
 */
function alarmsOf({kind, key, exam, isNoted}, openedAt) {
  const isOnce = exam.alert === 'chime';
  const isArrival = kind === 'report' || kind === 'second';
  if (isNoted || (isArrival && Date.parse(since(exam)) < openedAt)) return [];
  const isVital = exam.alert === 'alarm';
  return [{key, title: tr('hospital_need_' + kind), patient: nameOf(exam), isVital, isOnce}];
}

/**
 * Where each exam stands, the most urgent first.
 * @param {{link: Link, exams: HospitalExam[], list: import('../common/exam_lists.js').ExamList,
 *     phone: string, onOpen: (exam: HospitalExam) => void}} props
 */
function UnderWay({link, exams, list, phone, onOpen}) {
  useTicks(10000);
  const open = exams.filter((exam) => !isOver(exam));
  return h(
      'section', {className: 'panel'},
      h('h2', null,
        `${tr('hospital_under_way')} · ${list.isCut ? countUnfinished(list) : open.length}`),
      open.length === 0 && h('p', {className: 'empty'}, tr('hospital_none_under_way')),
      h('ul', {className: 'hospital-list'},
        ...open.map(
            (exam) =>
                h('li', {key: exam.exam, 'data-exam': exam.exam},
                  h(Stand, {link, exam, phone, onOpen})))));
}

/**
 * When its report should be there.
 * @param {{exam: HospitalExam, now: number}} props
 */
function Expected({exam, now}) {
  if (!exam.deadline_at) return null;
  const isLate = Date.parse(exam.deadline_at) < now;
  return h(
      'span', {className: isLate ? 'warn' : 'soft'},
      ' · ' + tr(isLate ? 'hospital_late' : 'hospital_until', clock(exam.deadline_at)));
}

/**
 * @param {{link: Link, exam: HospitalExam, phone: string, onOpen: (exam: HospitalExam) => void}}
 *     props
 */
function Stand({link, exam, phone, onOpen}) {
  const what = tr('progress_' + exam.state);
  const who = exam.state === 'READING' && exam.reader ? ` (${exam.reader})` : '';
  return h(
      'button', {type: 'button', className: 'hospital-row', onClick: () => onOpen(exam)},
      h(Who, {exam}), h(Urgency, {value: exam.urgency}),
      h('span', {className: 'hospital-stand'}, what + who + ' ',
        h('span', {className: 'soft'},
          tr('hospital_since', age(link.now() - Date.parse(since(exam))))),
        h(Expected, {exam, now: link.now()})),
      h(UrgencyAnswer, {exam, phone}), h(SecondQuestion, {exam}));
}

const shownFirst = 20;

/**
 * What was read, the newest first.
 * @param {{exams: HospitalExam[], isSeen: (what: string) => boolean, onOpen: (exam: HospitalExam)
 *     => void}} props
 */
function Read({exams, isSeen, onOpen}) {
  const [sought, setSought] = React.useState('');
  const [isWhole, setIsWhole] = React.useState(false);
  const plain = (/** @type {string} */ text) =>
      text.normalize('NFD').replace(/[\u0300-\u036f]/g, '').toLowerCase();
  const fits = (/** @type {HospitalExam} */ exam) =>
      plain(`${nameOf(exam)} ${exam.exam}`).includes(plain(sought.trim()));
  const all = exams.filter((exam) => isSigned(exam) && fits(exam))
                  .sort((a, b) => since(b).localeCompare(since(a)));
  const some = isWhole ? all : all.slice(0, shownFirst);
  return h(
      'section', {className: 'panel'}, h('h2', null, `${tr('hospital_reports')} · ${all.length}`),
      (all.length > 8 || sought) && h('input', {
        type: 'search',
        className: 'hospital-find',
        'aria-label': tr('hospital_find'),
        placeholder: tr('hospital_find'),
        value: sought,
        onChange: (/** @type {any} */ event) => setSought(event.target.value)
      }),
      all.length === 0 && h('p', {className: 'empty'}, tr('hospital_no_reports')),
      h('ul', {className: 'hospital-list'},
        ...some.map(
            (exam) =>
                h('li', {key: exam.exam, 'data-exam': exam.exam},
                  h(ReadRow, {exam, isSeen, onOpen})))),
      all.length > some.length && h(Button, {
        label: trCount('hospital_more', all.length - some.length),
        onClick: () => setIsWhole(true)
      }));
}

/**
 * @param {{exam: HospitalExam, isSeen: (what: string) => boolean, onOpen: (exam: HospitalExam) =>
 *     void}} props
 */
function ReadRow({exam, isSeen, onOpen}) {
  const reports = reportsOf(exam);
  const last = reports[0];
  const isNew = !!last && !isSeen(`${exam.exam} report ${last.report}`);
  const kind = last && last.kind !== 'final' ? ' · ' + tr('report_' + last.kind) : '';
  return h(
      'button', {type: 'button', className: 'hospital-row', onClick: () => onOpen(exam)},
      h(Who, {exam}),
      isWithdrawn(exam) ? h('b', {className: 'bad'}, tr('report_withdrawal')) :
                          isNew && h('b', {className: 'warn'}, tr('hospital_unread')),
      h('span', {className: 'hospital-stand soft'}, moment(since(exam)) + kind,
        last && ` · ${last.author}`,
        reports.length > 1 && ' · ' + tr('hospital_version', reports.length)),
      h(SecondQuestion, {exam}));
}
