// The login page, with enrolment and reset, and the lock screen.

import './account.css';

import {useEffect, useState, type ReactNode} from 'react';

import {useAlarmTitles} from '../common/alarms';
import {useKeys} from '../common/keys';
import {keyFingerprint} from '../common/key_fingerprint';
import {switchLanguage, tr, type LabelKey} from '../common/labels';
import {call} from '../common/link';
import type {Json} from '../common/types';
import {Button, Field, Trouble, useAction} from '../design/controls';
import {OtherBoardLinks} from '../shell/moved';
import {Form, loginCall, useNewPassword, usePassword} from './forms';
import {SecondFactor, type Pending} from './second_factor';

export interface Step {
  /** also the key of its title */
  page: 'login' | 'enrol' | 'reset' | 'second_factor';
  pending?: Pending;
  /** the reply that has the administrator's command */
  unconfirmed?: Json;
  problem?: string;
}

interface NamedFormProps {
  nameField: ReactNode;
  name: string;
  onStep: (step: Step) => void;
}

function PasswordForm({nameField, name, onIn, onStep}: NamedFormProps & {onIn: () => void}) {
  const [field, password] = usePassword(tr('password'));
  const [post, setPost] = useState(localStorage.getItem('vigie.post') || '');
  const send = () => {
    localStorage.setItem('vigie.post', post);
    return loginCall('login', {name, password, post}).then(onIn, (error) => {
      if (error.code === 'second_factor') return onStep({page: 'second_factor', pending: error.body});
      onStep({page: 'login', unconfirmed: error.body.command && error.body});
      throw error;
    });
  };
  return (
    <Form label={tr('enter')} onSubmit={send}>
      {nameField}
      {field}
      <Field label={tr('post')} value={post} onChange={setPost} hint={tr('post_how')} />
    </Form>
  );
}

function NewAccountForm({nameField, name, path, onStep}: NamedFormProps & {path: 'enrol' | 'reset'}) {
  const [fields, typed] = useNewPassword(tr(path === 'reset' ? 'password_new' : 'password'));
  const send = async () =>
    onStep({page: 'login', unconfirmed: await loginCall(path, {name, password: typed()})});
  return (
    <Form label={tr(path)} onSubmit={send}>
      <p>{tr(`${path}_how`)}</p>
      {nameField}
      {fields}
    </Form>
  );
}

function AdminCommand({reply}: {reply: Json}) {
  return (
    <div role="status">
      <p>{tr('confirm_key')}</p>
      <code className="admin-command">{reply.command}</code>
      <p>
        {tr('key_fingerprint')} <b>{keyFingerprint(reply.public)}</b>
      </p>
      {reply.replicated === false && <p className="soft">{tr('account_local')}</p>}
    </div>
  );
}

/** @param props pending: the password was accepted before this page was loaded */
export function LogIn({onIn, pending, problem}: {onIn: () => void; pending?: Pending; problem?: string}) {
  const [step, setStep] = useState<Step>({page: pending ? 'second_factor' : 'login', pending, problem});
  const [name, setName] = useState('');
  useEffect(() => {
    if (problem) setStep((before) => ({...before, problem}));
  }, [problem]);
  useKeys([], true);
  const {page} = step;
  const nameField = (
    <Field
      label={tr('name')}
      hint={page === 'login' ? '' : tr('name_how')}
      value={name}
      onChange={setName}
      isFirst
      isWanted
      autoComplete="username"
    />
  );
  const form = () => {
    if (page === 'login')
      return <PasswordForm nameField={nameField} name={name} onIn={onIn} onStep={setStep} />;
    if (!step.pending)
      return (
        <NewAccountForm
          nameField={nameField}
          name={name}
          path={page === 'reset' ? page : 'enrol'}
          onStep={setStep}
        />
      );
    return (
      <SecondFactor
        pending={step.pending}
        onIn={onIn}
        onTry={() => setStep({page, pending: step.pending})}
        onExpired={() => setStep({page: 'login', problem: tr('login_expired')})}
      />
    );
  };
  // The login is already complete while its new recovery codes are shown.
  const leaveFor = async (next: Step['page']) => {
    if (step.pending) await loginCall('logout', {}).catch(() => {});
    setStep({page: next});
  };
  const linkTo = (next: Step['page'], key: LabelKey) => (
    <Button key={key} kind="quiet" label={tr(key)} onClick={() => leaveFor(next)} />
  );
  const otherLanguage = () => {
    switchLanguage();
    setStep({...step});
  };
  return (
    <main className="card-dialog">
      <p className="brand">
        <img src="vigie.svg" alt="" />
        Vigie
      </p>
      <div className="panel">
        <h1>{tr(page)}</h1>
        <Trouble text={step.problem || ''} />
        {step.unconfirmed && <AdminCommand reply={step.unconfirmed} />}
        {form()}
      </div>
      <div className="login-links">
        {page === 'login'
          ? [linkTo('enrol', 'first_time'), linkTo('reset', 'forgotten')]
          : [linkTo('login', 'back')]}
        <Button kind="quiet" label={tr('language')} onClick={otherLanguage} />
      </div>
      <OtherBoardLinks />
    </main>
  );
}

/** The page of an invitation link. Once the account exists, the ordinary login takes over. */
export function Invited({invitation, name, onDone}: {invitation: string; name: string; onDone: () => void}) {
  const [fields, typed] = useNewPassword(tr('password'));
  const send = async () => {
    const account = {name, password: typed()};
    await loginCall('enrol', {...account, invitation});
    // Another person may be logged in here, whose screen must not follow a failed login.
    await loginCall('logout', {});
    await loginCall('login', account).then(onDone, onDone);
  };
  return (
    <main className="card-dialog panel">
      <h1>{tr('enrol')}</h1>
      <p>{tr('invited_how', name)}</p>
      <Form label={tr('enrol')} onSubmit={send} actions={<Button label={tr('back')} onClick={onDone} />}>
        <input hidden readOnly autoComplete="username" value={name} />
        {fields}
      </Form>
    </main>
  );
}

interface LockedProps {
  name: string;
  onOpen: () => void;
  onLeave: () => Promise<void>;
}

export function Locked({name, onOpen, onLeave}: LockedProps) {
  const [field, password] = usePassword(tr('password'), {isFirst: true});
  const [state, run] = useAction();
  useKeys([], true);
  const alarms = useAlarmTitles();
  const onSubmit = () => call('unlock', {password}).then(onOpen);
  const actions = <Button label={tr('log_out')} onClick={() => run(onLeave)} />;
  return (
    <main className="card-dialog panel">
      <h1>{[tr('locked'), name].filter(Boolean).join(' · ')}</h1>
      <p className="warn" role="status">
        {alarms.join(' · ')}
      </p>
      <p>{tr('locked_how')}</p>
      <Form label={tr('unlock')} onSubmit={onSubmit} actions={actions}>
        {field}
      </Form>
      <Trouble text={state.text} />
    </main>
  );
}
