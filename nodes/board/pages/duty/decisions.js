// What the duty head has to decide, most urgent first, each with the buttons that solve it.

import {ExamHead, Side} from '../common/exam.js';
import {kindText, PhonedResults, reportsInForce, ReportTexts, TaskReason} from '../common/exam_brief.js';
import {addTexts, placeName, tr} from '../common/labels.js';
import {age, Button, Dialog, h, moment, Trouble, Urgency, useAction, useExam} from '../common/ui.js';

import {deadline, isOfferedDuty, isRead} from './data.js';
import {openExam, openTask, ResendAll, StepButton} from './exam_actions.js';
import {openGuard} from './handover.js';
import {AskSome, Phone} from './reader_dialogs.js';
import {mayChange, openShift} from './roster.js';
import {Replacement} from './withdrawal.js';



/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('../common/types').Json} Json */

/** @typedef {import('../common/types').Report} Report */
/** @typedef {import('./data.js').Desk} Desk */
/** @typedef {import('./pending_decisions.js').Decision} Decision */

addTexts({
  duty_decisions: ['Décisions à prendre', 'Decisions to make'],
  duty_watched: ['Ce que le chef de garde décide', 'The duty head’s decisions'],
  duty_decisions_none: ['Rien à décider.', 'Nothing to decide.'],
  duty_more: ['{1} : encore {0}', '{1}: {0} more'],
  duty_may_lack: [
    'LISTE INCOMPLÈTE : il peut manquer des retards, des incidents ou des comptes rendus tardifs.',
    'INCOMPLETE LIST: delays, incidents or late reports may be missing.'
  ],
  duty_see: ['Voir', 'View'],
  duty_compare: ['Comparer les textes', 'Compare the texts'],
  duty_kind_p0: ['P0 SANS LECTEUR', 'P0 WITHOUT A READER'],
  duty_kind_unregulated: ['VITAL, PAS RÉGULÉ', 'LIFE-THREATENING, NOT REGULATED'],
  duty_kind_cancel: ['Annulation demandée', 'Cancellation requested'],
  duty_kind_nobody: ['Aucun lecteur possible', 'No eligible reader'],
  duty_kind_overdue: ['En retard', 'Overdue'],
  duty_kind_late_report: ['Compte rendu tardif', 'Late report'],
  duty_kind_task: ['À faire', 'To do'],
  duty_kind_centres: ['Centre hors service', 'Centre out of service'],
  duty_kind_deliveries: ['Compte rendu non remis', 'Report not delivered'],
  duty_kind_kept: ['Compte rendu gardé au centre', 'Report stored at its centre'],
  duty_kind_parked: ['Compte rendu sans examen', 'Report without an exam'],
  duty_kind_images: ['Images attendues', 'Images missing'],
  duty_kind_absent: ['N’est pas venu', 'Has not arrived'],
  duty_kind_understaffed: ['Pas assez de lecteurs', 'Too few readers'],
  duty_waits: ['attend depuis {0}', 'waiting for {0}'],
  duty_over: ['dépassé de {0}', 'overdue by {0}'],
  duty_read_by: ['en lecture par {0}', 'being read by {0}'],
  duty_notice_undelivered: [
    'Avis de refus ou d’annulation non remis', 'Notice of refusal or cancellation not delivered'
  ],
  duty_two_patients: ['Ce sont deux patients', 'Two different patients'],
  duty_owner: ['pour : {0}', 'for: {0}'],
  duty_task_late: ['EN RETARD', 'OVERDUE'],
  duty_since: ['depuis {0}', 'for {0}'],
  duty_draining:
      ['en cours de fermeture : ne reçoit plus d’examens', 'closing: it receives no new exams'],
  duty_few: ['{0} : {1} au tableau, il en faut {2}', '{0}: {1} on the roster, {2} are needed'],
  duty_expected: ['{0}, attendu à {1} depuis {2}', '{0}, expected at {1} since {2}'],
  duty_late_new: ['Arrivé en retard', 'Late report'],
  duty_in_force: ['En vigueur', 'Current report'],
  duty_no_text: ['{0} lit ; rien n’est encore rendu.', '{0} is reading; there is no report yet.'],
  duty_no_reader_text: ['Rien n’est rendu.', 'There is no report.'],
  duty_adopt: ['Adopter le tardif', 'Adopt the late report'],
  duty_adopt_how: [
    'Adopter : le texte tardif devient le compte rendu et part à l’hôpital ; {0} est libéré.',
    'Adopt: the late text becomes the report and goes to the hospital; {0} is released.'
  ],
  duty_keep_late: ['Le garder à côté', 'File it with the exam'],
  duty_keep_how: [
    'Garder à côté : rien ne change pour l’hôpital, le texte reste avec l’examen.',
    'File it: nothing changes for the hospital, and the text stays with the exam.'
  ],
  duty_is_final: [
    'Un compte rendu est déjà signé : le tardif peut seulement rester à côté.',
    'A report is already signed: the late one can only be filed with the exam.'
  ],
  duty_add_reader: ['Ajouter un renfort', 'Add a reader'],
  duty_replace: ['Remplacer', 'Replace'],
  duty_strike: ['Rayer', 'Remove'],
});

