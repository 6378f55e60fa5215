import { randomUUID } from 'node:crypto';
import { DestinationService, type EmitOptions, RelayService } from 'nestjs-transactional-outbox';
import { advanceSchedule, clearOutbox, emittedEvents } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { eventually } from '../../support/eventually.js';
import {
  noted,
  OrderStep,
  type OutboxApp,
  type OutboxAppOptions,
  startOutboxApp,
  step,
} from '../../support/outbox-app.js';
import { closeWalApp, hasQueued, queuedSteps, sendSteps, startWalApp, storeWalOnly } from '../../support/wal-app.js';

const HOUR_MS = 3_600_000;

async function start(options?: OutboxAppOptions): Promise<OutboxApp> {
  const app = await startOutboxApp(options);
  onTestFinished(() => app.close());
  return app;
}

const emit = ({ outbox }: OutboxApp, number: number, options?: EmitOptions) =>
  outbox.transaction(() => outbox.emit(step('a', number), options));

describe('a scheduled event', () => {
  it.each(['loop', '* * * * * *'])(
    'becomes due under the schedule %s, from any process, and never early',
    async (schedule) => {
      const app = await start({ outbox: { dispatcher: { schedule, pollIntervalMs: HOUR_MS } } });
      const api = await start({ database: app.database, outbox: { dispatcher: { enabled: false } } });
      await emit(app, 9, { delayMs: 1000 * HOUR_MS });
      for (const [index, emitter] of [app, api].entries()) {
        const deliverAt = new Date(Date.now() + 200);
        await emit(emitter, index, { deliverAt });
        await app.memory.waitForCount(index + 1, 12_000);
        expect(app.memory.accepted[index]?.envelope.createdAt.getTime()).toBeGreaterThanOrEqual(deliverAt.getTime());
      }
    },
  );

  it('becomes due and is deduplicated with the WAL relay', { timeout: 90_000 }, async () => {
    const app = await startWalApp();
    onTestFinished(() => closeWalApp(app));
    await app.module.get(DestinationService).pause('memory', { by: 'test', reason: 'inspect the queue' });
    await emit(app, 2, { delayMs: HOUR_MS });
    await app.dispatcher.drain();
    expect(await emit(app, 1, { dedupeKey: 'k' })).toEqual(await emit(app, 1, { dedupeKey: 'k' }));
    await hasQueued(app, 1);
    await advanceSchedule(app.module, HOUR_MS);
    await app.dispatcher.drain();
    await hasQueued(app, 2);
    expect(await queuedSteps(app)).toMatchObject([
      { step: 1, sequence: 1 },
      { step: 2, sequence: 2 },
    ]);
  });

  it('waits until wal-only mode is left if it is ordered, and holds back no other', { timeout: 90_000 }, async () => {
    const app = await startWalApp();
    onTestFinished(() => closeWalApp(app));
    const change = { by: 'test', reason: 'inspect the queue' };
    await storeWalOnly(app);
    await app.module.get(DestinationService).pause('memory', change);
    await emit(app, 2, { delayMs: HOUR_MS });
    await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID()), { delayMs: HOUR_MS }));
    await advanceSchedule(app.module, HOUR_MS);
    await app.dispatcher.drain();
    await hasQueued(app, 1);
    await sendSteps(app.dataSource, 'a', 1);

    await app.module.get(RelayService).switchTo('poll', change);
    await app.dispatcher.drain();
    await hasQueued(app, 3);
    expect(await queuedSteps(app)).toMatchObject([
      { sequence: null },
      { step: 1, sequence: 1 },
      { step: 2, sequence: 2 },
    ]);
  });

  it('becomes due in an outbox without destinations, as used with Debezium', async () => {
    const app = await start({
      outbox: {
        destinations: {},
        routes: [{ events: [OrderStep, 'order.noted'], to: [] }],
        dispatcher: { schedule: 'loop' },
      },
    });
    const [id] = await emit(app, 1, { delayMs: 20 });
    await eventually(async () => expect(await app.database.query('select id from outbox_event')).toEqual([{ id }]));
  });

  it('becomes due once the role has the grant that only scheduled events need', async () => {
    const owner = await start();
    const { database } = owner;
    const role = `role_${randomUUID().replaceAll('-', '')}`;
    const tables = 'outbox_event_scheduled, outbox_event_dedupe';
    await database.query(`create role ${role} login password 'secret'; grant all on all tables in schema public to ${role};
      grant usage on all sequences in schema public to ${role}; revoke all on ${tables} from ${role}`);
    onTestFinished(async () => void (await database.query(`drop owned by ${role}; drop role ${role}`)));
    const url = Object.assign(new URL(database.url), { username: role, password: 'secret' }).href;
    const app = await start({ database: { ...database, url } });
    const warnings = captureLog('warn');

    await emit(app, 1);
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
    expect(await emittedEvents(app.dataSource)).toHaveLength(1);
    expect(await clearOutbox(app.module)).toBe(1);
    expect(warnings).toEqual([]);

    await emit(owner, 2, { delayMs: 0 });
    await app.dispatcher.drain();
    expect(warnings).toEqual([expect.stringContaining('Grant it')]);
    await database.query(`grant select, insert, update, delete on ${tables} to ${role}`);
    await emit(app, 3, { delayMs: 0, dedupeKey: 'k' });
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 2 });
  });
});
