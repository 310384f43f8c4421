// The technologist's screen: the current exam, the next ones, the performed ones, and those that were stopped.

import {useEffect, useState} from 'react';

import {useKeys} from '../common/keys';
import {placeName, tr, trCount} from '../common/labels';
import {type Link} from '../common/link';
import {useDirectory, useTicks} from '../common/queries';
import type {ScreenProps} from '../common/screen';
import {dayAndTime} from '../common/time';
import {Button, Trouble, useAction} from '../design/controls';
import {Badge, EmptyPanel, Panel} from '../design/layout';
import {Notices} from '../design/notices';
import {protocolText} from '../exam/facts';
import {AckChange, needsAck, reasonText} from '../exam/history';
import {CutNote} from '../exam/lists';
import {stateLabel} from '../exam/progress';
import {BeforeCutBadge} from '../local/before_cut';
import {UnreadBadge} from '../messages/thread';
import {PendingList} from '../shell/outage';
import {ackOpened} from '../waits/instructions';
import {HospitalDelay} from '../waits/lines';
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
  isStopped,
  isToPerform,
  stopKey,
  stopText,
} from './acquisition';
import {ExamRecord, useOpenedExam} from './actions';
import {AlarmBar, useAlarmSound} from './alarm';
import {CardHeader, ExamTable, OnCallPhone, useOnCallPhone} from './columns';
import {CurrentExam} from './current_exam';
import {hasDetails, isHandedOver, nameOf, type HospitalExam} from './exam_state';
import {confirmInstructions, instructionAlarms, InstructionCards, PendingItems} from './instructions';
import {LockedNews} from './locked_news';
import {NeedCards} from './need_cards';
import {questionNeed} from './needs';
import {useSeen} from './seen';
import {useExams, useSelectedExam} from './use_exams';

interface ListProps {
  exams: HospitalExam[];
  onOpen: (exam: HospitalExam) => void;
}

function Stopped({link, exam, onSeen}: {link: Link; exam: HospitalExam; onSeen: () => void}) {
  const [state, run] = useAction();
  const confirm = () => run(() => confirmInstructions(link, exam).then(onSeen));
  return (
    <div className="panel attention tone-bad" role="alert" data-exam={exam.exam} data-region="stopped">
      <CardHeader title={stopText(exam)} exam={exam} />
      {!isHandedOver(exam) && (
        <p className="hospital-question">
          {tr('making_stop_reason', tr(`state_${exam.state}`), reasonText(exam))}
        </p>
      )}
      <PendingItems link={link} exam={exam} without={['hold']} />
      {hasDetails(exam) && needsAck(exam) && <AckChange exam={exam} link={link} />}
      <div className="actions">
        <Button label={tr('making_understood')} icon="check" disabled={state.isBusy} onClick={confirm} />
      </div>
      {state.text && <Trouble text={state.text} />}
    </div>
  );
}

function Upcoming({exams, now, onOpen}: ListProps & {now: number}) {
  const directory = useDirectory();
  const status = (exam: HospitalExam) => (
    <>
      <small>{tr('making_protocol_of', protocolText(exam.protocol, directory))}</small>
      <HospitalDelay row={exam} now={now} />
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

function Held({exams, onOpen}: ListProps) {
  if (exams.length === 0) return null;
  const status = (exam: HospitalExam) => <small>{reasonText(exam)}</small>;
  const title = tr('making_held');
  return (
    <Panel title={title} count={exams.length} region="held" isFlush>
      <ExamTable caption={title} exams={exams} columns={[column('status', status)]} onOpen={onOpen} />
    </Panel>
  );
}

function Performed({exams, onOpen}: ListProps) {
  if (exams.length === 0) return null;
  const status = (exam: HospitalExam) => (
    <>
      <small>{joined(!!exam.images && trCount('making_so_far', exam.images), stateLabel(exam))}</small>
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
  const unstopped = exams.filter((exam) => !stopped.includes(exam));
  const choose = (exam: HospitalExam) => {
    select(exam);
    ackOpened(link, exam);
  };
  const alarms = useAlarmSound([
    ...stopped.map((exam) => alarmOf(exam, stopKey(exam), stopText(exam))),
    ...unstopped.flatMap((exam) => instructionAlarms(exam, link.role)),
    ...queue.flatMap(alarmsToPerform),
    ...questions.map(({exam, key}) => alarmOf(exam, key, tr('hospital_need_question'))),
  ]);
  useKeys([{key: 's', label: tr('hospital_heard'), run: alarms.silence}]);

  return (
    <>
      <AlarmBar {...alarms} />
      <LockedNews link={link} exams={exams} />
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
      <InstructionCards
        link={link}
        exams={unstopped.filter((exam) => exam.exam !== current?.exam || !isToPerform(exam))}
        onOpen={open}
      />
      {current && first && first.urgency < current.urgency && (
        <p className="hospital-ring vital" role="alert">
          <UrgencyCode value={first.urgency} /> <b>{tr('making_urgent', nameOf(first))}</b>
          <Button label={tr('making_look')} isSmall onClick={() => choose(first)} />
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
            <Upcoming
              now={link.now()}
              exams={queue.filter((exam) => exam.exam !== current?.exam)}
              onOpen={choose}
            />
            <Held
              exams={unstopped.filter((exam) => exam.state === 'HELD' && !!exam.protocol)}
              onOpen={open}
            />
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
