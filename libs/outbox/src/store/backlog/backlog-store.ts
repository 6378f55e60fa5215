/** The queue of one destination at one moment. */
export interface DestinationBacklog {
  readonly destination: string;
  /** Waiting, also for a retry. */
  readonly pending: number;
  /** Of `pending`: tried before, even if the attempt was refunded. Absent if there are none. */
  readonly retrying?: number;
  /** Under a valid lease. */
  readonly processing: number;
  /** Under a lease that ended without an outcome: a dispatcher died, or the lease is too short. */
  readonly expiredLeases: number;
  readonly dead: number;
  /** The headline figure: age in ms of the oldest event that is neither delivered nor dead; undefined without one. */
  readonly oldestUndeliveredMs: number | undefined;
  /** How many undelivered events have been tried how often. */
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
