import { ConfigurationError } from '../support/errors.js';
import { wholeNumber } from '../support/options.js';
import { DAY_MS } from '../support/timing.js';
import type { TransportCapabilities } from '../transport/transport.js';
import type { DestinationOptions, RateLimitOptions } from './module-options.js';
import { optionalFunction } from './option-checks.js';

const [SECOND_MS, MINUTE_MS, HOUR_MS] = [1000, 60_000, 3_600_000];

/** The delay after each failed attempt. The tenth attempt comes within a day, and the eleventh after it. */
const DEFAULT_DELAYS_MS = [
  ...[2, 10, 30].map((seconds) => seconds * SECOND_MS),
  ...[2, 5, 15].map((minutes) => minutes * MINUTE_MS),
  ...[1, 3, 8, 12.5, 24].map((hours) => hours * HOUR_MS),
];
/** Jitter only lengthens a default delay, so that the schedule outlasts an outage of a day. */
const DEFAULT_JITTER = 0.1;

/** When each attempt of the default schedule is due, counted from the first attempt. The last is omitted. */
export const DEFAULT_ATTEMPT_TIMES_MS: readonly number[] = DEFAULT_DELAYS_MS.map((_, attempt) =>
  DEFAULT_DELAYS_MS.slice(0, attempt).reduce((sum, delayMs) => sum + delayMs, 0),
);

/**
 * The delay after a failed attempt, unless the `backoff` option chooses one.
 *
 * @param jitter from 0, for the shortest delay, to 1.
 */
export function retryDelayMs(attempt: number, destination: ResolvedDestination, jitter: number): number {
  const { isExponential, retryBaseMs, retryCapMs } = destination;
  if (isExponential) return jitter * Math.min(retryCapMs, retryBaseMs * 2 ** attempt);
  return (DEFAULT_DELAYS_MS[attempt - 1] ?? 24 * HOUR_MS) * (1 + DEFAULT_JITTER * jitter);
}

/** Only these delays can be shortened by an early retry. */
export function hasDefaultSchedule({ isExponential, backoff }: ResolvedDestination): boolean {
  return !isExponential && backoff === undefined;
}

/** The sum of the delays between all attempts, unless the `backoff` option chooses them. */
export function retryScheduleMs(destination: ResolvedDestination, jitter: number): number {
  let totalMs = 0;
  for (let attempt = 1; attempt < destination.maxAttempts; attempt += 1) {
    totalMs += retryDelayMs(attempt, destination, jitter);
  }
  return totalMs;
}

export interface ResolvedDestination
  extends Required<Omit<DestinationOptions, 'rateLimit' | 'backoff' | 'timeoutMs' | 'ordered'>> {
  readonly ordered: boolean | undefined;
  /** Set only for a listener. `publishTimeoutMs` then does not limit its calls. */
  readonly timeoutMs: number | undefined;
  readonly backoff: DestinationOptions['backoff'];
  readonly rateLimit: Required<RateLimitOptions> | undefined;
  readonly name: string;
  /** Whether the application set `retryBaseMs` or `retryCapMs`, which replaces the default schedule. */
  readonly isExponential: boolean;
  /** Which limits the application has set itself, even if to their default values. */
  readonly isChosen: Readonly<Record<'publishTimeoutMs' | 'maxAttempts', boolean>>;
  /** The most concurrent calls of a transport without batching, for each batch in flight. */
  readonly callsPerBatch: number;
  /** Whether the destination's listeners commit an inbox record with their work, so that a repeated delivery skips them. */
  readonly recordsInInbox?: boolean;
  /** Set if the destination's listener takes batches. */
  readonly listenerBatch?: {
    readonly waitMs: number;
    /** False unless `batchesInFlight` is given, because concurrent calls can deadlock on the rows that they share. */
    readonly overlaps: boolean;
  };
}

const MIB = 1_048_576;
const MAX_NAME_CHARACTERS = 100;
/** High, because slow and silent endpoints hold their slots for long. The transport limits the calls to each host. */
const CALLS_PER_BATCH_OF_ENDPOINTS = 256;

/**
 * Applies the defaults of one destination and checks its numbers against each other.
 *
 * @param origins where each option was written, if they come from several places. Messages name it instead of `where`.
 */
