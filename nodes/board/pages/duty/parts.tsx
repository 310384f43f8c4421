// Small parts that the panels of the duty screen share.

import {examHref} from '../common/address';
import {tr} from '../common/labels';
import {LinkButton} from '../design/controls';
import {Icon} from '../design/icons';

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
