// What the duty head has to decide, most urgent first, each with the buttons that solve it.

import {useState, type ReactNode} from 'react';

import type {ActionName, ShiftRow, TaskKind} from '../common/api_types';
import {addTexts, placeName, tr} from '../common/labels';
import {durationText, dayAndTime} from '../common/time';
import type {Row, Task} from '../common/types';
import {Button} from '../design/controls';
import {Icon} from '../design/icons';
import {Badge, Panel} from '../design/layout';
import {messageName, TaskReason} from '../exam/brief';
import {Side} from '../exam/facts';
import {examName} from '../exam/wording';
import {UrgencyCode} from '../worklist/columns';
import {joined} from '../worklist/text';
import {closingOf, openTaskClosing, ResendAll, StepButton} from './exam_actions';
import {holderText, openHandover} from './handover';
import {LateReportDialog} from './late_report_dialog';
import {OutstandingAction, OutstandingFacts} from './outstanding';
import {Phone, ViewExam} from './parts';
import {fold, toneOf, type Decision, type ExamDecision, type Incident} from './pending_decisions';
import {ReaderShortlist} from './reader_dialogs';
import {openNewShift, openShiftChange} from './roster';
import {centreOf, deadlineOf, hospitalOf, isBeingRead, mayManage} from './situation';
import type {DutyView, ViewProps} from './view';

addTexts({
  duty_decisions: ['Décisions à prendre', 'Decisions to make'],
  duty_watched: ['Décisions du chef de garde', 'The duty head’s decisions'],
  duty_decisions_none: ['Rien à décider.', 'Nothing to decide.'],
  duty_more: ['{1} : encore {0}', '{1}: {0} more'],
  duty_may_lack: [
    'LISTE INCOMPLÈTE : il peut manquer des retards, des incidents ou des comptes rendus tardifs.',
    'INCOMPLETE LIST: delays, incidents or late reports may be missing.',
  ],
  duty_compare: ['Comparer les textes', 'Compare the texts'],
  duty_kind_p0: ['P0 SANS LECTEUR', 'P0 WITHOUT A READER'],
  duty_kind_unregulated: ['VITAL, PAS RÉGULÉ', 'LIFE-THREATENING, NOT REGULATED'],
  duty_kind_regulation: ['Attend un régulateur', 'Waiting for a regulator'],
  duty_kind_unanswered: ['Question sans réponse de l’hôpital', 'The hospital has not answered'],
  duty_kind_cancel: ['Annulation demandée', 'Cancellation requested'],
  duty_kind_nobody: ['Aucun lecteur possible', 'No eligible reader'],
  duty_kind_overdue: ['En retard', 'Overdue'],
  duty_kind_late_report: ['Compte rendu tardif', 'Late report'],
  duty_kind_task: ['À faire', 'To do'],
  duty_kind_centres: ['Centre hors service', 'Centre out of service'],
  duty_kind_deliveries: ['Compte rendu non remis', 'Report not delivered'],
  duty_kind_kept: ['Compte rendu gardé au centre', 'Report stored at its centre'],
  duty_kind_parked: ['Compte rendu sans examen', 'Report without an exam'],
  duty_kind_images: ['Images attendues', 'Images missing'],
  duty_kind_absent: ['Lecteur absent', 'Reader missing'],
  duty_kind_understaffed: ['Pas assez de lecteurs', 'Too few readers'],
  duty_waits: ['attend depuis {0}', 'waiting for {0}'],
  duty_over: ['dépassé de {0}', 'overdue by {0}'],
  duty_notice_undelivered: [
    'Avis de refus ou d’annulation non remis',
    'Notice of refusal or cancellation not delivered',
  ],
  duty_identity_ok: ['Identité vérifiée', 'Identity checked'],
  duty_owner: ['pour : {0}', 'for: {0}'],
  duty_task_late: ['EN RETARD', 'OVERDUE'],
  duty_draining: ['en cours de fermeture : ne reçoit plus d’examens', 'closing: it receives no new exams'],
  duty_few: ['{0} : {1} au tableau, il en faut {2}', '{0}: {1} on the roster, {2} are needed'],
  duty_expected: ['{0}, attendu à {1} depuis {2}', '{0}, expected at {1} since {2}'],
  duty_replacement: ['Nouvelle lecture {0} : {1}', 'New reading {0}: {1}'],
  duty_replacement_see: ['Voir la nouvelle lecture', 'View the new reading'],
  duty_replacement_none: ['AUCUNE NOUVELLE LECTURE EN COURS', 'NO NEW READING IS IN PROGRESS'],
  duty_replacement_unlisted: [
    'La nouvelle lecture n’est pas dans la liste affichée.',
    'The new reading is not in the list shown.',
  ],
});

