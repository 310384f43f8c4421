// The queue of requests to regulate: the user's own, the waiting ones, then those that others have claimed.

import type {KeyboardEvent} from 'react';

import {placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {useTicks} from '../common/queries';
import {durationText} from '../common/time';
import {Badge, Empty, Panel} from '../design/layout';
import {Side} from '../exam/facts';
import {PendingList} from '../shell/outage';
import {UrgencyCode} from '../worklist/columns';
import {classes, joined} from '../worklist/text';
import type {RegulationState} from './regulation_state';
import {inState, isOverdue, isVital, receivedAt, type Item} from './requests';

const queueButtons = () => [...document.querySelectorAll<HTMLElement>('.reg-item')];

export function focusQueue() {
  queueButtons()[0]?.focus();
}

function moveFocus(event: KeyboardEvent) {
  const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
  if (!step) return;
  event.preventDefault();
  const all = queueButtons();
  all[all.indexOf(event.target as HTMLElement) + step]?.focus();
}

interface RequestProps {
  item: Item;
  now: number;
  isMine: boolean;
  isCurrent: boolean;
  isRinging: boolean;
  hasUnread: boolean;
  onOpen: () => void;
}

function Request({item, now, isMine, isCurrent, isRinging, hasUnread, onOpen}: RequestProps) {
  const {card, state} = item;
  const isLate = isOverdue(item, now);
  const isOthers = state === 'IN_REGULATION' && !isMine;
  return (
    <button
      type="button"
      className={classes('reg-item', isOthers && 'others', isRinging && 'ringing')}
      aria-current={isCurrent || undefined}
      data-exam={item.exam}
      onClick={onOpen}>
      <UrgencyCode value={item.urgency} />
      <span className="reg-cut ellipsis">
        <b>{patientName(card.sealed) || tr('unknown')}</b>{' '}
        <span className="soft">{patientAge(card.sealed).split(' · ')[0]}</span>
      </span>
      <span className={classes('number', isLate && 'bad')} title={isLate ? tr('reg_too_long') : undefined}>
        {(isLate ? '! ' : '') + durationText(now - receivedAt(item))}
      </span>
      <span className="reg-cut ellipsis reg-wide">
        <Side exam={card} /> {joined(card.name, card.order?.question[0])}
      </span>
      <small className="reg-cut ellipsis">{placeName(card.establishment)}</small>
      <small className="number">{item.exam}</small>
      <span className="reg-wide reg-warnings">
        {isVital(item) && item.urgency !== 'p0' && <Badge tone="bad">{tr('flag_asked_stat')}</Badge>}
        {state === 'REQUESTED' && !!card.answers?.length && <Badge tone="good">{tr('reg_answered')}</Badge>}
        {hasUnread && <Badge tone="info">{tr('reg_unread')}</Badge>}
        {isMine && !isCurrent && <Badge tone="info">{tr('reg_yours')}</Badge>}
        {isOthers && <Badge>{item.by ? tr('reg_by', item.by) : tr('reg_by_other')}</Badge>}
      </span>
    </button>
  );
}

interface QueueProps {
  user: string;
  link: Link;
  state: RegulationState;
  /** The exams with an unread message. */
  unread: string[];
  onOpen: (item: Item) => void;
}

export function Queue({user, link, state, unread, onOpen}: QueueProps) {
  useTicks();
  const waiting = inState(state.requests, 'REQUESTED');
  const claimed = inState(state.requests, 'IN_REGULATION');
  const mine = claimed.filter((one) => one.by === user);
  const others = claimed.filter((one) => one.by !== user);
  const items = [...mine, ...waiting, ...others];
  return (
    <div className="reg-waiting">
      <Panel
        title={tr('reg_waiting')}
        count={waiting.length}
        actions={others.length > 0 && <small>{tr('reg_elsewhere', others.length)}</small>}
        isFlush>
        {!state.isLoaded && <PendingList link={link} />}
        {state.isLoaded && items.length === 0 && (
          <Empty icon="check" title={tr('reg_none')}>
            <p>{tr('reg_none_how')}</p>
          </Empty>
        )}
        <ul className="reg-list" onKeyDown={moveFocus}>
          {items.map((item) => (
            <li key={item.exam}>
              <Request
                item={item}
                now={link.now()}
                isMine={mine.includes(item)}
                isCurrent={item.exam === state.current?.exam}
                isRinging={state.ringing.has(item.exam)}
                hasUnread={unread.includes(item.exam)}
                onOpen={() => onOpen(item)}
              />
            </li>
          ))}
        </ul>
      </Panel>
    </div>
  );
}
