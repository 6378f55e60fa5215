import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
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

  it('still count toward listenerConcurrency after publishTimeoutMs, and waiting events spend no attempt', async () => {
    const app = await start({
      outbox: routedTo(['stock'], { publishTimeoutMs: 600 }),
      inbox: { listenerConcurrency: 1 },
      providers: [Stock],
    });
    const stock = app.get(Stock);
    const steps: string[] = [];
    stock.work = async () => {
      steps.push('start');
      if (steps.length === 1) await app.get(DataSource).query('select pg_sleep(0.9)');
      steps.push('end');
    };
    await sell(app, 3);
    expect(await drain(app)).toMatchObject({ delivered: 3, retried: 0, dead: 0, left: [] });
    expect(steps).toEqual(['start', 'end', 'start', 'end', 'start', 'end']);
  });
});
