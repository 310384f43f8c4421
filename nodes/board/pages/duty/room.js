// The waiting room by urgency, and each centre with its service state and its readers.

import {Side} from '../common/exam.js';
import {countOf} from '../common/exam_lists.js';
import {addTexts, placeName, tr, trCount} from '../common/labels.js';
import {age, Button, clock, h} from '../common/ui.js';

import {openAsk} from './confirm_dialog.js';
import {classes, standing} from './data.js';
import {openExam} from './exam_actions.js';
import {Phone} from './reader_dialogs.js';



/** @typedef {import('../common/types').Json} Json */
/** @typedef {import('./data.js').Desk} Desk */
/** @typedef {import('./data.js').Reader} Reader */
/** @typedef {import('./data.js').Shift} Shift */

addTexts({
  duty_room: ['Salle d’attente', 'Waiting room'],
  duty_class: ['Classe', 'Urgency'],
  duty_waiting: ['Attendent', 'Waiting'],
  duty_oldest: ['Plus ancien / cible', 'Oldest / target'],
  duty_of: ['/ {0} min', '/ {0} min'],
  duty_read: ['En lecture', 'Being read'],
  duty_word: ['État', 'State'],
  duty_ok: ['ok', 'ok'],
  duty_tight: ['tendu', 'near target'],
  duty_late: ['EN RETARD', 'OVERDUE'],
  duty_before: ['Avant lecture', 'Before reading'],
  duty_readers: ['Lecteurs', 'Readers'],
  duty_counts: [
    '{0} en lecture · {1} · absents : {2} · {3} au repos',
    '{0} reading · {1} · {2} away · {3} resting'
  ],
  duty_free: ['{0} libres', '{0} available'],
  duty_free_one: ['{0} libre', '{0} available'],
  duty_unlisted: ['inconnu', 'unknown'],
  duty_leaving: ['Fin de garde dans l’heure : {0}', 'Shift ends within the hour: {0}'],
  duty_nobody_there: ['Personne à un poste.', 'No reader is connected.'],
  duty_in_READING: ['lit', 'reading'],
  duty_in_PRELIMINARY: ['lit, préliminaire rendu', 'reading, preliminary report sent'],
  duty_in_OFFERED: ['on lui propose', 'has an offer'],
  duty_in_SUSPENDED: ['a mis de côté', 'has set aside'],
  duty_ends: ['garde jusqu’à {0}', 'until {0}'],
  duty_ends_soon: ['FIN DE GARDE dans {0}', 'SHIFT ENDS in {0}'],
  duty_tired: ['{0} h de travail', '{0} h of work'],
  duty_set_away: ['Noter absent', 'Mark as away'],
  duty_away_how: [
    '{0} ne reçoit plus rien, jusqu’à se dire libre.',
    '{0} gets no offers until they mark themselves available.'
  ],
  duty_centre: ['Régler le centre', 'Centre settings'],
  duty_centre_how: [
    'Postes fermés : moins de lecteurs y sont attendus. Dégradé : ses lecteurs sont choisis en dernier.',
    'Closed workstations: fewer readers are expected. Degraded: its readers are chosen last.'
  ],
  duty_closed_posts: ['Postes fermés (sur {0})', 'Closed workstations (of {0})'],
  duty_degraded: ['Fonctionnement', 'Operation'],
  duty_works_normal: ['normal', 'normal'],
  duty_works_degraded: ['dégradé', 'degraded'],
  duty_closed: ['{0} postes fermés', '{0} workstations closed'],
  duty_closed_one: ['{0} poste fermé', '{0} workstation closed'],
  duty_relayed: ['relayé par {0}', 'relayed through {0}'],
  duty_sheet: ['Tous les examens ouverts', 'All open exams'],
});

const wordClass = {
  ok: 'good',
  tight: 'warn',
  unlisted: 'warn',
  late: 'bad'
};
const readingStates = new Set(['READING', 'PRELIMINARY', 'OFFERED', 'SUSPENDED']);
const soon = 3600000;
const longWork = 480;  // minutes, from when on readers err more

