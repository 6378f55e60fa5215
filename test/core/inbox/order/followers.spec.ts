import { randomUUID } from 'node:crypto';
import { type CallHandler, Controller, Injectable, UseInterceptors } from '@nestjs/common';
import { ClientProxyFactory, Ctx, Payload, type RmqContext, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { findFreePort } from 'embedded-postgres-server';
import {
  Inbox,
  type InboxConsumerOptions,
  InboxEnvelope,
  type InboxModuleOptions,
  type InboxSource,
  InboxTransaction,
  NonRetryableError,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  ParkedMessageService,
  type ReceivedEvent,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { defer, lastValueFrom, Subject, takeUntil } from 'rxjs';
import { DataSource, type EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { on, publish, startConsumer } from '../../../brokers/settlement/consumer.js';
import { openRabbitmq, openRedis } from '../../../brokers/settlement/queues.js';
import { PATIENT } from '../../../brokers/shared/server-harness.js';
import { rabbitmq, redis } from '../../../support/brokers.js';
import { createMigratedDatabase } from '../../../support/database.js';
import { gate } from '../../../support/gate.js';
import { Telemetry } from '../../../support/telemetry.js';
import { inboxImports } from '../inbox-app.js';
import { KAFKA } from './brokers.js';
import { send, stepEvent, untilBacklog } from './steps.js';

@Injectable()
class InTransaction {
  constructor(private readonly outbox: OutboxService) {}

  intercept(_: unknown, next: CallHandler) {
    return defer(() => this.outbox.transaction(() => lastValueFrom(next.handle(), { defaultValue: undefined })));
  }
}

interface Setup {
  work?(step: number, manager: EntityManager): unknown;
  readonly interceptors?: Parameters<typeof UseInterceptors>;
  readonly inbox?: InboxModuleOptions;
  readonly options?: InboxConsumerOptions;
  /** A global guard of the microservice alone. */
  guard?(step: number): boolean;
}

/** Step 1 is the holder until `repair()`, and steps 2 and 3 are behind it. */
async function held(
  { work, interceptors = [], inbox, options, guard }: Setup = {},
  backlog = { parked: 1, waiting: 2 },
) {
  let isBroken = true;
  @Controller()
  @UseInterceptors(...interceptors)
  class Accounts {
    @Inbox('accounts', { events: ['order.opened'] })
    @on('order.opened')
    async open(@InboxTransaction() manager: EntityManager) {
      if (isBroken) throw new NonRetryableError('no address');
      await manager.query('insert into effects (step) values (1)');
    }

    @Inbox('accounts', { events: ['order.placed'], ...options })
    @on('order.placed')
    async place(@InboxEnvelope() { payload }: ReceivedEvent, @InboxTransaction() manager: EntityManager) {
      await manager.query('insert into effects (step) values ($1)', [Object(payload).step]);
      await work?.(Object(payload).step, manager);
    }
  }
  const [queue, database] = [await openRedis(), await createMigratedDatabase()];
  onTestFinished(() => database.drop());
  await database.query('create table effects (id serial, step int unique deferrable initially deferred)');
  const imports = [OutboxModule.forRoot({ listeners: true })];
  const module = await Test.createTestingModule({
    imports: inboxImports(database, { database, imports, inbox: { parkAfter: 2, redeliveryBaseMs: 20, ...inbox } }),
    controllers: [Accounts],
  }).compile();
  const app = module.createNestApplication({ logger: false });
  let closed: Promise<void> | undefined;
  const close = () => {
    closed ??= app.close();
    return closed;
  };
  onTestFinished(close);
  const service = app.connectMicroservice(queue.consumer(), { deferInitialization: true });
  if (guard) service.useGlobalGuards({ canActivate: (context) => guard(context.getArgByIndex(0).step) });
  await app.init();
  await app.startAllMicroservices();
  await publish(queue, { ...stepEvent(1), type: 'order.opened' });
  await send(queue, 2, 3);
  await untilBacklog({ app }, backlog);
  return {
    app,
    close,
    database,
    parked: app.get(ParkedMessageService),
    effects: async () => (await database.query('select step from effects order by id')).map(({ step }) => step),
    repair() {
      isBroken = false;
    },
  };
}

describe.skipIf(redis.mayLack)('the followers of a parked message', () => {
  it('keep waiting if it fails in a redrive that may be out of order', async () => {
    const { parked, effects } = await held();
    await parked.redrive({}, {}, { allowOutOfOrder: true });
    expect(await effects()).toEqual([]);
    expect(await parked.list()).toMatchObject([{ followers: 2 }]);
  });

  it('stay parked if a commit fails that an interceptor no longer waits for', async () => {
    const timedOut = new Subject<void>();
    const timeout = { intercept: (_: unknown, next: CallHandler) => next.handle().pipe(takeUntil(timedOut)) };
    const work = async (step: number, manager: EntityManager) => {
      timedOut.next();
      await manager.query('insert into effects (step) values ($1)', [step]);
    };
    const { parked, effects } = await held({ work, interceptors: [timeout, InTransaction] });
    await parked.discard({});
    expect(await effects()).toEqual([]);
    expect(await parked.list()).toMatchObject([{ followers: 1, error: expect.stringContaining('rolled back') }]);
  });

  it('run if aroundHandler switches to a role without access to the inbox', async () => {
    const role = `tenant_${randomUUID().slice(0, 8)}`;
    let switchRole = async (): Promise<unknown> => undefined;
    const { app, database, parked, effects, repair } = await held({
      inbox: { aroundHandler: (_, next) => switchRole().then(next) },
    });
    await database.query(
      `create role ${role}; grant ${role} to current_user; grant all on effects, effects_id_seq to ${role}`,
    );
    onTestFinished(async () => void (await database.query(`drop owned by ${role}; drop role ${role}`)));
    switchRole = () => app.get(DataSource).manager.query(`set local role ${role}`);
    repair();
    await parked.redrive();
    expect(await effects()).toEqual([1, 2, 3]);
  });

  it('are tried again after a conflict or a short deferral', async () => {
    const conflict = (manager: EntityManager) => manager.query('do $$ begin raise serialization_failure; end $$');
    const work = vi
      .fn()
      .mockImplementationOnce((_, manager) => conflict(manager))
      .mockRejectedValueOnce(new RetryLaterError('rate limit', 10));
    const { parked, effects } = await held({ work });
    await parked.discard({});
    expect(await effects()).toEqual([2, 3]);
  });

  it("keep their place after a long deferral, even with onDead: 'skip'", async () => {
    @OutboxEvent('order.placed', { aggregate: 'order', aggregateId: 'step', onDead: 'skip' })
    class Placed {
      step!: number;
    }
    const work = vi.fn().mockRejectedValueOnce(new RetryLaterError('closed today', 3_600_000));
    const { parked, effects } = await held({ work, options: { events: [Placed] } });
    await parked.discard({});
    expect(await parked.list()).toMatchObject([{ followers: 1, error: expect.stringContaining('closed today') }]);
    await parked.redrive();
    expect(await effects()).toEqual([2, 3]);
  });

  it('do not include a message that a guard has rejected on arrival', async () => {
    const { parked, effects } = await held({ guard: (step) => step !== 2 }, { parked: 2, waiting: 1 });
    const [holder, rejected] = await parked.list();
    expect(rejected).toMatchObject({ heldBy: holder?.id, error: expect.stringContaining('A guard') });
    await parked.discard({ ids: [String(holder?.id)] });
    expect(await effects()).toEqual([]);
  });

  it('stay untried if the database fails before their handler runs', async () => {
    const { parked, effects, database } = await held();
    await database.query(`create function fail() returns trigger language plpgsql as $$ begin raise disk_full; end $$;
      create trigger fail before insert on processed_events for each row execute function fail()`);
    expect([await parked.discard({}), await parked.discard({})]).toEqual([1, 0]);
    expect((await parked.redrive()).failed).toHaveLength(1);
    await database.query('drop trigger fail on processed_events');
    await parked.redrive();
    expect(await effects()).toEqual([2, 3]);
  });

  it('are counted as far as they have run if a later step of a discard fails', async () => {
    const { parked, database } = await held();
    await database.query(`create function fail() returns trigger language plpgsql as $$ begin raise disk_full; end $$;
      create trigger fail before delete on processed_events_failed for each row when (old.id = 3) execute function fail()`);
    expect(await parked.unblock('discard', {}, {})).toEqual({
      count: 1,
      failed: [],
      followers: { processed: 1, waiting: 1 },
    });
  });

  it("leave no payload in the planner's statistics", async () => {
    const { database } = await held();
    await database.query('analyze processed_events_failed');
    const sampled = await database.query("select attname from pg_stats where tablename = 'processed_events_failed'");
    expect(sampled).toContainEqual({ attname: 'hold' });
    expect(sampled).not.toContainEqual({ attname: 'arrival' });
  });

  it('are counted as held, and neither as failed nor as parked', async () => {
    const telemetry = new Telemetry().start();
    onTestFinished(() => telemetry.stop());
    await held();
    const consumer = { 'messaging.consumer.group.name': 'accounts' };
    const counted = (outcome: string) => telemetry.value('inbox.messages', { ...consumer, 'inbox.outcome': outcome });
    expect([await counted('held'), await counted('failed'), await counted('unavailable')]).toEqual([2, 0, 0]);
    expect(await telemetry.value('inbox.parked.messages', consumer)).toBe(1);
  });

  it('do not run when one behind them is discarded', async () => {
    const { parked, effects, database } = await held();
    await database.query("delete from processed_events_failed where hold = 'holds'");
    const [last] = await parked.list({ heldBy: (await parked.list())[0]?.id });
    expect(await parked.discard({ ids: [String(last?.id)] })).toBe(1);
    expect(await effects()).toEqual([]);
  });

  it('stop at a shutdown, which waits for the one that is running', async () => {
    const [running, finish] = [gate(), gate()];
    const work = () => {
      running.open();
      return finish.opened;
    };
    const { app, parked, effects, close, database } = await held({ work });
    const discard = parked.discard({});
    await running.opened;
    const shutdown = Reflect.get(app.get(ParkedMessageService), 'handlers').inbox.shutdown;
    const closed = close();
    await expect.poll(() => shutdown.signal.aborted, PATIENT).toBe(true);
    finish.open();
    expect(await discard).toBe(1);
    await closed;
    expect(await effects()).toEqual([2]);
    expect(await database.query('select hold from processed_events_failed')).toEqual([{ hold: 'waits' }]);
  });
});

/** A handler that fails for step 1, and records its other calls. */
function recorder(options?: InboxConsumerOptions) {
  const calls: { data: unknown; context: RmqContext }[] = [];
  @Controller()
  class Accounts {
    @Inbox('accounts', options)
    @on('order.placed', 'outbox.event.order')
    async apply(@Payload() data: unknown, @Ctx() context: RmqContext, @InboxEnvelope() { payload }: ReceivedEvent) {
      if (Object(payload).step === 1) throw new NonRetryableError('no address');
      calls.push({ data, context });
    }
  }
  return { Accounts, calls };
}

it("a follower gets the @Payload() that Nest's TCP server has passed", async () => {
  const server = { transport: Transport.TCP, options: { port: await findFreePort() } } as const;
  const { Accounts, calls } = recorder();
  const consumer = await startConsumer(server, [Accounts]);
  const client = ClientProxyFactory.create(server);
  onTestFinished(() => client.close());
  await send({ transport: new ClientProxyTransport({ client, method: 'emit' }) }, 0, 1, 2);
  await untilBacklog(consumer, { parked: 1, waiting: 1 });
  await consumer.parked.discard({});
  expect(calls).toMatchObject([0, 2].map((step) => ({ data: { specversion: '1.0', data: { step } } })));
});

it.skipIf(KAFKA.mayLack)("a follower gets its record's key and time from Kafka", async () => {
  const [queue, { Accounts, calls }] = [await KAFKA.open(), recorder()];
  await send(queue, 0, 1, 2);
  const server = Object(queue.consumer());
  const consumer = await startConsumer(
    { ...server, options: { ...server.options, subscribe: { fromBeginning: true } } },
    [Accounts],
  );
  await untilBacklog(consumer, { parked: 1, waiting: 1 });
  await consumer.parked.discard({});
  const [live, follower] = calls.map(({ context }) => context.getMessage());
  expect(live?.key).toBeTruthy();
  expect(follower).toMatchObject({ key: live?.key, timestamp: expect.stringMatching(/^\d{13}$/) });
});

describe.skipIf(rabbitmq.mayLack)('on RabbitMQ', () => {
  it('a follower whose arrival is set to null gets the payload from its body', async () => {
    const [queue, { Accounts, calls }] = [await openRabbitmq(), recorder()];
    const deserialize = () => ({ pattern: 'order.placed', data: 'the wrong field' });
    const consumer = await startConsumer(queue.consumer({ deserializer: { deserialize } }), [Accounts]);
    await send(queue, 1, 2);
    await untilBacklog(consumer, { parked: 1, waiting: 1 });
    await consumer.database.query('update processed_events_failed set arrival = null');
    await consumer.parked.discard({});
    expect(calls).toMatchObject([{ data: { step: 2 } }]);
  });

  it('a follower keeps what its deserializer, its properties and its signature have shown on arrival', async () => {
    let isExpired = false;
    const source: InboxSource = {
      verify: () => !isExpired,
      read({ body }) {
        const payload = JSON.parse(String(body));
        return {
          id: `e${payload.step}`,
          type: 'order.placed',
          payload,
          aggregateType: 'order',
          aggregateId: 'a',
          isOrdered: true,
        };
      },
    };
    const [queue, { Accounts, calls }] = [await openRabbitmq(), recorder({ source })];
    const deserialize = ({ step }: { step: number }) => ({ pattern: 'order.placed', data: { cents: BigInt(step) } });
    const consumer = await startConsumer(queue.consumer({ deserializer: { deserialize } }), [Accounts]);
    for (const step of [1, 2])
      queue.channel.publish(queue.place, 'order.placed', Buffer.from(`{"step":${step}}`), {
        correlationId: `c${step}`,
      });
    await untilBacklog(consumer, { parked: 1, waiting: 1 });
    isExpired = true;
    await consumer.parked.discard({});
    expect(calls.map(({ data, context }) => [data, context.getMessage().properties.correlationId])).toEqual([
      [{ cents: 2n }, 'c2'],
    ]);
  });

  it('a redrive does not see what the failed attempt has changed in an instance of the deserializer', async () => {
    class Price {
      cents = 5000;
    }
    const seen: number[] = [];
    @Controller()
    class Accounts {
      @Inbox('accounts')
      @on('order.placed')
      async apply(@Payload() price: Price) {
        price.cents /= 100;
        if (seen.push(price.cents) === 1) throw new NonRetryableError('no address');
      }
    }
    const queue = await openRabbitmq();
    const deserialize = () => ({ pattern: 'order.placed', data: new Price() });
    const consumer = await startConsumer(queue.consumer({ deserializer: { deserialize } }), [Accounts]);
    await send(queue, 1);
    await untilBacklog(consumer, { parked: 1 });
    await consumer.parked.redrive();
    expect(seen).toEqual([50, 50]);
  });

  it("an oversized message in Nest's format holds its aggregate", async () => {
    const [queue, { Accounts, calls }] = [await openRabbitmq(), recorder()];
    const transport = new RabbitmqTransport({ url: rabbitmq.url, exchange: queue.place, format: 'nest' });
    onTestFinished(() => transport.close());
    const consumer = await startConsumer(queue.consumer({ maxMessageSize: 2000 }), [Accounts]);
    await publish({ transport }, stepEvent(2, { text: 'x'.repeat(3000) }));
    await send({ transport }, 3);
    await untilBacklog(consumer, { parked: 1, waiting: 1 });
    await consumer.parked.redrive();
    expect(calls).toMatchObject([{ data: { step: 2 } }, { data: { step: 3 } }]);
  });
});
