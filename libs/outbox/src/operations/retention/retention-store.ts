import type { Turn } from '../../core/database/turns.js';

export interface PruneRequest {
  /** By the database's clock. */
  readonly olderThanMs: number;
  /** Most rows removed from each table. */
  readonly batchSize: number;
  /** Longest wait for a lock. */
  readonly lockTimeoutMs: number;
}

/** What one batch of events came to. */
export interface PrunedBatch {
  readonly pruned: number;
  /** Where the next batch of this table goes on; undefined at its end. */
  readonly next: string | undefined;
}

/** Counts the rows that retention deleted. */
export interface PrunedRows {
  /** Completed deliveries that had been kept or archived. */
  readonly deliveries: number;
  /** Rows of the event log. */
  readonly events: number;
  /** True if the run stopped because another process holds the retention lock. */
  readonly yielded: boolean;
}

/**
 * Contract: each call is a short transaction of its own, which removes at most `batchSize` rows of a table and never an
 * event that is not delivered, and which does nothing while another process is pruning the same tables.
 */
export interface RetentionStore {
  /** Qualified names of the tables that hold events; without those of whole days, which are dropped and not pruned. */
  eventTables(options: { readonly includeDays: boolean }): Promise<readonly string[]>;
  /** @returns how many deliveries were removed. */
  pruneDeliveries(request: PruneRequest): Promise<Turn<number>>;
  /** Removes one batch of the records of events that the application canceled; none if the role has no grant on them. */
  pruneCancellations(request: PruneRequest): Promise<Turn<number>>;
  /** @param after where the batch before ended; undefined for the first. */
  pruneEvents(table: string, after: string | undefined, request: PruneRequest): Promise<Turn<PrunedBatch>>;
}
