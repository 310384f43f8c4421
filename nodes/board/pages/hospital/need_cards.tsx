// The cards at the top of the hospital's screen, one for each item that needs action.

import {useRef, type FormEvent, type ReactElement, type ReactNode} from 'react';

import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {clock} from '../common/time';
import {Button, Field, Trouble, useAction} from '../design/controls';
import type {Tone} from '../design/layout';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft} from '../drafts/drafts';
import {ReportTexts} from '../exam/brief';
import {reportsInForce} from '../exam/reports_in_force';
import {reasonText} from '../exam/history';
import {BeforeCut} from '../local/before_cut';
import {CriticalLine} from '../waits/critical_line';
import {HospitalDelay} from '../waits/lines';
import {WithPhones} from '../worklist/columns';
import {joined} from '../worklist/text';
import {CardHeader} from './columns';
import {acknowledgeCritical} from './critical';
import {hasDetails, isHandedOver, lastReport, since, supersededReport, type HospitalExam} from './exam_state';
import {changeOf, reportKey, type Need, type NeedKind} from './needs';

interface NeedProps {
  link: Link;
  need: Need;
  /** Of the on-call service. */
  phone: string;
  onSeen: (key: string) => void;
}

/** The children are the card's other actions. */
type BodyProps = NeedProps & {children: ReactNode};

/** The question of a second reading; nothing for another exam. */
export function SecondQuestion({exam}: {exam: HospitalExam}) {
  const asked = exam.purpose === 'second_opinion' && exam.notes?.find((one) => one.event === 'ReadAsked');
  return asked ? <p className="hospital-asked">{tr('hospital_second_question', asked.text)}</p> : null;
}

/** The whole current report, never in a box that scrolls. */
function WholeReport({exam}: {exam: HospitalExam}) {
  // The newest first, because an addendum may be what raised the alarm.
  const reports = hasDetails(exam) ? reportsInForce(exam).reverse() : [];
  const superseded = supersededReport(exam);
  return (
    <>
      <SecondQuestion exam={exam} />
      {superseded && <p className="hospital-question">{tr('hospital_superseded_how', superseded.author)}</p>}
      <div className="hospital-report">
        <ReportTexts reports={superseded ? [...reports, superseded] : reports} regions={exam.regions} />
      </div>
    </>
  );
}

function Critical({link, need: {exam}, onSeen, children}: BodyProps) {
  const [state, run] = useAction();
  const acknowledge = () => run(() => acknowledgeCritical(link, exam).then(() => onSeen(reportKey(exam))));
  return (
    <>
      <CriticalLine exam={exam} isNamed={false} hasPhone={false} />
      <WholeReport exam={exam} />
      <div className="actions">
        <Button
          label={tr('hospital_ack')}
          kind="main"
          onClick={acknowledge}
          disabled={state.isBusy || exam.isBeforeCut}
        />
        {children}
        <small>{tr(exam.isBeforeCut ? 'hospital_ack_later' : 'hospital_ack_how')}</small>
      </div>
      {state.text && <Trouble text={state.text} />}
    </>
  );
}

/** It stays until the new report arrives; noting it only ends the alarm. */
function Withdrawn({need: {exam, key, isNoted, replacement}, phone, onSeen, children}: BodyProps) {
  const progress = replacement && joined(tr(`progress_${replacement.state}`), replacement.reader);
  return (
    <>
      <p className="hospital-question">{tr('hospital_withdrawn_how')}</p>
      <WholeReport exam={exam} />
      <p className="warn">
        {progress ? `${tr('hospital_replacement')} : ${progress}` : tr('hospital_replacement_none', phone)}
      </p>
      <div className="actions">
        {!isNoted && <Button label={tr('hospital_withdrawn_seen')} kind="main" onClick={() => onSeen(key)} />}
        {children}
      </div>
    </>
  );
}

/** A second reading's answer, or a report that replaces an earlier one. */
function NewText({need: {exam, key}, onSeen, children}: BodyProps) {
  return (
    <>
      <WholeReport exam={exam} />
      <div className="actions">
        <Button label={tr('hospital_put_away')} icon="check" onClick={() => onSeen(key)} />
        {children}
      </div>
    </>
  );
}

function Superseded({onSeen, ...props}: BodyProps) {
  return (
    <NewText {...props} onSeen={(key) => [key, reportKey(props.need.exam)].forEach((one) => onSeen(one))} />
  );
}

