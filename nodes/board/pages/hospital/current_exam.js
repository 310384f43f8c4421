// The technologist's current exam, from its protocol to its last image. Its texts are in
// technologist.js.

import {useDraft} from '../common/drafts.js';
import {AckChange, Changes, Safety, safetyCodes, Side} from '../common/exam.js';
import {tr, trCount} from '../common/labels.js';
import {command} from '../common/link.js';
import {Button, clock, Context, Field, h, patientAge, Trouble, Urgency, useAction, useDirectory, useKeys} from '../common/ui.js';
import {mayUseContrast} from '../regulator/safety.js';

import {whatOf} from './action_items.js';
import {nameOf, since} from './exams.js';

/** @typedef {import('./exams.js').HospitalExam} HospitalExam */
/** @typedef {import('../common/link.js').Link} Link */

/** @param {HospitalExam} exam */
export function isToMake(exam) {
  return exam.state === 'PROTOCOLLED' || exam.state === 'ACQUIRING';
}

/**
 * What a reader still wants of it; empty: nothing.
 * @param {HospitalExam} exam
 */
export function moreOf(exam) {
  if (exam.state !== 'ACQUIRING') return '';
  const last = (exam.timeline || []).filter((one) => wanting.includes(one.event)).pop();
  if (last && last.event === 'ReadDeclined') return tr('making_unreadable', clock(last.at));
  const asked = (exam.notes || []).filter((one) => one.event === 'ImagesWanted').pop();
  return asked ? `${asked.text} (${asked.by}, ${clock(asked.at)})` : '';
}

/** A declined exam is acquired again only if the reader declined its images. */
const wanting = ['ExamReady', 'ImagesWanted', 'ReadDeclined'];

/**
 * Not every hospital has to say that it saw the protocol; one that changed is shown to all.
 * @param {HospitalExam} exam
 * @param {(what: string) => boolean} isSeen
 */
function isProtocolNew(exam, isSeen) {
  const version = exam.protocol_version || 0;
  return (exam.protocol_acked || 0) < version || (version > 1 && !isSeen(protocolKey(exam)));
}

/** @param {HospitalExam} exam */
function protocolKey(exam) { return `${exam.exam} protocol ${exam.protocol_version}`; }

/**
 * The exam that is made now, from its protocol to its last image.
 * @param {{link: Link, exam: HospitalExam, isSeen: (what: string) => boolean, see: (...what:
 *     string[]) => void, onHeard: () => void, onOpen: () => void, onTell: (text: string) => void,
 * onNext: () => void}} props
 */
