import { describe, expect, it } from 'vitest';
import { ContextProbe } from './context-probe.js';
import { INBOX_CASES } from './inbox-cases.js';
import { OUTBOX_CASES } from './outbox-cases.js';
import { TRANSPORT_CASES } from './transport-cases.js';

const CASES = [...OUTBOX_CASES, ...TRANSPORT_CASES, ...INBOX_CASES];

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
