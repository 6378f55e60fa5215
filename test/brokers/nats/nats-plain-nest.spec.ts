import { Controller } from '@nestjs/common';
import { EventPattern, Transport } from '@nestjs/microservices';
import { Inbox, InboxEnvelope, type ReceivedEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { nats } from '../../support/brokers.js';
import { publish, startConsumer } from '../settlement/consumer.js';
import { openJetStream } from '../settlement/queues.js';
import { encodePacket, startPlainConsumer } from '../shared/plain-nest.js';
import { publishAll } from '../shared/server-harness.js';

const PAYLOADS = [
  { id: 1, amountCents: 5 },
  { name: 'a', data: 'b' },
  { pattern: 'a' },
  { id: 2, response: 'a' },
  { id: 3 },
];

describe.skipIf(nats.mayLack)("an unchanged consumer on Nest's NATS server", () => {
  it.each([
    ['misreads only a payload that looks like a packet', undefined, [PAYLOADS[0], 'b', undefined, { id: 3 }]],
    ['gets every payload that "encode" wraps', encodePacket, PAYLOADS],
  ])('%s, and misses what was sent before its start', async (_, encode, expected) => {
    const queue = await openJetStream(encode);
    await publish(queue);
    const received = await startPlainConsumer(
      { transport: Transport.NATS, options: { servers: [nats.url] } },
      queue.place,
    );
    // Nest does not wait until the server has the subscription.
    await expect.poll(() => publish(queue, { payload: 'ready' }).then(() => received)).toContain('ready');
    await publishAll(queue.transport, PAYLOADS);
    await expect.poll(() => received.filter((data) => data !== 'ready')).toEqual(expected);
  });
});

it.skipIf(nats.mayLack)("an inbox handler on Nest's NATS server gets payloads that look like packets", async () => {
  const queue = await openJetStream();
  const received: unknown[] = [];
  @Controller()
  class Shipping {
    @EventPattern<string>(queue.place)
    @Inbox('shipping')
    async onEvent(@InboxEnvelope() { payload }: ReceivedEvent): Promise<void> {
      received.push(payload);
    }
  }
  await startConsumer({ transport: Transport.NATS, options: { servers: [nats.url] } }, [Shipping]);
  await expect.poll(() => publish(queue, { payload: 1 }).then(() => received)).toContain(1);
  await publishAll(queue.transport, PAYLOADS);
  await expect.poll(() => received).toEqual(expect.arrayContaining(PAYLOADS));
});
