import type { Lsn } from '../lsn.js';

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
  | { readonly kind: 'unchanged' }
  /** Another process changes the relay just now. */
  | { readonly kind: 'switch-in-progress' }
  /** Transactions that emit did not end in time. */
  | { readonly kind: 'lock-timeout' }
  /** Events stand in the WAL alone, and the reader has not read them all in time. */
  | { readonly kind: 'reader-behind' };

/** The WAL range and time range in which unread events may have been lost. */
export interface LostEvents {
  readonly fromPosition: Lsn | undefined;
  readonly toPosition: Lsn;
  readonly since: Date | undefined;
  readonly until: Date;
}

/** How long others may be held up; both in ms. */
export interface SwitchTimeouts {
  /** For the transactions that emit to end. */
  readonly lockTimeoutMs: number;
  /** For the reader to come to the end of the WAL. */
  readonly catchUpMs: number;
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
