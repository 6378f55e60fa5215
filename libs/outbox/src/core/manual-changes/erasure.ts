import type { EntityManager } from 'typeorm';
import { ConfigurationError } from '../support/errors.js';
import { checkFilter } from './filters.js';
import { checkChange, type ManualChange } from './manual-change.js';

/** Replaces a text that may have quoted erased data. */
export const ERASED = '[erased]';

/** The aggregate to erase. `by` and `reason` are written to the audit log, so keep personal data out of them. */
export interface ErasureRequest extends Partial<ManualChange> {
  readonly aggregateType: string;
  readonly aggregateId: string | number | bigint;
  /**
   * Also erases the events of other aggregates that handlers emitted for this aggregate's events, and those that these caused
   * in turn; default false. Undelivered or ordered events of `retention.aggregateTypes` stay. An inbox ignores it.
   */
  readonly includeCaused?: boolean;
  /** Returns the counts and changes nothing; default false. */
  readonly dryRun?: boolean;
}

export interface CheckedErasure extends ManualChange, Pick<ErasureRequest, 'includeCaused' | 'dryRun'> {
  readonly aggregateType: string;
  readonly aggregateId: string;
}

const KEYS = ['aggregateType', 'aggregateId', 'includeCaused', 'dryRun', 'by', 'reason'] as const;

/** @throws ConfigurationError unless the request names exactly one aggregate. */
export function checkErasure(request: unknown): CheckedErasure {
  const given = checkFilter<Partial<CheckedErasure>>('erase', Object(request), KEYS, { mayBeEmpty: true });
  const { aggregateType, aggregateId, by = 'the application', reason = 'no reason given' } = given;
  if (!aggregateType || !aggregateId) {
    throw new ConfigurationError('erase() needs a non-empty "aggregateType" and "aggregateId". Nothing was changed.');
  }
  checkChange('erase', { by, reason });
  return { ...given, aggregateType, aggregateId, by, reason };
}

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
  /**
   * Caused events of other aggregates that stay: without `includeCaused`, those that were caused directly; with it, those
   * that are left to `retention.aggregateTypes`. Absent if there are none.
   */
  readonly causedLeft?: number;
  /**
   * With `includeCaused`: caused events that stay because their origin is unknown, and so may hold copies. These come from
   * a batch or another service, or were stored without an origin and their cause is gone. Absent if there are none.
   */
  readonly untraced?: number;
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
