import { Logger } from '@nestjs/common';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { ConsumerHealth, ServerState } from '../../core/inbox/consumer-health.js';
import type { GuardedHandler, InboxServices } from '../../core/inbox/guarded-handler.js';
import type { InboxSource } from '../../core/inbox/inbox-source.js';
import { describeError, logLine } from '../../core/support/log-text.js';
import type { RawMessage } from '../../formats/message.js';
import { readMessage } from '../../formats/read-message.js';
import { readWithSource } from '../../formats/read-with-source.js';
import type { AggregateQueues } from './aggregate-queues.js';
import type { Routing } from './routing/routing.js';
import type { UnorderedQueue } from './unordered-queue.js';

/** The longest redelivery delay of a message that a closing process leaves to another one. */
export const HANDOVER_MS = 5000;

/** What application code has asked of the broker for a reserved message. */
export type SettlementRequest = 'accept' | 'deliver-again' | 'discard';

/** Receives the calls with which application code tries to settle a message. None of them reaches the broker. */
export interface Reservation {
  readonly health: ConsumerHealth;
  noteRequest(request: SettlementRequest, delayMs?: number): void;
  /** Replaces the `signal` of the message's context. */
  takeSignal(): AbortSignal;
}

/**
 * One message as its broker sees it, for all of its handlers. Each broker's adapter implements it. Exactly one of `accept`,
 * `discard`, `deliverAgain` and `handOver` is called; a broker without acknowledgements has none of them.
 */
export interface BrokerMessage {
  /** For logs, for example `RabbitMQ`. */
  readonly broker: string;
  /** Whether the broker redelivers a message that is not accepted. If not, a failed message is parked at once. */
  readonly redelivers: boolean;
  /** Whether the message can wait here without being redelivered elsewhere and without blocking the connection. */
  readonly canWait: boolean;
  /** Whether a process may have died while it handled this message. */
  readonly mayHaveRunBefore?: boolean | undefined;
  /** Whether further redeliveries could make the broker drop the message. */
  readonly isNearDeliveryLimit?: boolean | undefined;
  /** Aborts when the server that received the message starts closing. */
  readonly closing?: AbortSignal | undefined;
  /** Aborts when the broker takes the message back, or is about to. Default: `closing`. */
  readonly revoked?: AbortSignal | undefined;
  /** True if nobody can get a reply. The message is then an event, even if Nest dispatches it as a request. */
  readonly hasNoCaller?: boolean;
  /** True if Nest would have kept the message from its handlers, which still holds for those without the inbox. */
  readonly isOnlyForInbox?: boolean;
  /** Set if the server selects handlers by this name alone, and not by the event's type. */
  readonly topic?: string;

  /** The message as it was sent. */
  raw(): RawMessage;
  /** The members of the client's message that a handler may read, and that `raw()` lacks. */
  extras?(): object;
  /** Lets other messages run during `wait`, if the server limits how many run at once. */
  idle?(wait: Promise<unknown>): Promise<void> | undefined;
  /** Says whether the message waits for a retry or for an earlier event. Settling the message ends the wait. */
  setWaiting?(isWaiting: boolean): void;
  /** From now on, only the methods below settle the message. Called on arrival, and again before each attempt. */
  reserve?(reservation: Reservation): void;

  accept?(): void | Promise<void>;
  /** Rejects the message without a redelivery. Only for a broker on which application code can ask for that. */
  discard?(): void;
  deliverAgain?(delayMs: number): void | Promise<void>;
  /**
   * Returns the message for another process, because this process is shutting down or no longer owns the message.
   * Default: `deliverAgain`.
   */
  handOver?(delayMs: number): void | Promise<void>;
}

export function readBrokerMessage(
  raw: RawMessage,
  source: InboxSource | undefined,
): ReceivedEvent | Promise<ReceivedEvent> {
  return source === undefined ? readMessage(raw) : readWithSource(source, raw);
}

/** Sends an acknowledgement. If that fails, the broker redelivers the message and the inbox deduplicates it. */
export async function trySettle({ broker }: BrokerMessage, send: () => void | Promise<void>): Promise<void> {
  try {
    await send();
  } catch (error) {
    const fields = { source: broker, error: describeError(error) };
    new Logger('Inbox').warn(logLine('acknowledgement failed, the message will be redelivered', fields));
  }
}

/** Connects one kind of microservice server to the inbox. `ADAPTERS` in inbox.module.ts lists the adapters. */
export interface BrokerAdapter {
  /**
   * Returns the message, or undefined if the context is not of this broker. A custom server may reuse a context class.
   *
   * @param context the value of `@Ctx()`.
   * @param data the value of `@Payload()`.
   */
  messageOf(context: object, data: unknown): BrokerMessage | undefined;

  /**
   * Wraps the server's methods if the server belongs to this broker. Called once, before the server listens.
   *
   * @throws ConfigurationError if the server lacks a method that must be wrapped.
   */
  attach(server: object, guarded: GuardedServer): void;

