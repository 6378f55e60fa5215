import { ConfigurationError } from '../support/errors.js';
import { DAY_MS, HOUR_MS } from '../support/timing.js';
import type { OutboxRetentionOptions } from './module-options.js';
import { resolveNumbers } from './option-checks.js';
import type { ResolvedDestination } from './resolve-destination.js';

export interface ResolvedRetention extends Required<OutboxRetentionOptions> {
  /** Logged at startup. */
  readonly warnings: readonly string[];
}

/** The `retention` options that the outbox and the inbox share. */
export const PRUNING_NUMBERS = {
  everyMs: { default: HOUR_MS, min: 100, max: 7 * DAY_MS },
  batchSize: { default: 1000, min: 1, max: 100_000 },
  lockTimeoutMs: { default: 200, min: 1, max: 60_000 },
};

export const RETENTION_NUMBERS = {
  deliveredForMs: { default: 30 * DAY_MS, min: 1000, max: 3650 * DAY_MS },
  ...PRUNING_NUMBERS,
  aheadDays: { default: 7, min: 1, max: 60 },
};

/**
 * Applies the defaults of the retention and checks them against the destinations.
 *
 * @throws ConfigurationError naming the option that is wrong.
 */
export function resolveRetention(
  options: OutboxRetentionOptions | undefined,
  destinations: Iterable<ResolvedDestination>,
): ResolvedRetention | undefined {
  if (options === undefined) return undefined;
  if (options.deliveredForMs === undefined) {
    throw new ConfigurationError(
      '"retention" has no "deliveredForMs". Specify how long delivered events stay in the event log, for example 30 days: 2592000000.',
    );
  }
  const numbers = resolveNumbers(RETENTION_NUMBERS, options, 'retention.');
  const warnings = [...destinations].flatMap((destination) => warningOf(destination, numbers.deliveredForMs));
  return { ...numbers, warnings };
}

/** Retention counts from the emit, so an event whose delivery takes longer is pruned as soon as it is delivered. */
function warningOf(
  { name, maxAttempts, retryCapMs, maxDeferAgeMs }: ResolvedDestination,
  deliveredForMs: number,
): string[] {
  const longestMs = maxDeferAgeMs + (maxAttempts - 1) * retryCapMs;
  if (deliveredForMs >= longestMs) return [];
  return [
    `"retention.deliveredForMs" (${deliveredForMs}) is less than the longest delivery time for "${name}" (${longestMs} = "maxDeferAgeMs" ${maxDeferAgeMs} + ${maxAttempts - 1} retries × "retryCapMs" ${retryCapMs}). A late event would be pruned as soon as it is delivered, and could not be inspected or replayed.`,
  ];
}
