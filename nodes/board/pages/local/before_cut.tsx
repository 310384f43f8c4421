// An exam of the last known shared room: what its hospital has sent since, and the action that takes it
// into the local room.

import {useState} from 'react';

import {offers} from '../actions/actions';
import {AskText, reasonBytes} from '../actions/form_dialog';
import {placeName, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {patientName} from '../common/patient';
import {dayAndTime} from '../common/time';
import type {Row, Sealed} from '../common/types';
import {Button} from '../design/controls';
import {Badge} from '../design/layout';
import {announce} from '../design/notices';
import {examText} from '../exam/facts';
import {StoredMessages} from './stored_changes';
import './labels';

interface ExamProps {
  link: Link;
  exam: Row & {sealed?: Sealed};
}

/** Draws nothing if the exam cannot be taken, or not by this role. */
export function ReadHereButton({link, exam, onTaken}: ExamProps & {onTaken?: (copy: string) => void}) {
  const [isAsking, setIsAsking] = useState(false);
  if (!offers(exam, 'read_here')) return null;
  const label = tr(exam.ready_at ? 'local_read_here' : 'local_continue_here');
  const take = async (reason: string) => {
    const {exam: copy} = await command('read_here', link.role, {exam: exam.exam, reason});
    announce({
      key: 'confirmation',
      text: tr('local_read_here_done', exam.exam, copy),
      exam: copy,
      tone: 'good',
    });
    onTaken?.(copy);
  };
  const about = [patientName(exam.sealed), examText(exam), placeName(exam.establishment), exam.placer_order];
  return (
    <>
      <Button label={label} isSmall onClick={() => setIsAsking(true)} />
      {isAsking && (
        <AskText
          title={`${label} · ${exam.exam}`}
          exam={exam.exam}
          patient={about.filter(Boolean).join(' · ')}
          text={tr('local_read_here_how')}
          label={tr('reason')}
          confirm={label}
          choices={[tr('local_reason_urgent'), tr('local_reason_asked')]}
          maxBytes={reasonBytes}
          onConfirm={take}
          onClose={() => setIsAsking(false)}>
          <StoredMessages exam={exam} />
        </AskText>
      )}
    </>
  );
}

/** Says why a card's actions are disabled. */
export function BeforeCut({link, exam}: ExamProps) {
  return (
    <div className="callout local-before row" data-region="before-cut">
      <span>{tr('local_shared_exam', dayAndTime(link.state.local?.shared_as_of ?? 0))}</span>
      <StoredMessages exam={exam} />
      <ReadHereButton link={link} exam={exam} />
    </div>
  );
}

export function BeforeCutBadge({exam}: {exam: Row & {isBeforeCut?: boolean}}) {
  if (!exam.isBeforeCut) return null;
  return (
    <>
      <Badge tone="warn">{tr('local_before_cut')}</Badge>
      <StoredMessages exam={exam} />
    </>
  );
}
