// The regulator's decisions on a study: link, unlink and dismiss. Each needs a reason, and is
// confirmed with the patients side by side.

import {useEffect, useState} from 'react';

import {offers, type Values} from '../actions/actions';
import {FormDialog, reasonField} from '../actions/form_dialog';
import type {SearchResults, SearchRow, Study, UnmatchedStudy} from '../common/api_types';
import {placeName, tr} from '../common/labels';
import {call, command} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {useExam, useReply} from '../common/queries';
import {dayAndTime} from '../common/time';
import type {Exam} from '../common/types';
import {Button, Check, Dialog, Field, submitting, Trouble, useAction} from '../design/controls';
import {examText} from '../exam/facts';
import {UrgencyCode} from '../worklist/columns';
import {joined} from '../worklist/text';
import type {Screen} from './context';
import {IdentityComparison, type IdentitySide} from './identities';
import {compareIdentities, needsIdentityCheck} from './identity';
import {canTakeStudy, studyName, studyNumbers, studyProgress} from './study_list';

export const isStudyEvent = ({kind}: {kind: string}) => /^(Stud|ImagesUnrequested)/.test(kind);

/** The exam's patient, if there is an exam, then each patient that the PACS has for the study. */
export function sidesOf(study: Study, exam: Exam | null): IdentitySide[] {
  const patients = study.patients.length > 0 ? study.patients.map((one) => one.sealed.patient) : [undefined];
  const ofStudy = patients.map((patient, i) => ({
    title: tr(i === 0 ? 'reg_study_side' : 'reg_study_second'),
    detail: joined(studyName(study), studyNumbers(study)),
    patient,
  }));
  if (!exam) return ofStudy;
  const ofExam = {
    title: tr('exam_request', exam.exam),
    detail: joined(examText(exam), exam.accession && tr('reg_study_accession', exam.accession)),
    patient: exam.sealed?.patient,
  };
  return [ofExam, ...ofStudy];
}

/** Why the room did not link an offered study by itself. */
export function OfferReasons({study: {misfit, shared_with}}: {study: Partial<UnmatchedStudy>}) {
  const text = joined(misfit && tr(`study_${misfit}`), shared_with && `${tr('study_shared')} ${shared_with}`);
  return text ? <p className={misfit ? 'callout alert' : 'callout calm'}>{text}</p> : null;
}

interface Decision {
  action: 'link' | 'unlink' | 'dismiss' | 'reject';
  study: Study;
  hospital: string;
  /** Empty when a study without a request is dismissed. */
  exam: string;
}

interface DecisionDialogProps extends Decision {
  screen: Screen;
  /** How many dialogs the decision closes. */
  depth: number;
}

function DecisionDialog({screen, action, hospital, depth, ...decision}: DecisionDialogProps) {
  const {link} = screen;
  const [exam, , refusal] = useExam(link, decision.exam);
  // The PACS may change the study while the dialog is open.
  const path = action === 'link' ? (`studies?establishment=${encodeURIComponent(hospital)}` as const) : '';
  const [list] = useReply(link, path, isStudyEvent);
  const study = list?.studies.find((one) => one.study === decision.study.study) ?? decision.study;
  const offer = list?.studies.find((one) => one.study === study.study && one.exam === decision.exam);
  const [checkedKey, setCheckedKey] = useState('');

  const sides = sidesOf(study, exam);
  const comparisons = compareIdentities(sides.map((side) => side.patient ?? undefined));
  const key = JSON.stringify(comparisons);
  const needsCheck = action === 'link' && needsIdentityCheck(comparisons);
  const isShown = !decision.exam || !!exam;
  // A rejection is sent as `unlink`, which would take a study that is linked by now away from its exam.
  const isLinkedMeanwhile =
    action === 'reject' && !!exam?.linked_studies?.some((one) => one.study === study.study);
  const target = decision.exam ? {exam: decision.exam} : {establishment: hospital};
  const send = async ({reason}: Values) => {
    await command('settle_study', link.role, {
      ...target,
      study: study.study,
      action: action === 'reject' ? 'unlink' : action,
      reason,
    });
    for (let i = 0; i < depth; i++) screen.closeDialog();
    screen.confirm(tr(`reg_study_${action}_done`, decision.exam));
  };
  const check = needsCheck && (
    <Check
      label={tr('reg_study_checked')}
      confirm="identity"
      isOn={checkedKey === key}
      onChange={(isOn) => setCheckedKey(isOn ? key : '')}
    />
  );
  const label = tr(`reg_study_${action}_confirm`);
  return (
    <FormDialog
      title={joined(label, decision.exam || placeName(hospital))}
      exam={decision.exam}
      region="study-decision"
      isWide={sides.length > 2}
      onClose={screen.closeDialog}
      text={!isLinkedMeanwhile && tr(`reg_study_${action}_how`)}
      isBlocked={isLinkedMeanwhile}
      fields={[reasonField()]}
      review={() => ({content: check, isPassed: isShown && (!needsCheck || checkedKey === key)})}
      confirm={label}
      kind={action === 'link' && !needsCheck && !offer?.misfit ? 'main' : 'danger'}
      onConfirm={send}>
      {isShown ? <IdentityComparison sides={sides} /> : <p className="soft">{tr('loading')}</p>}
      {offer && <OfferReasons study={offer} />}
      {study.patients.length > 1 && <p className="callout alert">{tr('reg_study_two_patients')}</p>}
      {isLinkedMeanwhile && <Trouble text={tr('reg_study_reject_linked')} />}
      {refusal && <Trouble text={refusal.message} />}
    </FormDialog>
  );
}

