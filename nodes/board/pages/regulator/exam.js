// The claimed request: patient, indication and exchange with the hospital, then the choice of
// protocol and urgency.

import {Changes, ExamFacts, ExamHead} from '../common/exam.js';
import {ExamLine, kindText} from '../common/exam_brief.js';
import {tr} from '../common/labels.js';
import {command} from '../common/link.js';
import {AskText, Button, Dialog, Field, h, moment, Trouble, useAction, useDirectory, useExam} from '../common/ui.js';

import {urgencyKeys, useDeskKeys} from './keys.js';
import {choose, isDoubtful} from './protocols.js';
import {Question} from './question_dialog.js';
import {exchangeOf, Risks, risksOf, riskTitle} from './safety.js';
import {isVital} from './worklist.js';



/** @typedef {import('../common/types').Card} Card */
/** @typedef {import('../common/types').Exam} Exam */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {import('../common/ui.js').Shortcut} Shortcut */
/** @typedef {import('./protocols.js').Protocol} Protocol */
/** @typedef {import('./worklist.js').Item} Item */

const letters = 'abcdefg';
const renewEvery = 60000;
const isThereFor = 150000;  // somebody who has touched nothing for as long has left

/**
 * The server does not take back "modality unknown" when the modality is known.
 * @template {Card | Exam} T
 * @param {T} exam
 * @returns {T}
 */
export function withoutDoubt(exam) {
  const isKnown = !!exam.modality && exam.modality !== 'UNKNOWN';
  const flags = (exam.flags || []).filter((one) => !(isKnown && one === 'modality_unknown'));
  return Object.assign({}, exam, {flags});
}

/**
 * A claim lasts minutes, so that nobody's absence keeps a request: it is renewed while somebody is
 * there.
 * @param {Link} link
 * @param {string} exam empty: none
 */
