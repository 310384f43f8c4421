// The tabs beside an exam: messages, images and timeline, after any that a screen adds.

import {useState, type ReactNode} from 'react';

import {tr, trCount} from '../common/labels';
import type {Link} from '../common/link';
import type {Exam} from '../common/types';
import {Tabs} from '../design/layout';
import {Messages} from '../messages/thread';
import {PacsPriors, Studies} from './images';
import {Routing, Timeline} from './timeline';

export interface FileTab {
  /** The key of its label. */
  name: string;
  count?: number;
  /** It is known to hold nothing, so another tab opens first. */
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
  const messageCount = exam.messages?.length ?? 0;
  const [chosen, setCurrent] = useState('');
  const [second] = useState(messageCount > 0 ? 'thread_title' : 'story');
  const current = chosen || (priors && !priors.isEmpty ? priors.name : second);
  const clinical: FileTab[] = [
    {name: 'thread_title', count: messageCount, content: <Messages link={link} exam={exam} onSent={again} />},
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
        <Routing exam={exam} link={link} viewer={viewer} reason={reason} />
        <Timeline exam={exam} />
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
