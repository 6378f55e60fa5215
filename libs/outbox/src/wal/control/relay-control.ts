import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import type { Lsn } from '../lsn.js';
import type { RelayState } from '../relay-state.js';

/** What a change of the relay came to. */
export type RelayChange =
  /** `queued`: deliveries that the change itself has put into the queue, because nobody could tell whether they had been read. */
  | {
      readonly kind: 'changed';
      readonly queued: number;
      readonly destinations: readonly string[];
      readonly pausedMs: number;
      /** Events that may have been lost with the slot, and stand nowhere else. */
      readonly lost?: LostEvents;
    }
  | { readonly kind: 'it was so' }
  /** Another process changes the relay just now. */
  | { readonly kind: 'another is at it' }
  /** Transactions that emit did not end in time. */
  | { readonly kind: 'log in use' }
  /** Events stand in the WAL alone, and the reader has not read them all in time. */
  | { readonly kind: 'not read to the end' };

/** The WAL range and time range in which unread events may have been lost. */
export interface LostEvents {
  readonly fromPosition: Lsn | undefined;
  readonly toPosition: Lsn;
  readonly since: Date | undefined;
  readonly until: Date;
}

/** How long others may be held up; both in ms. */
export interface HoldBounds {
  /** For the transactions that emit to end. */
  readonly lockTimeoutMs: number;
  /** For the reader to come to the end of the WAL. */
  readonly catchUpMs: number;
}

/**
 * Changes how events get into the queue. Contract: while it changes, and whoever dies meanwhile, each committed event gets
 * there; those of one aggregate in the order of their commits; a second time at most those that `queued` counts. The exception is
 * called `lost`.
 */
export interface RelayControl {
  read(): Promise<RelayState>;
  /**
   * Has the WAL kept from here on, and lets emitters leave the queue to its reader.
   *
   * @throws RelayNotChangedError when the server or the role does not allow it; says which, and what to do.
   */
  beginReading(change: ManualChange): Promise<RelayChange>;
  /** Lets emitters write no rows any more: from `wal` to `wal-only`. */
  sendOnly(change: ManualChange, bounds: HoldBounds): Promise<RelayChange>;
  /** Lets emitters write the log again, when everything that they have sent is in it: from `wal-only` to `wal`. */
  storeAgain(change: ManualChange, bounds: HoldBounds): Promise<RelayChange>;
  /**
   * Lets emitters queue their events again, when everything before is queued; gives the slot and its WAL back. From `wal-only` only
   * when the reader has come to the end, unless there is nothing left to read from.
   */
  endReading(change: ManualChange, bounds: HoldBounds): Promise<RelayChange>;
  /** When that is not tried again: lets others read on at once, in a new slot if the one before was given up for it. */
  abandonEnding(): Promise<void>;
  /** Queues what may not have been read, and has the WAL kept again from here on, in a new slot. What stood in the WAL alone is lost. */
  replaceLostSlot(change: ManualChange): Promise<RelayChange>;
  /** Ends the connection of a reader that does not hold the lease any more. */
  endSender(pid: number): Promise<void>;
}

/** Counts one destination's events since a given time, by state. */
export interface DestinationTally {
  readonly destination: string;
  readonly committed: number;
  readonly delivered: number;
  readonly pending: number;
  readonly dead: number;
  readonly discarded: number;
  /** Not known to have been read from the WAL. */
  readonly unread: number;
}

/** Contract: each committed event is counted once for each of its destinations. */
export interface RelayTallies {
  tally(since: Date): Promise<readonly DestinationTally[]>;
}
