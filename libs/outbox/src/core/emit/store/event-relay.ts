import type { DispatcherPool } from '../../database/dispatcher-pool.js';
import type { SqlRow } from '../../database/sql.js';
import type { ApplicationStatement } from '../../database/statement.js';

/**
 * All that emit and dispatch know about the optional relay, which `wal/` implements.
 *
 * By default, emit writes events and their deliveries, and the relay does nothing. An operator can let the relay take
 * over some of those writes while processes run. Each emit statement therefore reads the current `Takeover` itself,
 * regardless of the options of its process. Dispatchers claim deliveries in the same way, whether emit or the relay
 * wrote them.
 */
export interface EventRelay {
  /**
   * Replaces the statements of insert-events.sql.ts, and returns the same columns. Stores all events or none in the
   * caller's transaction, and none if the takeover is no longer `events`.
   */
  store(emit: PendingEmit): Promise<SqlRow>;
  /** Starts writing what the relay has taken over. Returns undefined if the options leave that to other processes. */
  start(pool: DispatcherPool): RunningRelay | undefined;
}

/** What the relay writes after the commit, in place of emit. `events` includes their counters and deliveries. */
export type Takeover = 'nothing' | 'deliveries' | 'events';

export interface PendingEmit {
  readonly hasDedupeKey: boolean;
  /** Runs a statement in the caller's transaction, with the parameters of emitted-input.sql.ts, and returns its row. */
  execute(statement: ApplicationStatement): Promise<SqlRow>;
}

export interface RunningRelay {
  /** Finishes the current write and lets another process continue. */
  stop(): Promise<void>;
}
