// Notices: what needs attention outside the user's present work. They never take the focus.

import {useEffect, useId, useState} from 'react';

import {examHref, navigate} from '../common/address';
import {useAlarm} from '../common/alarms';
import {addTexts, tr, trCount} from '../common/labels';
import {NoticeList, type Notice} from '../common/notice_list';
import {Signal, useSignal} from '../common/signal';
import {Button, Dialog} from './controls';
import {Icon} from './icons';
import {Empty} from './layout';
import {Named} from './named';

const texts = addTexts({
  notices: ['Notifications', 'Notices'],
  notices_unread: ['Notifications : {0} non lues', 'Notices: {0} unread'],
  notices_unread_one: ['Notifications : {0} non lue', 'Notices: {0} unread'],
  notices_none: ['Aucune notification', 'No notices'],
  notices_more: ['{0} autres notifications', '{0} more notices'],
  notices_more_one: ['{0} autre notification', '{0} more notice'],
  notices_dismiss: ['Marquer comme lu', 'Mark as read'],
  notices_dismiss_all: ['Tout marquer comme lu', 'Mark all as read'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** Each row loads its patient's name. */
const rowsStep = 20;
const list = new NoticeList();
const changed = new Signal();
const timers = new Map<string, number>();

function publish(source: string, notices: Notice[]) {
  list.set(source, notices);
  changed.emit();
}

/** Shows exactly these notices, which the caller derives from the present state. */
export function useNotices(notices: Notice[]) {
  const source = useId();
  useEffect(() => publish(source, notices), [JSON.stringify(notices)]);
  useEffect(() => () => publish(source, []), []);
}

/** Reports an event for a minute. A warning, whose text must stay true, lasts until it is read. */
export function announce(notice: Notice) {
  withdraw(notice.key);
  publish(notice.key, [notice]);
  if (notice.tone === 'warn') return;
  timers.set(
    notice.key,
    window.setTimeout(() => withdraw(notice.key), 60_000),
  );
}

export function withdraw(key: string) {
  clearTimeout(timers.get(key));
  timers.delete(key);
  publish(key, []);
}

function dismissNotice({key}: Notice) {
  list.dismiss(key);
  changed.emit();
}

function useUnread() {
  useSignal(changed);
  return list.unread();
}

function NoticeRow({notice, onOpened}: {notice: Notice; onOpened?: () => void}) {
  const {exam, onOpen} = notice;
  const text = <Named text={notice.text} exam={exam} />;
  const dismiss = () => dismissNotice(notice);
  const open = () => {
    dismiss();
    onOpened?.();
    if (onOpen) onOpen();
    else if (exam) navigate(examHref(exam));
  };
  return (
    <li className={'notice-row tone-' + notice.tone} data-notice={notice.key}>
      {exam || onOpen ? (
        <button type="button" className="notice-text" onClick={open}>
          {text}
        </button>
      ) : (
        <span className="notice-text">{text}</span>
      )}
      <Button label={tr('notices_dismiss')} icon="close" kind="quiet" isIconOnly onClick={dismiss} />
    </li>
  );
}

function AllNotices({onClose, onOpened}: {onClose: () => void; onOpened?: (notice: Notice) => void}) {
  const unread = useUnread();
  const [count, setCount] = useState(rowsStep);
  const dismissAll = (
    <Button label={tr('notices_dismiss_all')} onClick={() => unread.forEach(dismissNotice)} />
  );
  return (
    <Dialog
      title={tr('notices')}
      region="notices"
      onClose={onClose}
      actions={unread.length > 0 && dismissAll}>
      {unread.length === 0 && <Empty icon="bell" title={tr('notices_none')} />}
      <ul className="notices">
        {unread.slice(0, count).map((notice) => (
          <NoticeRow
            key={notice.key}
            notice={notice}
            onOpened={() => {
              onClose();
              onOpened?.(notice);
            }}
          />
        ))}
      </ul>
      {unread.length > count && (
        <Button label={tr('show_more')} kind="quiet" icon="down" onClick={() => setCount(count + rowsStep)} />
      )}
    </Dialog>
  );
}

/** The first unread notices, for a screen to place where their arrival moves no control. */
export function Notices({count = 3}: {count?: number}) {
  const unread = useUnread();
  const [isOpen, setIsOpen] = useState(false);
  return (
    <div className="notice-strip" data-region="notice-strip">
      <ul className="notices" aria-live="polite">
        {unread.slice(0, count).map((notice) => (
          <NoticeRow key={notice.key} notice={notice} />
        ))}
      </ul>
      {unread.length > count && (
        <Button
          label={trCount('notices_more', unread.length - count)}
          kind="quiet"
          onClick={() => setIsOpen(true)}
        />
      )}
      {isOpen && <AllNotices onClose={() => setIsOpen(false)} />}
    </div>
  );
}

/** @param props home: the address of the role's screen, on which a notice's own action takes place. */
export function NoticeButton({home}: {home: string}) {
  const unread = useUnread();
  const [isOpen, setIsOpen] = useState(false);
  const {alarm, key} = unread.find((one) => one.alarm) ?? {};
  useAlarm(alarm?.title ?? '', 'p1', key, {exam: '', patient: alarm?.patient});
  const label = unread.length > 0 ? trCount('notices_unread', unread.length) : tr('notices');
  return (
    <>
      <button
        type="button"
        className="button quiet icon-only bell"
        aria-label={label}
        title={label}
        onClick={() => setIsOpen(true)}>
        <Icon name="bell" />
        {unread.length > 0 && <span className="count" data-count={unread.length} />}
      </button>
      {isOpen && (
        <AllNotices onClose={() => setIsOpen(false)} onOpened={(notice) => notice.onOpen && navigate(home)} />
      )}
    </>
  );
}
