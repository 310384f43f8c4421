// Offers a new login before the current one ends. The screen keeps running on the old login until the
// new one is complete, so duty, a held exam and drafts are not touched.

import {useEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {holdBoard} from '../common/board_watch';
import {currentBoard, Refused, replaceLogin, send} from '../common/boards';
import {addTexts, tr} from '../common/labels';
import {loginEndsAt} from '../common/login_clock';
import {useTicks} from '../common/queries';
import type {Path, Reply} from '../common/routes';
import type {Json} from '../common/types';
import {Button, Dialog, Trouble} from '../design/controls';
import {Form, loginCall, usePassword} from './forms';
import {visitProvider} from './provider_window';
import {SecondFactor, type Pending} from './second_factor';

const texts = addTexts({
  renewal_alarm: ['Votre session se termine bientôt', 'Your login ends soon'],
  renewal_due: [
    'Votre session se termine dans {0} min : cet écran ne recevra plus les alertes.',
    'Your login ends in {0} min: this screen will no longer receive alerts.',
  ],
  renewal: ['Prolonger la session', 'Renew the login'],
  renewal_how: ['Votre travail en cours reste tel quel.', 'Your work in progress stays as it is.'],
  renewal_blocked: [
    'Autorisez les fenêtres surgissantes pour ce site, puis réessayez.',
    'Allow pop-up windows for this site, then try again.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const offerMinutes = 30;

function RenewalDialog({onClose}: {onClose: () => void}) {
  const [field, password] = usePassword(tr('password'), {isFirst: true});
  const [pending, setPending] = useState<Pending | null>(null);
  const [problem, setProblem] = useState('');
  const secret = useRef('');
  const endVisit = useRef(() => {});
  useEffect(holdBoard, []);
  useEffect(() => () => endVisit.current(), []);
  const ask = <P extends string>(path: Path<'POST', P>, body: object) =>
    send(currentBoard(), path, {body, secret: secret.current}) as Promise<Reply<'POST', P>>;
  const showProblem = (error: Refused) => setProblem(error.message || tr('unreachable'));
  const finish = () =>
    ask('renew/finish', {}).then(({ticket}) => {
      replaceLogin(ticket);
      onClose();
    }, showProblem);
  const begin = async () => {
    setProblem('');
    const reply = await loginCall('renew', {password}).catch((error: Refused) => {
      if (!error.body.login) throw error;
      return error.body;
    });
    secret.current = reply.login;
    return reply.code === 'second_factor' ? setPending(reply as Pending) : finish();
  };
  const visit = async (beginVisit: () => Promise<{url: string}>) => {
    const popup = window.open('', '', 'popup,width=700,height=750'); // allowed only during the click
    if (!popup) throw new Refused('blocked', tr('renewal_blocked'));
    const {url} = await beginVisit().catch((error) => {
      popup.close();
      throw error;
    });
    const onResponse = (response: Json) => ask('oidc/finish', response).then(finish, showProblem);
    endVisit.current();
    endVisit.current = visitProvider(popup, url, onResponse);
  };
  const onExpired = () => {
    setPending(null);
    setProblem(tr('login_expired'));
  };
  return (
    <Dialog title={tr('renewal')} onClose={onClose} region="renewal">
      <p>{tr('renewal_how')}</p>
      <Trouble text={problem} />
      {pending ? (
        <SecondFactor {...{pending, ask, visit, onExpired}} onIn={finish} onTry={() => setProblem('')} />
      ) : (
        <Form label={tr('enter')} onSubmit={begin}>
          {field}
        </Form>
      )}
    </Dialog>
  );
}

/** @param props isInUse: false once the person has gone on to another screen */
export function RenewalOffer({isInUse}: {isInUse: boolean}) {
  useTicks();
  const [isOpen, setIsOpen] = useState(false);
  const minutes = Math.max(1, Math.ceil((loginEndsAt() - Date.now()) / 60_000));
  const isDue = minutes <= offerMinutes;
  useAlarm(isDue && isInUse ? tr('renewal_alarm') : '', 'once');
  return (
    <>
      {isDue && (
        <div className="banner calm renewal" role="status" data-region="login-ending">
          {tr('renewal_due', minutes)}
          <Button label={tr('renewal')} isSmall onClick={() => setIsOpen(true)} />
        </div>
      )}
      {isOpen && <RenewalDialog key={currentBoard().url} onClose={() => setIsOpen(false)} />}
    </>
  );
}
