// The requester's screen: items that need action, exams in progress and reports. The technologist's
// screen is in technologist.js.

import './hospital.css';

import {createElement, useEffect, useState} from 'react';

import {useKeys} from '../common/keys';
import {addTexts, tr, trCount} from '../common/labels';
import type {Link} from '../common/link';
import {useTicks} from '../common/queries';
import {age, clock, moment} from '../common/time';
import {Button} from '../design/controls';
import {Urgency} from '../exam/context';
import {countUnfinished, CutNote, type ExamList} from '../exam/lists';
import {PendingList} from '../shell/outage';
import type {ScreenProps} from '../shell/sections';
import {Needs, needsOf, Who, type Need} from './action_items';
import {OpenExam, useShownExam} from './actions';
import {Top, useRinging, useTold, type Alarm} from './alarm';
import {
  isOver,
  isSigned,
  isWithdrawn,
  nameOf,
  reportsOf,
  since,
  useExams,
  useSeen,
  type HospitalExam,
} from './exams';
import {formOf, type Form} from './form';
import {RequestForm, useRequestDraft} from './request';
import {SecondQuestion} from './results';
import {Making} from './technologist';
import {UrgencyAnswer, useGuardPhone} from './urgency';

addTexts({
  hospital_under_way: ['Examens en cours', 'Exams in progress'],
  hospital_none_under_way: [
    'Aucun examen en cours. N pour en demander un.',
    'No exam in progress. Press N to request one.',
  ],
  hospital_reports: ['Comptes rendus', 'Reports'],
  hospital_no_reports: ['Les comptes rendus arriveront ici.', 'Reports will appear here.'],
  hospital_since: ['depuis {0}', 'for {0}'],
  hospital_until: ['compte rendu attendu avant {0}', 'report expected before {0}'],
  hospital_late: ['attendu à {0}, en retard', 'expected at {0}, overdue'],
  hospital_unread: ['NON LU', 'UNREAD'],
  hospital_version: ['{0} versions', '{0} versions'],
  hospital_find: ['Chercher un patient', 'Find a patient'],
  hospital_more: ['Montrer les {0} autres', 'Show {0} more'],
  hospital_more_one: ['Montrer le dernier', 'Show {0} more'],
  hospital_draft: ['Brouillon non envoyé : {0}', 'Draft not sent: {0}'],
  hospital_go: ['Aller à ce qui vous attend', 'Go to the next action'],
  hospital_call_to_add: [
    '{0} : la demande est venue d’ailleurs. Complétez-la là-bas, ou appelez la garde : {1}',
    '{0}: the request was sent from another system. Amend it there, or call the on-call service: {1}',
  ],
});

export function Hospital({me, link}: ScreenProps) {
  return createElement(link.role === 'technologist' ? Making : Asking, {me, link});
}