export function Now({link, exam, isSeen, see, onHeard, onOpen, onTell, onNext}) {
  const [state, run] = useAction();
  const images = React.useRef(/** @type {HTMLElement | null} */ (null));
  const isNew = isProtocolNew(exam, isSeen);
  const isBegun = exam.state === 'ACQUIRING';
  const isOver = !isToMake(exam);
  const isChanged = exam.flags.includes('unacked_change');
  const isBlocked = isOver || isChanged || !exam.timeline;  // without its details nothing warns yet
  const directory = useDirectory();
  const protocol = directory && directory.protocols.find((one) => one.code === exam.protocol);
  const send = (/** @type {string} */ name, /** @type {any} */ fields) =>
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
  return h(
      'section',
      {className: 'panel hospital-now', 'aria-label': tr('making_now'), 'data-exam': exam.exam},
      isOver &&
          h('p', {className: 'hospital-more', role: 'alert'},
            h('b', null, tr('making_over', tr('state_' + exam.state))), ' ',
            h(Button, {label: tr('making_go_on'), hint: 'n', kind: 'main', onClick: onNext})),
      h('div', {className: 'actions'}, h(Urgency, {value: exam.urgency}),
        h('b', {className: 'number'}, exam.exam),
        exam.accession && h('span', {className: 'number soft'}, exam.accession),
        exam.age_class && exam.age_class !== 'adult' &&
            h('b', {className: 'warn'}, tr('age_' + exam.age_class)),
        h(Button, {label: tr('making_whole'), hint: 'e', onClick: onOpen})),
      h('h2', {className: 'hospital-name'}, nameOf(exam)),
      h('p', null, [patientAge(exam.sealed), whatOf(exam)].filter(Boolean).join(' · '), ' ',
        h(Side, {exam})),
      h(Changes, {exam, sealed: exam.sealed}),
      !isOver && h(AckChange, {exam, link, onDone: () => {}}),
      more &&
          h('p', {className: 'hospital-more', role: 'alert'}, h('b', null, tr('making_more')),
            h('br'), more),
      exam.flags.includes('cancel_asked') &&
          h('p', {className: 'hospital-more', role: 'alert'},
            h('b', null, tr('making_cancel_asked'))),
      h(Protocol, {exam, name: protocol ? protocol.name : '', isNew}),
      h(Safety, {sealed: exam.sealed, isContrast: !!protocol && mayUseContrast(protocol)}),
      h('dl', null,
        h(Context,
          {sealed: exam.sealed, answers: exam.answers, without: safetyCodes().concat('changed')})),
      isChanged && !isOver && h('p', {className: 'warn'}, tr('making_ack_first')),
      h('div', {className: 'actions'}, isNew && h(Button, {
                                         label: tr('making_seen'),
                                         hint: 'v',
                                         kind: 'main',
                                         onClick: acknowledge,
                                         disabled: state.isBusy || isBlocked
                                       }),
        isBegun ? h('span', {className: 'good'}, tr('making_begun', clock(since(exam)))) :
                  h(Button, {
                    label: tr('making_begin'),
                    hint: 'd',
                    kind: isNew ? 'plain' : 'main',
                    onClick: begin,
                    disabled: state.isBusy || isBlocked
                  })),
      h(Trouble, {text: state.text}),
      h('div', {ref: images}, h(Complete, {link, exam, isBlocked, onTell, onNext})));
}

/** @param {{exam: HospitalExam, name: string, isNew: boolean}} props */
function Protocol({exam, name, isNew}) {
  const version = exam.protocol_version || 1;
  return h(
      'div', {className: 'hospital-protocol'}, h('small', null, tr('making_protocol')),
      isNew && version > 1 && h('p', {className: 'warn'}, tr('making_changed', version)),
      h('b', null, name || exam.protocol), name && h('p', null, exam.protocol));
}

/**
 * The last step: how many images, under which number.
 * @param {{link: Link, exam: HospitalExam, isBlocked: boolean, onTell: (text: string) => void,
 *     onNext: () => void}} props
 */
function Complete({link, exam, isBlocked, onTell, onNext}) {
  const draft =
      useDraft(exam.exam, 'images', /** @type {{images?: string, accession?: string}} */ ({}));
  const {images = '', accession = exam.accession} = draft.value;
  const set = (/** @type {string} */ key) => (/** @type {string} */ value) =>
      draft.set((before) => Object.assign({}, before, {[key]: value}));
  const [wrong, setWrong] = React.useState('');
  const [state, run] = useAction();
  const send = (/** @type {any} */ event) => {
    event.preventDefault();
    if (isBlocked) return;
    const isNumber = /^\s*[1-9]\d{0,5}\s*$/.test(images);
    setWrong(isNumber ? '' : tr('making_count'));
    if (!isNumber) return;
    const fields = {
      exam: exam.exam,
      images: Number(images),
      accessions: accession.trim() ? [accession.trim()] : []
    };
    run(async () => {
      await command('acquisition_complete', link.role, fields);
      draft.clear();
      onTell(tr('making_sent', nameOf(exam)));
      onNext();
    });
  };
  return h(
      'form', {onSubmit: send, noValidate: true, className: 'hospital-complete'},
      h('div', {className: 'fields'}, h(Field, {
          label: tr('making_images') + ' (I)',
          value: images,
          onChange: set('images'),
          isWanted: true,
          hint: exam.images ? trCount('making_so_far', exam.images) : ''
        }),
        h(Field, {label: tr('making_accession'), value: accession, onChange: set('accession')})),
      h('p', {className: 'soft'}, tr('making_complete_how')),
      h('button',
        {type: 'submit', className: 'button main big', disabled: state.isBusy || isBlocked},
        tr('making_complete')),
      h(Trouble, {text: wrong || state.text}));
}
