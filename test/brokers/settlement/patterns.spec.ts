import { Dependencies } from '@nestjs/common';
import { type CustomStrategy, MessagePattern, type Server, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { AggregateId, type InboxSource, OutboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { MessageServer } from '../../../libs/outbox/src/brokers/shared/message-server/message-server.js';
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
const PAID = { type: 'order.paid' };

for (const { name, mayLack, open } of OWN_SERVERS) {
  describe.skipIf(mayLack)(`the server for ${name}`, () => {
    it('reports a handler under "providers", and leaves the messages and the lease to another process', async () => {
      const queue = await open();
      for (let count = 0; count < 3; count += 1) await publish(queue);
      const shipping = inboxController('shipping', on('order.placed'));
      const idle = await startConsumer(queue.consumer({ activeConsumer: true }), [], { providers: [shipping] });
      const { committed } = await startConsumer(queue.consumer({ activeConsumer: true }), [shipping]);
      await expect.poll(committed).toHaveLength(3);
      expect(idle.logged(PROBLEM)).toEqual([
        expect.stringMatching(
          /^error: \w+ has no handler.* shipping.handle will not get "order.placed".*"controllers"/,
        ),
      ]);
    });

    it('reports that it has no handler, and receives once it has one', async () => {
      const queue = await open();
      await publish(queue);
      const options = queue.consumer() as CustomStrategy;
      const { logged } = await startConsumer(options, []);
      expect(logged(PROBLEM)).toEqual([expect.stringContaining('has no handler')]);
      const handler = vi.fn();
      (options.strategy as unknown as Server).addHandler('order.placed', handler, true);
      await expect.poll(() => handler).toHaveBeenCalledOnce();
      await publish(queue, PAID);
      await expect.poll(() => logged(/^log: skipping .*order.paid/)).toHaveLength(1);
    });

    it('is up without a handler, and so is the inbox', async () => {
      const options = (await open()).consumer() as CustomStrategy;
      const providers = [inboxController('shipping', on('order.placed'))];
      const { health } = await startConsumer(options, [], { providers });
      expect(health()).toMatchObject({ status: 'up', reasons: [] });
      expect((options.strategy as MessageServer).health()).toMatchObject({ state: 'up' });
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

    it('warns that a handler for all messages misses a type with its own handler', async () => {
      const queue = await open();
      const controllers = [
        inboxController('shipping', on('order.placed')),
        inboxController('audit', on(queue.place), {}),
      ];
      const { logged, committed } = await startConsumer(queue.consumer(), controllers);
      await expect
        .poll(() => logged(PROBLEM))
        .toEqual([expect.stringMatching(/^warn: audit.handle .* add "order.placed" to/)]);
      await publish(queue);
      await publish(queue, PAID);
      await expect.poll(committed).toEqual(['audit', 'shipping']);
    });

    it('gives that handler all messages after the advice, and does not warn about handlers that miss nothing', async () => {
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

for (const { name, mayLack, open } of [
  ...OWN_SERVERS,
  { name: 'RabbitMQ', mayLack: rabbitmq.mayLack, open: openRabbitmq },
]) {
  it.skipIf(mayLack).each([
    ['order.plcaed', 'order.placed', /^error: shipping.handle takes "order.placed".* Add "order.placed" to/],
    ['order.*', 'order.placed', /^error: shipping.handle takes "order.placed"/],
    ['order.placed', 'order.*', /^log: skipping .*"order.placed"/],
  ])(`on ${name}, the pattern %s with the type %s logs the first skip`, async (pattern, type, line) => {
    const queue = await open();
    const shipping = inboxController('shipping', on(pattern), { events: [type] });
    const { logged, health } = await startConsumer(queue.consumer(), [shipping]);
    await publish(queue);
    await publish(queue);
    await expect.poll(health).toMatchObject({ status: 'up', ignored: 2 });
    await expect.poll(() => logged(/skipp/)).toEqual([expect.stringMatching(line)]);
  });
}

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

  it('is not logged after 100 others, unless a handler waits for it', async () => {
    const queue = await openRedis();
    const { logged, health } = await startConsumer(queue.consumer(), [inboxController('shipping', on('mistyped'))]);
    for (let index = 0; index < 110; index += 1) await publish(queue, { type: `type-${index}` });
    await publish(queue);
    await expect.poll(health).toMatchObject({ ignored: 111 });
    expect([/^log: skipping/, /not logged/, /^error/].map((line) => logged(line).length)).toEqual([100, 1, 1]);
  });
});

it.skipIf(redis.mayLack).each(['"order.placed"', '{"cmd":"ship"}'])(
  'an inbox handler of %s that a @MessagePattern handler replaces is reported',
  async (pattern) => {
    const controllers = ['shipping', 'audit'].map((name) => inboxController(name, MessagePattern(JSON.parse(pattern))));
    const { logged } = await startConsumer((await openRedis()).consumer(), controllers);
    expect(logged(PROBLEM)).toEqual([expect.stringContaining(`error: shipping.handle will not get ${pattern}`)]);
  },
);

it.skipIf(redis.mayLack)("a handler for a whole stream gets no warning about another server's handler", async () => {
  const queue = await openRedis();
  const controllers = [inboxController('audit', on(queue.place), {}), controller('Cache', on('cache.clear'))];
  const { logged, committed } = await startConsumer([queue.consumer(), { strategy: new CustomServer() }], controllers);
  await publish(queue);
  await expect.poll(committed).toEqual(['audit']);
  expect(logged(PROBLEM)).toEqual([]);
});

it.skipIf(redis.mayLack)("a handler for an aggregate type's stream is warned only about its events", async () => {
  const queue = await openRedis();
  const aggregate = queue.place;
  @OutboxEvent('parcel.sent', { aggregate })
  class ParcelSent {
    @AggregateId() parcelId: string;
  }
  const stream = `outbox.event.${aggregate}`;
  const { logged } = await startConsumer(queue.consumer({ streams: [stream] }), [
    inboxController('audit', on(stream), {}),
    inboxController('shipping', on('order.placed'), { events: [OrderPlaced] }),
    inboxController('tracking', on('parcel.sent'), { events: [ParcelSent] }),
  ]);
  await expect.poll(() => logged(PROBLEM)).not.toEqual([]);
  expect(logged(PROBLEM)).toEqual([expect.stringMatching(/^warn: audit.handle .* add "parcel.sent" to/)]);
});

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

  it.each([
    ['>', 'warn'],
    ['payments.>', 'log'],
  ])('such as %s report a type that they may miss at the level %s', async (rest, level) => {
    const queue = await openJetStream();
    const { logged } = await startConsumer(queue.consumer(), [
      inboxController('audit', on(`${queue.prefix}.${rest}`), {}),
      inboxController('shipping', on('order.placed')),
    ]);
    await expect.poll(() => logged(/subscribes to/)).toEqual([expect.stringContaining(`${level}: audit.handle`)]);
  });

  it.each(['pattern', 'place'] as const)('yield to an exact %s, with a warning', async (exact) => {
    const queue = await openJetStream();
    const controllers = [
      inboxController('audit', on(`${queue.prefix}.>`)),
      inboxController('shipping', on(queue[exact])),
    ];
    const { committed, logged } = await startConsumer(queue.consumer(), controllers);
    await publish(queue);
    await expect.poll(queue.remaining).toBe(0);
    expect(await committed()).toEqual(['shipping']);
    await expect.poll(() => logged(PROBLEM)).toEqual([expect.stringContaining(`add "${queue[exact]}" to`)]);
  });
});

it.skipIf(redis.mayLack)(
  'a mistyped pattern is reported at startup if a handler for the stream gets its events',
  async () => {
    const queue = await openRedis();
    const controllers = [
      inboxController('shipping', on('order.plcaed', 'unreadable')),
      inboxController('audit', on(queue.place), {}),
    ];
    const { logged, committed } = await startConsumer(queue.consumer(), controllers);
    await publish(queue);
    await expect.poll(committed).toEqual(['audit']);
    expect(logged(PROBLEM)).toEqual([expect.stringMatching(/^error: shipping.handle .* Add "order.placed" to/)]);
  },
);

it.skipIf(redis.mayLack || rabbitmq.mayLack).each([
  ['on RabbitMQ', openRabbitmq, []],
  ['beside a controller', openRedis, [controller('Metrics', on('order.paid'))]],
])('a handler under "providers" is reported %s', async (_, open, controllers) => {
  const providers = [inboxController('shipping', on('order.placed'))];
  const { logged } = await startConsumer((await open()).consumer(), controllers, { providers });
  expect(logged(PROBLEM)).toEqual([expect.stringMatching(/^error: shipping.handle will not get .*"controllers"/)]);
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

it.skipIf(redis.mayLack)(
  'a mistyped pattern is reported beside a handler of both the stream and the type',
  async () => {
    const queue = await openRedis();
    const { logged } = await startConsumer(queue.consumer(), [
      inboxController('shipping', on('order.plcaed')),
      inboxController('audit', on(queue.place, 'order.placed'), {}),
    ]);
    await expect
      .poll(() => logged(PROBLEM))
      .toEqual([expect.stringMatching(/^error: shipping.handle takes "order.placed"/)]);
  },
);

describe.skipIf(redis.mayLack)('a handler for one of two streams', () => {
  const events = ['order.placed', 'payment.made'];

  it.each([
    ['on one server', 1, {}, PLACED],
    ['on two servers', 2, {}, PLACED],
    ['with a shared list of types', 1, { events }, { events }],
  ])("gets only information about the other stream's type, %s", async (_, servers, ofLedger, ofShipping) => {
    const queue = await openRedis();
    const payments = `${queue.place}-payments`;
    const groups = servers === 1 ? [[queue.place, payments]] : [[queue.place], [payments]];
    const { logged } = await startConsumer(
      groups.map((streams) => queue.consumer({ streams })),
      [inboxController('ledger', on(payments), ofLedger), inboxController('shipping', on('order.placed'), ofShipping)],
    );
    await expect.poll(() => logged(/\.handle /)).toEqual([expect.stringMatching(/^log: ledger.handle subscribes/)]);
  });
});

it.skipIf(redis.mayLack)("another worker's controller that is injected as a provider is not reported", async () => {
  const billing = inboxController('billing', on('order.paid'), {});
  const shipping = inboxController('shipping', on('order.placed'));
  Dependencies(billing)(shipping);
  const { logged } = await startConsumer((await openRedis()).consumer(), [shipping], { providers: [billing] });
  expect(logged(PROBLEM)).toEqual([]);
});

it.skipIf(redis.mayLack)(
  'a forgotten pattern is reported although a handler for the stream names its type',
  async () => {
    const queue = await openRedis();
    const { logged } = await startConsumer(queue.consumer(), [
      inboxController('shipping', on('order.placed'), { events: ['order.placed', 'order.paid'] }),
      inboxController('ledger', on(queue.place), { events: ['order.paid'] }),
    ]);
    await expect
      .poll(() => logged(PROBLEM))
      .toEqual([expect.stringMatching(/^error: shipping.handle takes "order.paid"/)]);
  },
);

it.skipIf(redis.mayLack)(
  'handlers that share a list of types are reported if none subscribes to one of them',
  async () => {
    const queue = await openRedis();
    const events = ['order.placed', 'order.paid'];
    const { logged } = await startConsumer(queue.consumer(), [
      ...['shipping', 'billing'].map((name) => inboxController(name, on('order.placed'), { events })),
      inboxController('audit', on(queue.place, 'order.placed'), {}),
    ]);
    await expect.poll(() => logged(/^error: .* takes "order.paid"/)).toHaveLength(2);
  },
);

it.skipIf(redis.mayLack)('handlers that divide a list of types may leave one of them unused', async () => {
  const queue = await openRedis();
  const events = ['order.placed', 'order.paid', 'order.canceled'];
  const { logged, committed } = await startConsumer(queue.consumer(), [
    inboxController('shipping', on('order.placed'), { events }),
    inboxController('billing', on('order.paid'), { events }),
    inboxController('refunds', on(queue.place), { events: ['order.canceled'] }),
  ]);
  await publish(queue);
  await expect.poll(committed).toEqual(['shipping']);
  expect(logged(PROBLEM)).toEqual([]);
});

it.skipIf(redis.mayLack)('a listed type that no handler gets is reported only when it arrives', async () => {
  const queue = await openRedis();
  const { logged, committed } = await startConsumer(queue.consumer(), [
    inboxController('shipping', on('order.placed'), { events: ['order.placed', 'order.paid'] }),
    inboxController('accounts', on(queue.place), { events: ['user.created'] }),
  ]);
  await publish(queue);
  await expect.poll(committed).toEqual(['shipping']);
  expect(logged(PROBLEM)).toEqual([]);
  await publish(queue, PAID);
  await expect
    .poll(() => logged(PROBLEM))
    .toEqual([expect.stringMatching(/^error: shipping.handle takes "order.paid"/)]);
});
