// The regulator's other actions on an exam, each with its form. Only those that the board lists in
// `allows` are offered.

import {useState} from 'react';

import {hasText, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory, useExam} from '../common/queries';
import type {Directory, Exam, Json, Row} from '../common/types';
import {Button, Dialog, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft} from '../drafts/drafts';
import {ChangedValues, ExamLine} from '../exam/brief';
import {Join} from './join';
import {choose} from './protocols';
import {exchangeOf, Risks, risksOf} from './safety';

/** Opens a dialog; null closes the top one. */
export type OpenDialog = (draw: (() => any) | null) => void;

/** name: of its words; make: what else the command says */
export type Act = {
  name: string;
  command: string;
  fields: string[];
  kind?: 'danger' | 'main';
  make?: (exam: Exam) => Json;
  fits?: (exam: Exam) => boolean;
};

const reader = 32; // in a person’s roles
const unread = ['PROTOCOLLED', 'ACQUIRING'];
const acts: Act[] = [
  {name: 'claim', command: 'claim', fields: [], kind: 'main'},
  {name: 'provide_info', command: 'provide_info', fields: ['text'], kind: 'main'},
  {name: 'set_urgency', command: 'set_urgency', fields: ['urgency', 'reason']},
  {name: 'revise_protocol', command: 'revise_protocol', fields: ['protocol', 'reason']},
  {
    name: 'ack_protocol',
    command: 'ack_protocol',
    fields: [],
    make: (exam) => ({version: exam.protocol_version}),
    fits: (exam) => exam.protocol_acked < exam.protocol_version,
  },
  {
    name: 'ack_change',
    command: 'ack_change',
    fields: [],
    make: ({modality, side, procedure}) => ({modality, side, procedure}),
  },
  {
    name: 'acquisition_started',
    command: 'acquisition_started',
    fields: [],
    fits: (exam) => exam.state === 'PROTOCOLLED' && !exam.flags.includes('unacked_change'),
  },
  {
    name: 'complete',
    command: 'acquisition_complete',
    fields: ['images'],
    fits: (exam) => unread.includes(exam.state),
  },
  {
    name: 'partial',
    command: 'acquisition_complete',
    fields: [],
    make: (exam) => ({
      partial: true,
      images: exam.images,
      studies: exam.studies,
      accessions: exam.accessions,
    }),
    fits: (exam) => unread.includes(exam.state) && exam.images > 0,
  },
  {name: 'hold', command: 'hold', fields: ['reason'], fits: (exam) => exam.state !== 'HELD'},
  {name: 'resume', command: 'resume', fields: []},
  {name: 'tell_result', command: 'tell_result', fields: ['to', 'text']},
  {name: 'ack_critical', command: 'ack_critical', fields: []},
  {name: 'ask_read', command: 'ask_read', fields: ['purpose', 'skill', 'region', 'reader', 'question']},
  {name: 'keep', command: 'hand_over', fields: ['reason'], make: () => ({kept: true})},
  {name: 'give', command: 'hand_over', fields: ['day'], kind: 'danger', make: () => ({kept: false})},
  {
    name: 'grant',
    command: 'answer_cancel',
    fields: ['reason'],
    kind: 'danger',
    make: () => ({granted: true}),
  },
  {name: 'maintain', command: 'answer_cancel', fields: ['reason'], make: () => ({granted: false})},
  {
    name: 'cancel',
    command: 'cancel',
    fields: ['reason'],
    kind: 'danger',
    fits: (exam) => exam.state !== 'CANCELLED',
  },
];

function possible(exam: Exam): Act[] {
  return acts.filter((one) => exam.allows.includes(one.command) && (!one.fits || one.fits(exam)));
}

function named(codes: string[], prefix: string): [string, string][] {
  return codes.map((one) => [one, tr(prefix + one)]);
}

/** What can be chosen for a field; nothing: it is typed. */
function optionsOf(field: string, directory: Directory | null, exam: Exam): [string, string][] | undefined {
  if (field === 'urgency') {
    return ['p0', 'p1', 'p2', 'p3'].map((one) => [one, `${one.toUpperCase()} ${tr('urgency_' + one)}`]);
  }
  if (field === 'purpose') {
    return named(['opinion', 'recourse', 'region', 'second_opinion'], 'purpose_');
  }
  if (field === 'skill') {
    return none.concat(named(skills, 'skill_'));
  }
  if (field === 'region') return none.concat(named(regions, 'region_'));
  if (field === 'protocol') return none.concat(protocolsFor(exam, directory));
  return field === 'reader' ? readersOf(directory) : undefined;
}

/** Nothing is chosen for whoever presses Enter too soon. */
const none: [string, string][] = [['', '–']];
const skills = ['neuro', 'chest', 'body', 'msk', 'paediatric', 'general'];

function protocolsFor(exam: Exam, directory: Directory | null): [string, string][] {
  const {fitting, others} = choose(directory ? directory.protocols : [], exam);
  return fitting.concat(others).map((one) => [one.code, `${one.code} · ${one.name}`]);
}

function readersOf(directory: Directory | null): [string, string][] {
  const people = (directory ? directory.people : []).filter((one) => (Number(one.roles) & reader) !== 0);
  const all = people.map((one) => [one.name, one.name] as [string, string]);
  return [['', tr('reg_whoever')], ...all];
}
export const regions = ['head', 'neck', 'chest', 'abdomen_pelvis', 'spine', 'limb', 'whole_body'];

