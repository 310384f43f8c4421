// Small parts that the panels of the duty screen share.

import type {ReactNode} from 'react';

import {examHref} from '../common/address';
import {tr} from '../common/labels';
import {LinkButton} from '../design/controls';
import {Icon} from '../design/icons';
import {UrgencyCode} from '../worklist/columns';

export function Phone({number}: {number: string | undefined}) {
  if (!number) return null;
  return (
    <a className="duty-phone" href={'tel:' + number.replace(/[^+\d]/g, '')}>
      <Icon name="phone" /> {number}
    </a>
  );
}

export function ExamLink({exam}: {exam: string}) {
  return (
    <a className="duty-exam number" href={examHref(exam)}>
      {exam}
    </a>
  );
}

/** The same link where it stands among buttons. */
export function ViewExam({exam, label}: {exam: string; label?: string}) {
  return (
    <LinkButton label={label ?? `${tr('view')} ${exam}`} className="quiet small" href={examHref(exam)} />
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

export function Card({urgency, title, facts, actions, children}: CardProps) {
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
