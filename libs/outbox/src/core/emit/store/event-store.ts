import type { TransactionClient } from '../../transaction/connection/transaction-client.js';

/** An event that has passed every check, ready to be written. */
export interface StorableEvent {
  readonly id: string;
  readonly type: string;
  readonly aggregateType: string;
  readonly aggregateId: string;
  /** JSON text. */
  readonly payload: string;
  readonly payloadBytes: number;
  /** JSON text of an object. */
  readonly headers: string;
  readonly version: number;
  /** Signed 64-bit decimal for an event that gets a sequence; undefined for the others. */
  readonly orderingKey: string | undefined;
  /** The destinations at which it keeps its order. Undefined: all if it gets a sequence, and otherwise none. */
  readonly orderedFor?: readonly string[] | undefined;
  readonly destinations: readonly string[];
  /** Whether Debezium must not publish it. Null for a scheduled event that was stored without this mark. */
  readonly isPrivate: boolean | null;
}

/** When events are due: exactly one of `deliverAt` and `delayMs` is set. */
export interface Schedule {
  readonly deliverAt: Date | undefined;
  readonly delayMs: number | undefined;
  readonly cancelKey: string | undefined;
}

export interface StoreOptions {
  readonly schedule?: Schedule;
  readonly dedupe?: { readonly digest: Buffer; readonly formerDigest?: Buffer | undefined; readonly windowMs: number };
}

/** The scheduled events to cancel: the one with this id, or all with this `cancelKey`. */
export type CancelTarget =
  { readonly id: string; readonly key?: never } | { readonly key: string; readonly id?: never };

/** The wake-up payload for newly scheduled events. It cannot collide, because a destination name is never blank. */
export const SCHEDULED_WAKE_UP = ' ';

export interface StoredEvents {
  /** Set if nothing was stored because the dedupe key is in use: the ids that were stored with it. */
  readonly firstIds?: readonly string[];
  /** Whether the deliveries commit together with the events; otherwise the relay queues them later. */
  readonly areQueued: boolean;
}

/**
 * Writes events and their deliveries. Contract: all events of a call are stored by one statement inside the client's
 * transaction, or none is and the call rejects; they keep the order given, and the numbered events of an aggregate get
 * consecutive sequences.
 */
export interface EventStore {
  /** The qualified name of the event log, if it is in PostgreSQL. */
  readonly table?: string;
  insert(client: TransactionClient, events: readonly StorableEvent[], options?: StoreOptions): Promise<StoredEvents>;
  /**
   * Waits for any other transaction that has canceled with the same cancel key, and sees the events that it scheduled.
   *
   * @returns whether a matching event was still scheduled.
   */
  cancel(client: TransactionClient, target: CancelTarget): Promise<boolean>;
}