/** Does the field matter for what was chosen so far? */
function isWanted(field: string, values: Json) {
  if (field === 'skill') return values.purpose === 'recourse';
  if (field === 'region') return values.purpose === 'region';
  return true;
}

function ActDialog({
  act,
  exam,
  link,
  onClose,
  onDone,
}: {
  act: Act;
  exam: Exam;
  link: Link;
  onClose: () => void;
  onDone: () => void;
}) {
  const directory = useDirectory();
  const [details] = useExam(link, exam.exam);
  const draft = useDraft(exam.exam, 'act_' + act.name, {} as Json);
  // Only typed fields go into the draft: a choice that was saved may no longer be offered.
  const [chosen, setChosen] = useState<Json>({});
  const values = Object.assign({}, draft.value, chosen);
  const set = (field: string, value: string) =>
    (optionsOf(field, directory, exam) ? setChosen : draft.set)((before: Json) =>
      Object.assign({}, before, {[field]: value}),
    );
  const protocol = directory && directory.protocols.find((one) => one.code === chosen.protocol);
  const risks = protocol && details ? risksOf(protocol, [details.sealed], exchangeOf(details)) : [];
  const riskKey = JSON.stringify([chosen.protocol, risks]);
  const [confirmed, setConfirmed] = useState('');
  const isSafe = !protocol || (!!details && (risks.length === 0 || confirmed === riskKey));
  const [state, run] = useAction();
  const fields = act.fields.filter(
    (field) => isWanted(field, values) || (field === 'region' && act.name !== 'ask_read'),
  );
  const valueOf = (field: string) => {
    const options = optionsOf(field, directory, exam);
    if (values[field] !== undefined || !options || !options.length) return values[field] || '';
    return field === 'urgency' ? exam.urgency : options[0][0];
  };
  const isReady = isSafe && fields.every((field) => field === 'reader' || String(valueOf(field)).trim());
  const send = () => {
    if (!isReady || state.isBusy) return;
    const said = Object.assign({exam: exam.exam}, act.make ? act.make(exam) : {});
    for (const field of fields) {
      const value = String(valueOf(field)).trim();
      if (value) said[field === 'day' ? 'reason' : field] = value;
    }
    run(() =>
      command(act.command, link.role, said).then(() => {
        draft.clear();
        onDone();
      }),
    );
  };
  const how = `reg_act_${act.name}_how`;
  const label = tr('reg_act_' + act.name);
  return (
    <Dialog
      title={`${label} · ${exam.exam}`}
      exam={exam.exam}
      onClose={onClose}
      actions={
        <Button label={label} kind={act.kind || 'main'} disabled={!isReady || state.isBusy} onClick={send} />
      }>
      {hasText(how) && <p>{tr(how)}</p>}
      <ExamLine exam={act.name === 'ack_change' ? exam : details || exam} />
      {details && <ChangedValues exam={details} />}
      <form
        onSubmit={(event: any) => {
          event.preventDefault();
          send();
        }}>
        {fields.map((field, i) => (
          <Field
            key={field}
            label={tr(hasText('reg_field_' + field) ? 'reg_field_' + field : 'reg_' + field)}
            value={valueOf(field)}
            onChange={(value: string) => set(field, value)}
            options={optionsOf(field, directory, details || exam)}
            type={field === 'images' ? 'number' : undefined}
            maxBytes={act.name === 'provide_info' ? undefined : 128}
            isFirst={i === 0}
          />
        ))}
        <button type="submit" hidden />
      </form>
      {protocol && <Risks protocol={protocol} risks={risks} />}
      {risks.length > 0 && (
        <label className="check">
          <input
            type="checkbox"
            checked={confirmed === riskKey}
            onChange={() => setConfirmed(confirmed === riskKey ? '' : riskKey)}
          />
          {tr('reg_risks_seen')}
        </label>
      )}
      <DraftStatus draft={draft} />
      <Trouble text={state.text} />
    </Dialog>
  );
}

/**
 * A button for each thing that may be done now.
 * @param props only: these acts; onDone: told which
 */
export function ExamActs({
  exam,
  link,
  open,
  only,
  onDone,
}: {
  exam: Row | Exam;
  link: Link;
  open: OpenDialog;
  only?: string[];
  onDone: (act: string) => void;
}) {
  const [state, run] = useAction();
  const all = possible(exam as Exam).filter((one) => !only || only.includes(one.name));
  const onClose = () => open(null);
  const done = (name: string) => () => {
    onClose();
    onDone(name);
  };
  const begin = (one: Act) => {
    const asks = one.fields.length > 0 || hasText(`reg_act_${one.name}_how`);
    if (asks)
      return open(() => (
        <ActDialog act={one} exam={exam as Exam} link={link} onClose={onClose} onDone={done(one.name)} />
      ));
    const fields = Object.assign({exam: exam.exam}, one.make ? one.make(exam as Exam) : {});
    run(() => command(one.command, link.role, fields).then(() => onDone(one.name)));
    return undefined;
  };
  return (
    <>
      {all.map((one) => (
        <Button
          key={one.name}
          label={tr('reg_act_' + one.name)}
          kind={one.kind === 'main' ? 'main' : 'plain'}
          disabled={state.isBusy}
          onClick={() => begin(one)}
        />
      ))}
      {!only && exam.allows.includes('link_order') && (
        <Button
          label={tr('reg_join')}
          onClick={() => open(() => <Join exam={exam} link={link} onClose={onClose} onDone={done('join')} />)}
        />
      )}
      {state.text && <Trouble text={state.text} />}
    </>
  );
}
