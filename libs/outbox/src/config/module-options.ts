import type { InjectionToken, Type } from '@nestjs/common';
import type { EntityTarget, ObjectLiteral } from 'typeorm';
import type { EventClass } from '../event/index.js';
import type { CurrentManager } from '../transaction/index.js';
import type { Transport } from '../transports/index.js';
import type { FailureReport, OutboxHooks } from './hooks.js';

/** What happens to a delivery row when its event was delivered. The event itself stays in the log until retention. */
export type Completion = 'delete' | 'keep' | 'archive';

/** `verify` refuses to start on another schema version, `auto` brings it up to date, `off` does not look. */
export type MigrateMode = 'verify' | 'auto' | 'off';

/** `warn` logs what is wrong, `refuse` does not start with a problem, `off` does not look. */
export type StartUpChecks = 'warn' | 'refuse' | 'off';

/**
 * How an event gets from the log into the delivery queue. `poll`: its emitter writes both. `wal`: the emitter writes the log,
 * and a reader of PostgreSQL's WAL the queue. `wal-only`: the emitter writes no row at all, the event is a message in the WAL, and
 * its reader writes log and queue; an event that the server has lost before it was read stands nowhere.
 */
export type Relay = 'poll' | 'wal' | 'wal-only';

/** For `relay: 'wal'` and `'wal-only'`. */
export interface WalOptions {
  /**
   * URL of a connection that reaches PostgreSQL itself, when that of the DataSource goes through a pooler, which replication cannot.
   * Default the connection of the DataSource.
   */
  readonly connection?: string;
  /** How long a reader that hangs keeps others from taking its place; 3,000 to 600,000, default 30,000 ms. One that died keeps them 5 s. */
  readonly leaseMs?: number;
  /** WAL held back for the reader from which on a warning is logged; bytes, default 1 GiB. */
  readonly warnRetainedBytes?: number;
  /**
   * WAL held back for the reader at which it is given up for the good of the server: what is unread is queued from the log, and
   * events are polled from then on. Bytes; default none: the WAL is kept, however much it is. Not with `relay: 'wal-only'`, whose
   * unread events stand nowhere else.
   */
  readonly giveUpRetainedBytes?: number;
}

/** Names of the tables, unquoted; any text that PostgreSQL takes as an identifier (63 bytes). */
export interface OutboxTableOptions {
  /** Table of the events, the log; default `outbox_event`. */
  readonly event?: string;
  /** Table of the deliveries, the queue; default `outbox_delivery`. */
  readonly delivery?: string;
  /** Table of the lanes, which keep the order; default `outbox_lane`. */
  readonly lane?: string;
  /** Table of the aggregates, which number their events; default `outbox_aggregate`. */
  readonly aggregate?: string;
  /** Table of the destinations and their pauses; default `outbox_destination`. */
  readonly destination?: string;
}

/** A rate limit. Events are spread evenly over the interval, and retries count. */
export interface RateLimitOptions {
  /** Events per interval; 1 to 1,000,000. */
  readonly limit: number;
  /** The length of the interval; 1 ms to one day, default 1,000 ms. */
  readonly intervalMs?: number;
}

