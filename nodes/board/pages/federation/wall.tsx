// The federation view as a page of its own, for a wall screen.
//
// It replaces the whole workspace: it opens no session, loads no patient data, and reports no
// activity. The login therefore locks as usual, and the board then serves it only GET federation.

import {useEffect, useState} from 'react';

import {setScreenTitle} from '../common/alarms';
import {tr, type LabelKey} from '../common/labels';
import {call, type Refused} from '../common/link';
import {Button, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {FederationView} from './federation';

/** @returns the key of the text that says whether it is locked: a login by link has no password, and never is */
async function lockLogin() {
  await call('lock', {});
  const code = await call('me').then(
    () => '',
    (error: Refused) => error.code,
  );
  return code === 'locked' ? 'federation_locked' : 'federation_not_locked';
}

export function Wall() {
  const [outcome, setOutcome] = useState<LabelKey | ''>('');
  const [locking, run] = useAction();
  useEffect(() => setScreenTitle(`${tr('section_federation')} · Vigie`));
  const lock = () => run(() => lockLogin().then(setOutcome));
  const actions = (
    <>
      <small role="status">{locking.text || (outcome && tr(outcome))}</small>
      <Button label={tr('federation_lock')} kind="quiet" icon="key" isIconOnly onClick={lock} />
      {document.fullscreenEnabled && (
        <Button
          label={tr('federation_full_screen')}
          kind="quiet"
          icon="expand"
          isIconOnly
          onClick={() => document.documentElement.requestFullscreen()}
        />
      )}
      <a
        className="button quiet icon-only"
        href="#federation"
        aria-label={tr('federation_leave')}
        title={tr('federation_leave')}>
        <Icon name="close" />
      </a>
    </>
  );
  return (
    <main className="wall full-window">
      <h1 className="visually-hidden">Vigie</h1>
      <FederationView isWall actions={actions} />
    </main>
  );
}
