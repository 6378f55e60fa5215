import { randomUUID } from 'node:crypto';
import { ClientProxyFactory, MessagePattern, type RmqContext, Transport } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import type { InboxSource } from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { describe, expect, it, onTestFinished } from 'vitest';
import { publishOne } from '../../core/transport/transport-events.js';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { ORDERED_QUEUE } from '../../support/rabbitmq-queue.js';
import { controller, inboxController, on, publish, startConsumer, UNORDERED } from './consumer.js';
import { openRabbitmq } from './queues.js';

const UNCHANGED = { deserialize: (packet: unknown) => packet };
const WILDCARDS = { wildcards: true };

describe.skipIf(rabbitmq.mayLack)("Nest's RabbitMQ server with wildcards", () => {
  it('gives an event with a custom routing key to inbox handlers, and to no others', async () => {
    const queue = await openRabbitmq(() => 'tenant.7');
    const ordinary = controller('Metrics', on('order.placed', 'order.paid'));
    const controllers = [ordinary, inboxController('shipping', on('order.placed'))];
    const { committed } = await startConsumer(queue.consumer(WILDCARDS), controllers);
    await publish(queue, { type: 'order.paid' });
    await publish(queue);
    await expect.poll(committed).toEqual(['shipping']);
    expect(ordinary.work).not.toHaveBeenCalled();
  });

  it('gives plain JSON to a source', async () => {
    const queue = await openRabbitmq();
    const source: InboxSource = { read: ({ json }) => ({ id: json.id, type: 'order.placed', payload: json }) };
    const shipping = inboxController('shipping', on('order.placed', 'unreadable'), { source });
    const { committed } = await startConsumer(queue.consumer(WILDCARDS), [shipping]);
    await queue.publishRaw('{"id":"1"}');
    await expect.poll(committed).toEqual(['shipping']);
  });

  it.each(['other', '#'])('parks an unreadable body, beside an ordinary handler of "%s"', async (pattern) => {
    const queue = await openRabbitmq();
    const controllers = [inboxController('shipping', on('order.placed')), controller('Metrics', on(pattern))];
    const { parked } = await startConsumer(queue.consumer(WILDCARDS), controllers);
    await queue.publishRaw('not JSON');
    await expect.poll(() => parked.list()).toMatchObject([{ body: Buffer.from('not JSON') }]);
  });

  it('skips a type without a handler if Nest keeps it from an ordinary handler of "unreadable"', async () => {
    const queue = await openRabbitmq();
    const controllers = [inboxController('shipping', on('order.placed')), controller('Metrics', on('unreadable'))];
    const { health, parked } = await startConsumer(
      queue.consumer({ ...WILDCARDS, deserializer: undefined }),
      controllers,
    );
    await publish(queue, { type: 'order.paid' });
    await expect.poll(health).toMatchObject({ ignored: 1 });
    expect(await parked.list()).toEqual([]);
  });
});

describe.skipIf(rabbitmq.mayLack)("an ordinary handler on Nest's RabbitMQ server", () => {
  it.each([
    ['fails with nackOnInternalError', () => Promise.reject(new Error('no metrics'))],
    [
      'acknowledges it, and then rejects it after an error',
      (context: RmqContext) => {
        context.getChannelRef().ack(context.getMessage());
        context.getChannelRef().nack(context.getMessage(), false, false);
      },
    ],
    ['acknowledges it', (context: RmqContext) => context.getChannelRef().ack(context.getMessage())],
  ])("does not settle an inbox handler's message if it %s", async (_, work) => {
    const queue = await openRabbitmq();
    const ordinary = controller('Metrics', on('order.placed', 'order.paid'));
    const shipping = inboxController('shipping', on('order.placed'));
    ordinary.work.mockImplementation(work);
    shipping.work.mockRejectedValueOnce(new Error('out of stock'));
    const options = queue.consumer({ nackOnInternalError: true, prefetchCount: 1 });
    const { committed } = await startConsumer(options, [ordinary, shipping]);
    // A message arrives only after the previous one is settled, and the first is only for the ordinary handler.
    for (const type of ['order.paid', 'order.placed', 'order.placed']) await publish(queue, { type, ...UNORDERED });
    await expect.poll(committed).toHaveLength(2);
  });

  it('has its oversized messages discarded by Nest', async () => {
    const queue = await openRabbitmq();
    const controllers = [controller('Metrics', on('order.paid')), inboxController('shipping', on('order.placed'))];
    const { logged, parked } = await startConsumer(queue.consumer({ maxMessageSize: 1 }), controllers);
    await publish(queue, { type: 'order.paid' });
    await expect.poll(() => logged(/Message skipped/)).toHaveLength(1);
    expect(await parked.list()).toEqual([]);
  });
});