/** One named place that events must reach, with its own delivery state and its own pace. */
export interface DestinationOptions {
  /** What hands the events over: `new HttpTransport({ url })`, for example. */
  readonly transport: Transport;
  /** Most events taken by one claim, of ordered and of unordered ones each; 1 to 1,000, default 100. */
  readonly batchSize?: number;
  /** Most payload bytes taken by one claim, of ordered and of unordered events each (one always is); default 16 MiB. */
  readonly batchBytes?: number;
  /** Claims at once, and calls at once of a transport that takes batches; 1 to 16, default 2. */
  readonly batchesInFlight?: number;
  /** A transport that takes single events gets up to `concurrency` × `batchesInFlight` at once; 1 to 256, default 16. */
  readonly concurrency?: number;
  /** The most events that all dispatchers together publish per interval. Waiting spends no attempt. Default: no limit. */
  readonly rateLimit?: RateLimitOptions;
  /** How long a claim is valid unless renewed; default 30,000 ms. Renewed every third of it while a publish runs. */
  readonly leaseMs?: number;
  /** Time for one call of the transport; default 10,000 ms; must be shorter than `leaseMs`. */
  readonly publishTimeoutMs?: number;
  /** Attempts until a dead letter, counted at the claim; default 12. */
  readonly maxAttempts?: number;
  /** Full jitter: the wait before attempt n+1 is uniform in 0 to min(cap, base × 2^n); default 1,000 ms. */
  readonly retryBaseMs?: number;
  /** The longest such wait; default 300,000 ms. */
  readonly retryCapMs?: number;
  /** Returns the milliseconds until the next attempt, up to 30 days, or undefined for the default backoff. */
  readonly backoff?: (failure: FailureReport) => number | undefined;
  /** A deferred event older than this becomes a dead letter; default 7 days. An unreachable destination has no limit. */
  readonly maxDeferAgeMs?: number;
  /**
   * First pause of the destination, for all dispatchers, when it cannot be reached; doubled up to `pauseCapMs`, with
   * jitter; default 1,000 ms.
   */
  readonly pauseBaseMs?: number;
  /** The longest such pause; default 30,000 ms. */
  readonly pauseCapMs?: number;
}

/** Which events go where. An event type may be named by several routes; its destinations are joined. */
export interface RouteOptions {
  /** Event classes, or types as text. */
  readonly events: readonly (EventClass | string)[];
  /** Names of destinations. An empty list keeps the event in the log only, for CDC or replay. */
  readonly to: readonly string[];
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
  /** Routes to destinations of `forRoot`. They are merged with all other routes. */
  readonly routes: readonly RouteOptions[];
  /** Token of the outbox's DataSource; default the default one. */
  readonly dataSource?: InjectionToken;
}

/** How this process moves events to their destinations. Each process has its own. */
export interface DispatcherOptions {
  /** False in processes that only emit; default true. */
  readonly enabled?: boolean;
  /**
   * `loop` (default): drains while there is work, then waits for a wake-up or the poll interval. A cron expression:
   * drains at those times (needs `@nestjs/schedule`). False: only `dispatchOnce()` and `drain()`.
   */
  readonly schedule?: 'loop' | false | (string & {});
  /**
   * Wake-ups between processes by LISTEN and NOTIFY; default true. A process with a running loop listens, on one more
   * connection; a process without one notifies after its commits. Switch it off behind PgBouncer in transaction mode,
   * where LISTEN does not work (a warning says so when it is on); polling goes on in any case.
   */
  readonly wakeUp?: boolean;
  /**
   * Longest wait between two looks at the queue, with jitter: each wait is uniform in 0.75 to 1 of it; 10 to 3,600,000.
   * Default 5,000 ms while wake-ups arrive, where polling is for safety only; 1,000 ms with `wakeUp: false` and while
   * the listening connection is down. A number given here holds in each of these.
   */
  readonly pollIntervalMs?: number;
  /** Connections of the dispatcher's own pool; default 3. They come on top of the application's pool. */
  readonly poolSize?: number;
  /** Time to finish what is being published at shutdown; default 10,000 ms. */
  readonly shutdownGraceMs?: number;
  /** Written into `lease_owner` for people; default host name and process id. */
  readonly instanceName?: string;
}

/** Keeps the tables small, by itself, in processes in which the dispatcher is enabled; one of them at a time. */
export interface OutboxRetentionOptions {
  /**
   * Age, in ms by the database's clock, from which events that were delivered everywhere go; 1,000 to ten years. Cover
   * your longest look back and replay. What is undelivered or a dead letter stays, however old.
   */
  readonly deliveredForMs: number;
  /** Longest wait between two runs, with jitter: each is uniform in 0.75 to 1 of it; 100 to 7 days, default 3,600,000 ms. */
  readonly everyMs?: number;
  /** Rows removed by one transaction; 1 to 100,000, default 1,000. */
  readonly batchSize?: number;
  /** Longest wait for a lock, and so the longest that others wait behind it; 1 to 60,000, default 200 ms. */
  readonly lockTimeoutMs?: number;
  /** Where the log is partitioned: days after today that have a partition of their own; 1 to 60, default 7. */
  readonly aheadDays?: number;
}

