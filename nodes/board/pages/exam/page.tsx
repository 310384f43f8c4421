// The page `#exam/NUMBER`.

import {useState} from 'react';

import {href} from '../common/address';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import type {SectionProps} from '../common/screen';
import {Button, LinkButton} from '../design/controls';
import {Empty} from '../design/layout';
import {DutyActions} from '../duty/exam_actions';
import {AskReason} from './dialog';
import {ExamView, useExamAccess} from './view';

/** Their screens open an exam's actions at `#ROLE/NUMBER`. */
const actingRoles = ['regulator', 'assistant', 'requester', 'technologist'];

function NotShown({text}: {text: string}) {
  return (
    <Empty icon="search" title={text}>
      <a href={href('exams')}>{tr('exam_to_list')}</a>
    </Empty>
  );
}

function ReasonNeeded({number, onReason}: {number: string; onReason: (reason: string) => void}) {
  const [isAsking, setIsAsking] = useState(true);
  return (
    <Empty icon="key" title={tr('access_needed', number)}>
      <Button label={tr('access_state')} kind="main" onClick={() => setIsAsking(true)} />
      {isAsking && <AskReason exam={number} onReason={onReason} onClose={() => setIsAsking(false)} />}
    </Empty>
  );
}

function OneExam({number, link}: {number: string; link: Link}) {
  const access = useExamAccess(link, number);
  const {exam, refusal} = access;
  if (access.needsReason) return <ReasonNeeded number={number} onReason={access.stateReason} />;
  if (!exam)
    return refusal ? <NotShown text={`${number} : ${refusal}`} /> : <p className="soft">{tr('loading')}</p>;
  return (
    <ExamView exam={exam} access={access} link={link} actions={<DutyActions exam={exam} />}>
      {actingRoles.includes(link.role) && !!exam.actions?.length && (
        <LinkButton className="main" href={href(link.role, exam.exam)} label={tr('exam_act')} />
      )}
      {history.length > 1 && (
        <Button label={tr('back')} icon="left" kind="quiet" onClick={() => history.back()} />
      )}
    </ExamView>
  );
}

export function ExamPage({link, address: {item}}: SectionProps) {
  // The number becomes part of a path of the API.
  const isNumber = /^[\w-]{1,32}$/.test(item);
  return (
    <div className="exam-page" data-region="exam-page" data-exam={isNumber ? item : undefined}>
      {isNumber ? (
        <OneExam key={item} number={item} link={link} />
      ) : (
        <NotShown text={tr('exam_bad_number')} />
      )}
    </div>
  );
}
