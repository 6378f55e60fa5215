import { DeadLetterService, NonRetryableError, OutboxHealthService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { byHand } from '../../../support/by-hand.js';
import { eventually } from '../../../support/eventually.js';
import { type OutboxApp } from '../../../support/outbox-app.js';
import { LOOP, openSender, PATIENT, startReceiver } from './receiver-app.js';

const healthOf = async (app: OutboxApp) => (await app.module.get(OutboxHealthService).check()).destinations[0];

describe('the retry rule', { timeout: 90_000 }, () => {
  it.each([2, 6])('spends no attempt of %i events when the process restarts before each drain', async (count) => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 503 }))];
    const ids = await sender.emit('o', count);
    for (let run = 0; run < 10; run += 1) {
      const app = await sender.start({ url: receiver.url }, { maxAttempts: 3 });
      expect((await app.dispatcher.drain()).deferred).toBeGreaterThan(0);
      await sender.stop(app);
      await sender.passTime('10 minutes');
    }
    await sender.untilLeft(ids, { status: 0, attempts: 0 });
    receiver.answerWith(() => ({ status: 204 }));
    const app = await sender.start({ url: receiver.url }, { maxAttempts: 3 });
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: count });
  });

  it('makes no dead letter during a 503 outage, even with maxAttempts 1 and three dispatchers', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 503 }))];
    const destination = { maxAttempts: 1, pauseBaseMs: 10, pauseCapMs: 50, batchSize: 1 };
    await Promise.all([1, 2, 3].map(() => sender.start({ url: receiver.url }, destination, LOOP)));
    await sender.emit('o', 10);
    await eventually(() => expect(receiver.requests.length).toBeGreaterThan(40), PATIENT);
    receiver.answerWith(() => ({ status: 204 }));
    await sender.untilLeft([]);
  });

  it('by default retries a single event through an overnight outage, and dead-letters it after seven days', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 503 }))];
    const app = await sender.start({ url: receiver.url });
    const ids = await sender.emit('o');
    const drainFor = async (rounds: number, interval: string) => {
      for (let round = 0; round < rounds; round += 1) {
        await app.dispatcher.drain();
        await sender.passTime(interval);
      }
    };
    await drainFor(24, '30 minutes');
    expect(receiver.requests).toHaveLength(24);
    await sender.untilLeft(ids, { status: 0, attempts: 0 });
    expect(await healthOf(app)).toMatchObject({
      status: 'degraded',
      conditions: expect.arrayContaining(['undecided']),
    });
    await sender.passTime('7 days');
    await drainFor(12, '27 hours');
    await sender.untilLeft(ids, { status: 1, attempts: 12 });
  });

  it('sends a failing event exactly maxAttempts times', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 500 }))];
    const [head, ...followers] = await sender.queue.emitOrdered('o', 3);
    await sender.start({ url: receiver.url }, { maxAttempts: 7, retryBaseMs: 1, retryCapMs: 1 }, LOOP);
    await eventually(async () => expect((await sender.queue.deliveries())[0]?.status).toBe(1));
    expect(receiver.requests.map(({ headers }) => [headers['webhook-id'], headers['outbox-attempt']])).toEqual(
      ['1', '2', '3', '4', '5', '6', '7'].map((attempt) => [head, attempt]),
    );
    expect(await sender.queue.deliveries()).toHaveLength(1 + followers.length);
  });

  it('does not count an expired lease towards maxAttempts once the event has an outcome', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 500 }))];
    const app = await sender.start({ url: receiver.url }, { maxAttempts: 2 });
    await sender.emit('o');
    await sender.queue.database.query("update outbox_delivery set attempts = 1, lease_until = now() - interval '1s'");
    expect(await app.dispatcher.dispatchOnce()).toMatchObject({ retried: 1, dead: 0 });
    await sender.queue.makeDue();
    expect(await app.dispatcher.dispatchOnce()).toMatchObject({ retried: 0, dead: 1 });
  });

  it('follows the default schedule of the manual', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 500 }))];
    const app = await sender.start({ url: receiver.url });
    const ids = await sender.emit('o');
    for (const seconds of [2, 10, 30, 120, 300, 900, 3600, 10_800, 28_800, 45_000, 86_400]) {
      expect(await app.dispatcher.dispatchOnce()).toMatchObject({ retried: 1 });
      const [row] = await sender.queue.database.query<{ delay: number }>(
        "select extract(epoch from available_at - (history -> -1 ->> 'at')::timestamptz)::float8 as delay from outbox_delivery",
      );
      expect((row?.delay ?? 0) / seconds).toSatisfy((ratio: number) => ratio > 0.95 && ratio < 1.15);
      await sender.queue.makeDue();
    }
    await app.dispatcher.dispatchOnce();
    await sender.untilLeft(ids, { status: 1, attempts: 12 });
  });

  describe.each([
    ['a destination', (url: string) => url],
    ['an endpoint', (url: string) => () => url],
  ])('after an outage of %s', (_, urlOf) => {
    /** Lets the events fail seven attempts, so that the next one is an hour away. */
    async function failSevenTimes(count: number, destination = {}) {
      const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 500 }))];
      const app = await sender.start({ url: urlOf(receiver.url) }, destination);
      const ids = await sender.emit('o', count);
      await app.dispatcher.drain();
      await sender.queue.database.query(
        "update outbox_delivery set attempts = 7, available_at = now() + interval '90 minutes'",
      );
      await sender.passTime('30 minutes');
      return { sender, receiver, app, ids };
    }

    it('the first successful delivery makes all waiting retries due immediately', async () => {
      const { sender, receiver, app, ids } = await failSevenTimes(5);
      await sender.emit('more', 1100);
      await sender.queue.database.query(`update outbox_delivery d set (attempts, available_at, failed_at, receiver) =
        (select attempts, available_at, failed_at, receiver from outbox_delivery order by id limit 1)`);
      receiver.answerWith(() => ({ status: 204 }));
      await sender.emit('new');
      expect(await app.dispatcher.drain()).toMatchObject({ delivered: ids.length + 1101 });
    });

    it('an event that fails its early retry is not retried early again after the next successful delivery', async () => {
      const { sender, receiver, app, ids } = await failSevenTimes(5);
      receiver.answerWith(({ body }) => ({ status: body.includes('"new/') ? 204 : 500 }));
      for (const retried of [5, 0]) {
        await sender.emit('new');
        expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1, retried });
        await sender.passTime('2 minutes');
      }
      await sender.untilLeft(ids, { attempts: 8 });
    });

    it.each([{ backoff: () => 60_000 }, { retryCapMs: 600_000 }])(
      'a successful delivery does not shorten retry delays that were configured with %o',
      async (destination) => {
        const { sender, receiver, app } = await failSevenTimes(5, destination);
        receiver.answerWith(() => ({ status: 204 }));
        await sender.emit('new');
        expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
      },
    );
  });

  it('dead-letters an event after maxOutageMs if it is the only one that gets 503', async () => {
    const sender = await openSender();
    const receiver = await startReceiver(({ body }) => ({ status: body.includes('"bad/') ? 503 : 204 }));
    const app = await sender.start({ url: receiver.url }, { maxAttempts: 1, pauseBaseMs: 60_000, pauseCapMs: 60_000 });
    await sender.emit('bad');
    for (const dead of [0, 0, 1]) {
      await sender.emit('good');
      expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1, dead });
      await sender.passTime('4 days');
    }
  });

  it('does not restart maxOutageMs when a refused event fails in another way', async () => {
    const sender = await openSender();
    const statuses = [503, 502, 503];
    const receiver = await startReceiver(({ body }) => ({
      status: (body.includes('"bad/') && statuses.shift()) || 204,
    }));
    const app = await sender.start({ url: receiver.url }, { maxAttempts: 2 });
    const ids = await sender.emit('bad');
    for (const _ of [1, 2, 3]) {
      await app.dispatcher.dispatchOnce();
      await sender.queue.database.query("update outbox_delivery set available_at = now() + interval '1 hour'");
      await sender.emit('good');
      await app.dispatcher.dispatchOnce();
      await sender.passTime('4 days');
    }
    expect(await sender.queue.deliveries()).toMatchObject([{ eventId: ids[0], status: 1, attempts: 2 }]);
  });

  it('dead-letters a backlog whose receiver is gone, and a redrive restarts the outage time limit', async () => {
    const [sender, gone] = [await openSender(), await startReceiver()];
    await gone.close();
    const ids = await sender.emit('o', 200);
    const destination = { maxAttempts: 2, retryBaseMs: 1, retryCapMs: 1, pauseBaseMs: 10, pauseCapMs: 10 };
    const app = await sender.start({ url: gone.url }, destination, LOOP);
    const untilProbed = () =>
      eventually(async () => {
        expect(await sender.queue.database.query('select from outbox_destination where failures > 3')).toHaveLength(1);
      });
    await untilProbed();
    expect(await healthOf(app)).toMatchObject({ conditions: ['unreachable'] });
    await sender.passTime('7 days');
    await sender.untilLeft(ids, { status: 1 });
    await app.module.get(DeadLetterService).redrive({ destination: 'memory' }, byHand);
    await untilProbed();
    await sender.untilLeft(ids, { status: 0, attempts: 0 });
  });

  it('sends nothing to a receiver until Retry-After has passed, even after a restart', async () => {
    const sender = await openSender();
    const receiver = await startReceiver(() => ({ status: 429, headers: { 'retry-after': '60' } }));
    await sender.queue.emitUnordered(500);
    await (await sender.start({ url: receiver.url })).dispatcher.drain();
    const sent = receiver.requests.length;
    expect(sent).toBeLessThanOrEqual(32);
    receiver.answerWith(() => ({ status: 204 }));
    await sender.passTime('50 seconds');
    const restarted = await sender.start({ url: receiver.url });
    await restarted.dispatcher.drain();
    expect(await healthOf(restarted)).toMatchObject({ status: 'degraded', conditions: ['unreachable'] });
    expect(receiver.requests).toHaveLength(sent);
    await sender.passTime('10 seconds');
    expect(await restarted.dispatcher.drain()).toMatchObject({ delivered: 500 });
  });

  it('defers a redriven dead letter that is older than maxDeferAgeMs', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 400 }))];
    const app = await sender.start({ url: receiver.url });
    await sender.emit('o');
    await app.dispatcher.drain();
    await sender.passTime('8 days');
    await app.module.get(DeadLetterService).redrive({ destination: 'memory' }, byHand);
    receiver.answerWith(() => ({ status: 503, headers: { 'inbox-retry-after-ms': '1000' } }));
    expect(await app.dispatcher.drain()).toMatchObject({ deferred: 1, dead: 0 });
  });

  it('honors Retry-After with maxOutageMs 0, and still applies rateLimit when that delay has passed', async () => {
    const sender = await openSender();
    const receiver = await startReceiver(() => ({ status: 429, headers: { 'retry-after': '1' } }));
    await sender.emit('o', 100);
    const rateLimit = { limit: 1, intervalMs: 60_000 };
    const app = await sender.start({ url: receiver.url }, { maxOutageMs: 0, rateLimit });
    expect(await app.dispatcher.dispatchOnce()).toMatchObject({ retried: 1 });
    await sender.passTime('30 seconds');
    await app.dispatcher.dispatchOnce();
    expect(receiver.requests).toHaveLength(1);
    expect(await sender.queue.database.query('select failures from outbox_destination')).toEqual([{ failures: 1 }]);
  });

  it.each([
    ['503', { status: 503 }],
    ['Retry-After', { status: 429, headers: { 'retry-after': '1' } }],
  ])('spends no attempt of an old backlog in a short outage: %s', async (_, answer) => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => answer)];
    const ids = await sender.emit('o', 4);
    await sender.passTime('8 days');
    const app = await sender.start({ url: receiver.url }, { maxAttempts: 2 });
    for (let round = 0; round < 8; round += 1) {
      await app.dispatcher.drain();
      await sender.passTime('1 minute');
    }
    await sender.untilLeft(ids, { status: 0, attempts: 0 });
  });

  it('keeps the circuit breaker open for Retry-After, even if a concurrent request gets 503 after maxOutageMs', async () => {
    const sender = await openSender();
    const isOpen = async () =>
      (await sender.queue.database.query('select from outbox_destination where failures > 0')).length === 1;
    const receiver = await startReceiver(async (_, index) => {
      if (index === 0) await eventually(async () => expect(await isOpen()).toBe(true));
      return index === 1 ? { status: 429, headers: { 'retry-after': '600' } } : { status: 503 };
    });
    await sender.emit('o', 2);
    const app = await sender.start({ url: receiver.url }, { maxOutageMs: 0, backoff: () => 60_000 });
    expect(await app.dispatcher.drain()).toMatchObject({ retried: 2 });
    expect(await isOpen()).toBe(true);
  });

  it('stops sending a backlog to a receiver that fails again after a successful probe', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 503 }))];
    await sender.queue.emitUnordered(1000);
    const app = await sender.start({ url: receiver.url }, { pauseBaseMs: 60_000, pauseCapMs: 600_000 });
    await app.dispatcher.drain();
    const probe = receiver.requests.length;
    receiver.answerWith((_, index) => ({ status: index === probe ? 204 : 503 }));
    await sender.passTime('2 minutes');
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
    expect(receiver.requests.length - probe).toBeLessThan(200);
  });

  it('spends no attempt of an event whose credentials cannot be loaded', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver()];
    const ids = await sender.emit('o');
    const app = await sender.start({ url: receiver.url, headers: () => JSON.parse('{') }, { maxAttempts: 1 });
    for (const _ of [1, 2, 3]) {
      await app.dispatcher.drain();
      await sender.passTime('1 minute');
    }
    await sender.untilLeft(ids, { status: 0, attempts: 0 });
  });

  it.each([500, 503])(
    "does not delay the testing kit's drain() with retries: 'now', which dead-letters events that always get %i",
    async (status) => {
      const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status }))];
      const app = await sender.start({ url: receiver.url });
      await sender.emit('o', 8);
      expect(await drain(app.module, { retries: 'now' })).toMatchObject({ dead: 8 });
    },
  );

  it.each(['url', 'endpoint', 'headers', 'secret', 'encode', 'classify', 'backoff'])(
    'does not apply to a NonRetryableError of the %s function, which makes a dead letter at once',
    async (option) => {
      const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 425 }))];
      const throwing = {
        [option]: () => {
          throw new NonRetryableError('deleted');
        },
      };
      const app = await (option === 'backoff'
        ? sender.start({ url: () => receiver.url }, throwing)
        : sender.start({ url: () => receiver.url, ...throwing }));
      await sender.emit('o');
      expect(await app.dispatcher.drain()).toMatchObject({ dead: 1, retried: 0, unclassified: 0 });
    },
  );
});
