import { resolveHooks } from '../config/hooks.js';
import { namesOf, oneOf, optionalFunction, resolveDatabaseTimeout, resolveNumbers } from '../config/option-checks.js';
import { PRUNING_NUMBERS } from '../config/resolve-retention.js';
import { type InboxSchemaOptions, resolveInboxNames } from '../schema/inbox-schema.js';
import { ConfigurationError } from '../support/errors.js';
import { type OptionNames, wholeNumber } from '../support/options.js';
import { DAY_MS, HOUR_MS } from '../support/timing.js';
import type { InboxModuleOptions, InboxRetentionOptions } from './inbox-options.js';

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
  requireSignature: true,
  allowUnsigned: true,
  ...namesOf(NUMBERS),
  retention: namesOf(PRUNING_NUMBERS),
  preparedStatements: true,
  globalEnhancers: true,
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
  if (typeof globalEnhancers !== 'boolean') throw new ConfigurationError('"globalEnhancers" must be true or false.');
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
