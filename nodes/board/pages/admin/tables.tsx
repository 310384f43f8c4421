// Import and export of spreadsheets: `#admin/tables?of=roster|directory`.

import {useEffect, useRef, useState, type DragEvent} from 'react';

import {href} from '../common/address';
import type {Directory, ImportFile, ImportPreview, ImportRequest} from '../common/api_types';
import {language, tr} from '../common/labels';
import {call, Refused} from '../common/link';
import {Button, Check, Field, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {Panel, Tabs} from '../design/layout';
import {Preview} from './import_preview';
import {
  toggled,
  exportsOf,
  importFile,
  isWithinLimits,
  sentOptions,
  subjectsOf,
  switchesOf,
  uploadFilesMax,
  uploadKibMax,
  type Options,
  type Subject,
} from './import_rules';
import type {TabProps} from './parts';
import './import_labels';

export function TablesTab({me, address, directory}: TabProps) {
  const subjects = subjectsOf(me.roles);
  const subject = subjects.find((one) => one === address.query.of) ?? subjects[0];
  return (
    <div className="import">
      {subjects.length > 1 && (
        <Tabs
          label={tr('admin_tab_tables')}
          tabs={subjects.map((one) => ({
            label: tr(`import_title_${one}`),
            isCurrent: one === subject,
            href: href('admin', 'tables', {of: one}),
          }))}
        />
      )}
      <Import key={subject} subject={subject} sites={directory?.sites ?? []} />
    </div>
  );
}

async function readFiles(files: File[]) {
  if (!isWithinLimits(files))
    throw new Refused('too_large', tr('import_too_large', uploadFilesMax, uploadKibMax));
  try {
    return await Promise.all(
      files.map(async (file) => importFile(file.name, new Uint8Array(await file.arrayBuffer()))),
    );
  } catch {
    throw new Refused('unreadable', tr('import_unreadable'));
  }
}

/** A preview, with the request that gave it: that request is the one that is applied. */
interface Previewed {
  request: ImportRequest;
  /** Of the request, as JSON. */
  options: string;
  preview: ImportPreview;
  /** It replaces a preview that was out of date when the user applied it. */
  isRenewed: boolean;
  /** Consent holds for this preview only. */
  allowsRemovals?: boolean;
}

function Import({subject, sites}: {subject: Subject; sites: Directory['sites']}) {
  const [options, setOptions] = useState<Options>({});
  const [files, setFiles] = useState<ImportFile[]>([]);
  const [previewed, setPreviewed] = useState<Previewed | null>(null);
  const [done, setDone] = useState('');
  const [state, run] = useAction();
  const sent = sentOptions(options);
  const wanted = sent && JSON.stringify(sent);
  const asked = useRef<{files: ImportFile[]; options: string} | null>(null);
  // A preview of other files or options must not be applied.
  const shown = previewed?.request.files === files && previewed.options === wanted ? previewed : null;

  const show = async (request: ImportRequest, of: string, isRenewed = false) => {
    setPreviewed(null);
    const preview = await call('imports/preview', request);
    setPreviewed({request, options: of, preview, isRenewed});
  };
  useEffect(() => {
    if (state.isBusy || files.length === 0 || !wanted) return;
    if (asked.current?.files === files && asked.current.options === wanted) return;
    asked.current = {files, options: wanted};
    run(() => show({into: subject, files, ...sent}, wanted));
  });
  const choose = (chosen: File[]) => {
    if (state.isBusy || chosen.length === 0) return;
    setDone('');
    setOptions({...options, blocks: undefined});
    setFiles([]);
    run(async () => setFiles(await readFiles(chosen)));
  };
  const apply = async ({request, options: of, preview, allowsRemovals}: Previewed) => {
    try {
      await call('imports/apply', {...request, version: preview.version, allow_removals: allowsRemovals});
    } catch (error) {
      if ((error as Refused).code !== 'stale') throw error;
      return show(request, of, true);
    }
    setFiles([]);
    setOptions({});
    setDone(tr('import_done', request.files.map((file) => file.name).join(', ')));
  };

  const actions = shown && (
    <>
      {shown.preview.removals_to_confirm > 0 && (
        <Check
          label={tr('import_allow_removals', shown.preview.removals_to_confirm)}
          confirm="removals"
          isOn={shown.allowsRemovals ?? false}
          onChange={(allowsRemovals) => setPreviewed({...shown, allowsRemovals})}
        />
      )}
      <Button label={tr('import_cancel')} kind="quiet" disabled={state.isBusy} onClick={() => setFiles([])} />
      {shown.preview.has_effect && (
        <Button
          label={tr('import_apply')}
          kind="main"
          disabled={state.isBusy || (shown.preview.removals_to_confirm > 0 && !shown.allowsRemovals)}
          onClick={() => run(() => apply(shown))}
        />
      )}
    </>
  );
  return (
    <>
      <div className="import-panels">
        <Panel title={`${tr('import_files')} · ${tr(`import_title_${subject}`)}`} region="import">
          <p className="soft">{tr(`import_how_${subject}`)}</p>
          <FileChoice names={files.map((file) => file.name)} isBusy={state.isBusy} onChoose={choose} />
          {subject === 'roster' && <Centres sites={sites} options={options} onChange={setOptions} />}
          {subject === 'roster' && <Period options={options} onChange={setOptions} />}
          <Switches subject={subject} options={options} onChange={setOptions} />
        </Panel>
        <Exports subject={subject} />
      </div>
      <Trouble text={state.text} />
      <div role="status">
        {state.isBusy && !shown && <p className="callout calm">{tr('import_reading')}</p>}
        {shown?.isRenewed && <p className="callout">{tr('import_stale')}</p>}
        {done && <p className="callout calm">{done}</p>}
      </div>
      {shown && (
        <Preview
          preview={shown.preview}
          actions={actions}
          onChoose={(blocks) => setOptions({...options, blocks})}
        />
      )}
    </>
  );
}

interface FileChoiceProps {
  names: string[];
  isBusy: boolean;
  onChoose: (files: File[]) => void;
}

function FileChoice({names, isBusy, onChoose}: FileChoiceProps) {
  const input = useRef<HTMLInputElement>(null);
  const drop = (event: DragEvent) => {
    event.preventDefault();
    onChoose(Array.from(event.dataTransfer.files));
  };
  const take = (field: HTMLInputElement) => {
    onChoose(Array.from(field.files ?? []));
    field.value = ''; // so that the same file can be chosen again once it is corrected
  };
  return (
    <div className="import-drop row" onDragOver={(event) => event.preventDefault()} onDrop={drop}>
      <input
        ref={input}
        type="file"
        accept=".xlsx,.csv,.txt"
        multiple
        hidden
        onChange={(event) => take(event.target)}
      />
      <Button
        label={tr('import_choose')}
        icon="document"
        kind={names.length > 0 ? 'plain' : 'main'}
        disabled={isBusy}
        onClick={() => input.current?.click()}
      />
      <span className={names.length > 0 ? '' : 'soft'}>
        {names.join(', ') || tr('import_drop', uploadKibMax)}
      </span>
    </div>
  );
}

interface OptionsProps {
  options: Options;
  onChange: (options: Options) => void;
}

function Centres({sites, options, onChange}: OptionsProps & {sites: Directory['sites']}) {
  const stated = options.sites ?? [];
  if (options.all_centres) return null;
  return (
    <div className="import-options row" role="group" aria-label={tr('import_sites')}>
      <span className="soft">{tr('import_sites')}</span>
      {sites.map(({name, display_name}) => (
        <Check
          key={name}
          label={display_name || name}
          isOn={stated.includes(name)}
          onChange={() => onChange({...options, sites: toggled(stated, name)})}
        />
      ))}
    </div>
  );
}

function Period({options, onChange}: OptionsProps) {
  return (
    <div className="import-options row import-period inline-fields">
      {(['from', 'to'] as const).map((name) => (
        <Field
          key={name}
          label={tr(`import_${name}`)}
          type="date"
          value={options[name] ?? ''}
          onChange={(day) => onChange({...options, [name]: day})}
        />
      ))}
      <span className="warn" aria-live="polite">
        {sentOptions(options) ? '' : tr('import_period_incomplete')}
      </span>
    </div>
  );
}

function Switches({subject, options, onChange}: OptionsProps & {subject: Subject}) {
  return (
    <div className="import-options row">
      {switchesOf[subject].map((name) => (
        <Check
          key={name}
          label={tr(`import_${name}`)}
          isOn={options[name] ?? false}
          onChange={(isOn) => onChange({...options, [name]: isOn})}
        />
      ))}
    </div>
  );
}

function Exports({subject}: {subject: Subject}) {
  return (
    <Panel title={tr('import_download')} region="export">
      <p className="soft">{tr('import_download_how')}</p>
      <div className="import-exports row">
        {exportsOf[subject].map((file) => (
          <a key={file} className="button" href={`/api/v1/exports/${file}?language=${language()}`} download>
            <Icon name="download" />
            {tr(`import_export_${file.replace('.', '_')}`)}
          </a>
        ))}
      </div>
    </Panel>
  );
}
