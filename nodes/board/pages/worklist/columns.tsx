// The tables of the regulator's, hospital's and technologist's screens. Their columns have fixed
// widths, so that stacked tables line up; in a narrow frame each row becomes a short block.

import './worklist.css';

import {useState, type ReactNode} from 'react';

import {examHref} from '../common/address';
import {addTexts, placeName, tr, trCount} from '../common/labels';
import {patientAge, patientName} from '../common/patient';
import type {Sealed} from '../common/types';
import {Button} from '../design/controls';
import {Table, type Column, type TableProps} from '../design/table';
import {Side} from '../exam/facts';

const texts = addTexts({
  worklist_urgency: ['Urgence', 'Urgency'],
  worklist_patient: ['Patient', 'Patient'],
  worklist_exam: ['Examen', 'Exam'],
  worklist_place: ['Hôpital', 'Hospital'],
  worklist_status: ['Situation', 'Status'],
  worklist_time: ['Heure', 'Time'],
  worklist_actions: ['Actions', 'Actions'],
  worklist_more: ['Afficher la suite ({0} autres)', 'Show more ({0} left)'],
  worklist_more_one: ['Afficher le dernier', 'Show the last one'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

type ColumnKind = 'urgency' | 'patient' | 'exam' | 'place' | 'status' | 'time' | 'actions';

/** The kind decides the column's width, and its place in a narrow frame. */
export function column<T>(kind: ColumnKind, cell: (row: T) => ReactNode, title?: string): Column<T> {
  return {
    title: title ?? tr(`worklist_${kind}`),
    className: 'cell-' + kind,
    isTitleHidden: kind === 'urgency' || kind === 'actions',
    cell,
  };
}

interface WorkTableProps<T> extends TableProps<T> {
  /** How many rows are shown at first. */
  firstCount?: number;
}

const moreCount = 50;

export function WorkTable<T>({rows, firstCount = moreCount, ...table}: WorkTableProps<T>) {
  const [count, setCount] = useState(firstCount);
  return (
    <div className="worklist">
      <Table rows={rows.slice(0, count)} {...table} />
      {rows.length > count && (
        <Button
          label={trCount('worklist_more', rows.length - count)}
          kind="quiet"
          icon="down"
          onClick={() => setCount(count + moreCount)}
        />
      )}
    </div>
  );
}

export function UrgencyCode({value}: {value: string}) {
  return (
    <b className={'urgency ' + value} title={tr(`urgency_${value}`)}>
      {value.toUpperCase()}
    </b>
  );
}

interface PatientCellProps {
  sealed?: Sealed;
  /** Shown while the patient's name is not known. */
  fallback: string;
  onOpen: () => void;
}

export function PatientCell({sealed, fallback, onOpen}: PatientCellProps) {
  return (
    <>
      <button type="button" className="row-opener" onClick={onOpen}>
        {patientName(sealed) || fallback}
      </button>
      <small>{patientAge(sealed)}</small>
    </>
  );
}

export function ExamLink({exam}: {exam: string}) {
  return (
    <a className="number" href={examHref(exam)}>
      {exam}
    </a>
  );
}

export function ExamCell({exam, text}: {exam: {exam: string; side?: string}; text?: string}) {
  return (
    <>
      {text} <Side exam={exam} />
      <small>
        <ExamLink exam={exam.exam} />
      </small>
    </>
  );
}

export function PlaceCell({name, phone}: {name?: string; phone?: string}) {
  return (
    <>
      {placeName(name)}
      <small>
        <PhoneLink phone={phone} />
      </small>
    </>
  );
}

export function PhoneLink({phone}: {phone?: string}) {
  if (!phone) return null;
  return (
    <a className="number" href={'tel:' + phone.replace(/[^+\d]/g, '')}>
      {phone}
    </a>
  );
}

/** A text in which phone numbers are links. */
export function WithPhones({text}: {text: string}) {
  const parts = text.split(/(\+?\d[\d .]{8,}\d)/);
  return <>{parts.map((part, i) => (i % 2 ? <PhoneLink key={i} phone={part} /> : part))}</>;
}
