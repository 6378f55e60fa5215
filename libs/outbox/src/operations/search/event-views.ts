import type { FailureCause } from '../../core/database/failure-cause.js';
import type { AttemptRecord } from '../dead-letters/dead-letter.service.js';

export const EVENT_STATES: readonly (EventState | 'parked')[] = [
  'scheduled',
  'canceled',
  'unread',
  'pending',
  'waiting',
  'in-flight',
  'retrying',
  'dead',
  'discarded',
  'delivered',
  'parked',
];

/** The state of an event at one destination. */
export type EventState =
  | 'scheduled'
  | 'canceled'
  | 'unread'
  | 'pending'
  | 'waiting'
  | 'in-flight'
  | 'retrying'
  | 'dead'
  | 'discarded'
  | 'delivered';

/** Selects events. All given conditions must hold. */
export interface EventFilter {
  readonly eventId?: string;
  readonly aggregateType?: string;
  readonly aggregateId?: string;
  readonly type?: string;
  readonly destination?: string;
  /** The label of an endpoint. Only undelivered events that have failed, or were deferred or postponed, match it. */
  readonly endpoint?: string;
  /** At `destination`, or at any destination if none is given. `parked` means by any consumer in this database. */
  readonly state?: EventState | 'parked';
  /** The cause of a failure group. */
  readonly cause?: string;
  /** Also matches the event with this id, which started the chain. */
  readonly correlationId?: string;
  readonly causationId?: string;
  /** Inclusive. */
  readonly emittedAfter?: Date;
  /** Exclusive. */
  readonly emittedBefore?: Date;
}

/** What is known about an event at one destination. */
export interface EventDelivery {
  readonly destination: string;
  /** The label of its endpoint, for a destination with a `url` function. */
  readonly endpoint?: string;
  readonly state: EventState;
  /** True while it is `pending` because its endpoint or host is busy or failing. It then has no `nextAttemptAt`. */
  readonly isPostponed?: boolean;
  /** The delivery id, while the delivery is in the queue. Dead letters are redriven by it. */
  readonly id?: string;
  /** Undefined if it was not kept. */
  readonly attempts?: number;
  readonly error?: string;
  /** The last 20 failed attempts and redrives, oldest first. Undefined if they were not kept. */
  readonly history?: readonly AttemptRecord[];
  readonly nextAttemptAt?: Date;
  /** When it was delivered or discarded. Undefined if it was not kept. */
  readonly finishedAt?: Date;
  /** The id of the event that holds the aggregate. */
  readonly waitsBehind?: string;
  /** Why the destination receives nothing at present: a pause or an open circuit breaker. */
  readonly heldBecause?: string;
}

/** What a consumer whose inbox is in the outbox's database did with an event. */
export interface ConsumerOutcome {
  readonly consumer: string;
  /** `waiting`: it has not been tried, because a parked message holds its aggregate. */
  readonly state: 'processed' | 'retrying' | 'parked' | 'waiting';
  /** When it was processed or parked, or when it last failed. */
  readonly at: Date;
  /** Failed attempts. Undefined if the inbox has no record of a failure. */
  readonly attempts?: number;
  /** The last error, even if a later attempt succeeded. */
  readonly error?: string;
  /** The id of the parked message, by which it is redriven. */
  readonly parkedId?: string;
  /** If it is `waiting`, the id of the parked message that holds its aggregate. */
  readonly heldBy?: string;
}

/** Who canceled a scheduled event. */
export interface EventCancellation {
  readonly at: Date;
  /** An operator, or `the application`. */
  readonly by: string;
  /** Undefined if the application canceled it. */
  readonly reason?: string;
  /** When the event would have been due. Undefined if it was not kept. */
  readonly dueAt?: Date;
}

/** A logged, scheduled or canceled event, without its payload and headers. */
export interface FoundEvent {
  readonly id: string;
  readonly type: string;
  readonly aggregateType: string;
  readonly aggregateId: string;
  readonly sequence?: bigint;
  readonly emittedAt: Date;
  /** Set while the event is scheduled. */
  readonly dueAt?: Date;
  readonly correlationId?: string;
  readonly causationId?: string;
  readonly deliveries: readonly EventDelivery[];
  /** Set if the event was canceled. Its payload is gone. */
  readonly cancellation?: EventCancellation;
  /** Undefined if no inbox in this database has a record of the event. */
  readonly consumers?: readonly ConsumerOutcome[];
}

/** One page of a search, newest first. */
export interface EventPage {
  readonly events: readonly FoundEvent[];
  /** Pass it as `after` to get the next page, or to continue a search that ran out of time. */
  readonly next?: string;
  /** Set if the time budget ran out. Events emitted before this time have not been searched. */
  readonly searchedFrom?: Date;
  /** What the search did not cover. */
  readonly notes: readonly string[];
}

/** One line of a timeline. */
export interface TimelineStep {
  readonly destination: string;
  /** Undefined for a current condition, and for a time that was not kept. */
  readonly at?: Date;
  readonly text: string;
  readonly error?: string;
}

/** The line of a timeline that says what a consumer did. */
export interface ConsumerStep extends Omit<TimelineStep, 'destination'> {
  readonly consumer: string;
  readonly state: ConsumerOutcome['state'];
}

/** An event with its history and the events that its handlers emitted. Deliveries and consumers are sorted worst first. */
export interface EventTimeline extends FoundEvent {
  readonly steps: readonly TimelineStep[];
  /** One for each of `consumers`, except listeners that have processed the event: those are in `steps`. */
  readonly consumerSteps: readonly ConsumerStep[];
  readonly caused: readonly FoundEvent[];
  /** What the timeline does not cover. */
  readonly notes: readonly string[];
}

/** Retrying events or dead letters of one destination and endpoint that share a cause. */
export interface FailureGroup extends FailureCause {
  readonly state: 'retrying' | 'dead';
  readonly destination: string;
  /** The label of its endpoint, for a destination with a `url` function. */
  readonly endpoint?: string;
  /** How many later events of their aggregates wait behind them. Absent if none does. */
  readonly followers?: number;
}

/** Selects retrying deliveries. All given conditions must hold. */
export type RetryFilter = Pick<EventFilter, 'eventId' | 'destination' | 'endpoint' | 'cause'>;

/** Selects deliveries that are neither completed nor dead. All given conditions must hold. */
export interface PendingFilter extends Omit<EventFilter, 'eventId' | 'state'> {
  readonly eventIds?: readonly string[];
  /** Default: all three. */
  readonly state?: 'pending' | 'waiting' | 'retrying';
}

/** The pending deliveries that a filter selects. */
export interface PendingCount {
  readonly discardable: number;
  /** Under a valid lease. They cannot be discarded until their attempt has ended. */
  readonly inFlight: number;
  /** Set if a filter by endpoint leaves deliveries of the same destination that have no label yet. They may be for it. */
  readonly unlabeled?: number;
}

/** The result of discarding pending deliveries. */
export interface DiscardedPending extends Pick<PendingCount, 'unlabeled'> {
  readonly discarded: number;
  /** Selected, but skipped because a dispatcher held them. They may still be delivered. */
  readonly inFlight: number;
}

/** Deliveries that have failed, but belong to no `FailureGroup` at the moment. */
export interface UngroupedFailures {
  /** Their next attempt is running. */
  readonly inFlight: number;
  /** Their next attempt waits for their endpoint. */
  readonly postponed: number;
}
