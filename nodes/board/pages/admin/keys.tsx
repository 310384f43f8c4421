// The enrolments that wait for confirmation, and the keys of people and programs.

import {useState} from 'react';

import {FormDialog, type Option} from '../actions/form_dialog';
import type {Directory, KeyCandidate, KeyList, KeyRow, Person} from '../common/api_types';
import {keyFingerprint} from '../common/key_fingerprint';
import {placeName, tr} from '../common/labels';
import {call} from '../common/link';
import {usePolling, useReply} from '../common/queries';
import {dateText, dayAndTime, timestampOf} from '../common/time';
import {Button, Check, Field} from '../design/controls';
import {Badge, Line, Panel, type Tone} from '../design/layout';
import {numeric, Table, type Column} from '../design/table';
import {InviteDialog} from './invite';
import {Filters, Pending, personOptions, Rows, useStep, type TabProps} from './parts';
import {dayOf, listedKeys, publicKeyIn, replacedKeys} from './rules';

interface KeyDialogProps {
  list: KeyList;
  onClose: () => void;
  /** @param text what was done, for the screen */
  onDone: (text: string) => void;
}

type RowDialogProps = KeyDialogProps & {row: KeyRow};

/** A key ends at noon, so that it does not end during a night's duty. */
function useExpiry(list: KeyList) {
  const now = Date.parse(list.now);
  const [day, setDay] = useState(dayOf(now, 365));
  const isValid = day > dayOf(now);
  const hint = isValid ? tr('admin_until_hint') : tr('admin_until_past');
  return {
    until: isValid ? timestampOf(day, 12) : '',
    field: <Field label={tr('admin_until')} type="date" value={day} onChange={setDay} hint={hint} />,
  };
}

function personSummary(person: Person) {
  const roles = (person.role_names ?? []).map((role) => tr(`role_${role}`)).join(', ');
  return tr(
    'admin_gives_roles',
    [roles, placeName(person.establishment || person.site)].filter(Boolean).join(' · '),
  );
}

function ConfirmDialog(props: KeyDialogProps & {candidate?: KeyCandidate; directory: Directory}) {
  const {list, candidate, directory} = props;
  const [pasted, setPasted] = useState('');
  const [personId, setPersonId] = useState(String(candidate?.person_id || ''));
  const [verified, setVerified] = useState('');
  const expiry = useExpiry(list);
  const key = candidate?.public ?? publicKeyIn(pasted);
  const person = directory.people.find((one) => String(one.id) === personId);
  const isAccount = !!candidate || list.candidates.some((one) => one.public === key);
  const replaced =
    person && isAccount ? replacedKeys(list.keys, person.id).filter((one) => one.public !== key) : [];
  // The check holds for one person and one key only.
  const claim = `${personId} ${key}`;
  const confirm = async (owner: Person) => {
    const body = {
      public: key,
      person_id: owner.id,
      until: expiry.until,
      replaces: replaced.map((one) => one.id),
    };
    await call('keys/confirm', body);
    props.onDone(
      tr(isAccount ? 'admin_confirmed_account' : 'admin_confirmed_key', owner.name, dateText(expiry.until)),
    );
  };
  return (
    <FormDialog
      title={tr(replaced.length ? 'admin_confirm_reset' : 'admin_confirm_title')}
      onClose={props.onClose}
      confirm={tr('admin_do_confirm')}
      isBlocked={!person || key.length !== 40 || !expiry.until || verified !== claim}
      onConfirm={async () => person && confirm(person)}>
      <p className="callout">
        <b>{tr('admin_verify_first')}</b> {tr('admin_verify_how')}
      </p>
      {candidate && candidate.same_name > 1 && (
        <p className="callout alert">{tr('admin_same_name_warning', candidate.same_name)}</p>
      )}
      {candidate ? (
        <dl>
          <Line label={tr('admin_typed_name')}>{candidate.name}</Line>
          <Line label={tr('admin_asked_at')}>
            {dayAndTime(candidate.enrolled_at)} · {candidate.address || tr('admin_other_board')}
          </Line>
          <Line label={tr('admin_public_key')}>
            <code>{key}</code>
          </Line>
          <Line label={tr('admin_key_start')}>
            <mark>{keyFingerprint(key)}</mark>
          </Line>
        </dl>
      ) : (
        <Field
          label={tr('admin_public_key')}
          value={pasted}
          onChange={setPasted}
          hint={tr('admin_paste_hint')}
          isFirst
        />
      )}
      <div className="fields">
        <Field
          label={tr('admin_directory_person')}
          value={personId}
          onChange={setPersonId}
          options={[['', tr('admin_choose')], ...personOptions(directory)]}
          hint={person && personSummary(person)}
        />
        {expiry.field}
      </div>
      {replaced.length > 0 && (
        <p className="warn">{tr('admin_replaces', replaced.map((one) => one.id).join(', '))}</p>
      )}
      <Check
        label={tr('admin_verified')}
        isOn={verified === claim}
        onChange={(isOn) => setVerified(isOn ? claim : '')}
      />
    </FormDialog>
  );
}

