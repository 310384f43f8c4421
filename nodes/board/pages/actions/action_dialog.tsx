// The button and the dialog of an action on an exam, for all screens. The board supplies the fields, the choices
// and the wording. A screen only decides where the buttons are, and which keys they have.

import {useRef, useState, type ComponentProps, type ReactNode} from 'react';

import type {Action, ActionField, ActionName} from '../common/api_types';
import {addTexts, hasText, tr} from '../common/labels';
import {command, type Link, type Refused} from '../common/link';
import {patientName} from '../common/patient';
import {useDirectory, useExam, usePolling} from '../common/queries';
import type {CommandName} from '../common/routes';
import type {Directory, Exam, Json, Row} from '../common/types';
import {Button, Check, Trouble, useAction} from '../design/controls';
import {ExamLine, PhonedResults, ReportTexts} from '../exam/brief';
import {reportsInForce} from '../exam/reports_in_force';
import {Checklist, checklistOf, checksFor, type Corrections} from '../exam/checklist';
import {patientLine} from '../exam/facts';
import {NewTexts} from '../exam/history';
import {ChangedValues, IdentityWarnings} from '../exam/order';
import {OutdatedTexts} from '../exam/outdated_texts';
import {seenResults} from '../waits/causes';
import {InstructionCall, ResultCall, resultCallOf} from '../waits/instructions';
import {
  actionLabel,
  actionOf,
  commandFields,
  commandOf,
  draftOf,
  fieldLabel,
  leftOpen,
  type ScreenName,
  type Values,
} from './actions';
import {FormDialog, type FormField, type Option} from './form_dialog';
import {NoInjection} from './no_injection';
import {arrangeProtocols, isDoubtful, Mismatch, RiskList, risksOf} from './protocols';