const examsShown = 2;
const undeliveredTitles: Partial<Record<Row['state'], string>> = {
  VALIDATED: 'duty_kind_deliveries',
  REFUSED: 'duty_notice_undelivered',
  CANCELLED: 'duty_notice_undelivered',
};
/** The steps that resolve a decision, the usual one first. An exam without a protocol cannot be assigned yet. */
const examRemedies: Partial<Record<ExamDecision['kind'], ActionName[]>> = {
  unregulated: ['bypass'],
  regulation: ['bypass'],
  cancel: ['refuse_cancel', 'grant_cancel'],
  overdue: ['direct', 'bypass'],
};
const taskRemedies: Partial<Record<TaskKind, ActionName[]>> = {
  undelivered: ['resend_report'],
  urgency_asked: ['set_urgency'],
  hand_over: ['keep', 'give'],
};

/** Moves the focus to the first control of the next decision, and from the last to the first. */
export function focusNextDecision() {
  const all = [...document.querySelectorAll('.duty-decisions > li')];
  const next = all[(all.findIndex((one) => one.contains(document.activeElement)) + 1) % all.length];
  const control = ['.button.main', '.button', 'a'].map((kind) => next?.querySelector<HTMLElement>(kind));
  (control.find(Boolean) ?? (next as HTMLElement | undefined))?.focus();
}

export function Decisions({view, all, mayLackSome}: ViewProps & {all: Decision[]; mayLackSome: boolean}) {
  const [unfolded, setUnfolded] = useState<string[]>([]);
  const {shown, folded} = fold(all, unfolded);
  const decides = view.heads || view.role === 'support';
  return (
    <Panel
      title={tr(decides ? 'duty_decisions' : 'duty_watched')}
      count={all.length}
      isFlush
      region="decisions">
      {mayLackSome && <p className="duty-calm warn">{tr('duty_may_lack')}</p>}
      {all.length === 0 && (
        <p className="duty-calm">
          <Icon name="check" /> {tr('duty_decisions_none')}
        </p>
      )}
      <ol className="duty-decisions">
        {shown.map((one) => (
          <li
            key={one.id}
            className={`${one.group} tone-${toneOf(one)}`}
            tabIndex={-1}
            data-exam={'row' in one ? one.row.exam : undefined}>
            <DecisionCard view={view} decision={one} />
          </li>
        ))}
      </ol>
      {folded.size > 0 && (
        <div className="duty-calm duty-line">
          {[...folded].map(([group, count]) => (
            <Button
              key={group}
              label={tr('duty_more', count, tr(group))}
              icon="down"
              kind="quiet"
              isSmall
              onClick={() => setUnfolded([...unfolded, group])}
            />
          ))}
        </div>
      )}
    </Panel>
  );
}

interface CardProps {
  urgency?: string;
  title: ReactNode;
  facts?: ReactNode;
  actions?: ReactNode;
  /** Shown below, over the card's whole width. */
  children?: ReactNode;
}

