import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { Controller, Injectable, Post } from '@nestjs/common';
import {
  DeadLetterService,
  Inbox,
  InboxEvent,
  InboxTransaction,
  NonRetryableError,
  OnOutboxEvent,
  OutboxService,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { EntityManager } from 'typeorm';
import { afterEach, describe, expect, it } from 'vitest';
import { OrderPaid, OrderPlaced, orderPlaced, Shipment } from '../../../core/inbox/inbox-app.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import {
  type BackgroundApp,
  type BackgroundAppOptions,
  type Call,
  CHANGE,
  GITHUB,
  outcomeOf,
  route,
  startBackgroundApp,
} from './background-app.js';

const LOOP = { dispatcher: { schedule: 'loop' } } as const;
const FAST_RETRIES = { retryBaseMs: 1, retryCapMs: 1 };

const apps: BackgroundApp[] = [];
afterEach(async () => {
  for (const app of apps.splice(0).reverse()) await app.close();
});

async function start(options: BackgroundAppOptions): Promise<BackgroundApp> {
  const app = await startBackgroundApp(options);
  apps.push(app);
  return app;
}

function deadLetters({ app }: BackgroundApp) {
  return app.get(DeadLetterService).list();
}

describe('the method of a background route', () => {
  it('does not delay the response, and is woken without a poll', async () => {
    const finish = gate();
    const steps: string[] = [];
    const slow = route('github', GITHUB, async () => {
      steps.push('started');
      await finish.opened;
      steps.push('finished');
    });
    const app = await start({ controllers: [slow], outbox: { dispatcher: { pollIntervalMs: 3_600_000 } } });
    expect(outcomeOf(await app.github())).toBe(201);
    await eventually(() => expect(steps).toEqual(['started']));

    finish.open();
    await eventually(async () => expect((await app.counts()).records).toBe(1));
  });

  it('gets a validated instance, a transaction and the context of aroundHandler', async () => {
    const tenants = new AsyncLocalStorage<string | undefined>();
    const seen: unknown[] = [];
    @Controller()
    class Orders {
      @Post('events')
      @Inbox('shipping', { background: FAST_RETRIES })
      async ship(@InboxEvent(OrderPlaced) order: OrderPlaced, @InboxTransaction() manager: EntityManager) {
        await manager.insert(Shipment, { orderId: order.orderId });
        if (seen.push([order instanceof OrderPlaced, tenants.getStore()]) === 1) throw new Error('rolled back');
      }
    }
    const app = await start({
      controllers: [Orders],
      inbox: { aroundHandler: ({ headers }, next) => tenants.run(headers.tenant, next) },
      outbox: LOOP,
    });
    const valid = { ...orderPlaced(), outboxheaders: '{"tenant":"acme"}' };
    expect([await app.deliver(valid), await app.deliver(orderPlaced(-1))].map(outcomeOf)).toEqual([201, 201]);

    await eventually(async () => {
      expect(await app.counts()).toEqual({ shipments: 1, records: 1 });
      expect(await deadLetters(app)).toMatchObject([{ attempts: 1, error: expect.stringContaining('amountCents') }]);
    });
    expect(seen).toEqual(Array(2).fill([true, 'acme']));
  });

  it.each([true, false])('is retried, becomes a dead letter and is redriven (transaction: %s)', async (transaction) => {
    const calls: Call[] = [];
    const background = { transaction, maxAttempts: 3, ...FAST_RETRIES };
    const failing = route('github', { ...GITHUB, background }, (call) => {
      if (calls.push(call) <= 3) throw new Error('the build server is down');
    });
    const app = await start({ controllers: [failing], outbox: LOOP });
    const id = randomUUID();
    await app.github({ id });
    await eventually(async () =>
      expect(await deadLetters(app)).toMatchObject([
        { destination: 'github', aggregateId: id, error: expect.stringContaining('the build server is down') },
      ]),
    );
    expect(calls.map(({ attempt }) => attempt.number)).toEqual([1, 2, 3]);
    expect(outcomeOf(await app.github({ id }))).toBe('duplicate');

    await app.app.get(DeadLetterService).redrive({ destination: 'github' }, CHANGE);
    await eventually(async () => expect(await app.database.query('select from outbox_delivery')).toEqual([]));
    expect(calls.map(({ event }) => event.id)).toEqual(Array(4).fill(id));
    expect(new Set(calls.map(({ attempt }) => attempt.idempotencyKey)).size).toBe(1);
    expect([await deadLetters(app), (await app.counts()).records]).toEqual([[], transaction ? 1 : 0]);
  });

  it('gets a discarded event again in a replay', async () => {
    let calls = 0;
    const failingOnce = route('github', GITHUB, () => {
      if (++calls === 1) throw new NonRetryableError('unknown repository');
    });
    const app = await start({ controllers: [failingOnce] });
    await app.github();
    await app.drain();
    await app.app.get(DeadLetterService).discard({ destination: 'github' }, CHANGE);

    await app.app.get(ReplayService).replay({ destination: 'github', includeDiscarded: true }, CHANGE);
    await app.drain();
    expect([calls, (await app.counts()).records]).toEqual([2, 1]);
  });

  it('is not called for an event that reuses an id with different content; that event becomes a dead letter', async () => {
    const payloads: unknown[] = [];
    const app = await start({
      controllers: [route('events', { background: true }, (c) => payloads.push(c.event.payload))],
    });
    const first = orderPlaced(100);
    await app.deliver(first);
    await app.drain();

    expect(outcomeOf(await app.deliver(orderPlaced(200, first.id)))).toBe(201);
    await app.drain();
    expect(payloads).toEqual([first.data]);
    expect(await deadLetters(app)).toMatchObject([{ error: expect.stringContaining('different content') }]);
  });

  it('gets the events of an aggregate in order, while a retry delays no other aggregate', async () => {
    const done: string[] = [];
    const ordered = route('events', { background: { ...FAST_RETRIES, maxAttempts: 1000 } }, ({ event }) => {
      const name = `${event.aggregateId}${event.sequence}`;
      if (name === 'a1' && !done.includes('b1')) throw new Error('not yet');
      done.push(name);
    });
    const app = await start({ controllers: [ordered], outbox: LOOP });
    for (const [partitionkey, sequence] of ['a1', 'a2', 'a3', 'b1']) {
      const message = { ...orderPlaced(), aggregatetype: 'order', partitionkey, sequence };
      await app.deliver(message);
    }
    await eventually(() => expect(done).toEqual(['b1', 'a1', 'a2', 'a3']));
  });

  it('shares its consumer with routes and listeners for other types', async () => {
    const seen: string[] = [];
    @Injectable()
    class Payments {
      @OnOutboxEvent('github', OrderPaid)
      onPaid(): void {
        seen.push('listener');
      }
    }
    @Controller()
    class Pushes {
      @Post('pushes')
      @Inbox('github', { ...GITHUB, events: ['push'] })
      onPush(): void {
        seen.push('push');
      }
    }
    const issues = route('github', { ...GITHUB, events: ['issues'] }, () => seen.push('issues'));
    const app = await start({ controllers: [issues, Pushes], providers: [Payments] });
    const outbox = app.app.get(OutboxService);
    await outbox.transaction(() => outbox.emit(Object.assign(new OrderPaid(), { orderId: randomUUID() })));
    await app.github();
    await app.github({ path: '/pushes', type: 'push' });
    await app.drain();
    expect(seen.sort()).toEqual(['issues', 'listener', 'push']);
  });

  it('runs once for an event that two applications receive at the same time', async () => {
    const ids: string[] = [];
    const controllers = [route('github', GITHUB, ({ event }) => ids.push(event.id))];
    const one = await start({ controllers });
    const other = await start({ controllers, database: one.database, platform: 'fastify' });
    const sent = Array.from({ length: 10 }, () => randomUUID());
    const responses = await Promise.all(sent.flatMap((id) => [one.github({ id }), other.github({ id })]));
    await Promise.all([one.drain(), other.drain()]);

    expect(responses.map(outcomeOf).sort()).toEqual([...Array(10).fill(201), ...Array(10).fill('duplicate')]);
    expect([await one.stored(), ids.sort()]).toEqual([10, sent.sort()]);
  });

  it('does not run for an event that the route processed before it was moved to the background', async () => {
    const calls: string[] = [];
    const id = randomUUID();
    const before = await start({
      controllers: [route('github', { ...GITHUB, background: false }, () => calls.push('foreground'))],
    });
    await before.github({ id });
    const after = await start({
      controllers: [route('github', GITHUB, () => calls.push('background'))],
      database: before.database,
    });
    expect((await after.github({ id })).status).toBe(201);
    await after.drain();
    expect([calls, await after.database.query('select from outbox_delivery')]).toEqual([['foreground'], []]);
    expect(await deadLetters(after)).toEqual([]);
  });
});

describe('an event that only the route of a newer process handles', () => {
  it('is deferred by the older process without spending an attempt, and is delivered by the newer process', async () => {
    const release = (events: string[]) => [route('github', { ...GITHUB, events })];
    const newer = await start({ controllers: release(['issues', 'push']) });
    const older = await start({ controllers: release(['issues']), database: newer.database });
    await newer.github({ type: 'push' });
    expect(await older.drain()).toMatchObject({ deferred: 1, retried: 0, dead: 0 });
    await newer.database.query('update outbox_delivery set available_at = now()');
    expect(await newer.drain()).toMatchObject({ delivered: 1 });
  });
});
