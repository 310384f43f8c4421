// The columns and headers that the hospital's and the technologist's screens share.

import type {ReactNode} from 'react';

import {tr} from '../common/labels';
import {patientAge} from '../common/patient';
import {useDirectory} from '../common/queries';
import {Icon} from '../design/icons';
import type {Column} from '../design/table';
import {Side} from '../exam/facts';
import {column, ExamCell, PatientCell, PhoneLink, UrgencyCode, WorkTable} from '../worklist/columns';
import {joined} from '../worklist/text';
import {nameOf, procedureName, type HospitalExam} from './exam_state';

interface ExamTableProps {
  caption: string;
  exams: HospitalExam[];
  /** They follow the urgency, the patient and the exam. */
  columns: Column<HospitalExam>[];
  firstCount?: number;
  onOpen: (exam: HospitalExam) => void;
}

export function ExamTable({exams, columns, ...table}: ExamTableProps) {
  const all = [
    column<HospitalExam>('urgency', (exam) => <UrgencyCode value={exam.urgency} />),
    column<HospitalExam>('patient', (exam) => (
      <PatientCell sealed={exam.sealed} fallback={exam.exam} onOpen={() => table.onOpen(exam)} />
    )),
    column<HospitalExam>('exam', (exam) => <ExamCell exam={exam} text={procedureName(exam)} />),
    ...columns,
  ];
  const numberOf = (exam: HospitalExam) => exam.exam;
  return <WorkTable rows={exams} columns={all} keyOf={numberOf} examOf={numberOf} {...table} />;
}

interface CardHeaderProps {
  title: string;
  exam: HospitalExam;
  children?: ReactNode;
}

/** The header of a card about one exam. */
export function CardHeader({title, exam, children}: CardHeaderProps) {
  return (
    <header className="row">
      <h2>{title}</h2>
      <UrgencyCode value={exam.urgency} />
      {children}
      <span>
        <b>{nameOf(exam)}</b>{' '}
        <span className="soft">{joined(patientAge(exam.sealed), procedureName(exam))}</span>{' '}
        <Side exam={exam} />
      </span>
    </header>
  );
}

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
