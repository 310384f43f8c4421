// The notices of the regulation screen: what waits in the lists that an open request pushes out of sight.

import {tr, type LabelKey} from '../common/labels';
import type {Notice} from '../common/notice_list';
import type {Row} from '../common/types';
import {waitKey} from '../waits/causes';
import {arrangeTasks} from './task_list';

export function taskText(task: string) {
  return tr(`task_${task}`);
}

/** @param rows The exams that have a task or a due wait, or that their hospital asks to cancel. */
export function noticesOf(rows: Row[], open: (exam: string) => void): Notice[] {
  const notice = ({exam}: Row, cause: LabelKey, tone: Notice['tone']) => ({
    key: `${cause} ${exam}`,
    text: tr('reg_notice', exam, tr(cause)),
    tone,
    exam,
    onOpen: () => open(exam),
  });
  return [
    ...arrangeTasks(rows).others.map(({row, causes: [{name, alert}]}) =>
      notice(row, waitKey(name), alert === 'notice' ? 'info' : 'warn'),
    ),
    ...rows
      .filter((row) => row.flags.includes('cancel_asked'))
      .map((row) => notice(row, 'flag_cancel_asked', 'warn')),
  ];
}

/** @param indexes By exam, the log index of its newest critical laboratory result. */
export function analyteNotices(indexes: Map<string, string>, open: (exam: string) => void): Notice[] {
  return [...indexes].map(([exam, index]) => ({
    key: `critical_analyte ${exam} ${index}`,
    text: tr('reg_notice', exam, tr('code_critical_analyte')),
    tone: 'warn',
    exam,
    onOpen: () => open(exam),
  }));
}
