import { randomUUID } from 'node:crypto';
import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import { Redis } from 'ioredis';
import { Inbox, InboxEnvelope, InboxTransaction, type ReceivedEvent } from 'nestjs-transactional-outbox';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import type { EntityManager } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { redis } from '../../support/brokers.js';
import { type InboxMicroservice, startInboxMicroservice } from './inbox-service.js';

const PATIENT = { timeout: 15_000 };

interface Order {
  readonly items: string[];
}

let handle: (manager: EntityManager, orders: Order[]) => Promise<void>;

@Controller()
class Handlers {
  @Inbox('shipping')
  @EventPattern<string>('order.placed')
  onPlaced(
    @Payload() order: Order,
    @InboxEnvelope() event: ReceivedEvent,
    @InboxTransaction() manager: EntityManager,
  ): Promise<void> {
    return handle(manager, [order, event.payload as Order]);
  }
}

describe.skipIf(redis.mayLack)('a database error in a broker handler', () => {
  let service: InboxMicroservice;
  let stream: string;

  beforeEach(async () => {
    stream = `test-${randomUUID()}`;
    const strategy = new RedisStreamsServer({
      activeConsumer: false,
      redis: redis.url,
      streams: [stream],
      group: 'shipping',
    });
    service = await startInboxMicroservice({ strategy }, { parkAfter: 1 }, [Handlers]);
  });

  afterEach(async () => {
    await service.close();
    const client = new Redis(redis.url);
    await client.del(stream);
    client.disconnect();
  });

  async function publish(): Promise<void> {
    const transport = new RedisStreamsTransport({ redis: redis.url, stream: () => stream });
    await publishOne(transport, outgoingEvent({ payload: { items: ['a', 'b'] } }));
    await transport.close();
  }

  it('is retried with the original payload, although the handler modified it', async () => {
    const seen: string[][] = [];
    handle = async (manager, orders) => {
      seen.push(orders.flatMap(({ items }) => items.splice(0)));
      if (seen.length < 3) await manager.query('do $$ begin raise deadlock_detected; end $$');
    };
    await publish();
    await expect.poll(() => service.database.query('select 1 from processed_events'), PATIENT).toHaveLength(1);
    expect(seen).toEqual(Array(3).fill(['a', 'b', 'a', 'b']));
  });

  it('parks a message whose handler exceeds idle_in_transaction_session_timeout', async () => {
    handle = async (manager) => {
      await manager.query('set local idle_in_transaction_session_timeout = 20');
      await vi.waitUntil(() => manager.queryRunner?.isReleased, PATIENT);
    };
    await publish();
    await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(1);
  });

  it('parks a message if a non-database error has a code that resembles the SQLSTATE of an outage', async () => {
    handle = () => Promise.reject(new Error('payment failed', { cause: { code: '58001' } }));
    await publish();
    await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(1);
  });

  it('parks a message whose handler exceeds temp_file_limit', async () => {
    handle = (manager) => manager.query('do $$ begin raise configuration_limit_exceeded; end $$');
    await publish();
    await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(1);
  });
});
