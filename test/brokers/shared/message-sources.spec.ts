import { randomUUID } from 'node:crypto';
import { type ConsumeMessage, connect } from 'amqplib';
import { CloudEventDeserializer } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { KafkaMessage } from '../../../libs/outbox/src/brokers/kafka/consumer/kafka-message.js';
import { RabbitmqMessage } from '../../../libs/outbox/src/brokers/rabbitmq/consumer/rabbitmq-message.js';
import type { ConsumedMessage } from '../../../libs/outbox/src/brokers/shared/message-server/message-context.js';
import { MessageServer, readParts } from '../../../libs/outbox/src/brokers/shared/message-server/message-server.js';
import { resolveLimits } from '../../../libs/outbox/src/brokers/shared/message-server/message-server-options.js';
import { InProcessHandlers } from '../../../libs/outbox/src/core/listeners/in-process-handlers.js';
import { ListenerSlots } from '../../../libs/outbox/src/core/listeners/listener-slots.js';
import { orderPlaced } from '../../core/inbox/inbox-app.js';
import { Arrivals } from '../../core/transport/held-events.js';
import { rabbitmq } from '../../support/brokers.js';
import { startInboxMicroservice } from './inbox-service.js';

const DELAY_MS = 200;

it.skipIf(rabbitmq.mayLack)('only the failed message is requeued in RabbitMQ, after its retry delay', async () => {
  const connection = await connect(rabbitmq.url);
  const channel = await connection.createChannel();
  const arrivals = new Arrivals<ConsumeMessage>();
  const { queue } = await channel.assertQueue(`test-${randomUUID()}`, { exclusive: true });
  await channel.consume(queue, (message) => message !== null && arrivals.add(message));
  for (const body of ['first', 'second']) channel.sendToQueue(queue, Buffer.from(body));
  const [first, second] = await arrivals.take(2);
  const received = (message: ConsumeMessage | undefined) =>
    new RabbitmqMessage({ getMessage: () => message, getChannelRef: () => channel } as never);
  const failedAt = performance.now();
  received(second).deliverAgain(DELAY_MS);
  const again = await arrivals.take(1);
  expect(performance.now() - failedAt).toBeGreaterThan(DELAY_MS - 20);
  channel.sendToQueue(queue, Buffer.from('third')); // behind what else came back
  again.push(...(await arrivals.take(1)));
  expect(again.map(({ content }) => content.toString())).toEqual(['second', 'third']);
  for (const message of [first, ...again]) received(message).accept();
  await connection.close();
});

it('a Kafka partition is rewound to the failed message and paused for the retry delay', async () => {
  const calls: string[] = [];
  const rested = new Promise<void>((resolve) => {
    const consumer = {
      seek: ({ offset }: { offset: string }) => calls.push(`seek ${offset}`),
      pause: () => calls.push('pause'),
      resume: () => {
        calls.push('resume');
        resolve();
      },
    };
    const context = {
      getMessage: () => ({ offset: '7' }),
      getTopic: () => 'orders',
      getPartition: () => 2,
      getConsumer: () => consumer,
    };
    new KafkaMessage(context as never).deliverAgain(DELAY_MS);
  });
  const startedAt = performance.now();
  expect(calls).toEqual(['seek 7', 'pause']);
  await rested;
  expect(performance.now() - startedAt).toBeGreaterThan(DELAY_MS - 20);
  expect(calls).toEqual(['seek 7', 'pause', 'resume']);
});

it('CloudEventDeserializer routes a RabbitMQ message that is not an event to the "unreadable" pattern', () => {
  const deserializer = new CloudEventDeserializer();
  expect(deserializer.deserialize('no JSON at all')).toMatchObject({ pattern: 'unreadable' });
  expect(deserializer.deserialize({ amountCents: 1 }, { headers: {} })).toMatchObject({ pattern: 'unreadable' });
  expect(deserializer.deserialize({}, { headers: { cloudEvents_type: 'order.placed' } })).toMatchObject({
    pattern: 'order.placed',
  });
});

it('an in-process delivery rejects if the handler ran without the inbox guard', async () => {
  const handler = { where: 'Shipping.onPlaced', consumer: 'shipping', types: new Set(['order.placed']), form: {} };
  const handlers = {
    register: () => undefined,
    all: [{ handler, method: { isInProcess: true } }],
    instanceOf: () => ({}),
    wrapperOf: () => undefined,
  };
  const caller = { prepare: () => async () => undefined, watch: { explain: () => undefined } };
  const inProcess = new InProcessHandlers(
    handlers as never,
    caller as never,
    new ListenerSlots({ limit: 1, ceiling: 1 }),
  );
  await expect(inProcess.handle('shipping', { type: 'order.placed', payload: {} } as never)).rejects.toThrow(
    /did not call the listener/,
  );
});

class UnacknowledgingServer extends MessageServer {
  asked = 0;

  constructor() {
    super(resolveLimits('UnacknowledgingServer', {}, 1));
  }

  protected open = async () => [];
  protected renew = async () => undefined;
  protected disconnect = async () => undefined;
  protected redeliveryTimeoutMs = () => 60_000;
  unwrap = <T>(): T => undefined as T; // there is no client

  receive(body: string): Promise<boolean> {
    const message: ConsumedMessage = {
      source: 'a test',
      contentType: 'application/cloudevents+json',
      headers: {},
      body: Buffer.from(body),
    };
    return this.take(message, readParts(message, undefined, 'place'), {
      accept: async () => {
        this.asked += 1;
        throw new Error('the connection is lost');
      },
      deliverAgain: async () => undefined,
    });
  }
}

describe('when the broker does not receive the acknowledgement', () => {
  it('the redelivered event is a duplicate: it is applied once, and no failure is counted', async () => {
    const strategy = new UnacknowledgingServer();
    const service = await startInboxMicroservice({ strategy });
    const { id, type, data } = orderPlaced();
    const event = { specversion: '1.0', source: '/orders', id, type, data };
    for (const _ of [1, 2]) await strategy.receive(JSON.stringify(event));
    expect([await service.effects('shipping'), await service.effects('inventory')]).toEqual([1, 1]);
    expect(strategy.asked).toBe(2);
    expect(await service.database.query('select 1 from processed_events_failed')).toEqual([]);
    expect(service.filtered).toEqual([]);
    await service.close();
  });
});
