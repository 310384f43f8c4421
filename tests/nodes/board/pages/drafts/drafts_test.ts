// @vitest-environment jsdom

import assert from 'node:assert/strict';

import {act, renderHook} from '@testing-library/react';
import {test} from 'vitest';

import type {Me} from 'pages/common/types';
import {versionsOf} from 'pages/drafts/draft_versions';

import type {FakeBoard} from '../support/fake_board';
import {pass, singleBoard, Workstation} from '../support/workstation';

/** Loads the page, with the report of exam A in its editor. */
async function openEditor(desk: Workstation, me?: Partial<Me>) {
  const page = await desk.open(me);
  const {result, rerender, unmount} = renderHook((exam) => page.useDraft<string>(exam, 'report', ''), {
    initialProps: 'A',
  });
  await pass(100);
  return {
    page,
    show: rerender,
    close: unmount,
    draft: () => result.current.source,
    text: () => result.current.value,
    type: (more: string) => act(() => result.current.set((before) => before + more)),
    clear: () => act(() => void result.current.clear()),
  };
}

const textsAt = (board: FakeBoard, exam = 'A') => versionsOf(board.draft(exam) ?? null).map(({text}) => text);
const asksBeforeLeaving = () => !dispatchEvent(new Event('beforeunload', {cancelable: true}));

test('a text is saved within half a second, even while the user types on', async () => {
  const desk = new Workstation();
  const editor = await openEditor(desk);
  for (const word of ['Pas ', 'de ', 'saignement', '.']) {
    editor.type(word);
    await pass(100);
  }
  assert.match(textsAt(desk.home)[0]!, /^Pas de /);
  await pass(500);
  assert.deepEqual(textsAt(desk.home), ['Pas de saignement.']);
});

test('a text stays with its exam when the editor shows the next one', async () => {
  const desk = new Workstation();
  const editor = await openEditor(desk);
  editor.type('Genou gauche.');
  editor.show('B');
  assert.equal(editor.text(), '');
  editor.type('Épaule droite.');
  await pass(1000);
  assert.deepEqual(
    [textsAt(desk.home, 'A'), textsAt(desk.home, 'B')],
    [['Genou gauche.'], ['Épaule droite.']],
  );
});

test('each edit gets a new report id, so that the room never takes it for a repeat', async () => {
  const editor = await openEditor(new Workstation());
  editor.type('Pas de fracture.');
  const first = editor.draft().content?.report;
  await pass(1000);
  assert.equal(editor.draft().content?.report, first);
  editor.type(' Épanchement.');
  assert.notEqual(editor.draft().content?.report, first);
});

test('a text that cannot be saved says so, and is saved later although its editor has closed', async () => {
  const desk = new Workstation();
  const editor = await openEditor(desk, singleBoard);
  desk.home.kill();
  editor.type('Pneumothorax.');
  await pass(1000);
  assert.deepEqual([editor.draft().isSaved(), editor.draft().error?.code], [false, 'unreachable']);
  editor.close();
  await pass(60_000);
  desk.home.state = 'serving';
  await pass(2500);
  assert.deepEqual([textsAt(desk.home), editor.draft().error], [['Pneumothorax.'], null]);
});

test("a save whose reply is lost does not come back as another tab's text", async () => {
  const desk = new Workstation();
  const editor = await openEditor(desk);
  desk.home.fail('drafts/A', 'reply');
  editor.type('Côté droit.');
  await pass(1000);
  act(() => editor.draft().edit('Côté gauche.'));
  await pass(5000);
  assert.deepEqual(textsAt(desk.home), ['Côté gauche.']);
});

test('two tabs keep both texts, and sending one leaves the other', async () => {
  const desk = new Workstation();
  const editor = await openEditor(desk);
  editor.type('Début.');
  await pass(1000);
  desk.home.storeDraft('A', {text: 'Début. Fracture du rocher.', branch: 'other', edit: 1});
  editor.type(' Pneumencéphalie.');
  await pass(1000);
  assert.equal(editor.text(), 'Début. Pneumencéphalie.');
  assert.deepEqual(textsAt(desk.home), ['Début. Pneumencéphalie.', 'Début. Fracture du rocher.']);
  editor.clear();
  await pass(1000);
  assert.deepEqual(textsAt(desk.home), ['Début. Fracture du rocher.']);
});

test('typing before the stored draft has loaded overwrites nothing', async () => {
  const desk = new Workstation();
  desk.home.storeDraft('A', {text: 'Texte d’hier.'});
  desk.home.fail('drafts/A', 'request');
  const editor = await openEditor(desk, singleBoard);
  editor.type('Nouveau.');
  await pass(5000);
  assert.deepEqual(textsAt(desk.home), ['Nouveau.', 'Texte d’hier.']);
});

test("a tab that gets the focus shows another tab's newer text", async () => {
  const desk = new Workstation();
  const editor = await openEditor(desk, singleBoard);
  editor.type('Début.');
  await pass(1000);
  desk.home.storeDraft('A', {text: 'Début. Suite.'});
  dispatchEvent(new Event('focus'));
  await pass(100);
  assert.equal(editor.text(), 'Début. Suite.');
});

