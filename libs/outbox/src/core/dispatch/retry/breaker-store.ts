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
