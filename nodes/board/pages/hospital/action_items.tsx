// The items that need action at the hospital: critical results, questions, refusals, cancellations
// and new reports. They stand at the top of its screen.

import {createElement, useRef, type ReactNode} from 'react';

import {addTexts, tr, trCount} from '../common/labels';
import {command, type Link} from '../common/link';
import {patientAge, procedureText} from '../common/patient';
import {clock} from '../common/time';
import type {Report} from '../common/types';
import {Button, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft} from '../drafts/drafts';
import {kindText} from '../exam/brief';
import {Urgency} from '../exam/context';
import {criticalCode, Side} from '../exam/facts';
import {
  because,
  isGiven,
  isSigned,
  isWithdrawn,
  nameOf,
  questionOf,
  reportsOf,
  since,
  type HospitalExam,
} from './exams';
import {Critical, NewText, Withdrawn} from './results';

export type NeedKind =
  'critical' | 'withdrawn' | 'question' | 'refused' | 'cancelled' | 'replaced' | 'second' | 'report';

/**
 * key: of having been seen; isNoted: a withdrawal was noted, or a question answered; replacement: of a
 *   withdrawal
 */
export type Need = {
  kind: NeedKind;
  key: string;
  exam: HospitalExam;
  isNoted?: boolean;
  replacement?: HospitalExam;
};

addTexts({
  hospital_need_critical: ['RÉSULTAT CRITIQUE', 'CRITICAL RESULT'],
  hospital_need_withdrawn: ['COMPTE RENDU RETIRÉ', 'REPORT WITHDRAWN'],
  hospital_need_replaced: ['COMPTE RENDU MODIFIÉ', 'REPORT CHANGED'],
  hospital_need_second: ['Réponse à la seconde lecture', 'Result of the second reading'],
  hospital_need_question: ['LE RÉGULATEUR DEMANDE', 'QUESTION FROM THE REGULATOR'],
  hospital_need_refused: ['EXAMEN REFUSÉ', 'EXAM REFUSED'],
  hospital_need_cancelled: ['EXAMEN ANNULÉ', 'EXAM CANCELLED'],
  hospital_need_report: ['Comptes rendus arrivés', 'New reports'],
  hospital_refused_ultrasound: [
    'Une échographie ne se lit pas à distance. À adresser à :',
    'An ultrasound cannot be read remotely. Refer the patient to:',
  ],
  hospital_need_given: ['Lu par votre service de jour', 'Read by your day service'],
  hospital_answer: ['Votre réponse', 'Your answer'],
  hospital_answer_send: ['Répondre', 'Answer'],
  hospital_answer_how: ['L’examen attend cette réponse.', 'The exam is waiting for this answer.'],
  hospital_answered: ['Cette question n’attend plus de réponse.', 'This question no longer needs an answer.'],
  hospital_put_away: ['Vu', 'Dismiss'],
  hospital_whole: ['Tout l’examen', 'Full record'],
  hospital_need_more: ['et {0} autres, plus bas', 'and {0} more, below'],
  hospital_need_more_one: ['et un autre, plus bas', 'and one more, below'],
  hospital_all_seen: ['Tout marquer comme lu', 'Mark all as read'],
  hospital_call: ['Une question ? La garde : {0}', 'Questions? On-call service: {0}'],
});

const ends: {[state: string]: NeedKind} = {REFUSED: 'refused', CANCELLED: 'cancelled'};

/**
 * What an exam wants of its hospital now.
 * @param me who cancelled knows that
 */
function needOf(exam: HospitalExam, isSeen: (what: string) => boolean, me: string): Need | null {
  if (!exam.timeline) return null; // its details are on their way
  const need = (kind: NeedKind, about: string) => ({kind, key: `${exam.exam} ${kind} ${about}`, exam});
  const last = reportsOf(exam)[0];
  if (isWithdrawn(exam)) {
    const withdrawn = need('withdrawn', last.report);
    return Object.assign(withdrawn, {isNoted: isSeen(withdrawn.key)});
  }
  if (exam.flags.includes('critical')) return need('critical', last ? last.report : '');
  const question = questionOf(exam);
  if (question) return need('question', String((exam.answers || []).length));
  const isOwnDoing = exam.timeline.some((one) => one.event === 'ExamCancelled' && one.by === me);
  const end = isOwnDoing ? undefined : ends[exam.state];
  const found = end
    ? need(end, since(exam))
    : last && hasNews(exam, last)
      ? Object.assign(need('report', last.report), {kind: newsOf(exam, last)})
      : null;
  return found && !isSeen(found.key) ? found : null;
}

