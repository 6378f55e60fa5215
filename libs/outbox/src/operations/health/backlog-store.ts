/** The queue of one destination at one moment. */
export interface DestinationBacklog {
  readonly destination: string;
  /** Waiting for a first attempt or a retry. */
  readonly pending: number;
  /** Of `pending`: tried before, even if the attempt was refunded, and not postponed. Absent if there are none. */
  readonly retrying?: number;
  /** Under a valid lease. */
  readonly processing: number;
  /** Leases that expired without an outcome, because a dispatcher crashed or `leaseMs` is too short. */
  readonly expiredLeases: number;
  readonly dead: number;
  /** Age in ms of the oldest event that is neither delivered nor dead; undefined if there is none. */
  readonly oldestUndeliveredMs: number | undefined;
  /** Undelivered events by number of attempts. */
  readonly attempts: ReadonlyMap<number, number>;
}

/** The queue at one moment. */
export interface Backlog {
  /** Those for which something waits or is dead. */
  readonly destinations: readonly DestinationBacklog[];
  /** Whether events come into it by the WAL. */
  readonly isReadFromWal: boolean;
}

/** Contract: answers from one statement, so that the figures fit together. */
export interface BacklogStore {
  read(): Promise<Backlog>;
}
