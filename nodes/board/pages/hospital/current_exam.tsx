// The technologist's current exam, from its protocol to its last image. Its texts are in
// technologist.js.

import {useRef, useState} from 'react';

import {useKeys} from '../common/keys';
import {tr, trCount} from '../common/labels';
import {command, type Link} from '../common/link';
import {patientAge} from '../common/patient';
import {useDirectory} from '../common/queries';
import {clock} from '../common/time';
import {Button, Field, Trouble, useAction} from '../design/controls';
import {useDraft} from '../drafts/drafts';
import {Context, Urgency} from '../exam/context';
import {Changes, Safety, safetyCodes, Side} from '../exam/facts';
import {AckChange} from '../exam/history';
import {mayUseContrast} from '../regulator/safety';
import {whatOf} from './action_items';
import {nameOf, since, type HospitalExam} from './exams';

export function isToMake(exam: HospitalExam) {
  return exam.state === 'PROTOCOLLED' || exam.state === 'ACQUIRING';
}

/** What a reader still wants of it; empty: nothing. */
export function moreOf(exam: HospitalExam) {
  if (exam.state !== 'ACQUIRING') return '';
  const last = (exam.timeline || []).filter((one) => wanting.includes(one.event)).pop();
  if (last && last.event === 'ReadDeclined') return tr('making_unreadable', clock(last.at));
  const asked = (exam.notes || []).filter((one) => one.event === 'ImagesWanted').pop();
  return asked ? `${asked.text} (${asked.by}, ${clock(asked.at)})` : '';
}

/** A declined exam is acquired again only if the reader declined its images. */
const wanting = ['ExamReady', 'ImagesWanted', 'ReadDeclined'];

/** Not every hospital has to say that it saw the protocol; one that changed is shown to all. */
function isProtocolNew(exam: HospitalExam, isSeen: (what: string) => boolean) {
  const version = exam.protocol_version || 0;
  return (exam.protocol_acked || 0) < version || (version > 1 && !isSeen(protocolKey(exam)));
}

function protocolKey(exam: HospitalExam) {
  return `${exam.exam} protocol ${exam.protocol_version}`;
}

/** The exam that is made now, from its protocol to its last image. */
export function Now({
  link,
  exam,
  isSeen,
  see,
  onHeard,
  onOpen,
  onTell,
  onNext,
}: {
  link: Link;
  exam: HospitalExam;
  isSeen: (what: string) => boolean;
  see: (...what: string[]) => void;
  onHeard: () => void;
  onOpen: () => void;
  onTell: (text: string) => void;
  onNext: () => void;
}) {
  const [state, run] = useAction();
  const images = useRef<HTMLDivElement>(null);
  const isNew = isProtocolNew(exam, isSeen);
  const isBegun = exam.state === 'ACQUIRING';
  const isOver = !isToMake(exam);
  const isChanged = exam.flags.includes('unacked_change');
  const isBlocked = isOver || isChanged || !exam.timeline; // without its details nothing warns yet
  const directory = useDirectory();
  const protocol = directory && directory.protocols.find((one) => one.code === exam.protocol);
  const send = (name: string, fields: any) =>
    run(() => command(name, link.role, Object.assign({exam: exam.exam}, fields)));
  const acknowledge = () => {
    see(protocolKey(exam));
    if ((exam.protocol_acked || 0) < exam.protocol_version)
      send('ack_protocol', {version: exam.protocol_version});
  };
  const begin = () => send('acquisition_started', {});
  const count = () => {
    const input = images.current && images.current.querySelector('input');
    if (input) input.focus();
  };
  const keys = [{key: 'i', label: tr('making_images'), run: count}];
  if (isNew && !isBlocked) keys.unshift({key: 'v', label: tr('making_seen'), run: acknowledge});
  if (isOver) keys.push({key: 'n', label: tr('making_go_on'), run: onNext});
  if (!isBegun && !isBlocked) keys.push({key: 'd', label: tr('making_begin'), run: begin});
  keys.push({key: 'e', label: tr('making_whole'), run: onOpen});
  keys.push({key: 's', label: tr('hospital_heard'), run: onHeard});
  useKeys(keys);
  const more = moreOf(exam);
  return (
    <section className="panel hospital-now" aria-label={tr('making_now')} data-exam={exam.exam}>
      {isOver && (
        <p className="hospital-more" role="alert">
          <b>{tr('making_over', tr('state_' + exam.state))}</b>{' '}
          <Button label={tr('making_go_on')} hint="n" kind="main" onClick={onNext} />
        </p>
      )}
      <div className="actions">
        <Urgency value={exam.urgency} />
        <b className="number">{exam.exam}</b>
        {exam.accession && <span className="number soft">{exam.accession}</span>}
        {exam.age_class && exam.age_class !== 'adult' && (
          <b className="warn">{tr('age_' + exam.age_class)}</b>
        )}
        <Button label={tr('making_whole')} hint="e" onClick={onOpen} />
      </div>
      <h2 className="hospital-name">{nameOf(exam)}</h2>
      <p>
        {[patientAge(exam.sealed), whatOf(exam)].filter(Boolean).join(' · ')} <Side exam={exam} />
      </p>
      <Changes exam={exam} sealed={exam.sealed} />
      {!isOver && <AckChange exam={exam} link={link} onDone={() => {}} />}
      {more && (
        <p className="hospital-more" role="alert">
          <b>{tr('making_more')}</b>
          <br />
          {more}
        </p>
      )}
      {exam.flags.includes('cancel_asked') && (
        <p className="hospital-more" role="alert">
          <b>{tr('making_cancel_asked')}</b>
        </p>
      )}
      <Protocol exam={exam} name={protocol ? protocol.name : ''} isNew={isNew} />
      <Safety sealed={exam.sealed} isContrast={!!protocol && mayUseContrast(protocol)} />
      <dl>
        <Context sealed={exam.sealed} answers={exam.answers} without={safetyCodes().concat('changed')} />
      </dl>
      {isChanged && !isOver && <p className="warn">{tr('making_ack_first')}</p>}
      <div className="actions">
        {isNew && (
          <Button
            label={tr('making_seen')}
            hint="v"
            kind="main"
            onClick={acknowledge}
            disabled={state.isBusy || isBlocked}
          />
        )}
        {isBegun ? (
          <span className="good">{tr('making_begun', clock(since(exam)))}</span>
        ) : (
          <Button
            label={tr('making_begin')}
            hint="d"
            kind={isNew ? 'plain' : 'main'}
            onClick={begin}
            disabled={state.isBusy || isBlocked}
          />
        )}
      </div>
      <Trouble text={state.text} />
      <div ref={images}>
        <Complete link={link} exam={exam} isBlocked={isBlocked} onTell={onTell} onNext={onNext} />
      </div>
    </section>
  );
}

