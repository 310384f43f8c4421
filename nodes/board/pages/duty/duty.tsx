// The duty head's screen: waiting P0s and pending decisions first, then the waiting room, readers
// and roster. Site leads, support, observers and administrators see the same screen.

import './duty.css';

import {useEffect, useRef} from 'react';

import {useKeys} from '../common/keys';
import {addTexts, tr, trCount} from '../common/labels';
import {call, command} from '../common/link';
import {age} from '../common/time';
import type {Json} from '../common/types';
import {Button} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {CutNote} from '../exam/lists';
import {isLive, PendingList} from '../shell/outage';
import type {ScreenProps} from '../shell/sections';
import {useDecisionAlarm, useRings, type Notice} from './alerts';
import {Ask, type Values} from './confirm_dialog';
import {useDesk, type Desk} from './data';
import {Decisions} from './decisions';
import {openExam} from './exam_actions';
import {Guard, openGuard} from './handover';
import {openSheet} from './handover_sheet';
import {decisionsOf} from './pending_decisions';
import {Readers, Room, vitals} from './room';
import {Roster} from './roster';

addTexts({
  duty_vital_none: ['Aucun P0 sans lecteur', 'No P0 without a reader'],
  duty_vital_unknown: [
    'P0 : SITUATION INCONNUE, l’écran n’est plus à jour',
    'P0: STATE UNKNOWN, this screen is out of date',
  ],
  duty_vital_offered: ['{0} P0 proposés, pas encore acceptés', '{0} P0 offered, not accepted yet'],
  duty_vital_offered_one: ['{0} P0 proposé, pas encore accepté', '{0} P0 offered, not accepted yet'],
  duty_vital_others: ['P0 en cours : {0}', 'P0 in progress: {0}'],
  duty_vital_waits: ['{0} P0 SANS LECTEUR', '{0} P0 WITHOUT A READER'],
  duty_to_decide: ['{0} à décider', '{0} to decide'],
  duty_find: ['Chercher', 'Find'],
  duty_number: ['Numéro d’examen', 'Exam number'],
  duty_next: ['Décision suivante', 'Next decision'],
  duty_gone: ['LA GARDE N’EST PLUS À VOUS', 'YOU ARE NO LONGER THE DUTY HEAD'],
  duty_news: ['Vient d’arriver', 'Recent events'],
});

export function Duty({me, link}: ScreenProps) {
  const [drawDialog, open] = useDialogStack<Desk>();
  const {notices, tell, drop, isOwn} = useRings(link);
  const known = useDesk(link, me);
  const desk: Desk = Object.assign({}, known, {
    me,
    link,
    tell,
    open,
    send: (name: string, fields: Json) =>
      command(name, link.role, fields).then((answer) => {
        isOwn(String(answer.index));
        return answer;
      }),
  });
  const all = decisionsOf(desk);
  useDecisionAlarm(link, all);
  const had = useRef(false);
  useEffect(() => {
    if (had.current && desk.status && !desk.heads) tell(tr('duty_gone'));
    had.current = desk.heads;
  }, [desk.heads]);
  useKeys([
    {key: 'd', label: tr('duty_next'), run: nextDecision},
    {key: 'f', label: tr('duty_find'), run: () => openFind(desk)},
    {key: 'l', label: tr('duty_sheet'), run: () => openSheet(desk)},
    {key: 'g', label: tr('duty_guard'), run: () => openGuard(desk)},
  ]);
  if (!desk.isThere) return <PendingList link={link} />;
  return (
    <div className={isLive(link) ? 'duty' : 'duty is-stale'}>
      <First desk={desk} count={all.length} />
      <CutNote lists={desk.lists} />
      <div className="duty-columns">
        <div className="duty-first-column">
          <Decisions desk={desk} all={all} />
          <News desk={desk} notices={notices} drop={drop} />
          <Guard desk={desk} />
        </div>
        <div>
          <Room desk={desk} onSheet={() => openSheet(desk)} />
          <Roster desk={desk} />
        </div>
        <div>
          <Readers desk={desk} />
        </div>
      </div>
      {drawDialog(desk)}
    </div>
  );
}

/** The keyboard goes to the first button of the next decision, and round. */
function nextDecision() {
  const all = Array.from(document.querySelectorAll('.duty-decisions > ol > li')) as HTMLElement[];
  const at = all.findIndex((one) => one.contains(document.activeElement));
  const next = all[(at + 1) % all.length];
  const button = next && (next.querySelector('button') as HTMLElement | null);
  if (button) button.focus();
}

function openFind(desk: Desk) {
  desk.open((now) => (
    <Ask
      title={tr('duty_find')}
      fields={[{key: 'exam', label: tr('duty_number'), list: now.rows.map((row) => row.exam)}]}
      confirm={tr('duty_find')}
      onClose={() => now.open(null)}
      onConfirm={(values: Values) => {
        const number = values.exam.trim().toUpperCase();
        return call('exams/' + encodeURIComponent(number)).then(() => {
          now.open(null);
          openExam(now, number);
        });
      }}
    />
  ));
}

/** What somebody wants to know who was woken. */
function First({desk, count}: {desk: Desk; count: number}) {
  const now = vitals(desk);
  const isVital = now.waiting > 0;
  const headline = () => {
    if (isVital) return tr('duty_vital_waits', now.waiting);
    if (!isLive(desk.link)) return tr('duty_vital_unknown');
    return now.offered ? trCount('duty_vital_offered', now.offered) : tr('duty_vital_none');
  };
  return (
    <div className={'duty-first' + (isVital ? ' is-vital' : '')} data-region="vital">
      <b role={isVital ? 'alert' : 'status'}>{headline()}</b>
      {isVital && now.oldest >= 0 && <b className="number">{age(now.oldest)}</b>}
      {isVital && now.offered > 0 && <span>{trCount('duty_vital_offered', now.offered)}</span>}
      {now.others > 0 && <span>{tr('duty_vital_others', now.others)}</span>}
      <span className="duty-buttons">
        <Button label={tr('duty_to_decide', count)} hint="d" onClick={nextDecision} />
        <Button label={tr('duty_find')} hint="f" onClick={() => openFind(desk)} />
      </span>
    </div>
  );
}

/** What rang and is no decision, until it is put away. */
function News({desk, notices, drop}: {desk: Desk; notices: Notice[]; drop: (id: number) => void}) {
  return (
    <ul className="duty-news" aria-live="polite" aria-label={tr('duty_news')}>
      {notices.map((one) => (
        <li key={one.id} className={one.isDecision ? 'duty-heard' : ''}>
          <span className="number">{one.at}</span>
          <span>{one.text}</span>
          {!one.isDecision && one.exam && (
            <Button label={tr('duty_see')} onClick={() => openExam(desk, one.exam)} />
          )}
          {!one.isDecision && <Button label={tr('close')} onClick={() => drop(one.id)} />}
        </li>
      ))}
    </ul>
  );
}
