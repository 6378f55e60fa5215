import { EventLogService, type OutgoingEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { byHand } from '../../../support/by-hand.js';
import { openSender, startReceiver } from './receiver-app.js';

const BACKLOG = 600;

describe.each([
  ['a destination', 'ordered', (url: string) => url],
  ['a destination', 'unordered', (url: string) => url],
  [
    'another endpoint',
    'ordered',
    (url: string) =>
      ({ envelope }: OutgoingEvent) =>
        `${url}?${envelope.aggregateId === 'fresh/0'}`,
  ],
])('after an outage of %s with %s events', { timeout: 90_000 }, (_, order, urlOf) => {
  it.each([
    ['early retries', 500, false],
    ["an operator's retry", 500, true],
    ['events that the circuit breaker held', 503, false],
  ])('a new event does not wait for the backlog of %s', async (_, status, isManual) => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status }))];
    const app = await sender.start({ url: urlOf(receiver.url) }, { batchSize: 10 });
    const emit = (name: string, count: number) =>
      order === 'ordered' ? sender.emit(name, count) : sender.queue.emitUnordered(count);
    await emit('first', 5);
    await app.dispatcher.drain();
    await emit('old', BACKLOG - 5);
    if (status === 500) {
      await sender.queue.database.query(`update outbox_delivery
        set (attempts, available_at, failed_at, receiver, last_error) = (select 7, now() + interval '25 hours',
          failed_at, receiver, last_error from outbox_delivery order by id limit 1)`);
    }
    await sender.passTime('1 day');

    const before = receiver.requests.length;
    let emitted: Promise<string[]> | undefined;
    receiver.answerWith(async (_, index) => {
      if (index >= before + 20) emitted ??= emit('fresh', 1);
      await emitted;
      return { status: 204 };
    });
    if (isManual) await app.module.get(EventLogService).retryNow({ destination: 'memory' }, byHand);
    else await emit('recovery', 1);
    await app.dispatcher.drain();

    const sent = receiver.requests.slice(before).map(({ headers }) => headers['webhook-id']);
    expect(sent).toHaveLength(BACKLOG + (isManual ? 1 : 2));
    expect(sent.indexOf((await emitted)?.[0])).toBeLessThan(BACKLOG / 2);
  });
});

it('a new event does not wait for the backlog of one long Retry-After, even in a process that starts later', async () => {
  const sender = await openSender();
  const receiver = await startReceiver(() => ({ status: 503, headers: { 'retry-after': '3600' } }));
  const first = await sender.start({ url: receiver.url });
  await sender.emit('refused');
  await first.dispatcher.drain();
  await sender.emit('old', BACKLOG);
  await sender.passTime('1 hour');
  receiver.answerWith(() => ({ status: 204 }));
  expect(await first.dispatcher.dispatchOnce()).toMatchObject({ delivered: 1 });

  const [fresh] = await sender.emit('fresh');
  await (await sender.start({ url: receiver.url }, { batchSize: 10 })).dispatcher.drain();
  expect(receiver.requests.slice(0, BACKLOG / 2).map(({ headers }) => headers['webhook-id'])).toContain(fresh);
});
