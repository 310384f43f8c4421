// The duty head's card for one exam: what it waits for, whom to phone, and what ends the wait.

import {href} from '../common/address';
import type {ActionName} from '../common/api_types';
import {placeName, tr, type LabelKey} from '../common/labels';
import {useExam} from '../common/queries';
import {durationText} from '../common/time';
import type {Row, Task} from '../common/types';
import {Button, LinkButton} from '../design/controls';
import {TaskReasons} from '../exam/brief';
import {Side} from '../exam/facts';
import {isFinished} from '../exam/lists';
import {stateLabel} from '../exam/progress';
import {examName} from '../exam/wording';
import {callOf, hospitalPhoneOf, remediesOf, type Cause} from '../waits/causes';
import {CauseLine, DeferButton, WaitFacts} from '../waits/lines';
import {joined} from '../worklist/text';
import {closingOf, hostOf, openTaskClosing, StepButton, stepOf} from './exam_actions';
import {LateReportDialog} from './late_report_dialog';
import {Card, Phone, ViewExam} from './parts';
import {type ExamDecision} from './pending_decisions';
import {ReaderShortlist} from './reader_dialogs';
import {centreOf, hospitalOf} from './situation';
import type {ViewProps} from './view';

const undeliveredTitles: Partial<Record<Row['state'], LabelKey>> = {
  VALIDATED: 'duty_kind_deliveries',
  REFUSED: 'duty_notice_undelivered',
  CANCELLED: 'duty_notice_undelivered',
};
/** For a cause without a wait: it is not due yet, or its exam is closed. */
const earlyRemedies: Record<string, ActionName[]> = {
  reader: ['direct'],
  cancellation: ['refuse_cancel', 'grant_cancel'],
  undelivered: ['resend_report'],
  urgency_asked: ['set_urgency'],
  ack_change: ['confirm_report'],
  hand_over: ['keep', 'give'],
};
/** They end a wait, but only after a call has shown that nothing else will. */
const lastResorts: ActionName[] = ['cancel', 'ask_cancel', 'take_over', 'bypass'];
/** Another step closes these: keeping or giving the exam, a new report, or comparing the texts. */
const selfClosing = ['hand_over', 'new_report', 'settle_late'];

/** Each patient's name costs a query, so the end of an unfolded backlog has none. */
const namedMax = 20;

type CardProps = ViewProps & {decision: ExamDecision};

const isRequest = ({name}: Cause) => name === 'regulator' || name === 'protocol';

export function ExamCard({view, decision}: CardProps) {
  const {row, causes, group, place, since} = decision;
  const [first, ...others] = causes;
  const withdrawal = causes.find(({name}) => name === 'new_report')?.task;
  const isVitalAsked = isRequest(first) && row.flags.includes('urgency_lowered');
  return (
    <Card
      urgency={group === 'duty_kind_p0' ? undefined : row.urgency}
      title={joined(
        tr((first.name === 'undelivered' && undeliveredTitles[row.state]) || group),
        row.flags.includes('vital_procedure') && tr('flag_vital_procedure'),
        isVitalAsked && tr('flag_urgency_lowered'),
      )}
      facts={
        <>
          <Side exam={row} />
          <span>
            {joined(examName(row), placeName(row.establishment), row.state !== 'READY' && stateLabel(row))}
          </span>
          {first.wait || first.task ? (
            <WaitFacts cause={first} now={view.now} />
          ) : (
            <span>{tr('duty_waits', durationText(view.now - since))}</span>
          )}
          <Contact view={view} row={row} cause={first} />
        </>
      }
      actions={<Remedies view={view} decision={decision} />}>
      {others.map((cause) => (
        <div key={cause.name} className="duty-line">
          <CauseLine cause={cause} now={view.now} />
          <Closing view={view} row={row} cause={cause} />
        </div>
      ))}
      <TaskReasons
        link={view.link}
        row={row}
        names={causes.map(({name}) => name)}
        isAlwaysNamed={place < namedMax}
      />
      {row.submitted && <AwaitedReadings view={view} row={row} />}
      {withdrawal && <Replacement view={view} row={row} task={withdrawal} />}
      {(group === 'duty_kind_p0' || group === 'duty_kind_nobody') && view.heads && (
        <ReaderShortlist view={view} row={row} place={place} />
      )}
    </Card>
  );
}

type CauseProps = ViewProps & {row: Row; cause: Cause};

/** The directory has the numbers of centres, and not of people. */
function Contact({view, row, cause}: CauseProps) {
  const atCentre = (person: string, site: string) => (
    <span>
      {tr('duty_call', joined(person, placeName(site)))} <Phone number={centreOf(view, site)?.phone} />
    </span>
  );
  if (isRequest(cause)) return atCentre(tr('duty_regulators'), row.origin_site);
  if (cause.wait?.owner === 'reader' && row.reader) return atCentre(row.reader, row.reading_site);
  const hasOwnNumber = ['reader', 'colleague', 'critical_result'].includes(cause.name) || !!cause.task?.say;
  const phone = hospitalPhoneOf(row, cause) || hospitalOf(view, row.establishment)?.phone;
  if (hasOwnNumber || !phone) return null;
  return (
    <span>
      {tr('duty_hospital_number')} <Phone number={phone} />
    </span>
  );
}

