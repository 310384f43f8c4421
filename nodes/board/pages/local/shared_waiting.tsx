// The local room does not list the exams from before the cut. These parts count them, so that an urgent
// one is not forgotten.

import {useEffect} from 'react';

import {href, navigate} from '../common/address';
import type {ExamState, LocalMode} from '../common/api_types';
import {tr, trCount} from '../common/labels';
import type {Link} from '../common/link';
import {usePolling} from '../common/queries';
import {chime} from '../common/sound';
import {dayAndTime} from '../common/time';
import {useNotices} from '../design/notices';
import {countOf, useExamList} from '../exam/lists';
import {urgentText, urgentWaiting} from './shared_rows';

const noticeKey = 'shared urgent';

function useSharedWaiting(link: Link) {
  const shared = useExamList(link, 'open', () => false, 'shared');
  const hasUrgent = urgentWaiting(shared.rows, []).length > 0;
  const filter: 'all' | ExamState = hasUrgent ? 'all' : 'HELD';
  const here = useExamList(link, filter, () => false, 'local');
  usePolling(here.reload);
  const urgent = here.isLoaded ? urgentWaiting(shared.rows, here.rows) : [];
  return {count: countOf(shared, {}), urgent};
}

/** Chimes and leaves a notice when the first urgent exam is found. */
function useUrgentNotice(text: string) {
  useEffect(() => {
    if (text) chime();
  }, [!text]);
  const onOpen = () => navigate(href('shared'));
  useNotices(text ? [{key: noticeKey, text: tr('local_shared_notice', text), tone: 'bad', onOpen}] : []);
}

/** Only an exam that came through this centre is pressing: its hospital may reach no other. */
export function SharedRoomLink({link, local}: {link: Link; local: LocalMode}) {
  const {count, urgent} = useSharedWaiting(link);
  const own = urgent.filter((row) => row.origin_site === local.site);
  const mayRead = ['reader', 'regulator', 'duty_head'].includes(link.role);
  useUrgentNotice(mayRead ? urgentText(own) : '');
  const parts = [
    tr('local_shared_link', dayAndTime(local.shared_as_of)),
    count > 0 && trCount('local_shared_count', count),
    urgentText(urgent),
  ];
  return (
    <a href={href('shared')} className={mayRead && own.length > 0 ? 'pressing' : undefined}>
      {parts.filter(Boolean).join(' · ')}
    </a>
  );
}

/** Follows the local room's counts, which would otherwise say that no exam waits. */
export function SharedWaitingNote({link}: {link: Link}) {
  const text = urgentText(useSharedWaiting(link).urgent);
  if (!text) return null;
  return (
    <p className="warn local-waiting">
      <a href={href('shared')}>{tr('local_shared_notice', text)}</a>
    </p>
  );
}
