import { isolated } from '../../core/support/background.js';
import { OutboxError } from '../../core/support/errors.js';
import { checkOptions, type OptionNames } from '../../core/support/options.js';
import { untilAborted, waitFor } from '../../core/support/timing.js';
import {
  delivered,
  held,
  isRetryControl,
  outcomeOfThrown,
  type PublishOutcome,
} from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import { orderedKey } from '../../formats/encode-batch.js';

/** Controls the outcomes that MemoryTransport returns. */
export interface MemoryTransportOptions {
  /**
   * Returns the outcome of each event; default: delivered. A NonRetryableError, RetryLaterError or
   * DestinationUnavailableError chooses the outcome of its event. Any other error makes the whole `publish` call reject,
   * as a broken transport would.
   *
   * @param attempt The event's attempt number, from 1.
   */
  readonly respond?: (event: OutgoingEvent, attempt: number) => PublishOutcome | Promise<PublishOutcome>;
}

const OPTION_NAMES: OptionNames<MemoryTransportOptions> = { respond: true };

/**
 * A test transport that records events and returns configurable outcomes. It publishes sequentially; when an ordered
 * event is not delivered, the later ordered events of its aggregate in the same call are `held`.
 */
export class MemoryTransport implements Transport {
  readonly capabilities: TransportCapabilities = { batch: true, keepsOrderPerKey: true, deduplicates: false };
  readonly #respond: MemoryTransportOptions['respond'];
  readonly #waiting = new Set<Waiting>();
  #received: OutgoingEvent[] = [];
  #accepted: OutgoingEvent[] = [];

  constructor(options: MemoryTransportOptions = {}) {
    checkOptions('MemoryTransport', options, OPTION_NAMES);
    this.#respond = options.respond && isolated(options.respond);
  }

  /** Every published event in order, once per attempt, regardless of outcome. Held events are excluded. */
  get received(): readonly OutgoingEvent[] {
    return this.#received;
  }

  /** The events of `received` with the outcome `delivered`, in order of completion. */
  get accepted(): readonly OutgoingEvent[] {
    return this.#accepted;
  }

  async publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    if (this.#respond !== undefined) return this.#respondToEach(batch, this.#respond, signal);
    return signal.aborted ? batch.map(() => held) : this.#acceptAll(batch);
  }

  /**
   * Resolves with the accepted events as soon as there are at least `count`, counted since the last `clear()`.
   *
   * @param timeoutMs Milliseconds.
   * @throws MemoryWaitTimedOutError on timeout.
   */
  async waitForCount(count: number, timeoutMs: number): Promise<readonly OutgoingEvent[]> {
    const waiting: Waiting = { count, reached: new AbortController() };
    this.#waiting.add(waiting);
    this.#wakeWaiting();
    await waitFor(timeoutMs, waiting.reached.signal);
    this.#waiting.delete(waiting);
    if (waiting.reached.signal.aborted) return this.#accepted;
    throw new MemoryWaitTimedOutError(
      `${this.#accepted.length} of ${count} events were accepted within ${timeoutMs} ms (${this.#received.length} received). Check the outcomes that "respond" returns, or increase the timeout.`,
    );
  }

  /** Clears the recorded events. Arrays obtained earlier are no longer updated. */
  clear(): void {
    this.#received = [];
    this.#accepted = [];
  }

  /** Synchronous, so that the transport adds no overhead to benchmarks of the dispatcher. */
  #acceptAll(batch: readonly OutgoingEvent[]): PublishOutcome[] {
    for (const event of batch) {
      this.#received.push(event);
      this.#accepted.push(event);
    }
    this.#wakeWaiting();
    return batch.map(() => delivered);
  }

  async #respondToEach(
    batch: readonly OutgoingEvent[],
    respond: Respond,
    signal: AbortSignal,
  ): Promise<PublishOutcome[]> {
    const blockedKeys = new Set<string>();
    const outcomes: PublishOutcome[] = [];
    for (const event of batch) {
      const key = orderedKey(event);
      const isHeld = signal.aborted || (key !== undefined && blockedKeys.has(key));
      const outcome = isHeld ? held : await this.#respondTo(event, respond, signal);
      if (key !== undefined && outcome.kind !== 'delivered') blockedKeys.add(key);
      outcomes.push(outcome);
    }
    return outcomes;
  }

  async #respondTo(event: OutgoingEvent, respond: Respond, signal: AbortSignal): Promise<PublishOutcome> {
    this.#received.push(event);
    const outcome = await untilAborted(outcomeOf(respond, event), signal, abortedOutcome);
    if (outcome.kind === 'delivered') {
      this.#accepted.push(event);
      this.#wakeWaiting();
    }
    return outcome;
  }

  #wakeWaiting(): void {
    for (const { count, reached } of this.#waiting) {
      if (this.#accepted.length >= count) reached.abort();
    }
  }
}

type Respond = NonNullable<MemoryTransportOptions['respond']>;

interface Waiting {
  readonly count: number;
  readonly reached: AbortController;
}

async function outcomeOf(respond: Respond, event: OutgoingEvent): Promise<PublishOutcome> {
  try {
    return await respond(event, event.attempt);
  } catch (error) {
    if (!isRetryControl(error)) throw error;
    return outcomeOfThrown(error, 'the "respond" function threw');
  }
}

/** The outcome if `respond` is still running when the publish is aborted. */
function abortedOutcome(): PublishOutcome {
  return { kind: 'retry', error: 'the call was aborted before "respond" returned.' };
}

/**
 * `MemoryTransport.waitForCount()`: fewer events than expected were accepted in time.
 *
 * What to do: check that the transaction committed, a dispatcher is running and `respond` returns `delivered`, or
 * increase the timeout.
 */
export class MemoryWaitTimedOutError extends OutboxError {
  constructor(message: string) {
    super(message, { code: 'OUTBOX_MEMORY_WAIT_TIMED_OUT' });
  }
}
