// Merges two exams: a phone request and its order, or one patient's request under two numbers.

import {useState} from 'react';

import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {useDirectory, useExam, useReply} from '../common/queries';
import {moment} from '../common/time';
import type {Exam, Json, Row} from '../common/types';
import {Button, Dialog, Field, Trouble, useAction} from '../design/controls';
import {Urgency} from '../exam/context';
import {examText} from '../exam/facts';
import {isFinished} from '../exam/lists';

const shown = 8;

/** Its hospital numbered it, and not this federation. */
function hasOrder(row: Json) {
  return !['phone', 'board', ''].includes(row.order_authority || '');
}

/** One of the two: whose patient it is decides, so that is shown. */
function Candidate({number, link, onChoose}: {number: string; link: Link; onChoose?: (exam: Exam) => void}) {
  const [exam] = useExam(link, number);
  if (!exam) return <p className="soft">{number}</p>;
  const about = [number, examText(exam), moment(exam.received_at), hasOrder(exam) && exam.placer_order];
  return (
    <div className="reg-row" data-exam={number}>
      <Urgency value={exam.urgency} />
      <div className="reg-text">
        <b>{patientName(exam.sealed) || tr('unknown')}</b> {patientAge(exam.sealed)}
        <br />
        <span className="soft">{about.filter(Boolean).join(' · ')}</span>
      </div>
      {onChoose && <Button label={tr('reg_join_this', number)} onClick={() => onChoose(exam)} />}
    </div>
  );
}

export function Join({
  exam,
  link,
  onClose,
  onDone,
}: {
  exam: Exam | Row;
  link: Link;
  onClose: () => void;
  onDone: () => void;
}) {
  const [open] = useReply(link, 'exams?of=' + encodeURIComponent(exam.establishment));
  const directory = useDirectory();
  const [number, setNumber] = useState('');
  const [typed, setTyped] = useState('');
  const [other, setOther] = useState<Exam | null>(null);
  const [state, run] = useAction();
  const hospital = (directory &&
    directory.establishments.find((one) => one.name === exam.establishment)) as any;
  const rows = ((open ? open.exams : []) as Json[]).filter(
    (one) =>
      one.establishment === exam.establishment &&
      one.exam !== exam.exam &&
      !one.parent &&
      !isFinished(one as Row),
  );
  // The same number first, then those with an order, then the newest.
  const isSame = (one: Json) => 2 * Number(one.placer_order === exam.placer_order) + Number(hasOrder(one));
  rows.sort((a, b) => isSame(b) - isSame(a) || b.received_at.localeCompare(a.received_at));
  const authorities = Array.from(new Set(rows.filter(hasOrder).map((one) => one.order_authority)));
  const authority = typed || authorities[0] || '';
  const isPhoned = exam.flags.includes('phoned');

  const send = (fields: Json) => run(() => command('link_order', link.role, fields).then(onDone));
  const joinTo = (second: Exam) => {
    const its = second as any;
    if (isPhoned && hasOrder(its)) {
      return sendKey(its.order_authority, second.placer_order);
    }
    return send({exam: second.exam, same: exam.exam});
  };
  const sendKey = (name: string, order: string) =>
    send({
      exam: exam.exam,
      key: {legal_entity: hospital ? hospital.legal_entity : 0, authority: name, number: order},
    });
  if (other) {
    const confirm = (
      <Button
        label={tr('reg_join_both')}
        kind="danger"
        disabled={state.isBusy}
        onClick={() => joinTo(other)}
      />
    );
    return (
      <Dialog
        key="both"
        exam={exam.exam}
        title={tr('reg_join_title', exam.exam)}
        onClose={() => setOther(null)}
        isWide
        actions={confirm}>
        <p className="warn">{tr('reg_join_how')}</p>
        <Candidate number={exam.exam} link={link} />
        <Candidate number={other.exam} link={link} />
        <Trouble text={state.text} />
      </Dialog>
    );
  }
  return (
    <Dialog title={tr('reg_join_title', exam.exam)} exam={exam.exam} onClose={onClose} isWide>
      <Candidate number={exam.exam} link={link} />
      <h3>{tr(rows.length ? 'reg_join_which' : 'reg_join_none')}</h3>
      {rows.slice(0, shown).map((one) => (
        <Candidate key={one.exam} number={one.exam} link={link} onChoose={setOther} />
      ))}
      {isPhoned && (
        <form
          onSubmit={(event: any) => {
            event.preventDefault();
            if (number.trim()) sendKey(authority, number.trim());
          }}>
          <h3>{tr('reg_join_typed')}</h3>
          <div className="fields">
            <Field label={tr('reg_join_number')} value={number} onChange={setNumber} />
            <Field
              label={tr('reg_join_authority')}
              value={authority}
              onChange={setTyped}
              list={authorities}
            />
          </div>
          <button className="button" type="submit" disabled={!number.trim() || state.isBusy}>
            {tr('reg_join')}
          </button>
        </form>
      )}
      <Trouble text={state.text} />
    </Dialog>
  );
}
