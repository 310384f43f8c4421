// A late report beside the report in force, for the duty head to settle.

import {useRef} from 'react';

import {actionOf, answered, offers} from '../actions/actions';
import {addTexts, tr} from '../common/labels';
import {useExam} from '../common/queries';
import type {Report} from '../common/types';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {PhonedResults, ReportTexts} from '../exam/brief';
import {reportsInForce} from '../exam/reports_in_force';
import {isFinished} from '../exam/lists';
import {PatientBanner} from '../exam/patient_banner';
import {StepButton} from './exam_actions';
import type {ViewProps} from './view';

const texts = addTexts({
  duty_late_new: ['Arrivé en retard', 'Late report'],
  duty_in_force: ['En vigueur', 'Current report'],
  duty_no_text: ['{0} lit ; rien n’est encore rendu.', '{0} is reading; there is no report yet.'],
  duty_no_reader_text: ['Rien n’est rendu.', 'There is no report.'],
  duty_adopt: ['Adopter le tardif', 'Adopt the late report'],
  duty_adopt_how: [
    'Adopter : le texte tardif devient le compte rendu et part à l’hôpital ; {0} est libéré.',
    'Adopt: the late text becomes the report and goes to the hospital; {0} is released.',
  ],
  duty_keep_late: ['Le garder à côté', 'File it with the exam'],
  duty_keep_how: [
    'Garder à côté : rien ne change pour l’hôpital, le texte reste avec l’examen.',
    'File it: nothing changes for the hospital, and the text stays with the exam.',
  ],
  duty_late_received: [
    'L’hôpital a reçu ce texte tardif : téléphonez-lui s’il diffère du compte rendu.',
    'The hospital has received this late text: phone it if the report differs.',
  ],
  duty_needs_reading: [
    'Le tardif ne peut pas être adopté maintenant : il faut d’abord une autre lecture ou une supervision.',
    'The late report cannot be adopted now: another reading or a supervision must come first.',
  ],
  duty_is_final: [
    'Un compte rendu est déjà signé : le tardif peut seulement rester à côté.',
    'A report is already signed: the late one can only be filed with the exam.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

function Texts({reports, title, otherwise}: {reports: Report[]; title: string; otherwise: string}) {
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      {reports.length === 0 && <p className="soft">{otherwise}</p>}
      <ReportTexts reports={reports} />
    </section>
  );
}

export function LateReportDialog({view, number}: ViewProps & {number: string}) {
  const [exam, again] = useExam(view.link, number);
  const [state, run] = useAction();
  // The text that was shown first is the one that is settled, whatever arrives meanwhile.
  const shown = useRef('');
  const unsettled = exam?.reports.filter((one) => one.kind === 'late' && !one.settled && !one.held) ?? [];
  shown.current ||= unsettled[0]?.report ?? '';
  const late = unsettled.find((one) => one.report === shown.current);
  const close = () => view.open(null);
  const settle = (adopt: boolean) =>
    run(async () => {
      await view.send('settle_late', {exam: number, report: shown.current, adopt});
      view.confirm(`${number} : ${tr(adopt ? 'duty_adopt' : 'duty_keep_late')}`);
      again();
      close();
    });
  const mayAdopt = !!answered(actionOf(exam, 'adopt_late'), {report: shown.current});
  const obstacle = exam && isFinished(exam) ? 'duty_is_final' : 'duty_needs_reading';
  const actions = offers(exam, 'keep_late') && exam && late && (
    <>
      <Button
        label={tr('duty_keep_late')}
        kind={mayAdopt ? 'plain' : 'main'}
        disabled={state.isBusy}
        onClick={() => settle(false)}
      />
      {mayAdopt ? (
        <Button label={tr('duty_adopt')} kind="main" disabled={state.isBusy} onClick={() => settle(true)} />
      ) : (
        <StepButton view={view} row={exam} name="ask_read" />
      )}
    </>
  );
  return (
    <Dialog
      title={`${tr('duty_kind_late_report')} · ${number}`}
      exam={number}
      isWide
      onClose={close}
      actions={actions}>
      {exam && (
        <>
          <PatientBanner exam={exam} />
          <PhonedResults exam={exam} />
          <div className="duty-beside">
            <Texts reports={late ? [late] : []} title={tr('duty_late_new')} otherwise={tr('nothing')} />
            <Texts
              reports={reportsInForce(exam)}
              title={tr('duty_in_force')}
              otherwise={exam.reader ? tr('duty_no_text', exam.reader) : tr('duty_no_reader_text')}
            />
          </div>
          {view.heads && (
            <p>
              {tr(mayAdopt ? 'duty_adopt_how' : obstacle, exam.reader)} {tr('duty_keep_how')}
              {late?.sent_as && <b className="warn">{' ' + tr('duty_late_received')}</b>}
            </p>
          )}
        </>
      )}
      <Trouble text={state.text} />
    </Dialog>
  );
}
