// Import and export of spreadsheets: `#admin/tables?of=roster|directory`.

import {useEffect, useRef, useState, type DragEvent, type ReactNode} from 'react';

import {href} from '../common/address';
import type {
  ImportChange,
  ImportFile,
  ImportPreview,
  ImportProblem,
  ImportRequest,
} from '../common/api_types';
import {language, tr} from '../common/labels';
import {call, Refused} from '../common/link';
import {Button, Field, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {Badge, Panel, Stat, Tabs, type Tone} from '../design/layout';
import type {Column} from '../design/table';
import {
  actionCounts,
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
import {Rows, type TabProps} from './parts';
import './import_labels';

const tones: Record<ImportChange['action'], Tone> = {
  added: 'good',
  changed: 'info',
  removed: 'bad',
  kept: 'warn',
};

const numbered = <T,>(rows: T[]) => rows.map((row, number) => ({...row, number}));
const keyOf = (row: {number: number}) => String(row.number);

function problemColumns(): Column<ImportProblem>[] {
  return [
    {title: tr('import_file'), cell: (one) => [one.file, one.sheet].filter(Boolean).join(' · ')},
    {title: tr('import_row'), cell: (one) => one.row || '', isNumeric: true},
    {title: tr('import_column'), cell: (one) => [one.column, one.heading].filter(Boolean).join(' · ')},
    {title: tr('import_cause'), cell: (one) => one.text, className: 'import-text'},
  ];
}

function changeColumns(): Column<ImportChange>[] {
  return [
    {
      title: tr('import_change'),
      cell: ({action}) => <Badge tone={tones[action]}>{tr('import_action_' + action)}</Badge>,
    },
    {title: tr('import_subject'), cell: (one) => one.subject},
    {title: tr('import_detail'), cell: (one) => one.detail, className: 'import-text'},
  ];
}

interface ProblemsProps {
  title: string;
  region: string;
  problems: ImportProblem[];
  count: number;
  children?: ReactNode;
}

function Problems({title, region, problems, count, children}: ProblemsProps) {
  if (count === 0) return null;
  return (
    <Panel title={title} count={count} region={region} isFlush>
      {children}
      {count > problems.length && <p className="admin-note">{tr('import_listed', problems.length)}</p>}
      <Rows caption={title} columns={problemColumns()} rows={numbered(problems)} keyOf={keyOf} />
    </Panel>
  );
}

function Summary({preview}: {preview: ImportPreview}) {
  return (
    <div className="import-summary row">
      <div className="stats">
        {actionCounts(preview.changes).map(({action, count}) => (
          <Stat key={action} label={tr('import_action_' + action)} value={count} tone={tones[action]} />
        ))}
        <Stat label={tr('import_unchanged')} value={preview.unchanged} />
      </div>
      {!preview.has_effect && <p role="status">{tr('import_nothing')}</p>}
      {preview.periods.length > 0 && (
        <div className="soft">
          {tr('import_periods')}
          <ul>
            {preview.periods.map((period) => (
              <li key={period}>{period}</li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}

/** @param props actions: the buttons that apply or discard it */
function Preview({preview, actions}: {preview: ImportPreview; actions: ReactNode}) {
  const {changes} = preview;
  return (
    <>
      <Problems
        title={tr('import_problems')}
        region="import-problems"
        problems={preview.problems}
        count={preview.problem_count}>
        <p className="callout alert" role="alert">
          {tr('import_problems_how')}
        </p>
      </Problems>
      <Problems
        title={tr('import_warnings')}
        region="import-warnings"
        problems={preview.warnings}
        count={preview.warning_count}
      />
      {preview.problem_count === 0 && (
        <Panel title={tr('import_changes')} region="import-changes" actions={actions} isFlush>
          <Summary preview={preview} />
          {changes.length > 0 && (
            <Rows
              caption={tr('import_changes')}
              columns={changeColumns()}
              rows={numbered(changes)}
              keyOf={keyOf}
            />
          )}
        </Panel>
      )}
    </>
  );
}

export function TablesTab({me, address}: TabProps) {
  const subjects = subjectsOf(me.roles);
  const subject = subjects.find((one) => one === address.query.of) ?? subjects[0];
  return (
    <div className="import">
      {subjects.length > 1 && (
        <Tabs
          label={tr('admin_tab_tables')}
          tabs={subjects.map((one) => ({
            label: tr('import_title_' + one),
            isCurrent: one === subject,
            href: href('admin', 'tables', {of: one}),
          }))}
        />
      )}
      <Import key={subject} subject={subject} />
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
  } catch (error) {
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
}

function Import({subject}: {subject: Subject}) {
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
    const preview = await call<ImportPreview>('imports/preview', request);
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
    setFiles([]);
    run(async () => setFiles(await readFiles(chosen)));
  };
  const apply = async ({request, options: of, preview}: Previewed) => {
    try {
      await call('imports/apply', {...request, version: preview.version});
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
      <Button label={tr('import_cancel')} kind="quiet" disabled={state.isBusy} onClick={() => setFiles([])} />
      {shown.preview.has_effect && (
        <Button
          label={tr('import_apply')}
          kind="main"
          disabled={state.isBusy}
          onClick={() => run(() => apply(shown))}
        />
      )}
    </>
  );
  return (
    <>
      <div className="import-panels">
        <Panel title={`${tr('import_files')} · ${tr('import_title_' + subject)}`} region="import">
          <p className="soft">{tr('import_how_' + subject)}</p>
          <FileChoice names={files.map((file) => file.name)} isBusy={state.isBusy} onChoose={choose} />
          {subject === 'roster' && !options.only_add && <Period options={options} onChange={setOptions} />}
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
      {shown && <Preview preview={shown.preview} actions={actions} />}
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

function Period({options, onChange}: OptionsProps) {
  return (
    <div className="import-options row import-period inline-fields">
      {(['from', 'to'] as const).map((name) => (
        <Field
          key={name}
          label={tr('import_' + name)}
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
        <label key={name}>
          <input
            type="checkbox"
            checked={options[name] ?? false}
            onChange={() => onChange({...options, [name]: !options[name]})}
          />{' '}
          {tr('import_' + name)}
        </label>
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
            {tr('import_export_' + file.replace('.', '_'))}
          </a>
        ))}
      </div>
    </Panel>
  );
}
