import type { Endpoint } from '../../transport/transport.js';

/** A receiver that keeps failing for this long has an outage, whose end can shorten any default delay. */
export const SHORTEST_OUTAGE_MS = 60_000;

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
  /** When the oldest failed delivery was queued or redriven. */
  readonly queuedAtMs: number;
  /** The failure is an outage, which the event cannot have caused. */
  readonly isDown: boolean;
  /** The sender is at fault, and not the receiver. */
  readonly isOwnFault?: boolean | undefined;
  readonly isProbe: boolean;
  /** Undefined if the error concerns only the event, and not the receiver. */
  readonly error: string | undefined;
  /** The delivery whose failure `error` describes. */
  readonly deliveryId?: string | undefined;
}

/** A receiver's consecutive failures. The streak ends when it accepts an event, or no delivery waits for it. */
export interface FailureStreak {
  /** The time since the first failure. */
  readonly failingMs: number;
  readonly failedCount: number;
  readonly isOpen: boolean;
}

/** The state of an endpoint or host before a call. */
export interface ReceiverState {
  readonly key: string;
  /** Set while its circuit breaker is open: the time until the next probe, or 0 if it is due. */
  readonly probeInMs: number | null;
  /** The receiver has accepted nothing since its last failure. */
  readonly isFailing: boolean;
  /** Its last failure was the sender's own fault. */
  readonly hasOwnFault?: boolean;
  readonly hasPostponed: boolean;
}

/** Stores the failures and circuit breakers of receivers, shared by all dispatchers. */
export interface ReceiverStore extends BreakerStore {
  /** Returns the streak with this failure; undefined for a destination that was never prepared. */
  noteFailure(note: FailureNote): Promise<FailureStreak | undefined>;
  /** Ends the streak and returns it; undefined if there was none. */
  noteDelivery(destination: string, receiver: string): Promise<FailureStreak | undefined>;
  /** Records that the sender's own fault is over, although the receiver has accepted nothing yet. */
  clearOwnFault(destination: string, receiver: string): Promise<void>;
  read(destination: string, keys: readonly string[]): Promise<readonly ReceiverState[]>;
  /** Leases the due probe of an endpoint or host. Returns false if another call has it. */
  takeProbe(destination: string, receiver: string, leaseMs: number): Promise<boolean>;
}

/** A request to open a destination's circuit breaker. Times are in ms. */
export interface TripRequest {
  readonly destination: string;
  /** The key of one of its endpoints or hosts. Default: the destination itself. */
  readonly receiver?: string | undefined;
  /** A failed probe extends the open period. A failure of a batch that was already in flight does not. */
  readonly isProbe: boolean;
  /** The circuit breaker stays open for `jitter` × min(cap, base × 2^failures). */
  readonly baseMs: number;
  readonly capMs: number;
  readonly jitter: number;
  /** The receiver asked for this pause, so it also extends an open period. */
  readonly isRequested?: boolean;
  readonly error: string;
  /** The delivery whose failure `error` describes. */
  readonly deliveryId?: string | undefined;
}

/**
 * Circuit breaker state, shared by all dispatchers. Between `trip` and `close`, only one probe at a time may claim
 * deliveries for the destination.
 */
export interface BreakerStore {
  /**
   * Opens the circuit breaker.
   *
   * @returns the delay for the failed deliveries in ms: the rest of the open period, excluding a probe's lease.
   */
  trip(request: TripRequest): Promise<number>;
  /** Closes the circuit breaker. */
  close(destination: string, receiver?: string): Promise<void>;
  /** Releases a probe that found no delivery, so that the next claim can probe. */
  giveProbeBack(destination: string, receiver?: string): Promise<void>;
}

/** A receiver that a call goes to, as the database described it before the call. */
export interface Visit {
  readonly receiver: Receiver;
  /** Undefined for the destination itself. */
  readonly endpoint: Endpoint | undefined;
  /** The receiver's circuit breaker is open, and this call is the probe. */
  readonly isProbe: boolean;
  /** The receiver has accepted nothing since its last failure. Cleared when a delivery has been recorded. */
  isFailing: boolean;
  /** The last failure at this endpoint or host was the sender's own fault. */
  readonly hasOwnFault?: boolean | undefined;
}

export function destinationReceiver(name: string): Receiver {
  return { kind: 'destination', key: '', name };
}

export function receiversOf({ host, label }: Endpoint): readonly [host: Receiver, endpoint: Receiver] {
  return [
    { kind: 'host', key: `host:${encodeURI(host)}`, name: host },
    { kind: 'endpoint', key: `endpoint:${encodeURI(label)}`, name: label },
  ];
}
