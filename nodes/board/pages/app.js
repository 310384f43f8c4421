// The frame around the screens: login state, the choice of role, and the top bar.

import {AccountDialog, FallbackBanner} from './account/account.js';
import {returnFromProvider} from './account/second_factor.js';
import {notificationPermission, setScreenTitle, useAlarm, useWakefulTab} from './common/alarms.js';
import {flushDrafts, restoreDrafts} from './common/drafts.js';
import {keySettings, knownKeys} from './common/keys.js';
import {hasText, language, loadCatalogue, placeName, setLanguage, tr} from './common/labels.js';
import {actAs, call, Link, onAccessChanged} from './common/link.js';
import {ServiceBanner, ServiceIndicator} from './common/service_banner.js';
import {useIsSoundBlocked} from './common/sound.js';
import {Button, clock, Dialog, h, Trouble, useAction, useTicks} from './common/ui.js';
import {Locked, LogIn} from './login.js';
import {SearchButton} from './search/search.js';



/** @typedef {import('./common/types').Me} Me */
/** @typedef {import('./common/types').Json} Json */
/** @typedef {{me: Me, link: Link}} ScreenProps What each screen is given. */

const reader = () => import('./reader/reader.js').then((module) => module.Reader);
const regulator = () => import('./regulator/regulator.js').then((module) => module.Regulator);
const duty = () => import('./duty/duty.js').then((module) => module.Duty);
const hospital = () => import('./hospital/hospital.js').then((module) => module.Hospital);
/**
 * By role, in the order in which somebody who has several is shown them. Each is fetched when it is
 * needed.
 * @type {[string, () => Promise<any>][]}
 */
const screens = [
  ['duty_head', duty],
  ['reader', reader],
  ['regulator', regulator],
  ['assistant', regulator],
  ['requester', hospital],
  ['technologist', hospital],
  ['site_lead', duty],
  ['observer', duty],
  ['support', duty],
  ['administrator', duty],
];

/** One part that fails leaves the bar, and a way to go on. */
class Guarded extends React.Component {
  /** @param {any} props */
  constructor(props) {
    super(props);
    this.state = {text: ''};
  }
  /** @param {Error} error */
  static getDerivedStateFromError(error) { return {text: String(error)}; }
  render() {
    if (!this.state.text) return this.props.children;
    return h(
        'div', {className: 'panel empty', role: 'alert'}, h('p', null, tr('broken')),
        h('p', {className: 'soft'}, this.state.text),
        h(Button, {label: tr('reload'), kind: 'main', onClick: () => location.reload()}));
  }
}

/**
 * What to use instead, for a person whose roles have no screen.
 * @param {Me} me
 */
function noScreenText(me) {
  const keys = me.roles.map((role) => 'no_screen_' + role).filter(hasText);
  return keys.map((key) => tr(key)).join(' ') || tr('no_roles');
}

/** @param {{me: Me, onAccountChanged: () => void}} props */
function Desk({me, onAccountChanged}) {
  const mine = screens.filter(([role]) => me.roles.includes(role));
  const wanted = location.hash.slice(1);
  const [role, setRole] =
      React.useState(mine.some(([one]) => one === wanted) ? wanted : (mine[0] || [''])[0]);
  const [link, setLink] = React.useState(/** @type {Link | null} */ (null));
  const [screen, setScreen] =
      React.useState(/** @type {{role: string, part: any} | null} */ (null));
  React.useEffect(() => {
    const found = mine.find(([one]) => one === role);
    if (found) found[1]().then((part) => setScreen({role, part}));
  }, [role]);
  React.useEffect(() => {
    if (!role) return undefined;
    location.hash = role;
    setScreenTitle(`${tr('screen_' + role)} · Vigie`);
    const fresh = new Link(role);
    setLink(fresh);
    return () => fresh.close();
  }, [role]);
  useWakefulTab();
  const isThere = !!screen && screen.role === role && !!link && link.role === role;
  return h(
      React.Fragment, null, h('a', {className: 'skip', href: '#screen'}, tr('screen_' + role)),
      h(Bar, {me, link, role, roles: mine.map(([one]) => one), onRole: setRole, onAccountChanged}),
      h('main', {id: 'screen', tabIndex: -1},
        isThere && screen ? h(Guarded, {key: role}, h(screen.part, {me, link})) :
                            h('p', {className: 'empty'}, role ? tr('loading') : noScreenText(me))));
}

/**
 * @param {{me: Me, link: Link | null, role: string, roles: string[], onRole: (role: string) =>
 *     void, onAccountChanged: () => void}} props
 */
function Bar({me, link, role, roles, onRole, onAccountChanged}) {
  useTicks();
  const [dialog, setDialog] = React.useState('');
  const onClose = () => setDialog('');
  const onAccount = () => setDialog('account');
  return h(
      React.Fragment, null,
      h('header', {className: 'bar'},
        h('h1', null, 'VIGIE ', roles.length === 1 && tr('screen_' + role)),
        roles.length > 1 && roles.map((one) => h(Button, {
                                        key: one,
                                        label: tr('screen_' + one),
                                        isPressed: one === role,
                                        onClick: () => onRole(one)
                                      })),
        h('span', {className: 'who'},
          [me.name, placeName(me.establishment || me.site)].filter(Boolean).join(' · ')),
        h('span', {className: 'end'}, link && h(ServiceIndicator, {link}), h(NotificationSwitch),
          link && h(SearchButton, {key: role, link}),
          h('time', null, clock(link ? link.now() : Date.now())),
          h(Button, {label: tr('menu'), onClick: () => setDialog('menu')}))),
      link && h(ServiceBanner, {link, site: me.site}), h(FallbackBanner, {me, onOpen: onAccount}),
      dialog === 'menu' && h(Menu, {onClose, onAccount: me.has_account ? onAccount : null}),
      dialog === 'account' && h(AccountDialog, {me, onChanged: onAccountChanged, onClose}));
}