function useClaim(link, exam) {
  React.useEffect(() => {
    if (!exam) return undefined;
    let last = performance.now();
    const touch = () => { last = performance.now(); };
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

/** @param {{exam: Exam}} props */
function Exchange({exam}) {
  const all = exchangeOf(exam);
  if (!all.length) return null;
  return h(
      'table', {className: 'reg-exchange', 'aria-label': tr('reg_exchange')},
      h('thead', null,
        h('tr', null, h('th', {scope: 'col'}, tr('reg_question')),
          h('th', {scope: 'col'}, tr('reg_answer')))),
      h('tbody', null,
        ...all.map(
            (one, i) =>
                h('tr', {key: i},
                  h('td', null, h('span', {className: 'soft'}, moment(one.at)), ' ', one.question),
                  h('td', null,
                    one.answer || h('span', {className: 'soft'}, tr('reg_no_answer')))))));
}

/**
 * One of a row of choices, with its key.
 * @param {{name: string, hint: string, isChosen: boolean, onChoose: () => void, children?: any,
 *     isOff?: boolean}} props
 */
function Choice({name, hint, isChosen, onChoose, children, isOff}) {
  return h(
      'label', {className: 'reg-choice' + (isChosen ? ' chosen' : '')},
      h('input', {type: 'radio', name, checked: isChosen, disabled: isOff, onChange: onChoose}),
      h('span', null, children), hint && h('kbd', {'aria-hidden': true}, hint.toUpperCase()));
}

/**
 * @param {{fitting: Protocol[], others: Protocol[], code: string, onChoose: (code: string) =>
 *     void}} props
 */
function Protocols({fitting, others, code, onChoose}) {
  const isOther = !!code && !fitting.some((one) => one.code === code);
  return h(
      'fieldset', {className: 'reg-choices'}, h('legend', null, tr('reg_protocol')),
      ...fitting.map(
          (one, i) =>
              h(Choice, {
                key: one.code,
                name: 'protocol',
                hint: letters[i],
                isChosen: one.code === code,
                onChoose: () => onChoose(one.code)
              },
                h('b', null, one.name), ' ', h('span', {className: 'soft'}, one.code))),
      others.length > 0 && h(Field, {
        label: tr('reg_other_protocols'),
        value: isOther ? code : '',
        onChange: (/** @type {string} */ wanted) => {
          if (wanted) onChoose(wanted);
        },
        options: [
          ['', '–'],
          ...others.map(
              (one) => /** @type {[string, string]} */ ([one.code, `${one.code} · ${one.name}`]))
        ]
      }));
}

/** @param {{urgency: string, isFixed: boolean, onChoose: (urgency: string) => void}} props */
function Urgencies({urgency, isFixed, onChoose}) {
  return h(
      'fieldset', {className: 'reg-choices across'}, h('legend', null, tr('reg_urgency')),
      ...['p0', 'p1', 'p2', 'p3'].map(
          (one, i) =>
              h(Choice, {
                key: one,
                name: 'urgency',
                hint: String(i),
                isChosen: one === urgency,
                isOff: isFixed && one !== 'p0',
                onChoose: () => onChoose(one)
              },
                h('b', null, one.toUpperCase()), ' ', tr('urgency_' + one))),
      isFixed && h('p', {className: 'warn'}, tr('reg_always_vital')));
}

/**
 * All that a protocol is chosen by, for comparison.
 * @param {Card} card
 */
function essentials({modality, region, procedure, side, sealed}) {
  return JSON.stringify([modality, region, procedure, side, sealed]);
}

/**
 * @param {{link: Link, item: Item, urgency: string, common: Shortcut[], tell: (text: string) =>
 *     void, lost: string, onMore: () => void, onLeft: () => void}} props urgency: that its caller
 * was promised; lost: why it can no longer be decided here; onLeft: it is no longer in hand
 */
export function Taken({link, item, urgency: promised, common, tell, lost, onMore, onLeft}) {
  const [details] = useExam(link, item.exam);
  const directory = useDirectory();
  const [state, run] = useAction();
  const [code, setCode] = React.useState('');
  const [wanted, setWanted] = React.useState(promised);
  const [dialog, setDialog] = React.useState('');
  const top = React.useRef(/** @type {HTMLElement | null} */ (null));
  const isPhysician = link.role === 'regulator';
  const {exam} = item;
  const card = withoutDoubt(item.card);
  const firstSeen = React.useRef(essentials(card)).current;
  const [isDeciding, setIsDeciding] =
      React.useState(false);  // then the event of its end is no news
  useClaim(link, lost ? '' : exam);
  React.useEffect(() => {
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
  const exchange = details ? exchangeOf(details) :
                             (card.answers || []).map((answer) => ({question: '', answer}));
  const risks = protocol ?
      risksOf(protocol, [card.sealed, details ? details.sealed : undefined], exchange) :
      [];
  const isChanged = essentials(card) !== firstSeen;
  const isUnchecked = !details && exchange.length > 0;  // the questions are still loading

  /**
   * @param {string} name
   * @param {import('../common/types').Json} fields
   * @param {string} said
   */
  const decide = async (name, fields, said) => {
    setIsDeciding(true);
    await command(name, link.role, Object.assign({exam}, fields))
        .finally(() => setIsDeciding(false));
    tell(said);
    onLeft();
  };
  const accept = () => run(() => {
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
  const giveBack = () =>
      !state.isBusy && run(() => decide('release_claim', {}, tr('reg_gave_back', exam)));

  /** @type {Shortcut[]} */
  const physician = [
    {key: 'v', label: tr('reg_accept'), run: tryAccept},
    {key: 'r', label: tr('reg_refuse'), run: () => setDialog('refuse')},
    {key: 'h', label: tr('reg_hold_it'), run: () => setDialog('hold')},
    ...fitting.map((one, i) => ({key: letters[i], label: one.code, run: () => setCode(one.code)})),
    ...urgencyKeys(setWanted),
  ];
  useDeskKeys(lost ? common : [
    ...(isPhysician ? physician : []),
    {key: 'q', label: tr('reg_ask'), run: () => setDialog('question')},
    {key: 'x', label: tr('reg_give_back'), run: giveBack},
    {key: 'i', label: tr('reg_more'), run: onMore},
    ...common,
  ]);

  const phone = card.callback_phone || (card.sealed && card.sealed.callback_phone) || '';
  const close = () => setDialog('');
  // Answers stand beside their questions, not among the facts.
  const facts = details && withoutDoubt(Object.assign({}, details, {answers: []}));
  return h(
      'section',
      {className: 'panel reg-taken', ref: top, tabIndex: -1, 'aria-label': exam, 'data-exam': exam},
      lost && !isDeciding &&
          h('p', {className: 'reg-lost', role: 'alert'}, lost, ' ',
            h(Button, {label: tr('reg_put_away'), onClick: onLeft})),
      h(ExamHead, {exam: Object.assign({}, card, {urgency: item.urgency})},
        isVital(item) && item.urgency !== 'p0' && !card.flags.includes('asked_stat') &&
            h('span', {className: 'warn'}, '! ' + tr('flag_asked_stat'))),
      h('div', {className: 'reg-halves'},
        h('div', null, h(ExamFacts, {exam: Object.assign({}, card, {answers: []}), details: facts}),
          details && h(Exchange, {exam: details})),
        isPhysician ?
            h('div', null,
              h(Protocols,
                {fitting, others, code: protocol ? protocol.code : '', onChoose: setCode}),
              h(Urgencies, {urgency, isFixed, onChoose: setWanted})) :
            h('p', {className: 'soft'}, tr('reg_physician'))),
      h(Trouble, {text: state.text}),
      h('div', {className: 'actions reg-decide', hidden: !!lost},
        isPhysician && risks.length > 0 &&
            h('p', {className: 'reg-risks', 'data-region': 'risks'},
              h('b', null, riskTitle(protocol)), ' · ',
              [...new Set(risks.map((one) => tr('context_' + one.code)))].join(', ')),
        isPhysician && h(Button, {
          label: protocol ? tr('reg_accept_as', protocol.name, urgency.toUpperCase()) :
                            tr('reg_accept'),
          hint: 'v',
          kind: 'main',
          disabled: !protocol || state.isBusy,
          onClick: tryAccept
        }),
        h(Button, {label: tr('reg_ask'), hint: 'q', onClick: () => setDialog('question')}),
        isPhysician &&
            h(Button, {label: tr('reg_refuse'), hint: 'r', onClick: () => setDialog('refuse')}),
        isPhysician &&
            h(Button, {label: tr('reg_hold_it'), hint: 'h', onClick: () => setDialog('hold')}),
        h(Button, {label: tr('reg_give_back'), hint: 'x', onClick: giveBack}),
        h(Button, {label: tr('reg_more'), hint: 'i', onClick: onMore})),
      dialog === 'question' && h(Question, {
        exam,
        onClose: close,
        onConfirm: (/** @type {string} */ question) =>
            decide('ask_info', {question}, tr('reg_asked', exam))
      }),
      dialog === 'refuse' && h(AskText, {
        exam,
        purpose: 'refuse',
        maxBytes: 128,
        title: `${tr('reg_refuse')} ${exam}`,
        text: tr('reg_refuse_how', phone || '?'),
        label: tr('reg_field_reason'),
        confirm: tr('reg_refuse_now'),
        kind: 'danger',
        choices: ['other', 'clinic', 'done', 'later'].map((one) => tr('reg_why_' + one)),
        onClose: close,
        onConfirm: (/** @type {string} */ reason) =>
            decide('refuse', {reason, called_back: true}, tr('reg_refused', exam))
      }),
      dialog === 'hold' && h(AskText, {
        exam,
        purpose: 'hold',
        maxBytes: 128,
        title: `${tr('reg_hold_it')} ${exam}`,
        text: tr('reg_hold_how'),
        label: tr('reg_field_reason'),
        confirm: tr('reg_hold_it'),
        onClose: close,
        onConfirm: (/** @type {string} */ reason) =>
            decide('hold', {reason}, tr('reg_held_now', exam))
      }),
      dialog === 'doubt' && protocol && h(Doubt, {
        protocol,
        card,
        risks,
        isChanged,
        onClose: close,
        onConfirm: () => {
          close();
          accept();
        }
      }));
}

/**
 * Asks before a protocol that is of another kind than the request, or carries a risk.
 * @param {{protocol: Protocol, card: Card, risks: {code: string, text: string}[], isChanged:
 *     boolean, onClose: () => void, onConfirm: () => void}} props
 */
function Doubt({protocol, card, risks, isChanged, onClose, onConfirm}) {
  // Enter, pressed once too often, goes back.
  React.useEffect(() => {
    const back = /** @type {HTMLElement | null} */ (
        document.querySelector('dialog[open] .actions:last-child > :last-child'));
    if (back) back.focus();
  }, []);
  return h(
      Dialog, {
        title: `${tr('reg_doubt_title')} ${protocol.name}`,
        exam: card.exam,
        onClose,
        actions: h(Button, {label: tr('reg_anyway'), kind: 'danger', onClick: onConfirm})
      },
      h(ExamLine, {exam: card}),
      isChanged && h('p', {className: 'warn'}, tr('reg_changed_meanwhile')),
      isChanged && h(Changes, {exam: card, sealed: card.sealed}), h(Risks, {protocol, risks}),
      isDoubtful(protocol, card) &&
          h('p', null, tr('reg_doubt', protocol.name, kindText(protocol), kindText(card))));
}
