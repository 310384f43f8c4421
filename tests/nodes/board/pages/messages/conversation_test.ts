import assert from 'node:assert/strict';

import {test} from 'vitest';

import {addresseesFor, defaultAddressee, unreadFor} from 'pages/messages/conversation';

const roles = ['requester', 'technologist', 'regulator', 'assistant', 'reader', 'duty_head'];
const message = (role, to, unread = true) => ({role, to, unread});

test('the default addressee is always one that the role is offered', () => {
  for (const role of roles)
    for (const sender of roles)
      for (const to of addresseesFor(sender))
        for (const hasReader of [false, true])
          assert.ok(addresseesFor(role).includes(defaultAddressee(role, [message(sender, to)], hasReader)));
});

test('an answer goes to the last sender who wrote to this role', () => {
  const thread = [message('assistant', 'requester'), message('reader', 'technologist')];
  assert.equal(defaultAddressee('requester', thread, true), 'regulator');
  assert.equal(defaultAddressee('technologist', thread, false), 'reader');
});

test('a hospital first writes to the role that has the exam', () => {
  assert.equal(defaultAddressee('requester', [], false), 'regulator');
  assert.equal(defaultAddressee('requester', [], true), 'reader');
});

test("an assistant reads the regulator's messages", () => {
  const thread = [
    message('reader', 'regulator'),
    message('reader', 'regulator', false),
    message('reader', 'requester'),
  ];
  assert.deepEqual(unreadFor('assistant', thread), [thread[0]]);
});
