import type { HandlerAttempt, ReceivedEvent } from '../../event/index.js';
import type { RawMessage } from '../../store/inbox/index.js';
import type { Again } from './parking/failed-messages.js';

/**
 * One kind of broker, as the contexts of Nest's servers show its messages. Contract: `accept` is called once for a
 * message, after the commit; `deliverAgain` instead, when somebody has to see it once more. Where nobody waits for an
 * acknowledgement there is neither.
 */
export interface MessageSource {
  /** For messages, for example `RabbitMQ`. */
  readonly name: string;
  /** Whether the broker delivers again what was not accepted. Where it does not, a failed message is parked at once. */
  readonly redelivers: boolean;
  /** @param context what a handler would get by `@Ctx()`. */
  isSourceOf(context: object): boolean;
  /** The event, where it is known already; else it is read from the message. */
  event?(context: object): ReceivedEvent;
  /** Told what the inbox said of the message, before it is accepted. */
  settled?(context: object, outcome: 'processed' | 'duplicate'): void;
  /** The message as it came. @param data what a handler would get by `@Payload()`. */
  raw(context: object, data: unknown): RawMessage;
  /** Whether to retry inside this process, because a redelivery would count toward a limit of the broker. */
  holds?(context: object, reason: Again['reason']): boolean;
  /** Aborted when the message's server starts closing. */
  closing?(context: object): AbortSignal | undefined;
  /** Aborted when this process can no longer settle the message. Default: `closing`. */
  revoked?(context: object): AbortSignal | undefined;
  /** Lets other messages run during `wait`, if the server limits how many run at once. */
  idle?(context: object, wait: Promise<unknown>): Promise<void> | undefined;
  /** The attempt, where the sender counts it. */
  attempt?(context: object): HandlerAttempt;
  accept?(context: object): void | Promise<void>;
  deliverAgain?(context: object, delayMs: number): void | Promise<void>;
}

/** Aborts when the message is no longer reserved for this process. Undefined if its server does not keep it reserved. */
export function reservationOf(source: MessageSource, message: object): AbortSignal | undefined {
  return source.revoked?.(message) ?? source.closing?.(message);
}
