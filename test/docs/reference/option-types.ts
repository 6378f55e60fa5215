import { resolveBullmqOptions } from '../../../libs/outbox/src/brokers/bullmq/bullmq-transport.js';
import { ClientProxyTransport } from '../../../libs/outbox/src/brokers/client-proxy/index.js';
import { resolveKafkaOptions } from '../../../libs/outbox/src/brokers/kafka/kafka-transport-options.js';
import { resolveNatsOptions } from '../../../libs/outbox/src/brokers/nats/nats-transport-options.js';
import { JetStreamServer } from '../../../libs/outbox/src/brokers/nats/server/index.js';
import { resolveRabbitmqOptions } from '../../../libs/outbox/src/brokers/rabbitmq/rabbitmq-transport-options.js';
import { resolveRedisStreamsOptions } from '../../../libs/outbox/src/brokers/redis-streams/redis-streams-transport-options.js';
import { RedisStreamsServer } from '../../../libs/outbox/src/brokers/redis-streams/server/index.js';
import { SqsServer } from '../../../libs/outbox/src/brokers/sqs/server/index.js';
import { resolveSqsOptions } from '../../../libs/outbox/src/brokers/sqs/sqs-transport-options.js';
import { resolveOptions } from '../../../libs/outbox/src/core/config/resolved-options.js';
import { resolveInboxOptions } from '../../../libs/outbox/src/core/inbox/inbox-options.js';
import { InProcessTransport } from '../../../libs/outbox/src/core/listeners/transport/index.js';
import { databaseTimeoutMs } from '../../../libs/outbox/src/core/transaction/connection/database-timeout.js';
import { resolveDashboardOptions } from '../../../libs/outbox/src/dashboard/dashboard-options.js';
import { resolveHttpOptions } from '../../../libs/outbox/src/http/transport/http-transport-options.js';

/** Options as a mistaken user may write them: what a page says of their bounds is what such a user is told. */
export type Written = Readonly<Record<string, unknown>>;

/** One type of options, and how the library turns them into those that it goes by. */
export interface OptionType {
  readonly name: string;
  /** Where the options are written. */
  readonly where: string;
  /**
   * Absent for the options of a single call, whose doc comments state their limits.
   *
   * @throws ConfigurationError when one of them is wrong.
   */
  readonly resolve?: (written: Written) => object;
}

// The casts below take away types on purpose: the resolvers are asked with numbers that are wrong.
const destination = { transport: new InProcessTransport() };
const outbox = (written: Written) =>
  withTimeout(resolveOptions({ destinations: { a: destination }, routes: [], ...written } as never));
const inbox = (written: Written) => withTimeout(resolveInboxOptions({ allowUnsigned: true, ...written } as never));
/** This default is applied per DataSource, after the options are resolved. */
const withTimeout = <T extends { databaseTimeoutMs?: number }>(resolved: T): T => ({
  ...resolved,
  databaseTimeoutMs: resolved.databaseTimeoutMs ?? databaseTimeoutMs({ driver: {} } as never),
});
const client = { connect: async () => undefined, emit: () => undefined, send: () => undefined };
const QUEUE_URL = 'https://sqs.eu-central-1.amazonaws.com/123456789012/orders';

/** Servers keep their resolved options in private fields. */
const settingsOf = (server: object): object => ({
  ...server,
  ...Reflect.get(server, 'settings'),
  ...Reflect.get(server, 'limits'),
  ackWaitMs: Reflect.get(server, 'durable')?.ackWaitMs,
});

