import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import {
  Inbox,
  type InboxMessage,
  InboxService,
  OnOutboxEvent,
  ParkedMessageService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { EVENT_HANDLERS, type EventHandlers } from '../../../../libs/outbox/src/core/event/handlers.js';
import { closedAfterTest, PATIENT } from '../../../brokers/shared/server-harness.js';
import { gate } from '../../../support/gate.js';
import { OrderPlaced, startInboxApp } from '../inbox-app.js';
import { REDIS } from './brokers.js';
import { eventOf, openLedger, publish } from './ledger.js';
import { STORES } from './stores.js';

const received = (step: string, source = '/orders'): ReceivedEvent => ({ ...eventOf(step).envelope, source });

describe('onStale', () => {
  it.each(Object.entries(STORES))(
    '%s: skips only older events for the same consumer, producer and aggregate',
    async (_, imports) => {
      const app = closedAfterTest(await Test.createTestingModule({ imports: await imports() }).compile());
      await app.init();
      const apply = (event: InboxMessage['event'], consumer = 'ledger', work = async () => undefined) =>
        app.get(InboxService).process({ consumer, event, onStale: 'skip' }, work);
      await expect(apply(received('a:50'), 'ledger', () => Promise.reject(new Error('failed')))).rejects.toThrow(
        'failed',
      );
      const skipped: string[] = [];
      for (const step of ['a:9', 'a:10', 'a:8', 'a:9', 'a:10', 'b:1', 'a', `a:${2n ** 70n}`, 'a:11']) {
        if ('isStale' in (await apply(received(step)))) skipped.push(step);
      }
      expect(skipped).toEqual(['a:8', 'a:9', 'a:11']);
      expect(await apply({ ...received('b'), sequence: '000' })).toMatchObject({ isStale: true });
      await expect(apply({ ...received('b'), sequence: 1.5 })).rejects.toThrow('not a non-negative integer');
      expect(await apply(received('a:1'), 'audit')).toMatchObject({ outcome: 'processed' });
      expect(await apply(received('a:1', '/returns'))).toMatchObject({ outcome: 'processed' });
      await apply(received('a:2', 'Kafka topic "orders", partition 0, offset 7'));
      expect(await apply(received('a:1', 'Kafka topic "orders", partition 0, offset 8'))).toMatchObject({
        isStale: true,
      });
    },
  );

  it('skips an older event after waiting for the commit of a newer event that is still being applied', async () => {
    const { app, database } = closedAfterTest(await startInboxApp({ controllers: [] }));
    const [started, commit] = [gate(), gate()];
    const apply = (step: string) =>
      app.get(InboxService).process({ consumer: 'ledger', event: received(step), onStale: 'skip' }, () => {
        started.open();
        return commit.opened;
      });
    const results = Promise.all([apply('a:2'), started.opened.then(() => apply('a:1'))]);
    const waiting = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
    await expect.poll(() => database.query(waiting), PATIENT).toHaveLength(1);
    commit.open();
    expect(await results).toMatchObject([{ outcome: 'processed' }, { isStale: true }]);
  });

  it.skipIf(REDIS.mayLack).each([
    ['skip', []],
    ['park', [{ error: expect.stringContaining('is stale') }]],
  ] as const)(
    '%s: a stale event does not reach the broker handler, and later events are applied',
    async (onStale, parked) => {
      const [queue, ledger] = [await REDIS.open(), await openLedger()];
      await publish(queue, 'a:2', 'a:1', 'a:3');
      const service = await ledger.start(queue.consumer(), { consumer: { onStale } });
      await expect.poll(ledger.effects, PATIENT).toEqual(['a:2', 'a:3']);
      expect(await service.get(ParkedMessageService).list()).toMatchObject(parked);
    },
  );

  it('applies to listeners', async () => {
    @Injectable()
    class Listener {
      @OnOutboxEvent('ledger', OrderPlaced, { onStale: 'park' })
      async apply(): Promise<string> {
        return 'applied';
      }
    }
    const { app } = closedAfterTest(await startInboxApp({ controllers: [], providers: [Listener] }));
    const listeners = app.get<EventHandlers>(EVENT_HANDLERS);
    await listeners.handle('ledger', received('a:2'));
    await expect(listeners.handle('ledger', received('a:1'))).rejects.toMatchObject({ code: 'NON_RETRYABLE' });
  });

  it('rejects an unknown policy when the handler is defined', () => {
    expect(() => Inbox('ledger', { onStale: 'Skip' as never })(class {})).toThrow(`use 'skip', 'park' or 'apply'`);
  });
});
