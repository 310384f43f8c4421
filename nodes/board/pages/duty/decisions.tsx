// What the duty head has to decide, most urgent first, each with the buttons that solve it.

import {useRef, useState} from 'react';

import {addTexts, placeName, tr} from '../common/labels';
import {useExam} from '../common/queries';
import {age, moment} from '../common/time';
import type {Json, Report, Row, Task} from '../common/types';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {kindText, PhonedResults, reportsInForce, ReportTexts, TaskReason} from '../exam/brief';
import {Urgency} from '../exam/context';
import {ExamHead, Side} from '../exam/facts';
import {deadline, isOfferedDuty, isRead, type Desk} from './data';
import {openExam, openTask, ResendAll, StepButton} from './exam_actions';
import {openGuard} from './handover';
import type {Decision} from './pending_decisions';
import {AskSome, Phone} from './reader_dialogs';
import {mayChange, openShift} from './roster';
import {Replacement} from './withdrawal';

addTexts({
  duty_decisions: ['Décisions à prendre', 'Decisions to make'],
  duty_watched: ['Ce que le chef de garde décide', 'The duty head’s decisions'],
  duty_decisions_none: ['Rien à décider.', 'Nothing to decide.'],
  duty_more: ['{1} : encore {0}', '{1}: {0} more'],
  duty_may_lack: [
    'LISTE INCOMPLÈTE : il peut manquer des retards, des incidents ou des comptes rendus tardifs.',
    'INCOMPLETE LIST: delays, incidents or late reports may be missing.',
  ],
  duty_see: ['Voir', 'View'],
  duty_compare: ['Comparer les textes', 'Compare the texts'],
  duty_kind_p0: ['P0 SANS LECTEUR', 'P0 WITHOUT A READER'],
  duty_kind_unregulated: ['VITAL, PAS RÉGULÉ', 'LIFE-THREATENING, NOT REGULATED'],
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
  duty_kind_absent: ['N’est pas venu', 'Has not arrived'],
  duty_kind_understaffed: ['Pas assez de lecteurs', 'Too few readers'],
  duty_waits: ['attend depuis {0}', 'waiting for {0}'],
  duty_over: ['dépassé de {0}', 'overdue by {0}'],
  duty_read_by: ['en lecture par {0}', 'being read by {0}'],
  duty_notice_undelivered: [
    'Avis de refus ou d’annulation non remis',
    'Notice of refusal or cancellation not delivered',
  ],
  duty_two_patients: ['Ce sont deux patients', 'Two different patients'],
  duty_owner: ['pour : {0}', 'for: {0}'],
  duty_task_late: ['EN RETARD', 'OVERDUE'],
  duty_since: ['depuis {0}', 'for {0}'],
  duty_draining: ['en cours de fermeture : ne reçoit plus d’examens', 'closing: it receives no new exams'],
  duty_few: ['{0} : {1} au tableau, il en faut {2}', '{0}: {1} on the roster, {2} are needed'],
  duty_expected: ['{0}, attendu à {1} depuis {2}', '{0}, expected at {1} since {2}'],
  duty_late_new: ['Arrivé en retard', 'Late report'],
  duty_in_force: ['En vigueur', 'Current report'],
  duty_no_text: ['{0} lit ; rien n’est encore rendu.', '{0} is reading; there is no report yet.'],
  duty_no_reader_text: ['Rien n’est rendu.', 'There is no report.'],
  duty_adopt: ['Adopter le tardif', 'Adopt the late report'],
  duty_adopt_how: [
    'Adopter : le texte tardif devient le compte rendu et part à l’hôpital ; {0} est libéré.',
    'Adopt: the late text becomes the report and goes to the hospital; {0} is released.',
  ],
  duty_keep_late: ['Le garder à côté', 'File it with the exam'],
  duty_keep_how: [
    'Garder à côté : rien ne change pour l’hôpital, le texte reste avec l’examen.',
    'File it: nothing changes for the hospital, and the text stays with the exam.',
  ],
  duty_is_final: [
    'Un compte rendu est déjà signé : le tardif peut seulement rester à côté.',
    'A report is already signed: the late one can only be filed with the exam.',
  ],
  duty_add_reader: ['Ajouter un renfort', 'Add a reader'],
  duty_replace: ['Remplacer', 'Replace'],
  duty_strike: ['Rayer', 'Remove'],
});

