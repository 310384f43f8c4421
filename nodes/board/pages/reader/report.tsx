// The editor of an exam's report, or of the answer to a colleague's question: saved as it is typed,
// read back, signed.

import {useLayoutEffect, useRef, useState, type KeyboardEvent} from 'react';
import {flushSync} from 'react-dom';

import {mayTakeFocus, submitKey, useKeys} from '../common/keys';
import {addTexts, tr, trCount} from '../common/labels';
import {command, randomId, Refused, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import type {Card, Directory, Epoch, Exam, Json} from '../common/types';
import {Button, excessBytes, Field} from '../design/controls';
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
import {normalReportFor, regionParts, type NormalReport} from './normal_reports';
import {templatesFor, type Entry} from './phrase_list';
import {PhrasesDialog, type PhraseStore} from './phrases';
import {
  fieldsOf,
  firstBlank,
  isBlank,
  normalEdit,
  normalText,
  phraseEdit,
  selectionAfter,
  skeleton,
  stopFrom,
  templateEdit,
  templatesIn,
  withoutEmptyParts,
  type Edit,
  type Span,
} from './report_text';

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
  const technique = name !== (exam.protocol ?? '') ? name : (exam.name ?? '');
  const labels = normal?.parts.map(([label]) => label) ?? regionParts[exam.region ?? ''] ?? [];
  // A text area has no carriage returns, and the editor counts positions in its text.
  return skeleton(questions.join('\n').replace(/\r\n?/g, '\n'), technique, labels);
}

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
  {report, text}: Snapshot,
  confirmed: Confirmed,
  promptToPhone: (answer: Json) => boolean,
  link: Link,
) {
  try {
    const answer = await command('sign', 'reader', {exam: exam.exam, epoch, report, text, ...confirmed});
    if (!isOpinion(exam) && promptToPhone(answer)) return '';
    if (answer.code !== 'kept') return tr(isOpinion(exam) ? 'answered' : 'signed', exam.exam);
    warnOf(exam.exam, report, tr('kept', exam.exam));
  } catch (error) {
    if ((error as Refused).body?.why === 'request_changed') throw error;
    // Another reader has the exam, or has signed it: the room keeps the text as a late one.
    if (!(error instanceof Refused && ['stale', 'already_final'].includes(error.code))) throw error;
    // A centre that works alone sends a shared exam's stored report before the room has seen it.
    const mayBeSent = !!link.state.local && !exam.flags.includes('local');
    warnOf(exam.exam, report, tr(mayBeSent ? 'beside_after_cut' : 'beside', exam.exam, error.message));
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
  signCritical: CriticalSigning;
  onSigned: () => void;
}

export function Editor(props: EditorProps) {
  const {exam, details, epoch, isLate, confirm} = props;
  const directory = useDirectory();
  const promptToPhone = usePhonePrompt(exam, props.link);
  const draft = useDraft(exam.exam, 'report', '', {epoch, about: patientLine(exam), seen: exam.revision});
  useForgetSigned(draft, details);
  const typed = draft.source.content?.text;
  const isReport = !exam.parent || templatePurposes.includes(exam.purpose ?? '');
  const normal = isReport ? normalReportFor(exam) : undefined;
  const start = isReport ? skeletonOf(exam, directory, normal) : '';
  const text = typed ?? start;
  const [asked, setAsked] = useState<Snapshot | null>(null);

  const obstacle = needsAck(details) ? 'ack_first' : isBlank(text) ? 'blank' : '';
  const isReady = !obstacle && !!typed?.trim() && !excessBytes(text, reportBytes);
  const review = (kind: string) => isReady && setAsked(snapshotOf(draft, kind, withoutEmptyParts(text)));
  useKeys([submitKey, 's'].map((key) => ({key, label: tr('sign'), run: () => review('final')})));
  if (!draft.isLoaded) return <section className="panel editor">{tr('loading')}</section>;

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
      const needsCall = !!confirmed.critical && !isOpinion(exam) && !isLate;
      confirm(await (needsCall ? props.signCritical(exam.parent || exam.exam, signNow) : signNow()));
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
        <Button
          label={tr('sign')}
          hint={submitKey}
          kind="main"
          disabled={!isReady}
          onClick={() => review('final')}
        />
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
          revision={asked.revision}
          draft={asked.draft}
          templates={templatesIn(asked.text, [
            ...(normal ? [normalText(normal)] : []),
            ...props.phrases.all.templates.map((one) => one.text),
          ])}
          hasOtherVersion={asked.hasOtherVersion}
          hasImageChange={props.hasImageChange}
          onSend={send}
          onClose={() => setAsked(null)}
        />
      )}
    </section>
  );
}

// The report's text field and its tools. It is a plain text area, so that dictation software can write in it.
// The tools edit it as typing would, so that the browser's undo keeps working.

const selectionOf = (area: HTMLTextAreaElement): Span => ({
  start: area.selectionStart,
  end: area.selectionEnd,
});

function select(area: HTMLTextAreaElement, {start, end}: Span) {
  if (area.scrollHeight > area.clientHeight) {
    // Browsers scroll to the cursor when the field gets the focus, but not to a selection that a script sets.
    area.setSelectionRange(end, end);
    area.blur();
    area.focus();
  }
  area.setSelectionRange(start, end);
}

function applyEdit(area: HTMLTextAreaElement, edit: Edit) {
  area.focus();
  area.setSelectionRange(edit.start, edit.end);
  // execCommand is deprecated, but it is the only edit by a script that the undo history records.
  if (!document.execCommand('insertText', false, edit.text)) {
    area.setRangeText(edit.text);
    area.dispatchEvent(new Event('input', {bubbles: true}));
  }
  select(area, selectionAfter(edit));
}