/** @param {{desk: Desk, onSheet: () => void}} props */
export function Room({desk, onSheet}) {
  const before = ['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO', 'PROTOCOLLED', 'ACQUIRING', 'HELD']
                     .map((state) => [state, countOf(desk.room, {states: [state]})])
                     .filter(([, count]) => count);
  return h(
      'section', {className: 'panel', 'aria-labelledby': 'duty-room'},
      h('h2', {id: 'duty-room', tabIndex: -1}, tr('duty_room')),
      h('table', {className: 'duty-room'},
        h('thead', null,
          h('tr', null,
            ...['class', 'waiting', 'oldest', 'word', 'read'].map(
                (one) => h('th', {key: one, scope: 'col'}, tr('duty_' + one))))),
        h('tbody', null, ...classes.map((one) => h(ClassRow, {key: one, desk, urgency: one})))),
      before.length > 0 &&
          h('p', {className: 'soft'}, tr('duty_before'), ' · ',
            before.map(([state, count]) => `${tr('state_' + state)} ${count}`).join(' · ')),
      h('div', {className: 'actions'},
        h(Button,
          {label: `${tr('duty_sheet')} ${countOf(desk.room, {})}`, hint: 'l', onClick: onSheet})));
}

/** @param {{desk: Desk, urgency: string}} props */
function ClassRow({desk, urgency}) {
  const now = standing(desk, urgency);
  const word = /** @type {keyof typeof wordClass} */ (now.word);
  return h(
      'tr', null,
      h('th', {scope: 'row'}, h('b', {className: 'urgency ' + urgency}, urgency.toUpperCase()), ' ',
        tr('urgency_' + urgency)),
      h('td', {className: 'number'}, h('b', null, String(now.waiting))),
      h('td', null,
        h('span', {className: 'number'},
          now.waiting ? (now.isPartial ? '≥ ' : '') + age(now.oldest) : '–'),
        ' ',
        now.wanted > 0 && h('span', {className: 'soft number'}, tr('duty_of', now.wanted / 60000))),
      h('td', {className: wordClass[word]}, tr('duty_' + word)),
      h('td', {className: 'number'}, String(now.read)));
}

// Who reads.

/** @param {{desk: Desk}} props */
export function Readers({desk}) {
  const is = (/** @type {string[]} */ states) =>
      desk.readers.filter((one) => states.includes(one.state)).length;
  const counts = [is(Array.from(readingStates)), trCount('duty_free', is(['free'])), is(['away']), is(['rest'])];
  const leaving = desk.roster.shifts
                      .filter(
                          (/** @type {Shift} */ one) =>
                              one.state === 'present' && Date.parse(one.until) - desk.now < soon)
                      .length;
  const sites = /** @type {Json[]} */ ((desk.status && desk.status.sites) || []);
  return h(
      'section', {className: 'panel', 'aria-labelledby': 'duty-readers'},
      h('h2', {id: 'duty-readers', tabIndex: -1}, `${tr('duty_readers')} ${desk.readers.length}`),
      h('p', {className: 'soft'}, tr('duty_counts', ...counts)),
      leaving > 0 && h('p', {className: 'warn'}, tr('duty_leaving', leaving)),
      ...sites.map((site) => h(Centre, {key: site.id, desk, site})));
}

/** @param {{desk: Desk, site: Json}} props */
function Centre({desk, site}) {
  const order = ['free', 'rest', 'away', 'off'];
  const own = desk.readers.filter((one) => one.site === site.site)
                  .sort(
                      (a, b) => order.indexOf(a.state) - order.indexOf(b.state) ||
                          a.reader.localeCompare(b.reader));
  const known = desk.directory && desk.directory.sites.find((one) => one.id === site.id);
  const may = desk.heads || (desk.link.role === 'site_lead' && site.site === desk.me.site);
  return h(
      'section', {className: 'duty-centre', 'aria-label': placeName(site.site)},
      h('div', {className: 'duty-head'}, h('h3', null, placeName(site.site)),
        !site.in_service &&
            h('b', {className: 'bad'},
              `${tr('link_down')} · ${tr('service_' + site.service_problem)}`),
        site.in_service && site.via &&
            h('span', {className: 'warn'}, tr('duty_relayed', placeName(site.via))),
        site.closed_posts > 0 &&
            h('span', {className: 'warn'}, trCount('duty_closed', site.closed_posts)),
        site.degraded && h('span', {className: 'warn'}, tr('duty_works_degraded')),
        known && known.phone && h(Phone, {number: known.phone}),
        may && h(Button, {label: tr('duty_centre'), onClick: () => openCentre(desk, site)})),
      own.length === 0 && h('p', {className: 'soft'}, tr('duty_nobody_there')),
      h('ul', {className: 'duty-list'},
        ...own.map((one) => h(ReaderRow, {key: one.reader, desk, one, may}))));
}

