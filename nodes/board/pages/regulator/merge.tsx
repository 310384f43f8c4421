// Merges two exams: a phone request and its order, or one patient's request under two numbers.

import {useState} from 'react';

import {FormDialog} from '../actions/form_dialog';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {useDirectory, useExam} from '../common/queries';
import {dayAndTime} from '../common/time';
import type {Exam, Row} from '../common/types';
import {Button, Dialog, Field, submitting, Trouble, useAction} from '../design/controls';
import {examText} from '../exam/facts';
import {CutNote, isFinished, useExamList} from '../exam/lists';
import {UrgencyCode} from '../worklist/columns';
import {joined} from '../worklist/text';
import type {Screen} from './context';
import {IdentityComparison} from './identities';
import {compareIdentities} from './identity';

const candidatesMax = 8;

/** The hospital gave the exam its number, and not the federation. */
function hasOrder(row: Row) {
  return !['phone', 'board', ''].includes(row.order_authority ?? '');
}

/** The same order number first, then the exams with an order, then the newest. */
function candidatesFor(exam: Row, rows: Row[]) {
  const rank = (one: Row) => 2 * Number(one.placer_order === exam.placer_order) + Number(hasOrder(one));
  return rows
    .filter((one) => one.establishment === exam.establishment && one.exam !== exam.exam)
    .filter((one) => !one.parent && !isFinished(one))
    .sort((a, b) => rank(b) - rank(a) || b.received_at.localeCompare(a.received_at));
}

const describe = (exam: Exam) =>
  joined(examText(exam), dayAndTime(exam.received_at), hasOrder(exam) && exam.placer_order);

interface CandidateProps {
  number: string;
  link: Link;
  /** The exam with which it would be merged. */
  target?: Exam | null;
  onChoose?: (exam: Exam) => void;
}

function Candidate({number, link, target, onChoose}: CandidateProps) {
  const [exam] = useExam(link, number);
  if (!exam) return <p className="soft">{number}</p>;
  const differs = compareIdentities([exam.sealed?.patient, target?.sealed?.patient]).some(
    ({field, result}) => field !== 'number' && result === 'different',
  );
  return (
    <div className="reg-row row" data-exam={number}>
      <UrgencyCode value={exam.urgency} />
      <div>
        <b>{patientName(exam.sealed) || tr('unknown')}</b> {patientAge(exam.sealed)}{' '}
        {differs && <b className="bad">{tr('reg_join_differs')}</b>}
        <small>{joined(number, describe(exam))}</small>
      </div>
      {onChoose && <Button label={tr('reg_join_this', number)} isSmall onClick={() => onChoose(exam)} />}
    </div>
  );
}

interface MergeProps {
  screen: Screen;
  exam: Row;
  onDone: () => void;
}

function MergeDialog({screen, exam, onDone}: MergeProps) {
  const {link} = screen;
  const [details] = useExam(link, exam.exam);
  const list = useExamList(link, exam.establishment);
  const candidates = candidatesFor(exam, list.rows);
  // The task phoned_before names its exams, which are reported or closed, in notes.
  const reported = (details?.notes ?? []).filter((one) => one.event === 'TaskOpened').map((one) => one.text);
  const numbers = [...new Set([...reported, ...candidates.map((one) => one.exam)])];
  const hospital = useDirectory()?.establishments.find((one) => one.name === exam.establishment);
  const [order, setOrder] = useState('');
  const [typedAuthority, setTypedAuthority] = useState('');
  const [other, setOther] = useState<Exam | null>(null);
  const [state, run] = useAction();
  const authorities = [...new Set(candidates.filter(hasOrder).map((one) => one.order_authority ?? ''))];
  const authority = typedAuthority || authorities[0] || '';
  const isPhoned = exam.flags.includes('phoned');
  const title = tr('reg_join_title', exam.exam);

  const send = async (fields: object) => {
    await command('link_order', link.role, fields);
    screen.closeDialog();
    screen.confirm(tr('reg_joined', exam.exam));
    onDone();
  };
  const sendKey = (name: string | undefined, number: string) =>
    send({exam: exam.exam, key: {legal_entity: hospital?.legal_entity ?? 0, authority: name, number}});
  const mergeWith = (second: Exam) =>
    isPhoned && hasOrder(second)
      ? sendKey(second.order_authority, second.placer_order)
      : send({exam: second.exam, same: exam.exam});
  const submit = submitting(() => order.trim() && run(() => sendKey(authority, order.trim())));

  if (other && details) {
    const sideOf = (one: Exam) => ({title: one.exam, detail: describe(one), patient: one.sealed?.patient});
    return (
      <FormDialog
        exam={exam.exam}
        title={title}
        confirm={tr('reg_join_both')}
        kind="danger"
        onConfirm={() => mergeWith(other)}
        onClose={() => setOther(null)}>
        <p className="warn">{tr('reg_join_how')}</p>
        <IdentityComparison sides={[sideOf(details), sideOf(other)]} />
      </FormDialog>
    );
  }
  return (
    <Dialog title={title} exam={exam.exam} onClose={screen.closeDialog} isWide>
      <Candidate number={exam.exam} link={link} />
      <h3 className="part">
        {tr(numbers.length ? 'reg_join_which' : list.isLoaded && details ? 'reg_join_none' : 'loading')}
      </h3>
      <CutNote lists={[list]} />
      {numbers.slice(0, candidatesMax).map((one) => (
        <Candidate key={one} number={one} link={link} target={details} onChoose={setOther} />
      ))}
      {isPhoned && (
        <form className="part" onSubmit={submit}>
          <h3>{tr('reg_join_typed')}</h3>
          <div className="fields">
            <Field label={tr('reg_order')} value={order} onChange={setOrder} />
            <Field
              label={tr('reg_join_authority')}
              value={authority}
              onChange={setTypedAuthority}
              list={authorities}
            />
          </div>
          <Button label={tr('reg_join')} disabled={!order.trim() || state.isBusy} />
        </form>
      )}
      <Trouble text={state.text} />
    </Dialog>
  );
}

export function MergeButton({isSmall, ...props}: MergeProps & {isSmall?: boolean}) {
  const open = () => props.screen.openDialog(() => <MergeDialog {...props} />);
  return <Button label={tr('reg_join')} isSmall={isSmall} onClick={open} />;
}
