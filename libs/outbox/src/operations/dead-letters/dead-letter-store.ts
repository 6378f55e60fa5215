import type { EventHeaders } from '../../core/event/envelope.js';
import type { ChangedDeliveries, Confirmed, ManualChange } from '../../core/manual-changes/manual-change.js';

/** An event whose delivery to one destination has failed permanently. */
export interface DeadLetter {
  /** Id of the delivery, by which it is redriven or discarded. */
  readonly id: string;
  readonly eventId: string;
  readonly destination: string;
  /** The label of its endpoint, for a destination with a `url` function. */
  readonly endpoint?: string;
  readonly type: string | undefined;
  readonly aggregateType: string | undefined;
  readonly aggregateId: string | undefined;
  readonly attempts: number;
  readonly error: string | undefined;
  readonly createdAt: Date;
  /** True if it blocks later events of its aggregate. */
  readonly blocksKey: boolean;
}

/** A failed attempt or a redrive in a delivery's history. */
export interface AttemptRecord {
  readonly at: Date;
  /** The number of the failed attempt; undefined for a redrive. */
  readonly attempt: number | undefined;
  readonly error: string | undefined;
  /** The operator who redrove it; undefined for an attempt. */
  readonly redrivenBy: string | undefined;
}

/** A dead letter with its history and event. The event's fields are undefined if it is no longer in the event log. */
export interface DeadLetterDetails extends DeadLetter {
  /** The newest 20, oldest first. */
  readonly history: readonly AttemptRecord[];
  /** The audit log id of its last redrive or replay, or 0. */
  readonly redrives: number;
  /** How many later events of the aggregate wait behind it. */
  readonly followers: number;
  readonly emittedAt: Date | undefined;
  readonly version: number | undefined;
  readonly sequence: bigint | undefined;
  readonly headers: EventHeaders | undefined;
  /** JSON text. */
  readonly payload: string | undefined;
}

/** Selects dead letters. All given conditions must hold. */
export interface DeadLetterFilter {
  readonly destination?: string;
  /** The label of an endpoint. */
  readonly endpoint?: string;
  readonly ids?: readonly string[];
  readonly type?: string;
  readonly aggregateType?: string;
  readonly aggregateId?: string;
  /** The cause of a group of `EventLogService.failures()`. */
  readonly cause?: string;
  /** Compared with the time at which the delivery was queued. */
  readonly createdBefore?: Date;
  readonly createdAfter?: Date;
}

/** The size and rate of a redrive. */
export interface RedriveRequest extends Confirmed {
  /** Maximum number of dead letters, oldest first. */
  readonly limit: number;
  /** Interval between deliveries in ms; 0 makes all due immediately. */
  readonly spacingMs: number;
}

/** Contract: shows dead letters only. */
export interface DeadLetterReader {
  count(filter: DeadLetterFilter): Promise<number>;
  ids(filter: DeadLetterFilter): Promise<readonly string[]>;
  oldestEmittedAt(filter: DeadLetterFilter): Promise<Date | undefined>;
  show(id: string): Promise<DeadLetterDetails | undefined>;
}

/** Storage operations on dead letters. They must not change pending or completed deliveries. */
export interface DeadLetterStore {
  /** Lists dead letters with an id greater than `after`, oldest first. */
  list(filter: DeadLetterFilter, limit: number, after?: string): Promise<readonly DeadLetter[]>;
  /** Queues the dead letters again and resets their attempts. */
  redrive(filter: DeadLetterFilter, change: ManualChange, request?: RedriveRequest): Promise<ChangedDeliveries>;
  /** Discards the dead letters and unblocks their aggregates. The events stay in the event log. */
  discard(
    filter: DeadLetterFilter,
    change: ManualChange,
    limit?: number,
    confirmedIds?: readonly string[],
  ): Promise<ChangedDeliveries>;
}
