// An exam's full record, with the hospital's actions on it. Each action states its effect before it runs.

import {useEffect, useState} from 'react';

import {examHref} from '../common/address';
import {useKeys, type Shortcut} from '../common/keys';
import {tr} from '../common/labels';
import {command, type Link, type Refused} from '../common/link';
import {navigate} from '../common/router';
import {Button} from '../design/controls';
import {AskText, type AskTextProps} from '../drafts/ask_text';
import {ExamDialog} from '../exam/dialog';
import type {ExamList} from '../exam/lists';
import {printReport} from '../exam/pdf';
import {ReadHereButton} from '../local/before_cut';
import {useAddressedExam} from '../worklist/addressed_exam';
import {canRecordDose} from './acquisition';
import {DoseDialog} from './completion';
import {nameOf, reportsOf, type HospitalExam} from './exam_state';
import {RaiseDialog} from './urgency';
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

const startedStates = ['ACQUIRING', 'READY', 'OFFERED', 'READING', 'PRELIMINARY', 'SUSPENDED'];

/** The room refuses to cancel an exam that has started, and passes the request on instead. */
async function cancel(link: Link, exam: HospitalExam, reason: string) {
  try {
    await command('cancel', link.role, {exam: exam.exam, reason});
    return tr('hospital_dropped', nameOf(exam));
  } catch (error) {
    if ((error as Refused).body?.why !== 'cancel_asked') throw error;
    return tr('hospital_drop_asked', nameOf(exam));
  }
}

/** `send` resolves to the confirmation. */
type TextAction = Pick<AskTextProps, 'label' | 'text' | 'kind'> & {send: (text: string) => Promise<string>};

function textActions(link: Link, exam: HospitalExam): Record<string, TextAction | undefined> {
  const name = nameOf(exam);
  const send = (kind: string, fields: object, confirmation: string) =>
    command(kind, link.role, {exam: exam.exam, ...fields}).then(() => tr(confirmation, name));
  return {
    drop: {
      label: tr('reason'),
      text: tr(startedStates.includes(exam.state) ? 'hospital_drop_after' : 'hospital_drop_before', name),
      kind: 'danger',
      send: (reason) => cancel(link, exam, reason),
    },
    second: {
      label: tr('context_question'),
      text: tr('hospital_second_how'),
      send: (question) => send('ask_read', {purpose: 'second_opinion', question}, 'hospital_second_asked'),
    },
    give: {
      label: tr('hospital_give_to'),
      text: tr('hospital_give_how'),
      send: (reason) => send('hand_over', {kept: false, reason}, 'hospital_given_away'),
    },
  };
}

/** The actions that are possible now, with their keys. */
function actionsOn(exam: HospitalExam) {
  const allows = (name: string) => !exam.parent && exam.state !== 'CANCELLED' && exam.allows.includes(name);
  return [
    {name: 'raise', key: 'u', isOffered: allows('set_urgency') && exam.urgency !== 'p0'},
    {name: 'dose', key: 'd', isOffered: canRecordDose(exam) && !exam.isBeforeCut},
    {name: 'second', key: 'r', isOffered: allows('ask_read')},
    {name: 'give', key: 'j', isOffered: allows('hand_over')},
    {name: 'drop', key: 'x', isOffered: allows('cancel')},
  ].filter((one) => one.isOffered);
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
  const [asked, setAsked] = useState('');
  const keys: Shortcut[] = [
    ...(onAdd ? [{key: 'c', label: tr('hospital_add'), run: onAdd}] : []),
    ...actionsOn(exam).map(({name, key}) => ({
      key,
      label: tr('hospital_' + name),
      run: () => setAsked(name),
    })),
  ];
  const printKeys =
    reportsOf(exam).length > 0 ? [{key: 'p', label: tr('pdf_print'), run: () => printReport(exam.exam)}] : [];
  const finish = (text: string) => {
    onConfirmed(text);
    onClose();
  };
  const close = () => setAsked('');
  const textAction = textActions(link, exam)[asked];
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
      {asked === 'raise' && (
        <RaiseDialog link={link} exam={exam} phone={phone} onDone={finish} onClose={close} />
      )}
      {asked === 'dose' && <DoseDialog link={link} exam={exam} onDone={finish} onClose={close} />}
      {textAction && (
        <AskText
          exam={exam.exam}
          purpose={asked}
          maxBytes={128}
          title={`${tr('hospital_' + asked)} · ${nameOf(exam)}`}
          label={textAction.label}
          text={textAction.text}
          kind={textAction.kind}
          confirm={tr('hospital_' + asked)}
          onConfirm={(text) => textAction.send(text).then(finish)}
          onClose={close}
        />
      )}
    </>
  );
}
