// A hospital's actions on one of its exams. Each states its effect before it runs.

import {useEffect, useState} from 'react';

import {addTexts, tr} from '../common/labels';
import {command, type Link, type Refused} from '../common/link';
import {Button} from '../design/controls';
import {AskText} from '../drafts/ask_text';
import {ExamDialog} from '../exam/dialog';
import {DialogKeys} from './alarm';
import {nameOf, reportsOf, type HospitalExam} from './exams';
import {Raise} from './urgency';

addTexts({
  hospital_print: ['Imprimer', 'Print'],
  hospital_drop: ['Plus besoin de l’examen', 'Exam no longer needed'],
  hospital_drop_before: [
    '{0} : la demande est annulée tout de suite, l’examen n’est pas fait.',
    '{0}: the request is cancelled immediately, and the exam is not performed.',
  ],
  hospital_drop_after: [
    '{0} : l’examen a commencé. L’annulation est demandée à la garde, qui répond. Sans réponse, il est lu.',
    '{0}: the exam has started. The on-call service is asked to cancel it. Without an answer, the exam is read.',
  ],
  hospital_drop_asked: [
    '{0} : annulation demandée à la garde',
    '{0}: cancellation requested from the on-call service',
  ],
  hospital_second: ['Seconde lecture', 'Second reading'],
  hospital_second_how: [
    'Un autre radiologue relit les images. Le premier compte rendu reste.',
    'Another radiologist reads the images. The first report stays.',
  ],
  hospital_second_asked: [
    '{0} : seconde lecture demandée, la réponse arrivera ici',
    '{0}: second reading requested; the result will appear here',
  ],
  hospital_give: ['Au service de jour', 'Give to the day service'],
  hospital_give_how: [
    'Votre service de jour le lit à la place de la garde, qui ne le lira pas.',
    'Your day service reads the exam. The on-call service will not.',
  ],
  hospital_give_to: ['Qui le lit (nom ou service)', 'Reader (name or department)'],
  hospital_add: ['Compléter la demande', 'Add to the request'],
  hospital_done_as: ['{0} : {1}, c’est fait', '{0}: {1}, done'],
});

const begun = ['ACQUIRING', 'READY', 'OFFERED', 'READING', 'PRELIMINARY', 'SUSPENDED'];

/**
 * Cancels, or has it asked for: that is no refusal to whoever asks.
 * @returns what was done
 */
async function drop(link: Link, exam: HospitalExam, reason: string): Promise<string> {
  try {
    await command('cancel', link.role, {exam: exam.exam, reason});
    return tr('hospital_done_as', nameOf(exam), tr('state_CANCELLED'));
  } catch (error) {
    const refused = error as Refused;
    if (!refused.body || refused.body.why !== 'cancel_asked') throw error;
    return tr('hospital_drop_asked', nameOf(exam));
  }
}

/** What each of the other steps asks and does. */
function steps(link: Link, exam: HospitalExam, onTell: (text: string) => void): {[step: string]: any} {
  const name = nameOf(exam);
  const tellDone = (step: string) => () => onTell(tr('hospital_done_as', name, tr('hospital_' + step)));
  return {
    drop: {
      label: tr('reason'),
      text: tr(begun.includes(exam.state) ? 'hospital_drop_after' : 'hospital_drop_before', name),
      kind: 'danger',
      onConfirm: (reason: string) => drop(link, exam, reason).then(onTell),
    },
    second: {
      label: tr('context_question'),
      text: tr('hospital_second_how'),
      onConfirm: (question: string) =>
        command('ask_read', link.role, {exam: exam.exam, purpose: 'second_opinion', question}).then(() =>
          onTell(tr('hospital_second_asked', name)),
        ),
    },
    give: {
      label: tr('hospital_give_to'),
      text: tr('hospital_give_how'),
      onConfirm: (reason: string) =>
        command('hand_over', link.role, {exam: exam.exam, kept: false, reason}).then(tellDone('give')),
    },
  };
}

/** Step, its key, the command that has to be allowed. */
const offered: [string, string, string][] = [
  ['raise', 'u', 'set_urgency'],
  ['second', 'r', 'ask_read'],
  ['give', 'j', 'hand_over'],
  ['drop', 'x', 'cancel'],
];

/** The exam that the user has chosen. It stays when an event takes it off the list. */
export function useShownExam(
  exams: HospitalExam[],
): [HospitalExam | null, (exam: HospitalExam | null) => void] {
  const [chosen, choose] = useState<HospitalExam | null>(null);
  const listed = chosen && exams.find((exam) => exam.exam === chosen.exam);
  useEffect(() => {
    if (listed) choose((before) => (before && before.exam === listed.exam ? listed : before));
  }, [listed]);
  return [listed || chosen, choose];
}

/**
 * All of an exam, and what may be done with it.
 * @param props onAdd: opens its request once more
 */
export function OpenExam({
  link,
  exam,
  phone,
  onTell,
  onClose,
  onAdd,
}: {
  link: Link;
  exam: HospitalExam;
  phone: string;
  onTell: (text: string) => void;
  onClose: () => void;
  onAdd?: () => void;
}) {
  const [asked, setAsked] = useState('');
  const isVital = exam.urgency === 'p0';
  const mine = offered.filter(
    ([step, , name]) =>
      !exam.parent &&
      exam.allows.includes(name) &&
      !(step === 'raise' && isVital) &&
      exam.state !== 'CANCELLED',
  );
  const keys = mine.map(([step, key]) => ({key, label: tr('hospital_' + step), run: () => setAsked(step)}));
  if (onAdd) keys.push({key: 'c', label: tr('hospital_add'), run: onAdd});
  if (reportsOf(exam).length) keys.push({key: 'p', label: tr('hospital_print'), run: () => print()});
  const done = (text: string) => {
    onTell(text);
    onClose();
  };
  const close = () => setAsked('');
  const buttons = keys.map((one) => (
    <Button
      key={one.key}
      label={one.label}
      hint={one.key}
      kind={one.key === 'x' ? 'danger' : 'plain'}
      onClick={one.run}
    />
  ));
  return (
    <>
      <ExamDialog number={exam.exam} link={link} onClose={onClose}>
        <DialogKeys key="keys" keys={keys} />
        {buttons}
      </ExamDialog>
      {asked === 'raise' && <Raise link={link} exam={exam} phone={phone} onTell={done} onClose={close} />}
      {asked && asked !== 'raise' && (
        <AskText
          exam={exam.exam}
          purpose={asked}
          maxBytes={128}
          title={`${tr('hospital_' + asked)} · ${nameOf(exam)}`}
          confirm={tr('hospital_' + asked)}
          onClose={close}
          {...steps(link, exam, done)[asked]}
        />
      )}
    </>
  );
}
