import { optionalFunction } from '../config/function-option.js';
import { resolveHooks } from '../config/hooks.js';
import type { MigrateMode } from '../config/module-options.js';
import { wholeNumber } from '../config/number-option.js';
import { resolveDatabaseTimeout } from '../config/resolve-database-timeout.js';
import { type InboxSchemaOptions, resolveInboxNames } from '../schema/inbox-schema.js';
import { ConfigurationError } from '../support/errors/startup-errors.js';
import type { IsolationLevel } from '../transaction/owned-transaction.js';
import type { CurrentManager } from '../transaction/transaction-context.js';
import type { InboxModuleOptions, InboxRetentionOptions } from './inbox-options.js';

export type ResolvedInboxRetention = Required<InboxRetentionOptions>;

/** Options with every default applied and every cross-check done. */
export interface ResolvedInboxOptions {
  readonly tables: InboxSchemaOptions;
  readonly migrate: MigrateMode;
  readonly secrets: readonly string[];
  readonly requireSignature: boolean;
  readonly signatureToleranceSeconds: number;
  readonly maxBodyBytes: number;
  readonly waitMs: number;
  readonly parkAfter: number;
  readonly redeliveryBaseMs: number;
  readonly redeliveryCapMs: number;
  readonly maxDeferAgeMs: number;
  readonly stalledAfterMs: number;
  readonly shutdownGraceMs: number;
  readonly retryAfterSeconds: number;
  readonly dedupeWindowMs: number;
  readonly retention: ResolvedInboxRetention | undefined;
  readonly longestRedeliveryMs: number;
  readonly preparesStatements: boolean;
  readonly globalEnhancers: boolean;
  readonly listenerConcurrency: number | undefined;
  readonly isolation: IsolationLevel | undefined;
  readonly databaseTimeoutMs: number | undefined;
  readonly hooks?: InboxModuleOptions['hooks'];
  readonly aroundHandler?: InboxModuleOptions['aroundHandler'];
  readonly currentManager: CurrentManager | undefined;
}

const MIB = 1_048_576;
const HOUR_SECONDS = 3600;
const DAY_MS = 86_400_000;
export const DEFAULT_DEDUPE_WINDOW_MS = 30 * DAY_MS;
const MIGRATE_MODES: readonly MigrateMode[] = ['verify', 'auto', 'off'];

/**
 * Applies all defaults once and checks the options against each other.
 *
 * @throws ConfigurationError naming the options that are wrong or contradict. It never contains a secret.
 */
export function resolveInboxOptions(options: InboxModuleOptions): ResolvedInboxOptions {
  if (typeof options !== 'object' || options === null) {
    throw new ConfigurationError('InboxModule received no options. Pass at least { secret }.');
  }
  const migrate = options.migrate ?? 'verify';
  if (!MIGRATE_MODES.includes(migrate)) {
    throw new ConfigurationError(
      `"migrate" is ${JSON.stringify(migrate)}; it must be one of ${MIGRATE_MODES.join(', ')}.`,
    );
  }
  const { schema, table } = options;
  resolveInboxNames({ schema, table });
  return {
    tables: { schema, table },
    migrate,
    ...resolveSignature(options),
    signatureToleranceSeconds: number(options, 'signatureToleranceSeconds', 300, 1, 24 * HOUR_SECONDS),
    maxBodyBytes: number(options, 'maxBodyBytes', 2 * MIB, 1, 256 * MIB),
    waitMs: number(options, 'waitMs', 5000, 1, HOUR_SECONDS * 1000),
    parkAfter: number(options, 'parkAfter', 10, 1, 1000),
    redeliveryBaseMs: number(options, 'redeliveryBaseMs', 1000, 1, HOUR_SECONDS * 1000),
    redeliveryCapMs: number(options, 'redeliveryCapMs', 60_000, 1, 24 * HOUR_SECONDS * 1000),
    maxDeferAgeMs: number(options, 'maxDeferAgeMs', 24 * HOUR_SECONDS * 1000, 1, 365 * 24 * HOUR_SECONDS * 1000),
    shutdownGraceMs: number(options, 'shutdownGraceMs', 10_000, 0, HOUR_SECONDS * 1000),
    stalledAfterMs: number(options, 'stalledAfterMs', 300_000, 1, 24 * HOUR_SECONDS * 1000),
    retryAfterSeconds: number(options, 'retryAfterSeconds', 5, 1, 24 * HOUR_SECONDS),
    ...resolveDedupeWindow(options),
    retention: resolveRetention(options.retention),
    preparesStatements: options.preparedStatements ?? true,
    ...resolveListeners(options),
    isolation: options.isolation,
    databaseTimeoutMs: resolveDatabaseTimeout(options.databaseTimeoutMs),
    hooks: resolveHooks(options.hooks, ['onParked']),
    aroundHandler: optionalFunction('aroundHandler', options.aroundHandler),
    currentManager: options.currentManager,
  };
}