const vital = 1; // of a rank: never folded
const shownEach = 3; // of a kind, then a button shows the others
const shownExams = 2;
/** The step that resolves a task. */
const remedies: {[task: string]: string} = {undelivered: 'resend', urgency_asked: 'urgency'};

export function Decisions({desk, all}: {desk: Desk; all: Decision[]}) {
  const [opened, setOpened] = useState<string[]>([]);
  const count: {[kind: string]: number} = {};
  const shown = all.filter((one) => {
    const group = one.group || '';
    count[group] = (count[group] || 0) + 1;
    return one.rank <= vital || count[group] <= shownEach || opened.includes(group);
  });
  const folded = all.filter((one) => !shown.includes(one)).map((one) => one.group || '');
  const more = Array.from(new Set(folded));
  return (
    <section className="panel duty-decisions" aria-labelledby="duty-decisions">
      <h2
        id="duty-decisions"
        tabIndex={
          -1
        }>{`${tr(desk.heads || desk.link.role === 'support' ? 'duty_decisions' : 'duty_watched')} ${
        all.length
      }`}</h2>
      {desk.mayLackDecisions && <p className="warn">{tr('duty_may_lack')}</p>}
      {all.length === 0 && <p className="soft">{tr('duty_decisions_none')}</p>}
      <ol>
        {shown.map((one) => (
          <li key={one.id} className={`duty-${one.kind} ${one.group}`} data-exam={one.row && one.row.exam}>
            <DecisionCard desk={desk} one={one} />
          </li>
        ))}
      </ol>
      <div className="actions">
        {more.map((kind) => (
          <Button
            key={kind}
            label={tr('duty_more', count[kind] - shownEach, tr(kind))}
            onClick={() => setOpened(opened.concat(kind))}
          />
        ))}
      </div>
    </section>
  );
}

function DecisionCard({desk, one}: {desk: Desk; one: Decision}) {
  if (one.kind === 'duty') return <Duty desk={desk} />;
  if (one.kind === 'absent') return <Absent desk={desk} about={one.about || {}} />;
  if (one.row) return <ExamCard desk={desk} one={one} row={one.row} />;
  return <Incident desk={desk} one={one} about={one.about || {}} />;
}

/** How long it has been like this, in words. */
function howLong(desk: Desk, one: Decision, row: Row) {
  const until = deadline(row, desk.directory);
  if (one.kind === 'overdue') return tr('duty_over', age(desk.now - until));
  if (isRead(row)) return tr('duty_read_by', row.reader);
  return tr('duty_waits', age(desk.now - one.since));
}

function hospitalOf(desk: Desk, name: string) {
  return desk.directory && desk.directory.establishments.find((place) => place.name === name);
}

function ExamCard({desk, one, row}: {desk: Desk; one: Decision; row: Row}) {
  const task = one.kind === 'task' ? (one.about as Task) : null;
  const isNotice = !!task && task.task === 'undelivered' && ['REFUSED', 'CANCELLED'].includes(row.state);
  const title = isNotice
    ? tr('duty_notice_undelivered')
    : task
      ? tr('task_' + task.task)
      : tr('duty_kind_' + one.kind);
  const hospital = hospitalOf(desk, row.establishment);
  return (
    <>
      <p className="duty-head">
        <Urgency value={row.urgency} />
        <b>{title}</b>
        <span>{placeName(row.establishment)}</span>
        <Side exam={row} />
        <span className="soft">
          {kindText(row)}
          {' · '}
          {tr('state_' + row.state)}
          {' · '}
          {task ? tr('duty_owner', tr('role_' + task.owner)) : howLong(desk, one, row)}
        </span>
        {task && task.overdue && <span className="warn">{tr('duty_task_late')}</span>}
        {task && hospital && hospital.phone && <Phone number={hospital.phone} />}
      </p>
      {task && <TaskReason link={desk.link} row={row} task={task.task} />}
      {task && task.task === 'new_report' && <Replacement desk={desk} row={row} task={task} />}
      {(one.kind === 'p0' || one.kind === 'nobody') && desk.heads && (
        <AskSome desk={desk} row={row} at={one.at || 0} />
      )}
      <div className="actions">
        <Solutions desk={desk} one={one} row={row} />
        <Button label={`${tr('duty_see')} ${row.exam}`} onClick={() => openExam(desk, row.exam)} />
      </div>
    </>
  );
}