function Card({urgency, title, facts, actions, children}: CardProps) {
  return (
    <>
      <div className="duty-subject">
        <div className="duty-line">
          {urgency && <UrgencyCode value={urgency} />}
          <b>{title}</b>
        </div>
        {facts && <div className="duty-line soft">{facts}</div>}
      </div>
      <div className="duty-line">{actions}</div>
      <div className="duty-more">{children}</div>
    </>
  );
}

function DecisionCard({view, decision}: ViewProps & {decision: Decision}) {
  if ('row' in decision) return <ExamCard view={view} decision={decision} />;
  if ('outstanding' in decision) {
    const row = decision.outstanding;
    return (
      <Card
        urgency={row.urgency}
        title={tr(decision.group)}
        facts={<OutstandingFacts view={view} row={row} />}
        actions={<OutstandingAction view={view} row={row} />}
      />
    );
  }
  if (decision.kind === 'absent') return <AbsenceCard view={view} shift={decision.shift} />;
  if (decision.kind === 'duty') {
    const take = (
      <Button label={tr('duty_take')} kind="main" hint="g" isSmall onClick={() => openHandover(view)} />
    );
    return <Card title={holderText(view)} actions={take} />;
  }
  if (decision.kind === 'understaffed') {
    const {agreement, readers, readers_min} = decision.shortage;
    const add = (
      <Button label={tr('duty_shift_add')} kind="main" isSmall onClick={() => openNewShift(view)} />
    );
    return (
      <Card
        title={tr(decision.group)}
        facts={tr('duty_few', placeName(agreement), readers, readers_min)}
        actions={view.heads && add}
      />
    );
  }
  return <IncidentCard view={view} group={decision.group} incident={decision.incident} />;
}

function timeText({now, directory}: DutyView, {kind, row, since}: ExamDecision) {
  if (kind === 'overdue') return tr('duty_over', durationText(now - deadlineOf(row, directory)));
  return isBeingRead(row) ? row.reader : tr('duty_waits', durationText(now - since));
}

function ExamCard({view, decision}: ViewProps & {decision: ExamDecision}) {
  const {kind, row, group, place} = decision;
  const task = decision.kind === 'task' ? decision.task : null;
  const when = task ? tr('duty_owner', tr('role_' + task.owner)) : timeText(view, decision);
  return (
    <Card
      urgency={kind === 'p0' ? undefined : row.urgency}
      title={
        <>
          {tr((task?.task === 'undelivered' && undeliveredTitles[row.state]) || group)}{' '}
          {task?.overdue && <Badge tone="warn">{tr('duty_task_late')}</Badge>}
        </>
      }
      facts={
        <>
          <Side exam={row} />
          <span>
            {joined(
              examName(row),
              placeName(row.establishment),
              (kind === 'overdue' || row.state !== 'READY') && tr('state_' + row.state),
              when,
            )}
          </span>
          {task && <Phone number={hospitalOf(view, row.establishment)?.phone} />}
        </>
      }
      actions={
        <>
          <Remedies view={view} decision={decision} />
          <ViewExam exam={row.exam} />
        </>
      }>
      {task && <TaskReason link={view.link} row={row} task={task.task} />}
      {task?.task === 'new_report' && <Replacement view={view} row={row} task={task} />}
      {(kind === 'p0' || kind === 'nobody') && view.heads && (
        <ReaderShortlist view={view} row={row} place={place} />
      )}
    </Card>
  );
}

function StepButtons({view, row, names = []}: ViewProps & {row: Row; names?: ActionName[]}) {
  return (
    <>
      {names.map((name, i) => (
        <StepButton key={name} view={view} row={row} name={name} isMain={i === 0} />
      ))}
    </>
  );
}

