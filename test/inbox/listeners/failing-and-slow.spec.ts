import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ListenerSlots } from '../../../libs/outbox/src/inbox/adapters/in-process/listener-slots.js';
import { eventually } from '../../support/eventually.js';
import { Mail, routedTo, Stock, sell, useApplications } from './listener-app.js';

const { start, logs } = useApplications();

/** Blocks every call of the listener until `release()`. */
function block(stock: Stock): { entered: number; release(): void } {
  const state = { entered: 0, release: (): void => undefined };
  const released = new Promise<void>((resolve) => {
    state.release = resolve;
  });
  stock.work = () => {
    state.entered += 1;
    return released;
  };
  return state;
}

describe('a failing listener', () => {
  it('is logged once with its stack, however many attempts fail', async () => {
    const app = await start({ outbox: routedTo(['stock'], { maxAttempts: 3 }), providers: [Stock] });
    app.get(Stock).work = async function takeFromShelf() {
      throw new Error('empty shelf');
    };
    await sell(app, 6);
    await drain(app, { retries: 'now' });
    expect(logs.filter((line) => line.startsWith('listener failed'))).toEqual([
      expect.stringMatching(/Stock\.onSold.*empty shelf.*at .*takeFromShelf/s),
    ]);
  });
});

describe('slow listeners', () => {
  it('leave connections for the application and for other listeners', async () => {
    const app = await start({
      outbox: routedTo(['stock', 'mail'], { publishTimeoutMs: 25_000 }),
      providers: [Stock, Mail],
    });
    const blocked = block(app.get(Stock));
    await sell(app, 20);
    const drained = drain(app, { timeoutMs: 25_000 });
    try {
      await eventually(() => expect([app.get(Mail).seen.length, blocked.entered]).toEqual([20, 4]));
      await app.get(DataSource).query('select 1');
    } finally {
      blocked.release();
    }
    expect(await drained).toMatchObject({ delivered: 40, left: [] });
  });

  it('keep their slot after a timeout, and waiting events spend no attempt', async () => {
    const onFailed = vi.fn();
    const acquire = vi.spyOn(ListenerSlots.prototype, 'acquire');
    onTestFinished(() => acquire.mockRestore());
    const app = await start({
      outbox: { ...routedTo(['stock'], { publishTimeoutMs: 2000 }), hooks: { onFailed } },
      inbox: { listenerConcurrency: 1 },
      providers: [Stock],
    });
    const blocked = block(app.get(Stock));
    await sell(app, 3);
    const drained = drain(app, { retries: 'now', timeoutMs: 25_000 });
    await eventually(() => expect(blocked.entered).toBeGreaterThan(0));
    // The hook runs after the timeout is stored. A slot that the timeout had freed would be taken by then.
    await eventually(() => expect(onFailed).toHaveBeenCalled());
    const granted = acquire.mock.settledResults.filter(
      ({ type, value }) => type === 'fulfilled' && value !== undefined,
    );
    const { entered } = blocked;
    blocked.release();
    // The first timeout may be the start of an outage, so that event alone is claimed again.
    expect(await drained).toMatchObject({ claimed: 4, delivered: 3, dead: 0, left: [] });
    expect({ slots: granted.length, entered }).toEqual({ slots: 1, entered: 1 });
  });
});
