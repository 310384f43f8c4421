// The roster, and the dialogs that add, replace, move or remove a shift.

import {addTexts, placeName, tr} from '../common/labels';
import {moment} from '../common/time';
import type {Json} from '../common/types';
import {Button, Dialog} from '../design/controls';
import {openAsk, type Wanted} from './confirm_dialog';
import type {Desk, Reader} from './data';

addTexts({
  duty_roster: ['Tableau de garde', 'Roster'],
  duty_roster_none: [
    'Aucune garde prévue : tout lecteur connecté reçoit des examens.',
    'No shifts are planned: every connected reader gets exams.',
  ],
  duty_shift_add: ['Ajouter un renfort', 'Add a reader'],
  duty_shift_replace: ['Remplacer', 'Replace'],
  duty_shift_hours: ['Changer les heures', 'Change the hours'],
  duty_shift_strike: ['Rayer', 'Remove'],
  duty_shift_how_add: [
    'Il reçoit des examens dès la première minute.',
    'The reader gets exams from the start of the shift.',
  ],
  duty_shift_how_replace: [
    'Le centre et les heures restent. {0} ne reçoit plus rien, et signe ce qui est en lecture.',
    'The centre and the hours stay the same. {0} gets no more exams, but can sign the current one.',
  ],
  duty_shift_how_hours: ['{0} reçoit des examens entre ces heures.', '{0} gets exams during these hours.'],
  duty_shift_how_strike: [
    '{0} ne reçoit plus rien, et signe ce qui est en lecture.',
    '{0} gets no more exams, but can sign the current one.',
  ],
  duty_binds: [
    'ATTENTION : le tableau est vide en ce moment, et lit qui vient. Avec cette garde, QUI N’Y EST PAS NE REÇOIT PLUS RIEN.',
    'WARNING: the roster is empty, so every connected reader gets exams. Once this shift is added, READERS WHO ARE NOT ON THE ROSTER GET NONE.',
  ],
  duty_why_needed: ['il manque un lecteur', 'a reader is missing'],
  duty_change: ['Changer', 'Change'],
  duty_later: ['À venir : {0}', 'Upcoming: {0}'],
  duty_reader: ['Lecteur', 'Reader'],
  duty_site: ['Centre', 'Centre'],
  duty_from: ['De', 'From'],
  duty_until: ['À', 'Until'],
});

const readerRole = 32; // of Directory's `roles`

/** "2026-12-24T20:00", as the browser's field wants it, by this machine's clock. */
function local(at: string | number) {
  const day = new Date(at);
  return new Date(day.getTime() - day.getTimezoneOffset() * 60000).toISOString().slice(0, 16);
}

/** Who is at a desk and has no guard now comes first: he can begin at once. */
function readerNames(desk: Desk): string[] {
  const onShift = new Set(
    desk.roster.shifts.filter((one: Json) => one.state !== 'to come').map((one: Json) => one.reader),
  );
  const connected = new Set(desk.readers.map((one) => one.reader));
  const place = (name: string) => (onShift.has(name) ? 2 : Number(!connected.has(name)));
  const {compare} = new Intl.Collator();
  const people = desk.directory ? desk.directory.people : [];
  return people
    .filter((one) => Math.floor(one.roles / readerRole) % 2 === 1)
    .map((one) => one.name)
    .sort((a, b) => place(a) - place(b) || compare(a, b));
}

const choices = (names: string[]): [string, string][] => names.map((one) => [one, one]);

function fieldsOf(desk: Desk, what: string, shift: Json, whom: Reader | undefined): Wanted[] {
  const names = readerNames(desk).filter((one) => one !== shift.reader);
  const sites = (desk.directory ? desk.directory.sites : []).map((one) => one.name);
  const own = desk.link.role === 'site_lead' ? [desk.me.site] : sites;
  const isNew = what === 'add';
  const hour = 3600000;
  const hours: Wanted[] = [
    {key: 'from', label: tr('duty_from'), type: 'datetime-local', value: local(shift.from || desk.now)},
    {
      key: 'until',
      label: tr('duty_until'),
      type: 'datetime-local',
      value: local(shift.until || Math.ceil(desk.now / hour) * hour + 4 * hour),
    },
  ];
  const who: Wanted = {
    key: 'person',
    label: tr('duty_reader'),
    value: whom ? whom.reader : names[0],
    options: choices(names),
  };
  const where: Wanted = {
    key: 'site',
    label: tr('duty_site'),
    value: whom ? whom.site : own[0],
    options: own.map((one) => [one, placeName(one)]),
  };
  return ([] as Wanted[]).concat(
    isNew || what === 'replace' ? who : [],
    isNew ? where : [],
    isNew || what === 'hours' ? hours : [],
    {key: 'reason', label: tr('reason'), value: whom ? tr('duty_why_needed') : ''},
  );
}

