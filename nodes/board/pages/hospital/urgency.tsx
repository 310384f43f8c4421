// A hospital's request for a higher urgency, and its outcome. The hospital may set P1 itself; only
// a regulator grants P0.

import {useState} from 'react';

import {addTexts, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import {Button} from '../design/controls';
import {AskText} from '../drafts/ask_text';
import {nameOf, type HospitalExam} from './exams';

addTexts({
  hospital_raise: ['Plus urgent', 'Raise the urgency'],
  hospital_raise_how: [
    'Une urgence se relève, elle ne redescend pas d’ici.',
    'You can raise the urgency here, but not lower it.',
  ],
  hospital_raise_p1: ['P1 très urgent : appliqué tout de suite', 'P1 very urgent: applies immediately'],
  hospital_raise_p0: [
    'P0 vital : le régulateur décide, P1 en attendant',
    'P0 life-threatening: the regulator decides; P1 meanwhile',
  ],
  hospital_raise_why: ['Ce qui a changé', 'What has changed'],
  hospital_raised_p1: ['passé en P1', 'raised to P1'],
  hospital_raised_p0: [
    'P0 demandé, pas encore accordé : l’examen est en P1. C’est vital ? Téléphonez à la régulation. {0}',
    'P0 requested, not granted yet: the exam is P1. If a life is at risk, phone the regulator. {0}',
  ],
  hospital_p0_declined: [
    'P0 non retenu par la régulation : l’examen reste en {0}.',
    'The regulator did not grant P0: the exam stays {0}.',
  ],
});

/** The phone of the centre that the board is of: somebody answers. */
export function useGuardPhone(site: string) {
  const directory = useDirectory();
  const own = directory && directory.sites.find((one) => one.name === site);
  return own ? own.phone : '';
}

/** What became of the hospital's request for P0; nothing if it made none, or it was granted. */
export function UrgencyAnswer({exam, phone}: {exam: HospitalExam; phone: string}) {
  const line = (text: string) => <span className="hospital-stand warn">{text}</span>;
  if (exam.tasks.some((one) => one.task === 'urgency_asked')) return line(tr('hospital_raised_p0', phone));
  const timeline = exam.timeline || [];
  // The entry that sets an urgency opens a task only for this request.
  const wasAsked = timeline.some(
    (one) =>
      one.event === 'TaskOpened' &&
      timeline.some((set) => set.event === 'UrgencySet' && set.index === one.index),
  );
  return wasAsked && exam.urgency !== 'p0'
    ? line(tr('hospital_p0_declined', exam.urgency.toUpperCase()))
    : null;
}

export function Raise({
  link,
  exam,
  phone,
  onTell,
  onClose,
}: {
  link: Link;
  exam: HospitalExam;
  phone: string;
  onTell: (text: string) => void;
  onClose: () => void;
}) {
  const [levels] = useState(exam.urgency === 'p1' ? ['p0'] : ['p1', 'p0']);
  const [urgency, setUrgency] = useState(levels[0]);
  const send = (reason: string) =>
    command('set_urgency', link.role, {exam: exam.exam, urgency, reason}).then(() =>
      onTell(`${nameOf(exam)} : ${tr('hospital_raised_' + urgency, phone)}`),
    );
  return (
    <AskText
      exam={exam.exam}
      purpose="raise"
      title={`${tr('hospital_raise')} · ${nameOf(exam)}`}
      label={tr('hospital_raise_why')}
      text={tr('hospital_raise_how')}
      maxBytes={128}
      confirm={tr('hospital_raise')}
      onConfirm={send}
      onClose={onClose}>
      <div className="hospital-choices" role="group">
        {levels.map((one) => (
          <Button
            key={one}
            label={tr('hospital_raise_' + one)}
            isPressed={one === urgency}
            onClick={() => setUrgency(one)}
          />
        ))}
      </div>
    </AskText>
  );
}
