import { Logger } from '@nestjs/common';
import { declaredType } from '../../../core/event/declared-type.js';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { wrapMethod } from '../../../core/inbox/nest/wrap-method.js';
import { InboxRefusedError } from '../../../core/support/errors.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { type AmqpMessage, isNearDeliveryLimit, toRawMessage } from '../../../formats/amqp-message.js';
import { headerTexts } from '../../../formats/headers.js';
import type { RawMessage } from '../../../formats/raw-message.js';
import { AggregateQueues } from '../../shared/aggregate-queues.js';
import type { BrokerMessage } from '../../shared/broker-message.js';
import { type BrokerAdapter, type GuardedServer, isOfClass } from '../../shared/nest-servers/broker-adapter.js';
import { RetryLoop } from '../../shared/retry-loop.js';
import { UNREADABLE } from './cloud-event-deserializer.js';
import { type Channel, closingOf, keepSubscribed, type SubscribingServer } from './rabbitmq-subscription.js';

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
    if (server.constructor.name !== 'ServerRMQ' || Reflect.get(server, 'noAck') === false) return undefined;
    return 'the RabbitMQ server of this application acknowledges messages automatically ("noAck" is true, the default in Nest), so an event whose handler fails would be lost. Set "noAck: false" in its options.';
  },
};

function isRabbitmqServer(server: object): server is RabbitmqServer {
  return (isOfClass(server, 'ServerRMQ') || 'setupChannel' in server) && Reflect.get(server, 'noAck') === false;
}

/** Nest drops every message that has no handler. This limits that to messages with a real type, and parks the others. */
function routeEveryMessage(server: RabbitmqServer, guarded: GuardedServer): void {
  // A copy, because the application may use its deserializer for other servers too.
  const { deserializer } = server;
  server.deserializer = { deserialize: (value, properties) => deserialize(server, deserializer, value, properties) };

  wrapMethod(server, 'handleEvent', (handleEvent) => (pattern, packet, context) => {
    if (!server.getHandlerByPattern(pattern)) {
      if (pattern === UNREADABLE) return park(guarded.firstHandler(), context);
      guarded.firstHandler().inbox.health.countIgnored();
    }
    return handleEvent(pattern, packet, context);
  });
}

async function deserialize(
  server: RabbitmqServer,
  deserializer: RabbitmqServer['deserializer'],
  value: unknown,
  properties: AmqpMessage['properties'],
): Promise<Packet> {
  try {
    const packet = await deserializer.deserialize(value, properties);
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

/** A foreign body can have a member named `pattern`; a packet of a Nest client has `data` as well. */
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
export interface RabbitmqContext {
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

  /** The message returns to its queue when the channel closes. An earlier return would bring it back here. */
  handOver(delayMs: number): void {
    // The channel of a custom server may stay open.
    if (this.revoked === undefined) this.deliverAgain(delayMs);
  }
}
