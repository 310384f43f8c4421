// The dialogs in which a reader inserts and edits their personal phrases and templates.

import {useEffect, useRef, useState} from 'react';

import {download} from '../common/address';
import type {Phrases, StoredPhrases} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import {call, Refused, type Link} from '../common/link';
import {useDirectory, useReply} from '../common/queries';
import {onWindow} from '../common/signal';
import {Button, Dialog, Field, Trouble, useAction} from '../design/controls';
import {protocolText} from '../exam/facts';
import {normalReportFor} from './normal_reports';
import {
  entriesOf,
  noPhrases,
  parseExport,
  withEntry,
  withImported,
  type Entry,
  type EntryKind,
} from './phrase_list';
import {normalText} from './report_text';

const texts = addTexts({
  phrases_title: ['Modèles et phrases', 'Templates and phrases'],
  phrases_phrases: ['Mes phrases', 'My phrases'],
  phrases_templates: ['Mes modèles', 'My templates'],
  phrases_phrases_how: [
    'Dans le compte rendu, tapez l’abréviation puis Tab.',
    'In the report, type the abbreviation and press Tab.',
  ],
  phrases_templates_how: [
    'Un modèle lié à un protocole a son bouton au-dessus du compte rendu.',
    'A template for a protocol gets a button above the report.',
  ],
  phrases_phrases_new: ['Nouvelle phrase', 'New phrase'],
  phrases_templates_new: ['Nouveau modèle', 'New template'],
  phrases_phrases_name: ['Abréviation', 'Abbreviation'],
  phrases_templates_name: ['Nom du modèle', 'Template name'],
  phrases_any_protocol: ['Tous les examens', 'All exams'],
  phrases_text_how: [
    'Écrivez entre crochets ce qui reste à remplir : [taille], [côté]. Aucune donnée de patient ici.',
    'Put what remains to be filled in between brackets: [size], [side]. No patient data here.',
  ],
  phrases_from_normal: ['Partir du compte rendu normal', 'Start from the normal report'],
  phrases_insert: ['Insérer', 'Insert'],
  phrases_edit: ['Modifier', 'Edit'],
  phrases_delete: ['Supprimer', 'Delete'],
  phrases_delete_now: ['Supprimer définitivement', 'Delete for good'],
  phrases_unsaved: ['Vos modifications ne sont pas enregistrées.', 'Your changes are not saved.'],
  phrases_abandon: ['Abandonner les modifications', 'Discard the changes'],
  phrases_export: ['Exporter', 'Export'],
  phrases_import: ['Importer', 'Import'],
  phrases_bad_file: [
    'Ce fichier n’est pas un export de modèles et phrases.',
    'This file is not an export of templates and phrases.',
  ],
  phrases_where: [
    'Conservés chiffrés avec votre compte, pour vous seul. Exportez-les pour les retrouver après un mot de passe oublié.',
    'Stored encrypted with your account, for you alone. Export them to get them back after a forgotten password.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const importBytesMax = 1024 * 1024;

export type PhraseStore = ReturnType<typeof usePhrases>;

export function usePhrases(link: Link) {
  const [loaded, again] = useReply(link, 'phrases', () => false);
  const [saved, setSaved] = useState<StoredPhrases | null>(null);
  useEffect(() => onWindow(['focus'], again), [again]); // the user may come from another tab
  /** Applies the change to the newest list, so that it keeps what another tab has stored. */
  const change = async (changed: (all: Phrases) => Phrases) => {
    const newest = await call('phrases');
    setSaved(await call(`phrases?revision=${newest.revision}`, changed(newest), 'PUT'));
  };
  const all: Phrases = (saved && saved.revision > (loaded?.revision ?? 0) ? saved : loaded) ?? noPhrases;
  return {all, change};
}

interface EntryDialogProps {
  /** A new entry has no name. */
  entry: Entry;
  store: PhraseStore;
  onClose: () => void;
}

function EntryDialog({entry, store, onClose}: EntryDialogProps) {
  const protocols = useDirectory()?.protocols ?? [];
  const [form, setForm] = useState(entry);
  const [asked, setAsked] = useState<'' | 'abandon' | 'delete'>('');
  const [state, run] = useAction();
  const {kind, name, protocol, text} = form;
  const set = (changes: Partial<Entry>) => {
    setForm({...form, ...changes});
    setAsked('');
  };
  const bound = (key: keyof Entry) => ({value: form[key], onChange: (typed: string) => set({[key]: typed})});
  const save = (after: Entry | null) =>
    run(() => store.change((all) => withEntry(all, entry.name ? entry : null, after)).then(onClose));
  const chosen = protocols.find((one) => one.code === protocol);
  const normal = chosen && normalReportFor({...chosen, protocol});
  const options: [string, string][] = protocols.map((one) => [one.code, one.name || one.code]);
  if (protocol && !chosen) options.push([protocol, protocol]);
  const actions = (
    <>
      <Button
        label={tr('save')}
        kind="main"
        disabled={!name.trim() || !text.trim() || state.isBusy}
        onClick={() => save({...form, name: name.trim()})}
      />
      {entry.name && asked !== 'delete' && (
        <Button label={tr('phrases_delete')} onClick={() => setAsked('delete')} />
      )}
      {asked === 'delete' && (
        <Button label={tr('phrases_delete_now')} kind="danger" onClick={() => save(null)} />
      )}
      {asked === 'abandon' && <Button label={tr('phrases_abandon')} kind="danger" onClick={onClose} />}
    </>
  );
  return (
    <Dialog
      title={entry.name || tr(`phrases_${kind}_new`)}
      region="phrase"
      onClose={() => (form === entry ? onClose() : setAsked('abandon'))}
      actions={actions}>
      <div className="fields">
        <Field label={tr(`phrases_${kind}_name`)} {...bound('name')} isFirst />
        {kind === 'templates' && (
          <Field
            label={tr('field_protocol')}
            {...bound('protocol')}
            options={[['', tr('phrases_any_protocol')], ...options]}
          />
        )}
      </div>
      <Field
        label={tr('field_text')}
        {...bound('text')}
        hint={tr('phrases_text_how')}
        isLong
        rows={kind === 'templates' ? 12 : 4}
      />
      {normal && !text && (
        <Button label={tr('phrases_from_normal')} isSmall onClick={() => set({text: normalText(normal)})} />
      )}
      <Trouble text={asked === 'abandon' ? tr('phrases_unsaved') : state.text} />
    </Dialog>
  );
}

function exportFile({phrases, templates}: Phrases) {
  download('vigie-phrases.json', 'application/json', JSON.stringify({phrases, templates}, null, 2));
}

interface PhrasesDialogProps {
  store: PhraseStore;
  /** The protocol of the open exam, for a new template. */
  protocol?: string;
  /** Only while a report is open. */
  onInsert?: (entry: Entry) => void;
  onClose: () => void;
}

export function PhrasesDialog({store, protocol = '', onInsert, onClose}: PhrasesDialogProps) {
  const directory = useDirectory();
  const [edited, setEdited] = useState<Entry | null>(null);
  const [state, run] = useAction();
  const picker = useRef<HTMLInputElement>(null);
  const entries = entriesOf(store.all);
  const importFile = (file: File) =>
    run(async () => {
      const imported = file.size <= importBytesMax && parseExport(await file.text());
      if (!imported) throw new Refused('bad_value', tr('phrases_bad_file'));
      await store.change((all) => withImported(all, imported));
    });
  const list = (kind: EntryKind) => (
    <section>
      <div className="panel-header row">
        <h3>{tr(`phrases_${kind}`)}</h3>
        <div className="page-actions">
          <Button
            label={tr(`phrases_${kind}_new`)}
            icon="plus"
            isSmall
            onClick={() =>
              setEdited({kind, name: '', protocol: kind === 'templates' ? protocol : '', text: ''})
            }
          />
        </div>
      </div>
      <small>{tr(`phrases_${kind}_how`)}</small>
      <ul className="phrase-list">
        {entries
          .filter((one) => one.kind === kind)
          .map((entry) => (
            <li key={entry.name}>
              <span>
                <b>{entry.name}</b> <span className="soft">{protocolText(entry.protocol, directory)}</span>
                <small className="ellipsis">{entry.text}</small>
              </span>
              {onInsert && <Button label={tr('phrases_insert')} isSmall onClick={() => onInsert(entry)} />}
              <Button label={tr('phrases_edit')} kind="quiet" isSmall onClick={() => setEdited(entry)} />
            </li>
          ))}
      </ul>
    </section>
  );
  const actions = (
    <>
      <Button
        label={tr('phrases_export')}
        icon="download"
        disabled={entries.length === 0}
        onClick={() => exportFile(store.all)}
      />
      <Button label={tr('phrases_import')} onClick={() => picker.current?.click()} />
    </>
  );
  return (
    <Dialog title={tr('phrases_title')} region="phrases" isWide onClose={onClose} actions={actions}>
      <div className="phrase-columns">
        {list('phrases')}
        {list('templates')}
      </div>
      <p className="soft">{tr('phrases_where')}</p>
      <input
        ref={picker}
        type="file"
        accept=".json"
        hidden
        onChange={({target}) => {
          if (target.files?.[0]) importFile(target.files[0]);
          target.value = '';
        }}
      />
      <Trouble text={state.text} />
      {edited && <EntryDialog entry={edited} store={store} onClose={() => setEdited(null)} />}
    </Dialog>
  );
}
