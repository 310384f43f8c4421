// The menu: keyboard shortcuts, language, locking and logout.

import {useState} from 'react';

import {keySettings, knownKeys} from '../common/keys';
import {addTexts, language, setLanguage, tr} from '../common/labels';
import {call} from '../common/link';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {logOut} from './session';

addTexts({menu_my_shifts: ['Mes gardes (agenda .ics)', 'My shifts (.ics calendar)']});

interface MenuProps {
  isReader: boolean;
  onClose: () => void;
  onAccount: (() => void) | null;
}

export function Menu({isReader, onClose, onAccount}: MenuProps) {
  const [all] = useState(() => knownKeys().slice());
  const [isSingle, setIsSingle] = useState(keySettings.areSingle());
  const change = () => {
    keySettings.setSingle(!isSingle);
    setIsSingle(!isSingle);
  };
  const [state, run] = useAction();
  const otherLanguage = () => {
    setLanguage(language() === 'fr' ? 'en' : 'fr');
    location.reload();
  };
  const lock = () => {
    call('lock', {})
      .then(() => call('me'))
      .then(onClose, onClose);
  };
  const actions = [
    <Button key="lock" label={tr('lock')} onClick={lock} />,
    onAccount && <Button key="account" label={tr('account')} onClick={onAccount} />,
    isReader && (
      <a
        key="shifts"
        className="button"
        href={`/api/v1/exports/my-shifts.ics?language=${language()}`}
        download>
        {tr('menu_my_shifts')}
      </a>
    ),
    <Button key="language" label={tr('language')} onClick={otherLanguage} />,
    <Button key="leave" label={tr('log_out')} onClick={() => run(logOut)} />,
  ];
  return (
    <Dialog title={tr('menu')} onClose={onClose} actions={actions}>
      <h3>{tr('keys')}</h3>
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
      <Trouble text={state.text} />
    </Dialog>
  );
}
