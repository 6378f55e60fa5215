import type { ServerState } from '../../../core/inbox/consumer-health.js';
import type { RawMessage } from '../../../formats/raw-message.js';
import type { BrokerAdapter } from './broker-adapter.js';

/** What the contexts of this library's own servers have in common; a custom server may bring the same. */
export interface SettlingContext {
  /** Aborted when the server closes. A server that provides it keeps a message reserved while its handler runs. */
  readonly signal?: AbortSignal;
  /** Whether the broker has delivered the message before. It lets the inbox find a message that kills the process. */
  readonly isRedelivered?: boolean;
  /** Whether the broker will soon stop redelivering the message. The inbox then retries it in the process. */
  readonly isNearDeliveryLimit?: boolean;
  /** Lets another message use this one's concurrency slot until `wait` resolves. */
  idle?(wait: Promise<unknown>): Promise<void>;
  getMessage(): RawMessage;
  accept(): Promise<void>;
  deliverAgain(delayMs: number): Promise<void>;
}

/** Servers whose context can settle a message: Redis Streams, JetStream, SQS and custom ones. Nothing is wrapped. */
export const settlingAdapter: BrokerAdapter = {
  messageOf(context) {
    if (!isSettlingContext(context)) return undefined;
    return {
      broker: 'a server whose context has accept() and deliverAgain()',
      redelivers: true,
      canWait: context.signal !== undefined,
      mayHaveRunBefore: context.isRedelivered,
      isNearDeliveryLimit: context.isNearDeliveryLimit,
      closing: context.signal,
      raw: () => context.getMessage(),
      idle: (wait) => context.idle?.(wait),
      accept: () => context.accept(),
      deliverAgain: (delayMs) => context.deliverAgain(delayMs),
    };
  },

  attach(server, guarded) {
    if (reportsHealth(server)) guarded.reportHealth(server.constructor.name, () => server.health());
  },
};

function isSettlingContext(context: object): context is SettlingContext {
  return 'accept' in context && 'deliverAgain' in context && 'getMessage' in context;
}

function reportsHealth(server: object): server is { health(): ServerState } {
  return 'health' in server && typeof server.health === 'function';
}