describe('a failing @MessagePattern handler', () => {
  const { hostname: host, port } = new URL(redis.url);
  const SERVERS = [
    ['TCP', false, async () => ({ host: '127.0.0.1', port: await findFreePort() })],
    ['TCP', false, async () => ({ host: '127.0.0.1', port: await findFreePort(), deserializer: UNCHANGED })],
    ['REDIS', redis.mayLack, async () => ({ host, port: Number(port) })],
    ['NATS', nats.mayLack, async () => ({ servers: [nats.url] })],
    [
      'RMQ',
      rabbitmq.mayLack,
      async () => ({ urls: [rabbitmq.url], queue: (await openRabbitmq()).place, queueOptions: ORDERED_QUEUE }),
    ],
  ] as const;

  for (const [index, [name, mayLack, address]] of SERVERS.entries()) {
    it.skipIf(mayLack)(
      `on server ${index + 1} (${name}) returns its error for a request, and parks an emitted event`,
      async () => {
        const pattern = randomUUID();
        const options = await address();
        const shipping = inboxController('shipping', MessagePattern(pattern));
        shipping.work.mockRejectedValue(new Error('out of stock'));
        const server = { transport: Transport[name], options: { ...options, noAck: false } };
        const { parked } = await startConsumer(server as never, [shipping]);
        const client = ClientProxyFactory.create({ ...server, options } as never);
        onTestFinished(() => client.close());
        const by = (method: 'send' | 'emit') => new ClientProxyTransport({ client, method, pattern: () => pattern });

        const error = expect.stringContaining('Internal server error');
        expect(await publishOne(by('send'))).toMatchObject({ kind: 'retry', error });
        const { id } = await publish({ transport: by('emit') });
        await expect.poll(() => parked.list()).toMatchObject([{ messageId: id }]);
      },
    );
  }
});

