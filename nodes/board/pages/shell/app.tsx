// The entry point. It shows the login page, the lock screen or the workspace.

import '../design/tokens.css';
import '../design/base.css';
import '../design/controls.css';
import '../design/layout.css';
import '../design/print.css';
import './shell.css';

import {useEffect, useState} from 'react';
import {createPortal} from 'react-dom';

import {Invited, Locked, LogIn} from '../account/login';
import {handOverResponse, isProviderWindow} from '../account/provider_window';
import {returnFromProvider, type Pending} from '../account/second_factor';
import {useAddress} from '../common/address';
import {setScreenTitle} from '../common/alarms';
import {watchBoards} from '../common/board_watch';
import {boardChanged, forgetLogin, lockedHere, restorePlace} from '../common/boards';
import {language, tr} from '../common/labels';
import {call, onAccessChanged} from '../common/link';
import type {Me} from '../common/types';
import {DetachedContext} from '../common/visibility';
import {followTheme} from '../design/theme';
import {PagedView} from '../federation/federation';
import {Wall} from '../federation/wall';
import {StartPage} from '../start/start';
import {CannotRing, releaseTab} from './cannot_ring';
import {OtherBoardLinks} from './moved';
import {identify, logOut, root, startAfresh} from './session';
import {Workspace} from './workspace';

const workspace = document.createElement('div');
const attachWorkspace = (parent: HTMLElement | null) => parent?.append(workspace);

/**
 * A locked screen is taken out of the document and keeps running, so that it still rings and keeps
 * what was typed. When the login ends it is discarded; unsaved drafts wait for the next login.
 */
function Board() {
  const [me, setMe] = useState<Me | null>(null);
  const [access, setAccess] = useState<{code: string; pending?: Pending}>({code: 'loading'});
  const [problem, setProblem] = useState(''); // for the login page
  const deny = (code: string, why?: string, pending?: Pending) => {
    if (code === 'log_in') setMe(null);
    if (code === 'log_in') forgetLogin();
    if (why === 'logout' || why === 'other_person') releaseTab();
    if (why === 'key_revoked') setProblem(tr('login_revoked'));
    setAccess({code, pending});
  };
  const refreshAccess = () => {
    identify().then(
      (found) => {
        setMe(found);
        setProblem('');
        setAccess({code: ''});
      },
      ({code, body = {}}) => {
        if (code === 'second_factor') return deny('log_in', '', body);
        deny(code || 'unreachable', body.why);
      },
    );
  };
  useEffect(() => {
    onAccessChanged((code, why) => (code === 'unlocked' ? refreshAccess() : deny(code, why)));
    returnFromProvider().then(setProblem).then(refreshAccess);
    return lockedHere.subscribe(() => {
      deny('locked');
      call('me').catch(() => {}); // delivers the lock
    });
  }, []);
  const {code} = access;
  // Another tab may bring a login that has moved.
  useEffect(() => (code === 'log_in' ? boardChanged.subscribe(refreshAccess) : undefined), [code]);
  const hasFailed = !['', 'loading', 'log_in', 'locked'].includes(code);
  useEffect(() => {
    if (!hasFailed) return undefined;
    const timer = setTimeout(refreshAccess, 1000);
    return () => clearTimeout(timer);
  }, [access]);
  useEffect(() => {
    document.body.dataset.person = me ? me.name : '';
    if (!me) setScreenTitle('Vigie');
  }, [me]);
  const {section, item, query} = useAddress();
  if (section === 'invitation')
    return <Invited invitation={item} name={query.name ?? ''} onDone={startAfresh} />;
  if (section === 'start' && !code) return <StartPage secret={item} />;
  // The wall display has no patient data, so it stays visible while the login is locked.
  if (section === 'federation' && query.wall && ['', 'locked'].includes(code)) return <Wall />;
  const isPaged = section === 'federation' && 'alert' in query;
  if (isPaged && !code) return <PagedView />;
  return (
    <>
      {me && !code && <div ref={attachWorkspace} />}
      <DetachedContext.Provider value={!!code}>
        {me && !isPaged && createPortal(<Workspace me={me} onAccountChanged={refreshAccess} />, workspace)}
      </DetachedContext.Provider>
      {code === 'log_in' && <LogIn onIn={refreshAccess} pending={access.pending} problem={problem} />}
      {code === 'locked' && !me && <p className="banner">{tr('locked_silent')}</p>}
      {code === 'locked' && <Locked name={me ? me.name : ''} onOpen={refreshAccess} onLeave={logOut} />}
      {(hasFailed || code === 'loading') && (
        <p className="empty">{tr(hasFailed ? 'unreachable' : 'loading')}</p>
      )}
      {hasFailed && <OtherBoardLinks />}
      <CannotRing access={code} />
    </>
  );
}

// The browser's Back button must not revive a page that was left, with what it showed.
addEventListener('pageshow', (event) => event.persisted && startAfresh());
document.documentElement.lang = language();
followTheme();
if (isProviderWindow()) {
  handOverResponse();
} else {
  restorePlace();
  watchBoards();
  root.render(<Board />);
}
