import type { InjectionToken, Type } from '@nestjs/common';
import type { ModuleRef } from '@nestjs/core';
import type { EntityTarget, ObjectLiteral } from 'typeorm';
import type { AroundHandler } from '../event/around-handler.js';
import type { EventClass } from '../event/definition.js';
import type { EventEnvelope, ReceivedEvent } from '../event/envelope.js';
import { ConfigurationError } from '../support/errors.js';
import type { CurrentManager } from '../transaction/transaction-context.js';
import type { Transport } from '../transport/transport.js';
import { optionalFunction } from './option-checks.js';

/** What happens to a delivery row after delivery. The event stays in the event log until retention removes it. */
export type Completion = 'delete' | 'keep' | 'archive';

/** Schema handling at startup: `verify` fails on an incompatible version, `auto` migrates, and `off` skips the check. */
export type MigrateMode = 'verify' | 'auto' | 'off';

/** Database checks at startup: `warn` logs findings, `refuse` fails startup on a problem, and `off` skips the checks. */
export type StartUpChecks = 'warn' | 'refuse' | 'off';

/**
 * How events enter the delivery queue. `poll`: emit writes the event log and the queue. `wal`: emit writes the event
 * log, and a WAL reader fills the queue.
 */
export type Relay = 'poll' | 'wal';

/** Options for `relay: 'wal'`. */
export interface WalOptions {
  /**
   * URL of a direct PostgreSQL connection, because replication cannot use a pooler. Default: the DataSource's
   * connection. The DataSource supplies the password and the TLS settings that the URL omits.
   */
  readonly connection?: string;
  /**
   * Time until a stalled reader is replaced; 3,000 to 600,000, default 30,000 ms. A crashed reader is replaced after 5
   * s.
   */
  readonly leaseMs?: number;
  /** Bytes of retained WAL at which a warning is logged; default 1 GiB. */
  readonly warnRetainedBytes?: number;
  /**
   * Bytes of retained WAL at which the relay falls back to polling to protect the server. Unread events are queued from
   * the event log. Default: no limit.
   */
  readonly giveUpRetainedBytes?: number;
}

/** Unquoted table names. Each must be a PostgreSQL identifier of at most 48 bytes. */
export interface OutboxTableOptions {
  /** The event log; default `outbox_event`. */
  readonly event?: string;
  /** The delivery queue; default `outbox_delivery`. */
  readonly delivery?: string;
  /** The table of lanes, which is unused but must exist; default `outbox_lane`. */
  readonly lane?: string;
  /** The table of per-aggregate sequence numbers; default `outbox_aggregate`. */
  readonly aggregate?: string;
  /** The table of circuit breaker and pause states; default `outbox_destination`. */
  readonly destination?: string;
}

/** A rate limit. Events are spread evenly over the interval, and retries count. */
export interface RateLimitOptions {
  /** Events per interval; 1 to 1,000,000. */
  readonly limit: number;
  /** The length of the interval; 1 ms to one day, default 1,000 ms. */
  readonly intervalMs?: number;
}

