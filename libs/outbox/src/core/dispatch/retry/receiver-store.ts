import type { ResolvedDestination } from '../../config/resolve-destination.js';
import type { PublishOutcome } from '../../transport/publish-outcome.js';
import type { Endpoint } from '../../transport/transport.js';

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
  readonly hasPostponed: boolean;
}

/** Stores the failures and circuit breakers of receivers, shared by all dispatchers. */
export interface ReceiverStore extends BreakerStore {
  /** Returns the streak with this failure; undefined for a destination that was never prepared. */
  noteFailure(note: FailureNote): Promise<FailureStreak | undefined>;
  /** Ends the streak and returns it; undefined if there was none. */
  noteDelivery(destination: string, receiver: string): Promise<FailureStreak | undefined>;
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

// The retry rule (docs/guides/failures.md):
//
// 1. A call that may have reached the receiver spends an attempt, and the next one waits for the backoff.
// 2. A call that certainly did nothing spends none, for up to `maxOutageMs`.
// 3. The circuit breaker only slows calls down. It never decides whether an attempt is spent.

/** The failure of a call, as the transport has classified it. */
export interface Failure {
  /** The receiver certainly did nothing with the event. */
  readonly didNothing: boolean;
  /** Whether the failure concerns every event of the receiver. */
  readonly isOutage: 'yes' | 'maybe' | 'no';
  /** If the transport has no endpoints, either value means the destination. */
  readonly scope: 'endpoint' | 'host';
  readonly error: string;
  readonly cause?: unknown;
  /** The pause that the receiver asked for. */
  readonly requestedMs?: number;
}

/** Undefined for a delivery, a rejection, an event that was not sent, or the deferral of one event. */
export function failureOf(outcome: PublishOutcome): Failure | undefined {
  if (outcome.kind === 'retry') {
    const { error, cause, mayBeOutage } = outcome;
    return { didNothing: false, isOutage: mayBeOutage ? 'maybe' : 'no', scope: 'endpoint', error, cause };
  }
  if (outcome.kind === 'unreachable') {
    const { error, cause, scope = 'endpoint', mayBeEvent } = outcome;
    return { didNothing: true, isOutage: mayBeEvent ? 'maybe' : 'yes', scope, error, cause };
  }
  if (outcome.kind === 'defer' && outcome.scope !== undefined) {
    const { scope, reason, delayMs } = outcome;
    return { didNothing: true, isOutage: 'yes', scope, error: reason, requestedMs: delayMs };
  }
  return undefined;
}

/** @param failingMs for how long the receiver or the event has been failing, whichever is longer. */
export function spendsAttempt(failure: Failure, failingMs: number, { maxOutageMs }: ResolvedDestination): boolean {
  return !failure.didNothing || failingMs >= maxOutageMs;
}

/** Limits a delay that a transport has chosen. Zero becomes `retryBaseMs`, to prevent a busy loop. */
export function deferralMs(delayMs: number, { retryBaseMs, maxDeferAgeMs }: ResolvedDestination): number {
  return delayMs > 0 ? Math.min(delayMs, maxDeferAgeMs) : retryBaseMs;
}
