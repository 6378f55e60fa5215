import type { InjectionToken } from '@nestjs/common';
import { type MigrateMode, resolveHooks } from '../config/module-options.js';
import { namesOf, oneOf, optionalFunction, resolveDatabaseTimeout, resolveNumbers } from '../config/option-checks.js';
import { PRUNING_NUMBERS, refuseNullRetention } from '../config/resolve-retention.js';
import type { AroundHandler } from '../event/around-handler.js';
import { type InboxSchemaOptions, resolveInboxNames } from '../schema/inbox-schema.js';
import { ConfigurationError } from '../support/errors.js';
import { type OptionNames, wholeNumber } from '../support/options.js';
import { DAY_MS, HOUR_MS } from '../support/timing.js';
import type { IsolationLevel } from '../transaction/owned-transaction.js';
import type { CurrentManager } from '../transaction/transaction-context.js';

/** Automatic pruning of records older than the deduplication window. It runs in one process at a time. */
export interface InboxRetentionOptions {
  /** Maximum time between runs; 100 to 7 days, default 3,600,000 ms. Jitter shortens each wait by up to 25%. */
  readonly everyMs?: number;
  /** Rows of each table removed by one transaction; 1 to 100,000, default 1,000. */
  readonly batchSize?: number;
  /** Longest wait for a lock; 1 to 60,000, default 200 ms. SQLite uses its busy timeout. */
  readonly lockTimeoutMs?: number;
}

/** Consumer settings: signature verification, retries and the deduplication window. */
export interface InboxModuleOptions {
  /** Schema of the table; default `public`. */
  readonly schema?: string;
  /** Name of the table; default `processed_events`; at most 48 bytes. */
  readonly table?: string;
  /** Whether the schema is verified or migrated at startup; default `verify`. */
  readonly migrate?: MigrateMode;
  /**
   * Standard Webhooks secrets of the senders: base64 with or without `whsec_`, or `whpk_` public keys. A message signed
   * with any of them is accepted, which allows rotation without downtime.
   */
  readonly secret?: string | readonly string[];
  /** Rejects unsigned messages. A signature that is present is always verified. Default: true if there is a secret. */
  readonly requireSignature?: boolean;
  /**
   * Required for HTTP handlers if there is no secret; default false. Any client that can reach them can then submit
   * events.
   */
  readonly allowUnsigned?: boolean;
  /** Allowed clock skew in either direction, which also limits how long a captured request can be replayed; default 300. */
  readonly signatureToleranceSeconds?: number;
  /** Largest HTTP body after decompression, including the envelope; default 2 MiB. `enableInboxRoutes` gives the parser the same limit. */
  readonly maxBodyBytes?: number;
  /** How long a delivery waits for a concurrent delivery of the same event; default 5,000 ms. */
  readonly waitMs?: number;
  /**
   * Failed attempts before a broker message is parked; 1 to 1,000, default 10. If the broker cannot redeliver, the
   * first failure parks it.
   */
  readonly parkAfter?: number;
  /** Initial redelivery delay of a failed broker message, doubled after each failure; default 1,000 ms. */
  readonly redeliveryBaseMs?: number;
  /** Maximum redelivery delay; default 60,000 ms. Jitter shortens the actual delay. */
  readonly redeliveryCapMs?: number;
  /** How long RetryLaterError can defer a broker message until it is parked. Keep it below the broker's retention; default 86,400,000 ms. */
  readonly maxDeferAgeMs?: number;
  /** Milliseconds after which a running broker handler, or a prefetch full of waiting events, makes health `down`; default 300,000. */
  readonly stalledAfterMs?: number;
  /** Time that running broker handlers and hooks have to finish at shutdown; default 10,000 ms. */
  readonly shutdownGraceMs?: number;
  /** The `Retry-After` value for an event that cannot be processed now; default 5. */
  readonly retryAfterSeconds?: number;
  /**
   * How long duplicates are detected; default 30 days. Retention deletes older records. Startup fails unless it exceeds
   * `longestRedeliveryMs`.
   */
  readonly dedupeWindowMs?: number;
  /**
   * The longest time after which a producer or broker may still deliver an event again: retries, deferrals, outages,
   * and redrives. Default 14 days.
   */
  readonly longestRedeliveryMs?: number;
  /** Enables automatic pruning. If unset, records are pruned only on request, through InboxRetentionService. */
  readonly retention?: InboxRetentionOptions;
  /** Uses a prepared statement to record events; default true. See the same option of OutboxModule. */
  readonly preparedStatements?: boolean;
  /**
   * Whether global guards, interceptors and pipes apply to `@OnOutboxEvent` listeners and redriven parked messages, which have
   * no HTTP request. If unset, they apply, except with `listeners: true` in OutboxModule. Enhancers on the class or method
   * always apply.
   */
  readonly globalEnhancers?: boolean;
  /**
   * Maximum number of broker handlers and listeners with a transaction that run at once, each on one connection; 1 to
   * 10,000. If unset, it is half of the DataSource's pool, and more for a consumer that would otherwise wait for the slow
   * runs of others.
   */
  readonly listenerConcurrency?: number;
  /** Isolation level of the transactions that the inbox opens. Default: the database's setting. */
  readonly isolation?: IsolationLevel;
  /**
   * Longest wait for a stalled pool, a silent connection, or a lock in one of the library's statements; 1,000 to
   * 3,600,000. It also sets the stall limit: how long work inside a transaction may wait for a second connection or for
   * that transaction's locks. If unset, the wait is 30,000 and the stall limit is five minutes. If modules share a
   * DataSource, the lowest value set applies to all.
   */
  readonly databaseTimeoutMs?: number;
  /** Wraps every handler, inside its transaction if it has one, to restore context such as the tenant from the event's headers. */
  readonly aroundHandler?: AroundHandler;
  /** An observer of parked messages. */
  readonly hooks?: InboxHooks;
  /** Returns the current EntityManager of nestjs-cls or typeorm-transactional. */
  readonly currentManager?: CurrentManager;
}

