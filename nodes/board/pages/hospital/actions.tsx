// An exam's full record, with the hospital's actions on it. Each action states its effect before it runs.

import {useEffect, useState} from 'react';

import {openAction} from '../actions/action_dialog';
import {actionLabel, actionOf, answered, type Values} from '../actions/actions';
import {examHref, navigate, useAddressedExam} from '../common/address';
import type {Action, ActionName} from '../common/api_types';
import {useKeys, type Shortcut} from '../common/keys';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {Button} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {ExamDialog} from '../exam/dialog';
import type {ExamList} from '../exam/lists';
import {printReport} from '../exam/pdf';
import {ReadHereButton} from '../local/before_cut';
import {usesXRays} from './acquisition';
import {DoseDialog} from './completion';
import {nameOf, reportsOf, type HospitalExam} from './exam_state';
import {useSelectedExam} from './use_exams';

/** The exam whose record is open, by a click or by its address. */
export function useOpenedExam(link: Link, exams: HospitalExam[], list: ExamList) {
  const [opened, open] = useSelectedExam(exams);
  const openByNumber = (number: string) => {
    const exam = exams.find((one) => one.exam === number);
    if (exam) open(exam);
    else navigate(examHref(number), true);
  };
  useAddressedExam(link.role, openByNumber, list.isLoaded);
  return [opened, open] as const;
}

/** The actions in an exam's record, in order, with their keys. */
const actionKeys: [ActionName, string][] = [
  ['set_urgency', 'u'],
  ['record_dose', 'd'],
  ['ask_read', 'r'],
  ['give', 'j'],
  ['cancel', 'x'],
  ['ask_cancel', 'x'],
];

/** A hospital asks only for a second reading, and does not choose its reader. */
function hospitalAction(exam: HospitalExam, name: ActionName) {
  if (name === 'record_dose' && !usesXRays(exam)) return undefined;
  return answered(actionOf(exam, name), name === 'ask_read' ? {purpose: 'second_opinion', reader: ''} : {});
}

function Keys({keys}: {keys: Shortcut[]}) {
  useKeys(keys);
  return null;
}

/** A dialog disables the shortcuts that exist when it opens, so its own are bound one render later. */
function DialogKeys({keys}: {keys: Shortcut[]}) {
  const [isOpen, setIsOpen] = useState(false);
  useEffect(() => setIsOpen(true), []);
  return isOpen ? <Keys keys={keys} /> : null;
}

interface ExamRecordProps {
  link: Link;
  exam: HospitalExam;
  phone: string;
  onConfirmed: (text: string) => void;
  onClose: () => void;
  /** Opens the exam's request form again. */
  onAdd?: () => void;
}

export function ExamRecord({link, exam, phone, onConfirmed, onClose, onAdd}: ExamRecordProps) {
  const [renderDialog, open] = useDialogStack<HospitalExam>();
  const finish = (text: string) => {
    onConfirmed(text);
    onClose();
  };
  const onDone = (name: string, {urgency}: Values) =>
    finish(
      urgency
        ? `${nameOf(exam)} : ${tr(`hospital_raised_${urgency}`, phone)}`
        : tr(`hospital_done_${name}`, nameOf(exam)),
    );
  const start = (action: Action) =>
    action.name === 'record_dose'
      ? open((now) => <DoseDialog link={link} exam={now} onDone={finish} onClose={() => open(null)} />)
      : openAction({screen: 'hospital', link, open, onDone}, exam, action);
  const keys: Shortcut[] = [
    ...(onAdd ? [{key: 'c', label: tr('hospital_add'), run: onAdd}] : []),
    ...actionKeys.flatMap(([name, key]) => {
      const action = !exam.parent && hospitalAction(exam, name);
      return action ? [{key, label: actionLabel('hospital', name), run: () => start(action)}] : [];
    }),
  ];
  const printKeys =
    reportsOf(exam).length > 0 ? [{key: 'p', label: tr('pdf_print'), run: () => printReport(exam.exam)}] : [];
  return (
    <>
      <ExamDialog number={exam.exam} link={link} isReadOnly={exam.isBeforeCut} onClose={onClose}>
        {exam.isBeforeCut && <ReadHereButton link={link} exam={exam} />}
        <DialogKeys keys={[...keys, ...printKeys]} />
        {keys.map(({key, label, run}) => (
          <Button
            key={key}
            label={label}
            hint={key}
            kind={'jx'.includes(key) ? 'quiet' : 'plain'}
            onClick={run}
          />
        ))}
      </ExamDialog>
      {renderDialog(exam)}
    </>
  );
}
