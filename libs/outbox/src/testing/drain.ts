import { AssertionError } from 'node:assert';
import type { INestApplicationContext } from '@nestjs/common';
import type { DispatchSummary } from '../dispatch/index.js';
import { ConfigurationError } from '../errors/index.js';
import { waitFor } from '../runtime/index.js';
import type { UnfinishedDelivery } from '../store/testing/index.js';
import { type OutboxChoice, outboxOf, type TestOutbox } from './test-outbox.js';

/** Between two rounds of which the first could not do anything, in ms: a dispatcher leaves an unreachable destination alone. */
const ROUND_WAIT_MS = 20;
/** Most deliveries that a message lists. */
const SHOWN_DELIVERIES = 20;

/** What `drain()` does with retries, how long it may take, and of which outbox. */
export interface DrainOptions extends OutboxChoice {
  /**
   * `wait` (default): what waits for a retry is left. `now`: it is tried at once, again and again, until it is delivered or a dead letter.
   * What is paused by hand is left in either case.
   */
  readonly retries?: 'wait' | 'now';
  /** Longest time for all of it, in ms; default 10,000. */
  readonly timeoutMs?: number;
}

/** What became of the deliveries, and what is left of the queue. */
export interface Drained extends DispatchSummary {
  /** Oldest first: dead letters, what waits, and what is behind them. Empty when everything has arrived. */
  readonly left: readonly UnfinishedDelivery[];
}

/**
 * Dispatches what is committed until nothing is due, in this process and without its loop (`dispatcher: { schedule: false }`, so that
 * nothing else dispatches meanwhile).
 *
 * @throws AssertionError of `node:assert` when it does not come to an end in time, which lists what is left and why;
 *   ConfigurationError inside a transaction, whose events no dispatcher can see, when the dispatcher does not run here, or when the
 *   application has no outbox in that DataSource.
 */
export async function drain(app: INestApplicationContext, options: DrainOptions = {}): Promise<Drained> {
  const { retries = 'wait', timeoutMs = 10_000 } = options;
  const outbox = outboxOf(app, options);
  refuseInTransaction(outbox);
  const over = new AbortController();
  const tooLate = waitFor(timeoutMs, over.signal).then(() => undefined);
  const inTime = async <T>(work: Promise<T>): Promise<T> => {
    const first = await Promise.race([work.then((value) => ({ value })), tooLate]);
    if (first === undefined) throw await notFinished(outbox, timeoutMs);
    return first.value;
  };
  try {
    let total = await inTime(outbox.dispatcher.drain());
    while (retries === 'now' && (await outbox.store.unfinished()).some(isRetried)) {
      await outbox.store.makeRetriesDue();
      const round = await inTime(outbox.dispatcher.drain());
      total = add(total, round);
      if (round.claimed === 0) await inTime(waitFor(ROUND_WAIT_MS, over.signal));
    }
    return { ...total, left: await outbox.store.unfinished() };
  } finally {
    over.abort();
  }
}

/** Of the others nothing becomes by itself. */
function isRetried({ state }: UnfinishedDelivery): boolean {
  return state === 'waiting' || state === 'due' || state === 'unreachable';
}

function add(one: DispatchSummary, other: DispatchSummary): DispatchSummary {
  // Both have the same keys, and every value is a number.
  const counts = Object.entries(one).map(([name, count]) => [name, count + other[name as keyof DispatchSummary]]);
  return Object.fromEntries(counts) as DispatchSummary;
}

function refuseInTransaction({ dataSource }: TestOutbox): void {
  if (dataSource.manager.queryRunner?.isTransactionActive !== true) return;
  throw new ConfigurationError(
    'drain() was called inside a transaction. A dispatcher sees what is committed, so the events of this transaction cannot be dispatched: look at them with expectEmitted(), or commit first.',
  );
}

async function notFinished({ store }: TestOutbox, timeoutMs: number): Promise<AssertionError> {
  const left = await store.unfinished();
  const shown = left.slice(0, SHOWN_DELIVERIES).map(({ type, destination, state, attempts, error }) => {
    const why = error === undefined ? '' : `: ${error}`;
    return `\n  ${type ?? 'an event that is not in the log'} to ${destination}, ${state}, ${attempts} attempts${why}`;
  });
  const rest = left.length - shown.length;
  return new AssertionError({
    message: `drain() did not come to an end within ${timeoutMs} ms. Left are ${left.length} deliveries:${shown.join('')}${rest === 0 ? '' : `\n  (${rest} more)`}`,
    actual: left,
    expected: [],
    operator: 'drain',
    stackStartFn: drain,
  });
}
