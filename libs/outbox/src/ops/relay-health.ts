import type { RelayState } from '../store/relay/index.js';

/** How the reading of the WAL is; bytes. */
export interface RelayHealth {
  /** `down`: events that are emitted now are not delivered until somebody reads. With `wal-only`, those in a lost slot are lost. */
  readonly status: 'up' | 'down';
  /** Why it is not `up`, in words for the person on call; empty when it is. */
  readonly reasons: readonly string[];
  readonly reader: string | undefined;
  /** WAL that was written since the position of the reader. */
  readonly unreadBytes: number | undefined;
  /** WAL that the server keeps for the reader. */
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
