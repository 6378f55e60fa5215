import { describe, expect, it } from 'vitest';
import { openSender, startReceiver } from './receiver-app.js';

async function startRefusing() {
  const sender = await openSender();
  const receiver = await startReceiver(({ body }) => ({ status: body.includes('"bad/') ? 503 : 204 }));
  const app = await sender.start({ url: receiver.url });
  await sender.emit('bad');
  await app.dispatcher.dispatchOnce();
  return {
    async deliverAnother() {
      await sender.queue.database.query("update outbox_delivery set available_at = now() + interval '1 hour'");
      await sender.passTime('1 minute');
      await sender.emit('good');
      expect(await app.dispatcher.dispatchOnce()).toMatchObject({ delivered: 1 });
    },
    /** Returns the seconds until the next call. */
    async refuseAfter(interval: string) {
      await sender.passTime(interval);
      await sender.queue.makeDue();
      expect(await app.dispatcher.dispatchOnce()).toMatchObject({ deferred: 1 });
      const [row] = await sender.queue.database.query<{ delay: number }>(
        'select extract(epoch from available_at - now())::float8 as delay from outbox_delivery',
      );
      return row?.delay;
    },
  };
}

describe('an event that always gets 503', () => {
  it('is sent less and less often while the receiver accepts others, but at least every 15 minutes', async () => {
    const { deliverAnother, refuseAfter } = await startRefusing();
    for (const [interval, least, most] of [
      ['1 minute', 0, 30],
      ['9 minutes', 120, 330],
      ['1 day', 420, 900],
    ] as const) {
      await deliverAnother();
      expect(await refuseAfter(interval)).toSatisfy((delay: number) => delay > least && delay <= most);
    }
  });

  it('is sent less often even if the receiver has had only one other event', async () => {
    const { deliverAnother, refuseAfter } = await startRefusing();
    await refuseAfter('20 minutes');
    await deliverAnother();
    await refuseAfter('1 minute');
    expect(await refuseAfter('10 minutes')).toBeGreaterThan(120);
  });

  it('keeps probing a receiver that accepts nothing, also when that is overloaded after its recovery', async () => {
    const { deliverAnother, refuseAfter } = await startRefusing();
    expect(await refuseAfter('1 hour')).toBeLessThan(30);
    expect(await refuseAfter('1 day')).toBeLessThan(30);
    await deliverAnother();
    expect(await refuseAfter('1 s')).toBeLessThan(30);
  });
});