export function openDecision(screen: Screen, decision: Decision, depth = 1) {
  screen.openDialog(() => <DecisionDialog screen={screen} depth={depth} {...decision} />);
}

function FoundExam({row, onChoose}: {row: SearchRow; onChoose: () => void}) {
  const sealed = {patient: row.patient ?? undefined};
  return (
    <div className="reg-row row" data-exam={row.exam}>
      <UrgencyCode value={row.urgency} />
      <div>
        <b>{patientName(sealed) || tr('unknown')}</b> {patientAge(sealed)}
        <small>{joined(examText(row), dayAndTime(row.received_at), tr(`progress_${row.state}`))}</small>
      </div>
      <Button label={tr('reg_study_compare', row.exam)} isSmall onClick={onChoose} />
    </div>
  );
}

/** Finds the exam of a study among its hospital's: the open ones at first, then by any text. */
function FindExamDialog({screen, study}: {screen: Screen; study: UnmatchedStudy}) {
  const hospital = study.establishment;
  const [text, setText] = useState('');
  const [results, setResults] = useState<SearchResults | null>(null);
  const [state, run] = useAction();
  const search = () => {
    const criteria = text.trim() ? {hospital, text: text.trim()} : {hospital, status: 'open'};
    run(() => call('search', criteria).then(setResults));
  };
  useEffect(search, []);
  const submit = submitting(() => !state.isBusy && search());
  const sealed = study.patients[0]?.sealed;
  const rows = results?.exams.filter(canTakeStudy) ?? [];
  return (
    <Dialog
      title={joined(tr('reg_study_find'), placeName(hospital))}
      region="study-search"
      onClose={screen.closeDialog}>
      <p className="callout calm">
        <b>{patientName(sealed) || tr('unknown')}</b> {patientAge(sealed)}
        <br />
        {joined(studyName(study), studyNumbers(study))}
      </p>
      <form className="reg-study-search" role="search" onSubmit={submit}>
        <Field label={tr('reg_study_search')} value={text} onChange={setText} type="search" isFirst />
        <Button label={tr('reg_study_search_go')} disabled={state.isBusy} />
      </form>
      <Trouble text={state.text} />
      {rows.map((row) => (
        <FoundExam
          key={row.exam}
          row={row}
          onChoose={() => openDecision(screen, {action: 'link', study, hospital, exam: row.exam}, 2)}
        />
      ))}
      {results && rows.length === 0 && <p className="soft">{tr('reg_study_no_exam')}</p>}
      {results?.more && <p className="soft">{tr('reg_study_narrow')}</p>}
    </Dialog>
  );
}

export function openExamSearch(screen: Screen, study: UnmatchedStudy) {
  screen.openDialog(() => <FindExamDialog screen={screen} study={study} />);
}

function LinkedStudiesDialog({screen, number}: {screen: Screen; number: string}) {
  const [exam] = useExam(screen.link, number);
  return (
    <Dialog title={joined(tr('reg_study_linked'), number)} exam={number} onClose={screen.closeDialog}>
      {exam?.linked_studies?.map((study) => (
        <div className="reg-row row" key={study.study}>
          <div>
            <b>{studyName(study)}</b> {studyProgress(study)}
            <small>
              {joined(studyNumbers(study), study.linked_by && tr('reg_study_linked_by', study.linked_by))}
            </small>
          </div>
          <Button
            label={tr('reg_study_unlink')}
            isSmall
            onClick={() =>
              openDecision(screen, {action: 'unlink', study, hospital: exam.establishment, exam: number}, 2)
            }
          />
        </div>
      ))}
    </Dialog>
  );
}

/** In an exam's record: leads to its studies, each of which can be unlinked. */
export function LinkedStudiesButton({screen, exam}: {screen: Screen; exam: Exam}) {
  if (!offers(exam, 'unlink_study')) return null;
  const open = () => screen.openDialog(() => <LinkedStudiesDialog screen={screen} number={exam.exam} />);
  return <Button label={tr('reg_study_linked')} icon="image" onClick={open} />;
}