addTexts({
  editor_normal: ['Compte rendu normal', 'Normal report'],
  editor_rest_normal: ['Le reste est normal', 'The rest is normal'],
  editor_normal_how: [
    'Remplit seulement les rubriques vides. Ctrl+Z annule.',
    'Fills only the empty parts. Ctrl+Z undoes it.',
  ],
  editor_tab: ['Tab : rubrique suivante', 'Tab: next part'],
  editor_fields: ['Tab : {0} champs à remplir', 'Tab: {0} fields to fill in'],
  editor_fields_one: ['Tab : {0} champ à remplir', 'Tab: {0} field to fill in'],
  editor_phrase: ['Tab insère : {0}', 'Tab inserts: {0}'],
});

const templateButtonsMax = 2;

interface ReportFieldProps {
  label: string;
  text: string;
  onChange: (text: string) => void;
  /** The text with which this report starts. */
  skeleton: string;
  isTyped: boolean;
  /** The user has asked for this exam. */
  isAsked: boolean;
  protocol?: string;
  normal?: NormalReport;
  phrases: PhraseStore;
}

function ReportField(props: ReportFieldProps) {
  const {text, normal, phrases} = props;
  const box = useRef<HTMLDivElement>(null);
  const area = () => box.current?.querySelector('.field > textarea') as HTMLTextAreaElement;
  const [selection, setSelection] = useState({start: 0, end: 0});
  const [isListOpen, setIsListOpen] = useState(false);
  const isLeaving = useRef(false);

  // The cursor goes where typing starts, and again if the untouched skeleton changes.
  const placeCursor = () => area().setSelectionRange(firstBlank(text), firstBlank(text));
  useLayoutEffect(() => {
    const isFree = props.isAsked ? !document.querySelector('dialog[open]') : mayTakeFocus();
    if (isFree) area().focus({preventScroll: true});
    placeCursor();
  }, []);
  useLayoutEffect(() => {
    if (!props.isTyped) placeCursor();
  }, [props.skeleton]);

  const insertTemplate = (template: string) =>
    applyEdit(area(), templateEdit(text, props.skeleton, template, area().selectionEnd));
  const insertChosen = (chosen: Entry) => {
    // The field accepts an edit only once the dialog has closed.
    flushSync(() => setIsListOpen(false));
    const at = area().selectionEnd;
    if (chosen.kind === 'templates') insertTemplate(chosen.text);
    else applyEdit(area(), {start: at, end: at, text: chosen.text});
  };

  const toNormal = normal && normalEdit(text, normal);
  const insertNormal = () => {
    if (!toNormal) return;
    applyEdit(area(), toNormal);
    const {value} = area();
    const needsConclusion = fieldsOf(toNormal.text).length === 0 && /CONCLUSION :\s*$/.test(value);
    if (needsConclusion) select(area(), {start: value.length, end: value.length});
  };
  const normalLabel = tr(isBlank(text) || !text.trim() ? 'editor_normal' : 'editor_rest_normal');
  const openList = () => setIsListOpen(true);
  useKeys([
    {key: 'm', label: tr('phrases_title'), run: openList},
    ...(normal ? [{key: 'n', label: normalLabel, run: insertNormal}] : []),
  ]);

  /** Tab leaves the field after the last stop, or at once after Escape. */
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target !== area() || event.key === 'Shift') return;
    const wasLeaving = isLeaving.current;
    isLeaving.current = event.key === 'Escape';
    if (event.key !== 'Tab' || wasLeaving || event.ctrlKey || event.altKey || event.metaKey) return;
    const {value} = area();
    const edit = !event.shiftKey && phraseEdit(value, selectionOf(area()), phrases.all.phrases);
    const stop = stopFrom(value, selectionOf(area()), event.shiftKey);
    if (edit || stop) event.preventDefault();
    if (edit) applyEdit(area(), edit);
    else if (stop) select(area(), stop);
  };

  const phrase = phraseEdit(text, selection, phrases.all.phrases);
  const fieldCount = fieldsOf(text).length;
  const hint = fieldCount > 0 ? trCount('editor_fields', fieldCount) : tr('editor_tab');
  return (
    <div
      className="report-field"
      ref={box}
      onKeyDown={onKeyDown}
      onSelect={() => setSelection(selectionOf(area()))}>
      <div className="report-tools">
        {templatesFor(phrases.all, props.protocol)
          .slice(0, templateButtonsMax)
          .map((one) => (
            <Button key={one.name} label={one.name} isSmall onClick={() => insertTemplate(one.text)} />
          ))}
        {normal && (
          <Button
            label={normalLabel}
            hint="Alt+n"
            title={tr('editor_normal_how')}
            isSmall
            disabled={!toNormal}
            onClick={insertNormal}
          />
        )}
      </div>
      <Button label={tr('phrases_title')} kind="quiet" isSmall onClick={openList} />
      <Field
        label={props.label}
        value={text}
        onChange={props.onChange}
        isLong
        rows={6}
        maxBytes={reportBytes}
        purpose="report"
      />
      <small
        className={phrase || fieldCount > 0 ? 'report-hint ellipsis active' : 'report-hint ellipsis'}
        data-region="editor-hint">
        {phrase ? tr('editor_phrase', phrase.text) : hint}
      </small>
      {isListOpen && (
        <PhrasesDialog
          store={phrases}
          protocol={props.protocol}
          onInsert={insertChosen}
          onClose={() => setIsListOpen(false)}
        />
      )}
    </div>
  );
}