/** The producing side: where events go, and how they get there. */
export interface OutboxModuleOptions {
  /** The places that events must reach, by name; a name has 1 to 100 characters and stays with the stored events. */
  readonly destinations: Readonly<Record<string, DestinationOptions>>;
  /** Which events go to which of them. */
  readonly routes: readonly RouteOptions[];
  /**
   * Gives each `@OnOutboxEvent` consumer a destination and routes: `{ transport: new InProcessTransport() }`. An entry in
   * `destinations` with the consumer's name replaces these settings. Default none: listeners are routed manually.
   */
  readonly listeners?: ListenerOptions;
  /** Schema of the tables; default `public`. */
  readonly schema?: string;
  /** Names of the tables, where the usual ones are taken; default: the usual ones. */
  readonly tables?: OutboxTableOptions;
  /** What is done at the start about the version of the tables; default `verify`. */
  readonly migrate?: MigrateMode;
  /**
   * At start, a look at the live database by those checks of `outbox doctor` that take a millisecond each: leases, indexes,
   * partitions, connections, clocks, vacuum, orphans. Default `warn`.
   */
  readonly startUpChecks?: StartUpChecks;
  /** What becomes of the row of a delivery when it was delivered; default `delete`. */
  readonly completion?: Completion;
  /** Largest payload as JSON text in UTF-8; default 1 MiB. */
  readonly maxPayloadBytes?: number;
  /**
   * Let the application's connections keep the statement of `emit()` prepared, which halves its cost, and the
   * dispatcher's those of its own; default true. Where a pooler (PgBouncer) stands in between, it is noticed and nothing is prepared. Say false for a pooler that
   * passes the process numbers of PostgreSQL on and still changes the session between transactions.
   */
  readonly preparedStatements?: boolean;
  /** How this process takes part in the delivery; default: it does, by a loop. */
  readonly dispatcher?: DispatcherOptions;
  /**
   * `wal`, `wal-only`: this process reads the WAL when no other does, and tables that were never switched begin that way at its start.
   * Needs the package `pg-logical-replication` and `wal_level = logical`. Default `poll`; tables that are read from the WAL stay so
   * until somebody switches them (`outbox relay switch`), whatever a process says that cannot read.
   */
  readonly relay?: Relay;
  /** How the WAL is read, where `relay` is `wal` or `wal-only`. */
  readonly wal?: WalOptions;
  /** Default none: then nothing is removed unless RetentionService is asked to. */
  readonly retention?: OutboxRetentionOptions;
  /**
   * Longest wait for a stalled pool, a silent connection, or a lock in one of the library's statements. If modules share a
   * DataSource, the lowest value set applies to all; 1,000 to 3,600,000, default 30,000 ms.
   */
  readonly databaseTimeoutMs?: number;
  /** Observers of deliveries, failures, dead letters and circuit breakers. */
  readonly hooks?: OutboxHooks;
  /** Returns headers for every event, such as the tenant or the request id. Runs in the emitter's async context; null and undefined values are omitted. */
  readonly headers?: (event: object) => Readonly<Record<string, string | null | undefined>> | undefined;
  /** Where nestjs-cls or typeorm-transactional keep the current EntityManager. */
  readonly currentManager?: CurrentManager;
  /**
   * For development: entities whose changes should come with an event. A transaction that changes their rows through
   * TypeORM and commits without emitting is logged as a warning, `rows changed without an event`. Default none.
   */
  readonly expectEventsFor?: readonly EntityTarget<ObjectLiteral>[];
}

/** What must be known before the options are: see `OutboxModule.forRoot` and `forRootAsync`. */
export interface OutboxModuleExtras {
  /** Provide everywhere; default true. False: only to modules that import this one. */
  readonly isGlobal?: boolean;
  /** Token of the DataSource, as `getDataSourceToken(name)` of `@nestjs/typeorm` gives it; default the default one. */
  readonly dataSource?: InjectionToken;
}
