import type { RawMessage } from '../../store/inbox/index.js';
import type { MessageSource } from './message-source.js';

/** What the contexts of this library's own servers have in common; a custom server may bring the same. */
export interface SettlingContext {
  /** Aborted when the server closes. A server that provides it keeps a message reserved while its handler runs. */
  readonly signal?: AbortSignal;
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
  holds: (context, isOutage) => isOutage && (context as SettlingContext).signal !== undefined,
  closing: (context) => (context as SettlingContext).signal,
  accept: (context) => (context as SettlingContext).accept(),
  deliverAgain: (context, delayMs) => (context as SettlingContext).deliverAgain(delayMs),
};
