// The start page of a demonstration: what Vigie does, a login for each role, and the federation view.
//
// The board has no route for it. ops/story/boards.py writes the login links into a file with a secret
// name, in the folder of `vigie-board --pages`. On any other board this page finds nothing to offer.

import './start.css';
import './labels';

import {useEffect, useState} from 'react';

import {setScreenTitle} from '../common/alarms';
import {reloadInOtherLanguage, tr} from '../common/labels';
import {Button} from '../design/controls';
import {Empty} from '../design/layout';
import {FederationView} from '../federation/federation';

interface Demonstration {
  /** By role; empty while the scripted evening plays. A restarted board has new ones. */
  links: Record<string, string>;
  has_images: boolean;
}

const ROLES = ['reader', 'requester', 'regulator', 'technologist', 'duty_head', 'administrator'];

/** @returns undefined: loading. null: this board is no demonstration. */
function useDemonstration(secret: string) {
  const [found, setFound] = useState<Demonstration | null>();
  const isMissing = found === null;
  useEffect(() => {
    if (isMissing) return undefined;
    const load = () =>
      fetch(`/start-${encodeURIComponent(secret)}.json`)
        .then((reply) => (reply.ok ? reply.json() : null))
        .then(setFound, () => null); // it is tried again
    load();
    const timer = setInterval(load, 1000);
    return () => clearInterval(timer);
  }, [secret, isMissing]);
  return found;
}

function Roles({links}: Pick<Demonstration, 'links'>) {
  return (
    <ul className="start-roles" data-region="start-roles">
      {ROLES.map((role, i) => (
        <li key={role}>
          {links[role] ? (
            <a className={i ? 'button' : 'button main'} href={links[role]} target={'vigie-' + role}>
              {tr(`start_${role}`)}
            </a>
          ) : (
            <Button label={tr(`start_${role}`)} disabled onClick={() => {}} />
          )}
          <p>{tr(`start_${role}_try`)}</p>
        </li>
      ))}
    </ul>
  );
}

export function StartPage({secret}: {secret: string}) {
  const demonstration = useDemonstration(secret);
  useEffect(() => setScreenTitle(`${tr('start_title')} · Vigie`));
  if (demonstration === undefined) return <p className="empty">{tr('loading')}</p>;
  if (!demonstration) {
    return (
      <Empty icon="alert" title={tr('shell_no_page')}>
        <a href="/">{tr('shell_return')}</a>
      </Empty>
    );
  }
  const {links, has_images: hasImages} = demonstration;
  const isOpen = Object.keys(links).length > 0;
  return (
    <main className="start">
      <div>
        <header>
          <h1>
            <img src="vigie.svg" alt="" />
            Vigie
          </h1>
          <span className="soft">{tr('start_title')}</span>
          <Button kind="quiet" label={tr('language')} onClick={reloadInOtherLanguage} />
        </header>
        <p className="start-summary">{tr('start_summary')}</p>
        <h2 aria-live="polite">{tr(isOpen ? 'start_choose' : 'start_wait')}</h2>
        <Roles links={links} />
        <footer>
          {isOpen && (
            <p>
              {tr(hasImages ? 'start_images' : 'start_no_images')}{' '}
              {!hasImages && <code>ops/run --images</code>}
            </p>
          )}
          <p>{tr('start_fictitious')}</p>
        </footer>
      </div>
      <FederationView isWall actions={null} />
    </main>
  );
}
