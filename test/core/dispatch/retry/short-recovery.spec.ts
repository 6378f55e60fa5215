import { describe, expect, it } from 'vitest';
import { step } from '../../../support/outbox-app.js';
import { openSender, startReceiver } from './receiver-app.js';

describe.each([
  ['a destination', (url: string) => url],
  ['an endpoint', (url: string) => () => url],
])('a success after a short run of failures at %s', { timeout: 90_000 }, (_, urlOf) => {
  async function startFailing(destination = {}) {
    const sender = await openSender();
    const receiver = await startReceiver(({ body }) => ({ status: body.includes('"bad/') ? 500 : 204 }));
    const app = await sender.start({ url: urlOf(receiver.url) }, destination);
    await sender.emit('bad');
    const drainAfter = async (seconds: number) => {
      await sender.passTime(`${seconds} s`);
      return app.dispatcher.drain();
    };
    await drainAfter(0);
    let others = 0;
    const succeed = async () => {
      await sender.emit(`good-${++others}`);
      await drainAfter(0);
      return drainAfter(0);
    };
    return { sender, receiver, drainAfter, succeed, delivery: async () => (await sender.queue.deliveries())[0] };
  }

  it('ends the wait of the failed event, and of the later event of its aggregate', async () => {
    const { sender, receiver, drainAfter, succeed, delivery } = await startFailing();
    for (const seconds of [3, 11, 33]) await drainAfter(seconds);
    expect(await delivery()).toMatchObject({ attempts: 4 });
    receiver.answerWith(() => ({ status: 204 }));
    await sender.queue.emit(step('bad/0', 2));
    await succeed();
    expect(await sender.queue.deliveries()).toEqual([]);
  });

  it.each([
    [12, 48.6 * 3600],
    [5, 132],
    [2, 2],
  ])('leaves a bad event with %i attempts at least %i s, however often others succeed', async (maxAttempts, least) => {
    const { sender, drainAfter, succeed, delivery } = await startFailing({ maxAttempts });
    for (let bad = await delivery(); bad?.status === 0; bad = await delivery()) {
      const waitMs = Math.max(0, bad.dueInMs > 20_000 ? 11_000 : bad.dueInMs);
      await drainAfter(waitMs / 1000);
      await succeed();
      await drainAfter(Math.max(0, (await delivery())?.dueInMs ?? 0) / 1000);
    }
    expect(await delivery()).toMatchObject({ status: 1, attempts: maxAttempts });
    const [row] = await sender.queue.database.query(
      'select extract(epoch from now() - created_at)::float8 as seconds from outbox_delivery',
    );
    expect(row?.seconds).toBeGreaterThanOrEqual(least);
  });

  it('does not shorten a delay of more than 15 minutes', async () => {
    const { drainAfter, succeed, delivery } = await startFailing();
    for (const seconds of [3, 11, 33, 132, 330]) await drainAfter(seconds);
    await succeed();
    for (const _ of [1, 2]) if (Number((await delivery())?.attempts) < 7) await drainAfter(990);
    await drainAfter(60);
    await succeed();
    expect(await delivery()).toMatchObject({ attempts: 7, dueInMs: expect.toSatisfy((ms) => ms > 40 * 60_000) });
  });

  it('does not shorten a configured delay', async () => {
    const { drainAfter, succeed, delivery } = await startFailing({ backoff: () => 600_000 });
    await drainAfter(20);
    await succeed();
    expect(await delivery()).toMatchObject({ attempts: 1 });
  });
});