/** A named delivery target with independent delivery state, retries and limits. */
export interface DestinationOptions {
  /** The transport that publishes the events, for example `new HttpTransport(options)`. */
  readonly transport: Transport;
  /**
   * `false` lets the events of an aggregate run in parallel and pass a failing one, whatever their class says. If unset, they
   * keep their order, except that a `url` function orders only those with `ordered: true`. `true` lifts that exception, but orders no
   * class that has `ordered: false`, and numbers no event. A listener with `transaction: false` must state it, unless its classes do.
   */
  readonly ordered?: boolean;
  /** Maximum events per claim, counted separately for ordered and unordered events; 1 to 1,000, default 100. */
  readonly batchSize?: number;
  /**
   * Maximum payload bytes per claim, counted like `batchSize`; default 16 MiB. The first event is always claimed. Claims are
   * smaller while all destinations of the process together hold `batchBytes` × `batchesInFlight`.
   */
  readonly batchBytes?: number;
  /**
   * Maximum concurrent claims, and concurrent calls of a batch transport; 1 to 16. If unset, it is 2, but a batch listener
   * gets one batch at a time.
   */
  readonly batchesInFlight?: number;
  /**
   * A transport without batching receives up to `concurrency` × `batchesInFlight` concurrent calls; 1 to 256. If unset,
   * it is 16, or 256 with several endpoints.
   */
  readonly concurrency?: number;
  /** The most events that all dispatchers together publish per interval. Waiting spends no attempt. Default: no limit. */
  readonly rateLimit?: RateLimitOptions;
  /** How long a claim is valid unless renewed; default 30,000 ms. It is renewed every `leaseMs` / 3 during a publish. */
  readonly leaseMs?: number;
  /**
   * The time limit of a listener or background route. The run is then given up, and its signal aborts. It replaces
   * `publishTimeoutMs`, and can exceed `leaseMs`. If unset, the limit is one minute, growing to 15 as an event keeps
   * timing out.
   */
  readonly timeoutMs?: number;
  /**
   * When the signal of a transport call aborts; shorter than `leaseMs`. A call that continues is awaited until six times as
   * long has passed. If unset, it is 10,000, and a listener's limit can grow. For a listener, use `timeoutMs`.
   */
  readonly publishTimeoutMs?: number;
  /** Attempts before an event becomes a dead letter; default 12. A failure that certainly did nothing spends none. */
  readonly maxAttempts?: number;
  /**
   * Setting this or `retryCapMs` replaces the schedule of two days with an exponential backoff: the delay before attempt
   * n+1 is uniform in 0 to min(cap, base × 2^n). If unset beside `retryCapMs`, it is 1,000.
   */
  readonly retryBaseMs?: number;
  /**
   * Maximum delay of that backoff. If unset beside `retryBaseMs`, it is 300,000, and 12 attempts take about 12 minutes. If
   * both are unset, they take two days.
   */
  readonly retryCapMs?: number;
  /** Returns the milliseconds until the next attempt, up to 30 days, or undefined for the built-in backoff. */
  readonly backoff?: (failure: FailureReport) => number | undefined;
  /**
   * An event that is deferred on its own becomes a dead letter this long after it was queued or redriven; default 7 days.
   */
  readonly maxDeferAgeMs?: number;
  /**
   * How long a receiver or an event can fail before even a failure that did nothing spends an attempt; 0 to ten years,
   * default 7 days. With several endpoints, the default is `maxDeferAgeMs`.
   */
  readonly maxOutageMs?: number;
  /**
   * How long the circuit breaker first stays open, for all dispatchers; default 1,000 ms. The time doubles up to
   * `pauseCapMs`, with jitter.
   */
  readonly pauseBaseMs?: number;
  /** Maximum time that the circuit breaker stays open before a probe; default 30,000 ms. */
  readonly pauseCapMs?: number;
  /**
   * Set it if the endpoints belong to others, such as customers. Their failures, dead letters and waiting events then do not
   * affect health. A stopped dispatcher still does. Default false.
   */
  readonly externalEndpoints?: boolean;
}

/** Maps event types to destinations. A type that is in several routes goes to all of their destinations. */
export interface RouteOptions {
  /** Event classes or type names. */
  readonly events: readonly (EventClass | string)[];
  /** Names of destinations. An empty list keeps the event in the event log only. */
  readonly to: readonly string[];
  /** Lets Debezium publish these events. Any other event is marked as private, which its filter drops. Default false. */
  readonly debezium?: boolean;
  /** Applies the route only if it returns true. Called during emit; an event that matches no route stays in the event log. */
  when?(event: object, headers: Readonly<Record<string, string>>): boolean;
}

/** Settings of the destinations that `@OnOutboxEvent` listeners get automatically. The transport is an InProcessTransport. */
export interface ListenerOptions extends DestinationOptions {
  /**
   * The listener classes of all processes. Events are also queued for those that this process does not provide. `provided`
   * declares that it provides all of them. Default `provided`; required when the dispatcher is disabled.
   */
  readonly classes?: readonly Type[] | 'provided';
}