/** What usually resolves the decision. The exam's page has all other steps. */
function Remedies({view, decision}: ViewProps & {decision: ExamDecision}) {
  const {kind, row, group} = decision;
  if (kind === 'late_report' || group === 'task_settle_late') {
    const compare = () => view.open((now) => <LateReportDialog view={now} number={row.exam} />);
    return <Button label={tr('duty_compare')} kind="main" isSmall onClick={compare} />;
  }
  if (kind === 'p0') return <StepButton view={view} row={row} name="direct" />;
  if (decision.kind === 'task') return <TaskRemedies view={view} row={row} task={decision.task} />;
  return <StepButtons view={view} row={row} names={examRemedies[kind]} />;
}

function TaskRemedies({view, row, task}: ViewProps & {row: Row; task: Task}) {
  const names = taskRemedies[task.task];
  // Keeping or giving the exam closes the first, and a new report the second.
  const closesByItself = task.task === 'hand_over' || task.task === 'new_report';
  const mayClose = !closesByItself && (view.heads || task.owner === view.role);
  return (
    <>
      <StepButtons view={view} row={row} names={names} />
      {mayClose && (
        <Button
          label={task.task === 'identity' ? tr('duty_identity_ok') : closingOf(task.task)[0]}
          kind={names || task.task === 'unsent_revision' ? 'plain' : 'main'}
          isSmall
          onClick={() => openTaskClosing(view, row, task)}
        />
      )}
    </>
  );
}

function IncidentCard({view, group, incident}: ViewProps & {group: string; incident: Incident}) {
  const {site, establishment, exams, since, deliveries = [], serviceProblem, isDraining} = incident;
  const notices = deliveries.filter((one) => !one.version && !one.preliminary);
  const isNoticeOnly = notices.length > 0 && notices.length === deliveries.length;
  const resendable = deliveries.filter(({kind}) => kind !== 'protocol' && kind !== 'not_cancelled');
  const facts = joined(
    placeName(site),
    placeName(establishment),
    incident.author,
    ...new Set(notices.map(messageName)),
    deliveries.length > 0 && tr('delivery_' + deliveries[0].state),
    since && tr('lasting', durationText(view.now - Date.parse(since))),
    serviceProblem && tr('service_' + serviceProblem),
    isDraining && tr('duty_draining'),
  );
  return (
    <Card
      urgency={incident.urgency}
      title={tr(isNoticeOnly ? 'task_undelivered' : isDraining ? 'centre' : group)}
      facts={
        <>
          <span>{facts}</span>
          <Phone number={centreOf(view, site)?.phone || hospitalOf(view, establishment)?.phone} />
        </>
      }
      actions={
        <>
          <ResendAll view={view} exams={[...new Set(resendable.map((one) => one.exam))]} />
          {exams.slice(0, examsShown).map((exam) => (
            <ViewExam key={exam} exam={exam} />
          ))}
          {exams.length > examsShown && <span className="soft">{`+ ${exams.length - examsShown}`}</span>}
        </>
      }
    />
  );
}

function AbsenceCard({view, shift}: ViewProps & {shift: ShiftRow}) {
  const button = (change: 'replace' | 'strike') => (
    <Button
      label={tr('duty_shift_' + change)}
      kind={change === 'replace' ? 'main' : 'plain'}
      isSmall
      onClick={() => openShiftChange(view, change, shift)}
    />
  );
  return (
    <Card
      title={tr('duty_kind_absent')}
      facts={
        <>
          <span>{tr('duty_expected', shift.reader, placeName(shift.site), dayAndTime(shift.from))}</span>
          <Phone number={centreOf(view, shift.site)?.phone} />
        </>
      }
      actions={
        mayManage(view, shift.site) && (
          <>
            {button('replace')}
            {button('strike')}
          </>
        )
      }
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

function UnderWay({view, child}: ViewProps & {child: Row}) {
  const state = [tr('state_' + child.state), child.reader].filter(Boolean).join(' · ');
  return (
    <div className="duty-line">
      <span className="warn">{tr('duty_replacement', child.exam, state)}</span>
      <StepButton view={view} row={child} name="direct" isMain />
      <ViewExam exam={child.exam} label={tr('duty_replacement_see')} />
    </div>
  );
}