function Asking({me, link}: ScreenProps) {
  const [exams, list] = useExams(link, me.establishment);
  const [isSeen, see] = useSeen();
  const [shown, setShown] = useShownExam(exams);
  const [told, setTold] = useTold();
  const [asking, setAsking] = useRequestForm();
  const phone = useGuardPhone(me.site);
  const [openedAt] = useState(link.now());
  const needs = needsOf(exams, isSeen, me.name);
  const [ringing, hear] = useRinging(needs.flatMap((need) => alarmsOf(need, openedAt)));
  const ask = () => setAsking(asking || {});
  useKeys([
    {key: 'n', label: tr('hospital_new'), run: ask},
    {key: 'a', label: tr('hospital_go'), run: goToNeed},
    {key: 's', label: tr('hospital_heard'), run: hear},
  ]);
  // The report that is on screen when the details are there counts as read; a later one does not.
  useEffect(() => {
    const [last] = shown ? reportsOf(shown) : [];
    if (shown && last) see(`${shown.exam} report ${last.report}`);
  }, [shown && shown.timeline && shown.exam]);
  const add = (exam: HospitalExam) => {
    const known = formOf(exam);
    setShown(null);
    return known ? setAsking({known}) : setTold(tr('hospital_call_to_add', nameOf(exam), phone));
  };
  return (
    <>
      <Top ringing={ringing} onHeard={hear} told={told} />
      <Needs
        link={link}
        needs={needs}
        phone={phone}
        onSeen={see}
        onOpen={(need: Need) => setShown(need.exam)}
      />
      {!asking && <AskButton onClick={ask} />}
      {asking && (
        <RequestForm
          key={asking.known ? asking.known.exam : ''}
          hospital={me.establishment}
          exams={exams}
          known={asking.known}
          onSent={(text: string) => {
            setTold(text);
            setAsking(null);
          }}
          onClose={() => setAsking(null)}
        />
      )}
      <CutNote lists={[list]} />
      {!list.isLoaded ? (
        <PendingList link={link} />
      ) : (
        <div className={exams.length > 0 ? 'hospital-columns' : ''}>
          <UnderWay link={link} exams={exams} list={list} phone={phone} onOpen={setShown} />
          <Read exams={exams} isSeen={isSeen} onOpen={setShown} />
        </div>
      )}
      {shown && (
        <OpenExam
          key={shown.exam}
          link={link}
          exam={shown}
          phone={phone}
          onTell={setTold}
          onClose={() => setShown(null)}
          onAdd={isOver(shown) || shown.parent ? undefined : () => add(shown)}
        />
      )}
    </>
  );
}

function goToNeed() {
  const first = document.querySelector('.hospital-need input, .hospital-need button') as HTMLElement | null;
  if (first) first.focus();
}

/** known: the request to complete */
export type OpenForm = {known?: Form};

/** Which form is open. A page that is loaded again opens the request that was being written. */
function useRequestForm(): [OpenForm | null, (form: OpenForm | null) => void] {
  const [asking, setAsking] = useState<OpenForm | null>(null);
  const draft = useRequestDraft();
  useEffect(() => {
    const isIdle = document.activeElement === document.body;
    if (draft.isLoaded && draft.value.id && isIdle) setAsking((before) => before || {});
  }, [draft.isLoaded]);
  return [asking, setAsking];
}

function AskButton({onClick}: {onClick: () => void}) {
  const {value} = useRequestDraft();
  return (
    <div className="actions hospital-ask">
      <button type="button" className="button main big" onClick={onClick}>
        {tr('hospital_new')}
        <kbd aria-hidden>N</kbd>
      </button>
      {value.id && <p className="warn">{tr('hospital_draft', value.name || tr('unknown'))}</p>}
    </div>
  );
}

/** @param openedAt reports from before the page was opened do not chime */
function alarmsOf({kind, key, exam, isNoted}: Need, openedAt: number): Alarm[] {
  const isOnce = exam.alert === 'chime';
  const isArrival = kind === 'report' || kind === 'second';
  if (isNoted || (isArrival && Date.parse(since(exam)) < openedAt)) return [];
  const isVital = exam.alert === 'alarm';
  return [{key, title: tr('hospital_need_' + kind), patient: nameOf(exam), isVital, isOnce}];
}

