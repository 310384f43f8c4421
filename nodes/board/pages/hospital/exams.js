// Loads a hospital's exams with their details, and remembers which items the user has seen on this
// computer.

import {isFinished, useExamList} from '../common/exam_lists.js';
import {tr} from '../common/labels.js';
import {call, personalKey} from '../common/link.js';
import {patientName, useMessages} from '../common/ui.js';


/** @typedef {import('../common/types').Exam} Exam */
/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('../common/types').Report} Report */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {Exam} HospitalExam what only its details have is missing until they are there */

/** What brings an exam into a state, as its timeline calls it. */
/** @type {{[state: string]: string[]}} */
const beginnings = {
  REQUESTED: ['RequestSubmitted', 'InfoProvided', 'RegulationReleased'],
  IN_REGULATION: ['RegulationClaimed'],
  NEEDS_INFO: ['InfoRequested'],
  PROTOCOLLED: ['ProtocolAssigned'],
  ACQUIRING: ['AcquisitionStarted', 'ImagesWanted'],
  READY: ['ExamReady'],
  OFFERED: ['ExamReady'],
  READING: ['ReadAccepted'],
  PRELIMINARY: ['ReportPreliminary'],
  SUSPENDED: ['ReadSuspended'],
  HELD: ['ExamHeld'],
  VALIDATED: ['ReportValidated', 'ReportRevised'],
  DELIVERED: ['ReportValidated', 'ReportRevised'],
  REFUSED: ['ExamRefused', 'RequestRefusedByRule'],
  CANCELLED: ['ExamCancelled'],
};

/**
 * Since when it stands where it does.
 * @param {HospitalExam} exam
 * @returns {string} a moment
 */
export function since(exam) {
  const kinds = beginnings[exam.state] || [];
  const found = (exam.timeline || []).filter((one) => kinds.includes(one.event)).pop();
  return found ? found.at : exam.received_at;
}

/**
 * Why somebody did it, in words where it is a code.
 * @param {string | undefined} reason
 */
export function because(reason) { return reason === 'joined' ? tr('code_joined') : reason || ''; }

/**
 * Patient's name first: nobody knows an exam by its number.
 * @param {HospitalExam} exam
 */
export function nameOf(exam) { return patientName(exam.sealed) || exam.exam; }

/** @param {import('../common/types').Row} exam */
export function isSigned(exam) { return ['VALIDATED', 'DELIVERED', 'CLOSED'].includes(exam.state); }

/** @param {HospitalExam} exam */
export function isOver(exam) {
  return isSigned(exam) || ['REFUSED', 'CANCELLED'].includes(exam.state);
}

/**
 * Over for the guard, not for the patient: the hospital's day service reads it.
 * @param {HospitalExam} exam
 */
export function isGiven(exam) {
  const isHandedOver = (exam.timeline || []).some((one) => one.event === 'ExamHandedOver');
  return exam.state === 'CANCELLED' && (isHandedOver || !!exam.given_to);
}

/**
 * The question that its hospital has not answered; it may have gone on meanwhile.
 * @param {HospitalExam} exam
 */
export function questionOf(exam) {
  const asked = (exam.notes || []).filter((one) => one.event === 'InfoRequested');
  const last = asked[asked.length - 1];
  if (exam.state === 'NEEDS_INFO') return (last && last.text) || exam.reason || '?';
  const isOpen = !isOver(exam) && asked.length > (exam.answers || []).length;
  return isOpen ? last.text : '';
}

/**
 * Its reports that count, the newest first.
 * @param {HospitalExam} exam
 * @returns {Report[]}
 */
export function reportsOf(exam) {
  return (exam.reports || []).filter((one) => one.kind !== 'late').reverse();
}

/** @param {HospitalExam} exam */
export function isWithdrawn(exam) {
  const [last] = reportsOf(exam);
  return !!last && last.kind === 'withdrawal';
}

const atOnce = 4;
const pause = 500;  // between two looks at the same exam

/** Asks for exams one by one, a few at once, none twice while it is being asked for. */
class Details {
  /**
   * @param {string} role
   * @param {(exam: Exam) => void} tell
   */
  constructor(role, tell) {
    this.role = role;
    this.tell = tell;
    /** @type {Set<string>} */
    this.wanted = new Set();
    /** @type {Set<string>} */
    this.resting = new Set();
    this.asking = 0;
  }

  /**
   * Unless it is on its way.
   * @param {string} number
   */
  wantFirst(number) {
    if (!this.resting.has(number)) this.want(number);
  }

