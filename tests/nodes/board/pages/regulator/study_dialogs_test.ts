// @vitest-environment jsdom

import assert from 'node:assert/strict';

import {fireEvent, render} from '@testing-library/react';
import {test} from 'vitest';

import type {Study} from 'pages/common/api_types';

import {pass, Workstation} from '../support/workstation';

// jsdom lacks these.
Object.assign(HTMLDialogElement.prototype, {showModal() {}, close() {}});
Element.prototype.scrollIntoView = () => {};

const studyOf = (uid: string) => ({study: uid, patients: []}) as unknown as Study;

/** Opens the dialog for study 1.2.3 and exam A, and types a reason. */
async function openDialog(action: 'reject' | 'unlink') {
  const desk = new Workstation();
  desk.home.replies['exams/A'] = {exam: 'A'};
  const page = await desk.open({roles: ['regulator']});
  await import('pages/regulator/labels');
  const {openDecision} = await import('pages/regulator/study_dialogs');
  const ignore = () => {};
  openDecision(
    {
      link: page.session,
      openDialog: (dialog) => render(dialog?.()),
      closeDialog: ignore,
      openRecord: ignore,
      showClaimed: ignore,
      confirm: ignore,
    },
    {action, study: studyOf('1.2.3'), hospital: 'arles', exam: 'A'},
  );
  await pass(100);
  fireEvent.change(document.querySelector('input')!, {target: {value: 'Autre patient'}});
  return {
    async linkMeanwhile(uid: string) {
      desk.home.replies['exams/A'] = {exam: 'A', linked_studies: [studyOf(uid)]};
      const message = {op: 'events', events: [{kind: 'StudyLinked', exam: 'A'}]};
      desk.home.sockets.forEach((socket) => socket.deliver(message));
      await pass(1500);
    },
    /** Returns the actions that the board has received. */
    async confirm() {
      fireEvent.submit(document.querySelector('form')!);
      await pass(100);
      return desk.home.requestsTo('commands/settle_study').map(({body}) => body.action);
    },
  };
}

test('an offer cannot be rejected once its study is linked to the exam', async () => {
  const dialog = await openDialog('reject');
  const button = document.querySelector<HTMLButtonElement>('[type=submit][form]')!;
  assert.equal(button.disabled, false);
  await dialog.linkMeanwhile('1.2.3');
  assert.equal(button.disabled, true);
  assert.match(document.body.textContent, /have just been linked to this exam/);
  assert.deepEqual(await dialog.confirm(), []);
});

test.for([
  {action: 'reject', linked: '1.2.4'},
  {action: 'unlink', linked: '1.2.3'},
] as const)('$action of study 1.2.3 is sent while the exam has $linked', async ({action, linked}) => {
  const dialog = await openDialog(action);
  await dialog.linkMeanwhile(linked);
  assert.deepEqual(await dialog.confirm(), ['unlink']);
});
