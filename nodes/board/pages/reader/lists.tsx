// Around the reader's exam: the waiting room, availability, unsent drafts and the reader's own
// reports.

import {useEffect, useState} from 'react';

import {useKeys} from '../common/keys';
import {hasText, placeName, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useExam, usePolling, useReply, useTicks} from '../common/queries';
import {age, clock, moment} from '../common/time';
import type {Me, Row} from '../common/types';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {valueOf, versionsOf, type Content} from '../drafts/draft_versions';
import {discardDraft, draftsStored} from '../drafts/drafts';
import {Urgency} from '../exam/context';
import {ExamDialog} from '../exam/dialog';
import {examText, patientLine} from '../exam/facts';
import {StepDialog, type Opened} from './reading';

export type Show = (exam: string, purpose?: string) => void;

export type Stored = {exam: string; kind: string; revision: number; kept_at: string; content: Content};

const reportsShown = 8;
const revisions = ['addendum', 'correction', 'withdrawal'];
/** The other drafts can be sent only while the exam is being read. */
const resumable = ['report', 'told', ...revisions];

/** How the room stands, in a line. */
export function Waiting({link}: {link: Link}) {
  const [status] = useReply(link, 'status');
  useTicks();
  if (!status) return null;
  const first = status.sites.find((one: any) => one.waiting) || {waiting: {}, oldest_wait_ms: {}};
  const since = link.now() - Date.parse(status.now);
  return (
    <div className="waiting">
      <span className="soft">{tr('room')}</span>
      {['p0', 'p1', 'p2', 'p3'].map((one) => (
        <span key={one}>
          <Urgency value={one} /> <b>{String(first.waiting[one] || 0)}</b>
          {first.oldest_wait_ms[one] > 0 && (
            <span className="soft">{' ' + tr('oldest', age(first.oldest_wait_ms[one] + since))}</span>
          )}
        </span>
      ))}
    </div>
  );
}

/** @param props aside: an exam that is set aside */
export function Availability({mode, aside, onResume}: {mode: string; aside: string; onResume: () => void}) {
  const [state, run] = useAction();
  const set = (wanted: string) => run(() => command('set_reader', 'reader', {mode: wanted}));
  const resume = () => {
    onResume();
    run(() => command('resume', 'reader', {exam: aside}));
  };
  useKeys([
    {key: 'n', label: tr('ready'), run: () => set('free')},
    {key: 'p', label: tr('pause'), run: () => set('away')},
  ]);
  return (
    <section className="panel empty">
      <p className="big" role="status">
        {tr(mode === 'off' ? 'ready_how' : mode)}
      </p>
      <div className="actions" style={{justifyContent: 'center'}}>
        {aside && <Button label={tr('resume', aside)} kind="main" onClick={resume} />}
        {mode !== 'free' && (
          <button
            type="button"
            className="button main big"
            onClick={() => set('free')}
            disabled={state.isBusy}>
            {tr('ready')}
            <kbd>N</kbd>
          </button>
        )}
        {mode !== 'away' && <Button label={tr('pause')} hint="p" onClick={() => set('away')} />}
        {mode !== 'rest' && <Button label={tr('sleep')} onClick={() => set('rest')} />}
      </div>
      {aside && <p className="soft">{tr('pause_aside')}</p>}
      <Trouble text={state.text} />
    </section>
  );
}

function ExamButton({row, onShow}: {row: Row; onShow: Show}) {
  const label = [
    `${clock(row.ready_at)} ${row.exam}`,
    row.parent && tr('purpose_' + row.purpose),
    examText(row),
    placeName(row.establishment),
  ];
  return (
    <button type="button" className="button" data-exam={row.exam} onClick={() => onShow(row.exam)}>
      {label.filter(Boolean).join(' · ')}
      {row.flags.includes('unacked_change') && (
        <span className="warn">{' ' + tr('flag_unacked_change')}</span>
      )}
      {row.flags.includes('critical') && (
        <span className="warn">{` ${tr('flag_critical')} : ${tr('critical_waits')}`}</span>
      )}
    </button>
  );
}

