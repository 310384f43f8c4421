// Adds the patient's name to a notice, a confirmation or an alarm, so that none is taken for the open exam's.
// Lists and events carry no name. It comes from the exam's record, so the user's rights and the audit trail apply.

import {createContext, useContext} from 'react';

import {useActiveAlarms} from '../common/alarms';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {patientName} from '../common/patient';
import {useExam} from '../common/queries';
import {useIsVisible} from '../common/visibility';

export const LinkContext = createContext<Link | null>(null);

const examNumber = /\b[A-Z\d]{3}-U?[\dA-HJKMNP-TV-Z]{4,10}\b/;

function Name({link, exam}: {link: Link; exam: string}) {
  const name = patientName(useExam(link, exam)[0]?.sealed);
  return name ? <b data-exam={exam}>{name} · </b> : null;
}

/** @param props exam: by default, the first exam whose number is in the text. */
export function Named({text, exam = examNumber.exec(text)?.[0]}: {text: string; exam?: string}) {
  const link = useContext(LinkContext);
  const isVisible = useIsVisible();
  return (
    <span>
      {link && exam && isVisible && <Name link={link} exam={exam} />}
      {text}
    </span>
  );
}

/** The active alarms in one line. @param props except: titles that the screen already shows. */
export function NamedAlarms({openExam, except = []}: {openExam?: string; except?: string[]}) {
  const alarms = useActiveAlarms().filter(({title}) => !except.includes(title));
  const distinct = new Map(alarms.map((one) => [`${one.title} ${one.subject?.exam}`, one]));
  const labelOf = (exam: string) => (openExam && openExam !== exam ? 'alarm_of_other' : 'alarm_of');
  return (
    <>
      {[...distinct].map(([key, {title, subject}], index) => (
        <span key={key} data-exam={subject?.exam}>
          {index > 0 && ' | '}
          {subject ? tr(labelOf(subject.exam), title, '') : title}
          {subject && (subject.patient || <Named text={subject.exam} />)}
        </span>
      ))}
    </>
  );
}
