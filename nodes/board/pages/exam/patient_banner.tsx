// The patient banner. It has the same layout on every screen, and stays in view while the page scrolls.

import type {ReactNode} from 'react';

import {addTexts, placeName, tr} from '../common/labels';
import {patientAge, patientName} from '../common/patient';
import type {Card, Exam} from '../common/types';
import {Icon} from '../design/icons';
import {Urgency} from './context';
import {Side} from './facts';
import {hazardText} from './order';
import {examName, worded} from './wording';

const texts = addTexts({
  banner_number: ['IPP {0}', 'Patient no. {0}'],
  banner_requested: ['Demandé : {0}', 'Requested: {0}'],
  banner_no_number: ['sans IPP', 'no patient number'],
  banner_allergy_none: ['Aucune allergie signalée', 'No allergy reported'],
  banner_allergy_unclear: ['Allergies : voir la demande', 'Allergies: see the request'],
  banner_allergy_unknown: ['Allergies non renseignées', 'Allergies not stated'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

function Allergies({exam}: {exam: Card | Exam}) {
  const stated = worded(exam.order)?.hazards.filter((one) => one.kind === 'allergy') ?? [];
  const present = stated.filter((one) => one.status === 'present');
  if (present.length === 0) {
    const answer = stated.every((one) => one.status === 'absent') ? 'none' : 'unclear';
    return <span className="soft">{tr(`banner_allergy_${stated.length > 0 ? answer : 'unknown'}`)}</span>;
  }
  return (
    <span className="badge tone-bad banner-allergy">
      <Icon name="alert" />
      {present.map((one) => [hazardText(one), ...one.notes].join(', ')).join(' ; ')}
    </span>
  );
}

/** @param props children: what stands at the end of the banner, such as a deadline or a button. */
export function PatientBanner({exam, children}: {exam: Card | Exam; children?: ReactNode}) {
  const {sealed, withheld} = exam;
  const number = sealed?.patient?.number;
  return (
    <div className="patient-banner row" data-region="patient-banner" data-exam={exam.exam}>
      <div className="banner-lines">
        <div>
          <b className="banner-name">
            {withheld ? tr('exam_withheld') : patientName(sealed) || tr('unknown')}
          </b>
          {!withheld && (
            <>
              <span className="number">{patientAge(sealed)}</span>
              <span className="number">{number ? tr('banner_number', number) : tr('banner_no_number')}</span>
              <Side exam={exam} />
              <Allergies exam={exam} />
            </>
          )}
        </div>
        <div>
          <Urgency value={exam.urgency} />
          <b className="number">{exam.exam}</b>
          {exam.parent && <b className="purpose">{tr(`purpose_${exam.purpose ?? ''}`)}</b>}
          {/* The protocol may differ from the request, for example by its injection. */}
          <span>{exam.protocol ? tr('banner_requested', examName(exam)) : examName(exam)}</span>
          {withheld && <span className="warn">{tr('exam_side_withheld')}</span>}
          <span className="soft">{placeName(exam.establishment)}</span>
        </div>
      </div>
      {children && <div className="page-actions">{children}</div>}
    </div>
  );
}
