// The duty head's actions on an exam. Each states its effect and asks for a reason.

import {useKeys} from '../common/keys';
import {addTexts, tr, trCount} from '../common/labels';
import {useExam} from '../common/queries';
import type {Json, Row, Task} from '../common/types';
import {Button} from '../design/controls';
import {ExamBrief, PhonedResults} from '../exam/brief';
import {ExamDialog} from '../exam/dialog';
import {openAsk, type Wanted} from './confirm_dialog';
import {isRead, type Desk} from './data';
import {openDirect} from './reader_dialogs';

export type Step = {
  key: string;
  command: string;
  fields?: Json;
  wants?: (row: Row, desk: Desk) => Wanted[];
  make?: (values: {[key: string]: string}) => Json;
  suits?: (row: Row) => boolean;
  kind?: 'danger';
};

addTexts({
  duty_optional: ['facultatif', 'optional'],
  duty_step_direct: ['Confier à un lecteur', 'Assign to a reader'],
  duty_step_take_over: ['Retirer au lecteur', 'Unassign from its reader'],
  duty_how_take_over: [
    'L’examen quitte l’écran de {0} et va à un autre. Ce qui est écrit reste dans ses brouillons et peut encore être signé.',
    'The exam leaves the screen of {0} and goes to another reader. The draft is kept, and can still be signed.',
  ],
  duty_step_hold: ['Mettre en attente', 'Put on hold'],
  duty_how_hold: [
    'Personne ne le reçoit jusqu’à ce que vous le repreniez. Un rappel vient après 30 minutes.',
    'The exam is offered to no reader until you resume it. You get a reminder after 30 minutes.',
  ],
  duty_step_resume: ['Reprendre', 'Resume'],
  duty_how_resume: ['L’examen retourne là où il en était.', 'The exam continues from where it stopped.'],
  duty_step_pin: ['Épingler', 'Pin'],
  duty_how_pin: ['Il passe avant tous les examens, sauf les P0.', 'It goes ahead of all exams except P0s.'],
  duty_step_unpin: ['Désépingler', 'Unpin'],
  duty_how_unpin: ['Il retourne à sa place dans la file.', 'It returns to its place in the queue.'],
  duty_step_bypass: ['Lire sans protocole', 'Read without a protocol'],
  duty_how_bypass: [
    'Il va tout de suite aux lecteurs, sans régulateur et même si les images sont incomplètes. Son lecteur le voit.',
    'It goes to the readers immediately, without a regulator and even if images are missing. Its reader is warned.',
  ],
  duty_step_urgency: ['Changer l’urgence', 'Change the urgency'],
  duty_how_urgency: [
    'La file change tout de suite. L’hôpital avait demandé {0}.',
    'The queue changes immediately. The hospital requested {0}.',
  ],
  duty_step_abandon: ['Abandonner la demande', 'Cancel the request'],
  duty_how_abandon: [
    'La demande est annulée et l’hôpital l’apprend. Rien ne la fait revenir : il devra en faire une autre.',
    'The request is cancelled and the hospital is notified. This cannot be undone: the hospital would have to send a new request.',
  ],
  duty_step_keep: ['Garder : la garde le lit', 'Keep for the on-call service'],
  duty_how_keep: [
    'La garde de son hôpital est finie ; il est lu ici quand même.',
    'The hospital’s on-call period has ended, but the exam is still read here.',
  ],
  duty_step_give: ['Donner au service de jour', 'Give to the day service'],
  duty_how_give: [
    'Il finit ici, annulé, et le service de jour de l’hôpital le lit. Prévenez-le : rien ne revient.',
    'The exam is cancelled here, and the hospital’s day service reads it. Call the hospital: this cannot be undone.',
  ],
  duty_given_to: ['À qui, et pourquoi', 'To whom, and why'],
  duty_step_grant: ['Accepter l’annulation', 'Accept the cancellation'],
  duty_how_grant: [
    'L’examen est annulé, même s’il est en lecture. Rien ne le fait revenir.',
    'The exam is cancelled, even if it is being read. This cannot be undone.',
  ],
  duty_step_refuse: ['Refuser l’annulation', 'Refuse the cancellation'],
  duty_how_refuse: [
    'L’examen continue, et l’hôpital l’apprend.',
    'The exam continues, and the hospital is notified.',
  ],
  duty_step_tell: ['Résultat dit au téléphone', 'Result given by phone'],
  duty_how_tell: [
    'C’est noté avec l’examen. Sans nom de patient.',
    'This is recorded with the exam. Do not include the patient’s name.',
  ],
  duty_told_to: ['À qui (fonction)', 'To whom (job title)'],
  duty_told: ['Quoi, en bref', 'Summary'],
  duty_step_read: ['Faire lire par un autre aussi', 'Request another reading'],
  duty_how_read: [
    'Un autre lecteur reçoit l’examen avec votre question. Son texte s’ajoute, rien n’est effacé.',
    'Another reader gets the exam with your question. Their text is added; nothing is deleted.',
  ],
  duty_purpose: ['Quoi', 'Type of reading'],
  duty_whoever: ['le mieux placé', 'best available reader'],
  duty_question: ['Question', 'Question'],
  duty_step_reopen: ['Rouvrir', 'Reopen'],
  duty_how_reopen: [
    'L’examen clos redevient signé : son auteur peut compléter ou rectifier le compte rendu.',
    'The closed exam returns to signed: its author can add an addendum or correct the report.',
  ],
  duty_step_resend: ['Renvoyer à l’hôpital', 'Send to the hospital again'],
  duty_how_resend: [
    'Ce que l’hôpital n’a pas reçu lui est renvoyé ; s’il a tout reçu, la dernière version.',
    'What the hospital has not received is sent again; if it has everything, the newest version.',
  ],
  duty_resend_all: ['Renvoyer les {0} examens', 'Send the {0} exams again'],
  duty_resend_all_one: ['Renvoyer à l’hôpital', 'Send to the hospital again'],
  duty_resend_asked: ['Renvoi demandé, pas encore remis : {0}', 'Queued again, not delivered yet: {0}'],
  duty_step_done: ['C’est fait', 'Done'],
  duty_how_done: [
    'La tâche disparaît pour tous. Dites comment elle a été faite.',
    'The task is closed for all users. Describe how it was done.',
  ],
  duty_no_new_report: ['Clore sans nouveau compte rendu', 'Close without a new report'],
  duty_how_no_new_report: [
    'Ce patient n’a aucun compte rendu valable, et plus rien ne le rappellera. Dites qui lit ses images.',
    'This patient has no valid report, and there will be no more reminders. Enter who will read the images.',
  ],
  duty_done: ['{0} : {1}, c’est fait', '{0}: {1}, done'],
});