function KeyFacts({row}: {row: KeyRow}) {
  return (
    <dl>
      <Line label={tr('person')}>{row.person}</Line>
      <Line label={tr('admin_type')}>{tr('admin_key_named', tr(`admin_kind_${row.kind}`), row.id)}</Line>
      <Line label={tr('admin_current_end')}>{dateText(row.until) || tr('admin_no_end')}</Line>
    </dl>
  );
}

function ExtendDialog({list, row, onClose, onDone}: RowDialogProps) {
  const expiry = useExpiry(list);
  const extend = async () => {
    const body = {public: row.public, person_id: row.person_id, until: expiry.until};
    await call('keys/confirm', body);
    onDone(tr('admin_confirmed_key', row.person, dateText(expiry.until)));
  };
  return (
    <FormDialog
      title={tr('admin_extend_title')}
      onClose={onClose}
      confirm={tr('save')}
      isBlocked={!expiry.until}
      onConfirm={extend}>
      <KeyFacts row={row} />
      {expiry.field}
    </FormDialog>
  );
}

function RevokeDialog({list, row, isReset, onClose, onDone}: RowDialogProps & {isReset: boolean}) {
  const revoke = async () => {
    await call('keys/revoke', {id: row.id});
    onDone(tr(isReset ? 'admin_was_reset' : 'admin_revoked', row.person, row.id));
  };
  return (
    <FormDialog
      title={tr(isReset ? 'admin_reset_title' : 'admin_revoke_title')}
      onClose={onClose}
      confirm={tr(isReset ? 'admin_reset_now' : 'admin_revoke_now')}
      kind="danger"
      onConfirm={revoke}>
      <p className="callout alert">
        {tr('admin_revoke_warning')} {row.kind === 'account' && tr('admin_drafts_lost')}{' '}
        {row.id === list.own_key && <b>{tr('admin_revoke_own')}</b>}
      </p>
      <KeyFacts row={row} />
      {isReset && <p>{tr('admin_reset_steps')}</p>}
    </FormDialog>
  );
}

function FactorDialog({row, onClose, onDone}: RowDialogProps) {
  const reset = async () => {
    const {replicated} = await call('keys/reset-second-factor', {id: row.id});
    onDone(tr('admin_factor_done', row.person) + (replicated ? '' : ' ' + tr('account_local')));
  };
  const title = tr('admin_factor_reset');
  return (
    <FormDialog title={title} onClose={onClose} confirm={title} kind="danger" onConfirm={reset}>
      <p className="callout alert">{tr('admin_factor_warning')}</p>
      <KeyFacts row={row} />
      <p>{tr('admin_factor_kept')}</p>
    </FormDialog>
  );
}

