// Edits the report's text area as typing would, so that the browser's undo and dictation keep working.

import {selectionAfter, type Edit, type Span} from './report_text';

export const selectionOf = (area: HTMLTextAreaElement): Span => ({
  start: area.selectionStart,
  end: area.selectionEnd,
});

export function select(area: HTMLTextAreaElement, {start, end}: Span) {
  if (area.scrollHeight > area.clientHeight) {
    // Browsers scroll to the cursor when the field gets the focus, but not to a selection that a script sets.
    area.setSelectionRange(end, end);
    area.blur();
    area.focus();
  }
  area.setSelectionRange(start, end);
}

export function applyEdit(area: HTMLTextAreaElement, edit: Edit) {
  area.focus();
  area.setSelectionRange(edit.start, edit.end);
  // execCommand is deprecated, but it is the only edit by a script that the undo history records.
  if (!document.execCommand('insertText', false, edit.text)) {
    area.setRangeText(edit.text);
    area.dispatchEvent(new Event('input', {bubbles: true}));
  }
  select(area, selectionAfter(edit));
}