const reason = (): Wanted[] => [{key: 'reason', label: tr('reason')}];

const skills = ['neuro', 'chest', 'body', 'msk', 'paediatric'];
const regions = ['head', 'neck', 'chest', 'abdomen_pelvis', 'spine', 'limb'];

/** What one more reading may be for: "recourse neuro". */
function readingFields(row: Row, desk: Desk): Wanted[] {
  const one: (purpose: string, about?: string, group?: string) => [string, string] = (
    purpose,
    about = '',
    group = '',
  ) => [`${purpose} ${about}`, tr('purpose_' + purpose) + (about && ` · ${tr(group + about)}`)];
  const purposes = isReported(row)
    ? [one('second_opinion')]
    : [
        one('opinion'),
        ...skills.map((skill) => one('recourse', skill, 'skill_')),
        ...regions.map((region) => one('region', region, 'region_')),
      ];
  const readers = desk.readers.map((other) => other.reader).filter((name) => name !== row.reader);
  const whom: [string, string][] = [['', tr('duty_whoever')]];
  readers.sort().forEach((name) => whom.push([name, name]));
  return [
    {key: 'purpose', label: tr('duty_purpose'), value: purposes[0][0], options: purposes},
    {key: 'reader', label: tr('duty_reader'), isOptional: true, options: whom},
    {key: 'question', label: tr('duty_question')},
  ];
}