/** What a feature module adds to an outbox. */
export interface OutboxFeatureOptions {
  /**
   * Destinations that the feature adds, by name. Each function is called once at startup, before most providers exist, so a
   * transport must call `modules.get()` only when it is used.
   */
  readonly destinations?: Readonly<Record<string, (modules: ModuleRef) => DestinationOptions>>;
  /** Routes to any destination. They are merged with all other routes. */
  readonly routes: readonly RouteOptions[];
  /** Injection token of the DataSource, from `getDataSourceToken(name)`. Default: the unnamed DataSource. */
  readonly dataSource?: InjectionToken;
}

/** Settings of the dispatcher in this process. */
export interface DispatcherOptions {
  /** False in processes that only emit; default true. */
  readonly enabled?: boolean;
  /**
   * `loop`: drains while there is work, then waits for a wake-up or the poll interval. A cron expression: drains at those
   * times (needs `@nestjs/schedule`). False: only `dispatchOnce()` and `drain()`. If unset, it is `loop`. With
   * `enabled: false`, `loop` is rejected, and a cron expression only tells the health check when the ticks are.
   */
  readonly schedule?: 'loop' | false | (string & {});
  /**
   * Wakes dispatchers in other processes with LISTEN and NOTIFY; default true. A process that runs the loop listens on
   * one extra connection; other processes notify after they commit. Disable it behind PgBouncer in transaction mode,
   * where LISTEN does not work. Polling continues either way.
   */
  readonly wakeUp?: boolean;
  /**
   * Maximum time between polls; 10 to 3,600,000. Jitter shortens each wait by up to 25%. If unset, it is 5,000, or 1,000
   * with `wakeUp: false` and while the listening connection is down.
   */
  readonly pollIntervalMs?: number;
  /** Size of the dispatcher's dedicated pool, which is in addition to the application's pool; default 3. */
  readonly poolSize?: number;
  /** Time that running publishes have to finish at shutdown; default 10,000 ms. */
  readonly shutdownGraceMs?: number;
  /** Identifies this process in `lease_owner`. Default: host name and process id. */
  readonly instanceName?: string;
}

/**
 * Automatic pruning of the outbox tables. One dispatcher process at a time applies `deliveredForMs`. With `aggregateTypes`,
 * each dispatcher process also reads the whole event log in each run.
 */
export interface OutboxRetentionOptions {
  /**
   * Age in ms, by the database's clock, at which fully delivered events are pruned; 1,000 to ten years. It limits how
   * far back you can search and replay. Undelivered events and dead letters are never pruned. With `Infinity`, only the
   * events of `aggregateTypes` are pruned.
   */
  readonly deliveredForMs: number;
  /** Shorter periods by aggregate type, such as `{ 'phone-subscription': { deliveredForMs: 0 } }`; from 0, default none. */
  readonly aggregateTypes?: Readonly<Record<string, { readonly deliveredForMs: number }>>;
  /** Maximum time between runs; 100 to 7 days, default 3,600,000 ms. Jitter shortens each wait by up to 25%. */
  readonly everyMs?: number;
  /** Rows removed by one transaction; 1 to 100,000, default 1,000. */
  readonly batchSize?: number;
  /**
   * Lock timeout, which also limits how long other statements queue behind the lock request; 1 to 60,000, default 200
   * ms.
   */
  readonly lockTimeoutMs?: number;
  /** Daily partitions to create in advance, if the event log is partitioned; 1 to 60, default 7. */
  readonly aheadDays?: number;
}