/** @param {{desk: Desk, one: Reader, may: boolean}} props */
function ReaderRow({desk, one, may}) {
  const row = desk.rows.find((exam) => exam.exam === one.exam);
  const isReading = readingStates.has(one.state);
  const word = tr(isReading ? 'duty_in_' + one.state : 'mode_' + one.state);
  return h(
      'li', null, h('b', {className: 'duty-name'}, one.reader),
      h('span', {className: one.state === 'free' ? 'good' : 'soft'}, word),
      row && h(Reading, {desk, row, isOffered: one.state === 'OFFERED'}), h(ShiftEnd, {desk, one}),
      one.units >= longWork &&
          h('span', {className: 'warn'}, tr('duty_tired', Math.floor(one.units / 60))),
      may && (one.state === 'free' || one.state === 'rest') &&
          h(Button, {label: tr('duty_set_away'), onClick: () => openAway(desk, one)}));
}

/** @param {{desk: Desk, row: import('../common/types').Row, isOffered: boolean}} props */
function Reading({desk, row, isOffered}) {
  const since = desk.since.get(row.exam);
  return h(
      React.Fragment, null,
      h('b', {className: 'urgency ' + row.urgency, title: tr('urgency_' + row.urgency)},
        row.urgency.toUpperCase()),
      h(Button, {label: row.exam, title: tr('duty_see'), onClick: () => openExam(desk, row.exam)}),
      h(Side, {exam: row}),
      since && !isOffered && h('span', {className: 'number'}, age(desk.now - since)));
}

/**
 * Who leaves soon is not given a long exam.
 * @param {{desk: Desk, one: Reader}} props
 */
function ShiftEnd({desk, one}) {
  const shift = /** @type {Shift | undefined} */ (desk.roster.shifts.find(
      (/** @type {Shift} */ other) => other.reader === one.reader && other.state === 'present'));
  if (!shift) return null;
  const left = Date.parse(shift.until) - desk.now;
  return left < soon ? h('span', {className: 'warn'}, tr('duty_ends_soon', age(left))) :
                       h('span', {className: 'soft'}, tr('duty_ends', clock(shift.until)));
}

/**
 * @param {Desk} desk
 * @param {Reader} one
 */
function openAway(desk, one) {
  openAsk(
      desk, (now) => ({
              title: `${tr('duty_set_away')} · ${one.reader}`,
              text: tr('duty_away_how', one.reader),
              fields: [{key: 'reason', label: tr('reason')}],
              confirm: tr('duty_set_away'),
              run: (values) => now.send('set_away', {reader: one.reader, reason: values.reason}),
              done: () => `${tr('duty_set_away')} : ${one.reader}`
            }));
}

/**
 * @param {Desk} desk
 * @param {Json} site
 */
function openCentre(desk, site) {
  const known = desk.directory && desk.directory.sites.find((one) => one.id === site.id);
  const posts = known ? /** @type {Json} */ (known).posts : '?';
  /** @type {import('./confirm_dialog.js').Wanted[]} */
  const fields = [
    {
      key: 'closed_posts',
      label: tr('duty_closed_posts', posts),
      type: 'number',
      value: String(site.closed_posts)
    },
    {
      key: 'works',
      label: tr('duty_degraded'),
      value: site.degraded ? 'degraded' : 'normal',
      options: [['normal', tr('duty_works_normal')], ['degraded', tr('duty_works_degraded')]]
    },
    {key: 'reason', label: tr('reason')}
  ];
  openAsk(desk, (now) => ({
                  title: `${tr('duty_centre')} · ${placeName(site.site)}`,
                  text: tr('duty_centre_how'),
                  fields,
                  confirm: tr('duty_centre'),
                  run: (values) => now.send('set_site', {
                    site: site.site,
                    closed_posts: Number(values.closed_posts),
                    degraded: values.works === 'degraded',
                    reason: values.reason
                  }),
                  done: () => `${tr('duty_centre')} : ${placeName(site.site)}`
                }));
}

/**
 * How the vital ones stand: the first thing to be seen.
 * @param {Desk} desk
 */
export function vitals(desk) {
  const count = (/** @type {string[] | undefined} */ states) =>
      countOf(desk.room, {urgency: 'p0', states});
  const listed = desk.rows.filter((row) => row.urgency === 'p0' && row.state === 'READY');
  const oldest = Math.min(...listed.map((row) => Date.parse(row.ready_at)));
  const waiting = count(['READY']), offered = count(['OFFERED']);
  return {
    waiting,
    oldest: listed.length ? Math.max(0, desk.now - oldest) : -1,
    offered,
    others: count(undefined) - waiting - offered
  };
}
