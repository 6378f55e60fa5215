import { setMaxListeners } from 'node:events';
import { Logger } from '@nestjs/common';
import { declaredType } from '../../../core/event/declared-type.js';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { wrapMethod } from '../../../core/inbox/nest/wrap-method.js';
import { isClassNamed } from '../../../core/support/class-name.js';
import { InboxRefusedError } from '../../../core/support/errors.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { waitFor } from '../../../core/support/timing.js';
import {
  type AmqpMessage,
  headerTexts,
  isNearDeliveryLimit,
  type RawMessage,
  toRawMessage,
} from '../../../formats/message.js';
import { type BrokerAdapter, type BrokerMessage, type GuardedServer, isOfClass } from '../../shared/broker-message.js';
import { withDeserialize } from '../../shared/nest-servers/wrap-deserializer.js';
import { AggregateQueues, RetryLoop } from '../../shared/retry-loop.js';
import { UNREADABLE } from './cloud-event-deserializer.js';

interface Packet {
  readonly pattern?: unknown;
  readonly data?: unknown;
}

/** The members of Nest's `ServerRMQ` that are used here. */
interface RabbitmqServer extends SubscribingServer {
  deserializer: { deserialize(value: unknown, properties: AmqpMessage['properties']): Packet | Promise<Packet> };
  getHandlerByPattern(pattern: string): unknown;
  handleEvent(pattern: string, packet: Packet, context: RabbitmqContext): Promise<unknown>;
}

/** Nest's RabbitMQ server. It wraps the deserializer, `handleEvent` and `setupChannel`. */
export const rabbitmqAdapter: BrokerAdapter = {
  messageOf: (context) =>
    'getChannelRef' in context && 'getMessage' in context ? new RabbitmqMessage(context as RabbitmqContext) : undefined,

  attach(server, guarded) {
    if (!isRabbitmqServer(server)) return;
    routeEveryMessage(server, guarded);
    keepSubscribed(server, guarded);
  },

  findUnsafeSetting(server) {
    if (!isClassNamed(server.constructor, 'ServerRMQ') || Reflect.get(server, 'noAck') === false) return undefined;
    return 'the RabbitMQ server of this application acknowledges messages automatically ("noAck" is true, the default in Nest), so an event whose handler fails would be lost. Set "noAck: false" in its options.';
  },
};

function isRabbitmqServer(server: object): server is RabbitmqServer {
  return (isOfClass(server, 'ServerRMQ') || 'setupChannel' in server) && Reflect.get(server, 'noAck') === false;
}

/** Nest drops every message that has no handler. This parks such a message instead if it has no event type. */
function routeEveryMessage(server: RabbitmqServer, guarded: GuardedServer): void {
  const { deserializer } = server;
  server.deserializer = withDeserialize(deserializer, (...args) => deserialize(server, deserializer, args));

  wrapMethod(server, 'handleEvent', (handleEvent) => (...args) => {
    const [pattern, , context] = args;
    if (!server.getHandlerByPattern(pattern)) {
      if (pattern === UNREADABLE) return park(guarded.firstHandler(), context);
      guarded.firstHandler().inbox.health.countIgnored();
    }
    return handleEvent(...args);
  });
}

async function deserialize(
  server: RabbitmqServer,
  deserializer: RabbitmqServer['deserializer'],
  args: Parameters<RabbitmqServer['deserializer']['deserialize']>,
): Promise<Packet> {
  const [value, properties] = args;
  try {
    const packet = await deserializer.deserialize(...args);
    if (isRoutable(server, packet)) return packet;
  } catch (error) {
    new Logger('Inbox').error(logLine('the deserializer failed', { error: describeError(error) }));
    return { pattern: UNREADABLE, data: value };
  }
  return { pattern: fallbackPattern(server, declaredType(headerTexts(properties.headers), value)), data: value };
}

function park(handler: GuardedHandler, context: RabbitmqContext): Promise<void> {
  const error = new InboxRefusedError('the message has no event type, so no handler can be chosen.', 400);
  const loop = new RetryLoop(new RabbitmqMessage(context), [handler], new AggregateQueues());
  return loop.run(undefined, async () => loop.messages[0]?.reject(error));
}

/** Whether the pattern has a handler or comes from a Nest client. Any body can have `pattern`, so check `data`. */
function isRoutable(server: RabbitmqServer, { pattern, data }: Packet): boolean {
  if (pattern === UNREADABLE) return false;
  const route = typeof pattern === 'string' ? pattern : JSON.stringify(pattern);
  if (server.getHandlerByPattern(route)) return true;
  return pattern !== undefined && pattern !== null && route.trim() !== '' && data !== undefined;
}

function fallbackPattern(server: RabbitmqServer, type: string | undefined): string {
  if (type === undefined) return UNREADABLE;
  return !server.getHandlerByPattern(type) && server.getHandlerByPattern(UNREADABLE) ? UNREADABLE : type;
}

/** The members of Nest's `RmqContext` that are used here. */
interface RabbitmqContext {
  getMessage(): AmqpMessage;
  getChannelRef(): Channel;
}

/** A message of Nest's RabbitMQ server with `noAck: false`. It is reserved for this process until its channel closes. */
export class RabbitmqMessage implements BrokerMessage {
  readonly broker = 'RabbitMQ';
  readonly redelivers = true;
  readonly canWait = true;
  readonly revoked: AbortSignal | undefined;
  private readonly message: AmqpMessage;
  private readonly channel: Channel;