function Protocol({exam, name, isNew}: {exam: HospitalExam; name: string; isNew: boolean}) {
  const version = exam.protocol_version || 1;
  return (
    <div className="hospital-protocol">
      <small>{tr('making_protocol')}</small>
      {isNew && version > 1 && <p className="warn">{tr('making_changed', version)}</p>}
      <b>{name || exam.protocol}</b>
      {name && <p>{exam.protocol}</p>}
    </div>
  );
}

/** The last step: how many images, under which number. */
function Complete({
  link,
  exam,
  isBlocked,
  onTell,
  onNext,
}: {
  link: Link;
  exam: HospitalExam;
  isBlocked: boolean;
  onTell: (text: string) => void;
  onNext: () => void;
}) {
  const draft = useDraft(exam.exam, 'images', {} as {images?: string; accession?: string});
  const {images = '', accession = exam.accession} = draft.value;
  const set = (key: string) => (value: string) =>
    draft.set((before) => Object.assign({}, before, {[key]: value}));
  const [wrong, setWrong] = useState('');
  const [state, run] = useAction();
  const send = (event: any) => {
    event.preventDefault();
    if (isBlocked) return;
    const isNumber = /^\s*[1-9]\d{0,5}\s*$/.test(images);
    setWrong(isNumber ? '' : tr('making_count'));
    if (!isNumber) return;
    const fields = {
      exam: exam.exam,
      images: Number(images),
      accessions: accession.trim() ? [accession.trim()] : [],
    };
    run(async () => {
      await command('acquisition_complete', link.role, fields);
      draft.clear();
      onTell(tr('making_sent', nameOf(exam)));
      onNext();
    });
  };
  return (
    <form onSubmit={send} noValidate className="hospital-complete">
      <div className="fields">
        <Field
          label={tr('making_images') + ' (I)'}
          value={images}
          onChange={set('images')}
          isWanted
          hint={exam.images ? trCount('making_so_far', exam.images) : ''}
        />
        <Field label={tr('making_accession')} value={accession} onChange={set('accession')} />
      </div>
      <p className="soft">{tr('making_complete_how')}</p>
      <button type="submit" className="button main big" disabled={state.isBusy || isBlocked}>
        {tr('making_complete')}
      </button>
      <Trouble text={wrong || state.text} />
    </form>
  );
}
