// The editor of an exam's report, or of the answer to a colleague's question: saved as it is typed,
// read back, signed.

import {useDraft} from '../common/drafts.js';
import {patientLine} from '../common/exam_facts.js';
import {owesAck} from '../common/exam_history.js';
import {mayTakeFocus} from '../common/keys.js';
import {command, randomId, Refused} from '../common/link.js';
import {isOpinion, ReadBack, reportBytes, snapshotOf, useForgetSigned} from '../common/read_back.js';
import {filled, firstBlank, isBlank, template} from './report_template.js';
import {Button, DraftStatus, excessBytes, Field, h, useKeys} from '../common/ui.js';
import {addTexts, tr} from '../common/labels.js';

/** @typedef {import('../common/types').Card} Card */
/** @typedef {import('../common/types').Exam} Exam */
/** @typedef {import('../common/types').Epoch} Epoch */
/** @typedef {import('../common/read_back.js').Snapshot} Snapshot */

addTexts({
  report: ['Compte rendu', 'Report'],
  report_answer: ['Votre réponse', 'Your answer'],
  sign: ['Relire et signer', 'Review and sign'],
  preliminary: ['Relire, envoyer en préliminaire', 'Review and send as preliminary'],
  blank: [
    'Rien n’est écrit sous RÉSULTATS ni CONCLUSION.', 'RÉSULTATS and CONCLUSION are both empty.'
  ],
  ack_first: [
    'L’examen a été modifié : prenez-en connaissance avant de signer.',
    'The exam has changed: acknowledge that before signing.'
  ],
  signed: ['{0} : signé et envoyé', '{0}: signed and sent'],
  answered: [
    '{0} : réponse signée et transmise au demandeur',
    '{0}: answer signed and sent to the person who asked'
  ],
  kept: [
    '{0} : gardé par votre centre, envoyé dès que possible',
    '{0}: stored at your centre, to be sent as soon as possible'
  ],
  beside: [
    '{0} : conservé avec l’examen, NON ENVOYÉ ({1})', '{0}: filed with the exam, NOT SENT ({1})'
  ],
  preliminary_sent: ['{0} : préliminaire envoyé', '{0}: preliminary report sent'],
});

/** Readings that are whole reports; the others answer a question in free text. */
const templatePurposes = ['replacement', 'second_opinion', 'region'];

/**
 * @param {Card | Exam} exam
 * @param {Epoch} epoch
 * @param {Snapshot} snapshot
 * @param {string} critical
 * @returns {Promise<string>} what became of the text
 */
async function sign(exam, epoch, {report, text}, critical) {
  try {
    const answer =
        await command('sign', 'reader', {exam: exam.exam, epoch, report, text, critical});
    if (answer.code === 'kept') return tr('kept', exam.exam);
    return tr(isOpinion(exam) ? 'answered' : 'signed', exam.exam);
  } catch (error) {
    // Another reader has the exam, or has signed it: the room keeps the text as a late one.
    const isLate = error instanceof Refused && ['stale', 'already_final'].includes(error.code);
    if (!isLate) throw error;
    return tr('beside', exam.exam, /** @type {Refused} */ (error).message);
  }
}

/**
 * Puts the cursor where typing starts: when the editor opens, unless the user is busy elsewhere,
 * and again if the untouched skeleton changes.
 * @param {{current: HTMLElement | null}} box
 * @param {boolean} isLoaded
 * @param {boolean} isAsked the user has asked for this exam
 * @param {string} skeleton empty once the user has typed
 */
function useCursor(box, isLoaded, isAsked, skeleton) {
  const field = () => box.current && box.current.querySelector('textarea');
  const place = () => {
    const area = field();
    if (area) area.selectionStart = area.selectionEnd = firstBlank(area.value);
  };
  React.useLayoutEffect(() => {
    const area = field();
    const isFree = isAsked ? !document.querySelector('dialog[open]') : mayTakeFocus();
    if (area && isFree) area.focus({preventScroll: true});
    place();
  }, [isLoaded]);
  React.useLayoutEffect(() => {
    if (skeleton) place();
  }, [skeleton]);
}

/**
 * @typedef {object} EditorProps
 * @property {Card | Exam} exam
 * @property {Exam | null} details
 * @property {Epoch} epoch
 * @property {import('../common/link.js').Link} link
 * @property {import('../common/types').Directory | null} directory
 * @property {boolean} isLate the exam is no longer assigned to this reader
 * @property {boolean} isAsked the user has asked for this exam
 * @property {(text: string) => void} tell
 * @property {() => void} onSigned
 */

/** @param {EditorProps} props */
export function Editor({exam, details, epoch, link, directory, isLate, isAsked, tell, onSigned}) {
  const draft = useDraft(exam.exam, 'report', '', {epoch, about: patientLine(exam)});
  useForgetSigned(draft, details);
  const typed = draft.source.content ? draft.source.content.text : undefined;
  const hasSkeleton =
      typed === undefined && (!exam.parent || templatePurposes.includes(exam.purpose || ''));
  const skeleton = hasSkeleton ? template(exam, directory) : '';
  const text = typed === undefined ? skeleton : typed;
  const [asked, setAsked] = React.useState(/** @type {Snapshot | null} */ (null));
  const box = React.useRef(/** @type {HTMLElement | null} */ (null));
  useCursor(box, draft.isLoaded, isAsked, skeleton);

  const obstacle = owesAck(details) ? 'ack_first' : isBlank(text) ? 'blank' : '';
  const isReady = !obstacle && !!typed && !!typed.trim() && !excessBytes(text, reportBytes);
  const review = (/** @type {string} */ kind) =>
      isReady && setAsked(snapshotOf(draft, kind, filled(text)));
  useKeys([{key: 's', label: tr('sign'), run: () => review('final')}]);
  if (!draft.isLoaded) return h('section', {className: 'panel'}, tr('loading'));

  const send = async (/** @type {string} */ critical) => {
    if (!asked) return;
    if (asked.kind === 'preliminary') {
      const fields = {exam: exam.exam, epoch, report: randomId(), text: asked.text, critical};
      const answer = await command('preliminary', 'reader', fields);
      tell(tr(answer.code === 'kept' ? 'kept' : 'preliminary_sent', exam.exam));
      setAsked(null);
    } else {
      tell(await sign(exam, epoch, asked, critical));
      asked.forget();
      onSigned();
    }
  };
  return h(
      'section', {className: 'panel editor', ref: box}, h(Field, {
        label: `${tr(isOpinion(exam) ? 'report_answer' : 'report')} ${exam.exam}`,
        value: text,
        onChange: draft.set,
        isLong: true,
        rows: 18,
        maxBytes: reportBytes,
        purpose: 'report'
      }),
      h(DraftStatus, {draft: Object.assign({}, draft, {value: text})}),
      h('div', {className: 'actions'}, h(Button, {
          label: tr('sign'),
          hint: 's',
          kind: 'main',
          disabled: !isReady,
          onClick: () => review('final')
        }),
        !isLate && !exam.parent && h(Button, {
          label: tr('preliminary'),
          disabled: !isReady,
          onClick: () => review('preliminary')
        })),
      obstacle && h('p', {className: obstacle === 'blank' ? 'soft' : 'warn'}, tr(obstacle)),
      asked && h(ReadBack, {
        exam,
        link,
        kind: isLate && asked.kind === 'final' ? 'late' : asked.kind,
        text: asked.text,
        hasOtherVersion: asked.hasOtherVersion,
        onSend: send,
        onClose: () => setAsked(null)
      }));
}
