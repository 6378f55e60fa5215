import { randomUUID } from 'node:crypto';
import { type DynamicModule } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  EmitsEvent,
  eventBridgeSource,
  Inbox,
  InboxModule,
  nestClientSource,
  OnOutboxEvent,
  OutboxEvent,
  OutboxHealthService,
  OutboxModule,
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
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { DashboardFigures } from '../../libs/outbox/src/dashboard/dashboard-figures.js';
import { captureLog } from '../support/capture-log.js';
import { createMigratedDatabase, type TestDatabase } from '../support/database.js';
import { noted, OrderNoted, startOutboxApp } from '../support/outbox-app.js';

let database: TestDatabase;
let log: string[];

beforeAll(async () => {
  database = await createMigratedDatabase();
});
afterAll(() => database.drop());
beforeEach(() => {
  log = captureLog('warn');
});

const warnings = () => log.filter((line) => line.includes('is not an option'));
const warning = (owner: string, path: string, advice: string): string =>
  `${owner}: "${path}" is not an option, and is ignored. ${advice}`;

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
      'The options at this level are: event, delivery, lane, aggregate, destination.',
    ],
  ])('%s from a factory gets one warning', async (path, mistake, advice) => {
    await compile(OutboxModule.forRootAsync({ useFactory: () => ({ ...valid, ...mistake }) }));
    expect(warnings()).toEqual([warning('OutboxModule', path, advice)]);
  });

  it('forRoot() accepts the extra module options and reports unknown ones', async () => {
    await compile(InboxModule.forRoot(untyped({ allowUnsigned: true, isGlobal: true, retention: { evryMs: 1 } })));
    expect(warnings()).toEqual([warning('InboxModule', 'retention.evryMs', 'Did you mean "retention.everyMs"?')]);
  });

  it('forRootAsync() warns about an option that is passed beside useFactory instead of being returned by it', () => {
    InboxModule.forRootAsync(untyped({ useFactory: () => ({}), inject: [], isGlobal: true, parkAfter: 3 }));
    expect(warnings()).toEqual([warning('InboxModule.forRootAsync()', 'parkAfter', 'Return it from the factory.')]);
  });

  it('if the options are a class instance, only unknown keys of its nested plain objects cause a warning', async () => {
    class Settings {
      readonly environment = process.env;
      readonly destinations = valid.destinations;
      readonly routes = valid.routes;
      readonly dispatcher = untyped({ wakeup: false });
    }
    await compile(OutboxModule.forRootAsync({ useFactory: () => new Settings() }));
    expect(warnings()).toEqual([warning('OutboxModule', 'dispatcher.wakeup', 'Did you mean "dispatcher.wakeUp"?')]);
  });

  it('inherited and undefined keys are not reported', async () => {
    const options = Object.assign(Object.create({ ...valid, other: 1 }), { unset: undefined });
    await compile(OutboxModule.forRootAsync({ useFactory: () => options }));
    expect(warnings()).toEqual([]);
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
    ['HttpTransport', 'timeout', 'timeoutMs', (options) => new HttpTransport(options), { url: queueUrl }],
    ['KafkaTransport', 'topics', 'topic', (options) => new KafkaTransport(options), { kafka: { brokers: [] } }],
    ['NatsTransport', 'subjects', 'subject', (options) => new NatsTransport(options), { nats }],
    ['RabbitmqTransport', 'exchang', 'exchange', (options) => new RabbitmqTransport(options), { url: 'amqp://' }],
    ['RedisStreamsTransport', 'maxLen', 'maxLength', (options) => new RedisStreamsTransport(options), { redis }],
    ['BullmqTransport', 'jobname', 'jobName', (options) => new BullmqTransport(options), { redis, queue: 'mail' }],
    ['SqsTransport', 'group', 'groupId', (options) => new SqsTransport(options), { queueUrl }],
    ['ClientProxyTransport', 'patern', 'pattern', (options) => new ClientProxyTransport(options), { client }],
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
  ])('%s reports %s', (owner, wrong, right, create, others) => {
    create(untyped({ ...others, [wrong]: 1 }));
    expect(warnings()).toEqual([warning(owner, wrong, `Did you mean "${right}"?`)]);
  });
});

describe('unknown options of a method call', () => {
  it('each name is reported once, and the call succeeds', async () => {
    const app = await startOutboxApp({ database });
    onTestFinished(() => app.close());
    for (const _round of [1, 2]) {
      const emit = (): Promise<string[]> => app.outbox.emit(noted(randomUUID()), untyped({ delay: 5 }));
      expect(await app.outbox.transaction(emit, untyped({ isolaton: 'SERIALIZABLE' }))).toHaveLength(1);
      await app.module.get(OutboxHealthService).check(untyped({ stalledAfter: 1 }));
    }
    expect(warnings()).toEqual([
      warning('transaction()', 'isolaton', 'Did you mean "isolation"?'),
      warning('emit()', 'delay', 'Did you mean "delayMs"?'),
      warning('The outbox health check', 'stalledAfter', 'Did you mean "stalledAfterMs"?'),
    ]);
  });

  it('the "id" option of TestListeners.deliver() causes no warning', async () => {
    class Mail {
      @OnOutboxEvent('mail', OrderNoted)
      send(event: OrderNoted): string {
        return event.orderId;
      }
    }
    const module = await Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Mail] }).compile();
    onTestFinished(() => module.close());
    await module.init();
    await module.get(TestListeners).deliver(noted(randomUUID()), { id: 'first' });
    expect(warnings()).toEqual([]);
  });

  it("the dashboard's own health checks cause no warning", async () => {
    const dashboard = OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] });
    const app = await startOutboxApp({ database, imports: [dashboard] });
    onTestFinished(() => app.close());
    expect(await app.module.get(DashboardFigures).read()).toHaveLength(1);
    expect(warnings()).toEqual([]);
  });
});
