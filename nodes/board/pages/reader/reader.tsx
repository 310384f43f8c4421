// The reader's screen: one exam at a time. What the room assigns and what the reader has open are
// separate states, so that no event closes a dialog or replaces a text that is being written.

import './reader.css';
import './labels';

import {useEffect, useLayoutEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {useDirectory, useMessages, useTicks} from '../common/queries';
import {clock} from '../common/time';
import type {Event} from '../common/types';
import {Button} from '../design/controls';
import type {ScreenProps} from '../shell/sections';
import {assignmentAfter, assignmentKey, endedByReader, noticeOf, type Assignment} from './events';
import {Availability, DraftList, News, OwnExam, OwnReports, Waiting} from './lists';
import {AsideRequest, Offer} from './offer';
import {Reading, type Opened} from './reading';

export type Notice = import('./events').Notice & {id: number; at: number};

const noticeMs = 60000;
const noticesMax = 3;
let nextNotice = 1;

/** A lasting notice stays until it is closed; the others go after a minute. */
function useNotices(link: Link) {
  const [all, setAll] = useState<Notice[]>([]);
  useTicks(5000);
  const add = (notice: import('./events').Notice) => {
    const fresh = Object.assign({id: nextNotice++, at: link.now()}, notice);
    setAll((before) =>
      [fresh, ...before.filter((one) => one.text !== fresh.text)].filter(
        (one, i) => one.isLasting || i < noticesMax,
      ),
    );
  };
  return {
    shown: all.filter((one) => one.isLasting || link.now() - one.at < noticeMs),
    add,
    remove: (gone: Notice) => setAll((before) => before.filter((one) => one !== gone)),
  };
}

function Notices({
  notices,
  onShow,
}: {
  notices: ReturnType<typeof useNotices>;
  onShow: (exam: string) => void;
}) {
  return (
    <div aria-live="polite">
      {notices.shown.map((one) => {
        const show = () => {
          notices.remove(one);
          onShow(one.exam || '');
        };
        return (
          <p key={one.id} className={one.isLasting ? 'notice lasting' : 'notice'}>
            {`${clock(one.at)} ${one.text} `}
            {one.isLasting && <Button label={tr('reader_view')} onClick={show} />}
            {one.isLasting && <Button label={tr('close')} onClick={() => notices.remove(one)} />}
          </p>
        );
      })}
    </div>
  );
}

/** An alarm for something that needs no answer: the next key or click ends it. */
function useAlarmUntilTouched(): (title: string, sound: string) => void {
  const [alarm, setAlarm] = useState({title: '', sound: ''});
  useAlarm(alarm.title, alarm.sound);
  useEffect(() => {
    if (!alarm.title) return undefined;
    const end = () => setAlarm({title: '', sound: ''});
    const kinds = ['keydown', 'click'];
    kinds.forEach((kind) => addEventListener(kind, end));
    return () => kinds.forEach((kind) => removeEventListener(kind, end));
  }, [alarm]);
  // A single chime does not replace an alarm that repeats.
  return (title, sound) => setAlarm((before) => (before.title && sound === 'once' ? before : {title, sound}));
}

/**
 * What the room says of this reader.
 * @param onEvent not called for a view
 */
function useRoom(link: Link, onEvent: (event: Event, before: Assignment | null) => void) {
  const [assignment, setAssignment] = useState<Assignment | null>(null);
  const [mode, setMode] = useState('off');
  const [aside, setAside] = useState('');
  const latest = useRef(assignment); // two messages may come before the next render
  // A centre that is behind, or cut off, still shows as assigned what was signed here.
  const signed = useRef<Set<string>>(new Set()).current;
  useMessages(link, (message) => {
    if (message.op !== 'view' && message.op !== 'events') return;
    if (message.mode) setMode(message.mode);
    if (message.op === 'view') latest.current = null;
    for (const event of message.events) {
      if (event.kind.startsWith('Read') && signed.has(assignmentKey(event))) continue;
      if (message.op === 'events') onEvent(event, latest.current);
      latest.current = assignmentAfter(latest.current, event);
      const hasMoved = event.state !== 'SUSPENDED';
      setAside((before) =>
        event.kind === 'ReadSuspended' ? event.exam || '' : event.exam === before && hasMoved ? '' : before,
      );
    }
    setAssignment(latest.current);
  });
  const markSigned = (opened: Opened) => {
    signed.add(assignmentKey(opened));
    if (latest.current && assignmentKey(latest.current) === assignmentKey(opened))
      setAssignment((latest.current = null));
  };
  return {assignment, mode, aside, markSigned};
}

export function Reader({me, link}: ScreenProps) {
  const directory = useDirectory();
  const notices = useNotices(link);
  const raise = useAlarmUntilTouched();
  const [opened, setOpened] = useState<Opened | null>(null);
  const [shown, setShown] = useState({exam: '', purpose: ''});
  const [wanted, setWanted] = useState(''); // the exam that the user last asked for
  const [urgent, setUrgent] = useState(''); // a P0 for which to set the exam aside
  const close = (exam: string | undefined) => {
    setOpened((before) => (before && before.exam === exam ? null : before));
    setWanted((before) => (before === exam ? '' : before));
  };

  const {assignment, mode, aside, markSigned} = useRoom(link, (event, before) => {
    const notice = noticeOf(before, event);
    if (notice) notices.add(notice);
    if (notice && notice.isLasting) raise(tr('reader_news_alarm'), event.alert === 'alarm' ? 'p0' : 'once');
    if (endedByReader.has(event.kind) && event.kind !== 'ReadDeclined') close(event.exam);
    if (event.kind === 'SetAsideAsked') setUrgent(event.exam || '');
    const isImposed =
      event.kind === 'ReadAccepted' && event.exam !== wanted && !(before && before.exam === event.exam);
    if (isImposed) raise(`${tr('reader_assigned')} ${event.urgency.toUpperCase()}`, event.urgency);
  });
  const held = assignment && assignment.isAccepted ? assignment : null;
  const offer = assignment && !assignment.isAccepted ? assignment : null;
  useLayoutEffect(() => {
    if (held && (!opened || opened.exam === held.exam || wanted === held.exam)) setOpened(held);
    if (!held) setUrgent('');
  }, [held, opened, wanted]);
  // A new exam starts at the top of the page, but an offer does not move a text that is open.
  useEffect(() => {
    window.scrollTo(0, 0);
  }, [(opened || offer || {exam: ''}).exam]);
  const isAssigned = !!held && !!opened && held.exam === opened.exam;

  const show = (exam: string, purpose = '') => setShown({exam, purpose});
  const tell = (text: string) => notices.add({text});
  const reopen = (draft: Opened) => {
    setWanted(draft.exam);
    setOpened(draft);
  };
  return (
    <>
      {held && urgent && (
        <AsideRequest link={link} held={held} urgent={urgent} onDone={() => setUrgent('')} />
      )}
      {held && opened && !isAssigned && (
        <div className="banner sticky" role="alert">
          {tr('reader_assigned')}{' '}
          <Button label={tr('reader_open', held.exam)} onClick={() => setWanted(held.exam)} />
        </div>
      )}
      <Waiting link={link} />
      {offer && (
        <Offer
          key={offer.exam}
          link={link}
          offer={offer}
          isCompact={!!opened}
          onAccept={() => setWanted(offer.exam)}
        />
      )}
      <Notices notices={notices} onShow={show} />
      <News link={link} onShow={show} />
      {opened && (
        <Reading
          key={opened.exam}
          link={link}
          opened={opened}
          directory={directory}
          isAssigned={isAssigned}
          isAsked={wanted === opened.exam}
          tell={tell}
          onBack={() => close(opened.exam)}
          onSigned={() => {
            markSigned(opened);
            close(opened.exam);
          }}
        />
      )}
      {!opened && !assignment && <Availability mode={mode} aside={aside} onResume={() => setWanted(aside)} />}
      <DraftList link={link} isHidden={!!opened} onOpen={reopen} onShow={show} />
      {!opened && <OwnReports me={me} link={link} onShow={show} />}
      {shown.exam && (
        <OwnExam key={shown.exam} link={link} shown={shown} tell={tell} onClose={() => show('')} />
      )}
    </>
  );
}