function resolveListeners({
  globalEnhancers = true,
  listenerConcurrency: limit,
}: InboxModuleOptions): Pick<ResolvedInboxOptions, 'globalEnhancers' | 'listenerConcurrency'> {
  if (typeof globalEnhancers !== 'boolean') throw new ConfigurationError('"globalEnhancers" must be true or false.');
  return {
    globalEnhancers,
    listenerConcurrency: limit === undefined ? undefined : wholeNumber('listenerConcurrency', limit, 1, 1, 10_000),
  };
}

function resolveRetention(options: InboxRetentionOptions | undefined): ResolvedInboxRetention | undefined {
  if (options === undefined) return undefined;
  const { everyMs, batchSize, lockTimeoutMs } = options;
  return {
    everyMs: wholeNumber('retention.everyMs', everyMs, HOUR_SECONDS * 1000, 100, 7 * DAY_MS),
    batchSize: wholeNumber('retention.batchSize', batchSize, 1000, 1, 100_000),
    lockTimeoutMs: wholeNumber('retention.lockTimeoutMs', lockTimeoutMs, 200, 1, 60_000),
  };
}

/** A record that is gone before the last redelivery is an event that is applied twice. */
function resolveDedupeWindow(
  options: InboxModuleOptions,
): Pick<ResolvedInboxOptions, 'dedupeWindowMs' | 'longestRedeliveryMs'> {
  const dedupeWindowMs = number(options, 'dedupeWindowMs', DEFAULT_DEDUPE_WINDOW_MS, 1, 3650 * DAY_MS);
  const longestRedeliveryMs = number(options, 'longestRedeliveryMs', 14 * DAY_MS, 0, 3650 * DAY_MS);
  if (dedupeWindowMs > longestRedeliveryMs) return { dedupeWindowMs, longestRedeliveryMs };
  throw new ConfigurationError(
    `"dedupeWindowMs" (${dedupeWindowMs}) must be longer than "longestRedeliveryMs" (${longestRedeliveryMs}): an event that is redelivered after its record is pruned would be applied twice.`,
  );
}

/**
 * Unsigned messages are taken only where somebody said so in so many words. Who takes no requests needs to say nothing:
 * see refuseUnverifiableRoutes.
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

type NumberKey =
  | 'signatureToleranceSeconds'
  | 'maxBodyBytes'
  | 'waitMs'
  | 'parkAfter'
  | 'redeliveryBaseMs'
  | 'redeliveryCapMs'
  | 'maxDeferAgeMs'
  | 'stalledAfterMs'
  | 'shutdownGraceMs'
  | 'retryAfterSeconds'
  | 'dedupeWindowMs'
  | 'longestRedeliveryMs';

function number(options: InboxModuleOptions, key: NumberKey, fallback: number, min: number, max: number): number {
  return wholeNumber(key, options[key], fallback, min, max);
}
