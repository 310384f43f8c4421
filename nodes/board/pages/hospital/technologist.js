// The technologist's screen: the current exam in large type, the next ones, and cancelled ones.

import {protocolText} from '../common/exam.js';
import {CutNote} from '../common/exam_lists.js';
import {addTexts, tr} from '../common/labels.js';
import {PendingList} from '../common/outage.js';
import {Button, h, Urgency, useDirectory, useKeys, useTicks} from '../common/ui.js';

import {Needs, Who} from './action_items.js';
import {OpenExam, useShownExam} from './actions.js';
import {Top, useRinging, useTold} from './alarm.js';
import {isToMake, moreOf, Now} from './current_exam.js';
import {because, isGiven, nameOf, questionOf, since, useExams, useSeen} from './exams.js';
import {useGuardPhone} from './urgency.js';



/** @typedef {import('./exams.js').HospitalExam} HospitalExam */
/** @typedef {import('./alarm.js').Alarm} Alarm */
/** @typedef {import('../common/link.js').Link} Link */

addTexts({
  making_now: ['À réaliser', 'To perform'],
  making_next: ['Ensuite', 'Next'],
  making_none: [
    'Rien à réaliser. Le prochain examen sonnera ici.',
    'No exam to perform. The next one will ring here.'
  ],
  making_none_next: ['Rien d’autre', 'Nothing else'],
  making_protocol: ['Protocole', 'Protocol'],
  making_changed: ['PROTOCOLE CHANGÉ, version {0}', 'PROTOCOL CHANGED, version {0}'],
  making_seen: ['Protocole vu', 'Acknowledge the protocol'],
  making_begin: ['Commencer l’examen', 'Start the exam'],
  making_begun: ['Commencé à {0}', 'Started at {0}'],
  making_images: ['Nombre d’images', 'Number of images'],
  making_accession: ['N° d’accession', 'Accession number'],
  making_complete: ['Images complètes', 'Images complete'],
  making_complete_how: [
    'Toutes les images sont là : l’examen part aux radiologues.',
    'All images have been sent: the exam goes to the radiologists.'
  ],
  making_so_far: ['{0} images reçues', '{0} images received'],
  making_so_far_one: ['{0} image reçue', '{0} image received'],
  making_count: ['un nombre, s’il vous plaît', 'enter a number'],
  making_more: ['UN RADIOLOGUE ATTEND DES IMAGES', 'A RADIOLOGIST IS WAITING FOR IMAGES'],
  making_unreadable: [
    'Images illisibles ou absentes à la lecture ({0}) : renvoyez-les, puis « Images complètes »',
    'The radiologist found images missing or unreadable ({0}). Send them again, then press “Images complete”.'
  ],
  making_stop: ['NE PAS RÉALISER', 'DO NOT PERFORM'],
  making_still: ['À RÉALISER QUAND MÊME, lu par {0}', 'PERFORM ANYWAY, to be read by {0}'],
  making_day: ['le service de jour', 'the day service'],
  making_understood: ['Compris', 'Understood'],
  making_cancel_asked: [
    'ANNULATION DEMANDÉE : la garde répond, attendez si vous le pouvez',
    'CANCELLATION REQUESTED: wait for the on-call service’s answer if you can'
  ],
  making_urgent: ['Plus urgent : {0}', 'More urgent: {0}'],
  making_look: ['Le prendre', 'Switch to it'],
  making_sent: [
    '{0} : images complètes, parti aux radiologues',
    '{0}: images complete, sent to the radiologists'
  ],
  making_whole: ['Tout l’examen', 'Full record'],
  making_changed_request: ['DEMANDE MODIFIÉE', 'REQUEST CHANGED'],
  making_ack_first: [
    'Prenez connaissance de la modification avant de continuer.',
    'Acknowledge the change before you continue.'
  ],
  making_over:
      ['Cet examen n’est plus à réaliser : {0}', 'This exam is no longer to be performed: {0}'],
  making_go_on: ['Examen suivant', 'Next exam'],
});

