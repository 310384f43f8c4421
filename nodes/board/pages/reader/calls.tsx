// The calls that a reader makes after an exam has left them: a critical result, or a request for more images.

import {useEffect, useState} from 'react';

import {ActionButton, type ActionHost} from '../actions/action_dialog';
import {useAlarm} from '../common/alarms';
import type {ReaderState} from '../common/api_types';
import {pause} from '../common/boards';
import {addTexts, tr} from '../common/labels';
import type {Link} from '../common/link';
import {patientName} from '../common/patient';
import {useExam, usePolling} from '../common/queries';
import {ExamLine} from '../exam/brief';
import {isLive} from '../shell/outage';
import {pendingInstructions} from '../waits/causes';
import {CriticalLine} from '../waits/critical_line';
import {InstructionCall} from '../waits/instructions';
import {chooseMode} from './state';
import {readerAction, useReaderHost} from './steps';

const texts = addTexts({
  reader_call_other: ['Noter l’appel pour {0}', 'Record the call for {0}'],
  reader_mode_calling: ['En pause pour téléphoner le résultat', 'Paused to phone the result'],
  reader_mode_calling_how: [
    'Rien ne vous est proposé. Reprenez après votre appel.',
    'You get no offers. Resume after your call.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** The longest that the pause can delay a signature. */
const pauseTimeoutMs = 1000;
const reminderMs = 300_000;

export type CriticalSigning = (exam: string, sign: () => Promise<string>) => Promise<string>;

/**
 * Stops the offers around a critical signature, so that the reader misses none while phoning.
 * @returns `calling`: the exam for which the reader is paused; empty if none
 */
export function useCallPause(link: Link, reader: ReaderState | null) {
  const [calling, setCalling] = useState('');
  const [isLong, setIsLong] = useState(false);
  useEffect(() => {
    if (reader?.mode !== 'away') setCalling('');
  }, [reader?.mode]);
  useEffect(() => {
    setIsLong(false);
    const timer = setTimeout(() => setIsLong(true), reminderMs);
    return () => clearTimeout(timer);
  }, [calling]);
  const isPaused = !!calling && reader?.mode === 'away';
  useAlarm(isPaused && isLong ? tr('reader_mode_calling') : '', 'once', calling, {exam: calling});
  const signCritical: CriticalSigning = async (exam, sign) => {
    // An exam that was set aside returns without an offer, and a pause would give it to another reader.
    if (reader?.mode !== 'free' || reader.set_aside || !isLive(link)) return sign();
    setCalling(exam);
    const paused = chooseMode('away').catch(() => undefined); // the screen shows the mode in any case
    await Promise.race([paused, pause(pauseTimeoutMs)]);
    return sign().catch((error) => {
      paused.then(() => chooseMode('free')).catch(() => undefined);
      throw error;
    });
  };
  return {calling: isPaused ? calling : '', signCritical};
}

interface CallProps {
  link: Link;
  number: string;
  /** Another exam is open, with buttons of the same names, so these name their patient. */
  isBesideAnother: boolean;
  /** The screen holds the dialog, so it stays when the hospital acknowledges during the call. */
  open: ActionHost['open'];
  confirm: (text: string) => void;
  /** The hospital no longer needs a call. */
  onReceived: () => void;
}

export function ReaderCall({link, number, isBesideAnother, open, confirm, onReceived}: CallProps) {
  const [exam, again] = useExam(link, number);
  usePolling(again);
  const [host] = useReaderHost(link, number, (text) => {
    confirm(text);
    again();
  });
  const wantsImages = !!exam && pendingInstructions(exam).some((one) => one.kind === 'more_images');
  const isCritical = !!exam?.flags.includes('critical');
  useEffect(() => {
    if (exam && !wantsImages && !isCritical) onReceived();
  }, [exam]);
  const actions = [
    isCritical && readerAction(exam, 'tell_result'),
    wantsImages && readerAction(exam, 'record_call'),
  ];
  if (!exam || !(wantsImages || isCritical || exam.critical_result)) return null;
  return (
    <div className={isCritical ? 'callout alert' : 'callout calm'} data-region="call" data-exam={number}>
      <CriticalLine exam={exam} />
      {wantsImages && <ExamLine exam={exam} />}
      {wantsImages && <InstructionCall row={exam} />}
      {actions.map(
        (action) =>
          action && (
            <ActionButton
              key={action.name}
              host={{...host, open}}
              exam={exam}
              action={action}
              {...(isBesideAnother && {label: tr('reader_call_other', patientName(exam.sealed) || number)})}
              icon="phone"
              isSmall
            />
          ),
      )}
    </div>
  );
}
