import { hash } from 'node:crypto';
import type { EntityManager } from 'typeorm';
import type { FirstStatement } from '../../transaction/connection/send-with-begin.js';
import type { AppliedPosition, PositionKey } from './applied-position.js';

/** The row that is inserted when a consumer receives an event for the first time. */
export interface ProcessedEntry {
  /** At most 100 characters. */
  readonly consumer: string;
  /** At most 255 characters. */
  readonly eventId: string;
  /** At most 255 characters. */
  readonly eventType: string;
  /** SHA-256 of the event's content. */
  readonly contentDigest: Buffer;
  /** Another digest that a stored record of this event can have. It is never written. */
  readonly formerDigest?: Buffer | undefined;
  /** The digest of the aggregate, if the event must not pass its parked messages. `recordAll` ignores it. */
  readonly heldAggregate?: string | undefined;
}

/** The limits that go with the statement of a record. */
export interface RecordLimits {
  /** How long to wait for a transaction that is recording the same event; from 1. */
  readonly waitMs: number;
  /** The database ends the transaction when it has been idle for this long, unless its own limit is shorter. */
  readonly idleLimitMs?: number | undefined;
}

export interface ProcessedEvent {
  readonly contentDigest: Buffer;
  /** The handler's result, if it was kept. */
  readonly result: unknown;
}

/**
 * `isHeld`: a parked message holds the entry's `heldAggregate`.
 *
 * `earlier` is undefined if the other record was committed while the insert waited for it. `find()` then returns it.
 */
export type RecordOutcome =
  | { readonly isRecorded: true; readonly isHeld?: boolean }
  | { readonly isRecorded: false; readonly earlier: ProcessedEvent | undefined };

/**
 * The records of what each consumer has processed. Contract: every call runs in the transaction of the manager that it
 * is given, so a record exists if and only if the consumer's own work was committed with it.
 */
export interface InboxStore {
  /** The qualified name of the table of records, if it is in PostgreSQL. */
  readonly table?: string;

  /**
   * Records the event for the consumer. Waits up to `waitMs` for a transaction that is recording the same
   * event, and records it if that transaction rolls back. After `waitMs`, the call rejects with a transient error.
   * @param first from `recordAtBegin`, if the transaction was opened with it.
   * @returns `isRecorded: false` for a duplicate; the transaction is usable afterwards.
   */
  record(
    manager: EntityManager,
    entry: ProcessedEntry,
    limits: RecordLimits,
    first?: FirstStatement,
  ): Promise<RecordOutcome>;

  /** The statement of `record`, for a transaction that is not open yet. `limits` is called when it is sent. */
  recordAtBegin?(entry: ProcessedEntry, limits: () => RecordLimits): FirstStatement;

  /** Like `record`, for several events of one consumer. @returns the ids that were new. */
  recordAll(manager: EntityManager, entries: readonly ProcessedEntry[], limits: RecordLimits): Promise<string[]>;

  /** The record of an event as this transaction sees it; undefined when there is none. */
  find(manager: EntityManager, consumer: string, eventId: string): Promise<ProcessedEvent | undefined>;

  /** Adds the handler's result, as JSON text, to the record that this transaction has made. */
  keepResult(
    manager: EntityManager,
    consumer: string,
    eventId: string,
    resultJson: string,
    aggregateDigest?: string,
  ): Promise<void>;

  /** Locks and reads the position of an aggregate. The sequence is 0 if nothing was applied. */
  lockPosition(manager: EntityManager, key: PositionKey): Promise<AppliedPosition>;

  /** Replaces a position that this transaction has locked. */
  savePosition(manager: EntityManager, key: PositionKey, position: AppliedPosition): Promise<void>;

  /** True for an error after which the same transaction may succeed as a whole: a conflict, a timeout, a lost server. */
  isTransient(error: unknown): boolean;
}

interface OfAggregate {
  readonly aggregateType?: unknown;
  readonly aggregateId?: unknown;
}

/** Identifies an event's aggregate without naming it. Undefined if the event has none. It is stored: keep the format. */
export function aggregateDigest({ aggregateType, aggregateId }: OfAggregate = {}): string | undefined {
  if (aggregateType == null || aggregateId == null) return undefined;
  return hash('sha256', JSON.stringify([String(aggregateType), String(aggregateId)]), 'hex');
}
