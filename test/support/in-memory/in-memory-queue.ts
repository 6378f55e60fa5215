import { type EventEnvelope, keepsOrder, orderingKey } from '../../../libs/outbox/src/core/event/envelope.js';

/** Milliseconds since 1970; what the database's clock is to PostgreSQL. */
export type Clock = () => number;

export interface InMemoryDelivery {
  readonly id: string;
  readonly destination: string;
  readonly envelope: EventEnvelope;
  readonly payloadBytes: number;
  /** Undefined for unordered events. */
  orderingKey: string | undefined;
  readonly createdAt: number;
  status: 'pending' | 'dead' | 'done';
  /** While it waits or is dead, later events of its key stay where they are. */
  holdsKey: boolean;
  attempts: number;
  /** Leases in a row that expired before its last claim. */
  expiries: number;
  isIsolated: boolean;
  /** Number of the change by hand that it was last sent by; 0 for none. */
  redrives: number;
  availableAt: number;
  leaseUntil: number | undefined;
  /** Of the last claim, also when its lease is over; 0 before the first one. */
  token: number;
  lastError: string | undefined;
  redrivenAt?: number;
  /** The time of its first failure, and whether its last outcome was a failure. */
  failedAt?: number | undefined;
  awaitsReceiver?: boolean;
}

export interface InMemoryDestination {
  failures: number;
  resumeAt: number;
  /** Its failures, as in the columns of the same names. */
  failingSince?: number | undefined;
  failedAt?: number;
  failedCount?: number;
  isDown?: boolean;
}

export interface NewDelivery {
  readonly destination: string;
  /** One with `isOrdered` or a `sequence` is ordered within its aggregate. */
  readonly envelope: EventEnvelope;
  readonly payloadBytes: number;
}

/**
 * The state that the in-memory stores share, as the tables are to the PostgreSQL stores. Nothing in it waits, so every
 * operation of a store is atomic.
 */
export class InMemoryQueue {
  /** Oldest first; ids count up. */
  readonly deliveries = new Map<string, InMemoryDelivery>();
  readonly destinations = new Map<string, InMemoryDestination>();
  /** Deliveries that are done, with completion `archive`, and those that were discarded. */
  readonly archive: InMemoryDelivery[] = [];
  /** Ids of the deliveries that a claim has found directly behind its chain, as in the column `is_checked`. */
  readonly checked = new Set<string>();
  private lastId = 0;
  private lastVisibleId = 0;
  private lastToken = 0;
  private lastOperation = 0;

  constructor(readonly clock: Clock) {}

  /** @returns the id of the delivery. */
  put(delivery: NewDelivery): string {
    const placed = this.place(delivery);
    this.reveal(placed);
    return placed.id;
  }

  /** Gives a delivery its id, as its commit does. No store sees it before `reveal`. */
  place({ destination, envelope, payloadBytes }: NewDelivery): InMemoryDelivery {
    this.lastId += 1;
    const id = String(this.lastId);
    const key = keepsOrder(envelope) ? orderingKey(envelope.aggregateType, envelope.aggregateId) : undefined;
    const now = this.clock();
    return {
      id,
      destination,
      envelope,
      payloadBytes,
      orderingKey: key,
      createdAt: now,
      status: 'pending',
      holdsKey: false,
      attempts: 0,
      expiries: 0,
      isIsolated: false,
      redrives: 0,
      availableAt: now,
      leaseUntil: undefined,
      token: 0,
      lastError: undefined,
    };
  }

  /** Ends the commit of a placed delivery. It can appear in front of others, also of running ones. */
  reveal(delivery: InMemoryDelivery): void {
    const id = Number(delivery.id);
    const later = id > this.lastVisibleId ? [] : [...this.deliveries.values()].filter((one) => Number(one.id) > id);
    this.lastVisibleId = Math.max(id, this.lastVisibleId);
    for (const one of later) this.deliveries.delete(one.id);
    for (const one of [delivery, ...later]) this.deliveries.set(one.id, one);
  }

  prepare(destination: string): void {
    if (this.destinations.has(destination)) return;
    this.destinations.set(destination, { failures: 0, resumeAt: 0 });
  }

  nextToken(): number {
    this.lastToken += 1;
    return this.lastToken;
  }

  /** Number of a change by hand. */
  nextOperation(): number {
    this.lastOperation += 1;
    return this.lastOperation;
  }

  /** Oldest first. */
  deliveriesOf(destination: string): InMemoryDelivery[] {
    return [...this.deliveries.values()].filter((one) => one.destination === destination);
  }
}