export function resolveDestination(
  name: string,
  options: DestinationOptions,
  where = `destinations.${name}`,
  origins?: ReadonlyMap<string, string>,
): ResolvedDestination {
  if (name.trim() === '' || name.length > MAX_NAME_CHARACTERS) {
    throw new ConfigurationError(
      `The destination name ${JSON.stringify(name)} is invalid. Use 1 to ${MAX_NAME_CHARACTERS} characters.`,
    );
  }
  if (typeof options?.transport?.publish !== 'function') {
    throw new ConfigurationError(
      `${where}.transport is not a transport. Use, for example, new HttpTransport({ url }). For the settings of a listener with this name, use new InProcessTransport() from "nestjs-transactional-outbox/in-process".`,
    );
  }
  const whereOf: WhereOf = (...keys) =>
    [...new Set(keys.flatMap((key) => origins?.get(key) ?? []))].join(' and ') || where;
  const number = (key: NumberKey, fallback: number, min: number, max: number): number =>
    wholeNumber(`${whereOf(key)}.${key}`, options[key], fallback, min, max);
  const hasEndpoints = options.transport.locate !== undefined;
  const batchSize = number('batchSize', 100, 1, 1000);
  const concurrency = number('concurrency', 16, 1, 256);
  const isLimited = options.concurrency !== undefined || batchSize < concurrency;
  const maxDeferAgeMs = number('maxDeferAgeMs', 7 * DAY_MS, 1, 3650 * DAY_MS);
  const resolved: ResolvedDestination = {
    name,
    transport: options.transport,
    batchSize,
    batchBytes: number('batchBytes', 16 * MIB, 1024, 1024 * MIB),
    batchesInFlight: number('batchesInFlight', 2, 1, 16),
    concurrency,
    callsPerBatch: hasEndpoints && !isLimited ? CALLS_PER_BATCH_OF_ENDPOINTS : Math.min(concurrency, batchSize),
    rateLimit: resolveRateLimit(`${whereOf('rateLimit')}.rateLimit`, options.rateLimit),
    backoff: optionalFunction(`${whereOf('backoff')}.backoff`, options.backoff),
    leaseMs: number('leaseMs', 30_000, 100, DAY_MS),
    timeoutMs: resolveTimeout(`${whereOf('timeoutMs')}.timeoutMs`, options),
    publishTimeoutMs: number('publishTimeoutMs', 10_000, 10, DAY_MS),
    maxAttempts: number('maxAttempts', 12, 1, 1000),
    isExponential: options.retryBaseMs !== undefined || options.retryCapMs !== undefined,
    retryBaseMs: number('retryBaseMs', 1000, 1, DAY_MS),
    retryCapMs: number('retryCapMs', 300_000, 1, 30 * DAY_MS),
    maxDeferAgeMs,
    maxOutageMs: number('maxOutageMs', hasEndpoints ? maxDeferAgeMs : 7 * DAY_MS, 0, 3650 * DAY_MS),
    pauseBaseMs: number('pauseBaseMs', 1000, 1, DAY_MS),
    pauseCapMs: number('pauseCapMs', 30_000, 1, DAY_MS),
    ordered: options.ordered,
    externalEndpoints: options.externalEndpoints === true,
    isChosen: {
      publishTimeoutMs: options.publishTimeoutMs !== undefined,
      maxAttempts: options.maxAttempts !== undefined,
    },
  };
  if (resolved.timeoutMs === undefined) {
    const advice = isListener(resolved) ? '. For a listener, set "timeoutMs", which can exceed the lease' : '';
    requireLess(
      whereOf,
      resolved,
      'publishTimeoutMs',
      'leaseMs',
      `the lease could expire before the timeout when renewals fail, and the event would be sent twice${advice}`,
    );
  }
  requireAtMost(whereOf, resolved, 'retryBaseMs', 'retryCapMs');
  requireAtMost(whereOf, resolved, 'pauseBaseMs', 'pauseCapMs');
  return resolved;
}

/**
 * How the dispatcher calls the destination's transport. A batch listener gets whole claims, even if it shares the
 * transport with other listeners.
 */
export function capabilitiesOf({ transport, listenerBatch }: ResolvedDestination): TransportCapabilities {
  return listenerBatch === undefined
    ? transport.capabilities
    : { ...transport.capabilities, batch: true, keepsOrderPerKey: true };
}

/** The names of the listeners that WebhooksModule adds. */
export const WEBHOOK_LISTENERS: readonly unknown[] = ['customer-webhooks-fan-out', 'customer-webhooks-unsent'];

/** Recognizes InProcessTransport also inside a transport that wraps it. */
export function isListener({ transport }: Pick<DestinationOptions, 'transport'>): boolean {
  return transport.attach !== undefined && transport.capabilities?.deduplicates;
}

type WhereOf = (...keys: (keyof DestinationOptions)[]) => string;
type NumberKey = Exclude<
  keyof DestinationOptions,
  'transport' | 'rateLimit' | 'backoff' | 'externalEndpoints' | 'timeoutMs' | 'ordered'
>;

function resolveTimeout(where: string, options: DestinationOptions): number | undefined {
  if (options.timeoutMs === undefined) return undefined;
  if (isListener(options)) return wholeNumber(where, options.timeoutMs, MINUTE_MS, 10, DAY_MS);
  throw new ConfigurationError(`${where} applies only to listeners. Use "publishTimeoutMs".`);
}

function resolveRateLimit(where: string, options: DestinationOptions['rateLimit']): ResolvedDestination['rateLimit'] {
  if (options === undefined) return undefined;
  if (options?.limit === undefined || Object.keys(options).some((key) => key !== 'limit' && key !== 'intervalMs')) {
    throw new ConfigurationError(
      `${where} is ${JSON.stringify(options)}. Use the form { limit: 100, intervalMs: 1000 }.`,
    );
  }
  return {
    limit: wholeNumber(`${where}.limit`, options.limit, 0, 1, 1_000_000),
    intervalMs: wholeNumber(`${where}.intervalMs`, options.intervalMs, 1000, 1, DAY_MS),
  };
}

function requireLess(
  whereOf: WhereOf,
  options: ResolvedDestination,
  low: NumberKey,
  high: NumberKey,
  why: string,
): void {
  if (options[low] < options[high]) return;
  throw new ConfigurationError(
    `${whereOf(low, high)}: "${low}" (${options[low]}) must be less than "${high}" (${options[high]}), or ${why}.`,
  );
}

function requireAtMost(whereOf: WhereOf, options: ResolvedDestination, low: NumberKey, high: NumberKey): void {
  if (options[low] <= options[high]) return;
  throw new ConfigurationError(
    `${whereOf(low, high)}: "${low}" (${options[low]}) must not exceed "${high}" (${options[high]}).`,
  );
}
