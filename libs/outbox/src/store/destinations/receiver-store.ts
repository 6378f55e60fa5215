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
  /** The delivery that failed, unless the dispatcher knows of another one for this receiver. */
  readonly only: { readonly id: string; readonly orderingKey: string | undefined } | undefined;
  /** When the oldest of them was queued or redriven. */
  readonly queuedAtMs: number;
  /** The event cannot have caused it. */
  readonly isDown: boolean;
  readonly isProbe: boolean;
  readonly error: string;
  /** The delivery whose failure `error` describes. */
  readonly deliveryId?: string | undefined;
}

/** What is known of a receiver, including the failure just recorded. Times are as in FailureNote. */
export interface Evidence {
  readonly nowMs: number;
  /** The first failure since the receiver last accepted an event, or since nothing waited for it. */
  readonly failingSinceMs: number;
  /** Failures since the receiver last accepted an event. */
  readonly failedCount: number;
  /** The time of the newest claim of which it accepted an event; null if none was recorded. */
  readonly acceptedAtMs: number | null;
  /** When a probe last closed a circuit breaker that bad events may have opened. */
  readonly recoveredAtMs: number | null;
  /** Whether its circuit breaker is open. */
  readonly isOpen: boolean;
  /** No other delivery waits for the receiver, and none has failed since it last accepted one. */
  readonly isAlone: boolean;
}

/** The acceptance of an event by a receiver. */
export interface AcceptanceNote {
  readonly destination: string;
  readonly receiver: Receiver;
  readonly claimedAtMs: number;
  readonly isProbe: boolean;
}

/** The state of an endpoint or host before a call. */
export interface ReceiverState {
  readonly key: string;
  /** Set while its circuit breaker is open: the time until the next probe, or 0 if it is due. */
  readonly probeInMs: number | null;
  /** It has accepted nothing that was claimed after its last failure. */
  readonly isFailing: boolean;
  readonly hasPostponed: boolean;
}

/** What all dispatchers know about receivers. It records facts; the outage rule draws the conclusions. */
export interface ReceiverStore extends BreakerStore {
  /** Resolves to undefined for a destination that was never prepared. */
  noteFailure(note: FailureNote): Promise<Evidence | undefined>;
  /** Writes only if the receiver is failing. Returns whether it has an open circuit breaker that bad events may have opened. */
  noteAcceptance(note: AcceptanceNote): Promise<boolean>;
  /** Returns one state for each key. */
  read(destination: string, keys: readonly string[]): Promise<readonly ReceiverState[]>;
  /** Leases the due probe of an endpoint or host. Returns false if another call has it. */
  takeProbe(destination: string, receiver: string, leaseMs: number): Promise<boolean>;
}