/** Static settings of `forRoot` and `forRootAsync`, which an options factory cannot supply. */
export interface InboxModuleExtras {
  /** Registers the module globally; default true. */
  readonly isGlobal?: boolean;
  /** Injection token of the DataSource, from `getDataSourceToken(name)`. Default: the unnamed DataSource. */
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

export type ResolvedInboxRetention = Required<InboxRetentionOptions>;

/** Options with every default applied and every cross-check done. */
export type ResolvedInboxOptions = Readonly<ReturnType<typeof resolveInboxOptions>>;

const MIB = 1_048_576;
export const DEFAULT_DEDUPE_WINDOW_MS = 30 * DAY_MS;

const NUMBERS = {
  signatureToleranceSeconds: { default: 300, min: 1, max: 86_400 },
  maxBodyBytes: { default: 2 * MIB, min: 1, max: 256 * MIB },
  waitMs: { default: 5000, min: 1, max: HOUR_MS },
  parkAfter: { default: 10, min: 1, max: 1000 },
  redeliveryBaseMs: { default: 1000, min: 1, max: HOUR_MS },
  redeliveryCapMs: { default: 60_000, min: 1, max: DAY_MS },
  maxDeferAgeMs: { default: DAY_MS, min: 1, max: 365 * DAY_MS },
  stalledAfterMs: { default: 300_000, min: 1, max: DAY_MS },
  shutdownGraceMs: { default: 10_000, min: 0, max: HOUR_MS },
  retryAfterSeconds: { default: 5, min: 1, max: 86_400 },
  dedupeWindowMs: { default: DEFAULT_DEDUPE_WINDOW_MS, min: 1, max: 3650 * DAY_MS },
  longestRedeliveryMs: { default: 14 * DAY_MS, min: 0, max: 3650 * DAY_MS },
};

export const INBOX_OPTION_NAMES: OptionNames<InboxModuleOptions> = {
  schema: true,
  table: true,
  migrate: true,
  secret: 'opaque',
  requireSignature: 'boolean',
  allowUnsigned: 'boolean',
  ...namesOf(NUMBERS),
  retention: namesOf(PRUNING_NUMBERS),
  preparedStatements: 'boolean',
  globalEnhancers: 'boolean',
  listenerConcurrency: true,
  isolation: true,
  databaseTimeoutMs: true,
  aroundHandler: true,
  hooks: 'opaque',
  currentManager: true,
};

/**
 * Applies all defaults once and checks the options against each other.
 *
 * @throws ConfigurationError naming the options that are wrong or contradict. It never contains a secret.
 */
export function resolveInboxOptions(options: InboxModuleOptions) {
  if (typeof options !== 'object' || options === null) {
    throw new ConfigurationError('InboxModule received no options. Pass at least { secret }.');
  }
  const migrate = oneOf('migrate', options.migrate ?? 'verify', ['verify', 'auto', 'off']);
  const { schema, table, retention, globalEnhancers = true, listenerConcurrency: limit } = options;
  const tables: InboxSchemaOptions = { schema, table };
  resolveInboxNames(tables);
  const signature = resolveSignature(options);
  const numbers = resolveNumbers(NUMBERS, options);
  const { dedupeWindowMs, longestRedeliveryMs } = numbers;
  if (dedupeWindowMs <= longestRedeliveryMs) {
    throw new ConfigurationError(
      `"dedupeWindowMs" (${dedupeWindowMs}) must be longer than "longestRedeliveryMs" (${longestRedeliveryMs}): an event that is redelivered after its record is pruned would be applied twice.`,
    );
  }
  refuseNullRetention(retention);
  return {
    tables,
    migrate,
    ...signature,
    ...numbers,
    retention: retention === undefined ? undefined : resolveNumbers(PRUNING_NUMBERS, retention, 'retention.'),
    preparesStatements: options.preparedStatements ?? true,
    globalEnhancers,
    listenerConcurrency: limit === undefined ? undefined : wholeNumber('listenerConcurrency', limit, 1, 1, 10_000),
    isolation: options.isolation,
    databaseTimeoutMs: resolveDatabaseTimeout(options.databaseTimeoutMs),
    hooks: resolveHooks(options.hooks, ['onParked']),
    aroundHandler: optionalFunction('aroundHandler', options.aroundHandler),
    currentManager: options.currentManager,
  };
}

/**
 * Unsigned requests must be allowed explicitly. An application without HTTP routes needs no secret, so
 * `refuseUnverifiableRoutes` checks for a missing one later.
 */
function resolveSignature(options: InboxModuleOptions): { secrets: readonly string[]; requireSignature: boolean } {
  const { secret, requireSignature, allowUnsigned } = options;
  if (secret === undefined) {
    if (requireSignature === true) {
      throw new ConfigurationError(
        '"requireSignature" is true, but there is no "secret". Set it to the signing secret of the senders.',
      );
    }
    // Without a secret nothing can be verified: requiring a signature refuses every request.
    return { secrets: [], requireSignature: allowUnsigned !== true };
  }
  if (allowUnsigned === true && requireSignature !== false) {
    throw new ConfigurationError(
      '"allowUnsigned" is true, but there is a "secret", which makes signatures mandatory. Remove one, or add requireSignature: false to accept signed and unsigned requests.',
    );
  }
  const secrets = typeof secret === 'string' ? [secret] : [...secret];
  if (secrets.length === 0) {
    throw new ConfigurationError('"secret" is an empty list. Provide at least one secret.');
  }
  return { secrets, requireSignature: requireSignature ?? true };
}
