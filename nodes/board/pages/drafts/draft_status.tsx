// The status line of a draft.

import {canMove} from '../common/boards';
import {tr} from '../common/labels';
import {Button} from '../design/controls';
import {joined} from '../worklist/text';
import {valueOf, type Version} from './draft_versions';
import type {DraftHandle} from './drafts';

interface DraftStatusProps<T> {
  draft: DraftHandle<T>;
  /** Words another tab's version of a form. */
  describe?: (value: T) => string;
}

/** Whether a draft is saved, and the versions that other tabs have written. */
export function DraftStatus<T>({draft, describe}: DraftStatusProps<T>) {
  const {source} = draft;
  const at = source.savedAt && new Date(source.savedAt).toLocaleTimeString('fr-FR');
  let [state, text] = source.content ? ['saved', tr('saved', at)] : ['empty', ''];
  if (source.content && !source.isSaved()) {
    [state, text] = source.error
      ? ['unsaved', tr('unsaved', source.error.message || tr(canMove() ? 'link_seeking' : 'unreachable'))]
      : ['saving', tr('saving')];
  }
  return (
    <>
      <p
        className={'draft-status ' + (state === 'unsaved' ? 'bad' : 'soft')}
        role={state === 'unsaved' ? 'alert' : undefined}
        data-draft={source.purpose}
        data-exam={source.exam || undefined}
        data-state={state}>
        {text}
      </p>
      {source.content?.others?.map((version, index) => (
        <OtherVersion key={index} draft={draft} version={version} describe={describe} />
      ))}
    </>
  );
}

function describeForm(value: unknown): string {
  if (!value || typeof value !== 'object') return typeof value === 'string' ? value : '';
  return joined(...Object.entries(value).map(([key, member]) => key !== 'id' && describeForm(member)));
}

function OtherVersion<T>({draft, version, describe}: DraftStatusProps<T> & {version: Version}) {
  const append = () => {
    draft.set([draft.value, version.text].filter(Boolean).join('\n') as unknown as T);
    draft.source.dismiss(version);
  };
  return (
    <div className="callout" data-region="other-version">
      <p className="warn" role="alert">
        {tr('other_version')}
      </p>
      <pre className="report">{(describe ?? describeForm)(valueOf(version) as T)}</pre>
      <div className="actions">
        {version.text !== undefined && <Button label={tr('other_append')} onClick={append} />}
        <Button label={tr('other_swap')} onClick={() => draft.source.swap(version)} />
        <Button label={tr('other_dismiss')} onClick={() => draft.source.dismiss(version)} />
      </div>
    </div>
  );
}
