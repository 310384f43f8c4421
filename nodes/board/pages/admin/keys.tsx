// The enrolments that wait for confirmation, and the keys of people and programs.

import {useState} from 'react';

import type {KeyCandidate, KeyList, KeyRow} from '../common/api_types';
import {tr} from '../common/labels';
import {usePolling, useReply} from '../common/queries';
import {moment} from '../common/time';
import {Button, Field} from '../design/controls';
import {Badge, Panel, type Tone} from '../design/layout';
import {Table, type Column} from '../design/table';
import {ConfirmDialog, ExtendDialog, RevokeDialog} from './key_dialogs';
import {dateText, Filters, Pending, Rows, setFilters, TextFilter, type TabProps} from './parts';
import {listedKeys, replacedKeys} from './rules';

type Step = {name: 'confirm'; candidate?: KeyCandidate} | {name: 'extend' | 'reset' | 'revoke'; key: KeyRow};
type Open = (step: Step) => void;

const tones: Record<KeyRow['state'], Tone> = {
  valid: 'good',
  expiring: 'warn',
  pending: 'info',
  expired: 'neutral',
  revoked: 'neutral',
};

function CandidateKind({candidate, keys}: {candidate: KeyCandidate; keys: KeyRow[]}) {
  if (!candidate.person_id) return <Badge tone="bad">{tr('admin_name_unknown')}</Badge>;
  const isReset = replacedKeys(keys, candidate.person_id).length > 0;
  return <Badge tone={isReset ? 'warn' : 'info'}>{tr(isReset ? 'admin_is_reset' : 'admin_is_new')}</Badge>;
}

function Candidates({list, open}: {list: KeyList; open: Open}) {
  const columns: Column<KeyCandidate>[] = [
    {
      title: tr('admin_typed_name'),
      cell: (row) => (
        <>
          <b>{row.name}</b>
          {row.same_name > 1 && <small className="bad">{tr('admin_same_name', row.same_name)}</small>}
        </>
      ),
    },
    {title: tr('admin_request'), cell: (row) => <CandidateKind candidate={row} keys={list.keys} />},
    {title: tr('admin_key_start'), from: 'tablet', cell: (row) => <code>{row.public.slice(0, 10)}</code>},
    {title: tr('admin_asked_at'), from: 'tablet', cell: (row) => moment(row.enrolled_at)},
    {title: tr('admin_asked_from'), from: 'laptop', cell: (row) => row.address || tr('admin_other_board')},
    {title: tr('admin_lapses_at'), from: 'laptop', cell: (row) => dateText(row.lapses_at)},
    {
      title: tr('admin_actions'),
      isNumeric: true,
      cell: (candidate) => (
        <Button
          label={tr('admin_examine')}
          kind="main"
          isSmall
          onClick={() => open({name: 'confirm', candidate})}
        />
      ),
    },
  ];
  const title = tr('admin_candidates');
  return (
    <Panel title={title} count={list.candidates.length} isFlush region="candidates">
      {list.candidates.length === 0 ? (
        <p className="admin-note">{tr('admin_no_candidates')}</p>
      ) : (
        <>
          <p className="callout">{tr('admin_candidates_warning')}</p>
          <Table
            caption={tr('admin_list_of', title)}
            columns={columns}
            rows={list.candidates}
            keyOf={(row) => row.public}
          />
        </>
      )}
    </Panel>
  );
}

function KeyActions({row, open}: {row: KeyRow; open: Open}) {
  if (row.state === 'revoked') return null;
  const button = (name: 'extend' | 'reset' | 'revoke') => (
    <Button label={tr(name === 'extend' && !row.until ? 'admin_do_limit' : 'admin_do_' + name)} kind="quiet" isSmall onClick={() => open({name, key: row})} />
  );
  return (
    <div className="admin-actions">
      {row.kind === 'account' && button('reset')}
      {button('extend')}
      {button('revoke')}
    </div>
  );
}

function keyColumns(list: KeyList, open: Open): Column<KeyRow>[] {
  return [
    {
      title: tr('admin_person'),
      cell: (row) => (
        <>
          {row.person} {row.id === list.own_key && <Badge tone="info">{tr('admin_own_key')}</Badge>}
        </>
      ),
    },
    {
      title: tr('admin_type'),
      from: 'tablet',
      cell: (row) => tr('admin_kind_' + row.kind) + (row.role && ` (${tr('role_' + row.role)})`),
    },
    {
      title: tr('admin_state'),
      cell: (row) => <Badge tone={tones[row.state]}>{tr('admin_key_' + row.state)}</Badge>,
    },
    {
      title: tr('admin_until'),
      from: 'tablet',
      cell: (row) => (
        <span className={row.until ? 'number' : 'soft'}>{dateText(row.until) || tr('admin_no_end')}</span>
      ),
    },
    {title: tr('admin_key_start'), from: 'laptop', cell: (row) => <code>{row.public.slice(0, 10)}</code>},
    {title: tr('admin_number'), from: 'laptop', isNumeric: true, cell: (row) => row.id},
    {title: tr('admin_actions'), isNumeric: true, cell: (row) => <KeyActions row={row} open={open} />},
  ];
}

export function KeysTab({link, address, directory}: TabProps) {
  const [list, again, refused] = useReply<KeyList>(
    link,
    'keys',
    (event) => event.kind === 'DirectoryApplied',
  );
  const [step, setStep] = useState<Step | null>(null);
  const [done, setDone] = useState('');
  usePolling(again);
  if (!list || !directory) return <Pending refused={refused} />;
  const {q = '', state = ''} = address.query;
  const keys = listedKeys(list.keys, q, state);
  const open = (next: Step) => {
    setDone('');
    setStep(next);
  };
  const dialog = {
    list,
    onClose: () => setStep(null),
    onDone: (text: string) => {
      setStep(null);
      setDone(text);
      again();
    },
  };
  const states = ['', 'expiring', 'expired', 'revoked', 'all'];
  return (
    <>
      <p className="callout calm admin-done" role="status">
        {done}
      </p>
      <Candidates list={list} open={open} />
      <Panel
        title={tr('admin_keys')}
        count={keys.length}
        isFlush
        region="keys"
        actions={
          <Button label={tr('admin_add_key')} icon="plus" isSmall onClick={() => open({name: 'confirm'})} />
        }>
        <Filters>
          <TextFilter address={address} label={tr('admin_filter_keys')} />
          <Field
            label={tr('admin_state')}
            value={state}
            options={states.map((one) => [one, tr('admin_show_' + (one || 'usable'))])}
            onChange={(value) => setFilters(address, {state: value})}
          />
        </Filters>
        <Rows
          caption={tr('admin_list_of', tr('admin_keys'))}
          columns={keyColumns(list, open)}
          rows={keys}
          keyOf={(row) => String(row.id)}
        />
      </Panel>
      {step?.name === 'confirm' && (
        <ConfirmDialog {...dialog} candidate={step.candidate} directory={directory} />
      )}
      {step?.name === 'extend' && <ExtendDialog {...dialog} row={step.key} />}
      {(step?.name === 'reset' || step?.name === 'revoke') && (
        <RevokeDialog {...dialog} row={step.key} isReset={step.name === 'reset'} />
      )}
    </>
  );
}
