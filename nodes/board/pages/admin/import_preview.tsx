// The preview of an import: its errors and warnings, the cells read, the calendar and the changes.

import type {ReactNode} from 'react';

import type {ImportBlock, ImportChange, ImportDay, ImportPreview, ImportProblem} from '../common/api_types';
import {tr} from '../common/labels';
import {Check} from '../design/controls';
import {Badge, Panel, Stat, type Tone} from '../design/layout';
import type {Column} from '../design/table';
import {actionCounts, toggled, withoutFlags} from './import_rules';
import {Rows} from './parts';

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
    {title: tr('import_cause'), cell: (one) => withoutFlags(one.text), className: 'import-text'},
  ];
}

function changeColumns(): Column<ImportChange>[] {
  return [
    {
      title: tr('import_change'),
      cell: ({action}) => <Badge tone={tones[action]}>{tr(`import_action_${action}`)}</Badge>,
    },
    {title: tr('admin_name'), cell: (one) => one.subject},
    {title: tr('import_detail'), cell: (one) => one.detail, className: 'import-text'},
  ];
}

function Problems({preview, kind}: {preview: ImportPreview; kind: 'problem' | 'warning'}) {
  const title = tr(`import_${kind}s`);
  const problems = preview[`${kind}s`];
  const count = preview[`${kind}_count`];
  if (count === 0) return null;
  return (
    <Panel title={title} count={count} region={`import-${kind}s`} isFlush>
      {kind === 'problem' && (
        <p className="callout alert" role="alert">
          {tr('import_problems_how')}
        </p>
      )}
      {count > problems.length && <p className="admin-note">{tr('import_listed', problems.length)}</p>}
      <Rows
        caption={title}
        columns={problemColumns().slice(problems.some((one) => one.file) ? 0 : -1)}
        rows={numbered(problems)}
        keyOf={keyOf}
      />
    </Panel>
  );
}

function Summary({preview}: {preview: ImportPreview}) {
  return (
    <div className="import-summary row">
      <div className="stats">
        {actionCounts(preview.changes).map(({action, count}) => (
          <Stat key={action} label={tr(`import_action_${action}`)} value={count} tone={tones[action]} />
        ))}
        <Stat label={tr('import_unchanged')} value={preview.unchanged} />
      </div>
      {!preview.has_effect && <p role="status">{tr('import_nothing')}</p>}
      {preview.periods.length > 0 && (
        <div className="soft">
          {tr('import_periods')}
          <ul className="import-periods">
            {preview.periods.map((period) => (
              <li key={period}>{period}</li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}

function Blocks({blocks, onChoose}: {blocks: ImportBlock[]; onChoose: PreviewProps['onChoose']}) {
  if (blocks.length === 0) return null;
  const chosen = blocks.filter((block) => block.id && block.is_chosen).map((block) => block.id);
  const hasChoice = chosen.length !== 1 || blocks.filter((block) => block.id).length > 1;
  return (
    <Panel title={tr('import_blocks')} region="import-blocks">
      {blocks.map(({id, place, is_chosen, used, unused}, number) => (
        <div key={number} className="import-block">
          {id && hasChoice ? (
            <Check label={place} isOn={is_chosen} onChange={() => onChoose(toggled(chosen, id))} />
          ) : (
            <strong>{place}</strong>
          )}
          {used.length > 0 && <p className="soft">{tr('import_used', used.join(' · '))}</p>}
          {unused.length > 0 && (
            <p className="warn">{tr('import_unused', withoutFlags(unused.join(' · ')))}</p>
          )}
        </div>
      ))}
    </Panel>
  );
}

const markers = {unchanged: '', added: '+', removed: '−', gap: '!'};

function Calendar({days}: {days: ImportDay[]}) {
  if (days.length === 0) return null;
  return (
    <>
      <p className="admin-note">{tr('import_calendar_legend')}</p>
      <ol className="import-calendar" aria-label={tr('import_calendar')}>
        {days.map(({label, entries}) => (
          <li key={label}>
            <h3>{label}</h3>
            {entries.map(({kind, centre, hours, text}, number) => (
              <p key={number} data-kind={kind}>
                <small>
                  {hours} {centre}
                </small>
                {markers[kind]} {text}
              </p>
            ))}
          </li>
        ))}
      </ol>
    </>
  );
}

interface PreviewProps {
  preview: ImportPreview;
  /** The controls that apply or discard it. */
  actions: ReactNode;
  onChoose: (blocks: string[]) => void;
}

export function Preview({preview, actions, onChoose}: PreviewProps) {
  const {changes} = preview;
  return (
    <>
      <Problems preview={preview} kind="problem" />
      <Problems preview={preview} kind="warning" />
      <Blocks blocks={preview.blocks} onChoose={onChoose} />
      {preview.problem_count === 0 && (
        <Panel title={tr('import_changes')} region="import-changes" actions={actions} isFlush>
          <Summary preview={preview} />
          <Calendar days={preview.calendar} />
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
