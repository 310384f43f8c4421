// The claimed request: patient, indication and exchange with the hospital, then the choice of
// protocol and urgency.

import {useEffect, useRef, useState, type ReactNode} from 'react';

import type {Shortcut} from '../common/keys';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory, useExam} from '../common/queries';
import {moment} from '../common/time';
import type {Card, Exam, Json} from '../common/types';
import {Button, Dialog, Field, Trouble, useAction} from '../design/controls';
import {AskText} from '../drafts/ask_text';
import {ExamLine, kindText} from '../exam/brief';
import {Changes, ExamFacts, ExamHead} from '../exam/facts';
import {urgencyKeys, useDeskKeys} from './keys';
import {choose, isDoubtful, type Protocol} from './protocols';
import {Question} from './question_dialog';
import {exchangeOf, Risks, risksOf, riskTitle} from './safety';
import {isVital, type Item} from './worklist';

const letters = 'abcdefg';
const renewEvery = 60000;
const isThereFor = 150000; // somebody who has touched nothing for as long has left

/** The server does not take back "modality unknown" when the modality is known. */
export function withoutDoubt<T extends Card | Exam>(exam: T): T {
  const isKnown = !!exam.modality && exam.modality !== 'UNKNOWN';
  const flags = (exam.flags || []).filter((one) => !(isKnown && one === 'modality_unknown'));
  return Object.assign({}, exam, {flags});
}

/**
 * A claim lasts minutes, so that nobody's absence keeps a request: it is renewed while somebody is
 * there.
 * @param exam empty: none
 */
function useClaim(link: Link, exam: string) {
  useEffect(() => {
    if (!exam) return undefined;
    let last = performance.now();
    const touch = () => {
      last = performance.now();
    };
    const kinds = ['keydown', 'pointermove', 'pointerdown'];
    kinds.forEach((kind) => addEventListener(kind, touch));
    const timer = setInterval(() => {
      const isThere = performance.now() - last < isThereFor;
      if (isThere) command('claim', link.role, {exam}).catch(() => {});
    }, renewEvery);
    return () => {
      clearInterval(timer);
      kinds.forEach((kind) => removeEventListener(kind, touch));
    };
  }, [link, exam]);
}

