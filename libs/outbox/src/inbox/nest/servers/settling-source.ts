import type { RawMessage } from '../../../store/inbox/index.js';
import type { MessageSource } from '../../core/message-source.js';

/** What the contexts of this library's own servers have in common; a custom server may bring the same. */
export interface SettlingContext {
  /** Aborted when the server closes. A server that provides it keeps a message reserved while its handler runs. */
  readonly signal?: AbortSignal;
  /** Lets another message use this one's concurrency slot until `wait` resolves. */
  idle?(wait: Promise<unknown>): Promise<void>;
  getMessage(): RawMessage;
  accept(): Promise<void>;
  deliverAgain(delayMs: number): Promise<void>;
}

/** Messages of servers whose contexts can settle them: Redis Streams, JetStream, SQS, and custom ones. */
export const settlingSource: MessageSource = {
  name: 'servers whose context has accept() and deliverAgain()',
  redelivers: true,
  isSourceOf: (context) => 'accept' in context && 'deliverAgain' in context && 'getMessage' in context,
  raw: (context) => (context as SettlingContext).getMessage(),
  holds: (context, reason) => reason !== 'failure' && (context as SettlingContext).signal !== undefined,
  closing: (context) => (context as SettlingContext).signal,
  idle: (context, wait) => (context as SettlingContext).idle?.(wait),
  accept: (context) => (context as SettlingContext).accept(),
  deliverAgain: (context, delayMs) => (context as SettlingContext).deliverAgain(delayMs),
};
