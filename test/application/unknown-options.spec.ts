import { randomUUID } from 'node:crypto';
import { type DynamicModule } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  BackfillService,
  ConfigurationError,
  DeadLetterService,
  EmitsEvent,
  EventLogService,
  eventBridgeSource,
  Inbox,
  InboxModule,
  InboxRetentionService,
  nestClientSource,
  OnOutboxEvent,
  OutboxEvent,
  OutboxHealthService,
  OutboxModule,
  PartitionService,
  ReplayService,
  RetentionService,
  snsSource,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { BullmqTransport } from 'nestjs-transactional-outbox/bullmq';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { githubSource } from 'nestjs-transactional-outbox/github';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { SqsServer } from 'nestjs-transactional-outbox/sqs/server';
import { stripeSource } from 'nestjs-transactional-outbox/stripe';
import { OutboxTestingModule, RecordingOutbox, TestListeners } from 'nestjs-transactional-outbox/testing';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { DashboardFigures } from '../../libs/outbox/src/dashboard/dashboard-figures.js';
import { createMigratedDatabase, type TestDatabase } from '../support/database.js';
import { noted, OrderNoted, startOutboxApp } from '../support/outbox-app.js';

let database: TestDatabase;

beforeAll(async () => {
  database = await createMigratedDatabase();
});
afterAll(() => database.drop());

const refusal = (owner: string, path: string, advice: string): ConfigurationError =>
  new ConfigurationError(`${owner}: "${path}" is not an option. ${advice}`);

/** Options also come from JavaScript, and from factories without a return type. */
const untyped = (options: object): never => options as never;

const transport = new MemoryTransport();
const route = { events: [OrderNoted], to: ['memory'] };
const valid = { destinations: { memory: { transport } }, routes: [route] };

/** Creates the providers without starting them. */
async function compile(module: DynamicModule): Promise<void> {
  const imports = [TypeOrmModule.forRoot({ type: 'postgres', url: database.url }), module];
  await (await Test.createTestingModule({ imports }).compile()).close();
}

describe('unknown module options', () => {
  const memory = (settings: object): object => ({ destinations: { memory: { transport, ...settings } } });

  it.each<[string, object, string]>([
    ['retension', { retension: {} }, 'Did you mean "retention"?'],
    ['dispatcher.enable', { dispatcher: { enable: false } }, 'Did you mean "dispatcher.enabled"?'],
    ['destinations.memory.maxAttemps', memory({ maxAttemps: 3 }), 'Did you mean "destinations.memory.maxAttempts"?'],
    ['destinations.memory.maxOutageMS', memory({ maxOutageMS: 1 }), 'Did you mean "destinations.memory.maxOutageMs"?'],
    ['routes.0.wen', { routes: [{ ...route, wen: () => true }] }, 'Did you mean "routes.0.when"?'],
    ['pollIntervalMs', { pollIntervalMs: 50 }, 'Did you mean "dispatcher.pollIntervalMs"?'],
    ['dispatcher.completion', { dispatcher: { completion: 'keep' } }, 'Did you mean "completion"?'],
    ['maxAttemps', { maxAttemps: 3 }, 'Did you mean "destinations.*.maxAttempts" or "listeners.maxAttempts"?'],
    ['dataSource', { dataSource: 'second' }, 'Pass it directly to forRoot() or forRootAsync().'],
    [
      'tables.constructor',
      { tables: { constructor: 'x' } },
      'Remove it. The options at this level are: event, delivery, lane, aggregate, destination.',
    ],
  ])('%s from a factory is refused', async (path, mistake, advice) => {
    await expect(compile(OutboxModule.forRootAsync({ useFactory: () => ({ ...valid, ...mistake }) }))).rejects.toThrow(
      refusal('OutboxModule', path, advice),
    );
  });

  it('forRoot() accepts the extra module options and refuses unknown ones', async () => {
    await expect(
      compile(InboxModule.forRoot(untyped({ allowUnsigned: true, isGlobal: true, retention: { evryMs: 1 } }))),
    ).rejects.toThrow(refusal('InboxModule', 'retention.evryMs', 'Did you mean "retention.everyMs"?'));
  });

  it('forRootAsync() refuses an option that is passed beside useFactory instead of being returned by it', () => {
    expect(() =>
      InboxModule.forRootAsync(untyped({ useFactory: () => ({}), inject: [], isGlobal: true, parkAfter: 3 })),
    ).toThrow(refusal('InboxModule.forRootAsync()', 'parkAfter', 'Return it from the factory.'));
  });

  it('if the options are a class instance, only unknown keys of its nested plain objects are refused', async () => {
    class Settings {
      readonly environment = process.env;
      readonly destinations = valid.destinations;
      readonly routes = valid.routes;
      readonly dispatcher = untyped({ wakeup: false });
    }
    await expect(compile(OutboxModule.forRootAsync({ useFactory: () => new Settings() }))).rejects.toThrow(
      refusal('OutboxModule', 'dispatcher.wakeup', 'Did you mean "dispatcher.wakeUp"?'),
    );
  });

  it('inherited and undefined keys are accepted', async () => {
    const options = Object.assign(Object.create({ ...valid, other: 1 }), { unset: undefined });
    await expect(compile(OutboxModule.forRootAsync({ useFactory: () => options }))).resolves.toBeUndefined();
  });
});

