// The studies that need the regulator: identity in doubt, link offered, deleted from the PACS, or
// without a request. The room matches studies to exams; this screen shows what it could not decide.

import {useState, type ReactNode} from 'react';

import {useAlarm} from '../common/alarms';
import type {Study, UnmatchedStudy} from '../common/api_types';
import {placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {useExam, useReply} from '../common/queries';
import {dayAndTime} from '../common/time';
import type {Exam} from '../common/types';
import {Button} from '../design/controls';
import {Badge, Panel} from '../design/layout';
import {column, PhoneLink, PlaceCell, UrgencyCode, WorkTable} from '../worklist/columns';
import {joined} from '../worklist/text';
import type {Screen} from './context';
import {IdentityComparison} from './identities';
import {callForStudy, type CallForm} from './phone_form';
import {isStudyEvent, OfferReasons, openDecision, openExamSearch, sidesOf} from './study_dialogs';
import {groupStudies, studyName, studyNumbers, studyProgress} from './study_list';
import type {Todo} from './task_list';
import {CloseTask, RecordButton, useHospitalPhones} from './tasks';

/** Images that have stayed without a request ring until they are dealt with or muted. */
export function useStudies(link: Link) {
  const [list] = useReply(link, 'studies', isStudyEvent);
  const [muted, setMuted] = useState<string[]>([]);
  const groups = groupStudies(list?.studies ?? []);
  const alerted = groups.unrequested.filter((one) => one.alerted).map((one) => one.key);
  const alerting = groups.unrequested.find((one) => one.alerted && !muted.includes(one.key));
  const patient = alerting?.patients.map(({sealed}) => patientName(sealed)).join(', ') || tr('unknown');
  useAlarm(
    alerting ? tr('reg_study_unrequested') : '',
    'p2',
    alerting?.key,
    alerting && {exam: alerting.key, patient},
  );
  return {
    ...groups,
    results: list?.results ?? [],
    isCut: list?.complete === false,
    isAlerting: !!alerting,
    mute: () => setMuted(alerted),
  };
}

export function showStudies() {
  document.querySelector('[data-region^=studies-]')?.scrollIntoView();
}

/** Names the studies that wait, at the top of the screen, while a request pushes their panels out of view. */
export function StudiesReminder({studies}: Pick<StudiesProps, 'studies'>) {
  const toCheck = studies.candidates.length;
  const unrequested = studies.unrequested.filter((one) => one.alerted).length;
  if (toCheck + unrequested === 0) return null;
  const text = joined(
    toCheck > 0 && `${tr('reg_study_to_check')} : ${toCheck}`,
    unrequested > 0 && `${tr('reg_study_unrequested')} : ${unrequested}`,
  );
  return (
    <span className="reg-reminder">
      <Button label={text} icon="image" onClick={showStudies} />
    </span>
  );
}

const mayDecide = ({link}: Screen) => link.role === 'regulator';

interface StudyCardProps {
  screen: Screen;
  kind: 'doubt' | 'offered' | 'gone';
  study: Study;
  exam: Exam;
  children: ReactNode;
}

function StudyCard({screen, kind, study, exam, children}: StudyCardProps) {
  const phoneOf = useHospitalPhones();
  return (
    <article
      className={'reg-study ' + (kind === 'offered' ? 'tone-info' : 'tone-bad')}
      data-region={'study-' + kind}
      data-study={study.study}
      data-exam={exam.exam}>
      <div>
        <h3>
          <UrgencyCode value={exam.urgency} /> {tr(`reg_study_${kind}`)}
        </h3>
        <p>
          {placeName(exam.establishment)} <PhoneLink phone={phoneOf(exam.establishment)} />
        </p>
        <p className="soft">
          {tr(study.patients.length > 1 ? 'reg_study_two_patients' : `reg_study_${kind}_how`)}
        </p>
        <OfferReasons study={study} />
        {kind !== 'gone' && <p className="soft">{studyProgress(study)}</p>}
      </div>
      <IdentityComparison sides={sidesOf(study, exam)} />
      <div className="actions">
        {mayDecide(screen) ? children : <span className="soft">{tr('reg_for_physician')}</span>}
        <span className="page-actions">
          <RecordButton screen={screen} exam={exam.exam} label={tr('reg_record')} />
        </span>
      </div>
    </article>
  );
}

function Candidate({screen, study, todos}: {screen: Screen; study: UnmatchedStudy; todos: Todo[]}) {
  const [exam, reload] = useExam(screen.link, study.exam);
  if (!exam) return <p className="panel-note">{joined(study.exam, tr(`study_${study.status}`))}</p>;
  const isOffer = study.status === 'offered';
  const todo = todos.find((one) => one.row.exam === exam.exam && one.task.task === 'study_identity');
  const decide = (action: 'link' | 'dismiss' | 'reject') =>
    openDecision(screen, {action, study, hospital: study.establishment, exam: exam.exam});
  return (
    <StudyCard screen={screen} kind={isOffer ? 'offered' : 'doubt'} study={study} exam={exam}>
      <Button
        label={tr('reg_study_link_here')}
        kind={isOffer && !study.misfit ? 'main' : 'plain'}
        onClick={() => decide('link')}
      />
      <Button label={tr('reg_study_link_other')} onClick={() => openExamSearch(screen, study)} />
      {isOffer && <Button label={tr('reg_study_reject')} onClick={() => decide('reject')} />}
      {todo && !isOffer && (
        <CloseTask
          screen={screen}
          todo={todo}
          label={tr('reg_study_reject')}
          text={tr('reg_study_reject_how')}
          onDone={reload}
        />
      )}
      {!study.shared_with && (
        <Button label={tr('reg_study_dismiss')} kind="quiet" onClick={() => decide('dismiss')} />
      )}
    </StudyCard>
  );
}

function Deleted({screen, number}: {screen: Screen; number: string}) {
  const [exam] = useExam(screen.link, number);
  if (!exam?.linked_studies) return <p className="panel-note">{joined(number, tr('reg_study_gone'))}</p>;
  const unlink = (study: Study) =>
    openDecision(screen, {action: 'unlink', study, hospital: exam.establishment, exam: number});
  return (
    <>
      {exam.linked_studies
        .filter((study) => study.state === 'gone')
        .map((study) => (
          <StudyCard key={study.study} screen={screen} kind="gone" study={study} exam={exam}>
            <Button label={tr('reg_study_unlink')} onClick={() => unlink(study)} />
          </StudyCard>
        ))}
    </>
  );
}

function StudyPatients({study}: {study: UnmatchedStudy}) {
  if (study.patients.length === 0) return <span className="soft">{tr('unknown')}</span>;
  return (
    <>
      {study.patients.map(({sealed}, i) => (
        <div key={i}>
          <b>{patientName(sealed) || tr('unknown')}</b>{' '}
          <small>
            {joined(patientAge(sealed), sealed.patient?.number && 'IPP ' + sealed.patient.number)}
          </small>
        </div>
      ))}
    </>
  );
}

interface StudyTableProps {
  name: string;
  studies: UnmatchedStudy[];
  firstCount: number;
  status: (study: UnmatchedStudy) => ReactNode;
  actions?: (study: UnmatchedStudy) => ReactNode;
}

function StudyTable({name, studies, firstCount, status, actions}: StudyTableProps) {
  const phoneOf = useHospitalPhones();
  if (studies.length === 0) return null;
  const title = tr(`reg_study_${name}`);
  const columns = [
    column<UnmatchedStudy>('urgency', () => null),
    column<UnmatchedStudy>('patient', (study) => <StudyPatients study={study} />),
    column<UnmatchedStudy>('exam', (study) => (
      <>
        {studyName(study)} <small>{studyNumbers(study)}</small>
      </>
    )),
    column<UnmatchedStudy>('place', ({establishment}) => (
      <PlaceCell name={establishment} phone={phoneOf(establishment)} />
    )),
    column<UnmatchedStudy>('status', status),
    column<UnmatchedStudy>('actions', (study) => <div className="row-actions">{actions?.(study)}</div>),
  ];
  return (
    <Panel title={title} count={studies.length} region={'studies-' + name} isFlush>
      <WorkTable
        caption={title}
        columns={columns}
        rows={studies}
        keyOf={({key}) => key}
        firstCount={firstCount}
      />
    </Panel>
  );
}

interface StudiesProps {
  screen: Screen;
  studies: ReturnType<typeof useStudies>;
}

/** The studies that wait for a decision. */
export function PendingStudies(props: StudiesProps & {todos: Todo[]; onCall: (form: CallForm) => void}) {
  const {screen, studies, todos, onCall} = props;
  const deleted = todos.filter(({task}) => task.task === 'study_gone');
  const count = studies.candidates.length + deleted.length;
  const status = (study: UnmatchedStudy) => (
    <>
      <Badge tone={study.alerted ? 'warn' : 'neutral'}>{tr('since', dayAndTime(study.since))}</Badge>
      <small>{studyProgress(study)}</small>
    </>
  );
  const dismiss = (study: UnmatchedStudy) =>
    openDecision(screen, {action: 'dismiss', study, hospital: study.establishment, exam: ''});
  const actions = (study: UnmatchedStudy) => (
    <>
      {mayDecide(screen) && (
        <>
          <Button label={tr('reg_study_link')} isSmall onClick={() => openExamSearch(screen, study)} />
          <Button label={tr('reg_study_dismiss')} isSmall onClick={() => dismiss(study)} />
        </>
      )}
      <Button
        label={tr('reg_study_enter')}
        kind="quiet"
        isSmall
        onClick={() => onCall(callForStudy(study))}
      />
    </>
  );
  return (
    <>
      {count > 0 && (
        <Panel title={tr('reg_study_to_check')} count={count} region="studies-to-check" isFlush>
          {studies.candidates.map((study) => (
            <Candidate key={study.key} screen={screen} study={study} todos={todos} />
          ))}
          {deleted.map(({key, row}) => (
            <Deleted key={key} screen={screen} number={row.exam} />
          ))}
        </Panel>
      )}
      {studies.isCut && <p className="warn">{tr('reg_study_cut')}</p>}
      <StudyTable
        name="unrequested"
        studies={studies.unrequested}
        firstCount={6}
        status={status}
        actions={actions}
      />
    </>
  );
}

function Result({result}: UnmatchedStudy) {
  if (!result) return null;
  return (
    <>
      <Badge tone={result.verdict === 'negative' ? 'neutral' : 'bad'}>
        {tr(`verdict_${result.verdict}`)}
      </Badge>
      <small>{joined(result.engine, dayAndTime(result.at))}</small>
    </>
  );
}

/** AI results that wait for their exam, and dismissed studies, which can still be linked. */
export function OtherStudies({screen, studies}: StudiesProps) {
  const dismissal = ({reason, dismissed_by, since}: UnmatchedStudy) => (
    <>
      {reason} <small>{joined(dismissed_by, dayAndTime(since))}</small>
    </>
  );
  const link = (study: UnmatchedStudy) =>
    mayDecide(screen) && (
      <Button label={tr('reg_study_link')} isSmall onClick={() => openExamSearch(screen, study)} />
    );
  return (
    <>
      <StudyTable name="results" studies={studies.results} firstCount={3} status={Result} />
      <StudyTable
        name="dismissed"
        studies={studies.dismissed}
        firstCount={1}
        status={dismissal}
        actions={link}
      />
    </>
  );
}
