import type { ReceivedEvent } from './envelope.js';
import type { FieldPath } from './sensitive-marks.js';

/** Injection token of an application's EventHandlers. Shared by all copies of this package. */
export const EVENT_HANDLERS = Symbol.for('nestjs-transactional-outbox:event-handlers');

/** Injection token of the EventHandlers of the inbox that an OutboxModule includes; `false` if it includes none. */
export const LISTENER_HANDLERS = Symbol.for('nestjs-transactional-outbox:listener-handlers');

/**
 * Names a method of one of the library's own listener classes, which runs before each call and its transaction. A guard would
 * do the same, but would keep events from sharing a batch.
 */
export const BEFORE_CALL = Symbol('nestjs-transactional-outbox:before-call');

/** Marks an event class of the library that takes its aggregate id from a stored event, where it can be a placeholder. */
export const INHERITS_AGGREGATE = Symbol('nestjs-transactional-outbox:inherits-aggregate');

/** One run of a handler, as `@InboxAttempt()` provides it. */
export interface HandlerAttempt {
  /** From 1. Deferrals and outages do not count. Undefined if the sender of a request does not report it. */
  readonly number: number | undefined;
  /** Aborts when the sender stops waiting or the run is given up, as at the end of a shutdown's grace period. */
  readonly signal: AbortSignal;
}

/** One run of a listener, as `@InboxAttempt()` provides it. A batch listener gets a HandlerAttempt. */
export interface ListenerAttempt extends HandlerAttempt {
  /** From 1. Deferrals and outages do not count. */
  readonly number: number;
  /** The same for every retry, redrive and replay of this event for this consumer; 43 URL-safe characters. */
  readonly idempotencyKey: string;
}

export interface BatchDelivery {
  readonly event: ReceivedEvent;
  readonly attempt: number;
}

/** `held` means that the event was not tried or was interrupted, which costs no attempt. */
export type BatchOutcome = 'processed' | 'duplicate' | 'held' | { readonly error: unknown };

/** Limits the handlers that run at once. Both methods return a function that frees the slot. */
export interface HandlerSlots {
  /** Waits for a free slot; undefined if the signal aborts first. */
  acquire(consumer: string, signal: AbortSignal): Promise<(() => void) | undefined>;

  /** Takes a slot immediately, even above the limit. */
  occupy(consumer: string): () => void;
}

/** The in-process transport's access to the listeners of this application. */
export interface EventHandlers {
  /** Undefined if the consumer takes no connection. */
  slots(consumer: string): HandlerSlots | undefined;

  takesBatches(consumer: string): boolean;

  /** One outcome for each delivery, at the latest when the signal aborts. Never rejects. */
  handleBatch(consumer: string, deliveries: readonly BatchDelivery[], signal: AbortSignal): Promise<BatchOutcome[]>;

  /** Types that the handlers of a consumer take; undefined when it has none. */
  typesOf(consumer: string): ReadonlySet<string> | undefined;
  /** @throws ConfigurationError if a method of the consumer would fail for every event. */
  requireCallable(consumer: string): void;

  /** Processes an event once. If it rejects, the event is not recorded as processed. */
  handle(consumer: string, event: ReceivedEvent, attempt?: HandlerAttempt): Promise<'processed' | 'duplicate'>;
}

export const EVENT_QUEUE = Symbol.for('nestjs-transactional-outbox:event-queue');

/** An event that the inbox has received, for the dispatcher to deliver to one listener. */
export interface QueuedEvent {
  readonly destination: string;
  readonly type: string;
  readonly aggregateType: string;
  readonly aggregateId: string;
  /** As the option of an event class. */
  readonly ordered: boolean | undefined;
  /** JSON text that PostgreSQL's `jsonb` can hold. */
  readonly payload: string;
  /** Where `payload` has sensitive values. */
  readonly sensitivePaths?: readonly FieldPath[];
  /** The event is not stored if one with either digest was. Only `digest` is recorded, for `windowMs`. */
  readonly dedupe: { readonly digest: Buffer; readonly formerDigest?: Buffer | undefined; readonly windowMs: number };
}

/** The inbox's access to an outbox of the same application. */
export interface EventQueue {
  /** Token of the outbox's DataSource. An inbox prefers the outbox that shares its DataSource. */
  readonly dataSource?: unknown;
  /** Whether the outbox has an in-process destination with this name. */
  delivers(destination: string): boolean;
  /** Resolves after the commit, with false for a duplicate. */
  add(event: QueuedEvent): Promise<boolean>;
  /**
   * Deletes the received events of an aggregate, in the current transaction if there is one. `unattributed` counts
   * received events without an aggregate.
   */
  erase(
    request: Readonly<Record<'aggregateType' | 'aggregateId' | 'by' | 'reason', string>> & {
      readonly dryRun?: boolean;
    },
  ): Promise<{ readonly events: number; readonly unattributed?: number }>;
}