function readingOf(values: {[key: string]: string}): Json {
  const [purpose, about] = values.purpose.split(' ');
  return Object.assign(
    {purpose, question: values.question},
    values.reader && {reader: values.reader},
    purpose === 'recourse' && {skill: about},
    purpose === 'region' && {region: about},
  );
}

function urgencyField(row: Row): Wanted {
  const others = ['p0', 'p1', 'p2', 'p3'].filter((one) => one !== row.urgency);
  return {
    key: 'urgency',
    label: tr('duty_class'),
    value: others[0],
    options: others.map((one) => [one, `${one.toUpperCase()} ${tr('urgency_' + one)}`]),
  };
}
const isPinned = (row: Row) => row.flags.includes('pinned');
const isOver = (row: Row) => row.tasks.some((task) => task.task === 'hand_over');
const isReported = (row: Row) => row.state === 'VALIDATED' || row.state === 'DELIVERED';

/** In the order in which they are shown. */
const steps: {[name: string]: Step} = {
  direct: {key: 'c', command: 'direct'},
  resume: {key: 'r', command: 'resume', wants: () => [], suits: (row) => row.state === 'HELD'},
  take_over: {key: 'r', command: 'take_over', wants: reason, suits: (row) => row.state !== 'HELD'},
  grant: {key: 'y', command: 'answer_cancel', fields: {granted: true}, wants: reason, kind: 'danger'},
  refuse: {key: 'n', command: 'answer_cancel', fields: {granted: false}, wants: reason},
  bypass: {key: 's', command: 'bypass', wants: reason},
  urgency: {key: 'u', command: 'set_urgency', wants: (row) => [urgencyField(row), ...reason()]},
  pin: {
    key: 'e',
    command: 'pin',
    fields: {on: true},
    wants: reason,
    suits: (row) => !isPinned(row) && !isRead(row),
  },
  unpin: {key: 'e', command: 'pin', fields: {on: false}, wants: reason, suits: isPinned},
  hold: {key: 'a', command: 'hold', wants: reason, suits: (row) => row.state !== 'HELD'},
  keep: {key: 'g', command: 'hand_over', fields: {kept: true}, wants: reason, suits: isOver},
  give: {
    key: 'j',
    command: 'hand_over',
    fields: {kept: false},
    wants: () => [{key: 'reason', label: tr('duty_given_to')}],
    suits: (row) => isOver(row) && !isRead(row),
    kind: 'danger',
  },
  tell: {
    key: 't',
    command: 'tell_result',
    wants: () => [
      {key: 'to', label: tr('duty_told_to')},
      {key: 'text', label: tr('duty_told')},
    ],
  },
  read: {key: 'v', command: 'ask_read', wants: readingFields, make: readingOf},
  resend: {key: 'z', command: 'resend_report', wants: reason},
  reopen: {key: 'o', command: 'reopen', wants: reason, suits: (row) => row.state === 'CLOSED'},
  abandon: {
    key: 'x',
    command: 'cancel',
    wants: reason,
    kind: 'danger',
    // What has begun is cancelled when its hospital asks.
    suits: (row) => ['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO', 'PROTOCOLLED'].includes(row.state),
  },
};

/** Steps are for the person who has the duty; support may resend. */
export const mayStep = (desk: Desk, name: string) =>
  desk.heads || (name === 'resend' && desk.link.role === 'support');

export function allowsStep(row: Row, name: string) {
  const step = steps[name];
  // The board does not list what a closed exam allows.
  const isAllowed = name === 'reopen' || row.allows.includes(step.command);
  return isAllowed && (!step.suits || step.suits(row));
}

