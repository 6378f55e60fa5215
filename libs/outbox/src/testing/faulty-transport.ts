import { keepsOrder, orderingKey } from '../core/event/envelope.js';
import { OutOfRangeError } from '../core/support/errors.js';
import {
  type Dead,
  type Defer,
  held,
  type PublishOutcome,
  type Retry,
  type Unreachable,
} from '../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities, TransportHost } from '../core/transport/transport.js';

/** An outcome that FaultyTransport can return instead of delivering an event. */
export type FaultOutcome = Retry | Defer | Dead | Unreachable;

/** A call of `publish` that is kept waiting. */
export interface Hang {
  /** Resolves when `publish` is called. */
  readonly reached: Promise<void>;
  /** Lets the call proceed to the destination. It may be called in advance. */
  release(): void;
}

type Fault =
  | { readonly kind: 'outcome'; readonly outcome: FaultOutcome }
  | { readonly kind: 'lose' }
  | { readonly kind: 'throw'; readonly error: unknown }
  | { readonly kind: 'hang'; readonly arrive: () => void; readonly released: Promise<void> };

const LOST: Retry = { kind: 'retry', error: 'the acknowledgement was lost, and the destination has the event.' };
const ABORTED: Retry = { kind: 'retry', error: 'the call was aborted while it hung.' };

/**
 * Wraps a transport and injects faults in the order in which they were added. When none is left, events reach the
 * destination. After an undelivered event, later ordered events of its aggregate in the same call are `held` and
 * consume no fault.
 */
export class FaultyTransport<T extends Transport> implements Transport {
  readonly #faults: Fault[] = [];

  /** @param inner the transport to wrap. */
  constructor(readonly inner: T) {}

  get capabilities(): TransportCapabilities {
    return this.inner.capabilities;
  }

  get locate(): Transport['locate'] {
    return this.inner.locate?.bind(this.inner);
  }

  /** The number of pending faults. */
  get faultsLeft(): number {
    return this.#faults.length;
  }

  /** Returns this outcome for the next `count` events without publishing them. */
  answerNext(count: number, outcome: FaultOutcome): void {
    this.#add(count, { kind: 'outcome', outcome });
  }

  /** Publishes the next `count` events but returns `retry`, which causes duplicates. */
  loseAcknowledgements(count: number): void {
    this.#add(count, { kind: 'lose' });
  }

  /** Makes the next `count` calls of `publish` reject without publishing. */
  throwNext(count: number, error: unknown): void {
    this.#add(count, { kind: 'throw', error });
  }

  /**
   * The next call of `publish` hangs until it is released or aborted. If aborted, it returns `retry` for all of its
   * events.
   */
  hangNext(): Hang {
    const [reached, released] = [gate(), gate()];
    this.#faults.push({ kind: 'hang', arrive: reached.open, released: released.opened });
    return { reached: reached.opened, release: released.open };
  }

  /** Removes the pending faults. */
  clearFaults(): void {
    this.#faults.length = 0;
  }

  async publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    for (let fault = this.#faults[0]; fault?.kind === 'throw' || fault?.kind === 'hang'; fault = this.#faults[0]) {
      this.#faults.shift();
      if (fault.kind === 'throw') throw fault.error;
      fault.arrive();
      if ((await firstOf(fault.released, signal)) === 'aborted') return batch.map(() => ABORTED);
    }
    const plan = this.#plan(batch);
    const passing = batch.filter((_, index) => plan[index] === undefined || plan[index] === LOST);
    const outcomes = passing.length === 0 ? [] : await this.inner.publish(passing, signal);
    const outcomeByEvent = new Map(passing.map((event, index) => [event, outcomes[index]]));
    return batch.map((event, index) => {
      const planned = plan[index];
      const actual = outcomeByEvent.get(event);
      // Only a delivered event has an acknowledgement to lose. A missing outcome is passed on for the dispatcher to
      // detect.
      if (planned === undefined || (planned === LOST && actual?.kind !== 'delivered')) return actual as PublishOutcome;
      return planned;
    });
  }

  attach(host: TransportHost): void {
    this.inner.attach?.(host);
  }

  async acquireSlot(destination: string, signal: AbortSignal): Promise<(() => void) | undefined> {
    return this.inner.acquireSlot?.(destination, signal);
  }

  async connect(): Promise<void> {
    await this.inner.connect?.();
  }

  async close(): Promise<void> {
    await this.inner.close?.();
  }

  #add(count: number, fault: Fault): void {
    if (!Number.isSafeInteger(count) || count < 1)
      throw new OutOfRangeError(`the number of faults is ${count}; pass a whole number from 1.`);
    for (let added = 0; added < count; added += 1) this.#faults.push(fault);
  }

  /** The injected outcome of each event; undefined if it is published normally. */
  #plan(batch: readonly OutgoingEvent[]): (PublishOutcome | undefined)[] {
    const failedKeys = new Set<string>();
    return batch.map(({ envelope }) => {
      const key = keepsOrder(envelope) ? orderingKey(envelope.aggregateType, envelope.aggregateId) : undefined;
      if (key !== undefined && failedKeys.has(key)) return held;
      const fault = this.#faults[0];
      if (fault?.kind !== 'outcome' && fault?.kind !== 'lose') return undefined;
      this.#faults.shift();
      if (key !== undefined) failedKeys.add(key);
      return fault.kind === 'lose' ? LOST : fault.outcome;
    });
  }
}

function gate(): { readonly opened: Promise<void>; open(): void } {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { opened, open: () => open() };
}

function firstOf(released: Promise<void>, signal: AbortSignal): Promise<'released' | 'aborted'> {
  return new Promise((resolve) => {
    const abort = (): void => resolve('aborted');
    signal.addEventListener('abort', abort, { once: true });
    if (signal.aborted) abort();
    void released.then(() => {
      signal.removeEventListener('abort', abort);
      resolve('released');
    });
  });
}
