// The editor of an exam's report, or of the answer to a colleague's question: saved as it is typed,
// read back, signed.

import {useLayoutEffect, useRef, useState} from 'react';

import {mayTakeFocus, useKeys} from '../common/keys';
import {addTexts, tr} from '../common/labels';
import {command, randomId, Refused, type Link} from '../common/link';
import type {Card, Directory, Epoch, Exam} from '../common/types';
import {Button, excessBytes, Field} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft} from '../drafts/drafts';
import {patientLine} from '../exam/facts';
import {owesAck} from '../exam/history';
import {
  isOpinion,
  ReadBack,
  reportBytes,
  snapshotOf,
  useForgetSigned,
  type Snapshot,
} from '../exam/read_back';
import {filled, firstBlank, isBlank, template} from './report_template';

addTexts({
  report: ['Compte rendu', 'Report'],
  report_answer: ['Votre réponse', 'Your answer'],
  sign: ['Relire et signer', 'Review and sign'],
  preliminary: ['Relire, envoyer en préliminaire', 'Review and send as preliminary'],
  blank: ['Rien n’est écrit sous RÉSULTATS ni CONCLUSION.', 'RÉSULTATS and CONCLUSION are both empty.'],
  ack_first: [
    'L’examen a été modifié : prenez-en connaissance avant de signer.',
    'The exam has changed: acknowledge that before signing.',
  ],
  signed: ['{0} : signé et envoyé', '{0}: signed and sent'],
  answered: [
    '{0} : réponse signée et transmise au demandeur',
    '{0}: answer signed and sent to the person who asked',
  ],
  kept: [
    '{0} : gardé par votre centre, envoyé dès que possible',
    '{0}: stored at your centre, to be sent as soon as possible',
  ],
  beside: ['{0} : conservé avec l’examen, NON ENVOYÉ ({1})', '{0}: filed with the exam, NOT SENT ({1})'],
  preliminary_sent: ['{0} : préliminaire envoyé', '{0}: preliminary report sent'],
});

/** Readings that are whole reports; the others answer a question in free text. */
const templatePurposes = ['replacement', 'second_opinion', 'region'];

/** @returns what became of the text */
async function sign(
  exam: Card | Exam,
  epoch: Epoch,
  {report, text}: Snapshot,
  critical: string,
): Promise<string> {
  try {
    const answer = await command('sign', 'reader', {exam: exam.exam, epoch, report, text, critical});
    if (answer.code === 'kept') return tr('kept', exam.exam);
    return tr(isOpinion(exam) ? 'answered' : 'signed', exam.exam);
  } catch (error) {
    // Another reader has the exam, or has signed it: the room keeps the text as a late one.
    const isLate = error instanceof Refused && ['stale', 'already_final'].includes(error.code);
    if (!isLate) throw error;
    return tr('beside', exam.exam, (error as Refused).message);
  }
}

/**
 * Puts the cursor where typing starts: when the editor opens, unless the user is busy elsewhere,
 * and again if the untouched skeleton changes.
 * @param isAsked the user has asked for this exam
 * @param skeleton empty once the user has typed
 */
function useCursor(
  box: {current: HTMLElement | null},
  isLoaded: boolean,
  isAsked: boolean,
  skeleton: string,
) {
  const field = () => box.current && box.current.querySelector('textarea');
  const place = () => {
    const area = field();
    if (area) area.selectionStart = area.selectionEnd = firstBlank(area.value);
  };
  useLayoutEffect(() => {
    const area = field();
    const isFree = isAsked ? !document.querySelector('dialog[open]') : mayTakeFocus();
    if (area && isFree) area.focus({preventScroll: true});
    place();
  }, [isLoaded]);
  useLayoutEffect(() => {
    if (skeleton) place();
  }, [skeleton]);
}

export interface EditorProps {
  exam: Card | Exam;
  details: Exam | null;
  epoch: Epoch;
  link: Link;
  directory: Directory | null;
  /** the exam is no longer assigned to this reader */
  isLate: boolean;
  /** the user has asked for this exam */
  isAsked: boolean;
  tell: (text: string) => void;
  onSigned: () => void;
}

export function Editor({
  exam,
  details,
  epoch,
  link,
  directory,
  isLate,
  isAsked,
  tell,
  onSigned,
}: EditorProps) {
  const draft = useDraft(exam.exam, 'report', '', {epoch, about: patientLine(exam)});
  useForgetSigned(draft, details);
  const typed = draft.source.content ? draft.source.content.text : undefined;
  const hasSkeleton = typed === undefined && (!exam.parent || templatePurposes.includes(exam.purpose || ''));
  const skeleton = hasSkeleton ? template(exam, directory) : '';
  const text = typed === undefined ? skeleton : typed;
  const [asked, setAsked] = useState<Snapshot | null>(null);
  const box = useRef<HTMLElement | null>(null);
  useCursor(box, draft.isLoaded, isAsked, skeleton);

  const obstacle = owesAck(details) ? 'ack_first' : isBlank(text) ? 'blank' : '';
  const isReady = !obstacle && !!typed && !!typed.trim() && !excessBytes(text, reportBytes);
  const review = (kind: string) => isReady && setAsked(snapshotOf(draft, kind, filled(text)));
  useKeys([{key: 's', label: tr('sign'), run: () => review('final')}]);
  if (!draft.isLoaded) return <section className="panel">{tr('loading')}</section>;

  const send = async (critical: string) => {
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
  return (
    <section className="panel editor" ref={box}>
      <Field
        label={`${tr(isOpinion(exam) ? 'report_answer' : 'report')} ${exam.exam}`}
        value={text}
        onChange={draft.set}
        isLong
        rows={18}
        maxBytes={reportBytes}
        purpose="report"
      />
      <DraftStatus draft={Object.assign({}, draft, {value: text})} />
      <div className="actions">
        <Button label={tr('sign')} hint="s" kind="main" disabled={!isReady} onClick={() => review('final')} />
        {!isLate && !exam.parent && (
          <Button label={tr('preliminary')} disabled={!isReady} onClick={() => review('preliminary')} />
        )}
      </div>
      {obstacle && <p className={obstacle === 'blank' ? 'soft' : 'warn'}>{tr(obstacle)}</p>}
      {asked && (
        <ReadBack
          exam={exam}
          link={link}
          kind={isLate && asked.kind === 'final' ? 'late' : asked.kind}
          text={asked.text}
          hasOtherVersion={asked.hasOtherVersion}
          onSend={send}
          onClose={() => setAsked(null)}
        />
      )}
    </section>
  );
}
