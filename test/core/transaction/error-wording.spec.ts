import { expect, it } from 'vitest';
import * as errors from '../../../libs/outbox/src/core/transaction/transaction-errors.js';

it.each([
  ['unfinished work', errors.unfinishedWorkError(), 'a nested transaction or other work was still open'],
  ['lost work', errors.lostWorkError(undefined), 'a nested transaction whose failure you catch'],
  ['an aborted statement', errors.abortedError(undefined), 'all statements of a managed transaction'],
  ['a partial write', errors.partialWriteError(undefined), 'the managed or nested transaction that ran it'],
  ['an overlap', errors.overlapError(), 'a nested transaction made no progress'],
  ['a replaced setting', errors.replacedSettingError('app.tenant'), "The statement's own transaction cannot commit"],
  ['a second connection', errors.secondConnectionError(1000), 'after the transaction has ended'],
])('the error about %s names the transaction as the manual does', (_, { message }, phrase) => {
  expect(message).toContain(phrase);
  expect(message).not.toMatch(/\bcalls?\b/i);
});
