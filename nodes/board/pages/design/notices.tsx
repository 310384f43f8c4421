// Notices: what happened while the user was doing something else. They are silent, never take the
// focus, and stay until they are read.

import {useState} from 'react';

import {examHref, navigate} from '../common/address';
import {addTexts, tr, trCount} from '../common/labels';
import {withNotice, type Notice} from '../common/notice_list';
import {Signal, useSignal} from '../common/signal';
import {clock} from '../common/time';
import {Button, Dialog} from './controls';
import {Icon} from './icons';
import {Empty} from './layout';

addTexts({
  notices: ['Notifications', 'Notices'],
  notices_unread: ['Notifications : {0} non lues', 'Notices: {0} unread'],
  notices_unread_one: ['Notifications : {0} non lue', 'Notices: {0} unread'],
  notices_none: ['Aucune notification', 'No notices'],
  notices_more: ['{0} autres notifications', '{0} more notices'],
  notices_more_one: ['{0} autre notification', '{0} more notice'],
  notices_dismiss: ['Marquer comme lu', 'Mark as read'],
  notices_dismiss_all: ['Tout marquer comme lu', 'Mark all as read'],
});

let unread: Notice[] = [];
const changed = new Signal();

/** The key defaults to the text, the time to now, and the tone to `info`. */
export function notify(notice: Pick<Notice, 'text'> & Partial<Notice>) {
  unread = withNotice(unread, {key: notice.text, at: Date.now(), tone: 'info', ...notice});
  changed.emit();
}

/** Removes the notices that match, for example because the user has seen their subject elsewhere. */
export function dismissNotices(matches: (notice: Notice) => boolean) {
  unread = unread.filter((one) => !matches(one));
  changed.emit();
}

function NoticeRow({notice, onOpened}: {notice: Notice; onOpened?: () => void}) {
  const {exam, onOpen} = notice;
  const dismiss = () => dismissNotices((one) => one === notice);
  const open = () => {
    dismiss();
    onOpened?.();
    if (onOpen) onOpen();
    else if (exam) navigate(examHref(exam));
  };
  return (
    <li className={'notice-row tone-' + notice.tone}>
      <time className="number">{clock(notice.at)}</time>
      {exam || onOpen ? (
        <button type="button" className="notice-text" onClick={open}>
          {notice.text}
        </button>
      ) : (
        <span className="notice-text">{notice.text}</span>
      )}
      <Button label={tr('notices_dismiss')} icon="close" kind="quiet" isIconOnly onClick={dismiss} />
    </li>
  );
}

function AllNotices({onClose, onOpened}: {onClose: () => void; onOpened?: (notice: Notice) => void}) {
  const dismissAll = <Button label={tr('notices_dismiss_all')} onClick={() => dismissNotices(() => true)} />;
  return (
    <Dialog
      title={tr('notices')}
      region="notices"
      onClose={onClose}
      actions={unread.length > 0 && dismissAll}>
      {unread.length === 0 && <Empty icon="bell" title={tr('notices_none')} />}
      <ul className="notices">
        {unread.map((notice) => (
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
    </Dialog>
  );
}

/** The first unread notices, for a screen to place where their arrival moves no control. */
export function Notices({count = 3}: {count?: number}) {
  useSignal(changed);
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
  useSignal(changed);
  const [isOpen, setIsOpen] = useState(false);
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
