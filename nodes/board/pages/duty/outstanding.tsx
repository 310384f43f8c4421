// What the duty head does about a row of `outstanding`: whom to phone, and how to close a task to resend.

import {useState} from 'react';

import {FormDialog} from '../actions/form_dialog';
import type {Outstanding} from '../common/api_types';
import {addTexts, placeName, tr} from '../common/labels';
import {durationText, dayAndTime} from '../common/time';
import {Button} from '../design/controls';
import {joined} from '../worklist/text';
import {Phone, ViewExam} from './parts';
import {centreOf} from './situation';
import type {ViewProps} from './view';

const texts = addTexts({
  duty_kind_local_wait: ['Attend dans une salle locale', 'Waiting in a local room'],
  duty_kind_side_changed: ['Côté modifié, pas encore vu', 'Side changed, not acknowledged'],
  duty_kind_side_after_report: ['CÔTÉ MODIFIÉ, COMPTE RENDU À VÉRIFIER', 'SIDE CHANGED: CHECK THE REPORT'],
  duty_kind_side_stored: [
    'CÔTÉ MODIFIÉ : prévenir les autres centres',
    'SIDE CHANGED: tell the other centres',
  ],
  duty_hospital_phone: ['hôpital :', 'hospital:'],
  duty_kind_resend: ['MESSAGES À FAIRE RENVOYER', 'MESSAGES MUST BE RESENT'],
  duty_resend_period: ['envoyés à {0} entre {1} et {2}', 'sent to {0} between {1} and {2}'],
  duty_resend_since: ['envoyés à {0} depuis {1}', 'sent to {0} since {1}'],
  duty_resend_how: [
    'Ce centre a pu perdre ce qu’il a reçu. Demandez à l’hôpital de renvoyer ses modifications, ses annulations et ses demandes sans compte rendu définitif, même si un préliminaire est arrivé.',
    'That centre may have lost what it received. Ask the hospital to resend its changes, its cancellations and its orders without a final report, even if a preliminary has arrived.',
  ],
  duty_resend_open: ['Faire renvoyer', 'Ask to resend'],
  duty_resend_done: ['L’hôpital a tout renvoyé', 'The hospital has resent everything'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

type RowProps = ViewProps & {row: Outstanding};

/** Times are shown in minutes, so the end is rounded up. */
function periodText({site, since, until}: Outstanding) {
  const end = until ? dayAndTime(Date.parse(until) + 60000) : '';
  return tr(until ? 'duty_resend_period' : 'duty_resend_since', placeName(site), dayAndTime(since), end);
}

export function OutstandingFacts({view, row}: RowProps) {
  const age = row.kind !== 'side_stored' && tr('lasting', durationText(view.now - Date.parse(row.since)));
  const detail =
    row.kind === 'resend' ? periodText(row) : joined(row.site && row.exam, placeName(row.site), age);
  const phoneLabel = row.kind === 'side_stored' && !!row.phone && tr('duty_hospital_phone');
  return (
    <>
      <span>{joined(placeName(row.establishment), detail, phoneLabel)}</span>
      <Phone number={row.kind === 'local_wait' ? centreOf(view, row.site)?.phone : row.phone} />
    </>
  );
}

/** One call settles all periods of the hospital. Those that open meanwhile stay. */
function ResendDialog({view, row, onClose}: RowProps & {onClose: () => void}) {
  const [{asOf, outstanding}] = useState(view);
  const hospital = row.establishment;
  const periods = outstanding.filter((one) => one.kind === 'resend' && one.establishment === hospital);
  return (
    <FormDialog
      title={placeName(hospital)}
      text={tr('duty_resend_how')}
      confirm={tr('duty_resend_done')}
      onClose={onClose}
      onConfirm={() => view.send('confirm_resend', {hospital, through: asOf}).then(onClose)}>
      <p className="callout">
        Messages {periods.map(periodText).join(' ; ')} <Phone number={row.phone} />
      </p>
    </FormDialog>
  );
}

export function OutstandingAction({view, row}: RowProps) {
  const [isAsking, setIsAsking] = useState(false);
  // This screen cannot open an exam of another centre's local room.
  if (row.exam) return !row.site || row.kind === 'side_stored' ? <ViewExam exam={row.exam} /> : null;
  if (!view.heads && view.role !== 'support') return null;
  return (
    <>
      <Button label={tr('duty_resend_open')} kind="main" isSmall onClick={() => setIsAsking(true)} />
      {isAsking && <ResendDialog view={view} row={row} onClose={() => setIsAsking(false)} />}
    </>
  );
}
