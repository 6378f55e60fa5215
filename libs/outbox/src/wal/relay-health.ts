import type { RelayState } from './relay-state.js';

/** The health of the WAL relay. Sizes are in bytes. */
export interface RelayHealth {
  /**
   * `down`: new events are not delivered until a reader is active. With `wal-only`, unread events in a lost slot are
   * lost.
   */
  readonly status: 'up' | 'down';
  /** Human-readable reasons for the status; empty if it is `up`. */
  readonly reasons: readonly string[];
  readonly reader: string | undefined;
  /** WAL that was written since the position of the reader. */
  readonly unreadBytes: number | undefined;
  /** WAL that the server retains for the reader. */
  readonly retainedBytes: number | undefined;
}

export function relayHealthOf({ slotState, lost, reader, error, unreadBytes, retainedBytes }: RelayState): RelayHealth {
  const reasons: string[] = [];
  if (slotState === 'lost') reasons.push(`the replication slot is lost: ${lost}`);
  if (reader === undefined) {
    reasons.push("the WAL has no active reader: check that an application with `relay: 'wal'` is running");
  }
  // A reader holds the lease while it tries to reconnect. Its first progress clears the error.
  if (error !== undefined) reasons.push(error);
  return { status: reasons.length === 0 ? 'up' : 'down', reasons, reader, unreadBytes, retainedBytes };
}
