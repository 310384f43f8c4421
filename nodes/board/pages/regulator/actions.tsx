// The buttons and forms of the regulator's actions on an exam.

import {useState, type FormEvent, type ReactNode} from 'react';

import {hasText, tr} from '../common/labels';
import {command} from '../common/link';
import {useDirectory, useExam} from '../common/queries';
import type {Directory} from '../common/types';
import {Button, Dialog, excessBytes, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft} from '../drafts/drafts';
import {ChangedValues, ExamLine} from '../exam/brief';
import {
  actionsOn,
  commandFields,
  isComplete,
  shownFields,
  type Action,
  type Target,
  type Values,
} from './action_list';
import {reasonBytes} from './claimed_dialogs';
import type {Screen} from './context';
import {urgencies} from './keys';
import {MergeButton} from './merge';
import {regions} from './phone_form';
import {arrangeProtocols, instructionsBytes} from './protocols';
import {RiskList} from './risk_list';
import {exchangesOf, risksOf} from './risks';

type Option = [value: string, text: string];

const readerRoleBit = 32;
const answerBytes = 1024;
const skills = ['neuro', 'chest', 'body', 'msk', 'paediatric', 'general'];
const purposes = ['opinion', 'recourse', 'region', 'second_opinion'];
/** Comes first, so that an early Enter chooses nothing. */
const none: Option = ['', '–'];

const named = (codes: string[], prefix: string) => codes.map((one): Option => [one, tr(prefix + one)]);

/** The choices of a field; nothing if it is typed. */
function optionsOf(field: string, directory: Directory | null, exam: Target): Option[] | undefined {
  switch (field) {
    case 'urgency':
      return urgencies.map((one) => [one, `${one.toUpperCase()} ${tr('urgency_' + one)}`]);
    case 'purpose':
      return named(purposes, 'purpose_');
    case 'skill':
      return [none, ...named(skills, 'skill_')];
    case 'region':
      return [none, ...named(regions, 'region_')];
    case 'protocol': {
      const {suggested, others} = arrangeProtocols(directory?.protocols ?? [], exam);
      return [none, ...[...suggested, ...others].map((one): Option => [one.code, one.name])];
    }
    case 'reader': {
      const readers = directory?.people.filter((one) => one.roles & readerRoleBit) ?? [];
      return [['', tr('reg_any_reader')], ...readers.map((one): Option => [one.name, one.name])];
    }
    default:
      return undefined;
  }
}

interface ActionDialogProps {
  screen: Screen;
  action: Action;
  exam: Target;
  onDone: () => void;
}

