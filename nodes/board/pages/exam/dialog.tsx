// The exam view as a dialog over a screen, and the dialog that asks for a reason for access.

import type {ReactNode} from 'react';

import {AskText} from '../actions/form_dialog';
import {examHref} from '../common/address';
import {tr} from '../common/labels';
import {call, type Link, type Refused} from '../common/link';
import {Dialog, Trouble} from '../design/controls';
import {Icon} from '../design/icons';
import {ExamView, useExamAccess} from './view';

const statedReasonBytes = 200;

interface AskReasonProps {
  exam?: string;
  /** In place of the usual reasons. */
  choices?: string[];
  onReason: (reason: string) => void;
  onClose: (isGiven: boolean) => void;
}

/** Asks a reader why they need a patient who is not theirs. */
export function AskReason({exam, choices, onReason, onClose}: AskReasonProps) {
  return (
    <AskText
      title={[tr('access_title'), exam].filter(Boolean).join(' · ')}
      text={tr('access_how')}
      label={tr('reason')}
      confirm={tr('access_confirm')}
      choices={
        choices ?? (['access_opinion', 'access_callback', 'access_prior'] as const).map((key) => tr(key))
      }
      exam={exam}
      maxBytes={statedReasonBytes}
      onConfirm={async (reason) => {
        // Only a refusal of the text keeps the dialog open: the node checks it in any case.
        await call('reason', {reason}).catch((error: Refused) => {
          if (error.code === 'bad_value') throw error;
        });
        onReason(reason);
        return true;
      }}
      onClose={(isGiven) => onClose(!!isGiven)}
    />
  );
}

interface ExamDialogProps {
  number: string;
  link: Link;
  onClose: () => void;
  /** The kind of revision to open at once. */
  revision?: string;
  /** Already stated for this access. */
  reason?: string;
  isReadOnly?: boolean;
  /** The screen's own actions. */
  children?: ReactNode;
}

export function ExamDialog({number, link, onClose, reason, children, ...view}: ExamDialogProps) {
  const access = useExamAccess(link, number, reason);
  const {exam, refusal} = access;
  if (access.needsReason) {
    return (
      <AskReason exam={number} onReason={access.stateReason} onClose={(isGiven) => isGiven || onClose()} />
    );
  }
  return (
    <Dialog
      title={`${tr('exam')} ${number}`}
      exam={number}
      region="exam-dialog"
      onClose={onClose}
      isWide
      actions={children}>
      {exam && (
        <ExamView key={number} exam={exam} access={access} link={link} {...view}>
          <a className="button quiet" href={examHref(number)} onClick={onClose}>
            <Icon name="expand" />
            {tr('exam_open_page')}
          </a>
        </ExamView>
      )}
      {!exam && (refusal ? <Trouble text={refusal} /> : <p className="soft">{tr('loading')}</p>)}
    </Dialog>
  );
}
