// The federation view as a page of its own, for a wall screen.
//
// It replaces the whole workspace: it opens no session, loads no patient data, and reports no
// activity. The login therefore locks as usual, and the board then serves it only GET federation.

import {useEffect, useState} from 'react';

import {setScreenTitle} from '../common/alarms';
import {tr} from '../common/labels';
import {call} from '../common/link';
import {Button, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {FederationView} from './federation';

export function Wall() {
  const [isLocked, setLocked] = useState(false);
  const [locking, run] = useAction();
  useEffect(() => setScreenTitle(`${tr('federation_title')} · Vigie`));
  const lock = () => run(() => call('lock', {}).then(() => setLocked(true)));
  const actions = (
    <>
      <small role="status">{isLocked ? tr('federation_locked') : locking.text}</small>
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
