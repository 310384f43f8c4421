// An exam's thread beside a form. It stays folded while it is empty, to leave room for the form.

import {tr} from '../common/labels';
import type {Link} from '../common/link';
import type {Exam} from '../common/types';
import {Messages, UnreadBadge} from '../messages/thread';

export function MessagesPart({link, exam, onSent}: {link: Link; exam: Exam; onSent?: () => void}) {
  const count = exam.messages?.length ?? 0;
  return (
    <details className="part" open={count > 0}>
      <summary>
        <b>{tr(count > 0 ? 'thread_title' : 'worklist_write')}</b> <UnreadBadge row={exam} />
      </summary>
      <Messages link={link} exam={exam} onSent={onSent} />
    </details>
  );
}
