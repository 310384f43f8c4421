// The end of an acquisition: what the PACS has received, the number of images, and the dose.

import {useEffect, useState, type FormEvent} from 'react';

import {actionOf, commandOf, offers} from '../actions/actions';
import {FormDialog} from '../actions/form_dialog';
import {tr, trCount} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import {excessBytes, Field, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {useDraft} from '../drafts/drafts';
import {ExamLine} from '../exam/brief';
import {lacksImages} from '../exam/progress';
import {joined} from '../worklist/text';
import {
  canRecordDose,
  doseBytes,
  doseText,
  doseUnits,
  pacsProgress,
  parseImageCount,
  usesXRays,
  type Dose,
} from './acquisition';
import {isSigned, nameOf, type HospitalExam} from './exam_state';

/** The dose that is being typed for an exam. The device is remembered for each modality. */
function useDose(exam: HospitalExam) {
  const draft = useDraft<Partial<Dose>>(exam.exam, 'dose', {});
  const devices = useDraft<Record<string, string>>('', 'devices', {});
  const units = doseUnits(exam.modality);
  const dose: Dose = {value: '', unit: units[0], device: devices.value[exam.modality] ?? '', ...draft.value};
  const set = (key: keyof Dose) => (value: string) => draft.set((before) => ({...before, [key]: value}));
  const text = usesXRays(exam) ? doseText(dose) : '';
  const excess = excessBytes(text ?? '', doseBytes);
  const fields = usesXRays(exam) && (
    <>
      <Field
        label={units.length > 1 ? tr('exam_dose') : tr('making_dose_ct')}
        value={dose.value}
        onChange={set('value')}
        purpose="dose"
        hint={exam.dose && tr('making_dose_known', exam.dose)}
      />
      {units.length > 1 && (
        <Field
          label={tr('making_unit')}
          value={dose.unit}
          onChange={set('unit')}
          options={units.map((one) => [one, one || '–'])}
        />
      )}
      <Field label={tr('context_device')} value={dose.device} onChange={set('device')} />
    </>
  );
  const finish = () => {
    if (draft.value.device !== undefined) devices.set((all) => ({...all, [exam.modality]: dose.device}));
    draft.clear();
  };
  /** Sends the dose alone, and resolves to the confirmation. */
  const send = async (link: Link) => {
    const action = actionOf(exam, 'record_dose');
    await command(action ? commandOf(action) : 'record_dose', link.role, {exam: exam.exam, dose: text});
    finish();
    return tr('making_dose_saved', nameOf(exam));
  };
  const error = text === null ? tr('making_no_unit') : excess > 0 ? trCount('too_long', excess) : '';
  return {fields, text: text ?? '', error, finish, send};
}

/** How many images the PACS has received. It is left out for a hospital without a gateway. */
export function ReceivedImages({exam}: {exam: HospitalExam}) {
  const hospital = useDirectory()?.establishments.find((one) => one.name === exam.establishment);
  const {images, isGrowing, isDeleted} = pacsProgress(exam);
  const hasStudy = !!exam.linked_studies?.length;
  const candidate = exam.candidate_studies?.find(Boolean);
  if (!hospital?.images_from_pacs && !hasStudy && !candidate && !exam.images) return null;
  const state = hasStudy && !isDeleted && tr(isGrowing ? 'study_growing' : 'study_quiet');
  const count = hasStudy ? images : (exam.images ?? 0);
  return (
    <div className="hospital-pacs" data-region="received-images" role="status">
      <Icon name="image" />
      <div>
        <b>{trCount(hasStudy || hospital?.images_from_pacs ? 'making_pacs' : 'making_so_far', count)}</b>
        <small>{joined(state, hospital?.images_from_pacs && !exam.ready_at && tr('making_pacs_how'))}</small>
        {isDeleted && <p className="bad">{tr('making_pacs_gone')}</p>}
        {candidate && (
          <p className={candidate.status === 'doubt' ? 'bad' : 'warn'}>
            {tr(candidate.status === 'doubt' ? 'making_pacs_doubt' : 'making_pacs_offered')}
          </p>
        )}
      </div>
    </div>
  );
}

interface CompletionProps {
  link: Link;
  exam: HospitalExam;
  onDone: (confirmation: string) => void;
}

/** Once the PACS or the scanner has completed the exam, the form sends only the dose. */
export function CompletionForm({link, exam, isBlocked, onDone}: CompletionProps & {isBlocked: boolean}) {
  const draft = useDraft<{images?: string; accession?: string}>(exam.exam, 'images', {});
  const dose = useDose(exam);
  const [isTried, setIsTried] = useState(false);
  const [state, run] = useAction();
  const {images = '', accession = exam.accession} = draft.value;
  const set = (key: string) => (value: string) => draft.set((before) => ({...before, [key]: value}));
  const count = parseImageCount(images);
  const isDoseOnly = canRecordDose(exam);
  const mayComplete = !isBlocked && (offers(exam, 'acquisition_complete') || lacksImages(exam));
  const canSend = !state.isBusy && (isDoseOnly ? !!dose.text || !!dose.error : mayComplete);
  const error = count || isDoseOnly ? dose.error : tr('making_count');
  const received = pacsProgress(exam).images;
  const send = (event: FormEvent) => {
    event.preventDefault();
    if (!canSend) return;
    setIsTried(true);
    if (error) return;
    if (isDoseOnly) {
      run(() => dose.send(link).then(onDone));
      return;
    }
    const accessions = accession.trim() ? [accession.trim()] : [];
    const fields = {exam: exam.exam, images: count, accessions, dose: dose.text || undefined};
    run(async () => {
      await command('acquisition_complete', link.role, fields);
      draft.clear();
      dose.finish();
      onDone(tr('making_sent', nameOf(exam)));
    });
  };
  return (
    <form onSubmit={send} noValidate>
      <div className="fields">
        <Field
          label={tr('field_images') + ' (I)'}
          value={images}
          onChange={set('images')}
          purpose="images"
          isReadOnly={isDoseOnly}
          isWanted
        />
        <Field
          label={tr('making_accession')}
          value={accession}
          onChange={set('accession')}
          isReadOnly={isDoseOnly}
        />
        {dose.fields}
      </div>
      {!isDoseOnly && !!count && !!exam.linked_studies?.length && received < count && (
        <p className="warn">{tr('making_pacs_fewer', received, count)}</p>
      )}
      <div className="actions">
        <button
          type="submit"
          className={
            exam.state === 'ACQUIRING' || (isDoseOnly && dose.text) ? 'button main big' : 'button big'
          }
          disabled={!canSend}>
          {tr(isDoseOnly ? 'making_dose_save' : 'making_complete')}
        </button>
        {!isDoseOnly && <small>{tr('making_complete_how')}</small>}
      </div>
      {((isTried && error) || state.text) && <Trouble text={(isTried && error) || state.text} />}
    </form>
  );
}

/** Records the dose without completing the images. */
export function DoseDialog({link, exam, onDone, onClose}: CompletionProps & {onClose: () => void}) {
  const dose = useDose(exam);
  useEffect(() => document.querySelector<HTMLElement>('dialog[open] [data-purpose=dose]')?.focus(), []);
  return (
    <FormDialog
      title={`${tr('action_record_dose')} · ${nameOf(exam)}`}
      exam={exam.exam}
      onClose={onClose}
      confirm={tr('making_dose_save')}
      isBlocked={!dose.text || !!dose.error}
      onConfirm={() => dose.send(link).then(onDone)}>
      <ExamLine exam={exam} />
      <div className="fields">{dose.fields}</div>
      {isSigned(exam) && <p className="warn">{tr('making_dose_late')}</p>}
      {dose.error && <Trouble text={dose.error} />}
    </FormDialog>
  );
}
