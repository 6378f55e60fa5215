import { ConfigurationError } from '../support/errors.js';
import { wholeNumber } from '../support/options.js';
import { DAY_MS, HOUR_MS } from '../support/timing.js';
import type { OutboxRetentionOptions } from './module-options.js';
import { resolveNumbers } from './option-checks.js';
import type { ResolvedDestination } from './resolve-destination.js';
import type { Routing } from './resolve-routing.js';

export interface ResolvedRetention extends Required<OutboxRetentionOptions> {
  /** The warnings about the general period. */
  readonly periodWarnings: readonly string[];
  /** All warnings. They are logged at startup. */
  readonly warnings: readonly string[];
}

/** The `retention` options that the outbox and the inbox share. */
export const PRUNING_NUMBERS = {
  everyMs: { default: HOUR_MS, min: 100, max: 7 * DAY_MS },
  batchSize: { default: 1000, min: 1, max: 100_000 },
  lockTimeoutMs: { default: 200, min: 1, max: 60_000 },
};

const LONGEST_PERIOD_MS = 3650 * DAY_MS;

export const RETENTION_NUMBERS = {
  deliveredForMs: { default: 30 * DAY_MS, min: 1000, max: LONGEST_PERIOD_MS },
  ...PRUNING_NUMBERS,
  aheadDays: { default: 7, min: 1, max: 60 },
};

type AggregateTypes = OutboxRetentionOptions['aggregateTypes'];

/**
 * Applies the defaults of the retention and checks them against the destinations and the event classes.
 *
 * @throws ConfigurationError naming the option that is wrong.
 */
export function resolveRetention(
  options: OutboxRetentionOptions | undefined,
  routing: Pick<Routing, 'destinations' | 'aggregateTypes' | 'hasUnknownListeners'>,
): ResolvedRetention | undefined {
  if (options === undefined) return undefined;
  refuseNullRetention(options);
  refuseMissingPeriod('retention.deliveredForMs', options.deliveredForMs);
  const numbers =
    options.deliveredForMs === Infinity
      ? {
          ...resolveNumbers(RETENTION_NUMBERS, { ...options, deliveredForMs: undefined }, 'retention.'),
          deliveredForMs: Infinity,
        }
      : resolveNumbers(RETENTION_NUMBERS, options, 'retention.');
  const periods = resolveShorterPeriods(options.aggregateTypes, numbers.deliveredForMs, 'retention.');
  const periodWarnings = shortPeriodWarning([...routing.destinations.values()], numbers.deliveredForMs);
  const typeWarnings = (routing.hasUnknownListeners ? [] : [...periods.keys()]).flatMap((type) =>
    unknownTypeWarning(type, routing.aggregateTypes),
  );
  const warnings = [...periodWarnings, ...typeWarnings];
  return { ...numbers, aggregateTypes: options.aggregateTypes ?? {}, periodWarnings, warnings };
}

/** @throws ConfigurationError for `retention: null`, which options from JSON can have. */
export function refuseNullRetention(retention: object | null | undefined): void {
  if (retention !== null) return;
  throw new ConfigurationError(
    '"retention" is null. Pass an object of settings, or omit the option to delete nothing.',
  );
}

/**
 * The period in ms of each aggregate type that has its own.
 *
 * @param prefix precedes the option's name in an error.
 * @throws ConfigurationError if a period is missing, out of bounds, or longer than the general one.
 */
export function resolveShorterPeriods(given: AggregateTypes, generalMs: number, prefix = ''): Map<string, number> {
  const example = "{ 'phone-subscription': { deliveredForMs: 0 } }";
  if (given === undefined) return new Map();
  if (typeof given !== 'object' || given === null || Symbol.iterator in given) {
    throw new ConfigurationError(`"${prefix}aggregateTypes" must be an object, such as ${example}.`);
  }
  return new Map(
    Object.entries(given).map(([type, period]) => {
      const name = `${prefix}aggregateTypes.${type}`;
      if (period?.deliveredForMs === undefined || period.deliveredForMs === null) {
        throw new ConfigurationError(`"${name}" has no "deliveredForMs". Write it like ${example}.`);
      }
      if (period.deliveredForMs > generalMs) {
        throw new ConfigurationError(
          `"${name}.deliveredForMs" (${period.deliveredForMs}) is more than the general retention period (${generalMs}). An aggregate type can only have a shorter one, because the general period deletes the events of every type, and drops whole partitions. Raise the general period, and list the types that should go sooner.`,
        );
      }
      return [type, wholeNumber(`${name}.deliveredForMs`, period.deliveredForMs, 0, 0, LONGEST_PERIOD_MS)];
    }),
  );
}

/** A warning if the aggregate type is not among those of the known event classes. */
export function unknownTypeWarning(type: string, known: ReadonlySet<string>): string[] {
  if (known.has(type)) return [];
  const list = [...known].map((name) => JSON.stringify(name)).join(', ') || 'none';
  return [
    `"retention.aggregateTypes" names ${JSON.stringify(type)}, but no event class in this process's routes or listeners has that aggregate type. Known: ${list}. If the name is misspelled, the events stay in the event log. Use the "aggregate" of @OutboxEvent, not the event type.`,
  ];
}

/** @throws ConfigurationError if a period is `null` or missing, as an unset setting is. */
export function refuseMissingPeriod(name: string, givenMs: number | null | undefined): void {
  if (givenMs !== null && givenMs !== undefined) return;
  throw new ConfigurationError(
    `"${name}" is ${givenMs === null ? 'null' : 'missing'}. Set it to the milliseconds for which delivered events are kept, such as 2592000000 for 30 days, or to Infinity.`,
  );
}

/** The period of a deferred event counts from its emit. Retries do not matter: after a failed attempt, it counts from the delivery. */
function shortPeriodWarning(destinations: readonly ResolvedDestination[], deliveredForMs: number): string[] {
  const late = destinations.filter(({ maxDeferAgeMs }) => maxDeferAgeMs > deliveredForMs);
  if (late.length === 0) return [];
  const names = late.map(({ name }) => `"${name}"`).join(', ');
  const longestMs = Math.max(...late.map(({ maxDeferAgeMs }) => maxDeferAgeMs));
  return [
    `"retention.deliveredForMs" (${deliveredForMs}) is less than the time for which ${names} can defer an event ("maxDeferAgeMs", up to ${longestMs}). Such an event can be pruned as soon as it is delivered, and then cannot be inspected or replayed. Undelivered events are never pruned.`,
  ];
}
