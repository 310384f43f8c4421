// The editor of an exam's report, or of the answer to a colleague's question: saved as it is typed,
// read back, signed.

import {useState} from 'react';

import {useKeys} from '../common/keys';
import {addTexts, tr} from '../common/labels';
import {command, randomId, Refused, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import type {Card, Directory, Epoch, Exam, Json} from '../common/types';
import {Button, excessBytes} from '../design/controls';
import {notify} from '../design/notices';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft} from '../drafts/drafts';
import {examName, patientLine, protocolText} from '../exam/facts';
import {owesAck} from '../exam/history';
import {
  isOpinion,
  ReadBack,
  reportBytes,
  snapshotOf,
  useForgetSigned,
  type Snapshot,
} from '../exam/read_back';
import {usePhonePrompt} from '../local/reports';
import {normalReportFor, regionParts, type NormalReport} from './normal_reports';
import type {PhraseStore} from './phrases';
import {ReportField} from './report_field';
import {isBlank, skeleton, withoutEmptyParts} from './report_text';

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
  beside_after_cut: [
    '{0} : conservé avec l’examen ; l’hôpital a pu le recevoir comme PRÉLIMINAIRE ({1})',
    '{0}: filed with the exam; the hospital may have received it as PRELIMINARY ({1})',
  ],
  preliminary_sent: ['{0} : préliminaire envoyé', '{0}: preliminary report sent'],
});

/** Readings that are whole reports; the others answer a question in free text. */
const templatePurposes = ['replacement', 'second_opinion', 'region'];

function skeletonOf(exam: Card | Exam, directory: Directory | null, normal?: NormalReport) {
  const questions = (exam.sealed?.context ?? [])
    .filter((one) => one.code === 'question')
    .map((one) => one.text);
  const name = protocolText(exam.protocol, directory);
  const technique = name !== (exam.protocol ?? '') ? name : examName(exam);
  const labels = normal?.parts.map(([label]) => label) ?? regionParts[exam.region ?? ''] ?? [];
  // A text area has no carriage returns, and the editor counts positions in its text.
  return skeleton(questions.join('\n').replace(/\r\n?/g, '\n'), technique, labels);
}

/** A text that has not reached the hospital gets a notice, which stays until it is read. */
function warnUnsent(exam: string, text: string) {
  notify({key: `${exam} unsent`, text, exam, tone: 'warn'});
}

/** @returns the confirmation; empty if the text was stored, or sent as preliminary */
async function sign(
  exam: Card | Exam,
  epoch: Epoch,
  {report, text}: Snapshot,
  critical: string,
  promptToPhone: (answer: Json) => boolean,
  link: Link,
) {
  try {
    const answer = await command('sign', 'reader', {exam: exam.exam, epoch, report, text, critical});
    if (!isOpinion(exam) && promptToPhone(answer)) return '';
    if (answer.code !== 'kept') return tr(isOpinion(exam) ? 'answered' : 'signed', exam.exam);
    warnUnsent(exam.exam, tr('kept', exam.exam));
  } catch (error) {
    // Another reader has the exam, or has signed it: the room keeps the text as a late one.
    if (!(error instanceof Refused && ['stale', 'already_final'].includes(error.code))) throw error;
    // A centre that works alone sends a shared exam's stored report before the room has seen it.
    const mayBeSent = !!link.state.local && !exam.flags.includes('local');
    warnUnsent(exam.exam, tr(mayBeSent ? 'beside_after_cut' : 'beside', exam.exam, error.message));
  }
  return '';
}

interface EditorProps {
  exam: Card | Exam;
  details: Exam | null;
  epoch: Epoch;
  link: Link;
  phrases: PhraseStore;
  /** The exam is no longer assigned to this reader. */
  isLate: boolean;
  /** The user has asked for this exam. */
  isAsked: boolean;
  hasImageChange: boolean;
  confirm: (text: string) => void;
  onSigned: () => void;
}

export function Editor(props: EditorProps) {
  const {exam, details, epoch, isLate, confirm} = props;
  const directory = useDirectory();
  const promptToPhone = usePhonePrompt(exam, props.link);
  const draft = useDraft(exam.exam, 'report', '', {epoch, about: patientLine(exam)});
  useForgetSigned(draft, details);
  const typed = draft.source.content?.text;
  const isReport = !exam.parent || templatePurposes.includes(exam.purpose ?? '');
  const normal = isReport ? normalReportFor(exam) : undefined;
  const start = isReport ? skeletonOf(exam, directory, normal) : '';
  const text = typed ?? start;
  const [asked, setAsked] = useState<Snapshot | null>(null);

  const obstacle = owesAck(details) ? 'ack_first' : isBlank(text) ? 'blank' : '';
  const isReady = !obstacle && !!typed?.trim() && !excessBytes(text, reportBytes);
  const review = (kind: string) => isReady && setAsked(snapshotOf(draft, kind, withoutEmptyParts(text)));
  useKeys([{key: 's', label: tr('sign'), run: () => review('final')}]);
  if (!draft.isLoaded) return <section className="panel editor">{tr('loading')}</section>;

  const send = async (critical: string) => {
    if (!asked) return;
    if (asked.kind === 'preliminary') {
      const fields = {exam: exam.exam, epoch, report: randomId(), text: asked.text, critical};
      const answer = await command('preliminary', 'reader', fields);
      if (answer.code === 'kept') warnUnsent(exam.exam, tr('kept', exam.exam));
      else confirm(tr('preliminary_sent', exam.exam));
      setAsked(null);
    } else {
      confirm(await sign(exam, epoch, asked, critical, promptToPhone, props.link));
      asked.forget();
      props.onSigned();
    }
  };
  return (
    <section className="panel editor">
      <ReportField
        label={`${tr(isOpinion(exam) ? 'report_answer' : 'report')} ${exam.exam}`}
        text={text}
        onChange={draft.set}
        skeleton={start}
        isTyped={typed !== undefined}
        isAsked={props.isAsked}
        protocol={exam.protocol}
        normal={normal}
        phrases={props.phrases}
      />
      <div className="editor-status">
        <DraftStatus draft={{...draft, value: text}} />
        {obstacle && <p className={obstacle === 'blank' ? 'soft' : 'warn'}>{tr(obstacle)}</p>}
      </div>
      <div className="actions">
        <Button label={tr('sign')} hint="s" kind="main" disabled={!isReady} onClick={() => review('final')} />
        {!isLate && !exam.parent && (
          <Button label={tr('preliminary')} disabled={!isReady} onClick={() => review('preliminary')} />
        )}
      </div>
      {asked && (
        <ReadBack
          exam={exam}
          link={props.link}
          kind={isLate && asked.kind === 'final' ? 'late' : asked.kind}
          text={asked.text}
          hasOtherVersion={asked.hasOtherVersion}
          hasImageChange={props.hasImageChange}
          onSend={send}
          onClose={() => setAsked(null)}
        />
      )}
    </section>
  );
}
