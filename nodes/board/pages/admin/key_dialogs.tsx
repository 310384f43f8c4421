// Confirming, extending and revoking a key.

import {useState} from 'react';

import type {Directory, KeyCandidate, KeyList, KeyRow, Person} from '../common/api_types';
import {placeName, tr} from '../common/labels';
import {call} from '../common/link';
import {moment} from '../common/time';
import {Button, Dialog, Field, Trouble, useAction} from '../design/controls';
import {Line} from '../design/layout';
import {dateText, personOptions} from './parts';
import {dayOf, publicKeyIn, replacedKeys, timestampOf} from './rules';

interface KeyDialogProps {
  list: KeyList;
  onClose: () => void;
  /** @param text what was done, for the screen */
  onDone: (text: string) => void;
}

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
  const roles = (person.role_names ?? []).map((role) => tr('role_' + role)).join(', ');
  return tr(
    'admin_gives_roles',
    [roles, placeName(person.establishment || person.site)].filter(Boolean).join(' · '),
  );
}

export function ConfirmDialog(props: KeyDialogProps & {candidate?: KeyCandidate; directory: Directory}) {
  const {list, candidate, directory} = props;
  const [pasted, setPasted] = useState('');
  const [personId, setPersonId] = useState(String(candidate?.person_id || ''));
  const [verified, setVerified] = useState('');
  const expiry = useExpiry(list);
  const [action, run] = useAction();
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
    if (!(await run(() => call('keys/confirm', body)))) return;
    props.onDone(
      tr(isAccount ? 'admin_confirmed_account' : 'admin_confirmed_key', owner.name, dateText(expiry.until)),
    );
  };
  return (
    <Dialog
      title={tr(replaced.length ? 'admin_confirm_reset' : 'admin_confirm_title')}
      onClose={props.onClose}
      actions={
        <Button
          label={tr('admin_do_confirm')}
          kind="main"
          disabled={!person || key.length !== 40 || !expiry.until || verified !== claim || action.isBusy}
          onClick={() => person && confirm(person)}
        />
      }>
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
            {moment(candidate.enrolled_at)} · {candidate.address || tr('admin_other_board')}
          </Line>
          <Line label={tr('admin_public_key')}>
            <code>
              <mark>{key.slice(0, 10)}</mark>
              {key.slice(10)}
            </code>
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
      <label className="check">
        <input
          type="checkbox"
          checked={verified === claim}
          onChange={(event) => setVerified(event.target.checked ? claim : '')}
        />
        {tr('admin_verified')}
      </label>
      <Trouble text={action.text} />
    </Dialog>
  );
}

function KeyFacts({row}: {row: KeyRow}) {
  return (
    <dl>
      <Line label={tr('admin_person')}>{row.person}</Line>
      <Line label={tr('admin_type')}>{tr('admin_key_named', tr('admin_kind_' + row.kind), row.id)}</Line>
      <Line label={tr('admin_current_end')}>{dateText(row.until) || tr('admin_no_end')}</Line>
    </dl>
  );
}

export function ExtendDialog({list, row, onClose, onDone}: KeyDialogProps & {row: KeyRow}) {
  const expiry = useExpiry(list);
  const [action, run] = useAction();
  const extend = async () => {
    const body = {public: row.public, person_id: row.person_id, until: expiry.until};
    if (await run(() => call('keys/confirm', body)))
      onDone(tr('admin_confirmed_key', row.person, dateText(expiry.until)));
  };
  return (
    <Dialog
      title={tr('admin_extend_title')}
      onClose={onClose}
      actions={
        <Button
          label={tr('admin_save')}
          kind="main"
          disabled={!expiry.until || action.isBusy}
          onClick={extend}
        />
      }>
      <KeyFacts row={row} />
      {expiry.field}
      <Trouble text={action.text} />
    </Dialog>
  );
}

export function RevokeDialog({
  list,
  row,
  isReset,
  onClose,
  onDone,
}: KeyDialogProps & {row: KeyRow; isReset: boolean}) {
  const [action, run] = useAction();
  const revoke = async () => {
    if (await run(() => call('keys/revoke', {id: row.id})))
      onDone(tr(isReset ? 'admin_was_reset' : 'admin_revoked', row.person, row.id));
  };
  return (
    <Dialog
      title={tr(isReset ? 'admin_reset_title' : 'admin_revoke_title')}
      onClose={onClose}
      actions={
        <Button
          label={tr(isReset ? 'admin_reset_now' : 'admin_revoke_now')}
          kind="danger"
          disabled={action.isBusy}
          onClick={revoke}
        />
      }>
      <p className="callout alert">
        {tr('admin_revoke_warning')} {row.kind === 'account' && tr('admin_drafts_lost')}{' '}
        {row.id === list.own_key && <b>{tr('admin_revoke_own')}</b>}
      </p>
      <KeyFacts row={row} />
      {isReset && <p>{tr('admin_reset_steps')}</p>}
      <Trouble text={action.text} />
    </Dialog>
  );
}
