import type { BreakerStore } from './breaker-store.js';

/** What can be down: a destination, or one of its endpoints or hosts. */
export interface Receiver {
  readonly kind: 'destination' | 'endpoint' | 'host';
  /** Unique within the destination, and ASCII. Empty for the destination itself. */
  readonly key: string;
  /** For operators: the destination's name, the endpoint's label or the host's origin. */
  readonly name: string;
}

/** The failure of one call. Times are in ms since 1970, by the database's clock. */
export interface FailureNote {
  readonly destination: string;
  readonly receiver: Receiver;
  /** How many deliveries failed. */
  readonly count: number;
  /** When the oldest of them was queued or redriven. */
  readonly queuedAtMs: number;
  /** The event cannot have caused it. */
  readonly isDown: boolean;
  readonly isProbe: boolean;
  /** Undefined if it concerns only the event. */
  readonly error: string | undefined;
  /** The delivery whose failure `error` describes. */
  readonly deliveryId?: string | undefined;
}

/** The failures of a receiver since it last accepted an event, or since nothing waited for it. */
export interface FailureStreak {
  /** The time since the first of them. */
  readonly failingMs: number;
  readonly failedCount: number;
  /** Whether its circuit breaker is open. */
  readonly isOpen: boolean;
}

/** The state of an endpoint or host before a call. */
export interface ReceiverState {
  readonly key: string;
  /** Set while its circuit breaker is open: the time until the next probe, or 0 if it is due. */
  readonly probeInMs: number | null;
  /** It has accepted nothing since its last failure. */
  readonly isFailing: boolean;
  readonly hasPostponed: boolean;
}

/** What all dispatchers know about receivers. */
export interface ReceiverStore extends BreakerStore {
  /** Returns the streak with this failure; undefined for a destination that was never prepared. */
  noteFailure(note: FailureNote): Promise<FailureStreak | undefined>;
  /** Ends the streak and returns it; undefined if there was none. */
  noteDelivery(destination: string, receiver: string): Promise<FailureStreak | undefined>;
  /** Returns one state for each key. */
  read(destination: string, keys: readonly string[]): Promise<readonly ReceiverState[]>;
  /** Leases the due probe of an endpoint or host. Returns false if another call has it. */
  takeProbe(destination: string, receiver: string, leaseMs: number): Promise<boolean>;
}
