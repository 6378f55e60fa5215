import { RabbitHeader, RabbitPayload, RabbitRequest } from '@golevelup/nestjs-rabbitmq';
import {
  type CallHandler,
  Controller,
  type ExecutionContext,
  Inject,
  Injectable,
  type Provider,
  Scope,
  type Type,
} from '@nestjs/common';
import { APP_GUARD, APP_INTERCEPTOR } from '@nestjs/core';
import { ClientProxyFactory, CONTEXT, type RequestContext, Transport } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import { Redis } from 'ioredis';
import {
  Inbox,
  InboxBacklogService,
  type InboxConsumerOptions,
  InboxEnvelope,
  InboxEvent,
  NonRetryableError,
  OutboxEvent,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { describe, expect, it, onTestFinished } from 'vitest';
import { on, publish, startConsumer } from '../../../brokers/settlement/consumer.js';
import { openGolevelup, openRabbitmq, openRedis } from '../../../brokers/settlement/queues.js';
import { PATIENT } from '../../../brokers/shared/server-harness.js';
import { rabbitmq, redis } from '../../../support/brokers.js';
import { send, stepEvent, untilBacklog } from './steps.js';

/** A handler that fails for step 1 until `state.isBroken` is cleared. */
function accounts(options: InboxConsumerOptions = { ordered: true }, subscription = on('order.placed')) {
  const state = { isBroken: true, applied: [] as number[] };
  @Controller()
  class Accounts {
    @Inbox('accounts', options)
    @subscription
    async apply(@InboxEnvelope() { payload }: ReceivedEvent) {
      const { step } = Object(payload);
      if (step === 1 && state.isBroken) throw new NonRetryableError('no address');
      state.applied.push(step);
    }
  }
  return { Accounts, state };
}

function eventClass(options: object) {
  @OutboxEvent('order.placed', { aggregate: 'order', aggregateId: 'step', ...options })
  class Placed {
    step!: number;
  }
  return Placed;
}

describe.skipIf(redis.mayLack)('a parked message holds nothing', () => {
  it.each([
    ['its handler has ordered: false', { ordered: false }, {}, true],
    ["its handler's class has ordered: false", { events: [eventClass({ ordered: false })] }, {}, true],
    ['the event is unordered', {}, { isOrdered: false }, true],
    ["its class has onDead: 'skip'", { events: [eventClass({ onDead: 'skip' })] }, {}, false],
    [
      "its class has onDead: 'skip', and its handler takes stale events",
      { events: [eventClass({ onDead: 'skip' })], onStale: 'apply' },
      {},
      true,
    ],
  ] as const)('if %s', async (_, options, envelope, mayReturn) => {
    const [queue, { Accounts, state }] = [await openRedis(), accounts(options)];
    const consumer = await startConsumer(queue.consumer(), [Accounts]);
    for (const step of [1, 2]) await publish(queue, { ...stepEvent(step), ...envelope });
    await untilBacklog(consumer, { processed: 1, parked: 1, waiting: 0 });
    expect(consumer.health().status).toBe('up');
    state.isBroken = false;
    await consumer.parked.redrive();
    expect(state.applied).toEqual(mayReturn ? [2, 1] : [2]);
  });

  it('if it reuses the id of a processed event', async () => {
    const [queue, { Accounts, state }] = [await openRedis(), accounts()];
    const consumer = await startConsumer(queue.consumer(), [Accounts]);
    const { id } = await publish(queue, stepEvent(2));
    await publish(queue, { ...stepEvent(3), id });
    await send(queue, 4);
    await untilBacklog(consumer, { processed: 2, parked: 1, waiting: 0 });
    expect(state.applied).toEqual([2, 4]);
  });

  it('for another consumer of the same message', async () => {
    const [queue, { Accounts }] = [await openRedis(), accounts()];
    @Controller()
    class Mail {
      @Inbox('mail')
      @on('order.placed')
      async send() {
        return 'sent';
      }
    }
    const { app } = await startConsumer(queue.consumer(), [Accounts, Mail]);
    await send(queue, 1, 2);
    await expect
      .poll(() => app.get(InboxBacklogService).read(), PATIENT)
      .toMatchObject([
        { consumer: 'accounts', processed: 0, parked: 1, waiting: 1 },
        { consumer: 'mail', processed: 2, parked: 0, waiting: 0 },
      ]);
  });
});

describe.skipIf(redis.mayLack)('an event that arrives for a held aggregate', () => {
  it('keeps its place if it is delivered again, and a processed one stays a duplicate', async () => {
    const [queue, { Accounts, state }] = [await openRedis(), accounts()];
    const consumer = await startConsumer(queue.consumer(), [Accounts]);
    const sent = [];
    for (const step of [0, 1, 2, 3]) sent.push(await publish(queue, stepEvent(step)));
    for (const envelope of sent.slice(0, 3).toReversed()) await publish(queue, envelope);
    await send(queue, 4);
    await untilBacklog(consumer, { parked: 1, waiting: 3 });
    state.isBroken = false;
    await consumer.parked.redrive();
    expect(state.applied).toEqual([0, 1, 2, 3, 4]);
  });

  it('joins at the end although it has failed in an earlier delivery', async () => {
    const [queue, { Accounts, state }] = [await openRedis(), accounts()];
    const consumer = await startConsumer(queue.consumer(), [Accounts]);
    const id = '01a2d2e4-b713-72cd-9542-a7274bbef762';
    await consumer.database.query(
      "insert into processed_events_failed (consumer_name, message_id, last_error) values ('accounts', $1, 'timeout')",
      [id],
    );
    await send(queue, 1);
    await publish(queue, { ...stepEvent(2), id });
    await untilBacklog(consumer, { parked: 1, waiting: 1 });
    state.isBroken = false;
    await consumer.parked.redrive();
    expect(state.applied).toEqual([1, 2]);
  });

  it("waits if its class has onDead: 'skip', and then lets the others pass its failure", async () => {
    const queue = await openRedis();
    const Placed = eventClass({ onDead: 'skip' });
    const applied: number[] = [];
    @Controller()
    class Accounts {
      @Inbox('accounts', { events: ['order.opened'] })
      @on('order.opened')
      async open() {
        throw new NonRetryableError('no address');
      }

      @Inbox('accounts')
      @on('order.placed')
      async place(@InboxEvent(Placed) { step }: InstanceType<typeof Placed>) {
        if (step === 2) throw new NonRetryableError('no stock');
        applied.push(step);
      }
    }
    const consumer = await startConsumer(queue.consumer(), [Accounts]);
    await publish(queue, { ...stepEvent(1), type: 'order.opened' });
    await send(queue, 2, 3);
    await untilBacklog(consumer, { parked: 1, waiting: 2 });
    await consumer.parked.discard({});
    expect(applied).toEqual([3]);
    await untilBacklog(consumer, { parked: 1, waiting: 0 });
  });

  it('waits if it is a record of Debezium', async () => {
    const [queue, { Accounts, state }] = [await openRedis(), accounts()];
    const consumer = await startConsumer(queue.consumer(), [Accounts]);
    const client = new Redis(redis.url);
    onTestFinished(() => client.disconnect());
    for (const step of [1, 2]) {
      const record = {
        id: `e${step}`,
        eventType: 'order.placed',
        aggregateType: 'order',
        aggregateId: 'a',
        eventHeaders: '{}',
      };
      await client.xadd(queue.place, '*', ...Object.entries(record).flat(), 'data', JSON.stringify({ step }));
    }
    await untilBacklog(consumer, { parked: 1, waiting: 1 });
    state.isBroken = false;
    await consumer.parked.redrive();
    expect(state.applied).toEqual([1, 2]);
  });
});

describe.skipIf(rabbitmq.mayLack)('a message that cannot be read holds the aggregate in its headers', () => {
  it.each([
    ['invalid', '{"step":', []],
    ['oversized', JSON.stringify({ step: 3, lines: Array(400_000).fill({}) }), [3]],
  ])('if it is %s', async (_, body, redriven) => {
    const [queue, { Accounts, state }] = [await openRabbitmq(), accounts()];
    await publish(queue, stepEvent(2));
    const { properties } = Object(await queue.channel.get(queue.place, { noAck: true }));
    // The consumer starts afterwards, so that all three arrive at once.
    for (const [id, content] of Object.entries({ e2: '{"step":2}', e3: body, e4: '{"step":4}' })) {
      const headers = { ...properties.headers, cloudEvents_id: id };
      queue.channel.publish(queue.place, 'order.placed', Buffer.from(content), {
        ...properties,
        messageId: id,
        headers,
      });
    }
    await expect.poll(queue.remaining, PATIENT).toBe(3);
    const consumer = await startConsumer(queue.consumer({ maxMessageSize: 2000 }), [Accounts]);
    await untilBacklog(consumer, { processed: 1, parked: 1, waiting: 1 });
    await consumer.parked.redrive();
    await consumer.parked.discard({});
    expect(state.applied).toEqual([2, ...redriven, 4]);
  });
});

it('a parked message holds its aggregate on a server that never redelivers', async () => {
  const server = { transport: Transport.TCP, options: { port: await findFreePort() } } as const;
  const { Accounts, state } = accounts();
  const consumer = await startConsumer(server, [Accounts]);
  const client = ClientProxyFactory.create(server);
  onTestFinished(() => client.close());
  await send({ transport: new ClientProxyTransport({ client, method: 'emit' }) }, 1, 2, 3);
  await untilBacklog(consumer, { parked: 1, waiting: 2 });
  state.isBroken = false;
  await consumer.parked.redrive();
  expect(state.applied).toEqual([1, 2, 3]);
});

describe.skipIf(redis.mayLack)('a follower runs like a message that arrives', () => {
  /** Returns what the enhancers saw after the holder was discarded. */
  async function follow(providersFor: (seen: string[]) => Provider[], inheritAppConfig = true) {
    const [queue, { Accounts, state }, seen] = [await openRedis(), accounts(), [] as string[]];
    const consumer = await startConsumer(queue.consumer(), [Accounts], {
      providers: providersFor(seen),
      inheritAppConfig,
    });
    await send(queue, 1, 2);
    await untilBacklog(consumer, { parked: 1, waiting: 1 });
    seen.length = 0;
    await consumer.parked.discard({});
    expect(state.applied).toEqual([2]);
    return seen;
  }

  const globals = (seen: string[]): Provider[] => [
    { provide: APP_GUARD, useValue: { canActivate: () => seen.push('guard') > 0 } },
    {
      provide: APP_INTERCEPTOR,
      useValue: { intercept: (_: unknown, next: CallHandler) => seen.push('interceptor') && next.handle() },
    },
  ];

  it('with the global guards and interceptors', async () => {
    expect(await follow(globals)).toEqual(['guard', 'interceptor']);
  });

  it('without them if its microservice does not inherit them', async () => {
    expect(await follow(globals, false)).toEqual([]);
  });

  it('with a request-scoped global interceptor', async () => {
    const scoped = (seen: string[]): Provider[] => {
      @Injectable()
      class Tenant {
        constructor(@Inject(CONTEXT) private readonly request: RequestContext) {}

        intercept(_: ExecutionContext, next: CallHandler) {
          seen.push(`step ${Object(this.request.getData()).step}`);
          return next.handle();
        }
      }
      return [{ provide: APP_INTERCEPTOR, useClass: Tenant, scope: Scope.REQUEST }];
    };
    expect(await follow(scoped)).toEqual(['step 2']);
  });

  it('on its own instance of a request-scoped controller', async () => {
    const queue = await openRedis();
    const applied: unknown[] = [];
    let isBroken = true;
    @Controller({ scope: Scope.REQUEST })
    class Accounts {
      constructor(@Inject(CONTEXT) private readonly request: RequestContext) {}

      @Inbox('accounts')
      @on('order.placed')
      async apply() {
        if (isBroken) throw new NonRetryableError('no address');
        applied.push(this.request.getData());
      }
    }
    const consumer = await startConsumer(queue.consumer(), [Accounts]);
    await send(queue, 1, 2);
    await untilBacklog(consumer, { parked: 1, waiting: 1 });
    isBroken = false;
    await consumer.parked.redrive();
    expect(applied).toEqual([{ step: 1 }, { step: 2 }]);
  });
});

it.skipIf(rabbitmq.mayLack)(
  "golevelup's handler gets a follower with its parameters and its type of context",
  async () => {
    const queue = await openGolevelup();
    const applied: unknown[] = [];
    const types = new Set<string>();
    let isBroken = true;
    @Controller()
    class Accounts {
      @Inbox('accounts', { ordered: true })
      @queue.decorator
      async apply(
        @RabbitPayload('step') step: number,
        @RabbitHeader('cloudEvents_type') type: string,
        @RabbitRequest() message: { fields: { routingKey: string } },
      ) {
        if (isBroken) throw new NonRetryableError('no address');
        applied.push([step, type, message.fields.routingKey]);
      }
    }
    const guard = { canActivate: (context: ExecutionContext) => Boolean(types.add(context.getType())) };
    const consumer = await startConsumer(queue.consumer(), [Accounts as Type], {
      providers: [{ provide: APP_GUARD, useValue: guard }],
    });
    await send(queue, 1, 2);
    await untilBacklog(consumer, { parked: 1, waiting: 1 });
    isBroken = false;
    types.clear();
    await consumer.parked.redrive();
    expect(applied).toEqual([1, 2].map((step) => [step, 'order.placed', 'order.placed']));
    expect([...types]).toEqual(['rmq']);
  },
);
