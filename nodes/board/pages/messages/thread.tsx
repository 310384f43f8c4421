// The messages on an exam. A message counts as read only when its addressee says so or answers,
// because a screen that is open is not always watched.

import './labels';
import './messages.css';

import {useEffect, useRef} from 'react';

import {offers} from '../actions/actions';
import type {ExamMessage} from '../common/api_types';
import {tr, trCount} from '../common/labels';
import {command, randomId, type Link} from '../common/link';
import {patientName} from '../common/patient';
import {dayAndTime} from '../common/time';
import type {Exam} from '../common/types';
import {Button, excessBytes, Field, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {Badge} from '../design/layout';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft} from '../drafts/drafts';
import {classes} from '../worklist/text';
import {addresseeOf, addresseesFor, defaultAddressee, unreadFor} from './conversation';

const messageBytes = 1024;

interface MessagesProps {
  link: Link;
  exam: Exam;
  /** Called after a message was sent or marked as read. */
  onSent?: () => void;
}

export function MessageItem({message, role}: {message: ExamMessage; role: string}) {
  const sender = addresseeOf(message.role);
  const isNew = unreadFor(role, [message]).length > 0;
  const mark = message.read[message.read.length - 1];
  return (
    <li className={classes('message', sender === addresseeOf(role) && 'own', isNew && 'new')}>
      <div className="message-head">
        <b>{message.from}</b>
        <small>
          {tr(`party_${sender}`)} → {tr(`party_${addresseeOf(message.to)}`)}
        </small>
        <small className="number">{dayAndTime(message.at)}</small>
      </div>
      <pre>{message.text}</pre>
      <small>
        {message.unread || !mark ? tr('thread_unread') : tr('thread_read_by', mark.by, dayAndTime(mark.at))}
      </small>
    </li>
  );
}

function Composer({link, exam, onSent}: MessagesProps & {onSent: () => void}) {
  const draft = useDraft(exam.exam, 'message', '', {about: patientName(exam.sealed)});
  const chosen = useDraft(exam.exam, 'message_to', '');
  const [state, run] = useAction();
  const to = chosen.value || defaultAddressee(link.role, exam.messages ?? [], !!exam.reader);
  const text = draft.value.trim();
  const type = (typed: string) => {
    if (!chosen.value) chosen.set(to); // a message that arrives meanwhile must not change the addressee
    draft.set(typed);
  };
  const send = async () => {
    const message = draft.source.content?.report ?? randomId();
    await command('post_message', link.role, {exam: exam.exam, message, to, text});
    draft.clear();
    chosen.clear();
    onSent();
  };
  const options = addresseesFor(link.role).map((one): [string, string] => [one, tr(`party_${one}`)]);
  return (
    <div className="composer">
      <Field
        label={tr('thread_text')}
        value={draft.value}
        onChange={type}
        isLong
        rows={2}
        maxBytes={messageBytes}
        purpose="message"
        isReadOnly={state.isBusy}
        hint={tr('thread_how')}
      />
      <div className="composer-send row inline-fields">
        <Field label={tr('thread_to')} value={to} onChange={chosen.set} options={options} />
        <Button
          label={tr('thread_send')}
          icon="message"
          disabled={!text || state.isBusy || excessBytes(text, messageBytes) > 0}
          onClick={() => run(send)}
        />
      </div>
      <DraftStatus draft={draft} />
      {state.text && <Trouble text={state.text} />}
    </div>
  );
}

export function Messages({link, exam, onSent}: MessagesProps) {
  const [state, run] = useAction();
  const list = useRef<HTMLOListElement>(null);
  const messages = exam.messages ?? [];
  const mayPost = offers(exam, 'post_message');
  const mayMark = offers(exam, 'read_messages') && unreadFor(link.role, messages).length > 0;
  useEffect(() => {
    list.current?.scrollTo(0, list.current.scrollHeight);
  }, [messages.length]);
  const markRead = async () => {
    const through = messages[messages.length - 1]?.message;
    if (mayMark) await command('read_messages', link.role, {exam: exam.exam, through});
    onSent?.();
  };
  if (exam.withheld) return null;
  return (
    <div className="thread" data-region="messages" data-exam={exam.exam}>
      {messages.length === 0 ? (
        <p className="soft">{tr('thread_none')}</p>
      ) : (
        <ol ref={list} tabIndex={0} aria-label={tr('thread_title')}>
          {messages.map((one) => (
            <MessageItem key={one.message} message={one} role={link.role} />
          ))}
        </ol>
      )}
      {mayMark && (
        <Button
          label={tr('thread_mark')}
          icon="check"
          disabled={state.isBusy}
          onClick={() => run(markRead)}
        />
      )}
      {state.text && <Trouble text={state.text} />}
      {mayPost && <Composer key={exam.exam} link={link} exam={exam} onSent={() => run(markRead)} />}
    </div>
  );
}

/** @param props row: of a query with `?role=`, which gives it `unread`. */
export function UnreadBadge({row}: {row: {unread?: number}}) {
  if (!row.unread) return null;
  return (
    <Badge tone="info">
      <Icon name="message" /> <span aria-hidden>{row.unread}</span>
      <span className="visually-hidden">{trCount('thread_count', row.unread)}</span>
    </Badge>
  );
}

/** A thread beside a form. It stays folded while it is empty, to leave room for the form. */
export function MessagesPart({link, exam, onSent}: {link: Link; exam: Exam; onSent?: () => void}) {
  const count = exam.messages?.length ?? 0;
  return (
    <details className="part" open={count > 0}>
      <summary>
        <b>{tr(count > 0 ? 'thread_title' : 'thread_write')}</b> <UnreadBadge row={exam} />
      </summary>
      <Messages link={link} exam={exam} onSent={onSent} />
    </details>
  );
}
