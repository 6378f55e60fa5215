import type { ReceivedEvent } from './received-event.js';

/** Under which an application provides its EventHandlers. Shared by all copies of this package. */
export const EVENT_HANDLERS = Symbol.for('nestjs-transactional-outbox:event-handlers');

/** One call of a handler, as `@InboxAttempt()` provides it. */
export interface HandlerAttempt {
  /** From 1. Deferrals and outages do not count. Undefined if the sender of a request does not report it. */
  readonly number: number | undefined;
  /** Aborts when the sender stops waiting or the consumer closes. */
  readonly signal: AbortSignal;
}

/** One call of a listener, as `@InboxAttempt()` provides it. A batch listener gets a HandlerAttempt. */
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

/** `held`: it was not tried to the end, and spends no attempt. */
export type BatchOutcome = 'processed' | 'duplicate' | 'held' | { readonly error: unknown };

/** Limits the handlers that run at once. Both methods return a function that frees the slot. */
export interface HandlerSlots {
  /** Waits for a free slot; undefined if the signal aborts first. */
  acquire(consumer: string, signal: AbortSignal): Promise<(() => void) | undefined>;

  /** Takes a slot immediately, even above the limit. */
  occupy(consumer: string): () => void;
}

/** What one consumer of this application can do with events. */
export interface EventHandlers {
  /**
   * Undefined if the consumer takes no connection. Like the other optional methods, it is absent in an older copy of
   * this package.
   */
  slots?(consumer: string): HandlerSlots | undefined;

  takesBatches?(consumer: string): boolean;

  /** One outcome for each delivery, at the latest when the signal aborts. Never rejects. */
  handleBatch?(consumer: string, deliveries: readonly BatchDelivery[], signal: AbortSignal): Promise<BatchOutcome[]>;

  /** Types that the handlers of a consumer take; undefined when it has none. */
  typesOf(consumer: string): ReadonlySet<string> | undefined;

  /** Processes an event once. Rejects with what kept it from being processed; nothing is recorded then. */
  handle(consumer: string, event: ReceivedEvent, attempt?: HandlerAttempt): Promise<'processed' | 'duplicate'>;
}