/** Asks, then does it. */
function openStep(desk: Desk, row: Row, name: string) {
  if (name === 'direct') return openDirect(desk, row);
  const step = steps[name];
  const about = name === 'urgency' ? row.asked_urgency.toUpperCase() : row.reader;
  return openAsk(desk, (now) => ({
    title: `${tr('duty_step_' + name)} · ${row.exam}`,
    exam: row.exam,
    purpose: 'duty_' + name,
    text: tr('duty_how_' + name, about),
    children: <ExamBrief link={now.link} row={row} more={name === 'take_over' ? PhonedResults : undefined} />,
    fields: (step.wants || reason)(row, now),
    confirm: tr('duty_step_' + name),
    kind: step.kind,
    run: (values) =>
      now.send(
        step.command,
        Object.assign({exam: row.exam}, step.fields, step.make ? step.make(values) : values),
      ),
    done: () =>
      name === 'resend'
        ? tr('duty_resend_asked', row.exam)
        : tr('duty_done', row.exam, tr('duty_step_' + name)),
  }));
}

/** Resends all that one hospital has not received. */
export function ResendAll({desk, exams}: {desk: Desk; exams: string[]}) {
  if (!mayStep(desk, 'resend')) return null;
  const label = trCount('duty_resend_all', exams.length);
  const ask = (now: Desk) => ({
    title: label,
    text: `${exams.join(', ')}. ${tr('duty_how_resend')}`,
    fields: reason(),
    confirm: label,
    run: async (values: Json) => {
      for (const exam of exams) await now.send('resend_report', {exam, reason: values.reason});
    },
    done: () => tr('duty_resend_asked', exams.join(', ')),
  });
  return <Button label={label} kind="main" onClick={() => openAsk(desk, ask)} />;
}

export function openTask(desk: Desk, row: Row, task: Task) {
  openAsk(desk, (now) => ({
    title: `${tr('task_' + task.task)} · ${row.exam}`,
    exam: row.exam,
    purpose: 'close_' + task.task,
    text: tr(task.task === 'new_report' ? 'duty_how_no_new_report' : 'duty_how_done'),
    children: <ExamBrief link={now.link} row={row} />,
    fields: reason(),
    confirm: tr(task.task === 'new_report' ? 'duty_no_new_report' : 'duty_step_done'),
    run: (values) => now.send('close_task', {exam: row.exam, task: task.task, reason: values.reason}),
    done: () => tr('duty_done', row.exam, tr('task_' + task.task)),
  }));
}

/** A button for a step, if the exam allows it now and the duty is this person's. */
export function StepButton({
  desk,
  row,
  name,
  kind,
  hint,
}: {
  desk: Desk;
  row: Row;
  name: string;
  kind?: 'main' | 'danger';
  hint?: string;
}) {
  if (!mayStep(desk, name) || !allowsStep(row, name)) return null;
  return (
    <Button
      label={tr('duty_step_' + name)}
      kind={kind || steps[name].kind}
      hint={hint}
      onClick={() => openStep(desk, row, name)}
    />
  );
}

/** An exam with all that may be done. */
export function openExam(desk: Desk, number: string) {
  desk.open((now) => (
    <ExamDialog number={number} link={now.link} onClose={() => now.open(null)}>
      <ExamSteps desk={now} number={number} />
    </ExamDialog>
  ));
}

function ExamSteps({desk, number}: {desk: Desk; number: string}) {
  const [exam] = useExam(desk.link, number);
  if (!exam) return null;
  const may = Object.keys(steps).filter((name) => mayStep(desk, name) && allowsStep(exam, name));
  return (
    <>
      {may.map((name) => (
        <StepButton key={name} desk={desk} row={exam} name={name} hint={steps[name].key} />
      ))}
      <StepKeys desk={desk} row={exam} names={may} />
    </>
  );
}

/** Comes after its dialog, and so has its keys. */
function StepKeys({desk, row, names}: {desk: Desk; row: Row; names: string[]}) {
  useKeys(
    names.map((name) => ({
      key: steps[name].key,
      label: tr('duty_step_' + name),
      run: () => openStep(desk, row, name),
    })),
  );
  return null;
}