/** The exam's page has all other steps. */
function Remedies({view, decision: {row, causes}}: CardProps) {
  const early = causes.flatMap(({name, wait}) => (wait ? [] : (earlyRemedies[name] ?? [])));
  const names = [...new Set([...early, ...remediesOf(causes)])].filter(
    (name) => stepOf(view, row, name) && !(name === 'pin' && row.urgency === 'p0'),
  );
  const hasLateText = causes.some(({name}) => name === 'late_report' || name === 'settle_late');
  const compare = () => view.open((now) => <LateReportDialog view={now} number={row.exam} />);
  const mayRegulate =
    view.me.roles.includes('regulator') && causes.some(({wait}) => wait?.asks === 'regulator');
  const hasRequest = causes.some(isRequest);
  return (
    <>
      {hasLateText && <Button label={tr('duty_compare')} kind="main" isSmall onClick={compare} />}
      {mayRegulate && (
        <LinkButton
          label={tr('duty_regulate')}
          className={hasRequest ? 'main small' : 'small'}
          href={href('regulator', row.exam)}
        />
      )}
      {hasRequest && view.heads && <Bypass view={view} number={row.exam} />}
      {names.map((name, i) => (
        <StepButton
          key={name}
          view={view}
          row={row}
          name={name}
          isMain={i === 0 && !lastResorts.includes(name)}
        />
      ))}
      <Closing view={view} row={row} cause={causes[0]} isMain={names.length === 0} />
      <DeferButton host={hostOf(view, row)} row={row} causes={causes} />
      <ViewExam exam={row.exam} />
    </>
  );
}

/** Only the details say whether a request has images. */
function Bypass({view, number}: ViewProps & {number: string}) {
  const [exam] = useExam(view.link, number);
  return exam && <StepButton view={view} row={exam} name="bypass" />;
}

function Closing({view, row, cause, isMain}: CauseProps & {isMain?: boolean}) {
  const {name, task} = cause;
  if (!task || selfClosing.includes(name) || callOf(row, cause)) return null;
  if (name === 'ack_change' && row.outdated_report) return null; // it ends with the report's suspension
  if (!view.heads && task.owner !== view.role) return null;
  return (
    <Button
      label={name === 'identity' ? tr('duty_identity_ok') : closingOf(name)[0]}
      kind={isMain && name !== 'unsent_revision' ? 'main' : 'plain'}
      isSmall
      onClick={() => openTaskClosing(view, row, task)}
    />
  );
}

/**
 * Closing the task restarts a replacement reading that was cancelled.
 * @param props row: of the withdrawn report
 */
function Replacement({view, row, task}: ViewProps & {row: Row; task: Task}) {
  const children = view.room.rows.filter((one) => one.parent === row.exam);
  const child = children.find((one) => one.purpose === 'replacement') ?? children[0];
  if (child) return <UnderWay view={view} child={child} />;
  if (view.room.isCut) return <p className="warn">{tr('duty_replacement_unlisted')}</p>;
  return (
    <div className="duty-line">
      <span className="bad">{tr('duty_replacement_none')}</span>
      <StepButton view={view} row={row} name="ask_read" />
      {view.heads && (
        <Button
          label={tr('duty_restart')}
          kind="main"
          isSmall
          onClick={() => openTaskClosing(view, row, task)}
        />
      )}
    </div>
  );
}

/** A signed report waits for these, so the remedy is on them. */
function AwaitedReadings({view, row}: ViewProps & {row: Row}) {
  const readings = view.exams.filter((one) => one.parent === row.exam && !isFinished(one));
  return (
    <>
      {readings.map((one) => (
        <div key={one.exam} className="duty-line" data-region="awaited">
          <span className="warn">{joined(tr(`purpose_${one.purpose}`), stateLabel(one), one.reader)}</span>
          {one.reader && <Phone number={centreOf(view, one.reading_site)?.phone} />}
          <StepButton view={view} row={one} name="direct" isMain />
          <ViewExam exam={one.exam} />
        </div>
      ))}
    </>
  );
}

function UnderWay({view, child}: ViewProps & {child: Row}) {
  const state = [tr(`state_${child.state}`), child.reader].filter(Boolean).join(' · ');
  return (
    <div className="duty-line">
      <span className="warn">{tr('duty_replacement', child.exam, state)}</span>
      <StepButton view={view} row={child} name="direct" isMain />
      <ViewExam exam={child.exam} label={tr('duty_replacement_see')} />
    </div>
  );
}
