// Around the reader's exam: the waiting room, availability, exams to review and unsent drafts.

import {useEffect, useState} from 'react';

import {ActionButton, openAction} from '../actions/action_dialog';
import type {ReaderMode, ReaderState} from '../common/api_types';
import {useKeys} from '../common/keys';
import {hasText, placeName, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useExam, useLinkState, usePolling, useReply, useTicks} from '../common/queries';
import {urgencies} from '../common/states';
import {clock, durationText, dayAndTime} from '../common/time';
import type {Row} from '../common/types';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {Panel} from '../design/layout';
import {Named} from '../design/named';
import {versionsOf, type Content} from '../drafts/draft_versions';
import {beingSigned, discardDraft, draftsStored} from '../drafts/drafts';
import {hasTask} from '../duty/situation';
import {ExamLine} from '../exam/brief';
import {Urgency} from '../exam/context';
import {ExamDialog} from '../exam/dialog';
import {examText} from '../exam/facts';
import {outdatedTextsOf} from '../exam/reports_in_force';
import {worksAlone} from '../local/mode';
import {SharedWaitingNote} from '../local/shared_waiting';
import {UnreadBadge} from '../messages/thread';
import {isLive} from '../shell/outage';
import {DeferButton} from '../waits/lines';
import type {Opened} from './reading';
import {chooseMode} from './state';
import {readerAction, useReaderHost} from './steps';

export type Show = (exam: string, purpose?: string) => void;

export type Stored = {exam: string; kind: string; revision: number; kept_at: string; content: Content};

const revisions = ['addendum', 'correction', 'withdrawal'];
/** The other drafts can be sent only while the exam is being read. */
const resumable = ['report', 'told', ...revisions];

/** Counts only: a reader never picks an exam from a list. */
export function Waiting({link, isCompact}: {link: Link; isCompact?: boolean}) {
  const isAlone = worksAlone(useLinkState(link));
  const [status, again] = useReply(link, isAlone ? 'status?room=local' : 'status');
  usePolling(again);
  useTicks();
  if (!status) return null;
  const site = status.sites.find((one) => one.waiting);
  const count = (urgency: (typeof urgencies)[number]) => site?.waiting?.[urgency] ?? 0;
  const elapsed = link.now() - Date.parse(status.now);
  if (isCompact) {
    return (
      <div className="waiting">
        {tr('room')}
        {urgencies.map((one) => (
          <span key={one}>
            {one.toUpperCase()} <b>{count(one)}</b>
          </span>
        ))}
      </div>
    );
  }
  return (
    <Panel title={tr('reader_room')}>
      <dl className="waiting-rows">
        {urgencies.map((one) => (
          <div key={one}>
            <dt>
              <Urgency value={one} />
            </dt>
            <dd className={count(one) > 0 ? 'number' : 'number soft'}>{count(one)}</dd>
            <dd className="soft">
              {count(one) > 0 && tr('oldest', durationText((site?.oldest_wait_ms?.[one] ?? 0) + elapsed))}
            </dd>
          </div>
        ))}
      </dl>
      {isAlone && <SharedWaitingNote link={link} />}
    </Panel>
  );
}

interface AvailabilityProps {
  link: Link;
  reader: ReaderState | null;
  offDuty: string;
  /** The reader is paused to phone a critical result. */
  isCalling: boolean;
  onResume: (exam: string) => void;
}

