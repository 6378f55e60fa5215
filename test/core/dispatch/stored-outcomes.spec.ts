import type { PublishOutcome } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { BareDispatcher } from '../../support/bare-dispatcher.js';
import { type OutboxQueue, startOutboxQueue } from '../../support/outbox-queue.js';

const OUTCOMES: PublishOutcome[] = [
  { kind: 'delivered' },
  { kind: 'retry', error: 'failed' },
  { kind: 'dead', error: 'rejected' },
];
const ONE_OF_EACH = { delivered: 1, retried: 1, dead: 1 };

let queue: OutboxQueue;
beforeEach(async () => {
  queue = await startOutboxQueue();
});
afterEach(() => queue.close());

/** Dispatches the events in one batch, with the outcomes in turn. `firstWrite` replaces the write of those outcomes. */
async function dispatch(ids: readonly string[], firstWrite?: (write: () => Promise<unknown>) => Promise<void>) {
  const store = queue.openStore();
  const finalizeMany = store.finalizeMany.bind(store);
  vi.spyOn(store, 'finalizeMany').mockImplementationOnce(async (...args) => {
    await firstWrite?.(() => finalizeMany(...args));
    return finalizeMany(...args);
  });
  const reported: string[] = [];
  const record = ({ eventId }: { eventId?: string }) => void reported.push(eventId ?? '');
  const dispatcher = new BareDispatcher({
    store,
    hooks: { onDelivered: record, onFailed: record, onDeadLettered: record },
    backoff: () => 3_600_000,
    transport: {
      capabilities: { batch: true, keepsOrderPerKey: false, deduplicates: false },
      publish: async (batch) => batch.map(({ envelope }) => OUTCOMES[ids.indexOf(envelope.id) % 3] ?? { kind: 'held' }),
    },
  });
  const summary = await dispatcher.dispatchOnce();
  const deadLines = dispatcher.logger.lines.filter((line) => line.startsWith('error dead letter'));
  return { summary, reported: reported.toSorted(), deadLines };
}

async function takeOver(ids: readonly string[]): Promise<void> {
  await queue.database.query(
    "update outbox_delivery set lease_until = now() - interval '1 second' where event_id = any ($1)",
    [ids],
  );
  const other = new BareDispatcher({ store: queue.openStore(), transport: new MemoryTransport(), owner: 'other' });
  expect(await other.drain()).toMatchObject({ delivered: ids.length });
}

it('a dispatcher reports no outcome of events that another has delivered', async () => {
  const ids = await queue.emitUnordered(3);
  expect(await dispatch(ids, () => takeOver(ids))).toMatchObject({
    summary: { retried: 0, dead: 0, leaseLost: 3 },
    reported: [],
    deadLines: [],
  });
});

it('a dispatcher that has lost part of a claim reports the rest', async () => {
  const ids = await queue.emitUnordered(6);
  expect(await dispatch(ids, () => takeOver(ids.slice(3)))).toMatchObject({
    summary: { retried: 1, dead: 1, leaseLost: 3 },
    reported: ids.slice(0, 3).toSorted(),
    deadLines: [expect.stringContaining(ids[2] ?? 'none')],
  });
});

it('a repeated write reports no dead letter for an event that another dispatcher has delivered', async () => {
  const ids = await queue.emitUnordered(3);
  const stall = async () => {
    await takeOver(ids.slice(2));
    throw new Error('connection lost');
  };
  expect(await dispatch(ids, stall)).toMatchObject({
    summary: { ...ONE_OF_EACH, dead: 0, leaseLost: 1 },
    reported: ids.slice(0, 2).toSorted(),
    deadLines: [],
  });
});

it('outcomes are reported once if their write commits and its response is lost', async () => {
  const ids = await queue.emitUnordered(3);
  const loseResponse = async (write: () => Promise<unknown>) => {
    await write();
    throw new Error('connection lost');
  };
  expect(await dispatch(ids, loseResponse)).toMatchObject({
    summary: { ...ONE_OF_EACH, leaseLost: 0 },
    reported: ids.toSorted(),
    deadLines: [expect.any(String)],
  });
});

it('an outcome that the database rejects is not reported', async () => {
  const ids = await queue.emitUnordered(3);
  await queue.database.query('alter table outbox_delivery add check (status <> 1)');
  expect(await dispatch(ids)).toMatchObject({
    summary: { ...ONE_OF_EACH, dead: 0, leaseLost: 0 },
    reported: ids.slice(0, 2).toSorted(),
    deadLines: [],
  });
});
