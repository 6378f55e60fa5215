import { Logger } from '@nestjs/common';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { Failure } from '../../core/inbox/failure.js';
import type { InboxSource } from '../../core/inbox/inbox-source.js';
import { describeError, logLine } from '../../core/support/log-text.js';
import type { RawMessage } from '../../formats/raw-message.js';
import { readMessage } from '../../formats/sources/read-message.js';
import { readWithSource } from '../../formats/sources/read-with-source.js';

/** The longest redelivery delay of a message that a closing process leaves to another one. */
export const HANDOVER_MS = 5000;

/**
 * One message as its broker sees it, for all of its handlers. Each broker's adapter implements it. Exactly one of `accept`,
 * `deliverAgain` and `handOver` is called; a broker without acknowledgements has none of them.
 */
export interface BrokerMessage {
  /** For logs, for example `RabbitMQ`. */
  readonly broker: string;
  /** Whether the broker delivers it again unless it is accepted. If not, a failure parks it at once. */
  readonly redelivers: boolean;
  /** Whether it can wait in this process without being given to another one, and without blocking its connection. */
  readonly canWait: boolean;
  /** Whether a process may have died while it handled this message. */
  readonly mayHaveRunBefore?: boolean | undefined;
  /** Whether further redeliveries could make the broker drop it. */
  readonly isNearDeliveryLimit?: boolean | undefined;
  /** Aborts when its server starts closing. */
  readonly closing?: AbortSignal | undefined;
  /** Aborts when this process can no longer settle it. Default: `closing`. */
  readonly revoked?: AbortSignal | undefined;

  /** The message as it was sent. */
  raw(): RawMessage;
  /** Lets other messages run during `wait`, if the server limits how many run at once. */
  idle?(wait: Promise<unknown>): Promise<void> | undefined;
  /** Returns true if the failure is a rejection that the broker deals with, so that it is neither retried nor parked. */
  takesRejection?(failure: Failure): boolean;

  accept?(): void | Promise<void>;
  deliverAgain?(delayMs: number): void | Promise<void>;
  /** Leaves it to another process, because this one is closing or has lost it. Default: `deliverAgain`. */
  handOver?(delayMs: number): void | Promise<void>;
}

export function readBrokerMessage(
  raw: RawMessage,
  source: InboxSource | undefined,
): ReceivedEvent | Promise<ReceivedEvent> {
  return source === undefined ? readMessage(raw) : readWithSource(source, raw);
}

/** Sends an acknowledgement. If it fails, the broker delivers the message again, and the inbox recognizes it then. */
export async function tellBroker({ broker }: BrokerMessage, send: () => void | Promise<void>): Promise<void> {
  try {
    await send();
  } catch (error) {
    const fields = { source: broker, error: describeError(error) };
    new Logger('Inbox').warn(logLine('acknowledgement failed, the message will be redelivered', fields));
  }
}