export function Availability({link, reader, offDuty, isCalling, onResume}: AvailabilityProps) {
  useLinkState(link);
  const [state, run] = useAction();
  const mode = offDuty || reader?.mode;
  const named = isCalling && !offDuty ? 'calling' : mode;
  const shown = mode === 'free' && !(isLive(link) && reader?.is_in_contact) ? 'no_contact' : named;
  const aside = reader?.set_aside ?? '';
  const set = (wanted: ReaderMode) => run(() => chooseMode(wanted));
  const resume = () => {
    onResume(aside);
    run(() => command('resume', 'reader', {exam: aside}));
  };
  useKeys([
    {key: 'n', label: tr('ready'), run: () => set('free')},
    {key: 'p', label: tr('pause'), run: () => set('away')},
  ]);
  return (
    <section
      className={'panel availability tone-' + (shown === 'free' ? 'good' : offDuty ? 'bad' : 'neutral')}>
      <div role="status">
        <h2>{tr(shown ? `reader_mode_${shown}` : 'loading')}</h2>
        {shown && <p className="soft">{tr(offDuty ? 'reader_off_duty_how' : `reader_mode_${shown}_how`)}</p>}
      </div>
      <div className="actions">
        {aside && <Button label={tr('resume', aside)} kind="main" onClick={resume} />}
        {/* Not while loading: the mode's text would move the buttons during a click. */}
        {mode && mode !== 'free' && (
          <button
            type="button"
            className="button main big"
            onClick={() => set('free')}
            disabled={state.isBusy}>
            {tr('ready')}
            <kbd aria-hidden>N</kbd>
          </button>
        )}
      </div>
      <div className="actions">
        {mode && mode !== 'away' && (
          <Button
            label={tr('pause')}
            hint="p"
            kind={mode === 'free' ? 'plain' : 'quiet'}
            onClick={() => set('away')}
          />
        )}
        {mode && mode !== 'rest' && <Button label={tr('sleep')} kind="quiet" onClick={() => set('rest')} />}
      </div>
      {aside && <p className="soft">{tr('pause_aside')}</p>}
      <Trouble text={state.text} />
    </section>
  );
}

function ExamButton({row, onShow}: {row: Row; onShow: Show}) {
  const label = [
    `${clock(row.ready_at)} ${row.exam}`,
    row.parent && tr(`purpose_${row.purpose}`),
    examText(row),
    placeName(row.establishment),
  ];
  const isUnacked = row.flags.includes('unacked_change');
  return (
    <button type="button" className="button" data-exam={row.exam} onClick={() => onShow(row.exam)}>
      <Named text={label.filter(Boolean).join(' · ')} /> <UnreadBadge row={row} />
      {isUnacked && <span className="warn">{' ' + tr('flag_unacked_change')}</span>}
      {row.flags.includes('read_twice') && <span className="warn">{' ' + tr('flag_read_twice')}</span>}
      {row.tasks
        .filter(({task, owner}) => owner === 'reader' && !(task === 'ack_change' && isUnacked))
        .map(({task}) => (
          <span key={task} className="warn">
            {' ' + tr(`task_${task}`)}
          </span>
        ))}
    </button>
  );
}

/**
 * Exams that this reader has reported and that need another look.
 * @param props openExam while there is one, the list is folded, unless a signed report may be wrong
 */
export function News({news, openExam, onShow}: {news: Row[]; openExam?: string; onShow: Show}) {
  const rows = news.filter((row) => row.exam !== openExam);
  if (rows.length === 0) return null;
  const buttons = rows.map((row) => <ExamButton key={row.exam} row={row} onShow={onShow} />);
  return openExam ? (
    <details
      className="to-review"
      data-region="news"
      open={rows.some(
        (row) =>
          row.flags.includes('unacked_change') ||
          row.flags.includes('read_twice') ||
          hasTask(row, 'ack_change') ||
          hasTask(row, 'unconfirmed_side') ||
          hasTask(row, 'ai_result') ||
          hasTask(row, 'unread_answer') ||
          hasTask(row, 'unsent_revision') ||
          hasTask(row, 'images_after_report'),
      )}>
      <summary>
        {tr('news')} <span className="count">{rows.length}</span>
      </summary>
      {buttons}
    </details>
  ) : (
    <Panel title={tr('news')} count={rows.length} region="news">
      <div className="to-review">{buttons}</div>
    </Panel>
  );
}

/** Stays until the exam's outdated text has been confirmed, corrected or withdrawn. */
export function OutdatedAlert({link, number, onShow}: {link: Link; number: string; onShow: Show}) {
  const [exam, again] = useExam(link, number);
  usePolling(again);
  if (!exam || outdatedTextsOf(exam).length === 0) return null;
  return (
    <div className="callout alert" role="alert" data-region="outdated-alert" data-exam={number}>
      <b>{tr(exam.outdated_report ? 'outdated_report' : 'outdated_region')}</b>
      <ExamLine exam={exam} />
      <Button label={tr('reader_open', number)} kind="main" isSmall onClick={() => onShow(number)} />
    </div>
  );
}

interface OwnExamProps {
  link: Link;
  /** `purpose` names the draft to continue. */
  shown: {exam: string; purpose: string};
  onShow: Show;
  confirm: (text: string) => void;
  onClose: () => void;
}

