import { Injectable } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import {
  AggregateId,
  type EventClass,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxDispatcher,
  OutboxEvent,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { emit, listening, query } from './batch-app.js';
import { ItemSold, useApplications } from './listener-app.js';

@OutboxEvent('item.returned', { aggregate: 'item' })
class ItemReturned {
  @AggregateId()
  sku = 'lamp';
}

describe.each<OnOutboxEventOptions>([
  {},
  { transaction: false, ordered: true },
  { batch: {} },
  { batch: { isolate: true } },
])('an event type that only a newer process has a listener for, with %j', (options) => {
  const { start, logs } = useApplications();

  async function release(...added: EventClass[]): Promise<TestingModule> {
    @Injectable()
    class Stock {
      @OnOutboxEvent('stock', ItemSold, ...added, { maxAttempts: 1, ...options })
      count(event: unknown): void {
        expect(event).toBeDefined();
      }
    }
    return start({ outbox: listening(), providers: [Stock] });
  }

  async function rollOut(): Promise<{ older: TestingModule; newer: TestingModule }> {
    const older = await release();
    const newer = await release(ItemReturned);
    await emit(newer, [new ItemReturned(), Object.assign(new ItemSold(), { sku: 'lamp' })]);
    return { older, newer };
  }

  const drain = (app: TestingModule) => app.get(OutboxDispatcher).drain();

  it('is deferred with a reason and spends no attempt, until the newer process handles it', async () => {
    const { older, newer } = await rollOut();
    expect(await drain(older)).toMatchObject({ delivered: 1, dead: 0, retried: 0 });
    const reason = 'no handler of consumer "stock" accepts "item.returned"';
    expect(await query(older, 'select attempts, last_error from outbox_delivery')).toEqual([
      { attempts: 0, last_error: expect.stringContaining(reason) },
    ]);
    expect(logs).toContainEqual(expect.stringMatching(/message deferred.*item.returned/));

    await query(newer, 'update outbox_delivery set available_at = now()');
    expect(await drain(newer)).toMatchObject({ delivered: 1 });
  });

  // A listener without a transaction writes no records.
  if (options.transaction !== false) {
    it('is a duplicate in a replay if it was processed, and a new event of that type still waits', async () => {
      const { older, newer } = await rollOut();
      await drain(newer);
      await newer.get(ReplayService).replay({ destination: 'stock' }, byHand);
      await emit(newer, [new ItemReturned()]);
      expect(await drain(older)).toMatchObject({ delivered: 2 });
      expect(await query(older, 'select from outbox_delivery')).toHaveLength(1);
      expect(await query(older, 'select from processed_events')).toHaveLength(2);
    });
  }

  it('becomes a dead letter after maxDeferAgeMs', async () => {
    const { older } = await rollOut();
    await query(older, "update outbox_delivery set created_at = now() - interval '8 days'");
    expect(await drain(older)).toMatchObject({ delivered: 1, dead: 1 });
    expect(await query(older, 'select last_error from outbox_delivery')).toEqual([
      { last_error: expect.stringMatching(/deferred for longer than .* "item.returned"/) },
    ]);
  });
});
