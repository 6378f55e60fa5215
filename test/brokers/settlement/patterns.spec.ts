import { Dependencies, type Type } from '@nestjs/common';
import { EventPattern, MessagePattern, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { findFreePort } from 'embedded-postgres-server';
import { AggregateId, type InboxSource, OutboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { OrderPlaced } from '../../core/inbox/inbox-app.js';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { CustomServer } from '../shared/custom-server.js';
import { controller, inboxController, on, PLACED, publish, startConsumer, UNORDERED } from './consumer.js';
import { openJetStream, openRabbitmq, openRedis, openSqs } from './queues.js';

const OWN_SERVERS = [
  { name: 'JetStream', mayLack: nats.mayLack, open: openJetStream },
  { name: 'Redis Streams', mayLack: redis.mayLack, open: openRedis },
  { name: 'SQS', mayLack: false, open: openSqs },
];
const PROBLEM = /^(warn|error)/;
const IN_PROVIDER = /shipping.handle will not get "order.placed".*"controllers"/;
const misses = (name: string, type: string): string => `${name}.handle would miss "${type}"`;
const PAID = { type: 'order.paid' };

for (const { name, mayLack, open } of OWN_SERVERS) {
  describe.skipIf(mayLack)(`the server for ${name}`, () => {
    it('does not start with a handler under "providers", and leaves the messages to another process', async () => {
      const queue = await open();
      await publish(queue);
      const shipping = inboxController('shipping', on('order.placed'));
      await expect(startConsumer(queue.consumer(), [], { providers: [shipping] })).rejects.toThrow(IN_PROVIDER);
      const { committed } = await startConsumer(queue.consumer(), [shipping]);
      await expect.poll(committed).toHaveLength(1);
    });

    it('does not start without a handler', async () => {
      await expect(startConsumer((await open()).consumer(), [])).rejects.toThrow(/has no handler.*"controllers"/);
    });

    it.each(['order.plcaed', 'order.*'])('does not start with the pattern %s for "order.placed"', async (pattern) => {
      const starting = startConsumer((await open()).consumer(), [inboxController('shipping', on(pattern))]);
      await expect(starting).rejects.toThrow(misses('shipping', 'order.placed'));
    });

    it('parks a message without a type for a @MessagePattern handler, which gets it in a redrive', async () => {
      const queue = await open();
      const read = vi.fn<InboxSource['read']>().mockRejectedValue(new Error('unknown format'));
      const shipping = inboxController('shipping', MessagePattern(queue.place), { ...PLACED, source: { read } });
      const { parked, committed } = await startConsumer(queue.consumer(), [shipping]);
      await queue.publishRaw('{"id":"1"}');
      await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping', eventType: undefined }]);
      read.mockImplementation(({ json }) => ({ id: json.id, type: 'order.placed', payload: json }));
      expect((await parked.redrive()).failed).toEqual([]);
      expect(await committed()).toEqual(['shipping']);
    });

    it("keeps an inbox handler's message that an ordinary handler accepts", async () => {
      const queue = await open();
      const ordinary = controller('Metrics', on('order.placed'));
      const shipping = inboxController('shipping', on('order.placed'));
      ordinary.work.mockImplementation((context) => context.accept());
      shipping.work.mockRejectedValueOnce(new Error('out of stock'));
      const { committed } = await startConsumer(queue.consumer(), [ordinary, shipping]);
      await publish(queue, UNORDERED);
      await expect.poll(committed).toEqual(['shipping']);
      await expect.poll(queue.remaining).toBe(0);
    });

    // A JetStream stream has other subjects, in which the type may arrive.
    if (name !== 'JetStream') {
      it('does not start if a handler for all messages would miss a type with its own handler', async () => {
        const queue = await open();
        const controllers = [
          inboxController('shipping', on('order.placed')),
          inboxController('audit', on(queue.place), {}),
        ];
        await expect(startConsumer(queue.consumer(), controllers)).rejects.toThrow(misses('audit', 'order.placed'));
      });
    }

    it('gives that handler all messages after the advice, beside handlers that miss nothing', async () => {
      const queue = await open();
      const { logged, committed } = await startConsumer(queue.consumer(), [
        inboxController('shipping', on('order.placed', 'unreadable'), {}),
        inboxController('audit', on(queue.place, 'order.placed'), {}),
        inboxController('billing', on(queue.place), { events: ['order.paid'] }),
        controller('Ping', MessagePattern('ping')),
      ]);
      await publish(queue);
      await publish(queue, PAID);
      await expect.poll(committed).toEqual(['audit', 'audit', 'billing', 'shipping']);
      expect(logged(PROBLEM)).toEqual([]);
    });
  });
}

describe.skipIf(rabbitmq.mayLack)('on RabbitMQ, where a sender can choose any pattern,', () => {
  it.each([
    ['no handler', []],
    ['a handler of other types', [inboxController('billing', on('#'), { events: ['invoice.sent'] })]],
  ])('a type that a handler names is parked if its pattern selects %s', async (_, others) => {
    const queue = await openRabbitmq();
    const controllers = [inboxController('shipping', on('order.plcaed')), ...others];
    const { parked, health, committed } = await startConsumer(
      queue.consumer({ wildcards: others.length > 0 }),
      controllers,
    );
    const { id } = await publish(queue);
    await publish(queue, PAID);
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping', messageId: id }]);
    await expect.poll(health).toMatchObject({ ignored: 1 });
    await parked.redrive();
    expect([await committed(), await queue.remaining()]).toEqual([['shipping'], 0]);
  });

  it('a copy of a processed event is a duplicate, although no pattern selects it', async () => {
    const queue = await openRabbitmq();
    const shipping = inboxController('shipping', on('order.plcaed'));
    const { parked } = await startConsumer(queue.consumer(), [shipping]);
    const event = await publish(queue);
    await expect.poll(() => parked.list()).toHaveLength(1);
    await parked.redrive();
    await publish(queue, event);
    const { id } = await publish(queue, { aggregateId: event.aggregateId });
    await expect.poll(() => parked.list()).toMatchObject([{ messageId: id }]);
    expect(shipping.work).toHaveBeenCalledOnce();
  });

  it.each<[string, string, Type, MicroserviceOptions[]]>([
    ['an inbox handler', 'order.placed', inboxController('shipping', on('order.placed')), []],
    ['an ordinary handler', 'order.placed', controller('Metrics', on('order.placed')), []],
    [
      'a handler of two servers',
      'order.placed',
      controller('Metrics', on('order.placed')),
      [{ strategy: new CustomServer() }],
    ],
  ])('a wildcard without types is refused if it yields to %s', async (_, pattern, other, servers) => {
    const consumer = (await openRabbitmq()).consumer({ wildcards: true });
    const starting = startConsumer([consumer, ...servers], [other, inboxController('audit', on('order.*'), {})]);
    await expect(starting).rejects.toThrow(misses('audit', pattern));
  });

  it.each<[string, string[], object, string[]]>([
    ['that pattern', ['order.*', 'order.placed'], {}, ['audit', 'audit', 'shipping']],
    ['its types', ['order.*'], { events: ['order.paid'] }, ['audit', 'shipping']],
  ])('a wildcard starts beside an exact pattern if it lists %s', async (_, patterns, options, consumers) => {
    const queue = await openRabbitmq();
    const controllers = [
      inboxController('shipping', on('order.placed')),
      inboxController('audit', on(...patterns), options),
    ];
    const { committed, parked } = await startConsumer(queue.consumer({ wildcards: true }), controllers);
    await publish(queue);
    await publish(queue, PAID);
    await expect.poll(committed).toEqual(consumers);
    expect(await parked.list()).toEqual([]);
  });

  it('a wildcard without types starts beside patterns that take none of its events', async () => {
    const queue = await openRabbitmq();
    const tcp = { transport: Transport.TCP, options: { host: '127.0.0.1', port: await findFreePort() } } as const;
    const { committed } = await startConsumer(
      [queue.consumer({ wildcards: true }), tcp],
      [
        inboxController('audit', on('*', 'order.*'), {}),
        inboxController('billing', on('invoice.sent', 'unreadable'), {}),
        controller('Query', MessagePattern('order.find')),
        controller('Cache', EventPattern<string>('order.cached', Transport.TCP)),
        controller('Rest', on('#')),
      ],
    );
    await publish(queue);
    await expect.poll(committed).toEqual(['audit']);
  });

  it('a wildcard is refused if an exact pattern takes a type that it names', async () => {
    const controllers = [inboxController('shipping', on('order.placed')), inboxController('audit', on('order.*'))];
    const starting = startConsumer((await openRabbitmq()).consumer({ wildcards: true }), controllers);
    await expect(starting).rejects.toThrow(misses('audit', 'order.placed'));
  });

  it.each([
    ['*.placed', undefined],
    ['*.placed', {}],
    ['#', {}],
  ])('a wildcard behind %s is refused, with a step that gives it no other events', async (pattern, options) => {
    const controllers = [inboxController('shipping', on(pattern)), inboxController('audit', on('order.*'), options)];
    const starting = startConsumer((await openRabbitmq()).consumer({ wildcards: true }), controllers);
    await expect(starting).rejects.toThrow(`would miss the messages that also match "${pattern}"`);
    await expect(starting).rejects.toThrow('replace its wildcard with the exact types');
  });

  it('a handler of all events starts if it also lists an earlier wildcard', async () => {
    const queue = await openRabbitmq();
    const { committed } = await startConsumer(queue.consumer({ wildcards: true }), [
      inboxController('shipping', on('order.*'), {}),
      inboxController('audit', on('#', 'order.*'), {}),
    ]);
    await publish(queue);
    await expect.poll(committed).toEqual(['audit', 'shipping']);
  });

  it('a wildcard and the exact types that have replaced another one both get an event', async () => {
    const queue = await openRabbitmq();
    const { committed } = await startConsumer(queue.consumer({ wildcards: true }), [
      inboxController('shipping', on('*.placed', 'order.placed'), {}),
      inboxController('audit', on('order.placed', 'order.paid'), {}),
    ]);
    await publish(queue);
    await expect.poll(committed).toEqual(['audit', 'shipping']);
  });

  it('a server with automatic acknowledgements does not listen, even if it is connected after startup', async () => {
    const queue = await openRabbitmq();
    const { app } = await startConsumer([], [inboxController('shipping', on('order.placed'))]);
    app.connectMicroservice(queue.consumer({ noAck: true }));
    await expect(app.startAllMicroservices()).rejects.toThrow('Set "noAck: false"');
  });
});

describe.skipIf(redis.mayLack || nats.mayLack)('a skipped type', () => {
  it.each(['stream', 'server', 'subject', 'default stream'])(
    'is no error if its handler subscribes to another %s',
    async (kind) => {
      const queue = await (kind === 'subject' ? openJetStream() : openRedis());
      const other = kind === 'default stream' ? 'outbox.event.payment' : `${queue.place}-other`;
      const servers = [queue.consumer(kind === 'stream' ? { streams: [queue.place, other] } : {})];
      if (kind === 'server') servers.push(queue.consumer({ streams: [other] }));
      const { logged } = await startConsumer(servers, [inboxController('shipping', on(other))]);
      await publish(queue);
      await expect.poll(() => logged(/skipp/)).toEqual([expect.stringMatching(/^log:/)]);
    },
  );

  it('is not logged if a handler without the inbox gets it', async () => {
    const queue = await openRedis();
    const controllers = [inboxController('shipping', on(queue.place)), controller('Metrics', on(queue.place))];
    const { logged, health } = await startConsumer(queue.consumer(), controllers);
    await publish(queue, PAID);
    await expect.poll(health).toMatchObject({ ignored: 1 });
    expect(logged(/skipp/)).toEqual([]);
  });

  it('is not logged after 100 others', async () => {
    const queue = await openRedis();
    const { logged, health } = await startConsumer(queue.consumer(), [inboxController('shipping', on('order.placed'))]);
    for (let index = 0; index < 110; index += 1) await publish(queue, { type: `type-${index}` });
    await expect.poll(health).toMatchObject({ ignored: 110 });
    expect([/^log: skipping/, /not logged/].map((line) => logged(line).length)).toEqual([100, 1]);
  });
});

it.skipIf(redis.mayLack).each(['"order.placed"', '{"cmd":"ship"}'])(
  'an inbox handler of %s that a @MessagePattern handler replaces is refused',
  async (pattern) => {
    const controllers = ['shipping', 'audit'].map((name) => inboxController(name, MessagePattern(JSON.parse(pattern))));
    const starting = startConsumer((await openRedis()).consumer(), controllers);
    await expect(starting).rejects.toThrow(`shipping.handle will not get ${pattern}`);
  },
);

it.skipIf(redis.mayLack)("a handler for a whole stream starts beside another server's handler", async () => {
  const queue = await openRedis();
  const controllers = [inboxController('audit', on(queue.place), {}), controller('Cache', on('cache.clear'))];
  const { logged, committed } = await startConsumer([queue.consumer(), { strategy: new CustomServer() }], controllers);
  await publish(queue);
  await expect.poll(committed).toEqual(['audit']);
  expect(logged(PROBLEM)).toEqual([]);
});

it.skipIf(redis.mayLack)(
  "a handler for an aggregate type's stream is refused only for that aggregate's events",
  async () => {
    const queue = await openRedis();
    const aggregate = queue.place;
    @OutboxEvent('parcel.sent', { aggregate })
    class ParcelSent {
      @AggregateId() parcelId: string;
    }
    const stream = `outbox.event.${aggregate}`;
    const starting = startConsumer(queue.consumer({ streams: [stream] }), [
      inboxController('audit', on(stream), {}),
      inboxController('shipping', on('order.placed'), { events: [OrderPlaced] }),
      inboxController('tracking', on('parcel.sent'), { events: [ParcelSent] }),
    ]);
    await expect(starting).rejects.toThrow(`${misses('audit', 'parcel.sent')}, because`);
  },
);

describe.skipIf(nats.mayLack)('wildcards on JetStream', () => {
  it.each([
    ['with', (name: string, patterns: MethodDecorator) => inboxController(name, patterns)],
    ['without', controller],
  ])('call each matching handler %s the inbox once, and those of "unreadable"', async (_, create) => {
    const queue = await openJetStream();
    const { prefix, place } = queue;
    const matching = [[`${prefix}.>`], [`${prefix}.>`, '*.*.order', 'unreadable'], ['>'], ['unreadable']];
    const others = [[`${prefix}.*`], [`${place}.>`], [`${prefix}.>.order`], [`${prefix}.event.ord*`]];
    const controllers = [...matching, ...others].map((patterns, index) => create(`c${index}`, on(...patterns)));
    await startConsumer(queue.consumer(), controllers);
    await publish(queue);
    await publish(queue);
    await expect.poll(queue.remaining).toBe(0);
    expect(controllers.map(({ work }) => work.mock.calls.length)).toEqual([2, 2, 2, 2, 0, 0, 0, 0]);
  });

  it('keep a message until the handlers of all patterns have committed', async () => {
    const queue = await openJetStream();
    const audit = inboxController('audit', on('>'));
    audit.work.mockRejectedValueOnce(new Error('the archive is down'));
    const controllers = [inboxController('shipping', on('*.event.*')), controller('Metrics', on('*.>')), audit];
    const { committed } = await startConsumer(queue.consumer(), controllers);
    await publish(queue);
    await expect.poll(committed).toEqual(['audit', 'shipping']);
  });

  it.each(['>', 'event.*'])(
    "leave an ordinary handler to Nest's NATS server, beside an inbox handler of %s",
    async (rest) => {
      const queue = await openJetStream();
      const feed = controller('Feed', on(`${queue.prefix}.>`));
      const { committed } = await startConsumer(
        [queue.consumer(), { transport: Transport.NATS, options: { servers: [nats.url] } }],
        [feed, inboxController('shipping', on(`${queue.prefix}.${rest}`))],
      );
      await publish(queue);
      await expect.poll(queue.remaining).toBe(0);
      expect(await committed()).toEqual(['shipping']);
      await expect
        .poll(() => feed.work.mock.calls.map(([context]) => context.constructor.name))
        .toEqual(['NatsContext']);
    },
  );

  it("leave an ordinary handler to Nest's NATS server if no broker handler uses the inbox", async () => {
    const queue = await openJetStream();
    const feed = controller('Feed', on(`${queue.prefix}.>`));
    await startConsumer([queue.consumer(), { transport: Transport.NATS, options: { servers: [nats.url] } }], [feed]);
    await publish(queue);
    await expect.poll(queue.remaining).toBe(0);
    await expect.poll(() => feed.work.mock.calls.map(([context]) => context.constructor.name)).toEqual(['NatsContext']);
  });

  it("leave a handler to Nest's NATS server in an application without InboxModule", async () => {
    const queue = await openJetStream();
    const feed = controller('Feed', on(`${queue.prefix}.>`));
    const module = await Test.createTestingModule({ controllers: [feed] }).compile();
    const app = module.createNestApplication();
    onTestFinished(() => app.close());
    app.connectMicroservice(queue.consumer());
    app.connectMicroservice({ transport: Transport.NATS, options: { servers: [nats.url] } });
    await app.init();
    await app.startAllMicroservices();
    await publish(queue);
    await expect.poll(queue.remaining).toBe(0);
    await expect.poll(() => feed.work.mock.calls.map(([context]) => context.constructor.name)).toEqual(['NatsContext']);
  });

  it('are refused only if they certainly miss a type', async () => {
    const queue = await openJetStream();
    const start = (rest: string) =>
      startConsumer(queue.consumer(), [
        inboxController('audit', on(`${queue.prefix}.${rest}`), {}),
        inboxController('shipping', on('order.placed')),
      ]);
    await expect(start('>')).rejects.toThrow(misses('audit', 'order.placed'));
    await start('payments.>');
  });

  it("yield only to a subject of the stream, if its handler may be meant for Nest's NATS server", async () => {
    const queue = await openJetStream();
    const start = (subject: string) =>
      startConsumer(
        [queue.consumer(), { transport: Transport.NATS, options: { servers: [nats.url] } }],
        [inboxController('audit', on('>'), {}), controller('Feed', on(subject))],
      );
    await expect(start(queue.place)).rejects.toThrow(misses('audit', queue.place));
    await start('cache.clear');
  });

  it('are refused if they take every type, and would yield to an exact subject', async () => {
    const queue = await openJetStream();
    const controllers = [
      inboxController('audit', on(`${queue.prefix}.>`), {}),
      inboxController('shipping', on(queue.place)),
    ];
    await expect(startConsumer(queue.consumer(), controllers)).rejects.toThrow(misses('audit', queue.place));
  });
});

it.skipIf(nats.mayLack).each<[string, (queue: { place: string; prefix: string }) => [string, string]]>([
  ['a subject yields to a type', ({ place }) => [place, 'order.placed']],
  ['a wildcard yields to a subject', ({ place, prefix }) => [`${prefix}.>`, place]],
])('on JetStream, an event is parked for the handler that misses it because %s', async (_, patternsOf) => {
  const queue = await openJetStream();
  const [wide, exact] = patternsOf(queue);
  const { committed, parked } = await startConsumer(queue.consumer(), [
    inboxController('audit', on(wide)),
    inboxController('billing', on(wide), { events: ['invoice.sent'] }),
    inboxController('shipping', on(exact)),
  ]);
  await publish(queue);
  await expect.poll(queue.remaining).toBe(0);
  expect([await committed(), await parked.list()]).toMatchObject([['shipping'], [{ consumer: 'audit' }]]);
  await parked.redrive();
  expect(await committed()).toEqual(['audit', 'shipping']);
});

it.skipIf(nats.mayLack).each<[string, (context: { accept(): Promise<void> }) => Promise<void>]>([
  ['returns', async () => undefined],
  ['accepts the message', (context) => context.accept()],
])('on JetStream, an event is parked for a wildcard that yields to an ordinary handler that %s', async (_, work) => {
  const queue = await openJetStream();
  // No class has this type, so the startup cannot know its subject.
  const metrics = controller('Metrics', on('order.archived'));
  metrics.work.mockImplementation(work);
  const { committed, parked } = await startConsumer(queue.consumer(), [
    inboxController('audit', on(`${queue.prefix}.event.>`), {}),
    inboxController('billing', on(`${queue.prefix}.event.>`), { events: ['invoice.sent'] }),
    metrics,
  ]);
  await publish(queue, { type: 'order.archived' });
  await expect.poll(queue.remaining).toBe(0);
  expect(await parked.list()).toMatchObject([{ consumer: 'audit' }]);
  await parked.redrive();
  expect([await committed(), metrics.work.mock.calls.length]).toEqual([['audit'], 1]);
});

it.skipIf(redis.mayLack || rabbitmq.mayLack).each([
  ['on RabbitMQ', openRabbitmq, []],
  ['beside a controller', openRedis, [controller('Metrics', on('order.paid'))]],
])('a handler under "providers" is refused %s', async (_, open, controllers) => {
  const providers = [inboxController('shipping', on('order.placed'))];
  await expect(startConsumer((await open()).consumer(), controllers, { providers })).rejects.toThrow(IN_PROVIDER);
});

it.skipIf(nats.mayLack)(
  'a shared message counts as settled for the ordinary handler that has accepted it',
  async () => {
    const queue = await openJetStream();
    const ordinary = controller('Metrics', on('order.placed'));
    ordinary.work.mockImplementation(async (context) => {
      await context.accept();
      const answers = [context.isSettled, await context.wasAcknowledged()];
      await context.deliverAgain(0);
      return answers;
    });
    await startConsumer(queue.consumer(), [ordinary, inboxController('shipping', on('order.placed'))]);
    await publish(queue);
    await expect.poll(queue.remaining).toBe(0);
    expect(ordinary.work.mock.settledResults).toEqual([{ type: 'fulfilled', value: [true, true] }]);
  },
);

it.skipIf(redis.mayLack)(
  'handlers that share a list of types, and subscribe to one each, are not reported',
  async () => {
    const queue = await openRedis();
    const events = ['order.placed', 'order.paid'];
    const controllers = events.map((type, index) => inboxController(`c${index}`, on(type), { events }));
    const { logged, committed } = await startConsumer(queue.consumer(), [
      ...controllers,
      inboxController('audit', on(queue.place, ...events), {}),
    ]);
    await publish(queue);
    await expect.poll(committed).toEqual(['audit', 'c0']);
    expect(logged(PROBLEM)).toEqual([]);
  },
);

describe.skipIf(redis.mayLack)('a handler for one of two streams', () => {
  const events = ['order.placed', 'payment.made'];

  it.each([
    ['on one server', 1, {}, PLACED],
    ['on two servers', 2, {}, PLACED],
    ['with a shared list of types', 1, { events }, { events }],
  ])("starts beside a handler of the other stream's type, %s", async (_, servers, ofLedger, ofShipping) => {
    const queue = await openRedis();
    const payments = `${queue.place}-payments`;
    const groups = servers === 1 ? [[queue.place, payments]] : [[queue.place], [payments]];
    const { logged } = await startConsumer(
      groups.map((streams) => queue.consumer({ streams })),
      [inboxController('ledger', on(payments), ofLedger), inboxController('shipping', on('order.placed'), ofShipping)],
    );
    expect(logged(PROBLEM)).toEqual([]);
  });
});

it.skipIf(redis.mayLack)("another worker's controller that is injected as a provider is not reported", async () => {
  const billing = inboxController('billing', on('order.paid'), {});
  const shipping = inboxController('shipping', on('order.placed'));
  Dependencies(billing)(shipping);
  const { logged } = await startConsumer((await openRedis()).consumer(), [shipping], { providers: [billing] });
  expect(logged(PROBLEM)).toEqual([]);
});

describe.skipIf(redis.mayLack)('a type without a pattern', () => {
  const events = ['order.placed', 'order.paid'];
  const paid = (...patterns: string[]) => inboxController('shipping', on(...patterns), { events: ['order.paid'] });
  const both = (name: string, ...patterns: string[]) => inboxController(name, on(...patterns), { events });
  const audit = (...patterns: string[]) => inboxController('audit', on(...patterns), {});

  it.each<[string, (stream: string) => Type[]]>([
    ['it is forgotten', () => [both('shipping', 'order.placed')]],
    ['a handler for the stream gets it', (stream) => [paid('order.piad', 'unreadable'), audit(stream)]],
    ['another handler has the right pattern', (stream) => [paid('order.piad'), audit(stream, 'order.paid')]],
    ['two handlers leave it out', () => [both('billing', 'order.placed'), both('shipping', 'order.placed')]],
  ])('is refused if %s', async (_, controllersOf) => {
    const queue = await openRedis();
    const starting = startConsumer(queue.consumer(), controllersOf(queue.place));
    await expect(starting).rejects.toThrow(misses('shipping', 'order.paid'));
  });

  it('reaches a handler of "unreadable"', async () => {
    const queue = await openRedis();
    const { committed } = await startConsumer(queue.consumer(), [both('shipping', 'order.placed', 'unreadable')]);
    await publish(queue, PAID);
    await expect.poll(committed).toEqual(['shipping']);
  });

  it.each([
    ['no handler', undefined, ['billing', 'shipping']],
    ['a handler of other types', ['user.created'], ['billing', 'shipping']],
    ['a handler that takes it', ['order.canceled'], []],
  ])('of handlers that divide a list is parked unless it is handled: %s', async (_, ofStream, consumers) => {
    const queue = await openRedis();
    const options = { events: [...events, 'order.canceled'] };
    const { parked } = await startConsumer(queue.consumer(), [
      inboxController('shipping', on('order.placed'), options),
      inboxController('billing', on('order.paid'), options),
      ...(ofStream ? [inboxController('refunds', on(queue.place), { events: ofStream })] : []),
    ]);
    await publish(queue);
    await publish(queue, { type: 'order.canceled' });
    await expect.poll(queue.remaining).toBe(0);
    expect((await parked.list()).map(({ consumer }) => consumer).sort()).toEqual(consumers);
  });
});
