// The exam dialog that all screens share: patient, request, images, reports and history.
// An exam with `withheld` has no patient, side, notes, studies or texts.

import {useCallback, useRef, useState, type ReactNode} from 'react';

import {useKeys} from '../common/keys';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {useDirectory, useExam, usePolling} from '../common/queries';
import type {Exam} from '../common/types';
import {Dialog, Trouble} from '../design/controls';
import {AskText} from '../drafts/ask_text';
import {ExamFacts, ExamHead, highlightedNotes} from './facts';
import {AckChange, ExamNotes, Opinions, Question, Timeline} from './history';
import {Reports} from './reports';

const statedReasonBytes = 200;

/** Where its images are looked at, as its hospital's entry in the directory says. */
export function OpenImages({exam, hint}: {exam: Exam | null; hint?: string}) {
  const directory = useDirectory();
  const where = exam && directory && directory.establishments.find((one) => one.name === exam.establishment);
  const link = useRef<HTMLAnchorElement | null>(null);
  const open = {
    key: (hint || '').toLowerCase(),
    label: tr('open_images'),
    run: () => link.current && link.current.click(),
  };
  useKeys(hint && where && where.viewer ? [open] : []);
  if (!exam || !exam.studies || !where) return null;
  const accession = exam.accessions[0] || exam.accession || '';
  const study = exam.studies[0] || '';
  if (where.viewer) {
    const fill = (text: string) =>
      text
        .replace(/\{accession\}/g, encodeURIComponent(accession))
        .replace(/\{study\}/g, encodeURIComponent(study));
    return (
      <a className="button main" ref={link} href={fill(where.viewer)} target="_blank" rel="noreferrer">
        {tr('open_images')}
        {hint && <kbd>{hint}</kbd>}
      </a>
    );
  }
  const place =
    where.wado_root && study
      ? `${where.wado_root}/studies/${study}`
      : where.ae_title && `AE ${where.ae_title}`;
  const numbers = [place, accession, !where.wado_root && study].filter(Boolean).join(' · ');
  return numbers ? <code>{tr('fetch_images', numbers)}</code> : null;
}

function Standing({exam}: {exam: Exam}) {
  const hasReason = exam.reason && /REFUSED|CANCELLED|HELD|NEEDS_INFO/.test(exam.state);
  const tasks = exam.tasks.map((one) => tr('task_' + one.task)).join(' · ');
  return (
    <p>
      <b>{tr('state_' + exam.state)}</b>
      {exam.reader && ` · ${exam.reader}`}
      {hasReason && ` · ${exam.reason}`}
      {tasks && <span className="warn">{` · ${tr('exam_tasks')} : ${tasks}`}</span>}
    </p>
  );
}

/** Asks a reader why they need a patient who is not theirs. */
export function AskReason({
  exam,
  onReason,
  onClose,
}: {
  exam?: string;
  onReason: (reason: string) => void;
  onClose: (isGiven: boolean) => void;
}) {
  return (
    <AskText
      title={[tr('access_title'), exam].filter(Boolean).join(' · ')}
      text={tr('access_how')}
      label={tr('reason')}
      confirm={tr('access_confirm')}
      choices={['access_opinion', 'access_callback', 'access_prior'].map((key) => tr(key))}
      exam={exam}
      maxBytes={statedReasonBytes}
      onConfirm={async (reason: string) => {
        onReason(reason);
        return true;
      }}
      onClose={(isGiven: boolean | undefined) => onClose(!!isGiven)}
    />
  );
}

/** Dates an exam that is only consulted, so that a prior is not taken for today's. */
function ReadOnlyNotice({exam}: {exam: Exam}) {
  const day = new Date(exam.received_at).toLocaleDateString('fr-FR');
  return (
    <p className="callout calm" data-region="read-only">
      <b>{tr(exam.archived ? 'exam_archived' : 'exam_read_only', day)}</b>
    </p>
  );
}

function ExamBody({
  exam,
  link,
  again,
  revision,
  isReadOnly,
}: {
  exam: Exam;
  link: Link;
  again: () => void;
  revision?: string;
  isReadOnly?: boolean;
}) {
  const shown = isReadOnly ? {...exam, allows: []} : exam;
  return (
    <div>
      {(isReadOnly || exam.archived) && exam.received_at && <ReadOnlyNotice exam={exam} />}
      <ExamHead exam={exam} />
      <Standing exam={exam} />
      <Question exam={exam} />
      <AckChange exam={shown} link={link} onDone={again} />
      <ExamFacts exam={exam} />
      <OpenImages exam={exam} />
      <Reports exam={shown} link={link} revision={revision} isReadOnly={isReadOnly} onDone={again} />
      <Opinions exam={exam} />
      <ExamNotes exam={exam} without={highlightedNotes} />
      <Timeline exam={exam} />
    </div>
  );
}

/**
 * All of an exam, open or closed, over the screen.
 * @param props revision: the kind of revision to open at once; reason: already stated for this access;
 *   children: actions of the screen
 */
export function ExamDialog({
  number,
  link,
  onClose,
  revision,
  reason,
  isReadOnly,
  children,
}: {
  number: string;
  link: Link;
  onClose: () => void;
  revision?: string;
  reason?: string;
  isReadOnly?: boolean;
  children?: ReactNode;
}) {
  const [stated, setStated] = useState({number: '', reason: ''});
  const [exam, again, refused] = useExam(link, number, stated.number === number ? stated.reason : reason);
  const code = refused ? refused.code : '';
  const isSettled = ['reason_required', 'erased'].includes(code) || (!!exam && !!exam.archived);
  usePolling(
    useCallback(() => {
      if (!isSettled) again();
    }, [isSettled, again]),
  );
  if (code === 'reason_required') {
    return (
      <AskReason
        exam={number}
        onReason={(text: string) => setStated({number, reason: text})}
        onClose={(isGiven: boolean) => isGiven || onClose()}
      />
    );
  }
  let body = <p className="soft">{tr('loading')}</p>;
  if (refused) body = <Trouble text={code === 'erased' ? tr('exam_erased') : refused.message} />;
  if (exam && code !== 'erased')
    body = (
      <ExamBody
        key={number}
        exam={exam}
        link={link}
        again={again}
        revision={revision}
        isReadOnly={isReadOnly}
      />
    );
  return (
    <Dialog title={number} exam={number} region="exam-dialog" onClose={onClose} isWide actions={children}>
      {body}
    </Dialog>
  );
}
