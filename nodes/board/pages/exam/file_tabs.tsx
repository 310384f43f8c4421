// The tabs beside an exam: messages, images and timeline, after any that a screen adds.

import {useState, type ReactNode} from 'react';

import {tr, trCount, type LabelKey} from '../common/labels';
import type {Link} from '../common/link';
import {useExam} from '../common/queries';
import type {Exam} from '../common/types';
import {Tabs} from '../design/layout';
import {Messages} from '../messages/thread';
import {PacsPriors, Studies} from './images';
import {Routing, Timeline} from './timeline';

export interface FileTab {
  /** The key of its label. */
  name: LabelKey;
  count?: number;
  /** It is known to hold nothing, so any messages open first. */
  isEmpty?: boolean;
  content: ReactNode;
}

interface FileTabsProps {
  exam: Exam;
  link: Link;
  again: () => void;
  /** Shown first, in place of the PACS priors under the images. */
  priors?: FileTab;
  viewer?: string;
  reason?: string;
}

export function FileTabs({exam, link, again, priors, viewer, reason}: FileTabsProps) {
  // A colleague who is asked for an opinion needs what was said about the images.
  const [parent] = useExam(link, priors ? exam.parent : '');
  const parentCount = parent?.messages?.length ?? 0;
  const messageCount = (exam.messages?.length ?? 0) + parentCount;
  const [chosen, setCurrent] = useState('');
  const [second] = useState(messageCount > 0 ? 'thread_title' : (priors?.name ?? 'story'));
  const current = chosen || (priors && !priors.isEmpty ? priors.name : second);
  const clinical: FileTab[] = [
    {
      name: 'thread_title',
      count: messageCount,
      content: (
        <>
          {parent && parentCount > 0 && (
            <div className="order-changes">
              <b>{tr('exam_parent_messages', parent.exam)}</b>
              <Messages link={link} exam={{...parent, actions: []}} />
            </div>
          )}
          <Messages link={link} exam={exam} onSent={again} />
        </>
      ),
    },
    {
      name: 'images',
      content: (
        <>
          <Studies exam={exam} />
          {!priors && <PacsPriors exam={exam} />}
        </>
      ),
    },
  ];
  const story: FileTab = {
    name: 'story',
    content: (
      <>
        <Timeline exam={exam} />
        <Routing exam={exam} link={link} viewer={viewer} reason={reason} />
      </>
    ),
  };
  const tabs = [...(priors ? [priors] : []), ...(exam.withheld ? [] : clinical), story];
  const shown = tabs.find((one) => one.name === current) ?? story;
  return (
    <div className="file-tabs">
      <Tabs
        label={tr('exam_file', exam.exam)}
        tabs={tabs.map(({name, count}) => ({
          label: tr(name),
          count,
          isCurrent: name === shown.name,
          onSelect: () => setCurrent(name),
        }))}
      />
      {!!exam.unread && shown.name !== 'thread_title' && (
        <button type="button" className="unread-link" onClick={() => setCurrent('thread_title')}>
          {trCount('thread_count', exam.unread)}
        </button>
      )}
      <div className="file-tab" role="group" aria-label={tr(shown.name)} tabIndex={0}>
        {shown.content}
      </div>
    </div>
  );
}
