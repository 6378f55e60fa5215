import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import type { FailingEndpoint } from './failing-endpoint.js';

/** The state of a destination, shared by all dispatchers. */
export interface DestinationState {
  readonly destination: string;
  /** Consecutive failed probes; 0 while the circuit breaker is closed. */
  readonly failures: number;
  /** The last error while the circuit breaker is open. */
  readonly error: string | undefined;
  /** The first failure since the destination last accepted an event; undefined if there is none. */
  readonly failingSince?: Date;
  /** When the next probe is due; undefined if the circuit breaker is closed or the probe is already due. */
  readonly resumeAt: Date | undefined;
  /** Total deliveries. It is written every second, so a crash can leave some uncounted. */
  readonly delivered: number;
  /** The time of the last delivery, to within a second. */
  readonly progressedAt: Date | undefined;
  /** Set while an operator has paused the destination. */
  readonly pause: { readonly at: Date; readonly by: string; readonly reason: string } | undefined;
}

/** Contract: after `pause` no claim gets deliveries of the destination until `resume`; what is leased is finished. */
export interface DestinationStore {
  list(): Promise<readonly DestinationState[]>;
  /** Of one destination, or of all. Those with pending deliveries come first, then those that have failed longest. */
  failingEndpoints(destination: string | undefined, limit: number): Promise<readonly FailingEndpoint[]>;
  /** @returns false when it was paused already. */
  pause(destination: string, change: ManualChange): Promise<boolean>;
  /** @returns false when it was not paused. */
  resume(destination: string, change: ManualChange): Promise<boolean>;
}