test('an unsaved text survives a crash, encrypted, and returns only to its author', async () => {
  const desk = new Workstation();
  const editor = await openEditor(desk, singleBoard);
  desk.home.kill();
  editor.type('Dissection aortique.');
  await pass(100);
  const copies = () => Object.keys(localStorage).filter((name) => name.startsWith('vigie.unsaved'));
  assert.equal(copies().length, 1);
  const stored = localStorage.getItem(copies()[0])!;
  assert.match(stored, /^([0-9a-f]{2})+$/);
  assert.doesNotMatch(Buffer.from(stored, 'hex').toString(), /Dissection/);
  desk.home.state = 'serving';

  const colleague = await openEditor(desk, {...singleBoard, person: '102', draft_key: '02'.repeat(32)});
  await pass(1000);
  assert.deepEqual([colleague.text(), textsAt(desk.home)], ['', []]);

  const author = await openEditor(desk, singleBoard);
  await pass(1000);
  assert.deepEqual([author.text(), textsAt(desk.home)], ['Dissection aortique.', ['Dissection aortique.']]);
  assert.deepEqual(copies(), []);
});

test.for([
  {browser: 'has a copy', key: '01'.repeat(32), asks: false},
  {browser: 'has no copy', key: undefined, asks: true},
])('leaving with an unsaved text asks first: $asks if the browser $browser', async ({key, asks}) => {
  const desk = new Workstation();
  const editor = await openEditor(desk, {...singleBoard, draft_key: key});
  desk.home.kill();
  editor.type('Embolie.');
  await pass(100);
  assert.equal(asksBeforeLeaving(), asks);
});

test('a move takes along the text being typed, and the drafts that no screen shows', async () => {
  const desk = new Workstation();
  desk.home.storeDraft('OLD', {text: 'Texte fermé.', report: '1'});
  const editor = await openEditor(desk);
  editor.type('Avant');
  await pass(1000);
  desk.home.kill();
  editor.type(' et après.');
  await pass(3000);
  assert.deepEqual([textsAt(desk.lyon), textsAt(desk.lyon, 'OLD')], [['Avant et après.'], ['Texte fermé.']]);
});

test('a saved text survives a reload between the failure of its board and the move', async () => {
  const desk = new Workstation();
  const first = await openEditor(desk);
  first.type('Ischémie sylvienne.');
  await pass(1000);
  desk.home.kill();
  const editor = await openEditor(desk);
  await pass(5000);
  assert.deepEqual([editor.text(), textsAt(desk.lyon)], ['Ischémie sylvienne.', ['Ischémie sylvienne.']]);
});

test('a text that was corrected at another board returns alone', async () => {
  const desk = new Workstation();
  const editor = await openEditor(desk);
  editor.type('Côté droit.');
  await pass(1000);
  desk.home.kill();
  await pass(3000);
  act(() => editor.draft().edit('Côté gauche.'));
  desk.home.state = 'serving';
  await pass(90_000);
  assert.deepEqual([editor.page.site(), editor.text()], ['marseille', 'Côté gauche.']);
  assert.deepEqual([textsAt(desk.home), textsAt(desk.lyon)], [['Côté gauche.'], []]);
});

test('a text that was signed at another board never returns as a draft', async () => {
  const desk = new Workstation();
  const first = await openEditor(desk);
  first.type('Examen normal.');
  await pass(1000);
  desk.home.kill();
  await pass(3000);
  first.clear();
  await pass(1000);
  sessionStorage.clear();
  desk.home.state = 'serving';
  assert.deepEqual(textsAt(desk.home), ['Examen normal.']);
  const editor = await openEditor(desk);
  await pass(20_000);
  assert.deepEqual([editor.text(), textsAt(desk.home), textsAt(desk.lyon)], ['', [], []]);
});

test('the next workstation collects a text that was left at another board', async () => {
  const desk = new Workstation();
  const first = await openEditor(desk);
  desk.home.kill();
  await pass(3000);
  first.type('Écrit à Lyon.');
  await pass(1000);
  sessionStorage.clear();
  localStorage.clear();
  desk.home.state = 'serving';
  const editor = await openEditor(desk);
  await pass(1000);
  assert.deepEqual([editor.text(), textsAt(desk.home)], ['Écrit à Lyon.', ['Écrit à Lyon.']]);
});

test('discarding a draft is refused if it has changed since it was shown', async () => {
  const desk = new Workstation();
  desk.home.storeDraft('B', {text: 'Vu.'});
  const page = await desk.open();
  desk.home.storeDraft('B', {text: 'Vu. Ajouté depuis.'});
  await assert.rejects(page.discardDraft('B', 'report', 1), {code: 'stale'});
  assert.deepEqual(textsAt(desk.home, 'B'), ['Vu. Ajouté depuis.']);
});