const texts = addTexts({
  form_new_result: [
    'LE RÉSULTAT A CHANGÉ pendant l’appel. J’ai aussi dit ce nouveau texte.',
    'THE RESULT HAS CHANGED during the call. I have also given this new text.',
  ],
  form_newer_result: [
    'L’appel est noté, mais UN AUTRE RÉSULTAT vient d’arriver. Dites-le aussi.',
    'The call is recorded, but ANOTHER RESULT has just arrived. Give that one too.',
  ],
  form_newer_item: [
    'C’est noté, mais UN AUTRE ÉLÉMENT reste à voir. Rouvrez l’examen.',
    'That is recorded, but ANOTHER ITEM is still open. Open the exam again.',
  ],
  form_any_reader: ['le mieux placé', 'best available reader'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** A list row, or an exam with its details. */
export type Target = Row & Partial<Exam>;

/** The screen on which an action is taken. */
export interface ActionHost {
  screen: ScreenName;
  link: Link;
  /** Opens a dialog, or with null closes it. The dialog stays when an event removes its button. */
  open: (render: (() => ReactNode) | null) => void;
  /** In place of command(). */
  send?: (command: CommandName, fields: Record<string, unknown>) => Promise<unknown>;
  onDone: (name: ActionName, values: Values) => void;
}

interface ActionProps {
  host: ActionHost;
  exam: Target;
  action: Action;
  /** In place of the board's, for one use of a general action. */
  wording?: {title: string; text: string};
}

/** Resolves to what was done: the room turns the cancellation of an exam that has started into a request. */
async function perform({host, exam, action}: ActionProps, values: Values): Promise<ActionName> {
  const fields = commandFields(action, exam.exam, values);
  try {
    const answer = await (host.send?.(commandOf(action), fields) ??
      command(commandOf(action), host.link.role, fields));
    const rest = leftOpen(answer as Json | undefined);
    if (rest) throw new Error(rest);
    return action.name === 'ask_cancel' ? 'cancel' : action.name;
  } catch (error) {
    if (action.command !== 'cancel' || (error as Refused).body?.why !== 'cancel_asked') throw error;
    return 'ask_cancel';
  }
}

const settlesResults = ({name}: Action) => name === 'tell_result' || name === 'ack_critical';
const effectKey = ({host, action}: ActionProps) => `effect_${host.screen}_${action.name}`;

/** Comes first, so that an early Enter chooses nothing. */
const noChoice: Option = ['', '–'];

/** Options that each have an effect, which are a hospital's urgencies, are shown with it. */
function choiceOf({key, options = []}: ActionField, effect: string): Partial<FormField> {
  if (options.every((one) => hasText(`${effect}_${one}`))) {
    const mildestFirst = [...options].sort().reverse();
    return {
      options: mildestFirst.map((one) => [one, tr(`${effect}_${one}`)]),
      value: mildestFirst[0],
      hasButtons: true,
    };
  }
  const named = options.map((one): Option => [
    one,
    (key === 'urgency' ? one.toUpperCase() + ' ' : '') + tr(`${key}_${one}`),
  ]);
  return key === 'purpose' ? {options: named, value: options[0]} : {options: [noChoice, ...named]};
}

/** A caller who reads out the report need not type it again. */
function summaryOf({key}: ActionField, {host, exam, action}: ActionProps) {
  if (action.name !== 'tell_result' || key !== 'text' || host.screen === 'reader') return undefined;
  if (exam.critical_result?.settled === false) return exam.critical_result.finding;
  const subject = resultCallOf(exam)?.say?.[0]?.kind;
  return subject && tr(`instruction_${subject}`);
}

function inputOf(field: ActionField, props: ActionProps, directory: Directory | null): Partial<FormField> {
  // Only the details have the readers, and the instructions that new ones replace.
  const {options = [], value} =
    actionOf(props.exam, props.action.name)?.fields.find((one) => one.key === field.key) ?? field;
  switch (field.kind) {
    case 'choice':
      return choiceOf(field, effectKey(props));
    case 'reader':
      return {options: [['', tr('form_any_reader')], ...options.map((one): Option => [one, one])]};
    case 'protocol': {
      const {suggested, others} = arrangeProtocols(directory?.protocols ?? [], props.exam);
      return {options: [noChoice, ...[...suggested, ...others].map((one): Option => [one.code, one.name])]};
    }
    case 'number':
      return {type: 'number'};
    default:
      return {
        value: value ?? summaryOf(field, props),
        maxBytes: field.max_bytes,
        isLong: field.kind === 'long_text',
        rows: 2,
        Shortcut: field.key === 'instructions' ? NoInjection : undefined,
      };
  }
}

/** The risks of a chosen protocol, or another region, must be confirmed, and again if they change. */
function useRiskReview(details: Exam | null, directory: Directory | null) {
  const [confirmed, setConfirmed] = useState('');
  return (values: Values) => {
    const protocol = directory?.protocols.find((one) => one.code === values.protocol);
    if (!protocol) return {content: null, isPassed: true};
    const risks = risksOf(protocol, [details]);
    const isElsewhere = !!details?.protocols && isDoubtful(protocol, details);
    const shown = JSON.stringify(risks);
    const content = (risks.items.length > 0 || isElsewhere) && (
      <>
        <RiskList risks={risks} />
        {isElsewhere && <Mismatch protocol={protocol} request={details} />}
        <Check
          label={tr('risks_seen')}
          isOn={confirmed === shown}
          onChange={(isOn) => setConfirmed(isOn ? shown : '')}
        />
      </>
    );
    return {content, isPassed: !!details && (!content || confirmed === shown)};
  };
}

/** A call covers the results on screen, so one that arrives during the call must be confirmed. */
function useResultReview(details: Exam | null, action: Action) {
  const newest = details && (details.result_index ?? 0);
  const first = useRef(newest);
  first.current ??= newest;
  const [confirmed, setConfirmed] = useState<number | null>(null);
  if (!settlesResults(action) || newest === first.current) return {content: null, isPassed: true};
  const content = (
    <>
      {details && !resultCallOf(details) && <ReportTexts reports={reportsInForce(details).slice(-1)} />}
      <Check
        label={tr('form_new_result')}
        confirm="new_result"
        isOn={confirmed === newest}
        onChange={(isOn) => setConfirmed(isOn ? newest : null)}
      />
    </>
  );
  return {content, isPassed: confirmed === newest};
}

function ActionDialog(props: ActionProps) {
  const {host, exam, action} = props;
  const directory = useDirectory();
  const [details, again] = useExam(host.link, exam.exam);
  // Not every role gets an event for a new text or instruction.
  usePolling(() => (settlesResults(action) || action.name === 'record_call') && again(), 2000);
  const newResult = useResultReview(details, action);
  const reviewRisks = useRiskReview(details, directory);
  const [corrections, setCorrections] = useState<Corrections>({});
  const checks = (values: Values) => checksFor(details, values.protocol, corrections);
  const review = (values: Values) => {
    const {content, isPassed} = reviewRisks(values);
    const checklist = (
      <Checklist
        exam={details}
        checks={checks(values)}
        onCorrect={(one) => setCorrections({...corrections, ...one})}
      />
    );
    return {
      content: (
        <>
          {checklist}
          {content}
          {newResult.content}
        </>
      ),
      isPassed: isPassed && newResult.isPassed && (!!details || action.name !== 'confirm_report'),
    };
  };
  const newest = details ?? exam;
  const label = props.wording?.title ?? actionLabel(host.screen, action.name);
  const effect = effectKey(props);
  const patient = patientName(newest.sealed) || exam.exam;
  const fields = action.fields.map((field) => ({
    key: field.key,
    label: fieldLabel(host.screen, action.name, field.key),
    isOptional: field.optional,
    when: field.when,
    ...inputOf(field, {...props, exam: newest}, directory),
  }));
  const confirm = async (values: Values) => {
    const shown = settlesResults(action) && seenResults(newest);
    const fixed = {...action.fixed, ...shown, checklist: checklistOf(checks(values))};
    const done = await perform({...props, action: {...action, fixed}}, values);
    host.open(null);
    host.onDone(done, values);
  };
  return (
    <FormDialog
      title={`${label} · ${exam.exam}`}
      exam={exam.exam}
      {...draftOf(host.screen, action.name)}
      patient={patientLine(newest)}
      text={
        props.wording?.text ??
        (hasText(effect) && tr(effect, patient, newest.reader, exam.asked_urgency.toUpperCase()))
      }
      fields={fields}
      review={review}
      confirm={label}
      kind={action.dangerous ? 'danger' : 'main'}
      onConfirm={confirm}
      onClose={() => host.open(null)}>
      {/* An acknowledgement shows the values that it sends. */}
      <ExamLine exam={['ack_change', 'confirm_report'].includes(action.name) ? exam : newest} />
      {details && <ChangedValues exam={details} />}
      {details && action.name === 'same_patient' && <IdentityWarnings exam={details} />}
      {details && action.name === 'confirm_report' && <OutdatedTexts exam={details} />}
      {details && <NewTexts exam={details} />}
      {details && action.name === 'take_over' && <PhonedResults exam={details} />}
      {action.name === 'provide_info' && <p className="callout calm">{newest.open_question}</p>}
      {action.name === 'record_call' && <InstructionCall row={exam} newest={newest} />}
      {settlesResults(action) && <ResultCall exam={newest} />}
    </FormDialog>
  );
}

export function openAction(host: ActionHost, exam: Target, action: Action) {
  host.open(() => <ActionDialog host={host} exam={exam} action={action} />);
}

type Appearance = Pick<ComponentProps<typeof Button>, 'kind' | 'icon' | 'isSmall'> & {label?: string};

/** An action with nothing to ask or to explain is sent at once. */
export function ActionButton({host, exam, action, wording, ...appearance}: ActionProps & Appearance) {
  const [state, run] = useAction();
  const props = {host, exam, action, wording};
  const start = () =>
    action.fields.length > 0 || hasText(effectKey(props)) || settlesResults(action)
      ? host.open(() => <ActionDialog {...props} />)
      : run(async () => host.onDone(await perform(props, {}), {}));
  return (
    <>
      <Button
        label={wording?.title ?? actionLabel(host.screen, action.name)}
        {...appearance}
        disabled={state.isBusy}
        onClick={start}
      />
      {state.text && <Trouble text={state.text} />}
    </>
  );
}
