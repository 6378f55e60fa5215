import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { Transport } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { expect, it, onTestFinished } from 'vitest';
import { noted, OrderNoted, OrderStep, startOutboxApp, step } from '../support/outbox-app.js';

/** Each delivery emits an event for the other destination, for as long as `continues` says so. */
async function startChain(continues: (count: number) => boolean | Promise<boolean>) {
  let count = 0;
  const emit = (event: object): Promise<unknown> => app.outbox.transaction(() => app.outbox.emit(event));
  const emitting = (next: () => object): Transport => ({
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    async publish() {
      count += 1;
      if (await continues(count)) await emit(next());
      return [{ kind: 'delivered' }];
    },
  });
  const app = await startOutboxApp({
    outbox: {
      destinations: {
        notes: { transport: emitting(() => step(randomUUID(), 1)) },
        steps: { transport: emitting(() => noted(randomUUID())) },
      },
      routes: [
        { events: [OrderNoted], to: ['notes'] },
        { events: [OrderStep], to: ['steps'] },
      ],
    },
  });
  onTestFinished(() => app.close());
  await emit(noted(randomUUID()));
  return app;
}

it('one drain delivers the events that its deliveries emit', async () => {
  const app = await startChain((count) => count < 8);
  expect(await drain(app.module)).toMatchObject({ delivered: 8, left: [] });
});

it('an endless chain ends the drain without an error, and stays queued', async () => {
  const app = await startChain(() => true);
  expect((await app.dispatcher.drain()).delivered).toBeGreaterThan(20);
  expect((await drain(app.module)).left).toHaveLength(1);
});

it('a follow-up event that outlasts the timeout is returned as left', async () => {
  const over = new AbortController();
  const app = await startChain((count) => count < 6 || once(over.signal, 'abort').then(() => false));
  const { left } = await drain(app.module, { timeoutMs: 2000 }).finally(() => over.abort());
  expect(left).toHaveLength(1);
});
