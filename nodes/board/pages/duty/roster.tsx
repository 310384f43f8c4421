// The roster, and the dialogs that add, replace, move or remove a shift.

import type {Values} from '../actions/actions';
import {reasonField, type FormField} from '../actions/form_dialog';
import {href} from '../common/address';
import type {ReaderRow, ShiftRow} from '../common/api_types';
import {addTexts, placeName, tr} from '../common/labels';
import {dayAndTime} from '../common/time';
import {Button, Dialog, LinkButton} from '../design/controls';
import {Badge, Panel} from '../design/layout';
import {commandShift, defaultEnd, localTime, readerNames, splitShifts, utcHours} from './shifts';
import {mayManage} from './situation';
import {openAsk, type DutyView, type ViewProps} from './view';

const texts = addTexts({
  duty_roster: ['Tableau de garde', 'Roster'],
  duty_roster_none: [
    'Personne n’est de garde en ce moment : tout lecteur connecté reçoit des examens.',
    'Nobody is on shift now: every connected reader gets exams.',
  ],
  duty_roster_import: ['Importer', 'Import'],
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
    'ATTENTION : personne n’est de garde en ce moment, donc tout lecteur connecté reçoit des examens. Avec cette garde, LES LECTEURS HORS DU TABLEAU N’EN REÇOIVENT PLUS.',
    'WARNING: nobody is on shift now, so every connected reader gets exams. Once this shift is added, READERS WHO ARE NOT ON THE ROSTER GET NONE.',
  ],
  duty_shift_zone: ['Les heures sont celles de ce poste ({0}).', 'Times are those of this computer ({0}).'],
  duty_why_needed: ['il manque un lecteur', 'a reader is missing'],
  duty_change: ['Changer', 'Change'],
  duty_later: ['À venir : {0}', 'Upcoming: {0}'],
  duty_from: ['De', 'From'],
  duty_until: ['À', 'Until'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const changes = ['replace', 'hours', 'strike'] as const;
type Change = (typeof changes)[number];

const hoursText = ({from, until}: ShiftRow) => `${dayAndTime(from)} – ${dayAndTime(until)}`;

const zoneText = () => tr('duty_shift_zone', Intl.DateTimeFormat().resolvedOptions().timeZone);

function hourFields(from: string | number, until: string | number): FormField[] {
  return [
    {key: 'from', label: tr('duty_from'), type: 'datetime-local', value: localTime(from)},
    {key: 'until', label: tr('duty_until'), type: 'datetime-local', value: localTime(until)},
  ];
}

function readerField(names: string[], value = names[0]): FormField {
  return {key: 'person', label: tr('field_reader'), value, options: names.map((one) => [one, one])};
}

function siteField({role, me, directory}: DutyView, value?: string): FormField {
  const sites = role === 'site_lead' ? [me.site] : (directory?.sites.map((one) => one.name) ?? []);
  const options = sites.map((one): [string, string] => [one, placeName(one)]);
  return {key: 'site', label: tr('centre'), value: value ?? sites[0], options};
}

/** @param proposed a connected reader who is not on the roster */
export function openNewShift(view: DutyView, proposed?: ReaderRow) {
  const startsToBind = !view.roster.binds;
  openAsk(view, (now) => ({
    title: tr('duty_shift_add'),
    text: (
      <>
        {tr('duty_shift_how_add')} {zoneText()}
        {startsToBind && <span className="warn"> {tr('duty_binds')}</span>}
      </>
    ),
    fields: [
      readerField(readerNames(now), proposed?.reader),
      siteField(now, proposed?.site),
      ...hourFields(now.now, defaultEnd(now.now)),
      reasonField(proposed && tr('duty_why_needed')),
    ],
    confirm: tr('duty_shift_add'),
    kind: startsToBind ? 'danger' : 'main',
    run: ({person, site, reason, ...hours}) =>
      now.send('set_shift', {reason, after: {person, site, ...utcHours(hours)}}),
    done: ({person}) => `${tr('duty_shift_add')} : ${person}`,
  }));
}

export function openShiftChange(view: DutyView, change: Change, shift: ShiftRow) {
  const before = commandShift(shift);
  const after = (values: Values) => {
    if (change === 'strike') return undefined;
    return {...before, ...(change === 'hours' ? utcHours(values) : {person: values.person})};
  };
  openAsk(view, (now) => ({
    title: `${tr(`duty_shift_${change}`)} · ${shift.reader}`,
    text: tr(`duty_shift_how_${change}`, shift.reader) + (change === 'hours' ? ' ' + zoneText() : ''),
    fields: [
      ...(change === 'replace' ? [readerField(readerNames(now).filter((one) => one !== shift.reader))] : []),
      ...(change === 'hours' ? hourFields(shift.from, shift.until) : []),
      reasonField(),
    ],
    confirm: tr(`duty_shift_${change}`),
    kind: change === 'strike' ? 'danger' : 'main',
    run: (values) => now.send('set_shift', {reason: values.reason, before, after: after(values)}),
    done: () => `${tr(`duty_shift_${change}`)} : ${shift.reader}`,
  }));
}

function openChoice(view: DutyView, shift: ShiftRow) {
  const choose = (now: DutyView, change: Change) => {
    now.open(null);
    openShiftChange(now, change, shift);
  };
  view.open((now) => (
    <Dialog
      title={`${shift.reader} · ${placeName(shift.site)}`}
      onClose={() => now.open(null)}
      actions={changes.map((change) => (
        <Button key={change} label={tr(`duty_shift_${change}`)} onClick={() => choose(now, change)} />
      ))}>
      <p>{hoursText(shift)}</p>
    </Dialog>
  ));
}

export function RosterPanel({view}: ViewProps) {
  const {current, later} = splitShifts(view.roster.shifts);
  const mayAdd = view.heads || view.role === 'site_lead';
  const add = (
    <>
      <LinkButton label={tr('duty_roster_import')} className="quiet small" href={href('admin', 'tables')} />
      <Button label={tr('duty_shift_add')} icon="plus" isSmall onClick={() => openNewShift(view)} />
    </>
  );
  return (
    <Panel title={tr('duty_roster')} region="roster" actions={mayAdd && add}>
      {current.length === 0 && <p className="duty-summary soft">{tr('duty_roster_none')}</p>}
      <Shifts view={view} shifts={current} />
      {later.length > 0 && (
        <details>
          <summary>{tr('duty_later', later.length)}</summary>
          <Shifts view={view} shifts={later} />
        </details>
      )}
    </Panel>
  );
}

function Shifts({view, shifts}: ViewProps & {shifts: ShiftRow[]}) {
  return (
    <ul className="duty-list">
      {shifts.map((shift) => (
        <li key={shift.reader + shift.from + shift.site} className="row">
          <span className="duty-name">{shift.reader}</span>
          {mayManage(view, shift.site) && (
            <Button label={tr('duty_change')} kind="quiet" isSmall onClick={() => openChoice(view, shift)} />
          )}
          <Badge tone={shift.state === 'absent' ? 'bad' : 'neutral'}>{tr(`shift_${shift.state}`)}</Badge>
          <span className="duty-details row">{`${placeName(shift.site)} · ${hoursText(shift)}`}</span>
        </li>
      ))}
    </ul>
  );
}