/** What usually solves it; the rest is with the exam. */
function Solutions({desk, one, row}: {desk: Desk; one: Decision; row: Row}) {
  const step = (name: string, kind: 'main') => <StepButton desk={desk} row={row} name={name} kind={kind} />;
  if (one.kind === 'late_report' || one.group === 'task_settle_late') {
    return (
      <Button
        label={tr('duty_compare')}
        kind="main"
        onClick={() => desk.open((now) => <LateDialog desk={now} number={row.exam} />)}
      />
    );
  }
  if (one.kind === 'p0') return step('direct', undefined as any);
  if (one.kind === 'unregulated') return step('bypass', 'main');
  if (one.kind === 'cancel')
    return (
      <>
        {step('refuse', 'main')}
        <StepButton desk={desk} row={row} name="grant" />
      </>
    );
  if (one.kind === 'nobody') return null;
  // What no regulator has taken cannot be given to a reader yet.
  if (one.kind !== 'task')
    return (
      <>
        {step('direct', 'main')}
        <StepButton desk={desk} row={row} name="bypass" />
      </>
    );
  const task = one.about as Task;
  if (task.task === 'hand_over')
    return (
      <>
        {step('keep', 'main')}
        <StepButton desk={desk} row={row} name="give" />
      </>
    );
  if (task.task === 'new_report') return null; // a new report closes it
  const isMine = desk.heads || task.owner === desk.link.role;
  const label = tr(task.task === 'identity' ? 'duty_two_patients' : 'duty_step_done');
  const remedy = remedies[task.task];
  return (
    <>
      {remedy && step(remedy, 'main')}
      {isMine && (
        <Button label={label} kind={remedy ? 'plain' : 'main'} onClick={() => openTask(desk, row, task)} />
      )}
    </>
  );
}

function Incident({desk, one, about}: {desk: Desk; one: Decision; about: Json}) {
  const centre = desk.directory && desk.directory.sites.find((site) => site.name === about.site);
  const hospital = hospitalOf(desk, about.establishment);
  const phone = (centre && centre.phone) || (hospital && hospital.phone);
  const exams = (about.exams || (about.exam ? [about.exam] : [])) as string[];
  const isNotice = one.kind === 'deliveries' && !about.hasReport;

  const title = isNotice ? 'duty_notice_undelivered' : about.draining ? 'duty_site' : 'duty_kind_' + one.kind;
  const facts =
    one.kind === 'understaffed'
      ? tr('duty_few', about.agreement, about.readers, about.readers_min)
      : [
          placeName(about.site),
          placeName(about.establishment),
          about.author,
          about.recipient && tr('delivery_' + about.state),
          about.since && tr('duty_since', age(desk.now - one.since)),
          about.service_problem && tr('service_' + about.service_problem),
          about.draining && tr('duty_draining'),
        ]
          .filter(Boolean)
          .join(' · ');
  return (
    <>
      <p className="duty-head">
        {about.urgency && <Urgency value={about.urgency} />}
        <b>{tr(title)}</b>
        <span className="soft">{facts}</span>
        {phone && <Phone number={phone} />}
      </p>
      <div className="actions">
        {one.kind === 'deliveries' && <ResendAll desk={desk} exams={exams} />}
        {exams.slice(0, shownExams).map((exam) => (
          <Button key={exam} label={`${tr('duty_see')} ${exam}`} onClick={() => openExam(desk, exam)} />
        ))}
        {exams.length > shownExams && <span>{`+ ${exams.length - shownExams}`}</span>}
        {one.kind === 'understaffed' && desk.heads && (
          <Button label={tr('duty_add_reader')} onClick={() => openShift(desk, 'add')} />
        )}
      </div>
    </>
  );
}

