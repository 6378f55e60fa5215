import { EventLogService } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { PostgresReceiverStore } from '../../../../libs/outbox/src/core/dispatch/store/postgres-receiver-store.js';
import { byHand } from '../../../support/by-hand.js';
import { LOOP, openSender, startReceiver } from './receiver-app.js';

const withRetryAfter = (status: number, seconds: number) => ({ status, headers: { 'retry-after': String(seconds) } });

describe.each([
  ['a destination', (url: string) => url],
  ['an endpoint', (url: string) => () => url],
])('Retry-After from %s', { timeout: 90_000 }, (_, urlOf) => {
  async function startWithBadEvent(answer: { status: number }, destination = {}) {
    const sender = await openSender();
    const receiver = await startReceiver(({ body }) => (body.includes('"bad/') ? answer : { status: 204 }));
    const app = await sender.start({ url: urlOf(receiver.url) }, destination);
    const [id = ''] = await sender.emit('bad');
    await app.dispatcher.drain();
    const drainAfter = async (interval: string) => {
      await sender.passTime(interval);
      return app.dispatcher.drain();
    };
    return { sender, receiver, app, id, drainAfter, events: app.module.get(EventLogService) };
  }

  it('spends an attempt with a 502, and delays no other event', async () => {
    const { sender, drainAfter } = await startWithBadEvent(withRetryAfter(502, 600), { maxAttempts: 3 });
    await sender.emit('good', 25);
    expect(await drainAfter('5 minutes')).toMatchObject({ retried: 0, delivered: 25 });
    expect(await drainAfter('5 minutes')).toMatchObject({ retried: 1 });
    expect(await drainAfter('10 minutes')).toMatchObject({ dead: 1 });
  });

  it.each([
    [600, 1000],
    [1, 600_000],
  ])('waits for the longer of %i s and a backoff of %i ms', async (seconds, backoffMs) => {
    const { drainAfter } = await startWithBadEvent(withRetryAfter(500, seconds), { backoff: () => backoffMs });
    expect(await drainAfter('5 minutes')).toMatchObject({ claimed: 0 });
    expect(await drainAfter('5 minutes')).toMatchObject({ retried: 1 });
  });

  it('is not shortened when the receiver recovers, although the backoff is', async () => {
    const { sender, receiver, drainAfter } = await startWithBadEvent(withRetryAfter(502, 600));
    await sender.emit('bad/other', 4);
    await drainAfter('0 s');
    await sender.queue.database.query("update outbox_delivery set available_at = now() + interval '3 hours'");
    receiver.answerWith(() => ({ status: 204 }));
    await sender.emit('good');
    expect(await drainAfter('2 minutes')).toMatchObject({ delivered: 1 });
    expect(await drainAfter('10 minutes')).toMatchObject({ delivered: 5 });
  });

  it("gives way to an operator's retry, after which the other events follow", async () => {
    const { sender, receiver, id, events } = await startWithBadEvent(withRetryAfter(503, 3600));
    await sender.emit('good', 3);
    await sender.start({ url: urlOf(receiver.url) }, {}, LOOP);
    receiver.answerWith(() => ({ status: 204 }));
    expect(await events.retryNow({ eventId: id }, byHand)).toBe(1);
    await sender.untilLeft([]);
  });

  it("lets only one event through after an operator's retry of the oldest, while the receiver still refuses", async () => {
    const { sender, receiver, id, events, drainAfter } = await startWithBadEvent(withRetryAfter(503, 3600));
    receiver.answerWith(() => withRetryAfter(503, 3600));
    await sender.emit('good', 3);
    await drainAfter('1 minute');
    // The first request for an endpoint's probe is slow, as it is on a connection that has yet to open.
    const { takeProbe } = PostgresReceiverStore.prototype;
    const requests = vi.spyOn(PostgresReceiverStore.prototype, 'takeProbe');
    onTestFinished(() => requests.mockRestore());
    requests.mockImplementationOnce(async function (this: PostgresReceiverStore, ...args) {
      await sender.queue.database.query('select pg_sleep(0.2)');
      return takeProbe.apply(this, args);
    });
    await events.retryNow({ eventId: id }, byHand);
    await drainAfter('0 s');
    expect(receiver.requests.map(({ headers }) => headers['webhook-id'])).toEqual([id, id]);
  });

  it("gives way to an operator's retry after the refused event was discarded", async () => {
    const { sender, id, events, drainAfter } = await startWithBadEvent(withRetryAfter(503, 3600));
    await events.discardPending({ eventIds: [id] }, byHand);
    await sender.emit('good', 3);
    expect(await drainAfter('1 minute')).toMatchObject({ delivered: 0 });
    await events.retryNow({ destination: 'memory' }, byHand);
    expect(await drainAfter('0 s')).toMatchObject({ delivered: 3 });
  });
});