function ActionDialog({screen, action, exam, onDone}: ActionDialogProps) {
  const directory = useDirectory();
  const [details] = useExam(screen.link, exam.exam);
  // Only typed fields go into the draft: a saved choice may no longer be offered.
  const draft = useDraft<Values>(exam.exam, 'act_' + action.name, {});
  const [chosen, setChosen] = useState<Values>({urgency: exam.urgency, purpose: purposes[0]});
  const [confirmedRisks, setConfirmedRisks] = useState('');
  const [state, run] = useAction();
  // New instructions replace the old ones, so the form starts from those.
  const values: Values = {instructions: details?.instructions ?? '', ...draft.value, ...chosen};
  const fields = shownFields(action, values);
  const bytesOf = (field: string) =>
    field === 'instructions' ? instructionsBytes : action.name === 'provide_info' ? answerBytes : reasonBytes;

  const protocol = directory?.protocols.find((one) => one.code === chosen.protocol);
  const risks = protocol && details ? risksOf(protocol, [details.sealed], exchangesOf(details)) : [];
  const risksKey = JSON.stringify([chosen.protocol, risks]);
  const isSafe = !protocol || (!!details && (risks.length === 0 || confirmedRisks === risksKey));
  const isTooLong = fields.some((field) => excessBytes(values[field] ?? '', bytesOf(field)));
  const isReady = isSafe && isComplete(action, values) && !isTooLong && !state.isBusy;
  const send = () =>
    isReady &&
    run(async () => {
      await command(action.command, screen.link.role, commandFields(action, exam, values));
      draft.clear();
      onDone();
    });
  const submit = (event: FormEvent) => {
    event.preventDefault();
    send();
  };
  const explanation = `reg_act_${action.name}_how`;
  const label = tr('reg_act_' + action.name);
  return (
    <Dialog
      title={`${label} · ${exam.exam}`}
      exam={exam.exam}
      onClose={screen.closeDialog}
      actions={<Button label={label} kind={action.kind ?? 'main'} disabled={!isReady} onClick={send} />}>
      {/* An acknowledgement shows the values that it sends. */}
      <ExamLine exam={action.name === 'ack_change' ? exam : (details ?? exam)} />
      {hasText(explanation) && <p className="soft">{tr(explanation)}</p>}
      {details && <ChangedValues exam={details} />}
      <form onSubmit={submit}>
        {fields.map((field, i) => {
          const options = optionsOf(field, directory, details ?? exam);
          const set = options ? setChosen : draft.set;
          return (
            <Field
              key={field}
              label={tr(hasText('reg_field_' + field) ? 'reg_field_' + field : 'reg_' + field)}
              value={values[field] ?? ''}
              onChange={(value) => set((before: Values) => ({...before, [field]: value}))}
              options={options}
              type={field === 'images' ? 'number' : undefined}
              isLong={field === 'instructions'}
              rows={2}
              maxBytes={bytesOf(field)}
              isFirst={i === 0}
            />
          );
        })}
        <button type="submit" hidden />
      </form>
      {protocol && <RiskList protocol={protocol} risks={risks} />}
      {risks.length > 0 && (
        <label className="check">
          <input
            type="checkbox"
            checked={confirmedRisks === risksKey}
            onChange={(event) => setConfirmedRisks(event.target.checked ? risksKey : '')}
          />
          {tr('reg_risks_seen')}
        </label>
      )}
      <DraftStatus draft={draft} />
      <Trouble text={state.text} />
    </Dialog>
  );
}

interface ExamActionsProps {
  screen: Screen;
  exam: Target;
  /** The names of the actions to offer; all if absent. */
  only?: string[];
  isSmall?: boolean;
  onDone: (action: string) => void;
  /** More buttons, after the common ones. */
  children?: ReactNode;
}

const buttonsMax = 4;

export function ExamActions({screen, exam, only, isSmall, onDone, children}: ExamActionsProps) {
  const [state, run] = useAction();
  const [isExpanded, setIsExpanded] = useState(false);
  const all = actionsOn(exam).filter((one) => !only || only.includes(one.name));
  const isFolded = !only && !isExpanded && all.length > buttonsMax;
  const begin = (action: Action) => {
    const finish = () => {
      screen.confirm(tr('reg_action_done', exam.exam, tr('reg_act_' + action.name)));
      onDone(action.name);
    };
    if (action.fields.length === 0 && !hasText(`reg_act_${action.name}_how`)) {
      run(() => command(action.command, screen.link.role, commandFields(action, exam, {})).then(finish));
      return;
    }
    const closeAndFinish = () => {
      screen.closeDialog();
      finish();
    };
    screen.openDialog(() => (
      <ActionDialog screen={screen} action={action} exam={exam} onDone={closeAndFinish} />
    ));
  };
  const buttonOf = (action: Action) => (
    <Button
      key={action.name}
      label={tr('reg_act_' + action.name)}
      kind={action.kind === 'main' && !only ? 'main' : 'plain'}
      isSmall={isSmall}
      disabled={state.isBusy}
      onClick={() => begin(action)}
    />
  );
  return (
    <>
      {all.filter((one) => one.isCommon).map(buttonOf)}
      {children}
      {!only && exam.allows.includes('link_order') && (
        <MergeButton screen={screen} exam={exam} onDone={() => onDone('merge')} />
      )}
      {isFolded ? (
        <Button label={tr('reg_more_actions')} kind="quiet" icon="down" onClick={() => setIsExpanded(true)} />
      ) : (
        all.filter((one) => !one.isCommon).map(buttonOf)
      )}
      {state.text && <Trouble text={state.text} />}
    </>
  );
}