const recent = 2 * 3600 * 1000;



/**
 * Accepted, and then stopped: somebody may be about to make it.
 * @param {HospitalExam} exam
 * @param {number} now
 */
function isStopped(exam, now) {
  const isOff = exam.state === 'CANCELLED' || exam.state === 'HELD';
  return isOff && !!exam.protocol && exam.reason !== 'joined' &&
      now - Date.parse(since(exam)) < recent;
}

/** @param {HospitalExam} exam */
const lastEntry = (exam) => Math.max(0, ...(exam.timeline || []).map((one) => one.index));

/** @param {import('../app.js').ScreenProps} props */
export function Making({me, link}) {
  useTicks(10000);
  const [all, list] = useExams(link, me.establishment);
  const [isSeen, see] = useSeen();
  // The exam on screen changes only by the technologist's own action, whatever becomes of it.
  const [current, choose] = useShownExam(all);
  const [shown, setShown] = useShownExam(all);
  const [done, setDone] = React.useState(/** @type {HospitalExam | null} */ (null));
  const [told, setTold] = useTold();
  const phone = useGuardPhone(me.site);
  // An exam that was just finished stays listed until the news of it arrives.
  const isStale = (/** @type {HospitalExam} */ exam) =>
      !!done && done.exam === exam.exam && lastEntry(done) === lastEntry(exam);
  const queue = all.filter((exam) => isToMake(exam) && !isStale(exam));
  React.useEffect(() => {
    if (!current && queue.length) choose(queue[0]);
  }, [current, queue[0]]);
  const goOn = () => {
    setDone(current);
    choose(null);
  };
  const stopped = all.filter((exam) => isStopped(exam, link.now()) && !isSeen(stopKey(exam)));
  const questions = all.filter((exam) => exam.timeline && questionOf(exam))
                        .map((exam) => ({
                               kind: /** @type {'question'} */ ('question'),
                               key: `${exam.exam} question ${(exam.answers || []).length}`,
                               exam
                             }));
  const alarms =
      stopped.map((exam) => alarm(exam, stopKey(exam), stopText(exam)))
          .concat(queue.flatMap(alarmsOf))
          .concat(questions.map((one) => alarm(one.exam, one.key, tr('hospital_need_question'))));
  const [ringing, hear] = useRinging(alarms);
  const first = queue[0];
  const isLess = !!current && !!first && first.urgency < current.urgency;
  const rest = queue.filter((exam) => !current || exam.exam !== current.exam);
  return h(
      React.Fragment, null, h(Top, {ringing, onHeard: hear, told}),
      h('div', {className: 'hospital-needs'},
        ...stopped.map(
            (exam) => h(Stopped, {key: exam.exam, exam, onSeen: () => see(stopKey(exam))}))),
      isLess &&
          h('p', {className: 'hospital-ring vital', role: 'alert'},
            tr('making_urgent', nameOf(first)), ' ', h(Urgency, {value: first.urgency}), ' ',
            h(Button, {label: tr('making_look'), onClick: () => choose(first)})),
      h(CutNote, {lists: [list]}), !list.isLoaded && h(PendingList, {link}),
      list.isLoaded &&
          h('div', {className: 'hospital-making'},
            current ? h(Now, {
              key: current.exam,
              link,
              exam: current,
              isSeen,
              see,
              onHeard: hear,
              onOpen: () => setShown(current),
              onTell: setTold,
              onNext: goOn
            }) :
                      h('section', {className: 'panel empty'},
                        h('p', {className: 'big'}, tr('making_none')), h(Silence, {hear})),
            h('div', null, h(Needs, {
                link,
                needs: questions,
                phone: '',
                onSeen: see,
                onOpen: (/** @type {any} */ need) => setShown(need.exam)
              }),
              h(Next, {exams: rest, onChoose: choose}))),
      shown && h(OpenExam, {
        key: shown.exam,
        link,
        exam: shown,
        phone,
        onTell: setTold,
        onClose: () => setShown(null)
      }));
}