/** Exams that this reader has reported and that need another look. */
export function News({link, onShow}: {link: Link; onShow: Show}) {
  const [news, again] = useReply(link, 'exams?of=mine');
  usePolling(again);
  const rows = (news ? news.exams : []) as Row[];
  if (rows.length === 0) return null;
  return (
    <section className="actions news" aria-label={tr('news')} data-region="news">
      <b>{tr('news')}</b>
      {rows.map((row) => (
        <ExamButton key={row.exam} row={row} onShow={onShow} />
      ))}
    </section>
  );
}

export function OwnReports({me, link, onShow}: {me: Me; link: Link; onShow: Show}) {
  const [signed] = useReply(link, 'exams?of=VALIDATED');
  const [delivered] = useReply(link, 'exams?of=DELIVERED');
  const [isWhole, setIsWhole] = useState(false);
  const all = [signed, delivered].flatMap((list) => (list ? list.exams : [])) as Row[];
  const own = [...new Map(all.map((row) => [row.exam, row])).values()]
    .filter((row) => row.reader === me.name)
    .sort((a, b) => b.ready_at.localeCompare(a.ready_at));
  const rows = isWhole ? own : own.slice(0, reportsShown);
  if (own.length === 0) return null;
  return (
    <section className="panel" data-region="own-reports">
      <h2>{tr('mine')}</h2>
      <div className="actions">
        {rows.map((row) => (
          <ExamButton key={row.exam} row={row} onShow={onShow} />
        ))}
        {rows.length < own.length && (
          <Button label={tr('reader_show_all', own.length)} onClick={() => setIsWhole(true)} />
        )}
      </div>
    </section>
  );
}

/**
 * An exam that the reader is not reading now.
 * @param props shown.purpose: the draft to go on with
 */
export function OwnExam({
  link,
  shown,
  tell,
  onClose,
}: {
  link: Link;
  shown: {exam: string; purpose: string};
  tell: (text: string) => void;
  onClose: () => void;
}) {
  const [exam] = useExam(link, shown.exam);
  const [isTelling, setIsTelling] = useState(shown.purpose === 'told');
  const revision = revisions.includes(shown.purpose) ? shown.purpose : '';
  return (
    <>
      <ExamDialog number={shown.exam} link={link} revision={revision} onClose={onClose}>
        <Button label={tr('told')} onClick={() => setIsTelling(true)} />
      </ExamDialog>
      {isTelling && (
        <StepDialog
          purpose="told"
          number={shown.exam}
          about={exam ? patientLine(exam) : ''}
          onDone={tell}
          onClose={() => setIsTelling(false)}
        />
      )}
    </>
  );
}

function DraftTexts({draft}: {draft: Stored}) {
  return (
    <>
      {versionsOf(draft.content).map((one, index) => (
        <pre key={index} className="report">
          {valueOf(one)}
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
  const heading = [draft.exam, tr('draft_' + draft.kind), draft.content.about, moment(draft.kept_at)];
  return (
    <article data-exam={draft.exam} data-purpose={draft.kind}>
      <h3>{heading.filter(Boolean).join(' · ')}</h3>
      <div className="excerpt" tabIndex={0}>
        <DraftTexts draft={draft} />
      </div>
      <div className="actions">
        <Button label={tr(resumable.includes(draft.kind) ? 'go_on' : 'reader_view')} onClick={onContinue} />
        <Button label={tr('throw_away')} onClick={onDiscard} />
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
  isHidden,
  onShow,
  onOpen,
}: {
  link: Link;
  isHidden: boolean;
  onShow: Show;
  onOpen: (opened: Opened) => void;
}) {
  const [reply, again] = useReply(link, isHidden ? '' : 'drafts?kind=all');
  useEffect(() => draftsStored.subscribe(again), [again]);
  const [discarded, setDiscarded] = useState<Stored | null>(null);
  const drafts = ((reply ? reply.drafts : []) as Stored[]).filter(
    ({kind, content}) => hasText('draft_' + kind) && versionsOf(content).some((one) => one.text),
  );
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
