// A hospital's request for a higher urgency. The hospital may set P1 itself; only a regulator grants P0.

import {useState} from 'react';

import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import {Button} from '../design/controls';
import {Icon} from '../design/icons';
import {AskText} from '../drafts/ask_text';
import {PhoneLink} from '../worklist/columns';
import {nameOf, type HospitalExam} from './exam_state';

/** The phone number of this board's centre. */
export function useOnCallPhone(site: string) {
  return useDirectory()?.sites.find((one) => one.name === site)?.phone ?? '';
}

export function OnCallPhone({phone}: {phone: string}) {
  if (!phone) return null;
  return (
    <span className="soft number hospital-phone">
      <Icon name="phone" /> {tr('hospital_on_call')} <PhoneLink phone={phone} />
    </span>
  );
}

interface RaiseDialogProps {
  link: Link;
  exam: HospitalExam;
  phone: string;
  onDone: (confirmation: string) => void;
  onClose: () => void;
}

export function RaiseDialog({link, exam, phone, onDone, onClose}: RaiseDialogProps) {
  const [levels] = useState(exam.urgency === 'p1' ? ['p0'] : ['p1', 'p0']);
  const [urgency, setUrgency] = useState(levels[0]);
  const send = async (reason: string) => {
    await command('set_urgency', link.role, {exam: exam.exam, urgency, reason});
    onDone(`${nameOf(exam)} : ${tr('hospital_raised_' + urgency, phone)}`);
  };
  return (
    <AskText
      exam={exam.exam}
      purpose="raise"
      title={`${tr('hospital_raise')} · ${nameOf(exam)}`}
      label={tr('hospital_raise_why')}
      text={tr('hospital_raise_how')}
      maxBytes={128}
      confirm={tr('hospital_raise')}
      onConfirm={send}
      onClose={onClose}>
      <div className="hospital-levels" role="group" aria-label={tr('hospital_how_soon')}>
        {levels.map((one) => (
          <Button
            key={one}
            label={tr('hospital_raise_' + one)}
            isPressed={one === urgency}
            onClick={() => setUrgency(one)}
          />
        ))}
      </div>
    </AskText>
  );
}