function NotificationSwitch() {
  const permission = notificationPermission();
  const label = tr('notifications_' + permission);
  if (permission === 'default')
    return h(Button, {label, onClick: () => Notification.requestPermission()});
  return permission === 'denied' ? h('span', {className: 'who'}, label) : null;
}

/** It floats and lets clicks through: the click that removes it must not move the page. */
function SoundBanner() {
  return useIsSoundBlocked() &&
      h('div', {className: 'banner floating', role: 'alert', 'data-region': 'sound-blocked'},
        tr('sound_blocked'));
}

/** @param {{onClose: () => void, onAccount: (() => void) | null}} props */
function Menu({onClose, onAccount}) {
  const [all] = React.useState(() => knownKeys().slice());
  const [isSingle, setIsSingle] = React.useState(keySettings.areSingle());
  const change = () => {
    keySettings.setSingle(!isSingle);
    setIsSingle(!isSingle);
  };
  const [state, run] = useAction();
  const otherLanguage = () => {
    setLanguage(language() === 'fr' ? 'en' : 'fr');
    location.reload();
  };
  const lock = () => { call('lock', {}).then(() => call('me')).then(onClose, onClose); };
  const actions = [
    h(Button, {key: 'lock', label: tr('lock'), onClick: lock}),
    onAccount && h(Button, {key: 'account', label: tr('account'), onClick: onAccount}),
    h(Button, {key: 'language', label: tr('language'), onClick: otherLanguage}),
    h(Button, {key: 'leave', label: tr('log_out'), onClick: () => run(logOut)})
  ];
  return h(
      Dialog, {title: tr('menu'), onClose, actions}, h('h3', null, tr('keys')),
      h('p', null, tr('keys_how')),
      h('table', null,
        h('tbody', null,
          ...all.map(
              (one) =>
                  h('tr', {key: one.key}, h('td', null, h('kbd', null, one.key.toUpperCase())),
                    h('td', null, one.label))))),
      h('label', null, h('input', {type: 'checkbox', checked: isSingle, onChange: change}), ' ',
        tr('keys_single')),
      h(Trouble, {text: state.text}));
}

async function logOut() {
  await flushDrafts();
  await call('logout', {});
  startAfresh();
}

/** Reloads the page, which discards every component and all module state. */
function startAfresh() {
  root.unmount();
  location.replace('/');
}

/** The only person whom this page ever serves; empty before the first login. */
let pagePerson = '';

/** @returns {Promise<Me | null>} null: another person has logged in, and the page is reloading */
async function identify() {
  const me = /** @type {Me} */ (await call('me', undefined, 'GET', ''));
  if (pagePerson && pagePerson !== me.person) {
    startAfresh();
    return null;
  }
  pagePerson = me.person;
  actAs(me.person);
  loadCatalogue(await call('labels'));
  await restoreDrafts(me);
  flushDrafts();
  return me;
}

/**
 * A locked screen is hidden and keeps running, so that it still rings. When the login ends the
 * screen is removed; unsaved drafts wait for their author's next login.
 */
function Board() {
  const [me, setMe] = React.useState(/** @type {Me | null} */ (null));
  const [access, setAccess] =
      React.useState(/** @type {{code: string, pending?: any}} */ ({code: 'loading'}));
  const [problem, setProblem] = React.useState('');  // for the login page
  /** @type {(code: string, why?: string, pending?: Json) => void} */
  const deny = (code, why, pending) => {
    if (code === 'log_in') setMe(null);
    if (why === 'key_revoked') setProblem(tr('login_revoked'));
    setAccess({code, pending});
  };
  const look = () => {
    identify().then(
        (found) => {
          setMe(found);
          setProblem('');
          setAccess({code: ''});
        },
        ({code, body = {}}) => {
          if (code === 'second_factor') return deny('log_in', '', body);
          deny(code || 'unreachable', body.why);
        });
  };
  React.useEffect(() => {
    onAccessChanged((code, why) => code === 'unlocked' ? look() : deny(code, why));
    returnFromProvider().then(setProblem).then(look);
  }, []);
  const {code} = access;
  const hasFailed = !['', 'loading', 'log_in', 'locked'].includes(code);
  React.useEffect(() => {
    if (!hasFailed) return undefined;
    const timer = setTimeout(look, 1000);
    return () => clearTimeout(timer);
  }, [access]);
  React.useEffect(() => {
    document.body.dataset.person = me ? me.name : '';
    if (!me) setScreenTitle('Vigie');
  }, [me]);
  useAlarm(code === 'log_in' && pagePerson ? tr('logged_out') : '', 'once');
  return h(
      React.Fragment, null, me && h('div', {hidden: !!code}, h(Desk, {me, onAccountChanged: look})),
      code === 'log_in' && h(LogIn, {onIn: look, pending: access.pending, problem}),
      code === 'locked' && h(Locked, {name: me ? me.name : '', onOpen: look, onLeave: logOut}),
      (hasFailed || code === 'loading') &&
          h('p', {className: 'empty'}, tr(hasFailed ? 'unreachable' : 'loading')),
      me && h(SoundBanner));
}

// The browser's Back button must not revive a page that was left, with what it showed.
addEventListener('pageshow', (event) => event.persisted && startAfresh());
setLanguage(language());
const root = ReactDOM.createRoot(/** @type {Element} */ (document.getElementById('board')));
root.render(h(Board));
