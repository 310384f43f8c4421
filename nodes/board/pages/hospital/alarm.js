// The hospital's alarms, and the fixed bar that names them.

import {useAlarm} from '../common/alarms.js';
import {addTexts, tr} from '../common/labels.js';
import {Button, h, useKeys} from '../common/ui.js';

/**
 * `title` also goes to the tab and the desktop, `patient` stays on the page. isOnce: one chime.
 * @typedef {{key: string, title: string, patient: string, isVital?: boolean, isOnce?: boolean}}
 *     Alarm
 */

addTexts({
  hospital_and_more: ['et {0} de plus', 'and {0} more'],
  hospital_heard: ['Couper le son', 'Silence'],
});

/**
 * Rings for each alarm until it is silenced or resolved.
 * @param {Alarm[]} alarms
 * @returns {[Alarm[], () => void]} those that ring, and what silences them
 */
export function useRinging(alarms) {
  const [heard, setHeard] = React.useState(/** @type {Set<string>} */ (new Set()));
  const fresh = alarms.filter((one) => !heard.has(one.key));
  const ringing =
      fresh.filter((one) => !one.isOnce).sort((a, b) => Number(!!b.isVital) - Number(!!a.isVital));
  const [first] = ringing;
  const news = fresh.find((one) => one.isOnce);
  useAlarm(first ? first.title : '', first && first.isVital ? 'p0' : 'p2', first && first.key);
  useAlarm(news ? news.title : '', 'once', news && news.key);
  return [ringing, () => setHeard(new Set([...heard, ...alarms.map((one) => one.key)]))];
}

const toldFor = 20000;

/**
 * What was just done; it goes by itself, the lists have it.
 * @returns {[string, (text: string) => void]}
 */
export function useTold() {
  const [told, setTold] = React.useState('');
  React.useEffect(() => {
    const timer = setTimeout(() => setTold(''), toldFor);
    return () => clearTimeout(timer);
  }, [told]);
  return [told, setTold];
}

/**
 * Stays in sight: what rings, for who does not hear it, and what was just done.
 * @param {{ringing: Alarm[], onHeard: () => void, told: string}} props
 */
export function Top({ringing, onHeard, told}) {
  const [first] = ringing;
  return h(
      'div', {className: 'hospital-top'},
      h('div', {role: 'alert'},
        first &&
            h('div', {
              className: first.isVital ? 'hospital-ring vital' : 'hospital-ring',
              'data-region': 'alarm'
            },
              h('b', null, `${first.title}, ${first.patient}`),
              ringing.length > 1 && tr('hospital_and_more', ringing.length - 1), ' ',
              h(Button, {label: tr('hospital_heard'), hint: 's', onClick: onHeard}))),
      h('p', {role: 'status', className: 'hospital-told'}, told));
}

/**
 * Keys of something within a dialog: a dialog takes the keys when it opens, and these come after.
 * @param {{keys: import('../common/ui.js').Shortcut[]}} props
 */
export function DialogKeys({keys}) {
  const [isOpen, setIsOpen] = React.useState(false);
  React.useEffect(() => setIsOpen(true), []);
  return isOpen ? h(LateKeys, {keys}) : null;
}

/** @param {{keys: import('../common/ui.js').Shortcut[]}} props */
function LateKeys({keys}) {
  useKeys(keys);
  return null;
}