  constructor(context: RabbitmqContext) {
    this.message = context.getMessage();
    this.channel = context.getChannelRef();
    this.revoked = closingOf(this.channel);
  }

  get mayHaveRunBefore(): boolean {
    return this.message.fields.redelivered === true;
  }

  get isNearDeliveryLimit(): boolean {
    return isNearDeliveryLimit(this.message);
  }

  raw(): RawMessage {
    return toRawMessage(this.message);
  }

  accept(): void {
    this.channel.ack(this.message);
  }

  /** RabbitMQ redelivers at once, so the message waits here first. It counts toward the prefetch limit meanwhile. */
  deliverAgain(delayMs: number): void {
    setTimeout(() => {
      try {
        this.channel.nack(this.message, false, true);
      } catch {
        // The channel is closed, which has returned the message to its queue.
      }
    }, delayMs).unref();
  }

  /** Leaves the message to be requeued when the channel closes. An earlier nack would redeliver it to this process. */
  handOver(delayMs: number): void {
    // The channel of a custom server may stay open.
    if (this.revoked === undefined) this.deliverAgain(delayMs);
  }
}

const OUTAGE_POLL_MS = 250;

/** The members of an amqplib channel that are used here. */
export interface Channel extends Record<'ack' | 'nack' | 'reject', (message: object, ...flags: unknown[]) => unknown> {
  on(event: 'error' | 'close' | 'cancel', listener: (detail: unknown) => void): unknown;
  checkQueue(queue: string): Promise<unknown>;
}

/** The members of Nest's `ServerRMQ` that set up its subscription. */
interface SubscribingServer {
  readonly queue: string;
  readonly options: { readonly noAssert?: boolean; readonly queueOptions?: { readonly noAssert?: boolean } };
  readonly server: { readonly connection?: { close(): Promise<void> } } | null;
  setupChannel(channel: Channel, onReady: () => void): Promise<unknown>;
}

const CLOSING = new WeakMap<object, AbortSignal>();

/** Aborts when the channel closes, which returns its messages to the queue. */
function closingOf(channel: object): AbortSignal | undefined {
  return CLOSING.get(channel);
}

/**
 * Keeps Nest's RabbitMQ server subscribed. Nest subscribes once per connection and does not notice when RabbitMQ cancels
 * the consumer or closes only the channel, as it does for a deleted queue or after `consumer_timeout`.
 */
function keepSubscribed(server: SubscribingServer, guarded: GuardedServer): void {
  const logger = new Logger('Inbox');
  let problem: string | undefined = 'not subscribed yet';
  let hasSubscribed = false;
  guarded.reportHealth(`RabbitMQ queue "${server.queue}"`, () => ({ state: problem ? 'down' : 'up', reason: problem }));

  wrapMethod(server, 'setupChannel', (setUp) => async (...args) => {
    const [channel] = args;
    settleOnce(channel);
    const connection = server.server?.connection;
    const closed = new AbortController();
    setMaxListeners(0, closed.signal);
    CLOSING.set(channel, closed.signal);
    const reconnect = (reason: string): void => {
      problem = reason;
      logger.error(logLine('RabbitMQ subscription lost, reconnecting', { queue: server.queue, reason }));
      connection?.close().catch(() => undefined); // Already closed; the connection manager reconnects either way.
    };
    channel.on('cancel', () => reconnect('the broker cancelled the consumer'));
    channel.on('close', () => {
      closed.abort();
      problem ??= 'the channel was closed';
    });
    const onError = (error: unknown): void => reconnect(describeError(error));
    if (!hasSubscribed) {
      const result = await setUp(...args);
      channel.on('error', onError);
      hasSubscribed = true;
      problem = undefined;
      return result;
    }
    channel.on('error', onError);
    if (!(await untilDatabaseIsBack(guarded, closed.signal))) return undefined;
    try {
      // Nest does not await `consume()`; on a missing queue it would be an unhandled rejection.
      const { noAssert = server.options.queueOptions?.noAssert } = server.options;
      if (noAssert && server.queue !== '') await channel.checkQueue(server.queue);
      const result = await setUp(...args);
      problem = undefined;
      return result;
    } catch (error) {
      if (!closed.signal.aborted) onError(error);
      return undefined;
    }
  });
}

/**
 * Delays resubscribing during a database outage. Each channel that `consumer_timeout` closes counts as a delivery, so a
 * long outage would reach the delivery limit. Resolves with false if the application closes first.
 */
async function untilDatabaseIsBack({ inboxes }: GuardedServer, channelClosed: AbortSignal): Promise<boolean> {
  for (const { health, shutdown } of inboxes) {
    while (health.isWaitingForDatabase && !channelClosed.aborted) {
      await waitFor(OUTAGE_POLL_MS, shutdown.signal);
      if (shutdown.signal.aborted) return false;
    }
  }
  return true;
}

/** Ignores a second ack or nack, which would close the channel. A guard may settle a message before the inbox. */
function settleOnce(channel: Channel): void {
  const settled = new WeakSet<object>();
  for (const method of ['ack', 'nack', 'reject'] as const) {
    wrapMethod(channel, method, (settle) => (message, ...flags) => {
      if (settled.has(message)) return undefined;
      const result = settle(message, ...flags);
      settled.add(message);
      return result;
    });
  }
}
