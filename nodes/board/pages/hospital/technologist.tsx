// The technologist's screen: the current exam, the next ones, the performed ones, and those that were stopped.

import {useEffect, useState} from 'react';

import {actionOf, commandFields, offers} from '../actions/actions';
import type {ActionName} from '../common/api_types';
import {buttonOf, useKeys, type Shortcut} from '../common/keys';
import {placeName, tr, trCount} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory, useTicks} from '../common/queries';
import type {ScreenProps} from '../common/screen';
import {clock, dayAndTime} from '../common/time';
import {Button, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {Badge, EmptyPanel, Panel} from '../design/layout';
import {Notices} from '../design/notices';
import {RecordedChecklist} from '../exam/checklist';
import {protocolText} from '../exam/facts';
import {AckChange, needsAck, reasonText} from '../exam/history';
import {CutNote} from '../exam/lists';
import {Changes, OrderItems, OrderSummary, OtherInformation} from '../exam/order';
import {PatientBanner} from '../exam/patient_banner';
import {BeforeCut, BeforeCutBadge} from '../local/before_cut';
import {MessagesPart, UnreadBadge} from '../messages/thread';
import {PendingList} from '../shell/outage';
import {column, UrgencyCode} from '../worklist/columns';
import {Confirmation, useConfirmation} from '../worklist/confirmation';
import {joined} from '../worklist/text';
import {
  alarmOf,
  alarmsToPerform,
  canRecordDose,
  hasChanged,
  imagesWanted,
  isPerformed,
  isProtocolNew,
  isStopped,
  isToPerform,
  protocolKey,
  stopKey,
  stopText,
} from './acquisition';
import {ExamRecord, useOpenedExam} from './actions';
import {AlarmBar, useAlarmSound} from './alarm';
import {CardHeader, ExamTable, OnCallPhone, useOnCallPhone} from './columns';
import {CompletionForm, ReceivedImages} from './completion';
import {hasDetails, isHandedOver, nameOf, since, type HospitalExam} from './exam_state';
import {NeedCards} from './need_cards';
import {questionNeed, type IsSeen} from './needs';
import {useSeen} from './seen';
import {StartDialog} from './start_dialog';
import {useExams, useSelectedExam} from './use_exams';

interface ListProps {
  exams: HospitalExam[];
  onOpen: (exam: HospitalExam) => void;
}

function Stopped({link, exam, onSeen}: {link: Link; exam: HospitalExam; onSeen: () => void}) {
  return (
    <div className="panel attention tone-bad" role="alert" data-exam={exam.exam} data-region="stopped">
      <CardHeader title={stopText(exam)} exam={exam} />
      {!isHandedOver(exam) && (
        <p className="hospital-question">{`${tr('state_' + exam.state)} : ${reasonText(exam)}`}</p>
      )}
      {hasDetails(exam) && needsAck(exam) && <AckChange exam={exam} link={link} />}
      <div className="actions">
        <Button label={tr('making_understood')} icon="check" onClick={onSeen} />
      </div>
    </div>
  );
}

function Upcoming({exams, onOpen}: ListProps) {
  const directory = useDirectory();
  const status = (exam: HospitalExam) => (
    <>
      <small>{tr('making_protocol_of', protocolText(exam.protocol, directory))}</small>
      <div className="hospital-badges">
        {hasChanged(exam) && <Badge tone="bad">{tr('making_changed_request')}</Badge>}
        {imagesWanted(exam) && <Badge tone="warn">{tr('making_more')}</Badge>}
        {exam.state === 'ACQUIRING' && <Badge tone="info">{tr('state_ACQUIRING')}</Badge>}
        <BeforeCutBadge exam={exam} />
        {exam.instructions && <Badge tone="warn">{tr('exam_instructions')}</Badge>}
        <UnreadBadge row={exam} />
      </div>
    </>
  );
  const title = tr('making_next');
  return (
    <Panel title={title} count={exams.length} region="upcoming" isFlush>
      {exams.length > 0 ? (
        <ExamTable caption={title} exams={exams} columns={[column('status', status)]} onOpen={onOpen} />
      ) : (
        <p className="panel-note">{tr('making_none_next')}</p>
      )}
    </Panel>
  );
}

function Performed({exams, onOpen}: ListProps) {
  if (exams.length === 0) return null;
  const status = (exam: HospitalExam) => (
    <>
      <small>
        {joined(!!exam.images && trCount('making_so_far', exam.images), tr('state_' + exam.state))}
      </small>
      <div className="hospital-badges">
        {canRecordDose(exam) && exam.timeline && !exam.dose && <Badge>{tr('making_no_dose')}</Badge>}
        <UnreadBadge row={exam} />
      </div>
    </>
  );
  const columns = [
    column('status', status),
    column<HospitalExam>('time', (exam) => dayAndTime(exam.ready_at)),
  ];
  const sorted = [...exams].sort(
    (a, b) => Number(!!b.unread) - Number(!!a.unread) || b.ready_at.localeCompare(a.ready_at),
  );
  const title = tr('making_performed');
  return (
    <Panel title={title} count={exams.length} region="performed" isFlush>
      <ExamTable caption={title} exams={sorted} columns={columns} firstCount={4} onOpen={onOpen} />
    </Panel>
  );
}

const lastEntry = ({timeline = []}: HospitalExam) => timeline[timeline.length - 1]?.index;

export function Technologist({me, link}: ScreenProps) {
  useTicks(10000);
  const [exams, list] = useExams(link, me.establishment);
  const [isSeen, markSeen] = useSeen();
  // The exam on screen changes only by the technologist's own action, whatever becomes of it.
  const [current, select] = useSelectedExam(exams);
  const [opened, open] = useOpenedExam(link, exams, list);
  const [finished, setFinished] = useState<HospitalExam | null>(null);
  const [confirmation, confirm] = useConfirmation();
  const phone = useOnCallPhone(me.site);

  // An exam that was just finished keeps its old state until its event arrives.
  const isOutdated = (exam: HospitalExam) =>
    finished?.exam === exam.exam && lastEntry(finished) === lastEntry(exam);
  const queue = exams.filter((exam) => isToPerform(exam) && !isOutdated(exam));
  const first = queue.find(Boolean);
  useEffect(() => {
    if (!current && first) select(first);
  }, [current, first]);
  const next = () => {
    setFinished(current);
    select(null);
  };

  const stopped = exams.filter((exam) => isStopped(exam, link.now()) && !isSeen(stopKey(exam)));
  const questions = exams.flatMap((exam) => questionNeed(exam) ?? []);
  const alarms = useAlarmSound([
    ...stopped.map((exam) => alarmOf(exam, stopKey(exam), stopText(exam))),
    ...queue.flatMap(alarmsToPerform),
    ...questions.map(({exam, key}) => alarmOf(exam, key, tr('hospital_need_question'))),
  ]);
  useKeys([{key: 's', label: tr('hospital_heard'), run: alarms.silence}]);

  return (
    <>
      <AlarmBar {...alarms} />
      <div className="toolbar">
        <h2>{placeName(me.establishment)}</h2>
        <Notices count={1} />
        <OnCallPhone phone={phone} />
      </div>
      <div className="attention-list hospital-needs">
        {stopped.map((exam) => (
          <Stopped key={exam.exam} link={link} exam={exam} onSeen={() => markSeen(stopKey(exam))} />
        ))}
      </div>
      {current && first && first.urgency < current.urgency && (
        <p className="hospital-ring vital" role="alert">
          <UrgencyCode value={first.urgency} /> <b>{tr('making_urgent', nameOf(first))}</b>
          <Button label={tr('making_look')} isSmall onClick={() => select(first)} />
        </p>
      )}
      <CutNote lists={[list]} />
      {list.isLoaded ? (
        <div className="hospital-making">
          <div>
            {current && !current.timeline && !current.isBeforeCut ? (
              <PendingList link={link} /> // a row has neither the patient nor the allergies
            ) : current ? (
              <CurrentExam
                key={current.exam}
                link={link}
                exam={current}
                isSeen={isSeen}
                onSeen={markSeen}
                onOpen={() => open(current)}
                onConfirmed={confirm}
                onNext={next}
              />
            ) : (
              <EmptyPanel icon="check" title={tr('making_none')} hint={tr('making_none_how')} />
            )}
            <NeedCards link={link} needs={questions} phone={phone} onSeen={markSeen} onOpen={open} />
          </div>
          <div className="stack hospital-list">
            <Upcoming exams={queue.filter((exam) => exam.exam !== current?.exam)} onOpen={select} />
            <Performed
              exams={exams.filter((exam) => isPerformed(exam) && exam.exam !== current?.exam)}
              onOpen={open}
            />
          </div>
        </div>
      ) : (
        <PendingList link={link} />
      )}
      <Confirmation text={confirmation} />
      {opened && (
        <ExamRecord
          key={opened.exam}
          link={link}
          exam={opened}
          phone={phone}
          onConfirmed={confirm}
          onClose={() => open(null)}
        />
      )}
    </>
  );
}

// The technologist's current exam, from its protocol to its last image.

/** It is read from two steps away. */
function ProtocolCard({exam, name, isNew}: {exam: HospitalExam; name?: string; isNew: boolean}) {
  const version = exam.protocol_version ?? 1;
  return (
    <div className="hospital-protocol" data-region="protocol">
      <small>{tr('field_protocol')}</small>{' '}
      {isNew && version > 1 && <Badge tone="warn">{tr('making_changed', version)}</Badge>}{' '}
      {exam.age_class && exam.age_class !== 'adult' && (
        <Badge tone="warn">{tr('age_' + exam.age_class)}</Badge>
      )}
      <b title={exam.protocol}>{name ?? exam.protocol}</b>
      {exam.instructions && (
        <div className="callout" data-region="instructions">
          <span className="warn">
            <Icon name="alert" /> {tr('making_instructions')}
          </span>
          <pre>{exam.instructions}</pre>
        </div>
      )}
    </div>
  );
}

function Warnings({link, exam}: {link: Link; exam: HospitalExam}) {
  const wanted = imagesWanted(exam);
  return (
    <>
      {hasDetails(exam) && <AckChange exam={exam} link={link} />}
      {wanted && (
        <p className="callout" role="alert">
          <b className="warn">{tr('making_more')}</b>
          <br />
          {wanted}
        </p>
      )}
      {exam.flags.includes('cancel_asked') && (
        <p className="callout warn" role="alert">
          {tr('making_cancel_asked')}
        </p>
      )}
    </>
  );
}

interface CurrentExamProps {
  link: Link;
  exam: HospitalExam;
  isSeen: IsSeen;
  onSeen: (key: string) => void;
  onOpen: () => void;
  onConfirmed: (text: string) => void;
  onNext: () => void;
}

function CurrentExam({link, exam, isSeen, onSeen, onOpen, onConfirmed, onNext}: CurrentExamProps) {
  const [state, run] = useAction();
  const protocol = useDirectory()?.protocols.find((one) => one.code === exam.protocol);
  const isNew = isProtocolNew(exam, isSeen);
  const isStarted = exam.state === 'ACQUIRING';
  const hasText = !!exam.only_new_text;
  const mayStart = hasText || offers(exam, 'acquisition_started');
  const isOver = !isToPerform(exam);
  const isChanged = hasChanged(exam);
  const [isReading, setReading] = useState(false);
  // Without the details, no warning is on screen yet.
  const isBlocked = isOver || isChanged || !!exam.isBeforeCut || !hasDetails(exam);
  const isDisabled = isBlocked || state.isBusy;
  useEffect(() => setReading(false), [isBlocked]); // the dialog must not cover a stop

  const send = (name: ActionName) => {
    const action = actionOf(exam, name);
    if (action) run(() => command(action.command, link.role, commandFields(action, exam.exam)));
  };
  const acknowledge = () => {
    onSeen(protocolKey(exam));
    send('ack_protocol');
  };
  const seen = {key: 'v', label: tr('making_seen'), run: acknowledge};
  const start = {
    key: 'd',
    label: tr(isStarted ? 'start_open' : 'making_begin'),
    run: () => (hasText ? setReading(true) : send('acquisition_started')),
  };
  const focusCount = () => document.querySelector<HTMLElement>('[data-purpose=images]')?.focus();
  const finish = (confirmation: string) => {
    onConfirmed(confirmation);
    onNext();
  };
  const keys: (Shortcut | false)[] = [
    isNew && !isBlocked && seen,
    mayStart && !isBlocked && start,
    {key: 'i', label: tr('field_images'), run: focusCount},
    isOver && {key: 'n', label: tr('making_go_on'), run: onNext},
    {key: 'e', label: tr('hospital_whole'), run: onOpen},
  ];
  useKeys(keys.flatMap((one) => one || []));

  return (
    <section className="panel hospital-now" aria-label={tr('making_now')} data-exam={exam.exam}>
      <PatientBanner exam={{images: 0, ...exam}}>
        <Button label={tr('hospital_whole')} hint="e" kind="quiet" icon="document" onClick={onOpen} />
      </PatientBanner>
      {exam.isBeforeCut && <BeforeCut link={link} exam={exam} />}
      {isOver && (
        <div
          className={isPerformed(exam) ? 'callout calm hospital-over row' : 'callout hospital-over row'}
          role="alert">
          <b>{tr('making_over', tr('state_' + exam.state))}</b>
          {canRecordDose(exam) && !exam.dose && <span className="warn">{tr('making_no_dose')}</span>}
          <Button label={tr('making_go_on')} hint="n" kind="main" onClick={onNext} />
        </div>
      )}
      <div className="hospital-halves">
        <div>
          <Warnings link={link} exam={exam} />
          <ProtocolCard exam={exam} name={protocol?.name} isNew={isNew} />
          <OrderSummary order={exam.order} isContrast={exam.may_use_contrast} />
          <Changes order={exam.order} />
          <dl>
            <RecordedChecklist exam={exam} />
            <OrderItems order={exam.order} answers={exam.answers} />
          </dl>
          <OtherInformation order={exam.order} />
          {hasDetails(exam) && <MessagesPart link={link} exam={exam} />}
        </div>
        <div className="hospital-steps">
          <h2>{tr('making_steps')}</h2>
          {isChanged && !isOver && <p className="warn">{tr('making_ack_first')}</p>}
          <div className="actions">
            {isNew && !isOver && <Button {...buttonOf(seen)} kind="main" disabled={isDisabled} />}
            {isStarted && (
              <span className="good">
                <Icon name="check" /> {tr('making_begun', clock(since(exam)))}
              </span>
            )}
            {(!isStarted || hasText) && !isOver && (
              <Button
                {...buttonOf(start)}
                kind={isNew ? 'plain' : 'main'}
                disabled={isDisabled || !mayStart}
              />
            )}
          </div>
          {state.text && <Trouble text={state.text} />}
          <ReceivedImages exam={exam} />
          {/* The form stays when the exam ends, so that no field disappears under the user's keys. */}
          <CompletionForm link={link} exam={exam} isBlocked={isBlocked || hasText} onDone={finish} />
        </div>
      </div>
      {isReading && <StartDialog link={link} exam={exam} onClose={() => setReading(false)} />}
    </section>
  );
}
