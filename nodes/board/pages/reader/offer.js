// An offered exam, and the request to set an exam aside for a P0. Neither takes the focus.

import {useAlarm} from '../common/alarms.js';
import {ExamFacts, ExamHead} from '../common/exam_facts.js';
import {Question} from '../common/exam_history.js';
import {tr} from '../common/labels.js';
import {command} from '../common/link.js';
import {Button, Dialog, h, Trouble, useAction, useExam, useKeys, useTicks} from '../common/ui.js';

/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {import('./events.js').Assignment} Assignment */

/**
 * @param {{link: Link, offer: Assignment, isCompact: boolean, onAccept: () => void}} props
 *     isCompact: another exam is open, and two patients must not share the screen
 */
export function Offer({link, offer, isCompact, onAccept}) {
  useTicks(500);
  const [state, run] = useAction();
  const [isDeclining, setIsDeclining] = React.useState(false);
  const [details] = useExam(link, offer.exam);
  const exam = details || offer.card;
  const urgency = exam ? exam.urgency : 'p2';
  useAlarm(`${tr('offered')} ${urgency.toUpperCase()}`, urgency, offer.exam);
  const base = {exam: offer.exam, epoch: offer.epoch};
  const accept = () => {
    onAccept();
    run(() => command('accept_offer', 'reader', base));
  };
  const decline = (/** @type {string} */ reason) =>
      run(() => command('decline_offer', 'reader', Object.assign({reason}, base)));
  useKeys([
    {key: 'a', label: tr('accept'), run: accept, isUnasked: true},
    {key: 'd', label: tr('decline'), run: () => setIsDeclining(true), isUnasked: true}
  ]);
  const left = offer.until ? Math.max(0, Math.ceil((offer.until - performance.now()) / 1000)) : 0;
  const reasons = ['images', 'skill', 'conflict', 'other'].map(
      (one) => h(Button, {key: one, label: tr('decline_' + one), onClick: () => decline(one)}));
  return h(
      'section', {
        className: 'panel rings offer' + (isCompact ? ' compact' : ''),
        'aria-label': tr('offered'),
        'data-region': 'offer',
        'data-exam': offer.exam
      },
      h('div', {role: 'alert'}, h('h2', null, tr('offered'))), exam && h(ExamHead, {exam}),
      !isCompact && h(Question, {exam: details}), !isCompact && exam && h(ExamFacts, {exam}),
      h('div', {className: 'actions'},
        h('button',
          {type: 'button', className: 'button main big', onClick: accept, disabled: state.isBusy},
          tr('accept'), h('kbd', null, 'A')),
        h(Button, {label: tr('decline'), hint: 'd', onClick: () => setIsDeclining(true)}),
        left > 0 && h('span', {className: 'soft number'}, tr('offered_left', left)),
        h(Trouble, {text: state.text})),
      isDeclining &&
          h(Dialog, {
            title: tr('decline'),
            exam: offer.exam,
            onClose: () => setIsDeclining(false),
            actions: reasons
          },
            h('p', null, tr('decline_how')), h(Trouble, {text: state.text})));
}

/**
 * The duty head has a P0 for a reader who is busy.
 * @param {{link: Link, held: Assignment, urgent: string, onDone: () => void}} props
 */
export function AsideRequest({link, held, urgent, onDone}) {
  const [state, run] = useAction();
  useAlarm(tr('reader_aside_alarm'), 'p0', urgent);
  const suspend = () =>
      run(() => command('suspend', link.role, {exam: held.exam, epoch: held.epoch}).then(onDone));
  return h(
      'div', {className: 'banner sticky', role: 'alert'}, tr('aside_asked', urgent), ' ',
      h(Button, {label: tr('aside'), onClick: suspend, disabled: state.isBusy}),
      h(Button, {label: tr('close'), onClick: onDone}), h(Trouble, {text: state.text}));
}
