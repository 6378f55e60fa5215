import type { Lsn } from '../relay-state.js';

export type RelayChange =
  /** `queued` counts the deliveries that the switch queued from the event log, because they may not have been read. */
  | {
      readonly kind: 'changed';
      readonly queued: number;
      readonly destinations: readonly string[];
      readonly pausedMs: number;
      /** Events that were stored only in the WAL of a lost slot. */
      readonly lost?: LostEvents;
    }
  | { readonly kind: 'unchanged' }
  | { readonly kind: 'switch-in-progress' }
  /** Transactions that emit did not end in time. */
  | { readonly kind: 'lock-timeout' }
  /** The reader did not reach the end of the WAL in time. */
  | { readonly kind: 'reader-behind' };

/** The WAL range and time range in which unread events may have been lost. */
export interface LostEvents {
  readonly fromPosition: Lsn | undefined;
  readonly toPosition: Lsn;
  readonly since: Date | undefined;
  readonly until: Date;
}

/** Limits how long a switch blocks emits. */
export interface SwitchTimeouts {
  /** The longest wait for emitting transactions to end. */
  readonly lockTimeoutMs: number;
  /** The longest wait for the reader to reach the end of the WAL. */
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
