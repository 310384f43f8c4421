// The last look at a text before it is signed: the patient and the side, the text exactly as the
// hospital will decode it, and whatever the board found suspect in it.

import {useEffect, useMemo, useRef, useState} from 'react';

import type {ReadBack as Decoded, ReportText} from '../common/api_types';
import {submitKey, useKeys} from '../common/keys';
import {addTexts, placeName, tr} from '../common/labels';
import {call, command, type Link, type Refused} from '../common/link';
import {useExam} from '../common/queries';
import type {Card, Exam} from '../common/types';
import {Button, Check, Dialog, excessBytes, Field, Trouble, useAction} from '../design/controls';
import {Line} from '../design/layout';
import type {Draft, DraftHandle} from '../drafts/drafts';
import {preliminaryWarning} from '../local/mode';
import {PreliminaryWarning, useCallbackPhone} from '../local/reports';
import {unreadFor} from '../messages/conversation';
import {PhoneLink} from '../worklist/columns';
import {criticalCode, Flags, NoteLines} from './facts';
import {AckChange, ackedRevisions, needsAck} from './history';
import {Changes} from './order';
import {PatientBanner} from './patient_banner';
import {breakable} from './report_text';
import {useOtherViewed} from './viewer_windows';

const labels = addTexts({
  back_title: ['Relecture avant signature', 'Read back before signing'],
  sign_now: ['Signer et envoyer', 'Sign and send'],
  countersign_now: ['Contresigner et envoyer', 'Countersign and send'],
  confirmation_now: ['Confirmer et envoyer', 'Confirm and send'],
  preliminary_now: ['Envoyer en préliminaire', 'Send as preliminary'],
  is_critical: [
    'Résultat critique : l’hôpital doit en accuser réception',
    'Critical result: the hospital must acknowledge it',
  ],
  critical_code: ['Lequel (AVC, EP, HSA…)', 'Finding (stroke, PE, SAH…)'],
  back_phone: ['À téléphoner après l’envoi :', 'Phone it after sending:'],
  back_text_of: ['Texte de {0}', 'Text by {0}'],
  back_altered: [
    'Certains caractères sont transcrits pour le système de l’hôpital. Voici ce qu’il recevra.',
    'Some characters are spelled differently for the hospital’s system. This is what it will receive.',
  ],
  back_unread: ['Message non lu de {0}', 'Unread message from {0}'],
  back_confirm: ['{0}. Je signe ainsi.', '{0}. I sign it as it is.'],
  confirm_images_changed: [
    'Les IMAGES ONT CHANGÉ pendant la lecture. Mon texte en tient compte.',
    'The IMAGES HAVE CHANGED during the reading. My text takes that into account.',
  ],
  confirm_changed: [
    'L’hôpital a modifié cet examen. Mon texte en tient compte.',
    'The hospital has changed this exam. My text takes that into account.',
  ],
  confirm_not_checked: [
    'Aucun centre ne répond : ce texte n’a PAS ÉTÉ VÉRIFIÉ. J’ai contrôlé le patient et le côté, et je téléphone le résultat.',
    'No centre answers: this text was NOT CHECKED. I have checked the patient and the side, and will phone the result.',
  ],
  confirm_other_version: [
    'La version écrite dans un autre onglet n’est pas dans ce texte. Je signe sans elle.',
    'The version written in another tab is not in this text. I sign without it.',
  ],
  goes_final: [
    'Ce texte devient le compte rendu et part à l’hôpital ({0}). Il pourra être complété ou rectifié, jamais effacé.',
    'This text becomes the report and is sent to {0}. It can be amended or corrected, but never deleted.',
  ],
  goes_late: [
    'Cet examen ne vous est plus attribué. Votre texte est conservé ; il devient le compte rendu si personne d’autre ne lit.',
    'This exam is no longer assigned to you. Your text is stored, and becomes the report if no other reader has the exam.',
  ],
  goes_preliminary: [
    '{0} pourra lire ce texte sur son tableau comme résultat préliminaire. Le compte rendu reste à signer.',
    '{0} can read this text on its board as a preliminary result. You still have to sign the report.',
  ],
  goes_addendum: [
    'Cet addendum s’ajoute au compte rendu et part à l’hôpital ({0}).',
    'This addendum is added to the report and goes to {0}.',
  ],
  goes_correction: [
    'Ce texte REMPLACE TOUT le compte rendu et part à l’hôpital ({0}).',
    'This text REPLACES THE WHOLE report and goes to {0}.',
  ],
  goes_replacement: [
    'Ce texte remplace le compte rendu retiré de {1} et part à l’hôpital ({0}).',
    'This text replaces the withdrawn report of {1} and goes to {0}.',
  ],
  goes_region: [
    'Ce texte part tout de suite à l’hôpital ({0}), sous votre nom, dans le compte rendu de {1}.',
    'This text goes to {0} at once, under your name, in the report of {1}.',
  ],
  goes_confirmation: [
    'Ce texte a été rédigé pour une AUTRE DEMANDE. Il part tel quel à l’hôpital ({0}), pour le patient, l’examen et le côté ci-dessus.',
    'This text was written for ANOTHER ORDER. It goes to {0} unchanged, for the patient, procedure and side above.',
  ],
  back_approves_nothing: [
    'Cette réponse NE VALIDE PAS le texte de l’auteur : seule une contresignature le rend définitif.',
    'This answer DOES NOT APPROVE the author’s text: only a countersignature makes it final.',
  ],
  back_critical_answer: [
    'Marquée critique, elle s’affiche aussi tout de suite à l’hôpital.',
    'Because it is marked critical, the hospital is also shown it at once.',
  ],
  goes_opinion: [
    'Votre réponse s’affiche dans l’examen {1}, où le demandeur la lit. Elle ne devient pas le compte rendu et n’est pas envoyée au système de {0}.',
    'Your answer is shown in exam {1} to the person who asked. It does not become the report and is not sent to {0}.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof labels> {}
}

export const reportBytes = 32768;
const criticalBytes = 128;

/** Whether a text signed for this exam is an answer to a question, and not a report. */
export function isOpinion(exam: Card | Exam, kind: string) {
  return (
    !!exam.parent &&
    exam.purpose !== 'replacement' &&
    !['countersign', 'region', 'preliminary', 'confirmation'].includes(kind)
  );
}

function destination(exam: Card | Exam, kind: string) {
  if (kind === 'countersign') {
    const result: string = (exam as Exam).countersign?.kind ?? 'final';
    return tr(`goes_${result}`, placeName(exam.establishment));
  }
  const child = isOpinion(exam, kind) ? 'opinion' : 'replacement';
  const labelKey = exam.parent && kind === 'final' ? child : kind;
  return tr(`goes_${labelKey}`, placeName(exam.establishment), exam.parent || '');
}

/** With these codes, no centre can read a text back. */
const outageCodes = ['unreachable', 'no_leader', 'timeout', 'stopping', 'disk_stalled'];

type Decoding = {decoded?: Decoded; error?: string; isUnavailable?: boolean};

/** The board's read-back of a text, asked again when `basis` changes. */
function useDecoded(props: ReadBackProps, basis: string): Decoding {
  const {exam, text, kind, templates} = props;
  const question = useMemo(
    () => ({text, kind: kind === 'region' ? 'final' : kind, templates}),
    [exam.exam, basis, text],
  );
  const [reply, setReply] = useState<Decoding & {question?: object}>({});
  useEffect(() => {
    let timer = 0;
    let isWanted = true;
    const ask = () =>
      call(`exams/${exam.exam}/read-back`, question).then(
        (decoded) => isWanted && setReply({question, decoded}),
        (error) => {
          if (!isWanted) return;
          const isUnavailable = outageCodes.includes(error.code);
          setReply({question, error: error.message || tr('unreachable'), isUnavailable});
          if (error.code !== 'bad_value') timer = window.setTimeout(ask, 1000);
        },
      );
    ask();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [question]);
  return reply.question === question ? reply : {};
}

/** Unread messages, phoned results and other readers' texts, which the new text must not ignore. */
function AlreadyReported({exam}: {exam: Exam}) {
  const sent = exam.signed_at
    ? []
    : (exam.regions ?? exam.reports.filter(({kind}) => kind === 'preliminary'));
  const late = exam.reports.filter(({kind, settled}) => kind === 'late' && !settled);
  const texts = [...sent, ...late].filter(({author}) => author !== exam.reader);
  return (
    <dl>
      {unreadFor('reader', exam.messages ?? []).map((one) => (
        <Line key={one.message} label={tr('back_unread', one.from)}>
          <span className="warn">{one.text}</span>
        </Line>
      ))}
      <NoteLines notes={exam.notes} event="ResultTold" label={tr('exam_phoned')} />
      {texts.map((one, index) => (
        <Line key={index} label={tr('back_text_of', one.author)}>
          <span className="warn">{one.text}</span>
        </Line>
      ))}
    </dl>
  );
}

/** Its conclusion stays in view, unless that is so long that it would hide the rest. */
function TextToSign({text}: {text: string}) {
  const ending = /(?:^|\n)( *conclusions?\b(?![^]{500})(?:.*\n){0,7}.*)$/i.exec(text)?.[1] ?? '';
  return (
    <pre className="report">
      {breakable(text.slice(0, text.length - ending.length))}
      {ending && <span className="conclusion">{breakable(ending)}</span>}
    </pre>
  );
}

/** The command's fields that the read-back decides. */
export type Confirmed = Pick<ReportText, 'revision' | 'confirmed' | 'queued'> & {
  critical: string;
  seen?: number;
};

interface ReadBackProps {
  exam: Card | Exam;
  link: Link;
  /** final, late, preliminary, region, countersign, addendum, correction or confirmation */
  kind: string;
  /** as typed; it does not change while the dialog is open */
  text: string;
  /** of the request, when the text was begun */
  revision?: number;
  /** keeps the critical mark beside the text */
  draft?: Draft;
  /** the mark of the text from which this one was begun */
  critical?: string;
  /** from which the text may have been begun */
  templates?: string[];
  /** another tab wrote something else */
  hasOtherVersion?: boolean;
  /** the reader has not reloaded the viewer since the images changed */
  hasImageChange?: boolean;
  /** a signed text, which is adopted or confirmed as it is */
  isSigned?: boolean;
  onSend: (confirmed: Confirmed, dropsCritical: boolean) => Promise<unknown>;
  onClose: () => void;
}

export function ReadBack(props: ReadBackProps) {
  const {link, text, draft} = props;
  const [details, again] = useExam(link, props.exam.exam);
  const exam = details || props.exam;
  const unread = unreadFor('reader', details?.messages ?? []).pop()?.message;
  const answers = (exam as Exam).opinions?.filter((one) => one.unread_by).length || 0;
  const isScanning = exam.flags.includes('in_progress');
  const [sideRefusals, setSideRefusals] = useState(0);
  const basis = [exam.side, exam.modality, exam.revision, isScanning, unread, answers, sideRefusals].join();
  const {decoded, error, isUnavailable} = useDecoded(props, basis);
  // The room sends such a text without its read-back, and opens a task if it contradicts the side.
  const isQueued = !!isUnavailable && !props.isSigned;
  // A correction, or a text that is sent again, keeps its critical mark until the author changes it.
  const isSupervised = details?.opinions?.some((one) => one.purpose === 'supervision');
  const stored = details?.reports.filter((one) => (one.held || isSupervised) && one.text === text).pop();
  const mark = stored?.critical ?? props.critical ?? decoded?.critical ?? '';
  const [choice, setChoice] = useState(draft?.content?.critical ?? {});
  const {isOn: isCritical = !!mark, code = mark} = choice;
  const choose = (change: typeof choice) => {
    const critical = {...choice, ...change};
    setChoice(critical);
    if (draft?.content) draft.replace({...draft.content, critical});
  };
  const phone = useCallbackPhone(exam);
  const viewed = useOtherViewed(exam.exam).all;
  const [confirmed, setConfirmed] = useState<string[]>([]);
  useEffect(() => setConfirmed([]), [basis, exam.procedure]);
  const [state, run] = useAction();
  // Signing can end the assignment before the answer comes, which does not make the text late.
  const sentKind = useRef(props.kind);
  if (!state.isBusy) sentKind.current = props.kind;
  const kind = sentKind.current;

  const isChanged = (exam.flags || []).includes('unacked_change');
  // Another person's acknowledgement does not show that the author has seen the change.
  const [begun = Infinity] = useState(props.revision ?? props.exam.revision);
  const isUnseen = (exam.revision ?? 0) > Math.max(begun, ackedRevisions.get(exam.exam) ?? 0);
  const warnings: string[] = [
    ...(decoded?.warnings ?? []).filter((one) => one !== 'critical_lost' || !isCritical),
    ...(isQueued ? ['not_checked'] : []),
    ...(props.hasImageChange ? ['images_changed'] : []),
    ...((isUnseen || (isChanged && details)) && !needsAck(details) ? ['changed'] : []),
    ...(viewed && !props.isSigned ? ['other_viewer'] : []),
    ...(props.hasOtherVersion ? ['other_version'] : []),
  ];
  const isReady =
    (!!decoded || isQueued) &&
    !(isChanged && (!details || needsAck(details))) &&
    warnings.every((one) => confirmed.includes(one)) &&
    !(isCritical && excessBytes(code, criticalBytes));
  const toggle = (warning: string) =>
    setConfirmed((all) => (all.includes(warning) ? all.filter((one) => one !== warning) : [...all, warning]));
  const labelOf = (warning: string) => {
    if (warning === 'other_viewer') return `${tr('viewer_other', viewed)} ${tr('viewer_checked')}`;
    const question = decoded?.questions?.[warning];
    if (!question) return tr(`confirm_${warning}`);
    return tr('back_confirm', question.charAt(0).toUpperCase() + breakable(question.slice(1)));
  };
  const send = () => {
    if (!isReady || state.isBusy) return;
    if (unread && link.role === 'reader') {
      // The signature does not wait for this. If it fails, the message only stays unread.
      command('read_messages', 'reader', {exam: exam.exam, through: unread}).catch(() => undefined);
    }
    const fields = {
      critical: isCritical ? code.trim() || criticalCode : '',
      revision: exam.revision,
      seen: decoded?.seen,
      confirmed: decoded?.confirmed,
      queued: isQueued || undefined,
    };
    const askAgain = (refusal: Refused) => {
      if (refusal.body?.why === 'side_unconfirmed') setSideRefusals((count) => count + 1);
      again();
      throw refusal;
    };
    run(() => props.onSend(fields, warnings.includes('critical_lost')).catch(askAgain));
  };
  const sendLabel = tr(
    kind === 'preliminary' || kind === 'countersign' || kind === 'confirmation' ? `${kind}_now` : 'sign_now',
  );
  useKeys([{key: submitKey, label: sendLabel, run: send}]);
  // Beside the button, and not under a text that may be longer than the screen.
  const checks = (
    <div className="checks">
      {!props.isSigned && (
        <Check label={tr('is_critical')} isOn={isCritical} onChange={() => choose({isOn: !isCritical})} />
      )}
      {isCritical && (
        <Field
          label={tr('critical_code')}
          value={code}
          onChange={(typed: string) => choose({code: typed})}
          maxBytes={criticalBytes}
        />
      )}
      {isCritical && phone && (
        <span>
          {tr('back_phone')} <PhoneLink phone={phone} />
        </span>
      )}
      {warnings.map((one) => (
        <Check
          key={one}
          label={labelOf(one)}
          isOn={confirmed.includes(one)}
          onChange={() => toggle(one)}
          confirm={one}
        />
      ))}
      {state.text && <Trouble text={state.text} />}
    </div>
  );
  const actions = (
    <>
      {checks}
      <Button
        label={sendLabel}
        hint={submitKey}
        kind="main"
        disabled={!isReady || state.isBusy}
        onClick={send}
      />
    </>
  );
  const goesPreliminary =
    kind !== 'preliminary' && !isOpinion(exam, kind) && !!preliminaryWarning(link.state, exam);
  // An opinion is read on the board, as it was typed.
  const shown = decoded && !isOpinion(exam, kind) ? decoded.text : text;
  return (
    <Dialog
      title={tr('back_title')}
      exam={exam.exam}
      region="read-back"
      isWide
      onClose={props.onClose}
      actions={actions}>
      <PatientBanner exam={exam}>
        <Flags exam={exam} />
      </PatientBanner>
      <AckChange exam={details} link={link} onDone={again} />
      {isUnseen && !isChanged && <Changes order={exam.order} />}
      {details && !props.isSigned && <AlreadyReported exam={details} />}
      {goesPreliminary && <PreliminaryWarning exam={exam} link={link} />}
      {!(goesPreliminary && kind === 'final') && (
        <p className={['late', 'correction', 'countersign', 'confirmation'].includes(kind) ? 'warn' : ''}>
          {destination(exam, kind)}
        </p>
      )}
      {details?.countersign && isOpinion(exam, kind) && <p className="warn">{tr('back_approves_nothing')}</p>}
      {isCritical && isOpinion(exam, kind) && <p className="warn">{tr('back_critical_answer')}</p>}
      {shown !== text && <p className="warn">{tr('back_altered')}</p>}
      <div tabIndex={0} data-first={true}>
        {decoded || isQueued ? <TextToSign text={shown} /> : error ? <Trouble text={error} /> : tr('loading')}
      </div>
    </Dialog>
  );
}

export type Snapshot = {
  kind: string;
  text: string;
  report: string;
  critical?: string;
  countersigns?: number;
  revision?: number;
  draft?: Draft;
  hasOtherVersion: boolean;
  forget: () => void;
};

/**
 * Fixes what is read back and signed: the draft itself may still change, from another tab.
 * @param draft with content
 * @returns forget() deletes the draft unless it has changed since
 */
export function snapshotOf({source}: DraftHandle<string>, kind: string, text: string): Snapshot {
  const {report, others, seen} = source.content || {};
  const forget = () => {
    if (source.content?.report === report) source.clear();
  };
  return {
    kind,
    text,
    report: report || '',
    revision: seen,
    draft: source,
    hasOtherVersion: !!others?.length,
    forget,
  };
}

/** Deletes a draft that the exam already has as a version: the reply to its signature was lost. */
export function useForgetSigned({source}: DraftHandle<string>, exam: Exam | null) {
  const id = source.content?.report;
  const isSigned = !!exam && exam.reports.some((one) => one.report === id && one.version > 0);
  useEffect(() => {
    if (isSigned) source.clear();
  }, [isSigned, source]);
}
