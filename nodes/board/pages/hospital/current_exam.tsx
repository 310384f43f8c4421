// The technologist's current exam, from its protocol to its last image.

import {useEffect, useState} from 'react';

import {actionOf, commandFields, commandOf, offers} from '../actions/actions';
import type {ActionName} from '../common/api_types';
import {buttonOf, useKeys, type Shortcut} from '../common/keys';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import {clock} from '../common/time';
import {Button, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {Badge} from '../design/layout';
import {RecordedChecklist} from '../exam/checklist';
import {AckChange} from '../exam/history';
import {Changes, OrderItems, OrderSummary, OtherInformation} from '../exam/order';
import {PatientBanner} from '../exam/patient_banner';
import {stateLabel} from '../exam/progress';
import {BeforeCut} from '../local/before_cut';
import {MessagesPart} from '../messages/thread';
import {pendingInstructions} from '../waits/causes';
import {ackOpened} from '../waits/instructions';
import {HospitalDelay} from '../waits/lines';
import {
  canRecordDose,
  hasChanged,
  imagesWanted,
  isPerformed,
  isProtocolNew,
  isToPerform,
  protocolKey,
} from './acquisition';
import {CompletionForm, ReceivedImages} from './completion';
import {hasDetails, since, type HospitalExam} from './exam_state';
import {confirmInstructions, PendingItems} from './instructions';
import {type IsSeen} from './needs';
import {StartDialog} from './start_dialog';

/** It is read from two steps away. */
function ProtocolCard({exam, name, isNew}: {exam: HospitalExam; name?: string; isNew: boolean}) {
  const version = exam.protocol_version ?? 1;
  return (
    <div className="hospital-protocol" data-region="protocol">
      <small>{tr('field_protocol')}</small>{' '}
      {isNew && version > 1 && <Badge tone="warn">{tr('making_changed', version)}</Badge>}{' '}
      {exam.age_class && exam.age_class !== 'adult' && (
        <Badge tone="warn">{tr(`age_${exam.age_class}`)}</Badge>
      )}
      <b title={exam.protocol}>{name ?? (exam.protocol || tr('making_no_protocol'))}</b>
      {exam.instructions && (
        <div className="callout" data-region="instructions">
          <span className="warn">
            <Icon name="alert" /> {tr('making_instructions')}
          </span>
          <pre>{exam.instructions}</pre>
        </div>
      )}
    </div>
  );
}

function Warnings({link, exam}: {link: Link; exam: HospitalExam}) {
  const wanted = imagesWanted(exam);
  return (
    <>
      {hasDetails(exam) && <AckChange exam={exam} link={link} />}
      {isToPerform(exam) && <PendingItems link={link} exam={exam} without={['protocol', 'more_images']} />}
      {wanted && (
        <p className="callout" role="alert">
          <b className="warn">{tr('making_more')}</b>
          <br />
          {wanted}
        </p>
      )}
      {exam.flags.includes('cancel_asked') && (
        <p className="callout warn" role="alert">
          {tr('making_cancel_asked')}
        </p>
      )}
    </>
  );
}

interface CurrentExamProps {
  link: Link;
  exam: HospitalExam;
  isSeen: IsSeen;
  onSeen: (key: string) => void;
  onOpen: () => void;
  onConfirmed: (text: string) => void;
  onNext: () => void;
}

export function CurrentExam({link, exam, isSeen, onSeen, onOpen, onConfirmed, onNext}: CurrentExamProps) {
  const [state, run] = useAction();
  const protocol = useDirectory()?.protocols.find((one) => one.code === exam.protocol);
  const pending = pendingInstructions(exam, link.role);
  const hasNewProtocol = isProtocolNew(exam, isSeen) || pending.some((one) => one.kind === 'protocol');
  const isNew = hasNewProtocol || pending.length > 0;
  const isStarted = exam.state === 'ACQUIRING';
  const hasText = !!exam.only_new_text;
  const mayStart = hasText || offers(exam, 'acquisition_started');
  const isOver = !isToPerform(exam);
  const isChanged = hasChanged(exam);
  const [isReading, setReading] = useState(false);
  // Without the details, no warning is on screen yet.
  const isBlocked = isOver || isChanged || !!exam.isBeforeCut || !hasDetails(exam);
  const isDisabled = isBlocked || state.isBusy;
  useEffect(() => setReading(false), [isBlocked]); // the dialog must not cover a stop

  const send = async (name: ActionName) => {
    const action = actionOf(exam, name);
    if (action) await command(commandOf(action), link.role, commandFields(action, exam.exam));
  };
  const acknowledge = () => {
    onSeen(protocolKey(exam));
    run(() => send('ack_protocol').then(() => confirmInstructions(link, exam)));
  };
  const begin = () => {
    ackOpened(link, exam);
    if (hasText) setReading(true);
    else run(() => send('acquisition_started'));
  };
  const seen = {
    key: 'v',
    label: tr(hasNewProtocol ? 'making_seen' : 'action_ack_instructions'),
    run: acknowledge,
  };
  const start = {key: 'd', label: tr(isStarted ? 'start_open' : 'making_begin'), run: begin};
  const focusCount = () => document.querySelector<HTMLElement>('[data-purpose=images]')?.focus();
  const finish = (confirmation: string) => {
    onConfirmed(confirmation);
    onNext();
  };
  const keys: (Shortcut | false)[] = [
    isNew && !isBlocked && seen,
    mayStart && !isBlocked && start,
    {key: 'i', label: tr('field_images'), run: focusCount},
    isOver && {key: 'n', label: tr('making_go_on'), run: onNext},
    {key: 'e', label: tr('hospital_whole'), run: onOpen},
  ];
  useKeys(keys.flatMap((one) => one || []));

  return (
    <section className="panel hospital-now" aria-label={tr('making_now')} data-exam={exam.exam}>
      <PatientBanner exam={{images: 0, ...exam}}>
        <Button label={tr('hospital_whole')} hint="e" kind="quiet" icon="document" onClick={onOpen} />
      </PatientBanner>
      {exam.isBeforeCut && <BeforeCut link={link} exam={exam} />}
      {isOver && (
        <div
          className={isPerformed(exam) ? 'callout calm hospital-over row' : 'callout hospital-over row'}
          role="alert">
          <b>{tr('making_over', stateLabel(exam))}</b>
          {canRecordDose(exam) && !exam.dose && <span className="warn">{tr('making_no_dose')}</span>}
          <Button label={tr('making_go_on')} hint="n" kind="main" onClick={onNext} />
        </div>
      )}
      <div className="hospital-halves">
        <div>
          <Warnings link={link} exam={exam} />
          <ProtocolCard exam={exam} name={protocol?.name} isNew={hasNewProtocol} />
          <OrderSummary order={exam.order} isContrast={exam.may_use_contrast} />
          <Changes order={exam.order} />
          <dl>
            <RecordedChecklist exam={exam} />
            <OrderItems order={exam.order} answers={exam.answers} />
          </dl>
          <OtherInformation order={exam.order} />
          {hasDetails(exam) && <MessagesPart link={link} exam={exam} />}
        </div>
        <div className="hospital-steps">
          <h2>{tr('making_steps')}</h2>
          <HospitalDelay row={exam} now={link.now()} />
          {isChanged && !isOver && <p className="warn">{tr('making_ack_first')}</p>}
          <div className="actions">
            {isNew && !isOver && <Button {...buttonOf(seen)} kind="main" disabled={isDisabled} />}
            {isStarted && (
              <span className="good">
                <Icon name="check" /> {tr('making_begun', clock(since(exam)))}
              </span>
            )}
            {(!isStarted || hasText) && !isOver && (
              <Button
                {...buttonOf(start)}
                kind={isNew ? 'plain' : 'main'}
                disabled={isDisabled || !mayStart}
              />
            )}
          </div>
          {state.text && <Trouble text={state.text} />}
          <ReceivedImages exam={exam} />
          {/* The form stays when the exam ends, so that no field disappears under the user's keys. */}
          <CompletionForm link={link} exam={exam} isBlocked={isBlocked || hasText} onDone={finish} />
        </div>
      </div>
      {isReading && <StartDialog link={link} exam={exam} onClose={() => setReading(false)} />}
    </section>
  );
}
