import type { EntityManager } from 'typeorm';
import type { CheckedErasure } from './erasure-request.js';

/** What an erasure deleted from an outbox. */
export interface ErasedEvents {
  /** Events of the log, delivered or not. */
  readonly events: number;
  readonly scheduled: number;
  /** Pending deliveries and dead letters. */
  readonly undelivered: number;
  /** Those of `undelivered` that a dispatcher had claimed. They may still reach their receivers. */
  readonly inFlight: number;
  /** With `includeCaused`: those of `events` and `scheduled` that belong to other aggregates. Absent if there are none. */
  readonly caused?: number;
  /** Without `includeCaused`: events of other aggregates that were caused directly, and stay. Absent if there are none. */
  readonly causedLeft?: number;
  /** @internal Received events that name no aggregate. */
  readonly unattributed?: number;
}

/** `received` events are those that background routes of an inbox have stored. */
export type EventOrigin = 'emitted' | 'received';

/** Contract: deletes the events of one aggregate and what quotes them, in the transaction of the manager. */
export interface EventErasure {
  erase(manager: EntityManager, request: CheckedErasure, origin: EventOrigin): Promise<ErasedEvents>;
}

/** What an erasure removed from the tables of an inbox. */
export interface ErasedMessages {
  readonly parked: number;
  /** Kept results. */
  readonly results: number;
  /** Parked messages, results, errors and stored events that were left because their aggregate is unknown. */
  readonly unattributed: number;
}

/** What an erasure removed from an inbox. */
export interface InboxErasureResult extends ErasedMessages {
  /** Events that background routes had stored in an outbox. */
  readonly stored: number;
}

export type EraseFromInbox = (manager: EntityManager, request: CheckedErasure) => Promise<InboxErasureResult>;