/** An exam that the reader is not reading now. */
export function OwnExam({link, shown, onShow, confirm, onClose}: OwnExamProps) {
  const [exam] = useExam(link, shown.exam);
  const [host, dialog] = useReaderHost(link, shown.exam, confirm);
  const phoneAction = readerAction(exam, 'tell_result');
  const callAction = readerAction(exam, 'record_call');
  useEffect(() => {
    if (exam && phoneAction && shown.purpose === 'told') openAction(host, exam, phoneAction);
  }, [!exam]);
  const revision = revisions.includes(shown.purpose) ? shown.purpose : '';
  return (
    <>
      <ExamDialog number={shown.exam} link={link} revision={revision} onClose={onClose}>
        {exam?.parent && (
          <Button label={tr('reader_original', exam.parent)} onClick={() => onShow(exam.parent)} />
        )}
        {exam && callAction && <ActionButton host={host} exam={exam} action={callAction} />}
        {exam && <DeferButton host={host} row={exam} />}
        {exam && phoneAction && <ActionButton host={host} exam={exam} action={phoneAction} />}
      </ExamDialog>
      {dialog}
    </>
  );
}

function DraftTexts({draft}: {draft: Stored}) {
  return (
    <>
      {versionsOf(draft.content).map((one, index) => (
        <pre key={index} className="report">
          {one.text}
        </pre>
      ))}
    </>
  );
}

function DraftRow({
  draft,
  onContinue,
  onDiscard,
}: {
  draft: Stored;
  onContinue: () => void;
  onDiscard: () => void;
}) {
  const heading = [draft.exam, tr(`draft_${draft.kind}`), draft.content.about, dayAndTime(draft.kept_at)];
  return (
    <article className="draft-row row" data-exam={draft.exam} data-purpose={draft.kind}>
      <div>
        <h3>{heading.filter(Boolean).join(' · ')}</h3>
        {versionsOf(draft.content).map((one, index) => (
          <small key={index}>{one.text}</small>
        ))}
      </div>
      <div className="actions">
        <Button label={tr(resumable.includes(draft.kind) ? 'go_on' : 'view')} isSmall onClick={onContinue} />
        <Button label={tr('throw_away')} kind="quiet" isSmall onClick={onDiscard} />
      </div>
    </article>
  );
}

function DiscardDialog({draft, onClose}: {draft: Stored; onClose: () => void}) {
  const [state, run] = useAction();
  const discard = () => run(() => discardDraft(draft.exam, draft.kind, draft.revision).then(onClose));
  const actions = <Button label={tr('throw_away')} kind="danger" onClick={discard} />;
  return (
    <Dialog title={`${tr('throw_away')} ${draft.exam}`} exam={draft.exam} onClose={onClose} actions={actions}>
      <p>{tr('throw_how')}</p>
      <DraftTexts draft={draft} />
      <Trouble text={state.text} />
    </Dialog>
  );
}

/** Every text that this reader has typed and not sent. */
export function DraftList({
  link,
  onShow,
  onOpen,
}: {
  link: Link;
  onShow: Show;
  onOpen: (opened: Opened) => void;
}) {
  const [reply, again] = useReply(link, 'drafts?kind=all');
  useEffect(() => draftsStored.subscribe(again), [again]);
  const [discarded, setDiscarded] = useState<Stored | null>(null);
  const drafts = ((reply?.drafts ?? []) as Stored[])
    .filter(({exam, kind}) => kind !== 'report' || !beingSigned.has(exam))
    .filter(({kind, content}) => hasText('draft_' + kind) && versionsOf(content).some((one) => one.text));
  const resume = ({exam, kind, content}: Stored) =>
    kind === 'report' ? onOpen({exam, epoch: content.epoch || {}, card: null}) : onShow(exam, kind);
  return (
    <>
      {drafts.length > 0 && (
        <section className="panel" data-region="drafts">
          <h2>{tr('drafts')}</h2>
          {drafts.map((draft) => (
            <DraftRow
              key={`${draft.exam} ${draft.kind}`}
              draft={draft}
              onContinue={() => resume(draft)}
              onDiscard={() => setDiscarded(draft)}
            />
          ))}
        </section>
      )}
      {discarded && <DiscardDialog draft={discarded} onClose={() => setDiscarded(null)} />}
    </>
  );
}
