import type { ServerState } from '../../../core/inbox/consumer-health.js';
import type { GuardedHandler, InboxServices } from '../../../core/inbox/guarded-handler.js';
import type { RawMessage } from '../../../formats/raw-message.js';
import type { BrokerMessage } from '../broker-message.js';

/** Connects one kind of microservice server to the inbox. Every broker is found through a list of these. */
export interface BrokerAdapter {
  /**
   * Returns the message, or undefined if the context is not of this broker. A custom server may reuse a context class.
   *
   * @param context the value of `@Ctx()`.
   * @param data the value of `@Payload()`.
   */
  messageOf(context: object, data: unknown): BrokerMessage | undefined;

  /**
   * Wraps the server's methods, if it is of this broker. Called once, before the server listens.
   *
   * @throws ConfigurationError if it lacks one of them.
   */
  attach(server: object, guarded: GuardedServer): void;

  /** Describes a setting with which the server would lose messages. */
  findUnsafeSetting?(server: object): string | undefined;
}

/** What an adapter knows about the guarded handlers of its server. It is complete when the server listens. */
export interface GuardedServer {
  /** The patterns of its guarded event handlers. */
  readonly eventPatterns: ReadonlySet<unknown>;
  readonly inboxes: ReadonlySet<InboxServices>;
  /** The handler under whose name a message is parked or counted when no handler has its pattern. */
  firstHandler(): GuardedHandler;
  /** Includes the server in the health check of its inboxes. */
  reportHealth(name: string, read: () => ServerState): void;
}

/** Whether the server's class, or one that it extends, has this name. Nest's servers have no other mark. */
export function isOfClass(server: object, name: string): boolean {
  const prototype: object | null = Object.getPrototypeOf(server);
  return prototype !== null && (prototype.constructor.name === name || isOfClass(prototype, name));
}

/** The context of the library's servers. A custom server can implement it too. */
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
