// Notices of signed texts that did not reach the hospital as a final report.

import {useEffect} from 'react';

import type {Link} from '../common/link';
import type {Notice} from '../common/notice_list';
import {useExam, usePolling} from '../common/queries';
import {Signal, useSignal} from '../common/signal';
import type {Exam} from '../common/types';
import {useNotices} from '../design/notices';

interface Unsent extends Pick<Notice, 'text' | 'tone'> {
  exam: string;
  hasEnded: (exam: Exam) => boolean;
}

const unsent = new Map<string, Unsent>();
const changed = new Signal();

/** The notice lasts until the exam's state shows that its cause has ended. */
export function warnUnsent(warning: Unsent) {
  unsent.set(warning.exam, warning);
  changed.emit();
}

function Watched({link, warning: {hasEnded, ...notice}}: {link: Link; warning: Unsent}) {
  const [exam, again] = useExam(link, notice.exam);
  usePolling(again);
  useNotices([{key: 'unsent ' + notice.exam, ...notice}]);
  useEffect(() => {
    if (!exam || !hasEnded(exam)) return;
    unsent.delete(notice.exam);
    changed.emit();
  }, [exam]);
  return null;
}

/** Renders nothing. */
export function UnsentNotices({link}: {link: Link}) {
  useSignal(changed);
  return (
    <>
      {[...unsent.values()].map((one) => (
        <Watched key={one.exam} link={link} warning={one} />
      ))}
    </>
  );
}
