// The instructions that wait for this user. A list that nobody watches acknowledges nothing.

import {offers} from '../actions/actions';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {Button, Trouble, useAction} from '../design/controls';
import {OneOpinion} from '../exam/opinions';
import {unreadFor} from '../messages/conversation';
import {changesInjection, pendingInstructions} from '../waits/causes';
import {ackInstructions, InjectionWarning, ItemText} from '../waits/instructions';
import type {Alarm} from './alarm';
import {CardHeader} from './columns';
import {nameOf, type HospitalExam} from './exam_state';

/** A question has its own card and alarm. */
const newsFor = (exam: HospitalExam, role: string) =>
  pendingInstructions(exam, role).filter((one) => one.kind !== 'question');

const titleOf = (exam: HospitalExam, role: string) =>
  newsFor(exam, role).every((one) => one.kind === 'second_opinion')
    ? 'hospital_need_second'
    : 'hospital_instruction';

export function instructionAlarms(exam: HospitalExam, role: string): Alarm[] {
  const news = newsFor(exam, role);
  if (news.length === 0) return [];
  const key = `${exam.exam} instruction ${news[news.length - 1].number}`;
  const title = tr(news.every((one) => one.kind === 'message') ? 'thread_alarm' : titleOf(exam, role));
  const isVital = exam.urgency === 'p0' && news.some((one) => one.kind !== 'second_opinion');
  return [{key, title, exam: exam.exam, patient: nameOf(exam), isVital}];
}

/** Also marks the messages as read, if the user was shown all of them. */
export async function confirmInstructions(link: Link, exam: HospitalExam) {
  await ackInstructions(link, exam);
  const shown = pendingInstructions(exam, link.role).filter((one) => one.kind === 'message');
  const unread = unreadFor(link.role, exam.messages ?? []);
  if (shown.length > 0 && shown.length === unread.length && offers(exam, 'read_messages'))
    await command('read_messages', link.role, {exam: exam.exam, through: unread.pop()?.message});
}

/** @param props without: the kinds that the caller shows itself. A changed injection is always shown. */
export function PendingItems({
  link,
  exam,
  without = [],
}: {
  link: Link;
  exam: HospitalExam;
  without?: string[];
}) {
  const items = pendingInstructions(exam, link.role).filter(
    (one) => changesInjection(one) || !without.includes(one.kind),
  );
  if (items.length === 0) return null;
  return (
    <div className="hospital-question call-script" data-region="pending">
      {items.map((one) => {
        const opinion =
          one.kind === 'second_opinion' && exam.opinions?.filter(({text}) => text === one.text).pop();
        return opinion ? (
          <OneOpinion key={one.number} opinion={opinion} />
        ) : (
          <ItemText key={one.number} item={one} />
        );
      })}
      <InjectionWarning row={exam} />
    </div>
  );
}

interface CardProps {
  link: Link;
  exam: HospitalExam;
  onOpen: (exam: HospitalExam) => void;
}

function InstructionCard({link, exam, onOpen}: CardProps) {
  const [state, run] = useAction();
  const tone = newsFor(exam, link.role).some((one) => one.needs_person) ? 'bad' : 'warn';
  return (
    <article
      className={`panel attention tone-${tone} hospital-need`}
      data-exam={exam.exam}
      data-region="instruction">
      <CardHeader title={tr(titleOf(exam, link.role))} exam={exam} />
      <PendingItems link={link} exam={exam} />
      <div className="actions">
        <Button
          label={tr('making_understood')}
          icon="check"
          disabled={state.isBusy || !offers(exam, 'ack_instructions')}
          onClick={() => run(() => confirmInstructions(link, exam))}
        />
        <Button label={tr('hospital_whole')} kind="quiet" icon="document" onClick={() => onOpen(exam)} />
      </div>
      {state.text && <Trouble text={state.text} />}
    </article>
  );
}

export function InstructionCards({exams, ...props}: Omit<CardProps, 'exam'> & {exams: HospitalExam[]}) {
  return (
    <div className="attention-list hospital-needs">
      {exams
        .filter((exam) => newsFor(exam, props.link.role).length > 0)
        .map((exam) => (
          <InstructionCard key={exam.exam} exam={exam} {...props} />
        ))}
    </div>
  );
}