/** Producer settings: listeners, destinations, routes, storage and dispatching. */
export interface OutboxRootOptions {
  /**
   * `true` delivers events to the `@OnOutboxEvent` listeners, and includes the inbox that they need. So does an object, which
   * has settings for all listeners. If it names a `transport`, import InboxModule too. If unset, listeners are routed manually.
   */
  readonly listeners?: boolean | Partial<ListenerOptions>;
  /** Destinations by name. A name has 1 to 100 characters and is stored with each delivery. */
  readonly destinations?: Readonly<Record<string, DestinationOptions>>;
  /** Maps event types to destinations. */
  readonly routes?: readonly RouteOptions[];
  /** Schema of the tables; default `public`. */
  readonly schema?: string;
  /** Overrides the table names. */
  readonly tables?: OutboxTableOptions;
  /** Whether the schema is verified or migrated at startup; default `verify`. */
  readonly migrate?: MigrateMode;
  /**
   * Runs the fast checks of `outbox doctor` at startup: leases, indexes, partitions, connections, clocks, vacuum and
   * orphans. `off` also turns off the check for listeners that miss events. Default `warn`.
   */
  readonly startUpChecks?: StartUpChecks;
  /** What happens to a delivery row after delivery; default `delete`. */
  readonly completion?: Completion;
  /** Largest payload as JSON text in UTF-8; default 1 MiB. */
  readonly maxPayloadBytes?: number;
  /**
   * Uses prepared statements for `emit()` and the dispatcher; default true. They are disabled automatically when a
   * pooler such as PgBouncer is detected. Set it to false for a pooler that forwards backend process ids but switches
   * sessions between transactions.
   */
  readonly preparedStatements?: boolean;
  /** Settings of the dispatcher in this process. Default: a continuous loop. */
  readonly dispatcher?: DispatcherOptions;
  /**
   * How events enter the delivery queue; default `poll`. With `wal`, this process can become the WAL reader, and an
   * outbox that was never switched adopts the mode at startup. It requires `pg-logical-replication` and
   * `wal_level = logical` before PostgreSQL 19. Setting `poll` does not switch an outbox back; use `outbox relay switch`.
   */
  readonly relay?: Relay;
  /** Settings of the WAL reader, if `relay` is `wal`. */
  readonly wal?: WalOptions;
  /** Enables automatic pruning. If unset, events are pruned only on request, through RetentionService. */
  readonly retention?: OutboxRetentionOptions;
  /**
   * Longest wait for a stalled pool, a silent connection, or a lock in one of the library's statements; 1,000 to
   * 3,600,000. It also sets the stall limit: how long work inside a transaction may wait for a second connection or for
   * that transaction's locks. If unset, the wait is 30,000 and the stall limit is five minutes. If modules share a
   * DataSource, the lowest value set applies to all.
   */
  readonly databaseTimeoutMs?: number;
  /** Observers of deliveries, failures, dead letters and circuit breakers. */
  readonly hooks?: OutboxHooks;
  /** Returns headers for every event, such as the tenant or the request id. Runs in the emitter's async context; null and undefined values are omitted. */
  readonly headers?: (event: object) => Readonly<Record<string, string | null | undefined>> | undefined;
  /**
   * Wraps every listener to restore context, such as the language, from the event's headers. An InboxModule applies it to all
   * of its handlers, around its own `aroundHandler`.
   */
  readonly aroundHandler?: AroundHandler;
  /** Returns the current EntityManager of nestjs-cls or typeorm-transactional. */
  readonly currentManager?: CurrentManager;
  /**
   * For development: entities whose changes should come with an event. A transaction that changes their rows through
   * TypeORM and commits without emitting is logged as a warning, `rows changed without an event`. Default none.
   */
  readonly expectEventsFor?: readonly EntityTarget<ObjectLiteral>[];
}

/** Static settings of `forRoot` and `forRootAsync`, which an options factory cannot supply. */
export interface OutboxModuleExtras {
  /** Registers the module globally; default true. */
  readonly isGlobal?: boolean;
  /** Injection token of the DataSource, from `getDataSourceToken(name)`. Default: the unnamed DataSource. */
  readonly dataSource?: InjectionToken;
}

/** The settings of a destination that can be given beside its listener. */
export type DestinationSettings = Omit<DestinationOptions, 'transport'>;

/** How a listener receives several events at once. */
export interface ListenerBatchOptions {
  /** The most events in one batch; 1 to 1,000, default 100. */
  readonly size?: number;
  /** How long an event waits for others to fill its batch; 0 to 60,000, default 0 ms. A backlog does not wait. */
  readonly waitMs?: number;
  /**
   * Only events with the same key share a batch, for example those of one tenant. Default: with `aroundHandler`, events with
   * the same headers; otherwise all.
   */
  readonly groupBy?: (event: ReceivedEvent) => string | number | undefined;
  /**
   * For independent events. Each has its own `aroundHandler` context, which `runForEvent()` enters. If a batch fails or waits
   * there for two seconds, its events run alone and concurrently. Default false.
   */
  readonly isolate?: boolean;
}