  /** Describes a setting with which the server would lose messages. */
  findUnsafeSetting?(server: object): string | undefined;

  /** Describes the server's queue if it is known to keep no order across processes. */
  findUnorderedQueue?(server: object): UnorderedQueue | undefined;

  /** Says what the safe setting demands of the server's handlers without the inbox, which the text calls "they". */
  adviseOtherHandlers?(server: object): string | undefined;
}

/** What an adapter knows about the guarded handlers of its server. It is complete when the server listens. */
export interface GuardedServer {
  /** The patterns of all of the server's guarded handlers. */
  readonly patterns: ReadonlySet<unknown>;
  /** The patterns of the server's guarded event handlers. */
  readonly eventPatterns: ReadonlySet<unknown>;
  /** Whether a handler without the inbox has this pattern. */
  hasOtherHandler(pattern: unknown): boolean;
  readonly inboxes: ReadonlySet<InboxServices>;
  readonly queues: AggregateQueues;
  /** The handler under whose name a message is parked or counted when no handler has its pattern. */
  firstHandler(): GuardedHandler;
  /** The guarded handlers that the server selects for this pattern or topic of a message. Without one, all of them. */
  handlersFor(name?: string): GuardedHandler[];
  /** Counts a message that no handler takes, and logs the first of its type. */
  countSkip(type: string, source: string): void;
  describeRouting(routing: Routing): void;
  /** Includes the server in the health check of its inboxes. */
  reportHealth(name: string, read: () => ServerState): void;
}

/** Whether the server's class or a base class has this name. Nothing else identifies Nest's servers. */
export function isOfClass(server: object, name: string): boolean {
  const prototype: object | null = Object.getPrototypeOf(server);
  return prototype !== null && (prototype.constructor.name === name || isOfClass(prototype, name));
}

/** The context of the library's servers. A custom server can implement it too. */
interface SettlingContext {
  /** Aborted when the server closes. A server that provides it keeps a message reserved while its handler runs. */
  readonly signal?: AbortSignal;
  /** Whether the broker has delivered the message before. It lets the inbox find a message that kills the process. */
  readonly isRedelivered?: boolean;
  /** Whether the broker will soon stop redelivering the message. The inbox then retries it in the process. */
  readonly isNearDeliveryLimit?: boolean;
  /** Lets another message use this one's concurrency slot until `wait` resolves. */
  idle?(wait: Promise<unknown>): Promise<void>;
  /** Only in the library's servers. */
  setSeemsAccepted?(seemsAccepted: boolean): void;
  getMessage(): RawMessage;
  accept(): Promise<void>;
  deliverAgain(delayMs: number): Promise<void>;
}

/** Servers whose context can settle a message: Redis Streams, JetStream, SQS and custom ones. */
export const settlingAdapter: BrokerAdapter = {
  messageOf(context) {
    if (!isSettlingContext(context)) return undefined;
    const { signal } = context;
    const [accept, deliverAgain] = [context.accept.bind(context), context.deliverAgain.bind(context)];
    // While the inbox settles the message, one method of a custom context may call the other.
    let isSettling = false;
    const settle = async (send: () => Promise<void>): Promise<void> => {
      isSettling = true;
      try {
        await send();
      } finally {
        isSettling = false;
      }
    };
    return {
      broker: 'a server whose context has accept() and deliverAgain()',
      redelivers: true,
      canWait: signal !== undefined,
      mayHaveRunBefore: context.isRedelivered,
      isNearDeliveryLimit: context.isNearDeliveryLimit,
      closing: signal,
      raw: () => context.getMessage(),
      idle: (wait) => context.idle?.(wait),
      reserve(reservation) {
        context.setSeemsAccepted?.(false);
        const reserved = {
          async accept(): Promise<void> {
            if (isSettling) return accept();
            context.setSeemsAccepted?.(true);
            reservation.noteRequest('accept');
          },
          deliverAgain: async (delayMs: number) =>
            isSettling ? deliverAgain(delayMs) : reservation.noteRequest('deliver-again', delayMs),
          get signal(): AbortSignal | undefined {
            return isSettling ? signal : signal && reservation.takeSignal();
          },
        };
        // A frozen context stays as it is.
        for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(reserved)))
          Reflect.defineProperty(context, name, member);
      },
      accept: () => settle(accept),
      deliverAgain: (delayMs) => settle(() => deliverAgain(delayMs)),
    };
  },

  attach(server, guarded) {
    if (reportsHealth(server)) guarded.reportHealth(server.constructor.name, () => server.health());
  },

  findUnorderedQueue: (server: { readonly unorderedQueue?: UnorderedQueue }) => server.unorderedQueue,
};

function isSettlingContext(context: object): context is SettlingContext {
  return 'accept' in context && 'deliverAgain' in context && 'getMessage' in context;
}

function reportsHealth(server: object): server is { health(): ServerState } {
  return 'health' in server && typeof server.health === 'function';
}
