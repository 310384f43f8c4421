import assert from 'node:assert/strict';

import {test} from 'vitest';

import {answered, commandFields, draftValues} from 'pages/actions/actions';

test('a screen can answer a field, but only with a choice that the board offers', () => {
  const action = {
    fields: [{key: 'purpose', options: ['opinion']}, {key: 'reader', options: ['Anne']}, {key: 'question'}],
  };
  assert.deepEqual(answered(action, {purpose: 'opinion', reader: ''}), {
    fixed: {purpose: 'opinion'},
    fields: [{key: 'question'}],
  });
  assert.equal(answered(action, {purpose: 'second_opinion'}), undefined);
});

test('a command keeps a fixed value that is false, and leaves out an empty field', () => {
  const fields = commandFields({fixed: {on: false}}, 'A', {reason: 'r', instructions: ''});
  assert.deepEqual(fields, {exam: 'A', on: false, reason: 'r'});
});

test('the day service in a draft of an earlier release is restored until it is edited', () => {
  assert.equal(draftValues({day: 'scanner de jour'}, 'reason').reason, 'scanner de jour');
  assert.equal(draftValues({day: 'scanner de jour', reason: ''}, 'reason').reason, '');
});
