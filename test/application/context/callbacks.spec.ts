import { describe, expect, it } from 'vitest';
import { callbackOptions } from './callback-options.js';
import { ContextProbe } from './context-probe.js';
import { INBOX_CASES } from './inbox-cases.js';
import { OUTBOX_CASES } from './outbox-cases.js';
import { TRANSPORT_CASES } from './transport-cases.js';

const CASES = [...OUTBOX_CASES, ...TRANSPORT_CASES, ...INBOX_CASES];
/** Callbacks that are not properties of an options type. */
const DECORATED = ['EmitsEvent.map', 'guard', 'handler', 'listener'];

it('every callback option has a test case for its async context', () => {
  const covered = new Set(CASES.flatMap(({ callbacks }) => callbacks));
  expect([...covered].sort()).toEqual([...callbackOptions(), ...DECORATED].sort());
});

describe('with concurrent tenants, a callback sees the async context of its own caller, or none', () => {
  for (const { title, callbacks, mayLack, run } of CASES) {
    it.skipIf(mayLack)(title, async () => {
      const probe = new ContextProbe();
      await run(probe);
      expect([...probe.violations]).toEqual([]);
      expect([...probe.called].sort()).toEqual([...callbacks].sort());
    });
  }
});
