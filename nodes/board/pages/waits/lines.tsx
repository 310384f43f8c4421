// A wait in words, and its deferral.

import './waits.css';

import {useState} from 'react';

import type {ActionHost} from '../actions/action_dialog';
import {actionOf} from '../actions/actions';
import {FormDialog, reasonField, type Option} from '../actions/form_dialog';
import type {Wait} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import {command} from '../common/link';
import {dayAndTime, durationText} from '../common/time';
import type {Row} from '../common/types';
import {Button, Check} from '../design/controls';
import {Badge} from '../design/layout';
import {ExamBrief} from '../exam/brief';
import {joined} from '../worklist/text';
import {causesOf, deferralsOf, isDue, lateHospitalWait, waitText, type Cause} from './causes';

const texts = addTexts({
  waits_owner: ['à traiter par : {0}', 'responsible: {0}'],
  waits_pair: ['régulateur ou assistant', 'regulator or assistant'],
  waits_total: ['attente totale : {0}', 'total wait: {0}'],
  waits_late: ['EN RETARD', 'OVERDUE'],
  waits_pager: ['RETARD GRAVE', 'SERIOUSLY OVERDUE'],
  waits_deferred: ['Alertes reportées', 'Deferred alerts'],
  waits_deferral: ['alerte reportée à {0} par {1}', 'alert deferred until {0} by {1}'],
  waits_duration: ['Durée', 'Duration'],
  waits_defer_how: [
    'Personne n’est alerté pour cette attente pendant ce temps. Vos collègues voient votre nom et le motif.',
    'Nobody is alerted for this wait meanwhile. Your colleagues see your name and the reason.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** From whom it is awaited, and since when. */
export function WaitFacts({cause: {wait, task}, now}: {cause: Cause; now: number}) {
  const owner = (wait ?? task)?.owner;
  const since = wait && tr('waits_total', durationText(now - Date.parse(wait.since)));
  return (
    <span className="soft">
      {wait?.stage === 'pager' && <Badge tone="bad">{tr('waits_pager')}</Badge>}
      {(wait ? wait.stage === 'duty_head' : task?.overdue) && (
        <Badge tone="warn">{tr('waits_late')}</Badge>
      )}{' '}
      {joined(owner && tr('waits_owner', tr(owner === 'assistant' ? 'waits_pair' : `role_${owner}`)), since)}
    </span>
  );
}

/** Tells a hospital, without a sound, that its scan or its answer is late. */
export function HospitalDelay({row, now}: {row: Row; now: number}) {
  const late = lateHospitalWait(row, now);
  if (!late) return null;
  return (
    <p className="wait-line" data-region="hospital-delay">
      <Badge tone="warn">{tr('waits_late')}</Badge> {waitText(late.wait)}
    </p>
  );
}

export function CauseLine({cause, now}: {cause: Cause; now: number}) {
  return (
    <p className="wait-line" data-wait={cause.name}>
      <b>{waitText(cause.name)}</b> <WaitFacts cause={cause} now={now} />
    </p>
  );
}

function deferralText({wait, deferred_until = '', deferred_by = '', deferral_reason}: Wait) {
  const reason = deferral_reason && tr('brief_quote', deferral_reason);
  return joined(waitText(wait), tr('waits_deferral', dayAndTime(deferred_until), deferred_by), reason);
}

export function Deferrals({row}: {row: Row}) {
  return (
    <>
      {deferralsOf(row).map((wait) => (
        <p key={wait.wait} className="wait-line" data-region="deferral">
          {deferralText(wait)}
        </p>
      ))}
    </>
  );
}

/** For an exam's record, which lists the tasks elsewhere. */
export function DueWaits({row, now}: {row: Row; now: number}) {
  const due = row.waits?.filter((one) => isDue(one) && !row.tasks.some(({task}) => task === one.wait));
  return (
    <>
      {due?.map((wait) => (
        <CauseLine key={wait.wait} cause={{name: wait.wait, wait}} now={now} />
      ))}
      <Deferrals row={row} />
    </>
  );
}

interface DeferProps {
  host: ActionHost;
  row: Row;
  /** The first is preselected. The default is all that have reached the user. */
  causes?: Cause[];
}

const optionsOf = (row: Row, key: string) =>
  actionOf(row, 'defer_wait')?.fields.find((one) => one.key === key)?.options ?? [];

/** One delay at the scanner causes all of these, so they are preselected together. */
const scannerWaits = ['scan', 'images', 'find_patient'];

function DeferDialog({host, row, names}: DeferProps & {names: string[]}) {
  const [chosen, setChosen] = useState(
    scannerWaits.includes(names[0]) ? names.filter((one) => scannerWaits.includes(one)) : [names[0]],
  );
  const options = optionsOf(row, 'minutes').map((one): Option => [one, durationText(Number(one) * 60000)]);
  const label = tr('action_defer_wait');
  return (
    <FormDialog
      title={`${label} · ${row.exam}`}
      exam={row.exam}
      purpose="defer"
      text={tr('waits_defer_how')}
      fields={[reasonField(), {key: 'minutes', label: tr('waits_duration'), options, value: options[0][0]}]}
      confirm={label}
      isBlocked={chosen.length === 0}
      onClose={() => host.open(null)}
      onConfirm={async (values) => {
        for (const wait of chosen)
          await command('defer_wait', host.link.role, {exam: row.exam, wait, ...values});
        host.open(null);
        host.onDone('defer_wait', values);
      }}>
      <ExamBrief link={host.link} row={row} />
      {names.map((name) => (
        <div key={name}>
          <Check
            label={waitText(name)}
            isOn={chosen.includes(name)}
            onChange={(isOn) => setChosen(isOn ? [...chosen, name] : chosen.filter((one) => one !== name))}
          />
        </div>
      ))}
    </FormDialog>
  );
}

/** Nothing, unless the user may defer one of the causes. */
export function DeferButton({host, row, causes = causesOf(row)}: DeferProps) {
  const names = causes.map(({name}) => name).filter((name) => optionsOf(row, 'wait').includes(name));
  if (names.length === 0) return null;
  const open = () => host.open(() => <DeferDialog host={host} row={row} names={names} />);
  return <Button label={tr('action_defer_wait')} isSmall onClick={open} />;
}