describe.skipIf(rabbitmq.mayLack)('an oversized RabbitMQ message', () => {
  it("of a Nest client is parked only for its pattern's inbox handlers", async () => {
    const queue = await openRabbitmq();
    const { parked, committed } = await startConsumer(
      queue.consumer({ ...WILDCARDS, maxMessageSize: 1, prefetchCount: 1 }),
      [
        controller('Metrics', on('#')),
        inboxController('refunds', on('order.refunded'), {}),
        inboxController('shipping', on('order.placed'), {}),
      ],
    );
    const client = ClientProxyFactory.create({
      transport: Transport.RMQ,
      options: { urls: [rabbitmq.url], queue: queue.place, queueOptions: queue.queueOptions },
    });
    onTestFinished(() => client.close());
    for (const type of ['thumbnail', 'order.placed'])
      await publish({ transport: new ClientProxyTransport({ client }) }, { type });
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
    await parked.redrive();
    expect(await committed()).toEqual(['shipping']);
  });

  it('in structured mode is parked for the handler of its type', async () => {
    const queue = await openRabbitmq();
    const controllers = [
      inboxController('refunds', on('order.refunded'), {}),
      inboxController('shipping', on('order.placed'), {}),
    ];
    const { parked } = await startConsumer(queue.consumer({ maxMessageSize: 1 }), controllers);
    const event = { specversion: '1.0', id: '1', source: '/orders', data: {}, type: 'order.placed' };
    queue.channel.sendToQueue(queue.place, Buffer.from(JSON.stringify(event)));
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
  });

  it.each(['order.placed', 'order.*'])(
    'of an ordinary handler is left to Nest, beside an inbox handler of %s',
    async (pattern) => {
      const queue = await openRabbitmq();
      const controllers = [controller('Photos', on('photo')), inboxController('shipping', on(pattern), {})];
      const { parked, logged } = await startConsumer(queue.consumer({ ...WILDCARDS, maxMessageSize: 1 }), controllers);
      for (const type of ['photo', 'order.placed']) {
        const event = { specversion: '1.0', id: type, source: '/orders', data: { type: 'photo' }, type };
        queue.channel.sendToQueue(queue.place, Buffer.from(JSON.stringify(event)));
      }
      await expect.poll(() => logged(/Message skipped/)).toHaveLength(1);
      await expect
        .poll(async () => (await parked.list()).map(({ body }) => JSON.parse(String(body)).id))
        .toEqual(['order.placed']);
    },
  );

  it('in a custom format is left to Nest or parked once, according to the type that the deserializer reads', async () => {
    const queue = await openRabbitmq();
    const deserializer = { deserialize: (data: { type?: string }) => ({ pattern: data.type ?? 'unknown', data }) };
    const controllers = [controller('Mail', on('email')), inboxController('shipping', on('order.placed'))];
    const { parked, logged, close } = await startConsumer(
      queue.consumer({ maxMessageSize: 1, deserializer }),
      controllers,
    );
    const bodies = ['{"type":"email"}', '{"type":"order.placed"}'];
    for (const body of bodies) queue.channel.sendToQueue(queue.place, Buffer.from(body));
    await expect.poll(() => logged(/Message skipped/)).toHaveLength(1);
    await expect.poll(async () => (await parked.list()).map(({ body }) => String(body))).toEqual(bodies.slice(1));
    await close();
    expect(logged(/refused/)).toHaveLength(1);
  });

  it.each(['ignores', 'rejects'])('is parked if the deserializer %s a leading type alone', async (reaction) => {
    const queue = await openRabbitmq();
    const deserializer = {
      deserialize(data: Record<string, string>) {
        if (reaction === 'rejects' && data.type && !data.kind) throw new Error('kind is required');
        return { pattern: data.kind ?? 'unknown', data };
      },
    };
    const controllers = [controller('Mail', on('email')), inboxController('shipping', on('order.placed'))];
    const { parked } = await startConsumer(queue.consumer({ maxMessageSize: 1, deserializer }), controllers);
    queue.channel.sendToQueue(queue.place, Buffer.from('{"type":"email","kind":"order.placed"}'));
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
  });

  it("in a custom format is parked although its data has an ordinary handler's type", async () => {
    const queue = await openRabbitmq();
    const deserializer = {
      deserialize: (data: Record<string, string>) => ({ pattern: data.type ?? data.kind ?? 'unknown', data }),
    };
    const controllers = [controller('Mail', on('email')), inboxController('shipping', on('order.placed'))];
    const { parked } = await startConsumer(queue.consumer({ maxMessageSize: 1, deserializer }), controllers);
    queue.channel.sendToQueue(queue.place, Buffer.from('{"kind":"order.placed","contact":{"type":"email"}}'));
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
  });

  it.each(['orders', undefined])(
    'is parked if a custom deserializer reads the body, with the default %s',
    async (fallback) => {
      const queue = await openRabbitmq();
      const deserializer = { deserialize: (data: { kind?: string }) => ({ pattern: data.kind ?? fallback, data }) };
      const { parked } = await startConsumer(queue.consumer({ maxMessageSize: 1, deserializer }), [
        inboxController('shipping', on('orders')),
      ]);
      const { id } = await publish(queue, { payload: { kind: 'orders' } });
      await expect.poll(() => parked.list()).toMatchObject([{ messageId: id }]);
    },
  );
});

it.skipIf(rabbitmq.mayLack)('a RabbitMQ packet with an id but no reply address is retried as an event', async () => {
  const queue = await openRabbitmq();
  const shipping = inboxController('shipping', MessagePattern('order.placed'));
  shipping.work.mockRejectedValueOnce(new Error('out of stock'));
  const { committed } = await startConsumer(queue.consumer(), [shipping]);
  const data = { specversion: '1.0', id: '1', source: '/orders', type: 'order.placed', data: {} };
  await queue.publishRaw(JSON.stringify({ pattern: 'order.placed', data, id: '1' }));
  await expect.poll(committed).toEqual(['shipping']);
});
