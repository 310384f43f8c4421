// The texts of an exam that were written for another patient, side or procedure.

import {addTexts, tr} from '../common/labels';
import type {Exam} from '../common/types';
import {Line} from '../design/layout';
import {joined} from '../worklist/text';
import {examText, sideText} from './facts';
import {outdatedTextsOf} from './reports_in_force';

const labels = addTexts({
  outdated_report: [
    'COMPTE RENDU SUSPENDU : la demande a changé, et l’hôpital ne doit pas l’utiliser.',
    'REPORT SUSPENDED: the order has changed, and the hospital must not use it.',
  ],
  outdated_region: [
    'RÉGION SUSPENDUE : la demande a changé, et ce texte n’est plus dans le compte rendu.',
    'REGION SUSPENDED: the order has changed, and this text is left out of the report.',
  ],
  outdated_written_for: ['Rédigé pour', 'Written for'],
  outdated_by: ['A changé', 'Changed'],
  outdated_now: ['Demande actuelle', 'Current order'],
});
declare global {
  interface Texts extends Readonly<typeof labels> {}
}

export function OutdatedTexts({exam}: {exam: Exam}) {
  const texts = outdatedTextsOf(exam);
  if (texts.length === 0) return null;
  const orders = texts.map((one) => joined(one.written_for, sideText({side: one.written_side})));
  const writtenFor = [...new Set(orders)].filter(Boolean).join(' ; ');
  const changes = [...new Set(texts.flatMap((one) => one.outdated_by ?? []))];
  return (
    <div data-region="outdated-texts">
      <p className="bad">
        <b>{tr(exam.outdated_report ? 'outdated_report' : 'outdated_region')}</b>
      </p>
      <dl>
        {writtenFor && <Line label={tr('outdated_written_for')}>{writtenFor}</Line>}
        <Line label={tr('outdated_now')}>{examText(exam)}</Line>
        {changes.length > 0 && (
          <Line label={tr('outdated_by')}>{changes.map((one) => tr(`concern_${one}`)).join(', ')}</Line>
        )}
      </dl>
      {texts.map(({author, region, text}, index) => (
        <div key={index}>
          <small>{joined(author, region && tr(`region_${region}`))}</small>
          <pre className="report">{text}</pre>
        </div>
      ))}
    </div>
  );
}