function Question({link, need: {exam, isNoted}, children}: BodyProps) {
  const draft = useDraft(exam.exam, 'answer_' + (exam.answers?.length ?? 0), '');
  const [state, run] = useAction();
  const text = draft.value.trim();
  const send = (event: FormEvent) => {
    event.preventDefault();
    if (!text || state.isBusy || exam.isBeforeCut) return;
    const input = event.currentTarget.querySelector('input');
    run(async () => {
      await command('provide_info', link.role, {exam: exam.exam, text});
      input?.blur();
      draft.clear();
    });
  };
  const hint = isNoted
    ? tr('hospital_answered')
    : exam.state === 'NEEDS_INFO'
      ? tr('hospital_answer_how')
      : '';
  return (
    <form onSubmit={send}>
      <HospitalDelay row={exam} now={link.now()} />
      <p className="hospital-question">{exam.open_question}</p>
      <div className="hospital-answer">
        <Field label={tr('hospital_answer')} value={draft.value} onChange={draft.set} purpose="answer" />
        <Button
          label={tr('hospital_answer_send')}
          kind="main"
          disabled={!text || state.isBusy || exam.isBeforeCut}
        />
        {children}
      </div>
      <div className="hospital-answer-state">
        <small>{hint}</small>
        <DraftStatus draft={draft} />
      </div>
      {state.text && <Trouble text={state.text} />}
    </form>
  );
}

/** Why the exam will not be performed or read here, and where to go instead. */
function Ended({need: {exam, key}, phone, onSeen, children}: BodyProps) {
  const reason = reasonText(exam);
  return (
    <>
      {exam.modality === 'US' && <p>{tr('hospital_ultrasound')}</p>}
      <p className="hospital-question">
        <WithPhones text={reason} />
      </p>
      {exam.given_to && exam.given_to !== reason && <p>{exam.given_to}</p>}
      <div className="actions">
        <Button label={tr('hospital_put_away')} icon="check" onClick={() => onSeen(key)} />
        {children}
        {phone && !reason.includes(phone) && (
          <small>
            <WithPhones text={tr('hospital_call', phone)} />
          </small>
        )}
      </div>
    </>
  );
}

const cards: Record<NeedKind, {Body: (props: BodyProps) => ReactElement; tone: Tone}> = {
  critical: {Body: Critical, tone: 'bad'},
  withdrawn: {Body: Withdrawn, tone: 'bad'},
  superseded: {Body: Superseded, tone: 'bad'},
  outdated: {Body: Superseded, tone: 'bad'},
  question: {Body: Question, tone: 'warn'},
  replaced: {Body: NewText, tone: 'warn'},
  reviewed: {Body: NewText, tone: 'warn'},
  partial: {Body: NewText, tone: 'warn'},
  refused: {Body: Ended, tone: 'bad'},
  cancelled: {Body: Ended, tone: 'bad'},
  second: {Body: NewText, tone: 'info'},
  report: {Body: NewText, tone: 'good'},
};

function NeedCard({onOpen, ...props}: NeedProps & {onOpen: (exam: HospitalExam) => void}) {
  const {exam, kind} = props.need;
  const {Body, tone} = cards[kind];
  const change = kind === 'critical' && changeOf(lastReport(exam));
  const title = joined(
    tr(`hospital_need_${isHandedOver(exam) ? 'given' : kind}`),
    change && tr(`hospital_need_${change}`),
  );
  return (
    <article
      className={`panel attention tone-${tone} hospital-need ${kind}`}
      data-exam={exam.exam}
      data-region={kind}>
      <CardHeader title={title} exam={exam}>
        <span className="soft number">{clock(since(exam))}</span>
      </CardHeader>
      {exam.isBeforeCut && <BeforeCut link={props.link} exam={exam} />}
      <Body {...props}>
        <Button label={tr('hospital_whole')} kind="quiet" icon="document" onClick={() => onOpen(exam)} />
      </Body>
    </article>
  );
}

/** A question that a colleague answers stays on screen while the user is typing in it. */
function useKeptWhileTyping(needs: Need[]) {
  const shown = useRef<Need[]>([]);
  const input = document.querySelector<HTMLInputElement>('[data-region=question] input:focus');
  const exam = input?.value && input.closest('[data-region=question]')?.getAttribute('data-exam');
  const index = shown.current.findIndex((one) => one.kind === 'question' && one.exam.exam === exam);
  const typedIn = shown.current[index];
  shown.current = [...needs];
  if (typedIn && !needs.some((one) => one.key === typedIn.key))
    shown.current.splice(index, 0, {...typedIn, isNoted: true});
  return shown.current;
}

interface NeedCardsProps extends Omit<NeedProps, 'need'> {
  needs: Need[];
  children?: ReactNode;
  onOpen: (exam: HospitalExam) => void;
}

/** A critical card outlasts a new finding, so that it can say that the acknowledgement did not cover it. */
const cardKey = ({exam, kind, key}: Need) => exam.exam + (kind === 'critical' ? kind : key);

export function NeedCards({needs, children, ...props}: NeedCardsProps) {
  return (
    <div className="attention-list hospital-needs">
      {children}
      {useKeptWhileTyping(needs).map((need) => (
        <NeedCard key={cardKey(need)} need={need} {...props} />
      ))}
    </div>
  );
}