/**
 * An exam that the day service reads is made all the same.
 * @param {HospitalExam} exam
 */
function stopText(exam) {
  if (!isGiven(exam)) return tr('making_stop');
  return tr('making_still', exam.given_to || tr('making_day'));
}

/** @param {HospitalExam} exam */
function stopKey(exam) { return `${exam.exam} stopped ${since(exam)}`; }

/**
 * @param {HospitalExam} exam
 * @param {string} key
 * @param {string} what
 * @returns {Alarm}
 */
function alarm(exam, key, what) {
  const isVital = exam.alert === 'alarm';
  return {key, title: what, patient: nameOf(exam), isVital};
}

/**
 * What rings of an exam that is to be made: itself, another protocol, another urgency, more images.
 * @param {HospitalExam} exam
 * @returns {Alarm[]}
 */
function alarmsOf(exam) {
  if (exam.flags.includes('unacked_change')) {
    const values = [exam.modality, exam.side, exam.procedure].join(' ');
    return [alarm(exam, `${exam.exam} changed ${values}`, tr('making_changed_request'))];
  }
  if (exam.flags.includes('cancel_asked'))
    return [alarm(exam, `${exam.exam} cancel asked`, tr('making_cancel_asked'))];
  const more = moreOf(exam);
  if (more) return [alarm(exam, `${exam.exam} ${more}`, tr('making_more'))];
  const version = exam.protocol_version || 0;
  const key = `${exam.exam} make ${exam.urgency} ${version}`;
  return exam.state === 'PROTOCOLLED' && version > 0 ? [alarm(exam, key, tr('making_now'))] : [];
}

/**
 * Only the key: the button is in the bar that says what rings.
 * @param {{hear: () => void}} props
 */
function Silence({hear}) {
  useKeys([{key: 's', label: tr('hospital_heard'), run: hear}]);
  return null;
}

/** @param {{exam: HospitalExam, onSeen: () => void}} props */
function Stopped({exam, onSeen}) {
  return h(
      'article',
      {className: 'panel hospital-need cancelled', role: 'alert', 'data-exam': exam.exam},
      h('header', null, h('h2', null, stopText(exam)), h(Who, {exam}),
        h(Button, {label: tr('making_understood'), onClick: onSeen})),
      h('p', {className: 'hospital-question'},
        isGiven(exam) ? '' : `${tr('state_' + exam.state)} : ${because(exam.reason)}`));
}

/**
 * @param {{exams: HospitalExam[], onChoose: (exam: HospitalExam) => void}} props
 */
function Next({exams, onChoose}) {
  const directory = useDirectory();
  return h(
      'section', {className: 'panel'}, h('h2', null, `${tr('making_next')} · ${exams.length}`),
      exams.length === 0 && h('p', {className: 'soft'}, tr('making_none_next')),
      h('ul', {className: 'hospital-list'},
        ...exams.map(
            (exam) =>
                h('li', {key: exam.exam, 'data-exam': exam.exam},
                  h('button',
                    {type: 'button', className: 'hospital-row', onClick: () => onChoose(exam)},
                    h(Who, {exam}), h(Urgency, {value: exam.urgency}),
                    h('span', {className: 'hospital-stand'}, protocolText(exam.protocol, directory),
                      ' ',
                      exam.flags.includes('unacked_change') &&
                          h('b', {className: 'warn'}, tr('making_changed_request') + ' '),
                      moreOf(exam) && h('b', {className: 'warn'}, tr('making_more')),
                      exam.state === 'ACQUIRING' && !moreOf(exam) &&
                          h('span', {className: 'soft'}, tr('state_ACQUIRING'))))))));
}
