// Choosing a reader for an exam, including readers who are resting, away or busy.

import {useEffect, useState} from 'react';

import type {Values} from '../actions/actions';
import {FormDialog, reasonField} from '../actions/form_dialog';
import type {ReadersByFilter} from '../common/api_types';
import {addTexts, placeName, tr} from '../common/labels';
import {useReply} from '../common/queries';
import {durationText} from '../common/time';
import type {Row} from '../common/types';
import {Button} from '../design/controls';
import {ExamBrief} from '../exam/brief';
import {Phone} from './parts';
import {candidatesFor, overridableFilters, shortlist, type Candidate} from './readers';
import {openNewShift} from './roster';
import {centreOf} from './situation';
import type {DutyView, ViewProps} from './view';

const texts = addTexts({
  duty_who: ['À qui', 'Reader'],
  duty_who_others: ['Ne peuvent pas le lire', 'Cannot read it'],
  duty_who_nobody: [
    'Aucun lecteur connecté ne peut le lire. Appelez un lecteur, ou ajoutez un renfort au tableau.',
    'No connected reader can read it. Call a reader, or add one to the roster.',
  ],
  duty_add_to_roster: ['Mettre {0} au tableau', 'Put {0} on the roster'],
  duty_who_roster: ['connectés, mais hors du tableau : {0}', 'connected, but not on the roster: {0}'],
  duty_ask_free: ['Confier à {0}', 'Assign to {0}'],
  duty_ask_rest: ['Réveiller {0}', 'Wake {0}'],
  duty_ask_away: ['Rappeler {0}', 'Call back {0}'],
  duty_ask_aside: ['Demander à {0}', 'Ask {0}'],
  duty_ask_busy: ['Garder pour {0}', 'Reserve for {0}'],
  duty_is_reading: ['lit un {0} depuis {1}', 'reading a {0} for {1}'],
  duty_will_free: ['L’examen sonne tout de suite chez {0}.', 'The exam is offered to {0} immediately.'],
  duty_will_rest: [
    '{0} est au repos : l’examen sonne à son poste. Appelez aussi son centre.',
    '{0} is resting: the exam rings at their workstation. Call their centre too.',
  ],
  duty_will_away: [
    '{0} est absent : l’examen sonne à son poste. Appelez aussi son centre.',
    '{0} is away: the exam rings at their workstation. Call their centre too.',
  ],
  duty_will_aside: [
    'L’écran de {0} demande de mettre l’examen en cours de côté. {0} décide ; un autre peut recevoir celui-ci avant.',
    '{0} is asked to set the current exam aside, and may decline. Another reader may get this exam first.',
  ],
  duty_will_busy: [
    '{0} lit : l’examen lui est gardé un moment, pour après.',
    '{0} is reading: the exam is reserved for them for a short time.',
  ],
  duty_why_p0: ['P0 sans lecteur', 'P0 without a reader'],
  duty_why_other: ['attend un lecteur', 'waiting for a reader'],
  duty_asked_ago: ['DEMANDÉ il y a {0}', 'ASKED {0} ago'],
  duty_asked: ['{0} : demandé à {1}', '{0}: {1} was asked'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

interface RowProps extends ViewProps {
  row: Row;
}

const askedKey = (row: Row, reader: string) => `${row.exam} ${reader}`;

/** "au repos · Lyon", "lit un P2 depuis 3:10 · Lyon". */
function activityText(view: DutyView, {reader, current}: Candidate) {
  const since = view.readingSince.get(reader.exam);
  const activity = current
    ? tr('duty_is_reading', current.urgency.toUpperCase(), since ? durationText(view.now - since) : '?')
    : tr(reader.exam ? 'duty_in_READING' : `mode_${reader.state}`);
  return `${activity} · ${placeName(reader.site)}`;
}

/** Buttons that ask the best few readers by name. @param props place: see shortlist() */
export function ReaderShortlist({view, row, place}: RowProps & {place: number}) {
  const [why] = useReply(view.link, `why/${row.exam}`);
  if (!why) return null;
  const eligibility = why.waits?.readers;
  const askedAt = ({reader}: Candidate) => view.askedAt.get(askedKey(row, reader.reader));
  const some = shortlist(candidatesFor(view, row, eligibility), place, (one) => !!askedAt(one));
  const offRoster = eligibility?.roster ?? [];
  const spare = view.readers.find(({reader}) => offRoster.includes(reader));
  return (
    <ul className="duty-who">
      {some.length === 0 && <li className="row warn">{tr('duty_who_nobody')}</li>}
      {some.map((one, i) => {
        const {reader, site} = one.reader;
        const at = askedAt(one);
        return (
          <li key={reader} className="row">
            <Button
              label={tr(`duty_ask_${one.approach}`, reader)}
              kind={i === 0 && !at ? 'main' : 'plain'}
              isSmall
              onClick={() => openAssignment(view, row, reader)}
            />
            {at && <span className="warn">{tr('duty_asked_ago', durationText(view.now - at))}</span>}
            <span className="soft">{activityText(view, one)}</span>
            {one.approach !== 'free' && <Phone number={centreOf(view, site)?.phone} />}
          </li>
        );
      })}
      {spare && (
        <li className="row">
          <Button
            label={tr('duty_add_to_roster', spare.reader)}
            isSmall
            onClick={() => openNewShift(view, spare)}
          />
          <span className="soft">{tr('duty_who_roster', offRoster.length)}</span>
        </li>
      )}
    </ul>
  );
}

export function openAssignment(view: DutyView, row: Row, proposed = '') {
  view.open((now) => <AssignmentDialog view={now} row={row} proposed={proposed} />);
}

function AssignmentDialog({view, row, proposed}: RowProps & {proposed: string}) {
  const [why] = useReply(view.link, `why/${row.exam}`);
  const eligibility = why?.waits?.readers;
  const all = candidatesFor(view, row, eligibility);
  const [chosen, setChosen] = useState(proposed);
  const selected = chosen ? all.find(({reader}) => reader.reader === chosen) : all[0];
  const name = selected?.reader.reader ?? '';
  // The focus starts on the proposed reader: Enter confirms, and the arrows choose another.
  useEffect(() => document.querySelector<HTMLElement>('.duty-choice input:checked')?.focus(), [!why]);
  useEffect(() => {
    // The proposed reader stays selected, whatever becomes of the others.
    if (why && name && !chosen) setChosen(name);
  }, [!why, name]);
  if (!why) return null;
  const assign = async ({reason}: Values) => {
    await view.send('direct', {exam: row.exam, reader: name || chosen, reason});
    view.askedAt.set(askedKey(row, name), view.now);
    view.confirm(tr('duty_asked', row.exam, name));
    view.open(null);
  };
  return (
    <FormDialog
      title={`${tr('action_direct')} · ${row.exam}`}
      exam={row.exam}
      fields={[reasonField(tr(row.urgency === 'p0' ? 'duty_why_p0' : 'duty_why_other'))]}
      confirm={selected ? tr(`duty_ask_${selected.approach}`, name) : tr('action_direct')}
      onClose={() => view.open(null)}
      isBlocked={!name && !chosen}
      onConfirm={assign}>
      <ExamBrief link={view.link} row={row} />
      <fieldset className="duty-choice">
        <legend>{tr('duty_who')}</legend>
        {all.length === 0 && <p className="warn">{tr('duty_who_nobody')}</p>}
        {all.map((one) => (
          <label key={one.reader.reader}>
            <input
              type="radio"
              name="duty-reader"
              checked={one === selected}
              onChange={() => setChosen(one.reader.reader)}
            />
            <span>
              <b>{one.reader.reader}</b> <span className="soft">{activityText(view, one)}</span>
            </span>
          </label>
        ))}
      </fieldset>
      {selected && (
        <p role="status">
          {tr(`duty_will_${selected.approach}`, name)}{' '}
          {['rest', 'away'].includes(selected.approach) && (
            <Phone number={centreOf(view, selected.reader.site)?.phone} />
          )}
        </p>
      )}
      {eligibility && <ExcludedReaders eligibility={eligibility} />}
    </FormDialog>
  );
}

/** What excludes the other readers, so that none is called in vain. */
function ExcludedReaders({eligibility}: {eligibility: ReadersByFilter}) {
  const excluded = Object.entries(eligibility).filter(([filter]) => !overridableFilters.includes(filter));
  if (excluded.length === 0) return null;
  return (
    <details>
      <summary>{tr('duty_who_others')}</summary>
      {excluded.map(([filter, names]) => (
        <p key={filter} className="soft">{`${tr(`filter_${filter}`)} : ${names.join(', ')}`}</p>
      ))}
    </details>
  );
}
