// The editor of an exam's report, or of the answer to a colleague's question: saved as it is typed,
// read back, signed.

import {useState} from 'react';

import {submitKey, useKeys} from '../common/keys';
import {addTexts, tr} from '../common/labels';
import {call, command, randomId, Refused, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import type {Card, Directory, Epoch, Exam, Json, Me} from '../common/types';
import {Button, excessBytes} from '../design/controls';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft, whileSigning} from '../drafts/drafts';
import {patientLine, protocolText} from '../exam/facts';
import {needsAck} from '../exam/history';
import {
  isOpinion,
  ReadBack,
  reportBytes,
  snapshotOf,
  useForgetSigned,
  type Confirmed,
  type Snapshot,
} from '../exam/read_back';
import {warnUnsent} from '../exam/unsent_notices';
import {usePhonePrompt} from '../local/reports';
import type {CriticalSigning} from './calls';
import {CountersignNotice, useCountersigning} from './countersign';
import {LeftoversDialog} from './leftovers';
import {normalReportFor, regionParts, type NormalReport} from './normal_reports';
import type {PhraseStore} from './phrases';
import {ReportField} from './report_field';
import {missingFindings, normalText, skeleton, templatesIn, withoutEmptyParts} from './report_text';
import {leftoversOf} from './stock_sentences';