/** As the room knows a shift. */
const known = (shift: Json) => ({
  person: shift.reader,
  site: shift.site,
  from: shift.from,
  until: shift.until,
});

function changeOf(what: string, shift: Json, values: {[key: string]: string}) {
  const utc = (at: string) => new Date(at).toISOString();
  const hours = values.from && {from: utc(values.from), until: utc(values.until)};
  const before = what === 'add' ? undefined : known(shift);
  const after =
    what === 'strike'
      ? undefined
      : Object.assign(
          {},
          before,
          hours,
          values.person && {person: values.person},
          values.site && {site: values.site},
        );
  return Object.assign({reason: values.reason}, before && {before}, after && {after});
}

/**
 * @param what add, replace, hours, strike
 * @param whom to add
 */
export function openShift(desk: Desk, what: string, shift: Json = {}, whom?: Reader) {
  const bindsAnew = what === 'add' && !desk.roster.binds;
  openAsk(desk, (now) => ({
    title: [tr('duty_shift_' + what), shift.reader].filter(Boolean).join(' · '),
    text: (
      <>
        {tr('duty_shift_how_' + what, shift.reader || '')}
        {bindsAnew && <span className="warn"> {tr('duty_binds')}</span>}
      </>
    ),
    fields: fieldsOf(now, what, shift, whom),
    confirm: tr('duty_shift_' + what),
    kind: what === 'strike' || bindsAnew ? 'danger' : 'main',
    run: (values) => now.send('set_shift', changeOf(what, shift, values)),
    done: (values) => [tr('duty_shift_' + what), shift.reader || values.person].join(' : '),
  }));
}

/** A site lead has the shifts of his own centre. */
export function mayChange(desk: Desk, shift: Json) {
  return desk.heads || (desk.link.role === 'site_lead' && shift.site === desk.me.site);
}

export function Roster({desk}: {desk: Desk}) {
  const shifts = desk.roster.shifts as Json[];
  const now = shifts
    .filter((one) => one.state !== 'to come')
    .sort((a, b) => a.state.localeCompare(b.state) || a.site.localeCompare(b.site));
  const later = shifts.filter((one) => one.state === 'to come');
  const mayAdd = desk.heads || desk.link.role === 'site_lead';
  const list = (rows: Json[]) => (
    <ul className="duty-list">
      {rows.map((shift) => (
        <ShiftRow key={shift.reader + shift.from + shift.site} desk={desk} shift={shift} />
      ))}
    </ul>
  );
  return (
    <section className="panel" aria-labelledby="duty-roster">
      <h2 id="duty-roster" tabIndex={-1}>
        {tr('duty_roster')}
      </h2>
      {now.length === 0 && <p className="soft">{tr('duty_roster_none')}</p>}
      {list(now)}
      {later.length > 0 && (
        <details>
          <summary>{tr('duty_later', later.length)}</summary>
          {list(later)}
        </details>
      )}
      {mayAdd && (
        <div className="actions">
          <Button label={tr('duty_shift_add')} onClick={() => openShift(desk, 'add')} />
        </div>
      )}
    </section>
  );
}

function ShiftRow({desk, shift}: {desk: Desk; shift: Json}) {
  const may = mayChange(desk, shift);
  return (
    <li>
      <b className="duty-name">{shift.reader}</b>
      <span className={shift.state === 'absent' ? 'bad' : 'soft'}>{tr('shift_' + shift.state)}</span>
      <span className="soft">{`${placeName(shift.site)} ${moment(shift.from)} – ${moment(shift.until)}`}</span>
      {may && <Button label={tr('duty_change')} onClick={() => openChoice(desk, shift)} />}
    </li>
  );
}

function openChoice(desk: Desk, shift: Json) {
  const choose = (now: Desk, what: string) => {
    now.open(null);
    openShift(now, what, shift);
  };
  desk.open((now) => (
    <Dialog
      title={`${shift.reader} · ${placeName(shift.site)}`}
      onClose={() => now.open(null)}
      actions={['replace', 'hours', 'strike'].map((what) => (
        <Button key={what} label={tr('duty_shift_' + what)} onClick={() => choose(now, what)} />
      ))}>
      <p>{`${moment(shift.from)} – ${moment(shift.until)}`}</p>
    </Dialog>
  ));
}
