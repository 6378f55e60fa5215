/** Fewer failures in a row than this are normal. */
export const FAILING_AFTER = 3;
/** Failing endpoints and hosts are counted up to here. */
export const MOST_ENDPOINTS_COUNTED = 1000;

/** Whether a destination lives, from a look that costs the same however long its queue is. */
export interface VitalSigns {
  readonly destination: string;
  /** How many probes have failed in a row; 0 while the circuit breaker is closed. */
  readonly failures: number;
  /** The last error; undefined after a recovery. */
  readonly error: string | undefined;
  /**
   * Since the first failure after the last accepted event, in ms. Undefined if there is none, and if a released dispatcher
   * opened the circuit breaker.
   */
  readonly failingMs: number | undefined;
  /** Since the last failure, in ms. */
  readonly failureMs: number | undefined;
  /** A dispatcher holds a valid lease. */
  readonly isInFlight: boolean;
  /** The most failed attempts of a pending delivery; a lower bound. */
  readonly mostAttempts: number;
  /** The last failure cannot have been caused by its event. */
  readonly isDown: boolean;
  /** Failing endpoints and hosts with pending deliveries, and the names of the first few. */
  readonly failingEndpoints: { readonly count: number; readonly names: readonly string[] };
  /** The newest error among the sampled deliveries. */
  readonly eventError: string | undefined;
  /** Failed attempts since the last delivery; a lower bound. */
  readonly failedAttempts: number;
  /** A lower bound. */
  readonly expiredLeases: number;
  readonly isPaused: boolean;
  /** Events are scheduled for it, and no dispatcher is known to have it any more. */
  readonly hasScheduledOrphans: boolean;
  /** Since something was last delivered, in ms; undefined when nothing ever was. */
  readonly progressMs: number | undefined;
  /** Age of the oldest work in ms, of that which was never tried at least; undefined without work. */
  readonly oldestMs: number | undefined;
  /** For how long there has been work that a dispatcher could take, in ms; undefined when there is none. */
  readonly dueMs: number | undefined;
  /** Like `dueMs`, for events that have never failed. Measured only while the circuit breaker is open. */
  readonly untriedDueMs: number | undefined;
  /** Whether events come into the queue by the WAL; the same for every destination. */
  readonly isReadFromWal: boolean;
  /** Dead letters; 1,000 stands for that many or more. */
  readonly dead: number;
}

/** Contract: answers at once, also beside a million waiting events. */
export interface VitalSignsStore {
  /** Of these destinations, and of those that dispatchers have served. */
  readVitalSigns(destinations: readonly string[]): Promise<readonly VitalSigns[]>;
}
