import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../support/eventually.js';
import { startOutboxApp, step } from '../../../support/outbox-app.js';
import { startOutboxQueue } from '../../../support/outbox-queue.js';

/** Aggregates with a blocking dead letter and two deliveries that wait behind it. */
async function blockAggregates(count: number) {
  const memory = new MemoryTransport({ respond: () => ({ kind: 'dead', error: 'rejected' }) });
  const queue = await startOutboxQueue({ memory });
  onTestFinished(() => queue.close());
  const aggregates = Array.from({ length: count }, (_, index) => `a${index}`);
  for (const number of [1, 2, 3]) {
    await queue.emit(...aggregates.map((id) => step(id, number)));
    await queue.dispatcher.drain();
  }
  expect(await queue.database.query('select from outbox_delivery where is_waiting')).toHaveLength(2 * count);
  const withoutTriggers = (sql: string) =>
    queue.database.query(`begin; set local session_replication_role = replica; ${sql}; commit`);
  return { queue, withoutTriggers };
}

it.each([
  ['discarded', 'delete from outbox_delivery where status = 1', 2],
  ['skipped', 'update outbox_delivery set holds_key = false where status = 1', 2],
  ['redriven', 'update outbox_delivery set status = 0, is_waiting = true, has_waiters = false where status = 1', 3],
])('an aggregate is unblocked after its dead letter was %s with triggers disabled', async (_, sql, delivered) => {
  const { queue, withoutTriggers } = await blockAggregates(1);
  await withoutTriggers(sql);
  const app = await startOutboxApp({ database: queue.database });
  onTestFinished(() => app.close());
  await app.dispatcher.drain();
  await app.dispatcher.drain();
  expect(app.memory.received.map(({ envelope }) => envelope.sequence)).toEqual([1n, 2n, 3n].slice(-delivered));
});

it('polling unblocks only the 10 of 1,000 blocked aggregates whose dead letters were deleted with triggers disabled', async () => {
  const { queue, withoutTriggers } = await blockAggregates(1000);
  await withoutTriggers('delete from outbox_delivery where status = 1 and id % 100 = 0');
  const dispatcher = { schedule: 'loop', pollIntervalMs: 20 };
  const app = await startOutboxApp({ database: queue.database, outbox: { dispatcher } });
  onTestFinished(() => app.close());
  await eventually(async () => expect(await queue.deliveries()).toHaveLength(3 * 990), { timeoutMs: 25_000 });
  expect(app.memory.received).toHaveLength(20);
});
