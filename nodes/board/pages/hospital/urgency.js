// A hospital's request for a higher urgency, and its outcome. The hospital may set P1 itself; only
// a regulator grants P0.

import {addTexts, tr} from '../common/labels.js';
import {command} from '../common/link.js';
import {AskText, Button, h, useDirectory} from '../common/ui.js';

import {nameOf} from './exams.js';



/** @typedef {import('./exams.js').HospitalExam} HospitalExam */
/** @typedef {import('../common/link.js').Link} Link */

addTexts({
  hospital_raise: ['Plus urgent', 'Raise the urgency'],
  hospital_raise_how: [
    'Une urgence se relève, elle ne redescend pas d’ici.',
    'You can raise the urgency here, but not lower it.'
  ],
  hospital_raise_p1:
      ['P1 très urgent : appliqué tout de suite', 'P1 very urgent: applies immediately'],
  hospital_raise_p0: [
    'P0 vital : le régulateur décide, P1 en attendant',
    'P0 life-threatening: the regulator decides; P1 meanwhile'
  ],
  hospital_raise_why: ['Ce qui a changé', 'What has changed'],
  hospital_raised_p1: ['passé en P1', 'raised to P1'],
  hospital_raised_p0: [
    'P0 demandé, pas encore accordé : l’examen est en P1. C’est vital ? Téléphonez à la régulation. {0}',
    'P0 requested, not granted yet: the exam is P1. If a life is at risk, phone the regulator. {0}'
  ],
  hospital_p0_declined: [
    'P0 non retenu par la régulation : l’examen reste en {0}.',
    'The regulator did not grant P0: the exam stays {0}.'
  ],
});

/**
 * The phone of the centre that the board is of: somebody answers.
 * @param {string} site
 */
export function useGuardPhone(site) {
  const directory = useDirectory();
  const own = directory && directory.sites.find((one) => one.name === site);
  return own ? own.phone : '';
}

/**
 * What became of the hospital's request for P0; nothing if it made none, or it was granted.
 * @param {{exam: HospitalExam, phone: string}} props
 */
export function UrgencyAnswer({exam, phone}) {
  const line = (/** @type {string} */ text) => h('span', {className: 'hospital-stand warn'}, text);
  if (exam.tasks.some((one) => one.task === 'urgency_asked'))
    return line(tr('hospital_raised_p0', phone));
  const timeline = exam.timeline || [];
  // The entry that sets an urgency opens a task only for this request.
  const wasAsked = timeline.some(
      (one) => one.event === 'TaskOpened' &&
          timeline.some((set) => set.event === 'UrgencySet' && set.index === one.index));
  return wasAsked && exam.urgency !== 'p0' ?
      line(tr('hospital_p0_declined', exam.urgency.toUpperCase())) :
      null;
}

/**
 * @param {{link: Link, exam: HospitalExam, phone: string, onTell: (text: string) => void, onClose:
 *     () => void}} props
 */
export function Raise({link, exam, phone, onTell, onClose}) {
  const [levels] = React.useState(exam.urgency === 'p1' ? ['p0'] : ['p1', 'p0']);
  const [urgency, setUrgency] = React.useState(levels[0]);
  const send = (/** @type {string} */ reason) =>
      command('set_urgency', link.role, {exam: exam.exam, urgency, reason})
          .then(() => onTell(`${nameOf(exam)} : ${tr('hospital_raised_' + urgency, phone)}`));
  return h(
      AskText, {
        exam: exam.exam,
        purpose: 'raise',
        title: `${tr('hospital_raise')} · ${nameOf(exam)}`,
        label: tr('hospital_raise_why'),
        text: tr('hospital_raise_how'),
        maxBytes: 128,
        confirm: tr('hospital_raise'),
        onConfirm: send,
        onClose
      },
      h('div', {className: 'hospital-choices', role: 'group'},
        ...levels.map((one) => h(Button, {
                        key: one,
                        label: tr('hospital_raise_' + one),
                        isPressed: one === urgency,
                        onClick: () => setUrgency(one)
                      }))));
}
