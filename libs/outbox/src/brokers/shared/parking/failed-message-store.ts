import type { EntityManager } from 'typeorm';
import type { FailureCause } from '../../../core/database/failure-cause.js';
import type { RawMessage } from '../../../formats/raw-message.js';

/** By what a message is known: for each consumer there is at most one row with the id. */
export interface FailedMessageKey {
  /** At most 100 characters. */
  readonly consumer: string;
  /** The event's id, or, of a message that has none, a digest of it. At most 255 characters. */
  readonly messageId: string;
}

export interface MessageFailure extends FailedMessageKey {
  readonly eventType: string | undefined;
  /** Fit for a text column. */
  readonly error: string;
  /** @internal */
  readonly aggregateDigest?: string | undefined;
}

/** A message that is held until an operator redrives or discards it. */
export interface ParkedMessage extends MessageFailure, RawMessage {
  readonly id: string;
  readonly attempts: number;
  readonly parkedAt: Date;
}

/** Selects parked messages. All given conditions must hold. */
export interface ParkedMessageFilter {
  readonly consumer?: string | undefined;
  readonly ids?: readonly string[] | undefined;
  /** The cause of a group of `ParkedMessageService.failures()`. */
  readonly cause?: string | undefined;
}

/** Parked messages of one consumer that share a cause. */
export interface ParkedGroup extends FailureCause {
  readonly state: 'parked';
  readonly consumer: string;
}

/**
 * Messages that a consumer could not process. Contract: every call is a transaction of its own, outside of the one that
 * failed; a message that is parked a second time stays one row, with what was said last.
 */
export interface FailedMessageStore {
  /** Counts one more failure. @returns how many there are. */
  count(failure: MessageFailure): Promise<number>;
  /** Notes a deferral without counting it. @returns the ms since the first deferral, or since the last failure. */
  defer(failure: MessageFailure): Promise<number>;
  /** How many failures were counted. Unlike the other calls, it uses the handler's connection. */
  countOf(manager: EntityManager, key: FailedMessageKey): Promise<number>;
  /** The same outside a handler. */
  attemptsOf(key: FailedMessageKey): Promise<number>;
  /** Removes the count of a message that is not parked. @returns 1, or 0 if there was none. */
  forget(key: FailedMessageKey): Promise<number>;
  /** Keeps the message. @returns false, and changes nothing, when another body is parked under its id. */
  park(failure: MessageFailure, message: RawMessage): Promise<boolean>;
  /** Oldest first. */
  list(filter: ParkedMessageFilter, limit: number): Promise<readonly ParkedMessage[]>;
  /** All matches, without their bodies. */
  keys(filter: ParkedMessageFilter): Promise<readonly (FailedMessageKey & { readonly id: string })[]>;
  /** Largest first. */
  groups(): Promise<readonly ParkedGroup[]>;
  /** @returns how many parked messages were removed. */
  remove(filter: ParkedMessageFilter): Promise<number>;
  /** Forgets failures that are older and were not parked. @returns how many. */
  prune(olderThanMs: number, batchSize: number): Promise<number>;
}