const vital = 1;      // of a rank: never folded
const shownEach = 3;  // of a kind, then a button shows the others
const shownExams = 2;
/** @type {{[task: string]: string}} The step that resolves a task. */
const remedies = {
  undelivered: 'resend',
  urgency_asked: 'urgency'
};

/** @param {{desk: Desk, all: Decision[]}} props */
export function Decisions({desk, all}) {
  const [opened, setOpened] = React.useState(/** @type {string[]} */ ([]));
  /** @type {{[kind: string]: number}} */
  const count = {};
  const shown = all.filter((one) => {
    const group = one.group || '';
    count[group] = (count[group] || 0) + 1;
    return one.rank <= vital || count[group] <= shownEach || opened.includes(group);
  });
  const folded = all.filter((one) => !shown.includes(one)).map((one) => one.group || '');
  const more = Array.from(new Set(folded));
  return h(
      'section', {className: 'panel duty-decisions', 'aria-labelledby': 'duty-decisions'},
      h('h2', {id: 'duty-decisions', tabIndex: -1},
        `${tr(desk.heads || desk.link.role === 'support' ? 'duty_decisions' : 'duty_watched')} ${
            all.length}`),
      desk.mayLackDecisions && h('p', {className: 'warn'}, tr('duty_may_lack')),
      all.length === 0 && h('p', {className: 'soft'}, tr('duty_decisions_none')),
      h('ol', null,
        ...shown.map(
            (one) =>
                h('li', {
                  key: one.id,
                  className: `duty-${one.kind} ${one.group}`,
                  'data-exam': one.row && one.row.exam
                },
                  h(DecisionCard, {desk, one})))),
      h('div', {className: 'actions'},
        ...more.map((kind) => h(Button, {
                      key: kind,
                      label: tr('duty_more', count[kind] - shownEach, tr(kind)),
                      onClick: () => setOpened(opened.concat(kind))
                    }))));
}

/** @param {{desk: Desk, one: Decision}} props */
function DecisionCard({desk, one}) {
  if (one.kind === 'duty') return h(Duty, {desk});
  if (one.kind === 'absent') return h(Absent, {desk, about: one.about || {}});
  if (one.row) return h(ExamCard, {desk, one, row: one.row});
  return h(Incident, {desk, one, about: one.about || {}});
}

/**
 * How long it has been like this, in words.
 * @param {Desk} desk
 * @param {Decision} one
 * @param {Row} row
 */
function howLong(desk, one, row) {
  const until = deadline(row, desk.directory);
  if (one.kind === 'overdue') return tr('duty_over', age(desk.now - until));
  if (isRead(row)) return tr('duty_read_by', row.reader);
  return tr('duty_waits', age(desk.now - one.since));
}

/**
 * @param {Desk} desk
 * @param {string} name
 */
function hospitalOf(desk, name) {
  return desk.directory && desk.directory.establishments.find((place) => place.name === name);
}

