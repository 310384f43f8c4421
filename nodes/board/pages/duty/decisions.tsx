// What the duty head has to decide, most urgent first, each with the buttons that solve it.

import {useState} from 'react';

import type {ShiftRow} from '../common/api_types';
import {addTexts, placeName, tr, type LabelKey} from '../common/labels';
import {durationText, dayAndTime} from '../common/time';
import {Button} from '../design/controls';
import {Named} from '../design/named';
import {Icon} from '../design/icons';
import {Panel} from '../design/layout';
import {messageName} from '../exam/brief';
import {deferralsOf} from '../waits/causes';
import {Deferrals} from '../waits/lines';
import {UrgencyCode} from '../worklist/columns';
import {joined} from '../worklist/text';
import {ResendAll} from './exam_actions';
import {ExamCard} from './exam_card';
import {holderText, openHandover} from './handover';
import {OutstandingAction, OutstandingFacts} from './outstanding';
import {Card, ExamLink, Phone, ViewExam} from './parts';
import {fold, toneOf, type Decision, type Incident} from './pending_decisions';
import {openNewShift, openShiftChange} from './roster';
import {centreOf, hospitalOf, mayManage} from './situation';
import type {ViewProps} from './view';

const texts = addTexts({
  duty_decisions: ['Décisions à prendre', 'Decisions to make'],
  duty_watched: ['Décisions du chef de garde', 'The duty head’s decisions'],
  duty_decisions_none: ['Rien à décider.', 'Nothing to decide.'],
  duty_more: ['{1} : encore {0}', '{1}: {0} more'],
  duty_may_lack: [
    'LISTE INCOMPLÈTE : il peut manquer des retards, des incidents ou des comptes rendus tardifs.',
    'INCOMPLETE LIST: delays, incidents or late reports may be missing.',
  ],
  duty_regulate: ['Ouvrir dans Régulation', 'Open in Regulation'],
  duty_call: ['Appeler {0}', 'Phone {0}'],
  duty_hospital_number: ['Hôpital :', 'Hospital:'],
  duty_regulators: ['la régulation', 'the regulators'],
  duty_compare: ['Comparer les textes', 'Compare the texts'],
  duty_kind_duty: ['Garde à prendre', 'Duty to be taken'],
  duty_kind_p0: ['P0 SANS LECTEUR', 'P0 WITHOUT A READER'],
  duty_kind_cancel: ['Annulation demandée', 'Cancellation requested'],
  duty_kind_nobody: ['Aucun lecteur possible', 'No eligible reader'],
  duty_kind_late_report: ['Compte rendu tardif', 'Late report'],
  duty_kind_centres: ['Centre hors service', 'Centre out of service'],
  duty_kind_deliveries: ['Compte rendu non remis', 'Report not delivered'],
  duty_kind_kept: ['Compte rendu gardé au centre', 'Report stored at its centre'],
  duty_kind_parked: ['Compte rendu sans examen', 'Report without an exam'],
  duty_kind_absent: ['Lecteur absent', 'Reader missing'],
  duty_kind_understaffed: ['Pas assez de lecteurs', 'Too few readers'],
  duty_waits: ['attend depuis {0}', 'waiting for {0}'],
  duty_notice_undelivered: [
    'Avis de refus ou d’annulation non remis',
    'Notice of refusal or cancellation not delivered',
  ],
  duty_identity_ok: ['Identité vérifiée', 'Identity checked'],
  duty_draining: ['en cours de fermeture : ne reçoit plus d’examens', 'closing: it receives no new exams'],
  duty_few: ['{0} : {1} au tableau, il en faut {2}', '{0}: {1} on the roster, {2} are needed'],
  duty_expected: ['{0}, attendu à {1} depuis {2}', '{0}, expected at {1} since {2}'],
  duty_replacement: ['Nouvelle lecture {0} : {1}', 'New reading {0}: {1}'],
  duty_replacement_see: ['Voir la nouvelle lecture', 'View the new reading'],
  duty_replacement_none: ['AUCUNE NOUVELLE LECTURE EN COURS', 'NO NEW READING IS IN PROGRESS'],
  duty_replacement_unlisted: [
    'La nouvelle lecture n’est pas dans la liste affichée.',
    'The new reading is not in the list shown.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const examsShown = 2;

/** Moves the focus to the first control of the next decision, and from the last to the first. */
export function focusNextDecision() {
  const all = [...document.querySelectorAll('.duty-decisions > li')];
  const next = all[(all.findIndex((one) => one.contains(document.activeElement)) + 1) % all.length];
  const control = ['.button.main', '.button', 'a'].map((kind) => next?.querySelector<HTMLElement>(kind));
  (control.find(Boolean) ?? (next as HTMLElement | undefined))?.focus();
}

export function Decisions({view, all, mayLackSome}: ViewProps & {all: Decision[]; mayLackSome: boolean}) {
  const [unfolded, setUnfolded] = useState<string[]>([]);
  const {shown, folded} = fold(all, unfolded);
  const decides = view.heads || view.role === 'support';
  return (
    <Panel
      title={tr(decides ? 'duty_decisions' : 'duty_watched')}
      count={all.length}
      isFlush
      region="decisions">
      {mayLackSome && <p className="duty-calm warn">{tr('duty_may_lack')}</p>}
      {all.length === 0 && (
        <p className="duty-calm">
          <Icon name="check" /> {tr('duty_decisions_none')}
        </p>
      )}
      <ol className="duty-decisions">
        {shown.map((one) => (
          <li
            key={one.id}
            className={`${one.group} tone-${toneOf(one)}`}
            tabIndex={-1}
            data-exam={'row' in one ? one.row.exam : undefined}>
            <DecisionCard view={view} decision={one} />
          </li>
        ))}
      </ol>
      {folded.size > 0 && (
        <div className="duty-calm duty-line">
          {[...folded].map(([group, count]) => (
            <Button
              key={group}
              label={tr('duty_more', count, tr(group))}
              icon="down"
              kind="quiet"
              isSmall
              onClick={() => setUnfolded([...unfolded, group])}
            />
          ))}
        </div>
      )}
    </Panel>
  );
}

const deferralsShown = 20;

export function DeferredAlerts({view}: ViewProps) {
  const rows = view.exams.filter((row) => deferralsOf(row).length > 0);
  if (rows.length === 0) return null;
  return (
    <Panel title={tr('waits_deferred')} count={rows.length} isFlush region="deferred">
      {rows.slice(0, deferralsShown).map((row) => (
        <div key={row.exam} className="duty-calm duty-line" data-exam={row.exam}>
          <UrgencyCode value={row.urgency} />
          <ExamLink exam={row.exam} />
          <Deferrals row={row} />
        </div>
      ))}
    </Panel>
  );
}

function DecisionCard({view, decision}: ViewProps & {decision: Decision}) {
  if ('row' in decision) return <ExamCard view={view} decision={decision} />;
  if ('outstanding' in decision) {
    const row = decision.outstanding;
    return (
      <Card
        urgency={row.urgency}
        title={tr(decision.group)}
        facts={<OutstandingFacts view={view} row={row} />}
        actions={<OutstandingAction view={view} row={row} />}
      />
    );
  }
  if (decision.kind === 'absent') return <AbsenceCard view={view} shift={decision.shift} />;
  if (decision.kind === 'duty') {
    const take = (
      <Button label={tr('duty_take')} kind="main" hint="g" isSmall onClick={() => openHandover(view)} />
    );
    return <Card title={holderText(view)} actions={take} />;
  }
  if (decision.kind === 'understaffed') {
    const {agreement, readers, readers_min} = decision.shortage;
    const add = (
      <Button label={tr('duty_shift_add')} kind="main" isSmall onClick={() => openNewShift(view)} />
    );
    return (
      <Card
        title={tr(decision.group)}
        facts={tr('duty_few', placeName(agreement), readers, readers_min)}
        actions={view.heads && add}
      />
    );
  }
  return <IncidentCard view={view} group={decision.group} incident={decision.incident} />;
}

function IncidentCard({view, group, incident}: ViewProps & {group: LabelKey; incident: Incident}) {
  const {site, establishment, exams, since, deliveries = [], serviceProblem, isDraining} = incident;
  const notices = deliveries.filter((one) => !one.version && !one.preliminary);
  const isNoticeOnly = notices.length > 0 && notices.length === deliveries.length;
  const resendable = deliveries.filter(({kind}) => kind !== 'protocol' && kind !== 'not_cancelled');
  const facts = joined(
    placeName(site),
    placeName(establishment),
    incident.author,
    ...new Set(notices.map(messageName)),
    deliveries.length > 0 && tr(`delivery_${deliveries[0].state}`),
    since && tr('lasting', durationText(view.now - Date.parse(since))),
    serviceProblem && tr(`service_${serviceProblem}`),
    isDraining && tr('duty_draining'),
  );
  return (
    <Card
      urgency={incident.urgency}
      title={tr(isNoticeOnly ? 'task_undelivered' : isDraining ? 'centre' : group)}
      facts={
        <>
          <span>{facts}</span>
          {exams.slice(0, examsShown).map((exam) => (
            <Named key={exam} text={exam} />
          ))}
          <Phone number={centreOf(view, site)?.phone || hospitalOf(view, establishment)?.phone} />
        </>
      }
      actions={
        <>
          <ResendAll view={view} exams={[...new Set(resendable.map((one) => one.exam))]} />
          {exams.slice(0, examsShown).map((exam) => (
            <ViewExam key={exam} exam={exam} />
          ))}
          {exams.length > examsShown && <span className="soft">{`+ ${exams.length - examsShown}`}</span>}
        </>
      }
    />
  );
}

function AbsenceCard({view, shift}: ViewProps & {shift: ShiftRow}) {
  const button = (change: 'replace' | 'strike') => (
    <Button
      label={tr(`duty_shift_${change}`)}
      kind={change === 'replace' ? 'main' : 'plain'}
      isSmall
      onClick={() => openShiftChange(view, change, shift)}
    />
  );
  return (
    <Card
      title={tr('duty_kind_absent')}
      facts={
        <>
          <span>{tr('duty_expected', shift.reader, placeName(shift.site), dayAndTime(shift.from))}</span>
          <Phone number={centreOf(view, shift.site)?.phone} />
        </>
      }
      actions={
        mayManage(view, shift.site) && (
          <>
            {button('replace')}
            {button('strike')}
          </>
        )
      }
    />
  );
}
