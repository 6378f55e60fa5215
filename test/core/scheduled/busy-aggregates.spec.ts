import { setTimeout } from 'node:timers/promises';
import type { OutboxRootOptions } from 'nestjs-transactional-outbox';
import { advanceSchedule } from 'nestjs-transactional-outbox/testing';
import type { QueryRunner } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { closeWalApp, startWalApp } from '../../support/wal-app.js';
import { beginTransaction, hasLockWaiters } from './open-transactions.js';

const HOUR_MS = 3_600_000;
/** How long each writer works while it holds its aggregate. */
const WORK_MS = 200;

async function start(dispatcher?: OutboxRootOptions['dispatcher']): Promise<OutboxApp> {
  const app = await startOutboxApp({ outbox: { dispatcher } });
  onTestFinished(() => app.close());
  return app;
}

function schedule({ outbox }: OutboxApp, aggregates: readonly string[], delayMs = 0): Promise<string[]> {
  const events = aggregates.map((aggregate) => step(aggregate, 0));
  return outbox.transaction(() => outbox.emit(events, { delayMs, cancelKey: 'due' }));
}

async function hold(app: OutboxApp, ...aggregates: readonly string[]): Promise<QueryRunner> {
  const runner = await beginTransaction(app);
  const events = aggregates.map((aggregate) => step(aggregate, 1));
  await app.outbox.emit(runner.manager, events);
  return runner;
}

/** Keeps the aggregate locked until the test ends: each writer commits only when the next one is waiting for it. */
async function keepWriting(app: OutboxApp, aggregate: string): Promise<void> {
  const isBlocking = `select from pg_stat_activity
    where application_name not like '%:outbox' and $1 = any (pg_blocking_pids(pid))`;
  let isStopped = false;
  let commits = 0;
  const write = async (): Promise<void> => {
    while (!isStopped) {
      await app.dataSource.transaction(async (manager) => {
        await app.outbox.emit(manager, step(aggregate, 1));
        await setTimeout(WORK_MS);
        const [{ pid }] = await manager.query('select pg_backend_pid() as pid');
        await eventually(async () =>
          expect(isStopped || (await app.database.query(isBlocking, [pid])).length > 0).toBe(true),
        );
      });
      commits += 1;
    }
  };
  const writers = Promise.all([write(), write(), write(), write()]);
  onTestFinished(async () => {
    isStopped = true;
    await writers;
  });
  await eventually(() => expect(commits).toBeGreaterThan(3));
}

const deliveredIds = ({ memory }: OutboxApp) => memory.accepted.map(({ envelope }) => envelope.id);
/** Gives up before a wait for a contended aggregate would end by itself. */
const isDelivered = (app: OutboxApp, id?: string) =>
  eventually(() => expect(deliveredIds(app)).toContain(id), { timeoutMs: 15_000 });

describe('a due event of an aggregate that always has a writer', () => {
  it.each(['loop', '* * * * * *'])('is delivered in sequence under the schedule %s', async (cadence) => {
    const app = await start({ schedule: cadence });
    await keepWriting(app, 'busy');
    const [id] = await schedule(app, ['busy']);
    await isDelivered(app, id);
    const sequences = app.memory.accepted.map(({ envelope }) => Number(envelope.sequence));
    expect(sequences).toEqual(sequences.map((_, index) => index + 1));
  });

  it('is delivered with the relay wal', { timeout: 90_000 }, async () => {
    const app = await startWalApp({ outbox: { dispatcher: { schedule: 'loop' } } });
    onTestFinished(() => closeWalApp(app));
    await keepWriting(app, 'busy');
    const [id] = await schedule(app, ['busy']);
    await isDelivered(app, id);
  });

  it('is delivered while a long transaction holds many other aggregates with due events', async () => {
    const app = await start({ schedule: 'loop' });
    const held = Array.from({ length: 300 }, (_, index) => `held-${index}`);
    await schedule(app, held, HOUR_MS);
    await hold(app, ...held);
    await advanceSchedule(app.module, HOUR_MS);
    await keepWriting(app, 'busy');
    const [id] = await schedule(app, ['busy']);
    await isDelivered(app, id);
  });
});

describe('a dispatcher that waits for an aggregate', () => {
  it("gets the aggregate's lock before a later transaction, and delivers the due event in the same drain()", async () => {
    const app = await start();
    const [id] = await schedule(app, ['busy']);
    const holder = await hold(app, 'busy');
    const draining = app.dispatcher.drain();
    await hasLockWaiters(app, 1);
    const later = emitSteps(app, 'busy', 2);
    await holder.commitTransaction();
    await Promise.all([draining, later]);
    expect(deliveredIds(app)).toContain(id);
  });

  it('delivers events of other aggregates, and does not block cancel() in the transaction that holds the lock', async () => {
    const app = await start({ schedule: 'loop' });
    await emitSteps(app, 'busy', 0);
    const holder = await hold(app, 'busy');
    await schedule(app, ['busy']);
    await hasLockWaiters(app, 1);
    const [free] = await schedule(app, ['free']);
    await isDelivered(app, free);
    expect(await app.outbox.cancel(holder.manager, { key: 'due' })).toBe(true);
    await holder.commitTransaction();
  });

  it('can shut down while a transaction still locks the aggregate, and the event stays scheduled', async () => {
    const writer = await start({ enabled: false });
    const app = await startOutboxApp({ database: writer.database });
    const [id] = await schedule(writer, ['busy']);
    const first = await hold(writer, 'busy');
    await app.dispatcher.drain();
    await hasLockWaiters(writer, 0);
    const second = hold(writer, 'busy');
    await hasLockWaiters(writer, 1);
    await first.commitTransaction();
    await second;
    await app.dispatcher.dispatchOnce();
    await hasLockWaiters(writer, 1);
    await app.close();
    expect(await writer.database.query('select id from outbox_event_scheduled')).toEqual([{ id }]);
    // The server is still in the wait that the dispatcher has left.
    await hasLockWaiters(writer, 1);
  });
});

it('250 due events that wait for an uncommitted cancel() in their aggregate do not delay other aggregates', async () => {
  const app = await start();
  const [head = ''] = await schedule(app, Array(250).fill('long'));
  const [free] = await schedule(app, ['free']);
  await app.outbox.cancel((await beginTransaction(app)).manager, { id: head });
  await app.dispatcher.drain();
  expect(deliveredIds(app)).toEqual([free]);
});