export const OPTION_TYPES: readonly OptionType[] = [
  { name: 'OutboxRootOptions', where: 'OutboxModule.forRoot(options)', resolve: outbox },
  {
    name: 'DestinationOptions',
    where: 'destinations.<name> of OutboxModule',
    resolve: (written) => outbox({ destinations: { a: { ...destination, ...written } } }).destinations.get('a') ?? {},
  },
  { name: 'RouteOptions', where: 'routes of OutboxModule', resolve: () => ({}) },
  {
    name: 'DispatcherOptions',
    where: 'dispatcher of OutboxModule',
    resolve: (dispatcher) => outbox({ dispatcher }).dispatcher,
  },
  {
    name: 'OutboxRetentionOptions',
    where: 'retention of OutboxModule',
    resolve: (written) => outbox({ retention: { deliveredForMs: 2_592_000_000, ...written } }).retention ?? {},
  },
  { name: 'OutboxHooks', where: 'hooks of OutboxModule' },
  { name: 'WalOptions', where: 'wal of OutboxModule' },
  { name: 'OutboxTableOptions', where: 'tables of OutboxModule', resolve: (tables) => outbox({ tables }).tables },
  { name: 'OutboxModuleExtras', where: 'OutboxModule.forRoot() and forRootAsync()', resolve: () => ({}) },
  { name: 'WebhooksModuleOptions', where: 'WebhooksModule.forRoot(options)' },
  { name: 'WebhooksModuleExtras', where: 'WebhooksModule.forRoot() and forRootAsync()' },
  { name: 'EmitOptions', where: 'outbox.emit(events, options)' },
  { name: 'InboxModuleOptions', where: 'InboxModule.forRoot(options)', resolve: inbox },
  {
    name: 'InboxRetentionOptions',
    where: 'retention of InboxModule',
    resolve: (retention) => inbox({ retention }).retention ?? {},
  },
  { name: 'InboxModuleExtras', where: 'InboxModule.forRoot() and forRootAsync()', resolve: () => ({}) },
  {
    name: 'HttpTransportOptions',
    where: 'new HttpTransport(options)',
    resolve: (written) => resolveHttpOptions({ url: () => 'https://example.com', ...written } as never),
  },
  {
    name: 'RedisStreamsTransportOptions',
    where: 'new RedisStreamsTransport(options)',
    resolve: (written) => resolveRedisStreamsOptions({ redis: 'redis://127.0.0.1', ...written } as never),
  },
  {
    name: 'RedisStreamsServerOptions',
    where: 'new RedisStreamsServer(options)',
    resolve: (written) =>
      settingsOf(
        new RedisStreamsServer({
          activeConsumer: false,
          redis: 'redis://127.0.0.1',
          streams: ['a'],
          group: 'a',
          ...written,
        } as never),
      ),
  },
  {
    name: 'RabbitmqTransportOptions',
    where: 'new RabbitmqTransport(options)',
    resolve: (written) => resolveRabbitmqOptions({ url: 'amqp://127.0.0.1', format: 'nest', ...written } as never),
  },
  {
    name: 'KafkaTransportOptions',
    where: 'new KafkaTransport(options)',
    resolve: (written) => resolveKafkaOptions({ kafka: { brokers: ['127.0.0.1:9092'] }, ...written } as never),
  },
  {
    name: 'NatsTransportOptions',
    where: 'new NatsTransport(options)',
    resolve: (written) => resolveNatsOptions({ nats: '127.0.0.1', ...written } as never),
  },
  {
    name: 'JetStreamServerOptions',
    where: 'new JetStreamServer(options)',
    resolve: (written) =>
      settingsOf(
        new JetStreamServer({
          activeConsumer: false,
          nats: '127.0.0.1',
          stream: 'a',
          durable: 'a',
          ...written,
        } as never),
      ),
  },
  {
    name: 'SqsTransportOptions',
    where: 'new SqsTransport(options)',
    resolve: (written) => resolveSqsOptions('SqsTransport', { queueUrl: QUEUE_URL, ...written } as never),
  },
  {
    name: 'SqsServerOptions',
    where: 'new SqsServer(options)',
    resolve: (written) => settingsOf(new SqsServer({ queueUrl: QUEUE_URL, ...written } as never)),
  },
  {
    name: 'BullmqTransportOptions',
    where: 'new BullmqTransport(options)',
    resolve: (written) => resolveBullmqOptions({ redis: 'redis://127.0.0.1', queue: 'a', ...written } as never),
  },
  {
    name: 'ClientProxyTransportOptions',
    where: 'new ClientProxyTransport(options)',
    resolve: (written) => new ClientProxyTransport({ client, method: 'emit', ...written } as never),
  },
  { name: 'InProcessTransportOptions', where: 'new InProcessTransport(options)', resolve: () => ({}) },
  { name: 'MemoryTransportOptions', where: 'new MemoryTransport(options)', resolve: () => ({}) },
  {
    name: 'OutboxDashboardOptions',
    where: 'OutboxDashboardModule.forRoot(options)',
    resolve: (written) => resolveDashboardOptions({ path: 'outbox', guards: [{}], ...written } as never),
  },
];
