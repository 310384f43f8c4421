// The hand-over sheet: all open exams, most urgent first, with the counts of the whole room.

import {reasonField} from '../actions/form_dialog';
import {addTexts, placeName, tr, trCount} from '../common/labels';
import {urgencies} from '../common/states';
import {durationText} from '../common/time';
import type {Row} from '../common/types';
import {Button, Dialog} from '../design/controls';
import {Urgency} from '../exam/context';
import {Side} from '../exam/facts';
import {countOf, CutNote} from '../exam/lists';
import {examName} from '../exam/wording';
import {ExamLink} from './parts';
import {hasTask, waitingSince} from './situation';
import {openAsk, type DutyView, type ViewProps} from './view';

const texts = addTexts({
  duty_open: ['{0} examens ouverts', '{0} open exams'],
  duty_open_one: ['{0} examen ouvert', '{0} open exam'],
  duty_open_none: ['Aucun examen ouvert.', 'No exam is open.'],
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
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export function openSheet(view: DutyView) {
  view.open((now) => (
    <Dialog title={tr('duty_sheet')} isWide onClose={() => now.open(null)}>
      <OpenExams view={now} />
    </Dialog>
  ));
}

export function OpenExams({view}: ViewProps) {
  const total = countOf(view.room, {});
  if (total === 0) return <p className="soft">{tr('duty_open_none')}</p>;
  const counts = urgencies.map((urgency) => `${urgency.toUpperCase()} ${countOf(view.room, {urgency})}`);
  return (
    <>
      <p>{[trCount('duty_open', total), ...counts].join(' · ')}</p>
      <CutNote lists={[view.room]} />
      <KeepAll view={view} />
      <div className="duty-sheet" tabIndex={0} role="region" aria-label={tr('duty_sheet')}>
        {urgencies.map((urgency) => (
          <OfUrgency key={urgency} view={view} urgency={urgency} />
        ))}
      </div>
    </>
  );
}

/** Within an urgency a hospital's exams stay together. */
function OfUrgency({view, urgency}: ViewProps & {urgency: string}) {
  const count = countOf(view.room, {urgency});
  if (count === 0) return null;
  const rows = view.room.rows
    .filter((row) => row.urgency === urgency)
    .sort((a, b) => a.establishment.localeCompare(b.establishment));
  return (
    <section>
      <h3>
        <Urgency value={urgency} /> <span className="count">{count}</span>{' '}
        {count > rows.length && (
          <span className="warn">{trCount('duty_not_listed', count - rows.length)}</span>
        )}
      </h3>
      <ul>
        {rows.map((row) => (
          <SheetLine key={row.exam} row={row} now={view.now} />
        ))}
      </ul>
    </section>
  );
}

function SheetLine({row, now}: {row: Row; now: number}) {
  return (
    <li data-exam={row.exam}>
      <ExamLink exam={row.exam} />
      <span>{placeName(row.establishment)}</span>
      <span>
        {examName(row)} <Side exam={row} />
      </span>
      {hasTask(row, 'new_report') ? (
        <span className="bad">{tr('task_new_report')}</span>
      ) : (
        <span>{tr(`state_${row.state}`)}</span>
      )}
      <span className="soft">{row.reader}</span>
      <span className="number soft">{durationText(now - waitingSince(row))}</span>
    </li>
  );
}

/** Keeps in one go the exams whose hospital's on-call period has ended. */
function KeepAll({view}: ViewProps) {
  const left = view.room.rows.filter((row) => hasTask(row, 'hand_over'));
  if (!view.heads || left.length === 0) return null;
  const label = trCount('duty_keep_all', left.length);
  const ask = () =>
    openAsk(view, (now) => ({
      title: label,
      text: tr('duty_keep_all_how'),
      fields: [reasonField(tr('duty_keep_why'))],
      confirm: label,
      run: async ({reason}) => {
        for (const {exam} of left) await now.send('hand_over', {exam, kept: true, reason});
      },
      done: () => label,
    }));
  return <Button label={label} onClick={ask} />;
}