export interface ListenerForm {
  readonly transaction: boolean;
  readonly batch: (Required<Omit<ListenerBatchOptions, 'groupBy'>> & Pick<ListenerBatchOptions, 'groupBy'>) | undefined;
  readonly settings: DestinationSettings;
}

/** One attempt to deliver an event to a destination. */
export interface DeliveryReport {
  /** The name of the destination. */
  readonly destination: string;
  /** The id of the event. */
  readonly eventId: string;
  /** Undefined if the event could not be read, or if it stopped the process that published it. */
  readonly envelope: EventEnvelope | undefined;
  /** The number of the attempt, from 1. */
  readonly attempt: number;
  /** The label of the endpoint, if the transport has several. */
  readonly endpoint?: string;
}

/** The circuit breaker of one endpoint of a destination, or of its whole host. */
export interface EndpointReport {
  /** The name of the destination. */
  readonly destination: string;
  /** The label of the endpoint. For the scope `host`, that of the endpoint whose call opened or closed the circuit breaker. */
  readonly endpoint: string;
  /** The scheme, host name and port. */
  readonly host: string;
  /** Whose circuit breaker it is. */
  readonly scope: 'endpoint' | 'host';
}

/** A failed attempt. */
export interface FailureReport extends DeliveryReport {
  /** What the listener, client or transport threw. If nothing was thrown, a DeliveryError that describes the failure. */
  readonly error: unknown;
  /** In `onDeadLettered`: true if the destination has `externalEndpoints`, as customer webhooks do. Otherwise absent. */
  readonly isExternal?: boolean;
}

/** Observers of delivery. They are not awaited, and what they throw is only logged. */
export interface OutboxHooks {
  /** The destination acknowledged the event. */
  readonly onDelivered?: (report: DeliveryReport) => unknown;
  /** A delivery failed, and the event will be retried, whether or not an attempt was spent. Deferrals are not reported. */
  readonly onFailed?: (report: FailureReport) => unknown;
  /** The event became a dead letter. */
  readonly onDeadLettered?: (report: FailureReport) => unknown;
  /** This process found the destination down. If its failures spend attempts, the circuit breaker stays closed. */
  readonly onCircuitOpened?: (report: { readonly destination: string; readonly error: unknown }) => unknown;
  /** The destination that this process reported as down has accepted an event, or could be connected. */
  readonly onCircuitClosed?: (report: { readonly destination: string }) => unknown;
  /** This process found an endpoint or its host down. The destination's other endpoints are not affected. */
  readonly onEndpointCircuitOpened?: (report: EndpointReport & { readonly error: unknown }) => unknown;
  /** This process has delivered an event to an endpoint or host that was down. */
  readonly onEndpointCircuitClosed?: (report: EndpointReport) => unknown;
}

/**
 * Returns the hooks that are set, bound to their object, which can be a provider.
 *
 * @throws ConfigurationError for a hook that is not a function, or an unknown name in an object literal.
 */
export function resolveHooks<Hooks extends object>(
  hooks: Hooks | undefined,
  names: readonly (keyof Hooks & string)[],
): Partial<Hooks> {
  if (hooks === undefined) return {};
  const isObject = typeof hooks === 'object' && hooks !== null && !Array.isArray(hooks);
  const keys = isObject && Object.getPrototypeOf(hooks)?.constructor?.name === 'Object' ? Object.keys(hooks) : [];
  const unknown = keys.find((key) => !names.some((name) => name === key));
  if (!isObject || unknown !== undefined) {
    const problem = isObject ? `"hooks.${unknown}" is unknown` : '"hooks" must be an object';
    throw new ConfigurationError(`${problem}. The hooks of this module are: ${names.join(', ')}.`);
  }
  const resolved: Partial<Hooks> = {};
  for (const name of names) {
    const hook = optionalFunction(`hooks.${name}`, hooks[name]);
    if (typeof hook === 'function') resolved[name] = hook.bind(hooks);
  }
  return resolved;
}
