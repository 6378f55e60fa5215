import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { OnOutboxEvent, OutboxDispatcher, type OutboxRootOptions, OutboxService } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { OutcomeWriter } from '../../../libs/outbox/src/core/dispatch/finalize/outcome-writer.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { noted, OrderNoted, OrderStep, step } from '../../support/outbox-app.js';
import { Stock, useApplications } from './listener-app.js';

interface Case {
  readonly options?: { readonly transaction?: false; readonly maxAttempts?: number };
  readonly hooks?: OutboxRootOptions['hooks'];
  readonly isOrdered?: boolean;
  readonly fails?: boolean;
}

const { start } = useApplications();

/** How long the writer plans to keep each outcome. The clock stands still while it decides. */
function watchWaits(): number[] {
  const waitsMs: number[] = [];
  const { add } = OutcomeWriter.prototype;
  const spy = vi.spyOn(OutcomeWriter.prototype, 'add').mockImplementation(function (this: OutcomeWriter, ...args) {
    const now = performance.now();
    const clock = vi.spyOn(performance, 'now').mockReturnValue(now);
    add.apply(this, args);
    waitsMs.push(this.shouldFlush ? 0 : Math.round(this.flushAt - now));
    clock.mockRestore();
  });
  onTestFinished(() => spy.mockRestore());
  return waitsMs;
}

/** Drains a claim of two events. Resolves when one call has ended; the other lasts until `finish()`. */
async function endOneOfTwo({ options = {}, hooks, isOrdered, fails }: Case) {
  const slow = gate();
  let calls = 0;
  @Injectable()
  class Shipping {
    @OnOutboxEvent('shipping', OrderNoted, OrderStep, options)
    async onOrder(): Promise<void> {
      calls += 1;
      if (calls === 1) await slow.opened;
      else if (fails) throw new Error('out of stock');
    }
  }
  const app = await start({
    providers: [Shipping],
    outbox: { listeners: { transport: new InProcessTransport() }, hooks },
  });
  const outbox = app.get(OutboxService);
  const events = [randomUUID(), randomUUID()].map((id) => (isOrdered ? step(id, 1) : noted(id)));
  await outbox.transaction(() => outbox.emit(events));
  const waitsMs = watchWaits();
  const drained = app.get(OutboxDispatcher).drain();
  await eventually(() => expect(waitsMs).toHaveLength(1));
  const finish = () => {
    slow.open();
    return drained;
  };
  return { app, waitsMs, finish };
}

describe('an outcome waits for the others of its claim', () => {
  it('for 100 ms if the inbox has its record, and the last one does not delay drain()', async () => {
    const { app, waitsMs, finish } = await endOneOfTwo({});
    await eventually(async () =>
      expect(await app.get(DataSource).query('select from outbox_delivery')).toHaveLength(1),
    );
    expect(await finish()).toMatchObject({ delivered: 2 });
    expect(waitsMs).toEqual([100, 0]);
  });

  it.each<[string, Case]>([
    ['without a transaction', { options: { transaction: false } }],
    ['on the last attempt', { options: { maxAttempts: 1 } }],
    ['if the listener failed', { fails: true }],
    ['with an onDelivered hook', { hooks: { onDelivered: vi.fn() } }],
  ])('for 10 ms %s', async (_, given) => {
    const { waitsMs, finish } = await endOneOfTwo(given);
    await finish();
    expect(waitsMs[0]).toBe(10);
  });

  it('for at most 25 ms if the next event of its aggregate could wait for it', async () => {
    const { waitsMs, finish } = await endOneOfTwo({ isOrdered: true });
    await finish();
    expect(waitsMs[0]).toBeLessThanOrEqual(25);
  });

  it('and is written at shutdown', async () => {
    const { app, finish } = await endOneOfTwo({});
    await Promise.all([app.close(), finish()]);
    const next = await start({ providers: [Stock], outbox: { listeners: { transport: new InProcessTransport() } } });
    expect(await next.get(DataSource).query('select from outbox_delivery')).toEqual([]);
  });
});

it('an outcome waits for its follower, also while other outcomes are written', async () => {
  const [isLast, slow] = [gate(), gate()];
  @Injectable()
  class Shipping {
    @OnOutboxEvent('shipping', OrderNoted, OrderStep)
    async onOrder(event: OrderNoted | OrderStep): Promise<void> {
      if (!(event instanceof OrderStep) || event.step === 1) return;
      isLast.open();
      await slow.opened;
    }
  }
  const app = await start({
    providers: [Shipping],
    outbox: { listeners: { transport: new InProcessTransport() }, dispatcher: { schedule: 'loop' } },
  });
  const outbox = app.get(OutboxService);
  const queued = () => app.get(DataSource).query('select ordering_key is not null as is_ordered from outbox_delivery');
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  try {
    await outbox.transaction(() => outbox.emit([step('a', 1), step('a', 2)]));
    await isLast.opened;
    await outbox.transaction(() => outbox.emit(noted(randomUUID())));
    await eventually(async () => expect(await queued()).not.toContainEqual({ is_ordered: false }));
    expect(await queued()).toHaveLength(2);
    clock.mockRestore();
    await eventually(async () => expect(await queued()).toHaveLength(1));
  } finally {
    slow.open();
  }
});
