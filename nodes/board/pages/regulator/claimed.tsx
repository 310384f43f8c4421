// The claimed request: patient, indication and messages, then protocol, urgency and instructions.

import {useEffect, useRef, useState} from 'react';

import {AskText, reasonBytes} from '../actions/form_dialog';
import {NoInjection} from '../actions/no_injection';
import {
  arrangeProtocols,
  isDoubtful,
  Mismatch,
  RiskList,
  risksOf,
  RiskSummary,
  type Risks,
} from '../actions/protocols';
import type {ExamMessage, Exchange, Protocol} from '../common/api_types';
import type {Shortcut} from '../common/keys';
import {tr} from '../common/labels';
import {call, command, type Link} from '../common/link';
import type {Unconfirmed} from '../common/outcome';
import {useDirectory, useExam, useLinkState} from '../common/queries';
import type {CommandName} from '../common/routes';
import {dayAndTime} from '../common/time';
import type {Card, Exam} from '../common/types';
import {Button, Dialog, excessBytes, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/draft_status';
import {ExamLine, Twins, UnapprovedScan} from '../exam/brief';
import {Checklist, checklistOf, checksFor} from '../exam/checklist';
import {ExamFacts, Flags} from '../exam/facts';
import {AckChange} from '../exam/history';
import {ChangedValues} from '../exam/order';
import {PatientBanner} from '../exam/patient_banner';
import {ReadHereButton} from '../local/before_cut';
import {isFromSharedCopy} from '../local/mode';
import {unreadFromOthers} from '../messages/conversation';
import {MessageItem, MessagesPart} from '../messages/thread';
import {joined} from '../worklist/text';
import {ProtocolChoice, protocolKeys, UrgencyChoice} from './choices';
import {useDecision} from './decision';
import {urgencyKeys, useScreenKeys} from './keys';
import {RecentExams} from './recent_exams';
import {withCurrentFlags, type Item} from './requests';

const instructionsBytes = 1024;
const renewalMs = 60000;
/** A user who has touched nothing for this long has left. */
const presenceMs = 150000;

/**
 * Renews the claim while the user is present. It expires otherwise, and the request returns to the queue.
 * @param exam Empty: nothing is claimed.
 */
function useClaimRenewal(link: Link, exam: string) {
  useEffect(() => {
    if (!exam) return undefined;
    let touchedAt = performance.now();
    const touch = () => {
      touchedAt = performance.now();
    };
    const kinds = ['keydown', 'pointermove', 'pointerdown'];
    kinds.forEach((kind) => addEventListener(kind, touch));
    const timer = setInterval(() => {
      // A failed renewal shows as a lost claim.
      if (performance.now() - touchedAt < presenceMs) command('claim', link.role, {exam}).catch(() => {});
    }, renewalMs);
    return () => {
      clearInterval(timer);
      kinds.forEach((kind) => removeEventListener(kind, touch));
    };
  }, [link, exam]);
}

/** Focuses the element when it mounts, and scrolls to it if its top is not in view. */
function useInitialFocus() {
  const element = useRef<HTMLElement>(null);
  useEffect(() => {
    element.current?.focus({preventScroll: true});
    const top = element.current?.getBoundingClientRect().top ?? 0;
    if (top < 0 || top >= innerHeight / 2) element.current?.scrollIntoView({block: 'start'});
  }, []);
  return element;
}

function Exchanges({exchanges}: {exchanges: Exchange[]}) {
  if (exchanges.length === 0) return null;
  return (
    <table className="reg-exchange" aria-label={tr('reg_exchange')}>
      <thead>
        <tr>
          <th scope="col">{tr('reg_question')}</th>
          <th scope="col">{tr('context_answer')}</th>
        </tr>
      </thead>
      <tbody>
        {exchanges.map((one, i) => (
          <tr key={i}>
            <td>
              <span className="soft">{dayAndTime(one.at)}</span> {one.question}
            </td>
            <td>{one.answer ? <b>{one.answer}</b> : <span className="soft">{tr('reg_no_answer')}</span>}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface ClaimedProps {
  link: Link;
  item: Item;
  /** Why the request can no longer be decided here. */
  lost: string;
  screenKeys: Shortcut[];
  onConfirmed: (text: string) => void;
  onOpenRecord: () => void;
  onLeave: () => void;
  onClaim: (exam: string) => void;
}

export function Claimed(props: ClaimedProps) {
  const {link, item, lost, screenKeys, onOpenRecord, onLeave} = props;
  const {exam} = item;
  const [details, reload] = useExam(link, exam);
  const directory = useDirectory();
  const [state, run] = useAction();
  const {draft, choose, hasUnseen, isChanged, isPartial} = useDecision(item, details);
  const {protocol: code, urgency: wanted, instructions = '', corrections} = draft.value;
  const setCode = (protocol: string) => choose({protocol});
  const setWanted = (urgency: string) => choose({urgency});
  const [latest, setLatest] = useState<ExamMessage[]>([]);
  const messages = details?.messages ?? [];
  const unread = unreadFromOthers(link.role, latest.length > messages.length ? latest : messages);
  const isBeforeCut = isFromSharedCopy(useLinkState(link), item.card);
  const [dialog, setDialog] = useState<'' | 'question' | 'refuse' | 'hold' | 'doubt'>('');
  // The user's own decision ends the claim too, and must not show as a loss.
  const [isDeciding, setIsDeciding] = useState(false);
  const panel = useInitialFocus();
  const card = withCurrentFlags(item.card);
  useClaimRenewal(link, lost ? '' : exam);

  const isPhysician = link.role === 'regulator';
  const {suggested, others} = arrangeProtocols(directory?.protocols ?? [], card);
  const protocol = directory?.protocols.find((one) => one.code === code) ?? suggested.find(Boolean);
  const urgency = protocol?.vital ? 'p0' : wanted || card.proposed_urgency || item.urgency;
  const exchanges = details
    ? (details.exchanges ?? [])
    : (card.answers ?? []).map((answer) => ({at: '', question: '', answer}));
  const risks = protocol && risksOf(protocol, [card, details]);
  const checks = checksFor(details, protocol?.code, corrections);
  // Without their questions, the answers cannot be checked for risks.
  const isUnchecked = !details && exchanges.length > 0;
  const canAccept = !state.isBusy && !excessBytes(instructions.trim(), instructionsBytes);

  /** Completes a decision that got no answer, once the exam shows it. */
  const settle = useRef<(now: Exam) => unknown>(undefined);
  useEffect(() => void (details && settle.current?.(details)), [details]);
  const decide = async (name: CommandName, fields: object, confirmation: string) => {
    const finish = () => {
      if (draft.source.content && ['accept', 'refuse'].includes(name)) draft.clear();
      props.onConfirmed(confirmation);
      onLeave();
    };
    setIsDeciding(true);
    try {
      await command(name, link.role, {exam, ...fields}).finally(() => setIsDeciding(false));
    } catch (error) {
      const {isRecordedIn} = error as Partial<Unconfirmed>;
      if (isRecordedIn) settle.current = (now) => isRecordedIn(now) && finish();
      reload();
      throw error;
    }
    finish();
  };
  const accept = async () => {
    if (!protocol) return;
    const fields = {
      revision: card.revision,
      relevance: 'pertinent',
      protocol: protocol.code,
      urgency,
      modality: card.modality ? undefined : protocol.modality,
      region: card.region ? undefined : protocol.region,
      instructions: instructions.trim() || undefined,
      checklist: checklistOf(checks),
    };
    await decide('accept', fields, tr('reg_accepted', exam, protocol.name, urgency.toUpperCase()));
  };
  const [isUnsure, setIsUnsure] = useState(false);
  const onScreen = useRef('');
  onScreen.current = JSON.stringify([protocol?.code, urgency, instructions, corrections, dialog, isChanged]);
  /** The screen can be a second behind the messages, and can change while they are checked. */
  const checkAndAccept = async () => {
    const pressedOn = onScreen.current;
    const [now, isUnseen] = await Promise.all([call(`exams/${exam}`).catch(() => null), hasUnseen()]);
    setLatest(now?.messages ?? []);
    setIsUnsure(!now || isUnseen);
    const isClear = now && !isUnseen && unreadFromOthers(link.role, now.messages).length === 0;
    return isClear && onScreen.current === pressedOn ? accept() : setDialog((open) => open || 'doubt');
  };
  const tryAccept = () => {
    if (!protocol || !canAccept) return;
    const hasWarning = isDoubtful(protocol, card) || !!risks?.items.length || unread.length > 0;
    if (!hasWarning && !isChanged && !isPartial && !isUnchecked) {
      run(checkAndAccept);
      return;
    }
    if (draft.isLoaded) setCode(protocol.code);
    setDialog('doubt');
  };
  const release = () => !state.isBusy && run(() => decide('release_claim', {}, tr('reg_released', exam)));
  const focusInstructions = () =>
    panel.current?.querySelector<HTMLElement>('[data-purpose=instructions]')?.focus();

  const physicianKeys: Shortcut[] = [
    {key: 'v', label: tr('reg_accept'), run: tryAccept},
    {key: 'r', label: tr('reg_refuse'), run: () => setDialog('refuse')},
    {key: 'h', label: tr('action_hold'), run: () => setDialog('hold')},
    {key: 'o', label: tr('field_instructions'), run: focusInstructions},
    ...suggested.map((one, i) => ({key: protocolKeys[i], label: one.name, run: () => setCode(one.code)})),
    ...urgencyKeys(setWanted),
  ];
  const ownKeys: Shortcut[] = [
    ...(isPhysician ? physicianKeys : []),
    {key: 'q', label: tr('reg_ask'), run: () => setDialog('question')},
    {key: 'x', label: tr('reg_release'), run: release},
    {key: 'i', label: tr('reg_record'), run: onOpenRecord},
  ];
  useScreenKeys(lost ? screenKeys : [...ownKeys, ...screenKeys]);

  const close = () => setDialog('');
  return (
    <section className="panel reg-taken" ref={panel} tabIndex={-1} aria-label={exam} data-exam={exam}>
      <PatientBanner exam={{...card, urgency: item.urgency}}>
        <Button label={tr('reg_record')} hint="i" kind="quiet" icon="document" onClick={onOpenRecord} />
      </PatientBanner>
      {lost && !isDeciding && (
        <div className="callout reg-lost row" role="alert">
          <b>{isBeforeCut ? tr('reg_before_cut', exam) : lost}</b>
          {isBeforeCut && details && <ReadHereButton link={link} exam={details} onTaken={props.onClaim} />}
          <Button label={tr('reg_put_away')} kind={isBeforeCut ? 'quiet' : 'main'} onClick={onLeave} />
        </div>
      )}
      <div className="reg-halves">
        <div>
          <div className="reg-warnings">
            <Flags exam={card} />
          </div>
          <UnapprovedScan exam={details} />
          {details?.tasks.some((one) => one.twins) && (
            <div className="callout">
              <b>{tr('task_phoned_before')}</b>
              <Twins rows={[details]} />
            </div>
          )}
          <AckChange exam={details ?? card} link={link} />
          {/* Answers stand beside their questions, not among the facts. */}
          <ExamFacts
            exam={{...card, answers: []}}
            details={details && withCurrentFlags({...details, answers: []})}
            hasBanner>
            <RecentExams card={card} link={link} />
          </ExamFacts>
          <Exchanges exchanges={exchanges} />
          {details && <MessagesPart link={link} exam={details} onSent={reload} />}
        </div>
        {isPhysician ? (
          <div className="reg-decision">
            <ProtocolChoice
              suggested={suggested}
              others={others}
              code={protocol?.code ?? ''}
              onChoose={setCode}
            />
            <UrgencyChoice urgency={urgency} isFixed={protocol?.vital} onChoose={setWanted} />
            <Checklist
              exam={details}
              checks={checks}
              onCorrect={(one) => choose({corrections: {...corrections, ...one}})}
            />
            <NoInjection value={instructions} onChange={(text) => choose({instructions: text})} />
            <Field
              label={`${tr('field_instructions')} (O)`}
              value={instructions}
              onChange={(text) => choose({instructions: text})}
              isLong
              rows={2}
              maxBytes={instructionsBytes}
              purpose="instructions"
            />
            <DraftStatus
              draft={draft}
              describe={(one) => joined(one.protocol, one.urgency?.toUpperCase(), one.instructions)}
            />
            {isChanged && draft.source.content && <p className="warn">{tr('reg_changed_since')}</p>}
          </div>
        ) : (
          <p className="callout calm">{tr('reg_physician')}</p>
        )}
      </div>
      <div className="actions reg-decide" hidden={!!lost}>
        {state.text && <Trouble text={state.text} />}
        {isPhysician && risks && <RiskSummary risks={risks} />}
        {isPhysician && directory && !protocol && <span className="warn">{tr('reg_choose_protocol')}</span>}
        {isPhysician && (
          <Button
            label={protocol ? tr('reg_accept_as', protocol.name, urgency.toUpperCase()) : tr('reg_accept')}
            hint="v"
            kind="main"
            disabled={!protocol || !canAccept}
            onClick={tryAccept}
          />
        )}
        <Button
          label={tr('reg_ask')}
          hint="q"
          kind={isPhysician ? 'plain' : 'main'}
          onClick={() => setDialog('question')}
        />
        {isPhysician && <Button label={tr('reg_refuse')} hint="r" onClick={() => setDialog('refuse')} />}
        <span className="page-actions">
          {isPhysician && (
            <Button label={tr('action_hold')} hint="h" kind="quiet" onClick={() => setDialog('hold')} />
          )}
          <Button label={tr('reg_release')} hint="x" kind="quiet" onClick={release} />
        </span>
      </div>
      {dialog === 'question' && (
        <QuestionDialog
          details={details}
          card={card}
          onClose={close}
          onConfirm={(question) => decide('ask_info', {question}, tr('reg_asked', exam))}
        />
      )}
      {dialog === 'refuse' && (
        <RefuseDialog
          card={card}
          onClose={close}
          onConfirm={(reason) => decide('refuse', {reason, called_back: true}, tr('reg_refused', exam))}
        />
      )}
      {dialog === 'hold' && (
        <HoldDialog
          card={card}
          onClose={close}
          onConfirm={(reason) => decide('hold', {reason}, tr('reg_held_now', exam))}
        />
      )}
      {dialog === 'doubt' && protocol && risks && (
        <DoubtDialog
          isUnsure={isUnsure || !draft.isLoaded || !!draft.source.content?.others?.length}
          protocol={protocol}
          card={card}
          risks={risks}
          isChanged={isChanged}
          urgency={urgency}
          unread={unread}
          onClose={close}
          onConfirm={() => {
            close();
            run(accept);
          }}
        />
      )}
    </section>
  );
}

// The dialogs of a claimed request: question, refusal, hold, and the confirmation of a protocol.
// They need only the card of the claim's event. If they waited for the exam's details and its actions, a text
// typed right after the shortcut would be taken for more shortcuts.

const usualQuestions = ['creatinine', 'pregnancy', 'since', 'side', 'allergy'];
const usualRefusals = ['other', 'clinic', 'done', 'later'];

interface TextDialogProps {
  card: Card;
  onClose: () => void;
  onConfirm: (text: string) => Promise<void>;
}

/** A question is short, since it is read out on the phone and on small screens. */
function QuestionDialog({card, details, ...handlers}: TextDialogProps & {details: Exam | null}) {
  const mayBePregnant = !details?.checks?.length || details.checks.some(({item}) => item === 'pregnancy');
  const questions = usualQuestions.filter((one) => one !== 'pregnancy' || mayBePregnant);
  return (
    <AskText
      exam={card.exam}
      purpose="ask_info"
      maxBytes={reasonBytes}
      title={`${tr('reg_ask')} · ${card.exam}`}
      text={tr('reg_ask_how')}
      label={tr('reg_question')}
      confirm={tr('reg_ask')}
      phrases={questions.map((one) => tr(`reg_ask_${one}`))}
      {...handlers}>
      <ExamLine exam={card} />
    </AskText>
  );
}

function RefuseDialog({card, ...handlers}: TextDialogProps) {
  return (
    <AskText
      exam={card.exam}
      purpose="refuse"
      maxBytes={reasonBytes}
      title={`${tr('reg_refuse')} ${card.exam}`}
      text={tr('reg_refuse_how', card.callback_phone || card.sealed?.callback_phone || '?')}
      label={tr('reason')}
      confirm={tr('reg_refuse_now')}
      kind="danger"
      choices={usualRefusals.map((one) => tr(`reg_why_${one}`))}
      {...handlers}>
      <ExamLine exam={card} />
    </AskText>
  );
}

function HoldDialog({card, ...handlers}: TextDialogProps) {
  return (
    <AskText
      exam={card.exam}
      purpose="hold"
      maxBytes={reasonBytes}
      title={`${tr('action_hold')} ${card.exam}`}
      text={tr('reg_hold_how')}
      label={tr('reason')}
      confirm={tr('action_hold')}
      {...handlers}>
      <ExamLine exam={card} />
    </AskText>
  );
}

/** Puts the focus on the open dialog's Back button, so that one Enter too many confirms nothing. */
function useFocusOnBack() {
  useEffect(() => document.querySelector<HTMLElement>('dialog[open] > .actions > :last-child')?.focus(), []);
}

interface DoubtDialogProps {
  isUnsure: boolean;
  protocol: Protocol;
  card: Card;
  risks: Risks;
  isChanged: boolean;
  urgency: string;
  unread: ExamMessage[];
  onClose: () => void;
  onConfirm: () => void;
}

/** Asks before a protocol that does not fit the request, carries a risk, or may ignore a message. */
function DoubtDialog({
  protocol,
  card,
  risks,
  isChanged,
  urgency,
  unread,
  onClose,
  onConfirm,
  isUnsure,
}: DoubtDialogProps) {
  useFocusOnBack();
  return (
    <Dialog
      title={tr('reg_doubt_title', `${protocol.name}, ${urgency.toUpperCase()}`)}
      exam={card.exam}
      onClose={onClose}
      actions={<Button label={tr('reg_anyway')} kind="danger" onClick={onConfirm} />}>
      <ExamLine exam={card} />
      {isChanged && <p className="warn">{tr('reg_changed_meanwhile')}</p>}
      {isChanged && <ChangedValues exam={card} />}
      {isUnsure && <p className="warn">{tr('reg_unsure')}</p>}
      {unread.length > 0 && (
        <div className="thread" data-region="unread">
          <b className="warn">{tr('reg_unread')}</b>
          <ol tabIndex={0} aria-label={tr('reg_unread')}>
            {unread.map((one) => (
              <MessageItem key={one.message} message={one} role="regulator" />
            ))}
          </ol>
        </div>
      )}
      <RiskList risks={risks} />
      {isDoubtful(protocol, card) && <Mismatch protocol={protocol} request={card} />}
    </Dialog>
  );
}
