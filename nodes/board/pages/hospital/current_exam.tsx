// The technologist's current exam, from its protocol to its last image.

import {actionOf, commandFields, offers} from '../actions/actions';
import type {ActionName} from '../common/api_types';
import {useKeys, type Shortcut} from '../common/keys';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import {clock} from '../common/time';
import {Button, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {Badge} from '../design/layout';
import {Context} from '../exam/context';
import {Changes, Safety, safetyCodes} from '../exam/facts';
import {AckChange, owesAck} from '../exam/history';
import {PatientBanner} from '../exam/patient_banner';
import {BeforeCut} from '../local/before_cut';
import {MessagesPart} from '../worklist/messages_part';
import {
  canRecordDose,
  imagesWanted,
  isPerformed,
  isProtocolNew,
  isToPerform,
  protocolKey,
} from './acquisition';
import {CompletionForm, ReceivedImages} from './completion';
import {hasDetails, since, type HospitalExam} from './exam_state';
import type {IsSeen} from './needs';

/** It is read from two steps away. */
function ProtocolCard({exam, name, isNew}: {exam: HospitalExam; name?: string; isNew: boolean}) {
  const version = exam.protocol_version ?? 1;
  return (
    <div className="hospital-protocol" data-region="protocol">
      <small>{tr('field_protocol')}</small>{' '}
      {isNew && version > 1 && <Badge tone="warn">{tr('making_changed', version)}</Badge>}{' '}
      {exam.age_class && exam.age_class !== 'adult' && (
        <Badge tone="warn">{tr('age_' + exam.age_class)}</Badge>
      )}
      <b title={exam.protocol}>{name ?? exam.protocol}</b>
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
      {hasDetails(exam) && (isToPerform(exam) || owesAck(exam)) && (
        <AckChange exam={exam} link={link} onDone={() => {}} />
      )}
      <Changes sealed={exam.sealed} />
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
  const isNew = isProtocolNew(exam, isSeen);
  const isStarted = exam.state === 'ACQUIRING';
  const mayStart = offers(exam, 'acquisition_started');
  const isOver = !isToPerform(exam);
  const isChanged = exam.flags.includes('unacked_change');
  // Without the details, no warning is on screen yet.
  const isBlocked = isOver || isChanged || !!exam.isBeforeCut || !hasDetails(exam);
  const isDisabled = isBlocked || state.isBusy;

  const send = (name: ActionName) => {
    const action = actionOf(exam, name);
    if (action) run(() => command(action.command, link.role, commandFields(action, exam.exam)));
  };
  const acknowledge = () => {
    onSeen(protocolKey(exam));
    send('ack_protocol');
  };
  const start = () => send('acquisition_started');
  const focusCount = () => document.querySelector<HTMLElement>('[data-purpose=images]')?.focus();
  const finish = (confirmation: string) => {
    onConfirmed(confirmation);
    onNext();
  };
  const keys: (Shortcut | false)[] = [
    isNew && !isBlocked && {key: 'v', label: tr('making_seen'), run: acknowledge},
    mayStart && !isBlocked && {key: 'd', label: tr('making_begin'), run: start},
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
          className={isPerformed(exam) ? 'callout calm hospital-over' : 'callout hospital-over'}
          role="alert">
          <b>{tr('making_over', tr('state_' + exam.state))}</b>
          {canRecordDose(exam) && !exam.dose && <span className="warn">{tr('making_no_dose')}</span>}
          <Button label={tr('making_go_on')} hint="n" kind="main" onClick={onNext} />
        </div>
      )}
      <div className="hospital-halves">
        <div>
          <Warnings link={link} exam={exam} />
          <ProtocolCard exam={exam} name={protocol?.name} isNew={isNew} />
          <Safety exam={exam} isContrast={exam.may_use_contrast} />
          <dl>
            <Context
              sealed={exam.sealed}
              region={exam.region}
              answers={exam.answers}
              without={[...safetyCodes(), 'changed']}
            />
          </dl>
          {hasDetails(exam) && <MessagesPart link={link} exam={exam} />}
        </div>
        <div className="hospital-steps">
          <h2>{tr('making_steps')}</h2>
          {isChanged && !isOver && <p className="warn">{tr('making_ack_first')}</p>}
          <div className="actions">
            {isNew && !isOver && (
              <Button
                label={tr('making_seen')}
                hint="v"
                kind="main"
                disabled={isDisabled}
                onClick={acknowledge}
              />
            )}
            {isStarted && (
              <span className="good">
                <Icon name="check" /> {tr('making_begun', clock(since(exam)))}
              </span>
            )}
            {!isStarted && !isOver && (
              <Button
                label={tr('making_begin')}
                hint="d"
                kind={isNew ? 'plain' : 'main'}
                disabled={isDisabled || !mayStart}
                onClick={start}
              />
            )}
          </div>
          {state.text && <Trouble text={state.text} />}
          <ReceivedImages exam={exam} />
          {/* The form stays when the exam ends, so that no field disappears under the user's keys. */}
          <CompletionForm link={link} exam={exam} isBlocked={isBlocked} onDone={finish} />
        </div>
      </div>
    </section>
  );
}