function Exchange({exam}: {exam: Exam}) {
  const all = exchangeOf(exam);
  if (!all.length) return null;
  return (
    <table className="reg-exchange" aria-label={tr('reg_exchange')}>
      <thead>
        <tr>
          <th scope="col">{tr('reg_question')}</th>
          <th scope="col">{tr('reg_answer')}</th>
        </tr>
      </thead>
      <tbody>
        {all.map((one, i) => (
          <tr key={i}>
            <td>
              <span className="soft">{moment(one.at)}</span> {one.question}
            </td>
            <td>{one.answer || <span className="soft">{tr('reg_no_answer')}</span>}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** One of a row of choices, with its key. */
function Choice({
  name,
  hint,
  isChosen,
  onChoose,
  children,
  isOff,
}: {
  name: string;
  hint: string;
  isChosen: boolean;
  onChoose: () => void;
  children?: ReactNode;
  isOff?: boolean;
}) {
  return (
    <label className={'reg-choice' + (isChosen ? ' chosen' : '')}>
      <input type="radio" name={name} checked={isChosen} disabled={isOff} onChange={onChoose} />
      <span>{children}</span>
      {hint && <kbd aria-hidden>{hint.toUpperCase()}</kbd>}
    </label>
  );
}

function Protocols({
  fitting,
  others,
  code,
  onChoose,
}: {
  fitting: Protocol[];
  others: Protocol[];
  code: string;
  onChoose: (code: string) => void;
}) {
  const isOther = !!code && !fitting.some((one) => one.code === code);
  return (
    <fieldset className="reg-choices">
      <legend>{tr('reg_protocol')}</legend>
      {fitting.map((one, i) => (
        <Choice
          key={one.code}
          name="protocol"
          hint={letters[i]}
          isChosen={one.code === code}
          onChoose={() => onChoose(one.code)}>
          <b>{one.name}</b> <span className="soft">{one.code}</span>
        </Choice>
      ))}
      {others.length > 0 && (
        <Field
          label={tr('reg_other_protocols')}
          value={isOther ? code : ''}
          onChange={(wanted: string) => {
            if (wanted) onChoose(wanted);
          }}
          options={[
            ['', '–'],
            ...others.map((one) => [one.code, `${one.code} · ${one.name}`] as [string, string]),
          ]}
        />
      )}
    </fieldset>
  );
}

function Urgencies({
  urgency,
  isFixed,
  onChoose,
}: {
  urgency: string;
  isFixed: boolean;
  onChoose: (urgency: string) => void;
}) {
  return (
    <fieldset className="reg-choices across">
      <legend>{tr('reg_urgency')}</legend>
      {['p0', 'p1', 'p2', 'p3'].map((one, i) => (
        <Choice
          key={one}
          name="urgency"
          hint={String(i)}
          isChosen={one === urgency}
          isOff={isFixed && one !== 'p0'}
          onChoose={() => onChoose(one)}>
          <b>{one.toUpperCase()}</b> {tr('urgency_' + one)}
        </Choice>
      ))}
      {isFixed && <p className="warn">{tr('reg_always_vital')}</p>}
    </fieldset>
  );
}

/** All that a protocol is chosen by, for comparison. */
function essentials({modality, region, procedure, side, sealed}: Card) {
  return JSON.stringify([modality, region, procedure, side, sealed]);
}

/**
 * @param props urgency: that its caller was promised; lost: why it can no longer be decided here;
 *   onLeft: it is no longer in hand
 */
export function Taken({
  link,
  item,
  urgency: promised,
  common,
  tell,
  lost,
  onMore,
  onLeft,
}: {
  link: Link;
  item: Item;
  urgency: string;
  common: Shortcut[];
  tell: (text: string) => void;
  lost: string;
  onMore: () => void;
  onLeft: () => void;
}) {
  const [details] = useExam(link, item.exam);
  const directory = useDirectory();
  const [state, run] = useAction();
  const [code, setCode] = useState('');
  const [wanted, setWanted] = useState(promised);
  const [dialog, setDialog] = useState('');
  const top = useRef<HTMLElement | null>(null);
  const isPhysician = link.role === 'regulator';
  const {exam} = item;
  const card = withoutDoubt(item.card);
  const firstSeen = useRef(essentials(card)).current;
  const [isDeciding, setIsDeciding] = useState(false); // then the event of its end is no news
  useClaim(link, lost ? '' : exam);
  useEffect(() => {
    if (!top.current) return;
    top.current.focus({preventScroll: true});
    const at = top.current.getBoundingClientRect().top;
    const isSeen = at >= 0 && at < innerHeight / 2;
    if (!isSeen) top.current.scrollIntoView({block: 'start'});
  }, []);

  const {fitting, others} = choose(directory ? directory.protocols : [], card);
  const protocol = fitting.concat(others).find((one) => one.code === code) || fitting[0];
  const isFixed = !!protocol && protocol.vital;
  const urgency = isFixed ? 'p0' : wanted || item.urgency;
  const exchange = details
    ? exchangeOf(details)
    : (card.answers || []).map((answer) => ({question: '', answer}));
  const risks = protocol
    ? risksOf(protocol, [card.sealed, details ? details.sealed : undefined], exchange)
    : [];
  const isChanged = essentials(card) !== firstSeen;
  const isUnchecked = !details && exchange.length > 0; // the questions are still loading

  const decide = async (name: string, fields: Json, said: string) => {
    setIsDeciding(true);
    await command(name, link.role, Object.assign({exam}, fields)).finally(() => setIsDeciding(false));
    tell(said);
    onLeft();
  };
  const accept = () =>
    run(() => {
      const fields = {
        relevance: 'pertinent',
        protocol: protocol.code,
        urgency,
        modality: card.modality && card.modality !== 'UNKNOWN' ? undefined : protocol.modality,
        region: card.region ? undefined : protocol.region,
      };
      return decide('accept', fields, tr('reg_accepted', exam, protocol.name, urgency.toUpperCase()));
    });
  const tryAccept = () => {
    if (!protocol || state.isBusy) return;
    if (isDoubtful(protocol, card) || risks.length > 0 || isChanged || isUnchecked) {
      setCode(protocol.code);
      setDialog('doubt');
    } else {
      accept();
    }
  };
  const giveBack = () => !state.isBusy && run(() => decide('release_claim', {}, tr('reg_gave_back', exam)));

  const physician: Shortcut[] = [
    {key: 'v', label: tr('reg_accept'), run: tryAccept},
    {key: 'r', label: tr('reg_refuse'), run: () => setDialog('refuse')},
    {key: 'h', label: tr('reg_hold_it'), run: () => setDialog('hold')},
    ...fitting.map((one, i) => ({key: letters[i], label: one.code, run: () => setCode(one.code)})),
    ...urgencyKeys(setWanted),
  ];
  useDeskKeys(
    lost
      ? common
      : [
          ...(isPhysician ? physician : []),
          {key: 'q', label: tr('reg_ask'), run: () => setDialog('question')},
          {key: 'x', label: tr('reg_give_back'), run: giveBack},
          {key: 'i', label: tr('reg_more'), run: onMore},
          ...common,
        ],
  );

  const phone = card.callback_phone || (card.sealed && card.sealed.callback_phone) || '';
  const close = () => setDialog('');
  // Answers stand beside their questions, not among the facts.
  const facts = details && withoutDoubt(Object.assign({}, details, {answers: []}));
  return (
    <section className="panel reg-taken" ref={top} tabIndex={-1} aria-label={exam} data-exam={exam}>
      {lost && !isDeciding && (
        <p className="reg-lost" role="alert">
          {lost} <Button label={tr('reg_put_away')} onClick={onLeft} />
        </p>
      )}
      <ExamHead exam={Object.assign({}, card, {urgency: item.urgency})}>
        {isVital(item) && item.urgency !== 'p0' && !card.flags.includes('asked_stat') && (
          <span className="warn">{'! ' + tr('flag_asked_stat')}</span>
        )}
      </ExamHead>
      <div className="reg-halves">
        <div>
          <ExamFacts exam={Object.assign({}, card, {answers: []})} details={facts} />
          {details && <Exchange exam={details} />}
        </div>
        {isPhysician ? (
          <div>
            <Protocols
              fitting={fitting}
              others={others}
              code={protocol ? protocol.code : ''}
              onChoose={setCode}
            />
            <Urgencies urgency={urgency} isFixed={isFixed} onChoose={setWanted} />
          </div>
        ) : (
          <p className="soft">{tr('reg_physician')}</p>
        )}
      </div>
      <Trouble text={state.text} />
      <div className="actions reg-decide" hidden={!!lost}>
        {isPhysician && risks.length > 0 && (
          <p className="reg-risks" data-region="risks">
            <b>{riskTitle(protocol)}</b>
            {' · '}
            {[...new Set(risks.map((one) => tr('context_' + one.code)))].join(', ')}
          </p>
        )}
        {isPhysician && (
          <Button
            label={protocol ? tr('reg_accept_as', protocol.name, urgency.toUpperCase()) : tr('reg_accept')}
            hint="v"
            kind="main"
            disabled={!protocol || state.isBusy}
            onClick={tryAccept}
          />
        )}
        <Button label={tr('reg_ask')} hint="q" onClick={() => setDialog('question')} />
        {isPhysician && <Button label={tr('reg_refuse')} hint="r" onClick={() => setDialog('refuse')} />}
        {isPhysician && <Button label={tr('reg_hold_it')} hint="h" onClick={() => setDialog('hold')} />}
        <Button label={tr('reg_give_back')} hint="x" onClick={giveBack} />
        <Button label={tr('reg_more')} hint="i" onClick={onMore} />
      </div>
      {dialog === 'question' && (
        <Question
          exam={exam}
          onClose={close}
          onConfirm={(question: string) => decide('ask_info', {question}, tr('reg_asked', exam))}
        />
      )}
      {dialog === 'refuse' && (
        <AskText
          exam={exam}
          purpose="refuse"
          maxBytes={128}
          title={`${tr('reg_refuse')} ${exam}`}
          text={tr('reg_refuse_how', phone || '?')}
          label={tr('reg_field_reason')}
          confirm={tr('reg_refuse_now')}
          kind="danger"
          choices={['other', 'clinic', 'done', 'later'].map((one) => tr('reg_why_' + one))}
          onClose={close}
          onConfirm={(reason: string) =>
            decide('refuse', {reason, called_back: true}, tr('reg_refused', exam))
          }
        />
      )}
      {dialog === 'hold' && (
        <AskText
          exam={exam}
          purpose="hold"
          maxBytes={128}
          title={`${tr('reg_hold_it')} ${exam}`}
          text={tr('reg_hold_how')}
          label={tr('reg_field_reason')}
          confirm={tr('reg_hold_it')}
          onClose={close}
          onConfirm={(reason: string) => decide('hold', {reason}, tr('reg_held_now', exam))}
        />
      )}
      {dialog === 'doubt' && protocol && (
        <Doubt
          protocol={protocol}
          card={card}
          risks={risks}
          isChanged={isChanged}
          onClose={close}
          onConfirm={() => {
            close();
            accept();
          }}
        />
      )}
    </section>
  );
}

/** Asks before a protocol that is of another kind than the request, or carries a risk. */
function Doubt({
  protocol,
  card,
  risks,
  isChanged,
  onClose,
  onConfirm,
}: {
  protocol: Protocol;
  card: Card;
  risks: {code: string; text: string}[];
  isChanged: boolean;
  onClose: () => void;
  onConfirm: () => void;
}) {
  // Enter, pressed once too often, goes back.
  useEffect(() => {
    const back = document.querySelector(
      'dialog[open] .actions:last-child > :last-child',
    ) as HTMLElement | null;
    if (back) back.focus();
  }, []);
  return (
    <Dialog
      title={`${tr('reg_doubt_title')} ${protocol.name}`}
      exam={card.exam}
      onClose={onClose}
      actions={<Button label={tr('reg_anyway')} kind="danger" onClick={onConfirm} />}>
      <ExamLine exam={card} />
      {isChanged && <p className="warn">{tr('reg_changed_meanwhile')}</p>}
      {isChanged && <Changes exam={card} sealed={card.sealed} />}
      <Risks protocol={protocol} risks={risks} />
      {isDoubtful(protocol, card) && (
        <p>{tr('reg_doubt', protocol.name, kindText(protocol), kindText(card))}</p>
      )}
    </Dialog>
  );
}
