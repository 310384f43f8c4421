// The queue of requests to regulate: the user's own, the waiting ones, then those that others have claimed.

import type {KeyboardEvent} from 'react';

import {placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {usePolling, useTicks} from '../common/queries';
import {durationText} from '../common/time';
import {Badge, Empty, Panel} from '../design/layout';
import {Side} from '../exam/facts';
import {countOf, type ExamList} from '../exam/lists';
import {examName} from '../exam/wording';
import {PendingList} from '../shell/outage';
import {isDue, waitOf} from '../waits/causes';
import {UrgencyCode} from '../worklist/columns';
import {classes, joined} from '../worklist/text';
import type {RegulationState} from './regulation_state';
import {inState, receivedAt, shownMax, totalOf, type Item} from './requests';

/** Why a request ranks ahead of its urgency. */
const rankingFlags = ['vital_procedure', 'urgency_lowered', 'asked_stat', 'vital_question'];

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
  isLate: boolean;
  isMine: boolean;
  isCurrent: boolean;
  isAlerting: boolean;
  hasUnread: boolean;
  onOpen: () => void;
}

function Request({item, now, isLate, isMine, isCurrent, isAlerting, hasUnread, onOpen}: RequestProps) {
  const {card, state} = item;
  const flag = item.urgency !== 'p0' && rankingFlags.find((one) => card.flags.includes(one));
  const isOthers = state === 'IN_REGULATION' && !isMine;
  return (
    <button
      type="button"
      className={classes('reg-item', isOthers && 'others', isAlerting && 'ringing')}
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
        <Side exam={card} /> {joined(examName(card), card.order?.question[0])}
      </span>
      <small className="reg-cut ellipsis">{placeName(card.establishment)}</small>
      <small className="number">{item.exam}</small>
      <span className="reg-wide reg-warnings">
        {flag && <Badge tone={flag === 'vital_question' ? 'warn' : 'bad'}>{tr(`flag_${flag}`)}</Badge>}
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
  /** All open exams, which give the length of a long queue. */
  open: ExamList;
  /** The exams with an unread message. */
  unread: string[];
  onOpen: (item: Item) => void;
}

export function Queue({user, link, state, open, unread, onOpen}: QueueProps) {
  useTicks();
  const waiting = inState(state.requests, 'REQUESTED');
  const claimed = inState(state.requests, 'IN_REGULATION');
  const mine = claimed.filter((one) => one.by === user);
  const others = claimed.filter((one) => one.by !== user);
  const items = [...mine, ...waiting.slice(0, shownMax), ...others];
  const late = new Set(open.rows.filter((row) => isDue(waitOf(row, 'regulator'))).map((row) => row.exam));
  const isCut = waiting.length > shownMax;
  const total = totalOf(waiting.length, open.isLoaded ? countOf(open, {states: ['REQUESTED']}) : undefined);
  usePolling(() => isCut && open.reload()); // a request at the back of a long queue comes without an event
  return (
    <div className="reg-waiting">
      <Panel
        title={tr('reg_waiting')}
        count={state.isLoaded ? total : undefined}
        actions={others.length > 0 && <small>{tr('reg_elsewhere', others.length)}</small>}
        isFlush>
        {!state.isLoaded && <PendingList link={link} />}
        {state.isLoaded && items.length === 0 && (
          <Empty icon="check" title={tr('reg_none')} hint={tr('reg_none_how')} />
        )}
        {isCut && <p className="panel-note">{tr('reg_cut', shownMax)}</p>}
        <ul className="reg-list" onKeyDown={moveFocus}>
          {items.map((item) => (
            <li key={item.exam}>
              <Request
                item={item}
                now={link.now()}
                isLate={item.state === 'REQUESTED' && late.has(item.exam)}
                isMine={mine.includes(item)}
                isCurrent={item.exam === state.current?.exam}
                isAlerting={state.alerting.has(item.exam)}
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