function hasNews(exam: HospitalExam, last: Report) {
  return isSigned(exam) || last.kind === 'preliminary';
}

/** A text that changes what the hospital has read is no ordinary arrival. */
function newsOf(exam: HospitalExam, last: Report): NeedKind {
  if (exam.parent) return 'second';
  return last.kind === 'correction' ? 'replaced' : 'report';
}

const order: NeedKind[] = [
  'critical',
  'withdrawn',
  'question',
  'replaced',
  'refused',
  'cancelled',
  'second',
  'report',
];

/** The most pressing first. */
export function needsOf(exams: HospitalExam[], isSeen: (what: string) => boolean, me: string): Need[] {
  const all = exams.map((exam) => needOf(exam, isSeen, me)).filter(Boolean) as Need[];
  for (const need of all.filter((one) => one.kind === 'withdrawn')) {
    need.replacement = exams.find((one) => one.parent === need.exam.exam && one.purpose === 'replacement');
  }
  return all.sort(
    (a, b) => order.indexOf(a.kind) - order.indexOf(b.kind) || since(b.exam).localeCompare(since(a.exam)),
  );
}

/** Texts with the phone numbers in them to be called. */
export function WithPhones({text}: {text: string}) {
  const parts = text.split(/(\+?\d[\d .]{8,}\d)/);
  return (
    <>
      {parts.map((part, i) =>
        i % 2 ? (
          <a key={i} className="number" href={'tel:' + part.replace(/[^+\d]/g, '')}>
            {part}
          </a>
        ) : (
          part
        ),
      )}
    </>
  );
}

/** What is examined, as its hospital calls it. */
export function whatOf(exam: HospitalExam) {
  const text = procedureText(exam.procedure) || kindText(exam);
  if (!exam.parent) return text;
  return `${tr(exam.purpose === 'replacement' ? 'hospital_replacement' : 'hospital_second')} · ${text}`;
}

/** Whose it is, in a line: name, age, examination. */
export function Who({exam}: {exam: HospitalExam}) {
  return (
    <span className="hospital-who">
      <b>{nameOf(exam)}</b>{' '}
      <span className="soft">{[patientAge(exam.sealed), whatOf(exam)].filter(Boolean).join(' · ')}</span>{' '}
      <Side exam={exam} />
    </span>
  );
}

function Question({
  link,
  exam,
  onSeen,
  children,
}: {
  link: Link;
  exam: HospitalExam;
  onSeen?: () => void;
  children?: ReactNode;
}) {
  const draft = useDraft(exam.exam, 'answer_' + (exam.answers || []).length, '');
  const {value: text, set: setText} = draft;
  const [state, run] = useAction();
  const send = (event: any) => {
    event.preventDefault();
    if (!text.trim() || state.isBusy) return;
    const field = event.currentTarget.querySelector('input');
    run(async () => {
      await command('provide_info', link.role, {exam: exam.exam, text: text.trim()});
      field.blur();
      draft.clear();
    });
  };
  return (
    <form onSubmit={send}>
      <p className="hospital-question">{questionOf(exam)}</p>
      <Field
        label={tr('hospital_answer')}
        value={text}
        onChange={setText}
        purpose="answer"
        hint={
          !onSeen ? tr('hospital_answered') : exam.state === 'NEEDS_INFO' ? tr('hospital_answer_how') : ''
        }
      />
      <div className="actions">
        <button type="submit" className="button main" disabled={!text.trim() || state.isBusy}>
          {tr('hospital_answer_send')}
        </button>
        {children}
      </div>
      <DraftStatus draft={draft} />
      <Trouble text={state.text} />
    </form>
  );
}

/** Why it will not be made or read here, and where to go instead. */
function Ended({
  exam,
  phone,
  onSeen,
  children,
}: {
  exam: HospitalExam;
  phone: string;
  onSeen: () => void;
  children?: ReactNode;
}) {
  const reason = because(exam.reason);
  return (
    <>
      {exam.modality === 'US' && <p>{tr('hospital_refused_ultrasound')}</p>}
      <p className="hospital-question">
        <WithPhones text={reason} />
      </p>
      {exam.given_to && exam.given_to !== reason && <p>{exam.given_to}</p>}
      {phone && !reason.includes(phone) && (
        <p>
          <WithPhones text={tr('hospital_call', phone)} />
        </p>
      )}
      <div className="actions">
        <Button label={tr('hospital_put_away')} onClick={onSeen} />
        {children}
      </div>
    </>
  );
}

