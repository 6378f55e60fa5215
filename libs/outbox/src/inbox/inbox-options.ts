import type { InjectionToken } from '@nestjs/common';
import type { MigrateMode } from '../config/index.js';
import type { CurrentManager, IsolationLevel } from '../transaction/index.js';
import type { AroundHandler } from './pipeline/handler-context.js';

/** Deletes records that are older than the dedupe window, by itself; one process at a time. */
export interface InboxRetentionOptions {
  /** Longest wait between two runs, with jitter: each is uniform in 0.75 to 1 of it; 100 to 7 days, default 3,600,000 ms. */
  readonly everyMs?: number;
  /** Rows of each table removed by one transaction; 1 to 100,000, default 1,000. */
  readonly batchSize?: number;
  /** Longest wait for a lock; 1 to 60,000, default 200 ms. SQLite goes by its own busy timeout. */
  readonly lockTimeoutMs?: number;
}

/** The consuming side: whom it believes, and how long it remembers what was processed. */
export interface InboxModuleOptions {
  /** Schema of the table; default `public`. */
  readonly schema?: string;
  /** Name of the table; default `processed_events`; at most 48 bytes. */
  readonly table?: string;
  /** What is done at the start about the version of the table; default `verify`. */
  readonly migrate?: MigrateMode;
  /**
   * Standard Webhooks secrets of the senders: 24 to 64 bytes in base64, with or without `whsec_`. A message signed with
   * any of them is taken, so that a secret can be replaced without a gap.
   */
  readonly secret?: string | readonly string[];
  /** Refuse messages without a signature; default true when there is a secret. A signature that is there always counts. */
  readonly requireSignature?: boolean;
  /** Must be true when a handler takes requests and there is no secret: whoever reaches it can then state any fact; default false. */
  readonly allowUnsigned?: boolean;
  /** How far the sender's clock may be off, both ways, and how long a captured message can be replayed; default 300. */
  readonly signatureToleranceSeconds?: number;
  /** Largest HTTP body, including the envelope; default 2 MiB. `enableInboxRoutes` gives the parser the same limit. */
  readonly maxBodyBytes?: number;
  /** How long a delivery waits for another one of the same event that is being processed; default 5,000 ms. */
  readonly waitMs?: number;
  /**
   * Messages of brokers only: how often a handler may fail with a message until it is parked (ParkedMessageService);
   * 1 to 1,000, default 10. Where the broker does not deliver again, the first failure parks it.
   */
  readonly parkAfter?: number;
  /** Messages of brokers only: first wait until a failed one comes again, in ms, doubled with each failure; default 1,000. */
  readonly redeliveryBaseMs?: number;
  /** Longest such wait in ms; default 60,000. The real wait is a random part of it. */
  readonly redeliveryCapMs?: number;
  /** How long RetryLaterError can defer a broker message until it is parked. Keep it below the broker's retention; default 86,400,000 ms. */
  readonly maxDeferAgeMs?: number;
  /** Milliseconds after which a running broker handler is logged and reported to health checks; default 300,000. */
  readonly stalledAfterMs?: number;
  /** What a sender is told to wait when an event cannot be processed now (`Retry-After`); default 5. */
  readonly retryAfterSeconds?: number;
  /**
   * How long an event is recognised: `InboxRetentionService` deletes older records. Default 30 days. Must be longer than
   * `longestRedeliveryMs`, or an event that comes late is applied again; refused at start.
   */
  readonly dedupeWindowMs?: number;
  /**
   * The longest time after which a producer or broker may still deliver an event again: retries, deferrals, outages, and
   * dead letters that somebody redrives. Default 14 days.
   */
  readonly longestRedeliveryMs?: number;
  /** Default none: then records stay unless InboxRetentionService is asked to remove them. */
  readonly retention?: InboxRetentionOptions;
  /** Let connections keep the statement that records an event prepared; default true. See the same option of OutboxModule. */
  readonly preparedStatements?: boolean;
  /**
   * Whether global guards, interceptors and pipes apply to `@OnOutboxEvent` listeners and redriven parked messages, which have
   * no HTTP request; default true. Enhancers on the class or method always apply.
   */
  readonly globalEnhancers?: boolean;
  /** Most `@OnOutboxEvent` listeners that run at once, each on one connection; 1 to 10,000, default half of the DataSource's pool. */
  readonly listenerConcurrency?: number;
  /** Isolation of the transactions that the inbox opens; default the one of the database. */
  readonly isolation?: IsolationLevel;
  /**
   * Longest wait for a stalled pool, a silent connection, or a lock in one of the library's statements. If modules share a
   * DataSource, the lowest value set applies to all; 1,000 to 3,600,000, default 30,000 ms.
   */
  readonly databaseTimeoutMs?: number;
  /** Wraps every handler inside its transaction, to restore context such as the tenant from the event's headers. */
  readonly aroundHandler?: AroundHandler;
  /** An observer of parked messages. */
  readonly hooks?: InboxHooks;
  /** Where nestjs-cls or typeorm-transactional keep the current EntityManager. */
  readonly currentManager?: CurrentManager;
}

/** What must be known before the options are: see `InboxModule.forRoot` and `forRootAsync`. */
export interface InboxModuleExtras {
  /** Provide everywhere; default true. False: only to modules that import this one. */
  readonly isGlobal?: boolean;
  /** Token of the DataSource, as `getDataSourceToken(name)` of `@nestjs/typeorm` gives it; default the default one. */
  readonly dataSource?: InjectionToken;
}

/** Observers of the inbox. They are not awaited, and what they throw is only logged. */
export interface InboxHooks {
  /** A broker message was parked. `error` is what the handler or the guard threw. */
  readonly onParked?: (report: {
    readonly consumer: string;
    readonly messageId: string;
    readonly eventType: string | undefined;
    readonly error: unknown;
  }) => unknown;
}
