import type { EventMessage } from '../event-message.js';
import type { Lsn } from '../lsn.js';

/** A turn at reading the WAL, and where it goes on. */
export interface Reading {
  /** Fencing token: whoever reads later has a higher one. */
  readonly epoch: string;
  readonly slot: string;
  /** Transactions whose commits begin before this are in the queue. */
  readonly position: Lsn;
  /** A transaction that is in the queue in part. */
  readonly part: ReadPart | undefined;
}

export interface ReadPart {
  readonly commitLsn: Lsn;
  /** How many of its events are in the queue. */
  readonly taken: number;
}

/** An event as the WAL tells of it. */
export interface ReadEvent {
  readonly id: string;
  /** The transaction that wrote it. */
  readonly xid: string;
  /** As `StorableEvent.orderingKey`. */
  readonly orderingKey: string | undefined;
}

/** What is noted by one commit. Events of the log and messages do not come together: whoever has some of one kind asks for the other later. */
export interface ReadProgress {
  readonly events: readonly ReadEvent[];
  /** Events that stand in no row yet. */
  readonly messages: readonly EventMessage[];
  /** Undefined where it stays. */
  readonly position: Lsn | undefined;
  readonly part: ReadPart | undefined;
  /** Whether it is on the disk when it is answered. Else a crash of the server may undo it, and the position with it. */
  readonly isForGood: boolean;
}

export type QueueAnswer =
  | {
      readonly kind: 'queued';
      readonly destinations: readonly string[];
      readonly gone: readonly string[];
      /** One for each message that was passed over: what is wrong with it. */
      readonly problems: readonly string[];
    }
  /** Not committed for others yet: ask again. */
  | { readonly kind: 'not visible yet' }
  /** Nobody can tell whether the WAL told of everything; the slot has to be replaced. */
  | { readonly kind: 'publication changed' }
  /** Somebody else reads now. */
  | { readonly kind: 'fenced off' };

/**
 * Contract: at most one reading is current; progress of an older one changes nothing. What was queued and how far has been
 * read are committed together, so each event is queued once, whoever dies.
 */
export interface ReadingStore {
  /** @returns undefined when somebody else reads, or nothing is to be read. */
  begin(owner: string): Promise<Reading | undefined>;
  queue(reading: Reading, progress: ReadProgress): Promise<QueueAnswer>;
  /**
   * Notes what keeps the reading from going on; it is forgotten with the next progress.
   *
   * @returns false when the reading is not current any more, and had to end.
   */
  noteError(reading: Reading, error: string): Promise<boolean>;
  giveBack(reading: Reading): Promise<void>;
}
