// The top bar: navigation, the state of the service, notices and the menu.

import {useState} from 'react';

import {AccountBanners, AccountDialog} from '../account/account';
import {RenewalOffer} from '../account/renewal';
import {href} from '../common/address';
import {notificationPermission, useAlarm} from '../common/alarms';
import {boardChanged, currentBoard} from '../common/boards';
import {keySettings, knownKeys} from '../common/keys';
import {addTexts, language, placeName, reloadInOtherLanguage, tr} from '../common/labels';
import {hasUnansweredCommand, type Link} from '../common/link';
import {useTicks} from '../common/queries';
import {useSignal} from '../common/signal';
import {clock} from '../common/time';
import type {Me} from '../common/types';
import {Button, Dialog, LinkButton, Trouble, useAction} from '../design/controls';
import {Icon, type IconName} from '../design/icons';
import {NoticeButton} from '../design/notices';
import {applyTheme, useTheme} from '../design/theme';
import {FailCentre} from '../start/fail_centre';
import {joined} from '../worklist/text';
import {MovedBanner} from './moved';
import {screens, sections} from './sections';
import {ServiceBanner, ServiceIndicator} from './service_banner';
import {lock, logOut} from './session';

const menuTexts = addTexts({menu_my_shifts: ['Mes gardes (agenda .ics)', 'My shifts (.ics calendar)']});
declare global {
  interface Texts extends Readonly<typeof menuTexts> {}
}

interface MenuProps {
  me: Me;
  onClose: () => void;
  onAccount: (() => void) | null;
}

function Menu({me, onClose, onAccount}: MenuProps) {
  const [all] = useState(() => knownKeys().slice());
  const [isSingle, setIsSingle] = useState(keySettings.areSingle());
  const change = () => {
    keySettings.setSingle(!isSingle);
    setIsSingle(!isSingle);
  };
  const [state, run] = useAction();
  const onLock = () => {
    onClose();
    lock(me).catch(() => {});
  };
  const shifts = `/api/v1/exports/my-shifts.ics?language=${language()}`;
  return (
    <Dialog title={tr('menu')} onClose={onClose} region="menu">
      <div className="menu">
        <Button label={tr('lock')} onClick={onLock} />
        {onAccount && <Button label={tr('account')} onClick={onAccount} />}
        {me.roles.includes('reader') && <LinkButton label={tr('menu_my_shifts')} href={shifts} download />}
        <Button label={tr('language')} onClick={reloadInOtherLanguage} />
        <Button label={tr('log_out')} onClick={() => run(logOut)} />
      </div>
      <details>
        <summary>{tr('keys')}</summary>
        <p>{tr('keys_how')}</p>
        <table>
          <tbody>
            {all.map((one) => (
              <tr key={one.key}>
                <td>
                  <kbd>{one.key.toUpperCase()}</kbd>
                </td>
                <td>{one.label}</td>
              </tr>
            ))}
          </tbody>
        </table>
        <label>
          <input type="checkbox" checked={isSingle} onChange={change} /> {tr('keys_single')}
        </label>
      </details>
      <Trouble text={state.text} />
    </Dialog>
  );
}

const texts = addTexts({
  section_exams: ['Examens', 'Exams'],
  section_exam: ['Examen', 'Exam'],
  section_statistics: ['Statistiques', 'Statistics'],
  section_admin: ['Administration', 'Administration'],
  section_federation: ['Fédération', 'Federation'],
  shell_navigation: ['Navigation principale', 'Main navigation'],
  shell_light: ['Thème clair', 'Light theme'],
  shell_dark: ['Thème sombre', 'Dark theme'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

interface TopBarProps {
  me: Me;
  link: Link | null;
  roles: string[];
  /** The address of the role's screen, or of its first section. */
  home: string;
  /** The role or section that is shown. */
  current: string;
  onAccountChanged: () => void;
}

function Navigation({roles, current}: Pick<TopBarProps, 'roles' | 'current'>) {
  const item = (name: string, icon: IconName, label: string) => (
    <a key={name} href={href(name)} aria-current={name === current ? 'page' : undefined}>
      <Icon name={icon} />
      {label}
    </a>
  );
  // An administrator's screen is the observer's, without the patients.
  const isRepeated = (role: string) => role === 'administrator' && roles.includes('observer');
  return (
    <nav className="navigation" aria-label={tr('shell_navigation')}>
      {roles.map(
        (role) => screens.get(role) && !isRepeated(role) && item(role, 'screen', tr(`screen_${role}`)),
      )}
      {sections.map(
        ({name, icon, roles: allowed}) =>
          icon && allowed.some((role) => roles.includes(role)) && item(name, icon, tr(`section_${name}`)),
      )}
    </nav>
  );
}

function ThemeSwitch() {
  const other = useTheme() === 'dark' ? 'light' : 'dark';
  return (
    <Button
      label={tr(`shell_${other}`)}
      icon={other === 'dark' ? 'moon' : 'sun'}
      kind="quiet"
      isIconOnly
      onClick={() => applyTheme(other)}
    />
  );
}

function NotificationSwitch() {
  const permission = notificationPermission();
  const label = tr(`notifications_${permission}`);
  if (permission === 'granted') return null;
  const content = (
    <>
      <Icon name="alert" />
      <span>{label}</span>
    </>
  );
  if (permission === 'denied')
    return (
      <small className="permission" title={label}>
        {content}
      </small>
    );
  return (
    <button
      type="button"
      className="button quiet permission"
      title={label}
      onClick={() => Notification.requestPermission()}>
      {content}
    </button>
  );
}

export function TopBar({me, link, roles, home, current, onAccountChanged}: TopBarProps) {
  useTicks();
  useSignal(boardChanged);
  useAlarm(hasUnansweredCommand() ? tr('command_unconfirmed') : '', ''); // for dialogs and the lock screen
  const [dialog, setDialog] = useState('');
  const onClose = () => setDialog('');
  const onAccount = () => setDialog('account');
  return (
    <>
      <header className="bar">
        <h1>
          <img src="vigie.svg" alt="" />
          Vigie
        </h1>
        <Navigation roles={roles} current={current} />
        <div className="end">
          {link?.hasEvents && <NotificationSwitch />}
          <div className="identity">
            <span className="who ellipsis">{joined(me.name, placeName(me.establishment))}</span>
            {link && <ServiceIndicator link={link} />}
          </div>
          <FailCentre />
          <time>{clock(link ? link.now() : Date.now())}</time>
          <NoticeButton home={home} />
          <ThemeSwitch />
          <Button label={tr('menu')} icon="menu" kind="quiet" onClick={() => setDialog('menu')} />
        </div>
      </header>
      {/* The key keeps a move from being announced as the end of working alone. */}
      {link && <ServiceBanner key={currentBoard().url} link={link} site={currentBoard().site} />}
      {hasUnansweredCommand() && (
        <div className="banner calm" role="status" data-region="repeating">
          {tr('command_repeated')}
        </div>
      )}
      <MovedBanner />
      {me.has_account && <RenewalOffer isInUse={!link?.state.isElsewhere} />}
      <AccountBanners me={me} onOpen={onAccount} />
      {dialog === 'menu' && <Menu me={me} onClose={onClose} onAccount={me.has_account ? onAccount : null} />}
      {dialog === 'account' && <AccountDialog me={me} onChanged={onAccountChanged} onClose={onClose} />}
    </>
  );
}