describe('other unknown options', () => {
  const redis = { host: '127.0.0.1', optionOfTheClient: true };
  const queueUrl = 'http://127.0.0.1/queue';
  const nats = 'nats://127.0.0.1';
  const secret = `whsec_${Buffer.alloc(32, 1).toString('base64')}`;
  const client = { emit: () => undefined, connect: () => undefined };
  const guards = [{ canActivate: () => true }];
  const decorate = (options: never): void => {
    class Orders {
      @EmitsEvent(OrderNoted, () => undefined, options)
      place(): Promise<void> {
        return Promise.resolve();
      }
    }
    new Orders();
  };

  it.each<[owner: string, wrong: string, right: string, create: (options: never) => unknown, others?: object]>([
    [
      'HttpTransport',
      'timeout',
      'timeoutMs',
      (options) => new HttpTransport(options),
      { url: queueUrl, requireInbox: false },
    ],
    ['KafkaTransport', 'topics', 'topic', (options) => new KafkaTransport(options), { kafka: { brokers: [] } }],
    ['NatsTransport', 'subjects', 'subject', (options) => new NatsTransport(options), { nats }],
    [
      'RabbitmqTransport',
      'exchang',
      'exchange',
      (options) => new RabbitmqTransport(options),
      { url: 'amqp://', format: 'nest' },
    ],
    ['RedisStreamsTransport', 'maxLen', 'maxLength', (options) => new RedisStreamsTransport(options), { redis }],
    ['BullmqTransport', 'jobname', 'jobName', (options) => new BullmqTransport(options), { redis, queue: 'mail' }],
    ['SqsTransport', 'group', 'groupId', (options) => new SqsTransport(options), { queueUrl }],
    [
      'ClientProxyTransport',
      'patern',
      'pattern',
      (options) => new ClientProxyTransport(options),
      { client, method: 'emit' },
    ],
    ['InProcessTransport', 'sorce', 'source', (options) => new InProcessTransport(options)],
    ['MemoryTransport', 'responds', 'respond', (options) => new MemoryTransport(options)],
    ['SqsServer', 'waitSecond', 'waitSeconds', (options) => new SqsServer(options), { queueUrl }],
    [
      'JetStreamServer',
      'ackWait',
      'ackWaitMs',
      (options) => new JetStreamServer(options),
      { nats, stream: 'a', durable: 'b' },
    ],
    [
      'RedisStreamsServer',
      'start',
      'startAt',
      (options) => new RedisStreamsServer(options),
      { redis, streams: ['a'], group: 'b' },
    ],
    ['stripeSource()', 'toleranceSecs', 'toleranceSeconds', stripeSource, { secret }],
    ['standardWebhooksSource()', 'secrets', 'secret', standardWebhooksSource, { secret }],
    ['githubSource()', 'maps', 'map', githubSource, { secret }],
    ['snsSource()', 'maps', 'map', snsSource],
    ['eventBridgeSource()', 'maps', 'map', eventBridgeSource],
    ['nestClientSource()', 'maps', 'map', nestClientSource],
    ['OutboxModule.forFeature()', 'datasource', 'dataSource', OutboxModule.forFeature, { routes: [] }],
    ['OutboxDashboardModule', 'guard', 'guards', OutboxDashboardModule.forRoot, { path: 'outbox', guards }],
    ['OutboxTestingModule', 'parkAfter', 'inbox.parkAfter', OutboxTestingModule.forRoot],
    ['RecordingOutbox', 'header', 'headers', (options) => new RecordingOutbox(options)],
    [
      '@OutboxEvent of Sold',
      'orderd',
      'ordered',
      (options) => OutboxEvent('sold', options)(class Sold {}),
      { aggregate: 'item' },
    ],
    ['@EmitsEvent on Orders.place', 'delay', 'delayMs', decorate],
    [
      "@Inbox('mail')",
      'keepResults',
      'keepResult',
      (options) => Inbox('mail', options),
      { background: { leaseMs: 500 } },
    ],
    [
      "@OnOutboxEvent('mail')",
      'maxAttemps',
      'maxAttempts',
      (options) => OnOutboxEvent('mail', OrderNoted, options),
      { dataSource: 'second' },
    ],
  ])('%s refuses %s', (owner, wrong, right, create, others) => {
    expect(() => create(untyped({ ...others, [wrong]: 1 }))).toThrow(refusal(owner, wrong, `Did you mean "${right}"?`));
  });
});

