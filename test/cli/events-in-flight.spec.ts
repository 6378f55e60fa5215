import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { expect, it } from 'vitest';
import { note, startLate } from '../operations/backfill/late-destination.js';
import { gate } from '../support/gate.js';

/** Runs the commands while the given attempt of an event hangs. The earlier attempts have failed. */
async function duringAttempt(attempt: number, ...commands: string[][]) {
  const [called, finish] = [gate(), gate()];
  let calls = 0;
  const transport = new MemoryTransport({
    async respond() {
      if (++calls < attempt) return { kind: 'retry', error: 'no response' };
      called.open();
      await finish.opened;
      return { kind: 'delivered' };
    },
  });
  const late = { transport, publishTimeoutMs: 60_000, leaseMs: 120_000 };
  const app = await startLate({ outbox: { destinations: { memory: { transport: new MemoryTransport() }, late } } });
  await app.emitLive(note());
  const draining = (async () => {
    await app.dispatcher.drain();
    await makeRetriesDue(app.module);
    await app.dispatcher.drain();
  })();
  await called.opened;
  const results = await Promise.all(commands.map((args) => app.cli(...args))).finally(finish.open);
  await draining;
  return results;
}

it('failures counts a failed event that is being retried, and status has its error', async () => {
  const [text, json, other, status] = await duringAttempt(
    2,
    ['failures'],
    ['failures', '--json'],
    ['failures', '--endpoint', 'acme'],
    ['status'],
  );
  expect(text).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^Being retried now: 1 failed event\.\n.*outbox status/),
  });
  expect(JSON.parse(String(json?.out))).toEqual({
    groups: [],
    hasMore: false,
    ungrouped: { inFlight: 1, postponed: 0 },
  });
  expect(other?.out).toBe('No failures.\n');
  expect(status?.out).toContain('no response');
});

it('failures does not count the first attempt of an event', async () => {
  const [text, json] = await duringAttempt(1, ['failures'], ['failures', '--json']);
  expect([text?.out, JSON.parse(String(json?.out))]).toEqual(['No failures.\n', { groups: [], hasMore: false }]);
});

it("the last sentence of a retirement's preview names the event in flight", async () => {
  const [preview] = await duringAttempt(1, ['retire', 'late', '--dry-run']);
  expect(preview?.out).toMatch(
    /In all, late loses 0 events, but it is not finished: it still has 1 event in flight\.\n$/,
  );
  expect(preview?.code).toBe(0);
});
