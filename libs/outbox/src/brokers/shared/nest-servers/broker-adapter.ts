import type { ServerState } from '../../../core/inbox/consumer-health.js';
import type { GuardedHandler, InboxServices } from '../../../core/inbox/guarded-handler.js';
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
