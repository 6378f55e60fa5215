import { expect, it } from 'vitest';
import { callbackOptions } from './callback-options.js';
import { INBOX_CASES } from './inbox-cases.js';
import { OUTBOX_CASES } from './outbox-cases.js';
import { TRANSPORT_CASES } from './transport-cases.js';

/** Callbacks that are not properties of an options type. */
const DECORATED = ['EmitsEvent.map', 'guard', 'handler', 'listener'];

it('every callback option has a test case for its async context', () => {
  const covered = new Set([...OUTBOX_CASES, ...TRANSPORT_CASES, ...INBOX_CASES].flatMap(({ callbacks }) => callbacks));
  expect([...covered].sort()).toEqual([...callbackOptions(), ...DECORATED].sort());
});
