// The texts of an exam and their deliveries.

import {useState, type ReactNode} from 'react';

import {actionOf, answered, offers} from '../actions/actions';
import {tr} from '../common/labels';
import {command, isOwnText} from '../common/link';
import {dayAndTime} from '../common/time';
import type {Exam, Report} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {authorsOf, Deliveries, reportLabel, ReportWarnings} from './brief';
import {criticalText} from './facts';
import {OutdatedReport} from './outdated_report';
import {ReportPdfButtons} from './pdf';
import {ReadBack} from './read_back';
import {ReportText} from './report_text';
import {
  HeldWithdrawal,
  Resend,
  Revision,
  revisionKinds,
  versionsOf,
  Withdrawal,
  type ExamProps,
} from './revision';

/** The later version that ended this one's validity, if any. */
function successorOf(exam: Exam, report: Report) {
  if (!report.version || report.kind === 'withdrawal') return undefined;
  return versionsOf(exam).find((one) => one.version > report.version && one.kind !== 'addendum');
}

function SettleLate({exam, link, onDone, report}: ExamProps & {report: Report}) {
  const [state, run] = useAction();
  const [isAdopting, setIsAdopting] = useState(false);
  const mayAdopt = !!answered(actionOf(exam, 'adopt_late'), {report: report.report});
  const settle = (adopt: boolean) =>
    command('settle_late', link.role, {exam: exam.exam, report: report.report, adopt}).then(onDone);
  return (
    <div className="actions">
      {mayAdopt && <Button label={tr('adopt')} onClick={() => setIsAdopting(true)} />}
      <Button label={tr('keep_mine')} onClick={() => run(() => settle(false))} disabled={state.isBusy} />
      <Trouble text={state.text} />
      {isAdopting && (
        <ReadBack
          exam={exam}
          link={link}
          kind="final"
          text={report.text || ''}
          isSigned
          onSend={() => settle(true)}
          onClose={() => setIsAdopting(false)}
        />
      )}
    </div>
  );
}

interface OneTextProps {
  exam: Exam;
  report: Report;
  reason?: string;
  children?: ReactNode;
}

function OneText({exam, report, reason, children}: OneTextProps) {
  const successor = successorOf(exam, report);
  const isWithdrawn = !!successor && successor.kind === 'withdrawal';
  const heading = [
    reportLabel(report),
    report.version && tr('report_version', report.version),
    authorsOf(report),
    dayAndTime(report.at),
    successor && !isWithdrawn && tr('report_replaced'),
  ];
  const preliminary = exam.reports.filter((one) => one.kind === 'preliminary').pop();
  const hasPdf =
    (report.version > 0 || report === preliminary) && !exam.parent && !exam.withheld && !isWithdrawn;
  const text = <ReportText report={report} regions={exam.regions} />;
  return (
    <article>
      <div className="report-header row">
        <h3 className={report.kind === 'withdrawal' ? 'bad' : report.standing ? 'warn' : ''}>
          {heading.filter(Boolean).join(' · ')}
          {report.critical && <span className="bad">{' ' + criticalText(report.critical)}</span>}
        </h3>
        {hasPdf && <ReportPdfButtons exam={exam.exam} version={report.version} reason={reason} />}
      </div>
      <ReportWarnings report={report} />
      {isWithdrawn ? (
        <details>
          <summary className="bad">{tr('report_withdrawn')}</summary>
          {text}
        </details>
      ) : (
        text
      )}
      {children}
    </article>
  );
}

const isResendable = (report: Report) =>
  report.held && !report.settled && report.held_as !== 'withdrawal' && isOwnText(report);

interface TextsProps extends ExamProps {
  isReadOnly?: boolean;
  /** The stated reason for access. */
  reason?: string;
}

/** Every text of an exam, the newest first. */
export function Texts({exam, link, onDone, isReadOnly, reason}: TextsProps) {
  const maySettle = !isReadOnly && offers(exam, 'keep_late');
  const mayResend = !isReadOnly && revisionKinds(exam).includes('correction');
  return (
    <>
      {exam.reports
        .slice()
        .reverse()
        .map((report) => (
          <OneText key={report.report + report.kind} exam={exam} report={report} reason={reason}>
            {mayResend && isResendable(report) && (
              <Resend exam={exam} link={link} onDone={onDone} held={report} />
            )}
            {maySettle && report.kind === 'late' && !report.settled && !report.held && (
              <SettleLate exam={exam} link={link} onDone={onDone} report={report} />
            )}
          </OneText>
        ))}
    </>
  );
}

/**
 * The texts of an exam, where they went, and what may still be done with them.
 * @param props revision: the kind to open at once
 */
export function Reports({
  exam,
  link,
  onDone,
  revision,
  isReadOnly,
  reason,
}: TextsProps & {revision?: string}) {
  const [kind, setKind] = useState(revision || '');
  if (exam.reports.length + exam.deliveries.length === 0) return null;
  const mayAskToReopen = link.role === 'reader' && exam.state === 'CLOSED' && !exam.parent && !isReadOnly;
  const dialog = {exam, link, onDone, onClose: () => setKind('')};
  return (
    <div className="part" data-region="reports">
      <div className="report-header row">
        <h2>{tr(exam.reports.length > 0 ? 'reports' : 'delivery')}</h2>
        <div className="row">
          {revisionKinds(exam).map((one) => (
            <Button
              key={one}
              label={tr(`add_${one}`)}
              kind={one === 'withdrawal' ? 'quiet' : 'plain'}
              isSmall
              isPressed={one === kind}
              onClick={() => setKind(one)}
            />
          ))}
        </div>
      </div>
      <HeldWithdrawal exam={exam} />
      {kind !== 'correction' && <OutdatedReport exam={exam} link={link} onDone={onDone} onRevise={setKind} />}
      {kind && kind !== 'withdrawal' && <Revision key={kind} kind={kind} {...dialog} />}
      <Texts exam={exam} link={link} onDone={onDone} isReadOnly={isReadOnly} reason={reason} />
      <Deliveries rows={exam.deliveries} />
      {mayAskToReopen && <p className="soft">{tr('revise_closed')}</p>}
      {kind === 'withdrawal' && <Withdrawal {...dialog} />}
    </div>
  );
}