const bodies: {[kind: string]: any} = {
  critical: Critical,
  withdrawn: Withdrawn,
  question: Question,
  refused: Ended,
  cancelled: Ended,
  replaced: NewText,
  second: NewText,
};

/** @param props phone: the guard's */
function NeedCard({
  link,
  need,
  phone,
  onSeen,
  onOpen,
}: {
  link: Link;
  need: Need;
  phone: string;
  onSeen: (key: string) => void;
  onOpen: () => void;
}) {
  const {exam, kind} = need;
  const open = <Button label={tr('hospital_whole')} onClick={onOpen} />;
  const last = reportsOf(exam)[0];
  const onRead = () => onSeen(last ? `${exam.exam} report ${last.report}` : need.key);
  const isNamed = kind === 'critical' && exam.critical && exam.critical !== criticalCode;
  const code = isNamed ? ' · ' + exam.critical : '';
  return (
    <article className={'panel hospital-need ' + kind} data-exam={exam.exam} data-region={kind}>
      <header>
        <h2>{tr('hospital_need_' + (isGiven(exam) ? 'given' : kind)) + code}</h2>
        <Urgency value={exam.urgency} />
        <span className="soft">{clock(since(exam))}</span>
        <Who exam={exam} />
      </header>
      {createElement(
        bodies[kind],
        {
          link,
          exam,
          phone,
          onRead,
          replacement: need.replacement,
          onSeen: need.isNoted ? undefined : () => onSeen(need.key),
        },
        open,
      )}
    </article>
  );
}

const newMost = 5;

/** Reports that nobody has opened here, a row each. */
function NewReports({
  needs,
  onOpen,
  onSeen,
}: {
  needs: Need[];
  onOpen: (need: Need) => void;
  onSeen: (...keys: string[]) => void;
}) {
  const more = needs.length - newMost;
  return (
    <section className="panel hospital-need report">
      <header>
        <h2>{`${tr('hospital_need_report')} · ${needs.length}`}</h2>
      </header>
      <ul className="hospital-list">
        {needs.slice(0, newMost).map((need) => (
          <li key={need.key} data-exam={need.exam.exam}>
            <button type="button" className="hospital-row" onClick={() => onOpen(need)}>
              <Who exam={need.exam} />
              <span className="soft">{clock(since(need.exam))}</span>
            </button>
          </li>
        ))}
      </ul>
      {more > 0 && <p className="soft">{trCount('hospital_need_more', more)}</p>}
      {needs.length > 1 && (
        <div className="actions">
          <Button label={tr('hospital_all_seen')} onClick={() => onSeen(...needs.map((need) => need.key))} />
        </div>
      )}
    </section>
  );
}

/** A question that another user answers stays on screen while its field has the focus. */
function useKeptWhileTyping(needs: Need[]) {
  const shown = useRef<Need[]>([]);
  const card =
    document.activeElement && document.activeElement.closest('[data-region=question]:has(input:focus)');
  const at = shown.current.findIndex(
    (one) => one.kind === 'question' && !!card && one.exam.exam === card.getAttribute('data-exam'),
  );
  const typed = (document.activeElement as HTMLInputElement).value && shown.current[at];
  shown.current = needs.slice();
  if (typed && !needs.some((one) => one.key === typed.key))
    shown.current.splice(at, 0, Object.assign({}, typed, {isNoted: true}));
  return shown.current;
}

export function Needs({
  link,
  needs,
  phone,
  onSeen,
  onOpen,
}: {
  link: Link;
  needs: Need[];
  phone: string;
  onSeen: (...keys: string[]) => void;
  onOpen: (need: Need) => void;
}) {
  const reports = needs.filter((need) => need.kind === 'report');
  const others = useKeptWhileTyping(needs.filter((need) => need.kind !== 'report'));
  return (
    <div className="hospital-needs">
      {others.map((need) => (
        <NeedCard
          key={need.key}
          link={link}
          need={need}
          phone={phone}
          onSeen={onSeen}
          onOpen={() => onOpen(need)}
        />
      ))}
      {reports.length > 0 && <NewReports key="reports" needs={reports} onOpen={onOpen} onSeen={onSeen} />}
    </div>
  );
}