type KeyAction = 'extend' | 'factor' | 'reset' | 'revoke';
type Step = {name: 'confirm' | 'invite'; candidate?: KeyCandidate} | {name: KeyAction; key: KeyRow};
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
    {title: tr('admin_key_start'), from: 'tablet', cell: (row) => <code>{keyFingerprint(row.public)}</code>},
    {title: tr('admin_asked_at'), from: 'tablet', cell: (row) => dayAndTime(row.enrolled_at)},
    {title: tr('admin_asked_from'), from: 'laptop', cell: (row) => row.address || tr('admin_other_board')},
    {title: tr('admin_lapses_at'), from: 'laptop', cell: (row) => dateText(row.lapses_at)},
    numeric(tr('admin_actions'), (candidate) => (
      <Button
        label={tr('admin_examine')}
        kind="main"
        isSmall
        onClick={() => open({name: 'confirm', candidate})}
      />
    )),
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
  const button = (name: KeyAction) => (
    <Button
      label={tr(name === 'extend' && !row.until ? 'admin_do_limit' : `admin_do_${name}`)}
      kind="quiet"
      isSmall
      onClick={() => open({name, key: row})}
    />
  );
  return (
    <div className="admin-actions">
      {row.second_factor !== 'none' && button('factor')}
      {row.kind === 'account' && button('reset')}
      {row.kind !== 'invitation' && button('extend')}
      {button('revoke')}
    </div>
  );
}

function keyColumns(list: KeyList, open: Open): Column<KeyRow>[] {
  return [
    {
      title: tr('person'),
      cell: (row) => (
        <>
          {row.person} {row.id === list.own_key && <Badge tone="info">{tr('admin_own_key')}</Badge>}
          {row.second_factor === 'locked' && <Badge tone="bad">{tr('admin_factor_locked')}</Badge>}
        </>
      ),
    },
    {
      title: tr('admin_type'),
      from: 'tablet',
      cell: (row) => tr(`admin_kind_${row.kind}`) + (row.role && ` (${tr(`role_${row.role}`)})`),
    },
    {
      title: tr('admin_state'),
      cell: (row) => <Badge tone={tones[row.state]}>{tr(`admin_key_${row.state}`)}</Badge>,
    },
    {
      title: tr('admin_until'),
      from: 'tablet',
      cell: (row) => (
        <span className={row.until ? 'number' : 'soft'}>{dateText(row.until) || tr('admin_no_end')}</span>
      ),
    },
    {
      title: tr('admin_key_start'),
      from: 'laptop',
      cell: (row) => row.kind !== 'invitation' && <code>{keyFingerprint(row.public)}</code>,
    },
    {title: tr('number'), from: 'laptop', isNumeric: true, cell: (row) => row.id},
    {title: tr('admin_actions'), isNumeric: true, cell: (row) => <KeyActions row={row} open={open} />},
  ];
}

export function KeysTab({link, address, directory}: TabProps) {
  const [list, again, refused] = useReply(link, 'keys', (event) => event.kind === 'DirectoryApplied');
  const {step, open, outcome, ...ending} = useStep<Step>(again);
  usePolling(again);
  if (!list || !directory) return <Pending refused={refused} />;
  const {q = '', state = ''} = address.query;
  const keys = listedKeys(list.keys, q, state);
  const dialog = {list, ...ending};
  const states = ['', 'expiring', 'expired', 'revoked', 'all'];
  const options = states.map((one): Option => [one, tr(`admin_show_${one || 'usable'}`)]);
  const byState = {name: 'state', label: tr('admin_state'), options};
  return (
    <>
      {outcome}
      <Candidates list={list} open={open} />
      <Panel
        title={tr('admin_keys')}
        count={keys.length}
        isFlush
        region="keys"
        actions={
          <>
            <Button label={tr('invite')} kind="main" isSmall onClick={() => open({name: 'invite'})} />
            <Button label={tr('admin_add_key')} icon="plus" isSmall onClick={() => open({name: 'confirm'})} />
          </>
        }>
        <Filters address={address} label={tr('admin_filter_keys')} choice={byState} />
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
      {step?.name === 'invite' && <InviteDialog directory={directory} onClose={() => dialog.onDone('')} />}
      {step?.name === 'factor' && <FactorDialog {...dialog} row={step.key} />}
      {step?.name === 'extend' && <ExtendDialog {...dialog} row={step.key} />}
      {(step?.name === 'reset' || step?.name === 'revoke') && (
        <RevokeDialog {...dialog} row={step.key} isReset={step.name === 'reset'} />
      )}
    </>
  );
}
