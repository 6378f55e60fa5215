import { runDetached } from '../../../core/support/background.js';
import { resolvesWithin, withDeadline } from '../../../core/support/deadline.js';
import { ConnectionError } from '../../../core/support/errors.js';
import { describeError } from '../../../core/support/log-text.js';
import { untilAborted } from '../../../core/support/timing.js';
import { held, type PublishOutcome, type Retry, withCause } from '../../../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../../../core/transport/transport.js';

/** Upper bounds for clients that have no timeout, or retry indefinitely. */
const OPEN_TIMEOUT_MS = 30_000;
const CLOSE_TIMEOUT_MS = 5000;

export interface ConnectionActions<T> {
  open(): Promise<T>;
  close(opened: T): Promise<void>;
}

/**
 * A connection or channel to a broker, opened on demand and again after it is lost. Concurrent callers share one
 * attempt. It has no backoff, because the dispatcher pauses an unreachable destination.
 */
export class LazyConnection<T> {
  private opening: Promise<T> | undefined;
  private opened: T | undefined;
  private isClosed = false;

  constructor(private readonly actions: ConnectionActions<T>) {}

  /** The open connection, or undefined if there is none. */
  get current(): T | undefined {
    return this.opened;
  }

  /** Returns the connection. Rejects if it cannot be opened in time, or if `signal` aborts first. */
  async get(signal?: AbortSignal): Promise<T> {
    if (this.opened !== undefined) return this.opened;
    this.opening ??= this.open().finally(() => {
      this.opening = undefined;
    });
    if (signal === undefined) return this.opening;
    return untilAborted(this.opening, signal, () => Promise.reject<T>(signal.reason));
  }

  /** Drops the current connection and closes it in the background. Does nothing if it has been replaced. */
  discard(broken: T): void {
    if (this.opened !== broken) return;
    this.opened = undefined;
    this.actions.close(broken).catch(() => undefined); // it is already unusable
  }

  /** Forgets a connection without closing it. Does nothing if it has been replaced. */
  drop(lost: T): void {
    if (this.opened === lost) this.opened = undefined;
  }

  /**
   * Runs `publish` with the open connection. If connecting fails or times out, the outcomes are `unreachable`. If the
   * call is interrupted first, they are `held`.
   */
  async publish(
    batch: readonly OutgoingEvent[],
    signal: AbortSignal,
    publish: (opened: T) => Promise<readonly PublishOutcome[]>,
  ): Promise<readonly PublishOutcome[]> {
    const attempt = this.get().then(
      (opened) => ({ opened }),
      (error: unknown) => ({ error }),
    );
    const result = await untilAborted(attempt, signal, () => ({ error: signal.reason as unknown }));
    if (signal.aborted && !isTimeout(signal.reason)) return batch.map(() => held);
    if ('error' in result)
      return batch.map(() => withCause({ kind: 'unreachable', error: describeError(result.error) }, result.error));
    return signal.aborted ? batch.map(() => held) : publish(result.opened);
  }

  /** Closes the connection permanently, including one that is still being opened. */
  async close(): Promise<void> {
    this.isClosed = true;
    await resolvesWithin(CLOSE_TIMEOUT_MS, this.closeWhenOpen());
  }

  private async closeWhenOpen(): Promise<void> {
    await this.opening?.catch(() => undefined); // a failed attempt leaves nothing to close
    const { opened } = this;
    this.opened = undefined;
    if (opened !== undefined) await this.actions.close(opened);
  }

  private async open(): Promise<T> {
    if (this.isClosed) throw new ConnectionError('the transport was closed.');
    // Open outside the caller's async context, because the connection outlives the call.
    const attempt = runDetached(() => this.actions.open());
    try {
      this.opened = await withDeadline('The broker', OPEN_TIMEOUT_MS, attempt);
      return this.opened;
    } catch (error) {
      attempt.then((late) => this.actions.close(late)).catch(() => undefined); // the caller gets the first error
      throw error;
    }
  }
}

/** Whether the dispatcher aborted the call because of `publishTimeoutMs`. */
function isTimeout(reason: unknown): boolean {
  return reason instanceof Error && reason.name === 'TimeoutError';
}

/** The outcome of an event that was sent, but not acknowledged before the timeout or the loss of the connection. */
export const unanswered: Retry = {
  kind: 'retry',
  error: 'the destination did not respond in time, and may have the event.',
};
