// Short views of an exam for list rows and confirmation dialogs.

import type {ComponentType} from 'react';

import {addTexts, placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {useDirectory, useExam} from '../common/queries';
import {dayAndTime} from '../common/time';
import type {Card, Exam, Note, Report, Row} from '../common/types';
import {Named} from '../design/named';
import {pendingInstructions} from '../waits/causes';
import {CriticalLine} from '../waits/critical_line';
import {CallScript, InstructionCall} from '../waits/instructions';
import {criticalText, Findings, protocolText, Side} from './facts';
import {ExamNotes, NewTexts, reasonText} from './history';
import {Studies} from './images';
import {UnreadAnswers} from './opinions';
import {ChangedValues, IdentityWarnings} from './order';
import {OutdatedTexts} from './outdated_texts';
import {reportsInForce} from './reports_in_force';
import {ReportText} from './report_text';
import {examName} from './wording';

const texts = addTexts({
  images_declined: ['Un radiologue n’a pas pu les lire.', 'A radiologist could not read them.'],
  brief_phoned: ['Déjà dit au téléphone', 'Already given by phone'],
  brief_scan: ['Examen déjà fait : {0}', 'Already scanned: {0}'],
  brief_countersigned: ['rédigé par {0}, contresigné par {1}', 'written by {0}, countersigned by {1}'],
  brief_twin: ['À comparer avec', 'Compare with'],
  brief_quote: ['« {0} »', '“{0}”'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** The notes of one kind of event, oldest first. Support sees no notes. */
const notesOf = (exam: Exam, event: string) => (exam.notes ?? []).filter((one) => one.event === event);

/** The kind of a text, as its hospital received it. */
export const reportLabel = (report: Report) => tr(`report_${report.standing ?? report.kind}`);

export const authorsOf = ({author, drafted_by}: Report) =>
  drafted_by ? tr('brief_countersigned', drafted_by, author) : author;

export function ReportLabel({report}: {report: Report}) {
  return report.standing ? <b className="warn">{reportLabel(report)}</b> : <>{reportLabel(report)}</>;
}

/** That a text is for another order, or does not cover the later images. */
export function ReportWarnings({report}: {report?: Report}) {
  if (report?.misses_change) {
    return (
      <p className="bad" data-region="missed-change">
        <b>{tr('code_misses_change')}</b>
      </p>
    );
  }
  if (!report?.images_read) return null;
  return (
    <p className="warn" data-region="images-read">
      <b>{tr('report_images_read', report.images_read)}</b>
    </p>
  );
}

/** Each text in full, under its kind and author. */
export function ReportTexts({reports, regions}: Pick<Exam, 'reports' | 'regions'>) {
  return (
    <>
      {reports.map((one) => (
        <div key={one.report}>
          <p className="soft">
            <ReportLabel report={one} />
            {[authorsOf(one), dayAndTime(one.at)].map((part) => part && ` · ${part}`)}
            {one.critical && <span className="bad">{' ' + criticalText(one.critical)}</span>}
          </p>
          <ReportWarnings report={one} />
          <ReportText report={one} regions={regions} />
        </div>
      ))}
    </>
  );
}

/** A note with its author and time. */
function Quote({note}: {note: Note}) {
  return (
    <p>
      <b>{tr('brief_quote', note.text)}</b>{' '}
      <span className="soft">{`${note.by} ${dayAndTime(note.at)}`}</span>
    </p>
  );
}

export function PhonedResults({exam}: {exam: Exam}) {
  const phonedNotes = notesOf(exam, 'ResultTold');
  if (!phonedNotes.length) return null;
  return (
    <section>
      <h3 className="warn">{tr('brief_phoned')}</h3>
      {phonedNotes.map((note, i) => (
        <Quote key={i} note={note} />
      ))}
    </section>
  );
}

/** Patient, examination, side and hospital in one line. */
export function ExamLine({exam}: {exam: Row | Exam | Card}) {
  const {sealed} = exam as Exam;
  return (
    <p>
      <b>{patientName(sealed)}</b>{' '}
      {[patientAge(sealed), examName(exam), placeName(exam.establishment)].filter(Boolean).join(' · ')}{' '}
      <Side exam={exam} />
    </p>
  );
}

/** Says in a dialog which patient it is about. */
export function ExamBrief({link, row}: {link: Link; row: Row}) {
  const [exam] = useExam(link, row.exam);
  return <ExamLine exam={exam ?? row} />;
}

function ChangeToReview({exam}: {exam: Exam}) {
  const protocol = protocolText(exam.protocol, useDirectory());
  return (
    <>
      {!exam.tasks.some((one) => one.only_new_text) && <ChangedValues exam={exam} />}
      <IdentityWarnings exam={exam} />
      <NewTexts exam={exam} />
      {protocol && <p>{tr('order_line', tr('field_protocol'), protocol)}</p>}
    </>
  );
}

function StalledImages({exam}: {exam: Exam}) {
  const last = exam.timeline?.filter(({event}) => event === 'ReadDeclined' || event === 'ReadOffered').pop();
  return (
    <>
      {last?.event === 'ReadDeclined' && <p className="bad">{tr('images_declined')}</p>}
      <Studies exam={exam} isStalled />
    </>
  );
}

export function UnapprovedScan({exam}: {exam: Exam | null}) {
  if (!exam?.tasks.some((one) => one.task === 'unapproved_scan')) return null;
  const causes = notesOf(exam, 'AcquisitionReported').map((one) => one.text);
  return <p className="bad">{tr('brief_scan', causes.join(' ; '))}</p>;
}

export function messageName({kind, version}: Exam['deliveries'][0]) {
  const name = version ? `${tr('delivery_report')} ${version}` : tr(`delivery_${kind}`);
  return name.charAt(0).toUpperCase() + name.slice(1);
}

export function Deliveries({rows}: {rows: Exam['deliveries']}) {
  return (
    <div>
      {rows.map((row, index) => (
        <p key={index} className={row.state === 'failed' ? 'bad' : 'soft'}>
          {tr('delivery_to', messageName(row), placeName(row.recipient))}
          {` : ${tr(`delivery_${row.state}`)} ${dayAndTime(row.since)}`}
          {row.state !== 'acked' && row.detail && ` (${row.detail})`}
          {row.retrying && ` · ${tr('delivery_retrying')}`}
          {row.patient_id && ` · ${tr('delivery_patient', row.patient_id)}`}
        </p>
      ))}
    </div>
  );
}

/** The exams that these may duplicate. */
export function Twins({rows}: {rows: Row[]}) {
  const twins = new Set(rows.flatMap((row) => row.tasks.flatMap((task) => task.twins ?? [])));
  return (
    <>
      {[...twins].map((exam) => (
        <div key={exam}>
          {tr('brief_twin')} <Named text={exam} />
        </div>
      ))}
    </>
  );
}

/** Why a task was opened: the hospital's reason, what it changed, or why a report was withdrawn. */
const reasons: Record<string, ComponentType<{exam: Exam}>> = {
  urgency_asked: ({exam}) => {
    const note = notesOf(exam, 'UrgencySet').pop();
    return note ? <Quote note={note} /> : null;
  },
  review_change: ChangeToReview,
  identity: IdentityWarnings,
  images_stalled: StalledImages,
  unapproved_scan: UnapprovedScan,
  unsent_revision: ({exam}) => (
    <ReportTexts reports={exam.reports.filter((one) => one.held && !one.settled)} />
  ),
  wrong_chart: ({exam}) => <Deliveries rows={exam.deliveries.filter((one) => one.state !== 'acked')} />,
  ai_result: Findings,
  unread_answer: UnreadAnswers,
  ack_change: ({exam}) => (
    <>
      <ChangedValues exam={exam} />
      <OutdatedTexts exam={exam} />
    </>
  ),
  unconfirmed_side: ({exam}) => <ReportTexts reports={reportsInForce(exam)} />,
  phoned_before: ({exam}) => <Twins rows={[exam]} />,
  review_local: ExamNotes,
  local_conflict: ExamNotes,
  refused_message: ExamNotes,
  phone_hospital: ({exam}) => <p>{exam.protocol}</p>,
  new_report: ({exam}) => <ReportTexts reports={reportsInForce(exam)} />,
  critical_result: ({exam}) => <CriticalLine exam={exam} isNamed={false} />,
  answer: ({exam}) => <p>{exam.open_question && tr('brief_quote', exam.open_question)}</p>,
  hold: ({exam}) => <p>{reasonText(exam)}</p>,
};

interface TaskReasonsProps {
  link: Link;
  row: Row;
  names: string[];
  /** Also loads the patient of an exam that is only queued. There can be thousands of those. */
  isAlwaysNamed?: boolean;
}

/** The patient, the reasons of these tasks or waits, and what to say on the phone. */
export function TaskReasons({link, row, names, isAlwaysNamed}: TaskReasonsProps) {
  const isQueued = names.every((one) => one === 'reader' || one === 'regulator');
  const [exam] = useExam(link, row.withheld || (isQueued && !isAlwaysNamed) ? '' : row.exam);
  const hasCall = names.some((one) => one === 'call_technologist' || one === 'instruction');
  const quotesQuestion = hasCall && pendingInstructions(row).some(({kind}) => kind === 'question');
  const result = row.tasks.find(
    ({task}) => ['call_hospital', 'phone_preliminary'].includes(task) && names.includes(task),
  );
  return (
    <>
      {exam?.sealed && (
        <div className="task-reason">
          <p>
            <b>{patientName(exam.sealed)}</b> {patientAge(exam.sealed)}
          </p>
          {names.map((name) => {
            if (name === 'answer' && quotesQuestion) return null;
            const Reason = reasons[name];
            return Reason && <Reason key={name} exam={exam} />;
          })}
        </div>
      )}
      {hasCall && <InstructionCall row={row} />}
      {result && (
        <div className="is-result">
          <CallScript row={row} say={result.say} phone={result.phone} />
        </div>
      )}
    </>
  );
}