/** @param {{desk: Desk, one: Decision, row: Row}} props */
function ExamCard({desk, one, row}) {
  const task =
      one.kind === 'task' ? /** @type {import('../common/types').Task} */ (one.about) : null;
  const isNotice =
      !!task && task.task === 'undelivered' && ['REFUSED', 'CANCELLED'].includes(row.state);
  const title = isNotice ? tr('duty_notice_undelivered') :
      task               ? tr('task_' + task.task) :
                           tr('duty_kind_' + one.kind);
  const hospital = hospitalOf(desk, row.establishment);
  return h(
      React.Fragment, null,
      h('p', {className: 'duty-head'}, h(Urgency, {value: row.urgency}), h('b', null, title),
        h('span', null, placeName(row.establishment)), h(Side, {exam: row}),
        h('span', {className: 'soft'}, kindText(row), ' · ', tr('state_' + row.state), ' · ',
          task ? tr('duty_owner', tr('role_' + task.owner)) : howLong(desk, one, row)),
        task && task.overdue && h('span', {className: 'warn'}, tr('duty_task_late')),
        task && hospital && hospital.phone && h(Phone, {number: hospital.phone})),
      task && h(TaskReason, {link: desk.link, row, task: task.task}),
      task && task.task === 'new_report' && h(Replacement, {desk, row, task}),
      (one.kind === 'p0' || one.kind === 'nobody') && desk.heads &&
          h(AskSome, {desk, row, at: one.at || 0}),
      h('div', {className: 'actions'}, h(Solutions, {desk, one, row}),
        h(Button,
          {label: `${tr('duty_see')} ${row.exam}`, onClick: () => openExam(desk, row.exam)})));
}

/**
 * What usually solves it; the rest is with the exam.
 * @param {{desk: Desk, one: Decision, row: Row}} props
 */
function Solutions({desk, one, row}) {
  const step = (/** @type {string} */ name, /** @type {'main'} */ kind) =>
      h(StepButton, {desk, row, name, kind});
  if (one.kind === 'late_report' || one.group === 'task_settle_late') {
    return h(Button, {
      label: tr('duty_compare'),
      kind: 'main',
      onClick: () => desk.open((now) => h(LateDialog, {desk: now, number: row.exam}))
    });
  }
  if (one.kind === 'p0') return step('direct', /** @type {any} */ (undefined));
  if (one.kind === 'unregulated') return step('bypass', 'main');
  if (one.kind === 'cancel')
    return h(
        React.Fragment, null, step('refuse', 'main'), h(StepButton, {desk, row, name: 'grant'}));
  if (one.kind === 'nobody') return null;
  // What no regulator has taken cannot be given to a reader yet.
  if (one.kind !== 'task')
    return h(
        React.Fragment, null, step('direct', 'main'), h(StepButton, {desk, row, name: 'bypass'}));
  const task = /** @type {import('../common/types').Task} */ (one.about);
  if (task.task === 'hand_over')
    return h(React.Fragment, null, step('keep', 'main'), h(StepButton, {desk, row, name: 'give'}));
  if (task.task === 'new_report') return null;  // a new report closes it
  const isMine = desk.heads || task.owner === desk.link.role;
  const label = tr(task.task === 'identity' ? 'duty_two_patients' : 'duty_step_done');
  const remedy = remedies[task.task];
  return h(
      React.Fragment, null, remedy && step(remedy, 'main'),
      isMine &&
          h(Button,
            {label, kind: remedy ? 'plain' : 'main', onClick: () => openTask(desk, row, task)}));
}

/** @param {{desk: Desk, one: Decision, about: Json}} props */
function Incident({desk, one, about}) {
  const centre = desk.directory && desk.directory.sites.find((site) => site.name === about.site);
  const hospital = hospitalOf(desk, about.establishment);
  const phone = (centre && centre.phone) || (hospital && hospital.phone);
  const exams = /** @type {string[]} */ (about.exams || (about.exam ? [about.exam] : []));
  const isNotice = one.kind === 'deliveries' && !about.hasReport;

  const title = isNotice ? 'duty_notice_undelivered' :
      about.draining     ? 'duty_site' :
                           'duty_kind_' + one.kind;
  const facts = one.kind === 'understaffed' ?
      tr('duty_few', about.agreement, about.readers, about.readers_min) :
      [
        placeName(about.site), placeName(about.establishment), about.author,
        about.recipient && tr('delivery_' + about.state),
        about.since && tr('duty_since', age(desk.now - one.since)),
        about.service_problem && tr('service_' + about.service_problem),
        about.draining && tr('duty_draining')
      ].filter(Boolean)
          .join(' · ');
  return h(
      React.Fragment, null,
      h('p', {className: 'duty-head'}, about.urgency && h(Urgency, {value: about.urgency}),
        h('b', null, tr(title)), h('span', {className: 'soft'}, facts),
        phone && h(Phone, {number: phone})),
      h('div', {className: 'actions'}, one.kind === 'deliveries' && h(ResendAll, {desk, exams}),
        ...exams.slice(0, shownExams).map((exam) => h(Button, {
                                            key: exam,
                                            label: `${tr('duty_see')} ${exam}`,
                                            onClick: () => openExam(desk, exam)
                                          })),
        exams.length > shownExams && h('span', null, `+ ${exams.length - shownExams}`),
        one.kind === 'understaffed' && desk.heads &&
            h(Button, {label: tr('duty_add_reader'), onClick: () => openShift(desk, 'add')})));
}