function Duty({desk}: {desk: Desk}) {
  const whose = isOfferedDuty(desk)
    ? tr('duty_guard_offered_you', desk.duty.head)
    : desk.duty.head
      ? tr('duty_guard_of', desk.duty.head)
      : tr('duty_guard_none');
  return (
    <>
      <p className="duty-head">
        <b>{whose}</b>
      </p>
      <div className="actions">
        <Button label={tr('duty_take')} kind="main" hint="g" onClick={() => openGuard(desk)} />
      </div>
    </>
  );
}

function Absent({desk, about}: {desk: Desk; about: Json}) {
  const centre = desk.directory && desk.directory.sites.find((site) => site.name === about.site);
  const may = mayChange(desk, about);
  return (
    <>
      <p className="duty-head">
        <b>{tr('duty_kind_absent')}</b>
        <span>{tr('duty_expected', about.reader, placeName(about.site), moment(about.from))}</span>
        {centre && centre.phone && <Phone number={centre.phone} />}
      </p>
      {may && (
        <div className="actions">
          <Button label={tr('duty_replace')} kind="main" onClick={() => openShift(desk, 'replace', about)} />
          <Button label={tr('duty_strike')} onClick={() => openShift(desk, 'strike', about)} />
        </div>
      )}
    </>
  );
}

// A late report, beside what is in force.

function Text({reports, title, otherwise}: {reports: Report[]; title: string; otherwise: string}) {
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      {reports.length === 0 && <p className="soft">{otherwise}</p>}
      <ReportTexts reports={reports} />
    </section>
  );
}

function LateDialog({desk, number}: {desk: Desk; number: string}) {
  const [exam, again] = useExam(desk.link, number);
  const [state, run] = useAction();
  // The text that was shown first is the one that is settled, whatever arrives meanwhile.
  const shown = useRef('');
  const unsettled = exam ? exam.reports.filter((one) => one.kind === 'late' && !one.settled) : [];
  if (!shown.current && unsettled.length) shown.current = unsettled[0].report;
  const late = unsettled.find((one) => one.report === shown.current);
  const close = () => desk.open(null);
  const settle = (adopt: boolean) =>
    run(() =>
      desk.send('settle_late', {exam: number, report: late ? late.report : '', adopt}).then(() => {
        desk.tell(`${number} : ${tr(adopt ? 'duty_adopt' : 'duty_keep_late')}`);
        again();
        close();
      }),
    );
  const mayAdopt = !!exam && isRead(exam);
  const actions = desk.heads && late && (
    <>
      <Button
        label={tr('duty_keep_late')}
        kind={mayAdopt ? 'plain' : 'main'}
        disabled={state.isBusy}
        onClick={() => settle(false)}
      />
      {exam && !mayAdopt && <StepButton desk={desk} row={exam} name="read" />}
      {mayAdopt && (
        <Button label={tr('duty_adopt')} kind="main" disabled={state.isBusy} onClick={() => settle(true)} />
      )}
    </>
  );
  return (
    <Dialog
      title={`${tr('duty_kind_late_report')} · ${number}`}
      exam={number}
      isWide
      onClose={close}
      actions={actions}>
      {exam && <ExamHead exam={exam} />}
      {exam && <PhonedResults exam={exam} />}
      {exam && (
        <div className="duty-beside">
          <Text reports={late ? [late] : []} title={tr('duty_late_new')} otherwise={tr('nothing')} />
          <Text
            reports={reportsInForce(exam)}
            title={tr('duty_in_force')}
            otherwise={exam.reader ? tr('duty_no_text', exam.reader) : tr('duty_no_reader_text')}
          />
        </div>
      )}
      {exam && desk.heads && (
        <p>
          {tr(mayAdopt ? 'duty_adopt_how' : 'duty_is_final', exam.reader)} {tr('duty_keep_how')}
        </p>
      )}
      <Trouble text={state.text} />
    </Dialog>
  );
}