  /**
   * @param {string} number
   * @param {boolean} [isNews] it goes before the backlog of a long list
   */
  want(number, isNews) {
    this.wanted = isNews ? new Set([number, ...this.wanted]) : this.wanted.add(number);
    this.next();
  }

  next() {
    const number = Array.from(this.wanted).find((one) => !this.resting.has(one));
    if (!number || this.asking >= atOnce) return;
    this.wanted.delete(number);
    this.resting.add(number);
    this.asking += 1;
    const done = () => {
      this.asking -= 1;
      setTimeout(() => {
        this.resting.delete(number);
        this.next();
      }, pause);
      this.next();
    };
    call(`exams/${number}?role=${this.role}`)
        .then((json) => this.tell(/** @type {any} */ (json)))
        .then(done, done);
    this.next();
  }
}

/**
 * What readers ask of each other is theirs. A second reading is what the hospital asked for; a
 * replacement matters until its text has become the next version of the withdrawn report.
 * @param {Row} row
 */
function isOfHospital(row) {
  return !row.parent || row.purpose === 'second_opinion' ||
      (row.purpose === 'replacement' && !isFinished(row));
}

/** @param {Row} row */
const stamp = (row) =>
    JSON.stringify([row.state, row.urgency, row.flags, row.side, row.tasks.length]);

/** @param {Row} row */
const isPressing = (row) => row.flags.includes('critical') || row.tasks.length > 0 ||
    row.state === 'NEEDS_INFO' || (row.urgency === 'p0' && !isFinished(row));

/**
 * All exams of the hospital, as they are now.
 * @param {Link} link
 * @param {string} hospital
 * @returns {[HospitalExam[], import('../common/exam_lists.js').ExamList]} most urgent first, and
 *     their list
 */
export function useExams(link, hospital) {
  const [known, setKnown] = React.useState(/** @type {{[number: string]: Exam}} */ ({}));
  const details = React.useMemo(
      () => new Details(
          link.role, (exam) => setKnown((all) => Object.assign({}, all, {[exam.exam]: exam}))),
      [link]);
  const list = useExamList(link, hospital, (event) => !!event.exam);
  // A cut list keeps open exams first: it may lack a critical result or a withdrawal.
  const tasks = useExamList(link, list.isCut ? 'tasks' : '', (event) => !!event.exam);
  const rows = React.useMemo(() => {
    const listed = new Set(list.rows.map((row) => row.exam));
    return list.rows.concat(
        tasks.rows.filter((row) => row.establishment === hospital && !listed.has(row.exam)));
  }, [list, tasks]);
  React.useEffect(() => {
    // Details that lag behind their row are asked for again: a request may have failed.
    const isCurrent = (/** @type {Row} */ row) =>
        !!known[row.exam] && stamp(known[row.exam]) === stamp(row);
    const wanted = rows.filter((row) => isOfHospital(row) && !isCurrent(row));
    wanted.filter(isPressing).forEach((row) => details.want(row.exam, true));
    wanted.forEach((row) => details.wantFirst(row.exam));
  }, [rows]);
  useMessages(link, (message) => {
    if (message.op === 'view') Object.keys(known).forEach((number) => details.want(number));
    if (message.op !== 'events') return;
    for (const event of message.events)
      if (event.exam) details.want(event.exam, true);
  });
  const exams = React.useMemo(
      () =>
          rows.filter(isOfHospital)
              .map((row) => /** @type {HospitalExam} */ (Object.assign({}, row, known[row.exam]))),
      [rows, known]);
  return [exams, list];
}

const seenKey = 'vigie.hospital_seen';
const seenMost = 1000;

/**
 * Earlier releases kept one list for the computer, under the bare key.
 * @returns {string[]}
 */
function readSeen() {
  try {
    return JSON.parse(
        localStorage.getItem(personalKey(seenKey)) || localStorage.getItem(seenKey) || '[]');
  } catch (error) {
    return [];
  }
}

/**
 * What this person read or put away at this computer: numbers only, never a name.
 * @returns {[(what: string) => boolean, (...what: string[]) => void]}
 */
export function useSeen() {
  const [seen, setSeen] = React.useState(() => new Set(readSeen()));
  const see = (/** @type {string[]} */...what) => {
    const all = Array.from(new Set(readSeen().concat(what))).slice(-seenMost);
    localStorage.setItem(personalKey(seenKey), JSON.stringify(all));
    setSeen(new Set(all));
  };
  return [(what) => seen.has(what), see];
}
