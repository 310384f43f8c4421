// An offered exam, and the request to set an exam aside for a P0. Neither takes the focus.

import {useState} from 'react';

import {useAlarm} from '../common/alarms';
import {useKeys} from '../common/keys';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useExam, useTicks} from '../common/queries';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {Named} from '../design/named';
import {ExamFacts, ExamHead, Flags} from '../exam/facts';
import {AckChange, Question} from '../exam/history';
import {PatientBanner} from '../exam/patient_banner';
import {chooseMode, type Assignment} from './state';
import {Returned} from './submitted';

interface OfferProps {
  link: Link;
  offer: Assignment;
  /** Another exam is open, and two patients must not share the screen. */
  isCompact: boolean;
  onAccept: () => void;
}

export function Offer({link, offer, isCompact, onAccept}: OfferProps) {
  useTicks(500);
  const [state, run] = useAction();
  const [isDeclining, setIsDeclining] = useState(false);
  const [details] = useExam(link, offer.exam);
  const exam = details || offer.card;
  const {urgency} = exam;
  useAlarm(`${tr('offered')} ${urgency.toUpperCase()}`, urgency, offer.exam, offer);
  const base = {exam: offer.exam, epoch: offer.epoch};
  const accept = () => {
    onAccept();
    run(() => command('accept_offer', 'reader', base));
  };
  const decline = (reason: string) => run(() => command('decline_offer', 'reader', {...base, reason}));
  // The waiting room withdraws the offer of a reader who pauses.
  const pause = () => run(() => chooseMode('away'));
  useKeys([
    {key: 'a', label: tr('accept'), run: accept, isUnasked: true},
    {key: 'd', label: tr('decline'), run: () => setIsDeclining(true), isUnasked: true},
  ]);
  const left = offer.until ? Math.max(0, Math.ceil((offer.until - performance.now()) / 1000)) : 0;
  const reasons = ['images', 'skill', 'conflict', 'other'].map((one) => (
    <Button key={one} label={tr(`decline_${one}`)} onClick={() => decline(one)} />
  ));
  return (
    <section
      className={'panel rings offer' + (isCompact ? ' compact' : '')}
      aria-label={tr('offered')}
      data-region="offer"
      data-exam={offer.exam}>
      <div role="alert">
        <h2>{tr('offered')}</h2>
      </div>
      {isCompact && <ExamHead exam={exam} />}
      {!isCompact && (
        <>
          <PatientBanner exam={exam} />
          <div className="standing row">
            <Flags exam={exam} />
          </div>
          <Returned exam={details} />
          <AckChange exam={exam} link={link} />
          <Question exam={details} />
          <ExamFacts exam={exam} hasBanner />
        </>
      )}
      <div className="actions">
        <button type="button" className="button main big" onClick={accept} disabled={state.isBusy}>
          {tr('accept')}
          <kbd aria-hidden>A</kbd>
        </button>
        <Button label={tr('decline')} hint="d" onClick={() => setIsDeclining(true)} />
        {!isCompact && <Button label={tr('pause')} kind="quiet" onClick={pause} />}
        {left > 0 && <span className="soft number">{tr('offered_left', left)}</span>}
        {state.text && <Trouble text={state.text} />}
      </div>
      {isDeclining && (
        <Dialog
          title={tr('decline')}
          exam={offer.exam}
          onClose={() => setIsDeclining(false)}
          actions={reasons}>
          <p>{tr('decline_how')}</p>
          <Trouble text={state.text} />
        </Dialog>
      )}
    </section>
  );
}

interface AsideRequestProps {
  link: Link;
  held: Assignment;
  urgent: string;
  onDone: () => void;
}

/** The duty head has a P0 for a reader who is busy. */
export function AsideRequest({link, held, urgent, onDone}: AsideRequestProps) {
  const [state, run] = useAction();
  useAlarm(tr('reader_aside_alarm'), 'p0', urgent, {exam: urgent});
  const suspend = () =>
    run(() => command('suspend', link.role, {exam: held.exam, epoch: held.epoch}).then(onDone));
  return (
    <div className="banner" role="alert">
      <Named text={tr('aside_asked', urgent)} />{' '}
      <Button label={tr('action_suspend')} onClick={suspend} disabled={state.isBusy} />
      <Button label={tr('close')} onClick={onDone} />
      <Trouble text={state.text} />
    </div>
  );
}
