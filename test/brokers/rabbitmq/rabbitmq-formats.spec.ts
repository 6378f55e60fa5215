import { Controller, UseGuards } from '@nestjs/common';
import { EventPattern, Transport as NestTransport } from '@nestjs/microservices';
import {
  type EventEncoder,
  Inbox,
  InboxEnvelope,
  type InboxSource,
  nestClientSource,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { RabbitmqTransport, type RabbitmqTransportOptions } from 'nestjs-transactional-outbox/rabbitmq';
import { describe, expect, it, vi } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { inboxController, on, publish, startConsumer } from '../settlement/consumer.js';
import { openGolevelup, openRabbitmq } from '../settlement/queues.js';
import { startPlainConsumer } from '../shared/plain-nest.js';
import { closedAfterTest } from '../shared/server-harness.js';

/** The `encode` function and the source of the manual of 0.10.0. */
const encode: EventEncoder = ({
  envelope: { type, payload, version, aggregateType, aggregateId, isOrdered, sequence, createdAt, headers },
}) => ({
  body: JSON.stringify({ pattern: type, data: payload }),
  contentType: 'application/json',
  headers: {
    event: JSON.stringify({
      source: '/nestjs-transactional-outbox',
      version,
      aggregateType,
      aggregateId,
      isOrdered,
      sequence: sequence?.toString(),
      createdAt,
      headers,
    }),
  },
});
const releasedSource: InboxSource = {
  read: (message) => {
    // As in 0.10.0, only `map` reads the header.
    const { event, ...headers } = message.headers;
    const read = nestClientSource().read({ ...message, headers });
    return { ...read, id: headers['amqp-message-id'] ?? message.json.data.eventId, ...JSON.parse(event ?? '{}') };
  },
};

const NEST = { format: 'nest' } as const;

function senderTo({ place }: { place: string }, options: Partial<RabbitmqTransportOptions>) {
  const all = { url: rabbitmq.url, exchange: place, ...options };
  return { transport: closedAfterTest(new RabbitmqTransport(all)) };
}

async function startInbox(source?: InboxSource, canActivate: () => boolean | Promise<boolean> = () => true) {
  const queue = await openRabbitmq();
  const received: ReceivedEvent[] = [];
  @Controller()
  @UseGuards({ canActivate })
  class Shipping {
    @EventPattern<string>('order.placed')
    @Inbox('shipping', { ...(source && { source }), events: ['order.placed'] })
    async onPlaced(@InboxEnvelope() envelope: ReceivedEvent): Promise<void> {
      received.push(envelope);
    }
  }
  return { queue, received, ...(await startConsumer(queue.consumer({ deserializer: undefined }), [Shipping])) };
}

describe.skipIf(rabbitmq.mayLack)('Nest packets on RabbitMQ', () => {
  it.each([
    ['the format', 'no source', NEST, undefined],
    ['the format', 'the source of 0.10.0', NEST, releasedSource],
    ['the "encode" of 0.10.0', 'no source', { encode }, undefined],
    ['the "encode" of 0.10.0', 'its source', { encode }, releasedSource],
  ])('%s brings the metadata to an inbox with %s', async (_, __, options, source) => {
    const { queue, received } = await startInbox(source);
    const metadata = { version: 2, sequence: 7n, isOrdered: true, headers: { tenant: 'Zürich' } };
    const sent = await publish(senderTo(queue, options), metadata);
    await expect.poll(() => received).toMatchObject([{ ...sent, source: '/nestjs-transactional-outbox' }]);
  });

  it('the format has the body and the header of that function, and adds only the type', async () => {
    const queue = await openRabbitmq();
    await publish(senderTo(queue, NEST), await publish(senderTo(queue, { encode })));
    const take = async () => {
      const { content, properties } = Object(await queue.channel.get(queue.place, { noAck: true }));
      return {
        ...properties,
        content,
        headers: { ...properties.headers, event: JSON.parse(properties.headers.event) },
      };
    };
    const released = await take();
    released.headers.event.type = 'order.placed';
    expect(await take()).toEqual(released);
  });

  it('an unchanged Nest consumer gets each payload', async () => {
    const queue = await openRabbitmq();
    const options = { urls: [rabbitmq.url], queue: queue.place, queueOptions: queue.queueOptions };
    const received = await startPlainConsumer({ transport: NestTransport.RMQ, options }, 'order.placed');
    const payloads = [{ id: 1, data: 'a' }, 'text', null];
    for (const payload of payloads) await publish(senderTo(queue, NEST), { payload });
    await expect.poll(() => received).toEqual(payloads);
  });

  it('a payload that resembles a CloudEvent stays the payload', async () => {
    const { queue, received } = await startInbox();
    const { id, payload } = await publish(senderTo(queue, NEST), { payload: { specversion: '1.0', id: 'inner' } });
    await expect.poll(() => received).toMatchObject([{ id, payload }]);
  });

  it('a header "event" with another meaning is left alone', async () => {
    const { queue, received } = await startInbox();
    const own: EventEncoder = async (event) => ({ ...(await encode(event)), headers: { event: '{"version":9}' } });
    await publish(senderTo(queue, { encode: own }));
    await expect.poll(() => received).toMatchObject([{ version: 1 }]);
  });

  it('events without a sequence keep their order behind a slow guard', async () => {
    let open = (_: boolean): void => undefined;
    const gate = new Promise<boolean>((resolve) => {
      open = resolve;
    });
    const { queue, received } = await startInbox(undefined, vi.fn().mockReturnValueOnce(gate).mockReturnValue(true));
    const sender = senderTo(queue, NEST);
    for (const [payload, aggregateId] of ['a', 'a', 'b'].entries())
      await publish(sender, { aggregateId, sequence: undefined, isOrdered: true, payload });
    await expect.poll(() => received).toContainEqual(expect.objectContaining({ aggregateId: 'b' }));
    open(true);
    await expect.poll(() => received.map(({ payload }) => payload)).toEqual([2, 0, 1]);
  });

  it('an encoded event of a type that the handler no longer takes is parked only if it is no duplicate', async () => {
    const queue = await openRabbitmq();
    const consumer = () => queue.consumer({ deserializer: undefined });
    const older = await startConsumer(consumer(), [inboxController('shipping', on('order.placed'))]);
    const sender = senderTo(queue, { encode });
    const event = await publish(sender);
    await expect.poll(older.committed).toHaveLength(1);
    await older.close();
    const shipping = inboxController('shipping', on('order.placed', 'order.paid'), { events: ['order.paid'] });
    const { parked } = await startConsumer(consumer(), [shipping], { database: older.database });
    await publish(sender, event);
    await publish(sender, { aggregateId: event.aggregateId, type: 'order.paid', sequence: undefined, isOrdered: true });
    await expect.poll(() => shipping.work).toHaveBeenCalledOnce();
    expect(await parked.list()).toEqual([]);
    await publish(sender);
    await expect.poll(() => parked.list()).toHaveLength(1);
  });

  it('a handler for a whole queue skips a type that it does not take', async () => {
    const queue = await openGolevelup();
    const { health, parked } = await startConsumer(queue.consumer(), [inboxController('shipping', queue.decorator)]);
    await publish(senderTo(queue, NEST), { type: 'order.paid' });
    await expect.poll(health).toMatchObject({ ignored: 1 });
    expect(await parked.list()).toEqual([]);
  });
});

it.skipIf(rabbitmq.mayLack).each([
  ['cloudEvents_', 1_700_000_000],
  ['cloudEvents:', 1_700_000_000_000],
])('a CloudEvent whose %stime is the AMQP timestamp %i is applied', async (prefix, value) => {
  const { queue, received } = await startInbox();
  const time = { '!': 'timestamp', value };
  const attributes = Object.entries({ specversion: '1.0', id: 'e1', source: '/dotnet', type: 'order.placed', time });
  const headers = Object.fromEntries(attributes.map(([name, attribute]) => [`${prefix}${name}`, attribute]));
  queue.channel.publish(queue.place, 'order.placed', Buffer.from('{}'), { contentType: 'application/json', headers });
  await expect.poll(() => received).toMatchObject([{ id: 'e1', createdAt: new Date('2023-11-14T22:13:20Z') }]);
});