describe('unknown options of a method call', () => {
  it('emit() and transaction() store nothing, and accept an undefined value', async () => {
    const app = await startOutboxApp({ database });
    onTestFinished(() => app.close());
    const orderId = randomUUID();
    const emit = (options: unknown) => () => app.outbox.emit(noted(orderId), options as never);
    const stored = () =>
      database.query("select from outbox_event where payload::text like '%' || $1 || '%'", [orderId]);
    await expect(app.outbox.transaction(emit({ delay: 5000 }))).rejects.toThrow(
      refusal('emit()', 'delay', 'Did you mean "delayMs"?'),
    );
    await expect(app.outbox.transaction(emit(5000))).rejects.toThrow('the options must be an object');
    for (const misplaced of [new Date(), noted(orderId), [noted(orderId)]]) {
      await expect(app.outbox.transaction(emit(misplaced))).rejects.toThrow('in place of its options');
    }
    await expect(app.outbox.transaction(emit({}), untyped({ isolaton: 'SERIALIZABLE' }))).rejects.toThrow(
      refusal('transaction()', 'isolaton', 'Did you mean "isolation"?'),
    );
    await expect(app.outbox.transaction(emit({}), 'SERIALIZABLE' as never)).rejects.toThrow('must be an object');
    expect(await stored()).toHaveLength(0);
    await app.outbox.transaction(emit({ delay: undefined, delayMs: undefined }));
    expect(await stored()).toHaveLength(1);
  });

  it('the health check and the changes of an operator refuse them', async () => {
    const { module, close } = await startOutboxApp({
      database,
      imports: [InboxModule.forRoot({ allowUnsigned: true })],
    });
    onTestFinished(close);
    const [filter, change] = [{ destination: 'memory' }, { by: 'test', reason: 'test' }];
    const dryRun = untyped({ dryRun: true });
    for (const call of [
      () => module.get(OutboxHealthService).check(dryRun),
      () => module.get(DeadLetterService).redrive(filter, change, dryRun),
      () => module.get(DeadLetterService).discard(filter, change, dryRun),
      () => module.get(ReplayService).replay(filter, change, dryRun),
      () => module.get(BackfillService).backfill({ ...filter, types: ['order.noted'] }, change, dryRun),
      () => module.get(EventLogService).retryNow(filter, change, dryRun),
      () => module.get(EventLogService).discardPending(filter, change, dryRun),
      () => module.get(RetentionService).prune(untyped({ olderThanMs: 0, dryRun: true })),
      () => module.get(RetentionService).enforce(untyped({ deliveredForMs: 0, everyMs: 1000, dryRun: true })),
      () => module.get(PartitionService).partition(dryRun),
      () => module.get(PartitionService).maintain(dryRun),
      () => module.get(InboxRetentionService).prune(dryRun),
    ])
      await expect(call()).rejects.toThrow('"dryRun" is not an option');
  });

  it('the "id" option of TestListeners.deliver() is accepted', async () => {
    class Mail {
      @OnOutboxEvent('mail', OrderNoted)
      send(event: OrderNoted): string {
        return event.orderId;
      }
    }
    const module = await Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Mail] }).compile();
    onTestFinished(() => module.close());
    await module.init();
    expect(await module.get(TestListeners).deliver(noted(randomUUID()), { id: 'first' })).toEqual({
      mail: 'processed',
    });
  });

  it("the dashboard's own health checks are accepted", async () => {
    const dashboard = OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] });
    const app = await startOutboxApp({ database, imports: [dashboard] });
    onTestFinished(() => app.close());
    expect(await app.module.get(DashboardFigures).read()).toHaveLength(1);
  });
});
