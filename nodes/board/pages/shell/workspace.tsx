// What a logged-in user sees: the top bar, their role's screen, and the section that the address names.

import {Component, useEffect, useRef, type ReactNode} from 'react';

import {href, navigate, parseAddress, useAddress} from '../common/address';
import {setScreenTitle, useAlarm, useAlarmTitles} from '../common/alarms';
import {addTexts, hasText, tr} from '../common/labels';
import {personalKey} from '../common/link';
import {useOutcomesOf} from '../common/outcome';
import {useLink} from '../common/queries';
import type {Me} from '../common/types';
import {VisibilityContext} from '../common/visibility';
import {Button} from '../design/controls';
import {Empty, EmptyPanel} from '../design/layout';
import {LinkContext, NamedAlarms} from '../design/named';
import {UnsentNotices} from '../exam/unsent_notices';
import {LocalRegulation} from '../local/borrowed_screens';
import {UnreadNotices} from '../messages/unread_notices';
import {useRingWatch} from './cannot_ring';
import {screens, sections} from './sections';
import {TopBar} from './top_bar';

const texts = addTexts({
  shell_skip: ['Aller au contenu', 'Skip to content'],
  shell_return: ['Revenir à l’écran', 'Back to your screen'],
  shell_no_page: [
    'Cette page n’existe pas, ou votre rôle n’y donne pas accès.',
    'This page does not exist, or your role has no access to it.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** The screen's own alarms have ended with it, so this one repeats until the reload. */
function BrokenScreen({cause}: {cause: string}) {
  useAlarm(tr('broken'), 'p1');
  return (
    <EmptyPanel role="alert" icon="alert" title={tr('broken')} hint={cause}>
      <Button label={tr('reload')} kind="main" onClick={() => location.reload()} />
    </EmptyPanel>
  );
}

/** When a screen fails, the top bar remains, and the user is offered a reload. */
class ErrorBoundary extends Component<{children: ReactNode}, {text: string}> {
  state = {text: ''};
  static getDerivedStateFromError(error: Error) {
    return {text: String(error)};
  }
  render() {
    return this.state.text ? <BrokenScreen cause={this.state.text} /> : this.props.children;
  }
}

/** The address chooses the role if it names one. Otherwise the tab keeps the role that it had. */
function useRole(roles: string[], section: string) {
  const key = personalKey('vigie.role');
  const allowed = sections.find((one) => one.name === section)?.roles ?? roles;
  const candidates = [section, sessionStorage.getItem(key) ?? '', ...roles].filter((one) =>
    roles.includes(one),
  );
  const role = candidates.find((one) => allowed.includes(one)) ?? candidates[0] ?? '';
  useEffect(() => sessionStorage.setItem(key, role), [key, role]);
  return role;
}

/**
 * Shows the alarms of the role's screen while a section hides it.
 * @param props section: a reader's local regulation shows its own alarms
 */
function AlarmBanner({role, section}: {role: string; section: string}) {
  const shown = section === 'regulate' ? [tr('reg_waiting'), tr('reg_vital_waiting')] : [];
  const titles = useAlarmTitles().filter((title) => !shown.includes(title));
  if (titles.length === 0) return null;
  return (
    <div className="banner sticky hidden-alarms" role="alert" data-region="hidden-alarms">
      <span className="ellipsis">
        <NamedAlarms except={shown} />
      </span>
      <a href={href(role)}>{tr('shell_return')}</a>
    </div>
  );
}

/** What to use instead, for a person whose roles have no screen. */
function noScreenText(me: Me) {
  const keys = me.roles.map((role) => 'no_screen_' + role).filter(hasText);
  return keys.map((key) => tr(key)).join(' ') || tr('no_roles');
}

export function Workspace({me, onAccountChanged}: {me: Me; onAccountChanged: () => void}) {
  const address = useAddress();
  const roles = [...screens.keys()].filter((one) => me.roles.some((own) => own === one));
  const role = useRole(roles, address.section);
  const link = useLink(role);
  const main = useRef<HTMLElement>(null);
  const Screen = screens.get(role);
  const allowed = sections.filter((one) => one.roles.includes(role));
  const section = allowed.find((one) => one.name === address.section);
  const home = href(Screen || !role ? role : allowed[0].name);
  // An address may name another person's role: it stays in the tab after their logout or expiry.
  const isHome = !address.section || screens.has(address.section);
  useEffect(() => {
    if (parseAddress(location.hash).section !== address.section) return; // it changed after this render
    if (role && isHome && href(address.section) !== home) navigate(home, true);
  }, [role, isHome, address.section, home]);
  const title = role ? tr(section ? `section_${section.name}` : `screen_${role}`) : '';
  useEffect(() => setScreenTitle([title, 'Vigie'].filter(Boolean).join(' · ')), [title]);
  useEffect(() => {
    window.scrollTo(0, 0); // it may return a promise, which React would take for a cleanup
  }, [address.section, address.item]);
  useRingWatch(me.person, link);
  useOutcomesOf(me.name, link);
  return (
    <LinkContext.Provider value={link}>
      <button type="button" className="skip" onClick={() => main.current?.focus()}>
        {tr('shell_skip')}
      </button>
      <TopBar
        me={me}
        link={link}
        roles={roles}
        home={home}
        current={isHome ? role : address.section}
        onAccountChanged={onAccountChanged}
      />
      {!isHome && Screen && <AlarmBanner role={role} section={address.section} />}
      <main ref={main} tabIndex={-1}>
        {!role && <Empty icon="user" title={noScreenText(me)} />}
        {link && role === 'reader' && (
          <ErrorBoundary>
            <LocalRegulation me={me} link={link} isShown={address.section === 'regulate'} />
          </ErrorBoundary>
        )}
        {link && Screen && (
          <div hidden={!isHome}>
            <VisibilityContext.Provider value={isHome}>
              <ErrorBoundary key={role}>
                <Screen me={me} link={link} />
              </ErrorBoundary>
            </VisibilityContext.Provider>
          </div>
        )}
        {link && <UnreadNotices key={role} link={link} />}
        {link && <UnsentNotices link={link} />}
        {link && section && (
          <ErrorBoundary key={role + section.name}>
            <section.Page me={me} link={link} address={address} />
          </ErrorBoundary>
        )}
        {role && !isHome && !section && <Empty icon="alert" title={tr('shell_no_page')} />}
      </main>
    </LinkContext.Provider>
  );
}
