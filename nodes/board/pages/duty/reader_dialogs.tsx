// Choosing a reader for an exam, including readers who are resting, away or busy.

import {useEffect, useState} from 'react';

import {addTexts, placeName, tr} from '../common/labels';
import {useReply} from '../common/queries';
import {age} from '../common/time';
import type {Row} from '../common/types';
import {Button} from '../design/controls';
import {Ask, type Values} from './confirm_dialog';
import type {Able, Desk, Reader} from './data';
import {openShift} from './roster';

/** how: free, rest, away, aside, busy */
export type Candidate = {reader: Reader; how: string; row: Row | undefined; phone: string};

addTexts({
  duty_who: ['À qui', 'Reader'],
  duty_who_others: ['Ne peuvent pas le lire', 'Cannot read it'],
  duty_who_nobody: [
    'Personne à un poste ne peut le lire. Appelez un lecteur, ou ajoutez un renfort au tableau.',
    'No connected reader can read it. Call a reader, or add one to the roster.',
  ],
  duty_add_to_roster: ['Mettre {0} au tableau', 'Put {0} on the roster'],
  duty_who_roster: ['à un poste, mais hors du tableau : {0}', 'connected, but not on the roster: {0}'],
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

const hows = ['free', 'rest', 'aside', 'away', 'busy']; // who is away may be far

function candidate(desk: Desk, row: Row, reader: Reader): Candidate {
  const his = desk.rows.find((one) => one.exam === reader.exam);
  const centre = desk.directory && desk.directory.sites.find((one) => one.name === reader.site);
  const isLess = !!his && (his.urgency === 'p2' || his.urgency === 'p3');
  const isAsked = row.urgency === 'p0' && row.state === 'READY' && isLess;
  const how = hows.includes(reader.state) ? reader.state : isAsked ? 'aside' : 'busy';
  return {reader, how, row: his, phone: centre ? centre.phone : ''};
}

/** Who could, best first; null while it is not known yet. */
export function candidates(desk: Desk, row: Row, able: Able | null): Candidate[] {
  const names = able
    ? [].concat(...(['eligible', 'not_free', 'reserved'].map((one) => able[one] || []) as any))
    : null;
  const since = (one: Candidate) => desk.since.get(one.reader.exam) || 0;
  return (
    desk.readers
      .filter((one) => !names || names.includes(one.reader as never))
      .map((one) => candidate(desk, row, one))
      // Who has only begun loses least.
      .sort((a, b) => hows.indexOf(a.how) - hows.indexOf(b.how) || since(b) - since(a))
  );
}

/** "au repos", "lit un P2 depuis 3:10". */
export function doing(desk: Desk, one: Candidate) {
  if (!one.row) return tr('mode_' + one.reader.state);
  const since = desk.since.get(one.row.exam);
  return tr('duty_is_reading', one.row.urgency.toUpperCase(), since ? age(desk.now - since) : '?');
}

/**
 * Buttons for the first few, who are asked by name. Where several exams wait, each begins with
 * somebody else.
 */
export function AskSome({desk, row, at}: {desk: Desk; row: Row; at: number}) {
  const [why] = useReply(desk.link, 'why/' + row.exam);
  const able = (why && why.waits ? why.waits.readers : null) as Able | null;
  if (!why) return null;
  const all = candidates(desk, row, able).filter((one) => one.how !== 'busy');
  const first = all.length ? at % all.length : 0;
  const wasAsked = (one: Candidate) => desk.askedAt.has(`${row.exam} ${one.reader.reader}`);
  const some = all
    .slice(first)
    .concat(all.slice(0, first))
    .sort((a, b) => Number(wasAsked(a)) - Number(wasAsked(b)))
    .slice(0, 3);
  // Who is there and only not on the roster can be put on it.
  const others = able ? able.roster || [] : [];
  const spare = desk.readers.find((one) => others.includes(one.reader));
  return (
    <ul className="duty-who">
      {some.length === 0 && <li className="warn">{tr('duty_who_nobody')}</li>}
      {some.map((one, i) => (
        <AskOne key={one.reader.reader} desk={desk} row={row} one={one} isFirst={i === 0} />
      ))}
      {spare && (
        <li>
          <Button
            label={tr('duty_add_to_roster', spare.reader)}
            onClick={() => openShift(desk, 'add', {}, spare)}
          />
          <span className="soft">{tr('duty_who_roster', others.length)}</span>
        </li>
      )}
    </ul>
  );
}

function AskOne({desk, row, one, isFirst}: {desk: Desk; row: Row; one: Candidate; isFirst: boolean}) {
  const at = desk.askedAt.get(`${row.exam} ${one.reader.reader}`);
  return (
    <li>
      <Button
        label={tr('duty_ask_' + one.how, one.reader.reader)}
        kind={isFirst && !at ? 'main' : 'plain'}
        onClick={() => openDirect(desk, row, one.reader.reader)}
      />
      {at && <span className="warn">{tr('duty_asked_ago', age(desk.now - at))}</span>}
      <span className="soft">
        {doing(desk, one)}
        {' · '}
        {placeName(one.reader.site)}
      </span>
      {one.how !== 'free' && one.phone && <Phone number={one.phone} />}
    </li>
  );
}

export function Phone({number}: {number: string}) {
  return (
    <a className="duty-phone" href={'tel:' + number.replace(/[^+\d]/g, '')}>
      {number}
    </a>
  );
}

export function openDirect(desk: Desk, row: Row, reader?: string) {
  desk.open((now) => <DirectDialog desk={now} row={row} first={reader || ''} />);
}

function DirectDialog({desk, row, first}: {desk: Desk; row: Row; first: string}) {
  const [why] = useReply(desk.link, 'why/' + row.exam);
  const able = (why && why.waits ? why.waits.readers : null) as Able | null;
  const all = candidates(desk, row, able);
  const [chosen, setChosen] = useState(first);
  const one = chosen ? all.find((other) => other.reader.reader === chosen) : all[0];
  // The keyboard begins at who is proposed: Enter confirms, arrows choose another.
  useEffect(() => {
    const radio = document.querySelector('.duty-choice input:checked') as HTMLElement | null;
    if (radio) radio.focus();
  }, [!why]);
  const name = one ? one.reader.reader : '';
  useEffect(() => {
    // who is proposed stays so, whatever becomes of the others
    if (why && name && !chosen) setChosen(name);
  }, [!why, name]);
  if (!why) return null;
  return (
    <Ask
      title={`${tr('duty_step_direct')} · ${row.exam}`}
      exam={row.exam}
      fields={[
        {
          key: 'reason',
          label: tr('reason'),
          value: tr(row.urgency === 'p0' ? 'duty_why_p0' : 'duty_why_other'),
        },
      ]}
      confirm={one ? tr('duty_ask_' + one.how, name) : tr('duty_step_direct')}
      onClose={() => desk.open(null)}
      onConfirm={(values: Values) =>
        desk.send('direct', {exam: row.exam, reader: name || chosen, reason: values.reason}).then(() => {
          desk.askedAt.set(`${row.exam} ${name}`, desk.now);
          desk.tell(tr('duty_asked', row.exam, name));
          desk.open(null);
        })
      }>
      <fieldset className="duty-choice">
        <legend>{tr('duty_who')}</legend>
        {all.length === 0 && <p className="warn">{tr('duty_who_nobody')}</p>}
        {all.map((other) => (
          <label key={other.reader.reader}>
            <input
              type="radio"
              name="duty-reader"
              checked={other === one}
              onChange={() => setChosen(other.reader.reader)}
            />
            <span>
              <b>{other.reader.reader}</b>{' '}
              <span className="soft">
                {doing(desk, other)}
                {' · '}
                {placeName(other.reader.site)}
              </span>
            </span>
          </label>
        ))}
      </fieldset>
      {one && (
        <p role="status">
          {tr('duty_will_' + one.how, name)}{' '}
          {(one.how === 'rest' || one.how === 'away') && one.phone && <Phone number={one.phone} />}
        </p>
      )}
      {able && <Others able={able} />}
    </Ask>
  );
}

/** What keeps the others from it, so that nobody is called in vain. */
function Others({able}: {able: Able}) {
  const known = ['eligible', 'not_free', 'reserved'];
  const kept = Object.keys(able).filter((one) => !known.includes(one));
  if (kept.length === 0) return null;
  return (
    <details>
      <summary>{tr('duty_who_others')}</summary>
      {kept.map((one) => (
        <p key={one} className="soft">{`${tr('filter_' + one)} : ${able[one].join(', ')}`}</p>
      ))}
    </details>
  );
}
