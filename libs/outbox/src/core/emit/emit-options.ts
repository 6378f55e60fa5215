import { createHash } from 'node:crypto';
import { inspect, types } from 'node:util';
import type { EventHeaders } from '../event/envelope.js';
import { definitionOf } from '../event/event-definition.js';
import { InvalidEventError, LimitExceededError } from '../support/errors.js';
import { describeError } from '../support/log-text.js';
import type { OptionNames } from '../support/options.js';
import { DAY_MS } from '../support/timing.js';
import type { CancelTarget, Schedule, StoreOptions } from './store/event-store.js';

/** Headers, due time and dedupe key for the events of one call. */
export interface EmitOptions {
  /** String metadata, such as the tenant, correlation id or trace context. At most 16 KiB as JSON. */
  readonly headers?: EventHeaders;
  /** Schedules the events for this many milliseconds after the emit, by the database's clock. At most 100 years. */
  readonly delayMs?: number;
  /** Schedules the events for this time, by the database's clock. A time in the past is due immediately. */
  readonly deliverAt?: Date;
  /** Identifies scheduled events for `cancel({ key })`. It need not be unique. At most 255 characters. */
  readonly cancelKey?: string;
  /** A later emit of the same event types with this key stores nothing and returns the first ids. At most 255 characters. */
  readonly dedupeKey?: string;
  /** How long `dedupeKey` stays in use after the emit that stored the events; default 24 hours. It also stays in use while they are scheduled. */
  readonly dedupeWindowMs?: number;
}

export const EMIT_OPTION_NAMES: OptionNames<EmitOptions> = {
  headers: 'opaque',
  delayMs: true,
  deliverAt: 'opaque',
  cancelKey: true,
  dedupeKey: true,
  dedupeWindowMs: true,
};

const MAX_ID_CHARACTERS = 255;
const LONGEST_MS = 36_525 * DAY_MS;
const YEAR_10000_MS = Date.UTC(10_000, 0);
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/**
 * Validates the options that change how events are stored. Returns undefined if there are none.
 *
 * @throws InvalidEventError, LimitExceededError
 */
export function storeOptionsOf(events: readonly object[], options: EmitOptions): StoreOptions | undefined {
  const schedule = scheduleOf(options);
  const { dedupeKey, dedupeWindowMs: windowMs = DAY_MS } = options;
  requireDuration('dedupeWindowMs', windowMs, 1);
  if (dedupeKey === undefined) return schedule && { schedule };
  requireKey('dedupeKey', dedupeKey);
  // Scoped by type, so that an order id used as the key of two different events suppresses neither.
  const scope = [...new Set(events.map((event) => definitionOf(event).type))].sort();
  const digest = createHash('sha256')
    .update(JSON.stringify([scope, dedupeKey]))
    .digest();
  return { schedule, dedupe: { digest, windowMs } };
}

/** @throws InvalidEventError, LimitExceededError */
export function cancelTargetOf(given: unknown): CancelTarget {
  const { id, key }: { id?: unknown; key?: unknown } = given ?? {};
  if ((id === undefined) === (key === undefined))
    throw new InvalidEventError('cancel() takes either { id } or { key }.');
  if (id === undefined) return { key: requireKey('key', key) };
  if (typeof id === 'string' && UUID.test(id)) return { id };
  throw invalid('id', id, 'an id that emit() returned');
}

function scheduleOf({ delayMs, deliverAt, cancelKey }: EmitOptions): Schedule | undefined {
  if (delayMs === undefined && deliverAt === undefined) {
    if (cancelKey === undefined) return undefined;
    throw new InvalidEventError(
      '"cancelKey" requires "delayMs" or "deliverAt". Only scheduled events can be canceled.',
    );
  }
  if (deliverAt === undefined) requireDuration('delayMs', delayMs, 0);
  else if (delayMs !== undefined) throw new InvalidEventError('Set either "delayMs" or "deliverAt", not both.');
  else if (!(types.isDate(deliverAt) && deliverAt.getTime() >= 0 && deliverAt.getTime() < YEAR_10000_MS))
    throw invalid('deliverAt', deliverAt, 'a valid Date in the years 1970 to 9999');
  if (cancelKey !== undefined) requireKey('cancelKey', cancelKey);
  return { delayMs, deliverAt: deliverAt && new Date(deliverAt), cancelKey };
}

function requireDuration(name: string, ms: unknown, shortestMs: number): void {
  if (typeof ms === 'number' && ms >= shortestMs && ms <= LONGEST_MS) return;
  throw invalid(name, ms, `a number of milliseconds from ${shortestMs} up to 100 years`);
}

function requireKey(name: string, key: unknown): string {
  if (typeof key !== 'string' || key === '' || key.includes('\u0000') || !key.isWellFormed())
    throw invalid(name, key, 'a non-empty string without NUL or lone surrogates');
  requireLength(name, key);
  return key;
}

function invalid(name: string, value: unknown, expected: string): InvalidEventError {
  return new InvalidEventError(
    `"${name}" is ${inspect(value, { depth: -1, maxStringLength: 60 })}; it must be ${expected}.`,
  );
}

/**
 * Runs a function of the application that supplies an option.
 *
 * @throws InvalidEventError if it throws or returns a promise.
 */
export function runCallback<T>(name: string, callback: () => T): T {
  let value: T;
  try {
    value = callback();
  } catch (error) {
    throw new InvalidEventError(`${name} threw, so nothing was stored: ${describeError(error)}`, error);
  }
  if (!types.isPromise(value)) return value;
  value.catch(() => undefined); // an unhandled rejection would end the process
  throw new InvalidEventError(`${name} returned a promise, so nothing was stored. Return the value synchronously.`);
}

/** Counts as PostgreSQL does: an emoji is one character, although JavaScript stores it in two units. */
export function requireLength(field: string, value: string): void {
  if (value.length <= MAX_ID_CHARACTERS) return;
  const characters = [...value].length;
  if (characters > MAX_ID_CHARACTERS) throw new LimitExceededError(field, characters, MAX_ID_CHARACTERS, 'characters');
}
