// What an import would do: its errors, or its changes and warnings.

import type {ReactNode} from 'react';

import type {ImportChange, ImportPreview, ImportProblem} from '../common/api_types';
import {tr} from '../common/labels';
import {Badge, Panel, Stat, type Tone} from '../design/layout';
import type {Column} from '../design/table';
import {actionCounts} from './import_rules';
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
    <div className="import-summary">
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
export function Preview({preview, actions}: {preview: ImportPreview; actions: ReactNode}) {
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