/** @param {{desk: Desk}} props */
function Duty({desk}) {
  const whose = isOfferedDuty(desk) ? tr('duty_guard_offered_you', desk.duty.head) :
      desk.duty.head                ? tr('duty_guard_of', desk.duty.head) :
                                      tr('duty_guard_none');
  return h(
      React.Fragment, null, h('p', {className: 'duty-head'}, h('b', null, whose)),
      h('div', {className: 'actions'},
        h(Button,
          {label: tr('duty_take'), kind: 'main', hint: 'g', onClick: () => openGuard(desk)})));
}

/** @param {{desk: Desk, about: Json}} props */
function Absent({desk, about}) {
  const centre = desk.directory && desk.directory.sites.find((site) => site.name === about.site);
  const may = mayChange(desk, about);
  return h(
      React.Fragment, null,
      h('p', {className: 'duty-head'}, h('b', null, tr('duty_kind_absent')),
        h('span', null,
          tr('duty_expected', about.reader, placeName(about.site), moment(about.from))),
        centre && centre.phone && h(Phone, {number: centre.phone})),
      may &&
          h('div', {className: 'actions'}, h(Button, {
              label: tr('duty_replace'),
              kind: 'main',
              onClick: () => openShift(desk, 'replace', about)
            }),
            h(Button,
              {label: tr('duty_strike'), onClick: () => openShift(desk, 'strike', about)})));
}

// A late report, beside what is in force.

/** @param {{reports: Report[], title: string, otherwise: string}} props */
function Text({reports, title, otherwise}) {
  return h(
      'section', {'aria-label': title}, h('h3', null, title),
      reports.length === 0 && h('p', {className: 'soft'}, otherwise), h(ReportTexts, {reports}));
}

/** @param {{desk: Desk, number: string}} props */
function LateDialog({desk, number}) {
  const [exam, again] = useExam(desk.link, number);
  const [state, run] = useAction();
  // The text that was shown first is the one that is settled, whatever arrives meanwhile.
  const shown = React.useRef('');
  const unsettled = exam ? exam.reports.filter((one) => one.kind === 'late' && !one.settled) : [];
  if (!shown.current && unsettled.length) shown.current = unsettled[0].report;
  const late = unsettled.find((one) => one.report === shown.current);
  const close = () => desk.open(null);
  const settle = (/** @type {boolean} */ adopt) =>
      run(() => desk.send('settle_late', {exam: number, report: late ? late.report : '', adopt})
                    .then(() => {
                      desk.tell(`${number} : ${tr(adopt ? 'duty_adopt' : 'duty_keep_late')}`);
                      again();
                      close();
                    }));
  const mayAdopt = !!exam && isRead(exam);
  const actions = desk.heads && late &&
      h(React.Fragment, null, h(Button, {
                    label: tr('duty_keep_late'),
                    kind: mayAdopt ? 'plain' : 'main',
                    disabled: state.isBusy,
                    onClick: () => settle(false)
                  }),
        exam && !mayAdopt && h(StepButton, {desk, row: exam, name: 'read'}),
        mayAdopt && h(Button, {
          label: tr('duty_adopt'),
          kind: 'main',
          disabled: state.isBusy,
          onClick: () => settle(true)
        }));
  return h(
      Dialog, {
        title: `${tr('duty_kind_late_report')} · ${number}`,
        exam: number,
        isWide: true,
        onClose: close,
        actions
      },
      exam && h(ExamHead, {exam}), exam && h(PhonedResults, {exam}),
      exam &&
          h('div', {className: 'duty-beside'},
            h(Text,
              {reports: late ? [late] : [], title: tr('duty_late_new'), otherwise: tr('nothing')}),
            h(Text, {
              reports: reportsInForce(exam),
              title: tr('duty_in_force'),
              otherwise: exam.reader ? tr('duty_no_text', exam.reader) : tr('duty_no_reader_text')
            })),
      exam && desk.heads &&
          h('p', null, tr(mayAdopt ? 'duty_adopt_how' : 'duty_is_final', exam.reader), ' ',
            tr('duty_keep_how')),
      h(Trouble, {text: state.text}));
}
