// The duty head's screen: waiting P0s and pending decisions first, then the waiting room, readers
// and roster. Site leads, support, observers and administrators see the same screen.

import './duty.css';

import {useEffect, useRef} from 'react';

import {ForecastPanel} from '../capacity/forecast';
import {navigate} from '../common/address';
import {useKeys} from '../common/keys';
import {addTexts, tr, trCount} from '../common/labels';
import {command} from '../common/link';
import type {ScreenProps} from '../common/screen';
import {durationText} from '../common/time';
import {Button} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {Icon} from '../design/icons';
import {announce, Notices, useNotices} from '../design/notices';
import {CutNote} from '../exam/lists';
import {worksAlone} from '../local/mode';
import {searchHref} from '../search/filters';
import {PendingList} from '../shell/outage';
import {joined} from '../worklist/text';
import {useDecisionAlarm, useEventAlerts} from './alerts';
import {Centres} from './centres';
import {useDutyData} from './data';
import {Decisions, DeferredAlerts, focusNextDecision} from './decisions';
import {noticesOf} from './event_text';
import {DutyHolder, openHandover} from './handover';
import {openSheet} from './handover_sheet';
import {decisionsOf, headlineOf, type Decision} from './pending_decisions';
import {OpenExamsPanel, UrgencyTiles} from './room';
import {RosterPanel} from './roster';
import {lateExams, lateRequests, vitalsOf} from './situation';
import {shareView, type DutyView, type ViewProps} from './view';

const texts = addTexts({
  duty_vital_none: ['Aucun P0 sans lecteur', 'No P0 without a reader'],
  duty_vital_unknown: [
    'P0 : SITUATION INCONNUE, l’écran n’est plus à jour',
    'P0: STATE UNKNOWN, this screen is out of date',
  ],
  duty_vital_offered: ['{0} P0 proposés, pas encore acceptés', '{0} P0 offered, not accepted yet'],
  duty_vital_offered_one: ['{0} P0 proposé, pas encore accepté', '{0} P0 offered, not accepted yet'],
  duty_vital_late: ['P0 en retard : {0}', 'P0 overdue: {0}'],
  duty_vital_others: ['P0 en cours : {0}', 'P0 in progress: {0}'],
  duty_vital_waits: ['{0} P0 SANS LECTEUR', '{0} P0 WITHOUT A READER'],
  duty_to_decide: ['{0} à décider', '{0} to decide'],
  duty_find: ['Rechercher un examen', 'Search for an exam'],
  duty_next: ['Décision suivante', 'Next decision'],
  duty_gone: ['LA GARDE N’EST PLUS À VOUS', 'YOU ARE NO LONGER THE DUTY HEAD'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export function Duty({me, link}: ScreenProps) {
  const [renderDialog, open] = useDialogStack<DutyView>();
  const {spoken, markOwn} = useEventAlerts(link);
  const {situation, lists, mayLackDecisions, hasArrived} = useDutyData(link, me);
  const askedAt = useRef(new Map<string, number>()).current;
  const view: DutyView | null = situation && {
    ...situation,
    link,
    askedAt,
    open,
    confirm: (text) => announce({key: 'confirmation', text, tone: 'good'}),
    send: async (name, fields) => {
      const answer = await command(name, link.role, fields);
      markOwn(String(answer.index));
      return answer;
    },
  };
  useEffect(() => shareView(view));
  useEffect(() => () => shareView(null), []);
  const decisions = situation ? decisionsOf(situation) : [];
  useDecisionAlarm(link, decisions, situation?.exams ?? []);
  useNotices(noticesOf(lists.flatMap((one) => one.rows)));
  useLossNotice(situation ? String(situation.duty.head_id) === me.person && situation.heads : undefined);
  useKeys([
    {key: 'd', label: tr('duty_next'), run: focusNextDecision},
    {key: 'f', label: tr('duty_find'), run: () => navigate(searchHref({}))},
    {key: 'l', label: tr('duty_sheet'), run: () => view && openSheet(view)},
    {key: 'g', label: tr('duty_guard'), run: () => view && openHandover(view)},
  ]);
  if (!view) return <PendingList link={link} />;
  return (
    <div className="duty">
      <VitalBar view={view} decisions={decisions} />
      <CutNote lists={lists} />
      <UrgencyTiles view={view} />
      <div className="duty-columns">
        <div className="duty-work">
          <div>
            {hasArrived.decisions || decisions.length > 0 ? (
              <Decisions view={view} all={decisions} mayLackSome={mayLackDecisions} />
            ) : (
              <PendingList link={link} />
            )}
            <DeferredAlerts view={view} />
            <Notices />
          </div>
          <OpenExamsPanel view={view} />
        </div>
        <div className="duty-staff">
          {!worksAlone(link.state) && <DutyHolder view={view} />}
          {!worksAlone(link.state) && <ForecastPanel link={link} />}
          <Centres view={view} hasReaders={hasArrived.readers} />
          {hasArrived.roster && <RosterPanel view={view} />}
        </div>
      </div>
      <p className="visually-hidden" aria-live="polite">
        {spoken}
      </p>
      {renderDialog(view)}
    </div>
  );
}

/** @param heads undefined: not known yet */
function useLossNotice(heads: boolean | undefined) {
  const hasHeaded = useRef(false);
  hasHeaded.current ||= !!heads;
  useNotices(
    hasHeaded.current && heads === false ? [{key: 'duty', text: tr('duty_gone'), tone: 'warn'}] : [],
  );
}

/** The first thing that a duty head who was woken needs to know. */
function VitalBar({view, decisions}: ViewProps & {decisions: Decision[]}) {
  const {waiting, oldestMs, offered, others} = vitalsOf(view);
  const offeredText = offered > 0 && trCount('duty_vital_offered', offered);
  const isVital = waiting > 0;
  const calmText = view.isLive
    ? offeredText || tr(worksAlone(view.link.state) ? 'local_vital_none' : 'duty_vital_none')
    : tr('duty_vital_unknown');
  const unregulated = lateRequests(view).length;
  const late = lateExams(view, 'p0').length;
  const headline = headlineOf(decisions);
  const lateText = view.isLive && joined(headline && tr(headline), late > 0 && tr('duty_vital_late', late));
  const unregulatedText =
    unregulated > 0 && tr('duty_unregulated', (view.room.isCut ? '≥ ' : '') + unregulated);
  const warning = lateText || (view.isLive && unregulatedText);
  const title = isVital ? tr('duty_vital_waits', waiting) : warning || calmText;
  const isGood = view.isLive && !offeredText && !warning;
  return (
    <div
      className={`duty-vital row ${isVital ? 'is-vital' : isGood ? 'tone-good' : 'tone-warn'}`}
      data-region="vital">
      <b role={isVital ? 'alert' : 'status'}>
        <Icon name={isGood && !isVital ? 'check' : 'alert'} /> {title}
      </b>
      {isVital && oldestMs !== null && <b className="number">{durationText(oldestMs)}</b>}
      {offeredText !== title && offeredText && <span>{offeredText}</span>}
      {unregulatedText !== title && unregulatedText && <b>{unregulatedText}</b>}
      {others > 0 && <span>{tr('duty_vital_others', others)}</span>}
      {decisions.length > 0 && (
        <span className="page-actions">
          <Button
            label={tr('duty_to_decide', decisions.length)}
            hint="d"
            isSmall
            onClick={focusNextDecision}
          />
        </span>
      )}
    </div>
  );
}