/** Where each exam stands, the most urgent first. */
function UnderWay({
  link,
  exams,
  list,
  phone,
  onOpen,
}: {
  link: Link;
  exams: HospitalExam[];
  list: ExamList;
  phone: string;
  onOpen: (exam: HospitalExam) => void;
}) {
  useTicks(10000);
  const open = exams.filter((exam) => !isOver(exam));
  return (
    <section className="panel">
      <h2>{`${tr('hospital_under_way')} · ${list.isCut ? countUnfinished(list) : open.length}`}</h2>
      {open.length === 0 && <p className="empty">{tr('hospital_none_under_way')}</p>}
      <ul className="hospital-list">
        {open.map((exam) => (
          <li key={exam.exam} data-exam={exam.exam}>
            <Stand link={link} exam={exam} phone={phone} onOpen={onOpen} />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** When its report should be there. */
function Expected({exam, now}: {exam: HospitalExam; now: number}) {
  if (!exam.deadline_at) return null;
  const isLate = Date.parse(exam.deadline_at) < now;
  return (
    <span className={isLate ? 'warn' : 'soft'}>
      {' · ' + tr(isLate ? 'hospital_late' : 'hospital_until', clock(exam.deadline_at))}
    </span>
  );
}

function Stand({
  link,
  exam,
  phone,
  onOpen,
}: {
  link: Link;
  exam: HospitalExam;
  phone: string;
  onOpen: (exam: HospitalExam) => void;
}) {
  const what = tr('progress_' + exam.state);
  const who = exam.state === 'READING' && exam.reader ? ` (${exam.reader})` : '';
  return (
    <button type="button" className="hospital-row" onClick={() => onOpen(exam)}>
      <Who exam={exam} />
      <Urgency value={exam.urgency} />
      <span className="hospital-stand">
        {what + who + ' '}
        <span className="soft">{tr('hospital_since', age(link.now() - Date.parse(since(exam))))}</span>
        <Expected exam={exam} now={link.now()} />
      </span>
      <UrgencyAnswer exam={exam} phone={phone} />
      <SecondQuestion exam={exam} />
    </button>
  );
}

const shownFirst = 20;

/** What was read, the newest first. */
function Read({
  exams,
  isSeen,
  onOpen,
}: {
  exams: HospitalExam[];
  isSeen: (what: string) => boolean;
  onOpen: (exam: HospitalExam) => void;
}) {
  const [sought, setSought] = useState('');
  const [isWhole, setIsWhole] = useState(false);
  const plain = (text: string) =>
    text
      .normalize('NFD')
      .replace(/[\u0300-\u036f]/g, '')
      .toLowerCase();
  const fits = (exam: HospitalExam) => plain(`${nameOf(exam)} ${exam.exam}`).includes(plain(sought.trim()));
  const all = exams
    .filter((exam) => isSigned(exam) && fits(exam))
    .sort((a, b) => since(b).localeCompare(since(a)));
  const some = isWhole ? all : all.slice(0, shownFirst);
  return (
    <section className="panel">
      <h2>{`${tr('hospital_reports')} · ${all.length}`}</h2>
      {(all.length > 8 || sought) && (
        <input
          type="search"
          className="hospital-find"
          aria-label={tr('hospital_find')}
          placeholder={tr('hospital_find')}
          value={sought}
          onChange={(event: any) => setSought(event.target.value)}
        />
      )}
      {all.length === 0 && <p className="empty">{tr('hospital_no_reports')}</p>}
      <ul className="hospital-list">
        {some.map((exam) => (
          <li key={exam.exam} data-exam={exam.exam}>
            <ReadRow exam={exam} isSeen={isSeen} onOpen={onOpen} />
          </li>
        ))}
      </ul>
      {all.length > some.length && (
        <Button label={trCount('hospital_more', all.length - some.length)} onClick={() => setIsWhole(true)} />
      )}
    </section>
  );
}

function ReadRow({
  exam,
  isSeen,
  onOpen,
}: {
  exam: HospitalExam;
  isSeen: (what: string) => boolean;
  onOpen: (exam: HospitalExam) => void;
}) {
  const reports = reportsOf(exam);
  const last = reports[0];
  const isNew = !!last && !isSeen(`${exam.exam} report ${last.report}`);
  const kind = last && last.kind !== 'final' ? ' · ' + tr('report_' + last.kind) : '';
  return (
    <button type="button" className="hospital-row" onClick={() => onOpen(exam)}>
      <Who exam={exam} />
      {isWithdrawn(exam) ? (
        <b className="bad">{tr('report_withdrawal')}</b>
      ) : (
        isNew && <b className="warn">{tr('hospital_unread')}</b>
      )}
      <span className="hospital-stand soft">
        {moment(since(exam)) + kind}
        {last && ` · ${last.author}`}
        {reports.length > 1 && ' · ' + tr('hospital_version', reports.length)}
      </span>
      <SecondQuestion exam={exam} />
    </button>
  );
}
