/** An endpoint or host of a destination with a `url` function that has accepted nothing since it last failed. */
export interface FailingEndpoint {
  readonly destination: string;
  /** Connection failures concern a host; responses concern an endpoint. */
  readonly kind: 'endpoint' | 'host';
  /** The endpoint's label, or the host. */
  readonly name: string;
  readonly failingSince: Date | undefined;
  /** Failures since `failingSince`. */
  readonly failedCount: number;
  readonly isBreakerOpen: boolean;
  /** When the next probe is due; undefined if the circuit breaker is closed or the probe is already due. */
  readonly resumeAt: Date | undefined;
  readonly error: string | undefined;
  /** Whether a pending delivery has failed at it, or is postponed for it. */
  readonly hasPending: boolean;
}
