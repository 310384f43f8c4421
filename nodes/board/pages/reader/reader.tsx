// The reader's screen: one exam at a time. What the room assigns and what the reader has open are
// separate states, so that no event closes a dialog or replaces a text that is being written.

import './reader.css';
import './labels';

import {useEffect, useLayoutEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {tr} from '../common/labels';
import {useMessages, usePolling} from '../common/queries';
import type {ScreenProps} from '../common/screen';
import {onWindow} from '../common/signal';
import type {Epoch, Event} from '../common/types';
import {useIsVisible} from '../common/visibility';
import {Button, Dialog} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {Named} from '../design/named';
import {announce, Notices, withdraw} from '../design/notices';
import {Pinned} from '../design/pinned';
import {hasTask} from '../duty/situation';
import {useExamList} from '../exam/lists';
import {useViewerClosing} from '../exam/viewer_windows';
import {useConfirmation} from '../worklist/confirmation';
import {ReaderCall, useCallPause} from './calls';
import {announcementOf, isEndedByReader, soundOf} from './events';
import {History} from './history';
import {Availability, DraftList, News, OutdatedAlert, OwnExam, Waiting} from './lists';
import {AsideRequest, Offer} from './offer';
import {PhrasesDialog, usePhrases} from './phrases';
import {Reading, type Opened} from './reading';
import {useReaderState} from './state';
import {SubmittedList} from './submitted';

const confirmationMs = 60_000;

/** An alarm for something that needs no answer: the next key or click ends it. */
function useAlarmUntilTouched(): (title: string, sound: string, exam: string) => void {
  const [alarm, setAlarm] = useState({title: '', sound: '', exam: ''});
  useAlarm(alarm.title, alarm.sound, alarm.exam, alarm);
  useEffect(() => {
    if (!alarm.title) return undefined;
    return onWindow(['keydown', 'click'], () => setAlarm({title: '', sound: '', exam: ''}));
  }, [alarm]);
  // A single chime does not replace an alarm that repeats.
  return (title, sound, exam) =>
    setAlarm((before) => (before.title && sound === 'once' ? before : {title, sound, exam}));
}

export function Reader({me, link}: ScreenProps) {
  const phrases = usePhrases(link);
  useViewerClosing();
  const [outcome, confirm] = useConfirmation(confirmationMs);
  const confirmation = (
    <p className="last-action" role="status">
      {outcome && <Named text={outcome} />}
    </p>
  );
  const raise = useAlarmUntilTouched();
  const [opened, setOpened] = useState<Opened | null>(null);
  const [shown, setShown] = useState({exam: '', purpose: ''});
  const [dialog, setDialog] = useState<'' | 'history' | 'phrases'>('');
  const [wanted, setWanted] = useState(''); // the exam that the user last asked for
  const [urgent, setUrgent] = useState(''); // a P0 for which to set the exam aside
  const openExam = useRef('');
  openExam.current = opened?.exam ?? '';
  const show = (exam: string, purpose = '') => setShown({exam, purpose});
  const close = (exam: string | undefined) => {
    setOpened((before) => (before?.exam === exam ? null : before));
    setWanted((before) => (before === exam ? '' : before));
  };

  const {reader, assignment, offDuty, hide} = useReaderState(link, ({exam, urgency}) => {
    if (exam !== wanted) raise(`${tr('reader_assigned')} ${urgency.toUpperCase()}`, urgency, exam);
  });
  const news = useExamList(link, 'mine');
  usePolling(news.reload);
  const {calling, signCritical} = useCallPause(link, reader);
  const [toCall, setToCall] = useState<string[]>([]);
  const [renderCallDialog, openCallDialog] = useDialogStack();
  const finish = ({exam, epoch}: {exam?: string; epoch?: Epoch}) => {
    hide(exam, epoch);
    close(exam);
  };
  const onEvent = (event: Event) => {
    const {exam = ''} = event;
    const isOwn = ['ReportRevised', 'CriticalAcked'].includes(event.kind) && event.by === me.name;
    const notice = !isOwn && announcementOf(event, assignment?.exam ?? '', openExam.current);
    if (notice) announce({...notice, onOpen: () => exam !== openExam.current && show(exam)});
    else if (/^Read(Offered|Accepted)/.test(event.kind)) withdraw('announcement ' + exam);
    const sound = soundOf(event, openExam.current);
    if (sound) raise(tr(event.kind === 'UrgencySet' ? 'event_UrgencySet' : 'reader_news_alarm'), sound, exam);
    if (isEndedByReader(event)) finish(event);
    if (['ImagesWanted', 'CriticalRaised'].includes(event.kind)) setToCall((all) => [...all, exam]);
    if (event.kind === 'SetAsideAsked') setUrgent(event.exam ?? '');
  };
  useMessages(link, (message) => message.op === 'events' && message.events.forEach(onEvent));
  useAlarm(offDuty && tr(`reader_mode_${offDuty}`), 'p1');
  const held = assignment?.isAccepted ? assignment : null;
  const offer = assignment && !assignment.isAccepted ? assignment : null;
  useLayoutEffect(() => {
    if (held && (!opened || opened.exam === held.exam || wanted === held.exam)) setOpened(held);
    if (!held) setUrgent('');
  }, [held, opened, wanted]);
  // A new exam starts at the top of the page, but an offer does not move a text that is open.
  const isVisible = useIsVisible();
  useEffect(() => {
    if (isVisible) window.scrollTo(0, 0);
  }, [(opened ?? offer)?.exam]);
  const isAssigned = !!held && held.exam === opened?.exam;

  const reopen = (draft: Opened) => {
    setWanted(draft.exam);
    setOpened(draft);
  };
  const availability = (
    <Availability link={link} reader={reader} offDuty={offDuty} isCalling={!!calling} onResume={setWanted} />
  );
  const critical = news.rows.filter((row) => row.flags.includes('critical')).map((row) => row.exam);
  const calls = [...new Set([calling, ...critical, ...toCall])]
    .filter((exam) => exam && exam !== opened?.exam && exam !== opened?.card?.parent)
    .map((exam) => (
      <ReaderCall
        key={exam}
        link={link}
        number={exam}
        isBesideAnother={!!opened}
        open={openCallDialog}
        confirm={confirm}
        onReceived={() => setToCall((all) => all.filter((one) => one !== exam))}
      />
    ));
  const outdated = news.rows
    .filter((row) => row.exam !== opened?.exam && (row.outdated_report || hasTask(row, 'ack_change')))
    .map(({exam}) => <OutdatedAlert key={exam} link={link} number={exam} onShow={show} />);
  const offered = offer && (
    <Offer
      key={'offer ' + offer.exam}
      link={link}
      offer={offer}
      isCompact={!!opened}
      onAccept={() => setWanted(offer.exam)}
    />
  );
  return (
    <div className={opened ? 'reader at-work' : 'reader'}>
      <Pinned>
        {held && urgent && (
          <AsideRequest link={link} held={held} urgent={urgent} onDone={() => setUrgent('')} />
        )}
        {held && opened && !isAssigned && (
          <div className="banner" role="alert">
            <Named text={tr('reader_assigned')} exam={held.exam} />{' '}
            <Button label={tr('reader_open', held.exam)} onClick={() => setWanted(held.exam)} />
          </div>
        )}
      </Pinned>
      {opened && (
        <Reading
          key={opened.exam}
          me={me}
          link={link}
          opened={opened}
          phrases={phrases}
          isAssigned={isAssigned}
          isAsked={wanted === opened.exam}
          isPausing={reader?.mode !== 'free'}
          confirm={confirm}
          onBack={() => close(opened.exam)}
          onHistory={() => setDialog('history')}
          signCritical={signCritical}
          onSigned={() => finish(opened)}>
          {offDuty && availability}
          {calls}
          {outdated}
          <News news={news.rows} openExam={opened.exam} onShow={show} />
          <Notices count={2} />
          {confirmation}
          <Waiting link={link} isCompact />
        </Reading>
      )}
      {opened && offered}
      {!opened && (
        <div className="reader-home">
          <div>
            {offered}
            {(!assignment || offDuty) && availability}
            {confirmation}
            <Waiting link={link} />
            <Button
              label={tr('phrases_title')}
              icon="settings"
              kind="quiet"
              onClick={() => setDialog('phrases')}
            />
          </div>
          <div>
            {calls}
            {outdated}
            <Notices />
            <News news={news.rows} onShow={show} />
            <SubmittedList me={me} link={link} onOpen={reopen} />
            <DraftList link={link} onOpen={reopen} onShow={show} />
            <History me={me} link={link} onShow={show} />
          </div>
        </div>
      )}
      {renderCallDialog(null)}
      {dialog === 'phrases' && <PhrasesDialog store={phrases} onClose={() => setDialog('')} />}
      {dialog === 'history' && (
        <Dialog title={tr('history_shift')} region="history" isWide onClose={() => setDialog('')}>
          <History me={me} link={link} onShow={show} />
        </Dialog>
      )}
      {shown.exam && (
        <OwnExam
          key={'own ' + shown.exam}
          link={link}
          shown={shown}
          onShow={show}
          confirm={confirm}
          onClose={() => show('')}
        />
      )}
    </div>
  );
}
