import { describe, expect, it, onTestFinished } from 'vitest';
import { DispatcherPool } from '../../../../libs/outbox/src/core/database/dispatcher-pool.js';
import { PostgresScheduledStore } from '../../../../libs/outbox/src/core/scheduled/scheduled-events.js';
import { eventually } from '../../../support/eventually.js';
import { step } from '../../../support/outbox-app.js';
import { tableNames } from '../../../support/outbox-queue.js';
import { changed, type OpenTransaction, type OrderApp, startOrderApp } from './order-app.js';

const steps = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index);
const LOCK_FIRST = 'select from outbox_event_scheduled order by place limit 1 for update';
const LOCK_COUNTERS = 'select from outbox_aggregate for update';

async function startWithDue(events: readonly object[], lock: string) {
  const app = await startOrderApp();
  await app.outbox.transaction(() => app.outbox.emit(events, { delayMs: 60_000 }));
  await app.database.query('update outbox_event_scheduled set due_at = now()');
  const open = await app.begin();
  await open.runner.query(lock);
  return { app, open };
}

async function isWaitingForLock(app: OrderApp): Promise<void> {
  const waiting = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
  await expect.poll(() => app.database.query(waiting)).toHaveLength(1);
}

/** Runs one pass, ends the lock, and moves what the pass has skipped. A drain's next pass would compete for those rows. */
async function promoteSkipped(app: OrderApp, open: OpenTransaction) {
  const pool = new DispatcherPool(app.dataSource, { size: 1, preparesStatements: true, onIdleError: () => undefined });
  const store = new PostgresScheduledStore(pool, tableNames, { destinations: [], lastsMs: 0 });
  onTestFinished(() => store.close().then(() => pool.close()));
  const { skipped } = await store.promote();
  await open.commit();
  return Promise.all(skipped.map((busy) => store.promoteAggregate(busy, 1000, new AbortController().signal)));
}

const batchesOf = async (app: OrderApp) =>
  (await app.database.query('select distinct xmin::text from outbox_event')).length;

describe('scheduled events without the option "ordered"', () => {
  it('take their place when they are due, and have no counter', async () => {
    const app = await startOrderApp();
    const later = steps(2, 500).map((number) => changed('a', number));
    await app.outbox.transaction(() => app.outbox.emit(later, { delayMs: 60_000 }));
    await app.emit(changed('a', 1));
    await app.database.query('update outbox_event_scheduled set due_at = now()');
    app.answers.push({ kind: 'delivered' }, { kind: 'retry', error: 'busy' });
    expect(await app.delivered()).toEqual([1]);
    await app.makeDue();
    expect(await app.delivered()).toEqual(steps(1, 500));
    expect(await app.database.query('select from outbox_aggregate')).toEqual([]);
  });

  it.each([
    ['is being canceled', changed('a', 1), LOCK_FIRST],
    ['waits for its counter', step('a', 1), LOCK_COUNTERS],
  ])('stay behind a due event that %s, and hold back no other aggregate', async (_, first, lock) => {
    const followers = steps(2, 500).map((number) => changed('a', number));
    const { app, open } = await startWithDue([first, ...followers, changed('b', 0)], lock);
    expect(await app.delivered()).toEqual([0]);
    await open.commit();
    await eventually(async () => expect(await app.delivered()).toEqual(steps(0, 500)));
  });

  it('do not shrink the batches of other aggregates while they are held', async () => {
    const events = steps(1, 300).map((number) => changed(number <= 200 ? 'a' : 'b', number));
    const { app } = await startWithDue(events, LOCK_FIRST);
    expect(await app.delivered()).toEqual(steps(201, 300));
    expect(await batchesOf(app)).toBe(1);
  });

  it('are moved together with the numbered ones when the wait for their counter ends', async () => {
    const events = steps(1, 9).map((number) => (number % 2 ? step : changed)('a', number));
    const { app, open } = await startWithDue(events, LOCK_COUNTERS);
    expect(await promoteSkipped(app, open)).toMatchObject([{ promoted: 9 }]);
    expect(await app.delivered()).toEqual(steps(1, 9));
    expect(await batchesOf(app)).toBe(1);
  });

  it("are not searched beyond the last batch while their aggregate's counter is locked for them", async () => {
    const others = steps(1, 200).map((number) => changed('b', number));
    const { app, open } = await startWithDue([step('a', 1), ...others, changed('a', 2)], LOCK_COUNTERS);
    expect(await promoteSkipped(app, open)).toMatchObject([{ promoted: 1 }]);
  });

  it('end their batch instead of looking past every held aggregate', async () => {
    const held = steps(1, 5).flatMap((id) => steps(0, 200).map((number) => changed(`held ${id}`, number)));
    const lockFirsts = "select from outbox_event_scheduled where payload ->> 'step' = '0' for update";
    const { app } = await startWithDue([step('a', 1), ...held, changed('b', 2)], lockFirsts);
    expect(await app.delivered()).toEqual([1, 2]);
    expect(await batchesOf(app)).toBe(2);
  });

  it("are moved by a drain that has to wait for another process's batch", async () => {
    const lockOfMover = `select pg_advisory_xact_lock(hashtextextended('"public"."outbox_event_scheduled"', 0))`;
    const { app, open } = await startWithDue([changed('a', 1)], lockOfMover);
    const delivered = app.delivered();
    await isWaitingForLock(app);
    await open.commit();
    expect(await delivered).toEqual([1]);
  });
});
