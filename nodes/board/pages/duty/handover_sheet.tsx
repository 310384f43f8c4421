// The hand-over sheet: all open exams, most urgent first, with the counts of the whole room.

import {addTexts, placeName, tr, trCount} from '../common/labels';
import {age} from '../common/time';
import type {Row} from '../common/types';
import {Button, Dialog} from '../design/controls';
import {kindText} from '../exam/brief';
import {Urgency} from '../exam/context';
import {Side} from '../exam/facts';
import {countOf, CutNote} from '../exam/lists';
import {openAsk, type Values} from './confirm_dialog';
import {classes, type Desk} from './data';
import {openExam} from './exam_actions';

addTexts({
  duty_open: ['{0} examens ouverts', '{0} open exams'],
  duty_open_one: ['{0} examen ouvert', '{0} open exam'],
  duty_open_none: ['Rien n’est ouvert.', 'No exam is open.'],
  duty_not_listed: ['dont {0} non affichés', '{0} of them not shown'],
  duty_not_listed_one: ['dont {0} non affiché', '{0} of them not shown'],
  duty_keep_all: [
    'Garder les {0} dont la garde est finie',
    'Keep the {0} exams whose on-call period has ended',
  ],
  duty_keep_all_one: [
    'Garder l’examen dont la garde est finie',
    'Keep the exam whose on-call period has ended',
  ],
  duty_keep_all_how: [
    'La garde de leur hôpital est finie et personne ne les a lus : ils sont lus ici quand même.',
    'Their hospital’s on-call period has ended and they are unread. They will still be read here.',
  ],
  duty_keep_why: ['lus par la garde', 'read by the on-call service'],
});

export function openSheet(desk: Desk) {
  desk.open((now) => (
    <Dialog title={tr('duty_sheet')} isWide onClose={() => now.open(null)}>
      <OpenExams desk={now} />
    </Dialog>
  ));
}

export function OpenExams({desk}: {desk: Desk}) {
  const total = countOf(desk.room, {});
  if (total === 0) return <p className="soft">{tr('duty_open_none')}</p>;
  const counts = classes.map((urgency) => `${urgency.toUpperCase()} ${countOf(desk.room, {urgency})}`);
  return (
    <>
      <p>{[trCount('duty_open', total), ...counts].join(' · ')}</p>
      <CutNote lists={[desk.room]} />
      <KeepAll desk={desk} />
      <div className="duty-sheet" tabIndex={0} role="region" aria-label={tr('duty_sheet')}>
        {classes.map((urgency) => (
          <OfUrgency key={urgency} desk={desk} urgency={urgency} />
        ))}
      </div>
    </>
  );
}

/** Within an urgency a hospital's exams stay together. */
function OfUrgency({desk, urgency}: {desk: Desk; urgency: string}) {
  const count = countOf(desk.room, {urgency});
  if (count === 0) return null;
  const rows = desk.rows
    .filter((row) => row.urgency === urgency)
    .sort((a, b) => a.establishment.localeCompare(b.establishment));
  return (
    <section>
      <h3>
        <Urgency value={urgency} />
        {` ${count} `}
        {count > rows.length && (
          <span className="warn">{trCount('duty_not_listed', count - rows.length)}</span>
        )}
      </h3>
      <ul className="duty-list">
        {rows.map((row) => (
          <OpenRow key={row.exam} desk={desk} row={row} />
        ))}
      </ul>
    </section>
  );
}

function OpenRow({desk, row}: {desk: Desk; row: Row}) {
  const since = Date.parse(row.ready_at || row.received_at);
  const isWithdrawn = row.tasks.some((task) => task.task === 'new_report');
  return (
    <li data-exam={row.exam}>
      <Button label={row.exam} onClick={() => openExam(desk, row.exam)} />
      <b>{placeName(row.establishment)}</b>
      <span>{kindText(row)}</span>
      <Side exam={row} />
      {isWithdrawn ? (
        <span className="bad">{tr('task_new_report')}</span>
      ) : (
        <span>{tr('state_' + row.state)}</span>
      )}
      {row.reader && <span className="soft">{row.reader}</span>}
      <span className="number soft">{age(desk.now - since)}</span>
    </li>
  );
}

/** Keeps in one go the exams that hospitals leave at the end of their guard. */
function KeepAll({desk}: {desk: Desk}) {
  const left = desk.rows.filter((row) => row.tasks.some((task) => task.task === 'hand_over'));
  if (!desk.heads || left.length === 0) return null;
  const label = trCount('duty_keep_all', left.length);
  const ask = () => ({
    title: label,
    text: tr('duty_keep_all_how'),
    fields: [{key: 'reason', label: tr('reason'), value: tr('duty_keep_why')}],
    confirm: label,
    run: async ({reason}: Values) => {
      for (const {exam} of left) await desk.send('hand_over', {exam, kept: true, reason});
    },
    done: () => label,
  });
  return <Button label={label} onClick={() => openAsk(desk, ask)} />;
}
