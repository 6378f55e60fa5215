import type { DispatcherPool } from '../../database/dispatcher-pool.js';

/**
 * All that emit and dispatch know about the optional relay, which `wal/` implements.
 *
 * By default, emit writes events and their deliveries, and the relay does nothing. An operator can let the relay take
 * over some of those writes while processes run. Each emit statement therefore reads the current `Takeover` itself,
 * regardless of the options of its process. Dispatchers claim deliveries in the same way, whether emit or the relay
 * wrote them.
 */
export interface EventRelay {
  /** Starts writing what the relay has taken over. Returns undefined if the options leave that to other processes. */
  start(pool: DispatcherPool): RunningRelay | undefined;
}

/**
 * What the relay writes after the commit, in place of emit. With `events` (the mode `wal-only`), it stores, numbers
 * and queues the events of WAL messages. Emit must then number no event, and queues the others itself.
 */
export type Takeover = 'nothing' | 'deliveries' | 'events';

export interface RunningRelay {
  /** Finishes the current write and lets another process continue. */
  stop(): Promise<void>;
}
