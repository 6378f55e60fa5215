import { AssertionError } from 'node:assert';
import type { INestApplicationContext } from '@nestjs/common';
import { addSummaries, type DispatchSummary } from '../core/dispatch/dispatch-summary.js';
import { runDetached } from '../core/support/background.js';
import { resolvesWithin } from '../core/support/deadline.js';
import { ConfigurationError } from '../core/support/errors.js';
import { checkOptions, type OptionNames } from '../core/support/options.js';
import { waitFor } from '../core/support/timing.js';
import { type OutboxChoice, outboxOf, type TestOutbox } from './test-outbox.js';
import type { UnfinishedDelivery } from './test-store.js';

/** The pause after a round that claimed nothing, as happens while a destination is unreachable. */
const ROUND_WAIT_MS = 20;
/** How long the calls that run at the timeout get to finish, so that the result counts them. */
const LAST_CALLS_MS = 1000;
const SHOWN_DELIVERIES = 20;

/** The retry handling, timeout and outbox of `drain()`. */
export interface DrainOptions extends OutboxChoice {
  /**
   * `wait` (default) leaves pending retries in the queue. `now` retries immediately until each event is delivered or
   * becomes a dead letter, and skips `maxOutageMs` unless the receiver is certainly down. Paused destinations are skipped
   * in both cases.
   */
  readonly retries?: 'wait' | 'now';
  /** Total timeout in ms; default 10,000. A listener's own `timeoutMs` does not extend it. */
  readonly timeoutMs?: number;
}

const OPTION_NAMES: OptionNames<DrainOptions> = { dataSource: true, retries: true, timeoutMs: true };

/** The delivery outcomes of `drain()`, and the remaining queue. */
export interface Drained extends DispatchSummary {
  /** Dead letters and waiting or blocked deliveries, oldest first. Empty if everything was delivered. */
  readonly left: readonly UnfinishedDelivery[];
}

/**
 * Dispatches committed events in this process until none is due. Set `dispatcher: { schedule: false }` so that the loop
 * does not dispatch concurrently. Events that the deliveries emit follow, for up to 20 rounds or until the timeout; the
 * rest of them is returned in `left`.
 *
 * @throws AssertionError on timeout, with the remaining deliveries; ConfigurationError inside a transaction, if the
 *   dispatcher is disabled, or if the DataSource has no outbox.
 */
export async function drain(app: INestApplicationContext, options: DrainOptions = {}): Promise<Drained> {
  checkOptions('drain()', options, OPTION_NAMES);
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
  const drainOnce = async (): Promise<DispatchSummary> => {
    // biome-ignore lint/complexity/useLiteralKeys: the method is private, to keep it out of the public API.
    const run = outbox.dispatcher['createDrain']();
    const running = runDetached(() => run.run(timeoutMs));
    await Promise.race([running, tooLate]);
    run.stopFollowUps();
    if (!run.isFollowingUp || retries === 'now') return inTime(running);
    await resolvesWithin(LAST_CALLS_MS, running);
    return run.summary;
  };
  try {
    let total = await drainOnce();
    while (retries === 'now' && (await outbox.store.unfinished()).some(isRetried)) {
      await outbox.store.endOutageWaits();
      await outbox.store.makeRetriesDue();
      const round = await drainOnce();
      total = addSummaries(total, round);
      if (round.claimed === 0) await inTime(waitFor(ROUND_WAIT_MS, over.signal));
    }
    return { ...total, left: await outbox.store.unfinished() };
  } finally {
    over.abort();
  }
}

/** Deliveries in other states do not advance when retries are made due. */
function isRetried({ state }: UnfinishedDelivery): boolean {
  return state === 'waiting' || state === 'due' || state === 'unreachable';
}

function refuseInTransaction({ dataSource }: TestOutbox): void {
  if (dataSource.manager.queryRunner?.isTransactionActive !== true) return;
  throw new ConfigurationError(
    'drain() was called inside a transaction. A dispatcher sees only committed events. Commit first, or check the events with expectEmitted().',
  );
}

async function notFinished({ store }: TestOutbox, timeoutMs: number): Promise<AssertionError> {
  const left = await store.unfinished();
  const shown = left.slice(0, SHOWN_DELIVERIES).map(({ type, destination, state, attempts, error }) => {
    const why = error === undefined ? '' : `: ${error}`;
    return `\n  ${type ?? 'an event that is not in the event log'} to ${destination}, ${state}, ${attempts} attempts${why}`;
  });
  const rest = left.length - shown.length;
  return new AssertionError({
    message: `drain() did not finish within ${timeoutMs} ms. Remaining deliveries (${left.length}):${shown.join('')}${rest === 0 ? '' : `\n  (${rest} more)`}`,
    actual: left,
    expected: [],
    operator: 'drain',
    stackStartFn: drain,
  });
}
