// The report's text field and its tools. It is a plain text area, so that dictation software can write in it.
// The tools edit it as typing would, so that the browser's undo keeps working.

import {useLayoutEffect, useRef, useState, type KeyboardEvent} from 'react';
import {flushSync} from 'react-dom';

import {mayTakeFocus, useKeys} from '../common/keys';
import {addTexts, tr, trCount} from '../common/labels';
import {Button, Field} from '../design/controls';
import {reportBytes} from '../exam/read_back';
import type {NormalReport} from './normal_reports';
import {templatesFor, type Entry} from './phrase_list';
import {PhrasesDialog, type PhraseStore} from './phrases';
import {
  fieldsOf,
  firstBlank,
  isBlank,
  normalEdit,
  phraseEdit,
  selectionAfter,
  stopFrom,
  templateEdit,
  type Edit,
  type Span,
} from './report_text';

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

const texts = addTexts({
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
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const templateButtonsMax = 2;

interface ReportFieldProps {
  label: string;
  text: string;
  onChange: (text: string) => void;
  /** The empty report, which a template replaces. */
  skeleton: string;
  isTyped: boolean;
  /** The user has asked for this exam. */
  isAsked: boolean;
  protocol?: string;
  normal?: NormalReport;
  phrases: PhraseStore;
}

export function ReportField(props: ReportFieldProps) {
  const {text, normal, phrases} = props;
  const box = useRef<HTMLDivElement>(null);
  const area = () => box.current?.querySelector('.field > textarea') as HTMLTextAreaElement;
  const [selection, setSelection] = useState({start: 0, end: 0});
  const [isListOpen, setIsListOpen] = useState(false);
  const isLeaving = useRef(false);

  // The cursor goes where typing starts, and again if the untouched text changes.
  const placeCursor = () => area().setSelectionRange(firstBlank(text), firstBlank(text));
  useLayoutEffect(() => {
    const isFree = props.isAsked ? !document.querySelector('dialog[open]') : mayTakeFocus();
    if (isFree) area().focus({preventScroll: true});
    placeCursor();
  }, []);
  useLayoutEffect(() => {
    if (!props.isTyped) placeCursor();
  }, [text]);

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