const texts = addTexts({
  report: ['Compte rendu', 'Report'],
  report_answer: ['Votre réponse', 'Your answer'],
  sign: ['Relire et signer', 'Review and sign'],
  preliminary: ['Relire, envoyer en préliminaire', 'Review and send as preliminary'],
  blank: ['Rien n’est écrit sous RÉSULTATS ni CONCLUSION.', 'RÉSULTATS and CONCLUSION are both empty.'],
  only_copy: [
    'Écrivez vos résultats avant le texte recopié des autres régions.',
    'Write your findings above the copy of the other regions.',
  ],
  ack_first: [
    'L’examen a été modifié : prenez-en connaissance avant de signer.',
    'The exam has changed: acknowledge that before signing.',
  ],
  signed: ['{0} : signé et envoyé', '{0}: signed and sent'],
  submitted: [
    '{0} : signé, envoyé en préliminaire en attendant un confrère. Vous pouvez lire un autre examen.',
    '{0}: signed, and sent as preliminary while a colleague is awaited. You can read another exam.',
  ],
  region_how: [
    'Votre région : {0}. Votre texte part à l’hôpital sous votre nom, dans le compte rendu.',
    'Your region: {0}. Your text goes to the hospital under your name, in the report.',
  ],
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
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** Readings that are whole reports; the others answer a question in free text. */
const templatePurposes = ['replacement', 'second_opinion', 'region'];

function skeletonOf(exam: Card | Exam, directory: Directory | null, normal?: NormalReport) {
  const questions = (exam.sealed?.context ?? [])
    .filter((one) => one.code === 'question')
    .map((one) => one.text);
  const name = protocolText(exam.protocol, directory);
  const technique = name !== (exam.protocol ?? '') ? name : (exam.name ?? '');
  const labels = normal?.parts.map(([label]) => label) ?? regionParts[exam.region ?? ''] ?? [];
  // A text area has no carriage returns, and the editor counts positions in its text.
  return skeleton(questions.join('\n').replace(/\r\n?/g, '\n'), technique, labels);
}

/** What this reader has already sent on an unfinished exam, without the regions of colleagues. */
function ownText(exam: Exam | null, me: Me) {
  if (!exam || exam.signed_at) return undefined;
  const text = exam.regions
    ? exam.regions.find(({region}) => !region)
    : exam.reports.find(({kind}) => kind === 'preliminary');
  return String(text?.author_id) === me.person ? text : undefined;
}

/** After `kept_preliminary`. The reader keeps the exam if no colleague could be asked. */
const isAuthorFree = (exam: string) =>
  call(`exams/${exam}?role=reader`).then(
    ({submitted, signed_at}) => submitted || !!signed_at,
    () => false,
  );

/** The notice lasts until the room has the text, and has not set it aside as late. */
function warnOf(exam: string, report: string, text: string) {
  const hasEnded = ({reports}: Exam) =>
    reports.some((one) => one.report === report && (one.kind !== 'late' || one.settled));
  warnUnsent({exam, text, tone: 'warn', hasEnded});
}

/** @returns the confirmation; empty if the text was stored, or sent as preliminary */
async function sign(
  exam: Card | Exam,
  epoch: Epoch,
  {kind, report, text, countersigns}: Snapshot,
  confirmed: Confirmed,
  promptToPhone: (answer: Json) => boolean,
  link: Link,
) {
  const isAnswer = isOpinion(exam, kind);
  try {
    const fields = {exam: exam.exam, epoch, report, text, countersigns, ...confirmed};
    const answer = await command('sign', 'reader', fields);
    if (!isAnswer && promptToPhone(answer)) return '';
    if (answer.code !== 'kept') return tr(isAnswer ? 'answered' : 'signed', exam.exam);
    warnOf(exam.exam, report, tr('kept', exam.exam));
  } catch (error) {
    const why = (error as Refused).body?.why;
    if (why === 'kept_preliminary' && (await isAuthorFree(exam.exam))) return tr('submitted', exam.exam);
    if (why === 'request_changed' || why === 'reviewed_text_changed') throw error;
    // Another reader has the exam, or has signed it: the room keeps the text as a late one.
    if (!(error instanceof Refused && ['stale', 'already_final'].includes(error.code))) throw error;
    // A centre that works alone sends a shared exam's stored report before the room has seen it.
    const mayBeSent = !!link.state.local && !exam.flags.includes('local');
    warnOf(exam.exam, report, tr(mayBeSent ? 'beside_after_cut' : 'beside', exam.exam, error.message));
  }
  return '';
}

interface EditorProps {
  me: Me;
  exam: Card | Exam;
  details: Exam | null;
  /** The number under which the text is stored. */
  draftExam: string;
  epoch: Epoch;
  link: Link;
  phrases: PhraseStore;
  /** The exam is no longer assigned to this reader. */
  isLate: boolean;
  /** The user has asked for this exam. */
  isAsked: boolean;
  hasImageChange: boolean;
  confirm: (text: string) => void;
  signCritical: CriticalSigning;
  onSigned: () => void;
}

export function Editor(props: EditorProps) {
  const {exam, details, epoch, isLate, confirm} = props;
  const directory = useDirectory();
  const promptToPhone = usePhonePrompt(exam, props.link);
  const draft = useDraft(props.draftExam, 'report', '');
  const countersigning = useCountersigning(draft.source, details);
  const setText = (next: string) =>
    draft.source.edit(next, {
      epoch,
      about: patientLine(exam),
      seen: exam.revision,
      countersigns: countersigning.index,
    });
  const isRegion = exam.purpose === 'region';
  const signedKind = countersigning.isOn ? 'countersign' : isRegion ? 'region' : 'final';
  useForgetSigned(draft, details);
  const typed = draft.source.content?.text;
  const isReport = !exam.parent || templatePurposes.includes(exam.purpose ?? '');
  const normal = isReport ? normalReportFor(exam) : undefined;
  const start = isReport ? skeletonOf(exam, directory, normal) : '';
  const earlier = countersigning.isOn ? countersigning.offered : ownText(details, props.me);
  const written = typed ?? earlier?.text;
  const text = written ?? start;
  const [asked, setAsked] = useState<Snapshot | null>(null);
  /** The kind of report whose read-back waits for a decision on its leftovers. */
  const [pendingKind, setPendingKind] = useState('');
  const [reviewed, setReviewed] = useState('');
  const templates = props.phrases.all.templates.map((one) => one.text);
  const isNew = text !== reviewed && text !== earlier?.text;
  const leftovers = normal && isNew ? leftoversOf(text, normal, templates) : null;

  const obstacle = needsAck(details) ? 'ack_first' : missingFindings(text);
  const isReady =
    !obstacle && !countersigning.isOutdated && !!written?.trim() && !excessBytes(text, reportBytes);
  // Keys that are typed before the text under review arrives would start an answer.
  const isLoading = !draft.isLoaded || (exam.purpose === 'supervision' && !details && typed === undefined);
  const readBack = (kind: string, chosen: string) => {
    if (typed !== chosen) setText(chosen);
    setPendingKind('');
    setReviewed(chosen);
    const countersigns = kind === 'countersign' ? countersigning.index : undefined;
    setAsked({
      ...snapshotOf(draft, kind, withoutEmptyParts(chosen)),
      countersigns,
      critical: earlier?.critical,
    });
  };
  const review = (kind: string) => {
    if (!isReady || isLoading) return;
    if (leftovers) setPendingKind(kind);
    else readBack(kind, text);
  };
  const signLabel = tr(countersigning.isOn ? 'counter_sign' : 'sign');
  useKeys([submitKey, 's'].map((key) => ({key, label: signLabel, run: () => review(signedKind)})));
  if (isLoading) return <section className="panel editor">{tr('loading')}</section>;

  const send = async (confirmed: Confirmed) => {
    if (!asked) return;
    if (asked.kind === 'preliminary') {
      const fields = {exam: exam.exam, epoch, report: randomId(), text: asked.text, ...confirmed};
      const answer = await command('preliminary', 'reader', fields);
      if (answer.code === 'kept') warnOf(exam.exam, fields.report, tr('kept', exam.exam));
      else confirm(tr('preliminary_sent', exam.exam));
      setAsked(null);
    } else {
      const signNow = () =>
        whileSigning(exam.exam, sign(exam, epoch, asked, confirmed, promptToPhone, props.link));
      const isRepeated = asked.text === earlier?.text && confirmed.critical === earlier.critical;
      const isNews = !isRepeated || exam.flags.includes('critical');
      const needsCall = !!confirmed.critical && isNews && !isOpinion(exam, asked.kind) && !isLate;
      confirm(await (needsCall ? props.signCritical(exam.parent || exam.exam, signNow) : signNow()));
      asked.forget();
      props.onSigned();
    }
  };
  return (
    <section className="panel editor">
      <CountersignNotice review={countersigning} />
      {isRegion && <p className="callout calm">{tr('region_how', tr(`region_${exam.region ?? ''}`))}</p>}
      <ReportField
        key={String(countersigning.isOn)}
        label={`${tr(isOpinion(exam, signedKind) ? 'report_answer' : 'report')} ${exam.exam}`}
        text={text}
        onChange={setText}
        skeleton={start}
        isTyped={typed !== undefined}
        isAsked={props.isAsked}
        protocol={exam.protocol}
        normal={normal}
        phrases={props.phrases}
      />
      <div className="editor-status">
        <DraftStatus draft={{...draft, value: text, set: (next) => setText(String(next))}} />
        {obstacle && <p className={obstacle === 'blank' ? 'soft' : 'warn'}>{tr(obstacle)}</p>}
      </div>
      <div className="actions">
        <Button
          label={signLabel}
          hint={submitKey}
          kind="main"
          disabled={!isReady}
          onClick={() => review(signedKind)}
        />
        {countersigning.offered && (
          <Button
            label={tr(countersigning.isOn ? 'counter_answer' : 'counter_back')}
            disabled={!countersigning.canSwitch}
            onClick={countersigning.toggle}
          />
        )}
        {!isLate && !details?.submitted && (!exam.parent || isRegion) && (
          <Button label={tr('preliminary')} disabled={!isReady} onClick={() => review('preliminary')} />
        )}
      </div>
      {pendingKind && leftovers && (
        <LeftoversDialog
          exam={exam}
          sentences={leftovers.sentences}
          onReplace={() => readBack(pendingKind, leftovers.text)}
          onKeep={() => readBack(pendingKind, text)}
          onClose={() => setPendingKind('')}
        />
      )}
      {asked && (
        <ReadBack
          exam={exam}
          link={props.link}
          kind={isLate && ['final', 'region'].includes(asked.kind) ? 'late' : asked.kind}
          text={asked.text}
          revision={asked.revision}
          draft={asked.draft}
          critical={asked.critical}
          templates={templatesIn(asked.text, [...(normal ? [normalText(normal)] : []), ...templates])}
          hasOtherVersion={asked.hasOtherVersion}
          hasImageChange={props.hasImageChange}
          onSend={send}
          onClose={() => setAsked(null)}
        />
      )}
    </section>
  );
}
