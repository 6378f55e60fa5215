import { setImmediate } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { InboxRefusedError } from '../../../core/support/errors.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { declaredType } from '../../../formats/declared-type.js';
import { type AmqpMessage, headerTexts, toRawMessage } from '../../../formats/message.js';
import { type BrokerAdapter, type GuardedServer, isOfClass } from '../../shared/broker-message.js';
import { withDeserialize } from '../../shared/nest-servers/wrap-deserializer.js';
import { parkUndecoded } from '../../shared/parking/park-undecoded.js';
import { RetryLoop } from '../../shared/retry-loop.js';
import { UNREADABLE } from '../../shared/routing/routing.js';
import type { Channel } from './inbox-channel.js';
import { handlersOfOversized, type Packet, patternText, type SelectingServer } from './oversized-message.js';
import { MISMATCHED, type RabbitmqContext, RabbitmqMessage } from './rabbitmq-message.js';
import { findUnorderedQueue, keepSubscribed, type SubscribingServer } from './rabbitmq-subscription.js';

const WILDCARD = /[*#]/;

/** The members of Nest's `ServerRMQ` that are used here. Older versions lack the optional ones. */
interface RabbitmqServer extends SubscribingServer, SelectingServer {
  readonly options: SubscribingServer['options'] & { readonly wildcards?: boolean };
  readonly noAck?: boolean;
  readonly maxMessageSize?: number;
  handleMessage(message: AmqpMessage | null, channel: Channel): Promise<unknown>;
  handleEvent(pattern: string, packet: Packet, context: RabbitmqContext): Promise<unknown>;
  getHandlers(): ReadonlyMap<unknown, unknown>;
  matchRmqPattern?(pattern: string, routingKey: string): boolean;
  isPatternOfRoutingKey?(pattern: string, fields: AmqpMessage['fields']): boolean;
  skipOversizedMessage?(message: AmqpMessage, channel: Channel): Promise<void>;
  nackOnInternalError?(handler: unknown, context: { getPattern(): string }): unknown;
}

/** Nest's RabbitMQ server. It wraps the deserializer, `handleEvent`, `setupChannel`, `close` and the methods that discard a message. */
export const rabbitmqAdapter: BrokerAdapter = {
  messageOf: (context) =>
    'getChannelRef' in context && 'getMessage' in context ? new RabbitmqMessage(context as RabbitmqContext) : undefined,

  attach(server, guarded) {
    if (!isRabbitmqServer(server) || server.noAck !== false) return;
    routeEveryMessage(server, guarded);
    preventDiscards(server, guarded);
    keepSubscribed(server, guarded);
    guarded.describeRouting({
      isPlace: async () => false,
      yieldsTo: (pattern, other) => typeof pattern === 'string' && yieldsTo(server, pattern, other),
    });
  },

  findUnsafeSetting(server) {
    if (!isRabbitmqServer(server) || server.noAck === false) return undefined;
    return 'the RabbitMQ server of this application acknowledges messages automatically ("noAck" is true, the default in Nest), so an event whose handler fails would be lost. Set "noAck: false" in its options.';
  },

  findUnorderedQueue: (server) => (isRabbitmqServer(server) ? findUnorderedQueue(server) : undefined),

  adviseOtherHandlers(server) {
    if (!isRabbitmqServer(server)) return undefined;
    return 'With "noAck: false", they must acknowledge their own messages, or the queue can stop. See "Handlers without the inbox" in docs/transports/rabbitmq.md.';
  },
};

function isRabbitmqServer(server: object): server is RabbitmqServer {
  return isOfClass(server, 'ServerRMQ') || ('setupChannel' in server && 'noAck' in server);
}

/** Nest drops every message that has no handler. This parks such a message instead if it has no event type. */
function routeEveryMessage(server: RabbitmqServer, guarded: GuardedServer): void {
  const { deserializer } = server;
  server.deserializer = withDeserialize(deserializer, (...args) => deserialize(server, deserializer, args));

  wrapRequiredMethod(server, 'handleEvent', (handleEvent) => (...args) => {
    const [pattern, packet, context] = args;
    const { wildcards } = server.options;
    const hasHandler = Boolean(server.getHandlerByPattern(pattern));
    const isBarred =
      hasHandler &&
      wildcards &&
      MISMATCHED.has(context.getMessage().fields) &&
      guarded.handlersFor(pattern).length === 0;
    if (hasHandler && !isBarred) return handleEvent(...args);
    const { headers, source } = toRawMessage(context.getMessage());
    // Nest's check of the routing key bars an ordinary handler of `unreadable`, which also gets types without a handler.
    const type = (isBarred && declaredType(headers, packet.data)) || pattern;
    if (type === UNREADABLE || server.getHandlerByPattern(type)) return park(guarded, context);
    guarded.countSkip(type, source);
    return isBarred ? handleEvent(type, packet, context) : handleEvent(...args);
  });
}

/** Nest 12.6 discards messages in three places. That still applies to the messages of handlers without the inbox. */
function preventDiscards(server: RabbitmqServer, guarded: GuardedServer): void {
  const isOrdinary = (pattern: string): boolean =>
    Boolean(server.getHandlerByPattern(pattern)) && guarded.handlersFor(pattern).length === 0;

  if (typeof server.isPatternOfRoutingKey === 'function') {
    wrapRequiredMethod(server, 'isPatternOfRoutingKey', (isPatternOfRoutingKey) => (...args) => {
      if (isPatternOfRoutingKey(...args)) return true;
      const [pattern, fields] = args;
      MISMATCHED.add(fields);
      return pattern === UNREADABLE || !isOrdinary(pattern);
    });
  }

  if (typeof server.skipOversizedMessage === 'function') {
    // Examining such a message takes time, in which it must neither pass the earlier messages nor be passed.
    let examining: Promise<unknown> | undefined;
    wrapRequiredMethod(server, 'handleMessage', (handleMessage) => {
      const inTurn: typeof handleMessage = (...args) =>
        examining?.then(() => inTurn(...args)) ?? handleMessage(...args);
      return inTurn;
    });
    wrapRequiredMethod(server, 'skipOversizedMessage', (skip) => async (...args) => {
      const [message, channel] = args;
      const examined = setImmediate().then(() => handlersOfOversized(server, guarded, message));
      examining = Promise.allSettled([examined]).then(() => {
        examining = undefined;
      });
      const handlers = await examined;
      if (handlers.length === 0) return skip(...args);
      const broker = new RabbitmqMessage({ getMessage: () => message, getChannelRef: () => channel });
      const reason = `the message has ${message.content.length} bytes, but Nest's "maxMessageSize" is ${server.maxMessageSize}.`;
      return parkUndecoded(broker, handlers, guarded, reason);
    });
  }

  if (typeof server.nackOnInternalError === 'function') {
    wrapRequiredMethod(server, 'nackOnInternalError', (addNack) => (...args) => {
      const [handler, context] = args;
      const withNack = addNack(...args);
      return withNack === handler || isOrdinary(context.getPattern()) ? withNack : handler;
    });
  }
}

/** Nest prefers an exact pattern, and then takes the first one with wildcards that matches. */
function yieldsTo(server: RabbitmqServer, pattern: string, other: string): boolean {
  if (!server.options.wildcards || !WILDCARD.test(pattern)) return false;
  const patterns = [...server.getHandlers().keys()];
  if (WILDCARD.test(other) && patterns.indexOf(pattern) < patterns.indexOf(other)) return false;
  const words = other.split('.');
  const filled = pattern.split('.').map((word, index) => (WILDCARD.test(word) ? (words[index] ?? word) : word));
  const isMatchedByBoth = (key: string): boolean => [pattern, other].every((one) => server.matchRmqPattern?.(one, key));
  return [other, filled.join('.')].some(isMatchedByBoth);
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

function park(guarded: GuardedServer, context: RabbitmqContext): Promise<void> {
  const error = new InboxRefusedError('the message has no event type, so no handler can be chosen.', 400);
  return new RetryLoop(new RabbitmqMessage(context), [guarded.firstHandler()], guarded.queues).park(error);
}

/** Whether the pattern has a handler or comes from a Nest client. Any body can have `pattern`, so check `data`. */
function isRoutable(server: RabbitmqServer, { pattern, data }: Packet): boolean {
  if (pattern === UNREADABLE) return false;
  const route = patternText(pattern);
  if (server.getHandlerByPattern(route)) return true;
  return pattern !== undefined && pattern !== null && route.trim() !== '' && data !== undefined;
}

function fallbackPattern(server: RabbitmqServer, type: string | undefined): string {
  if (type === undefined) return UNREADABLE;
  return !server.getHandlerByPattern(type) && server.getHandlerByPattern(UNREADABLE) ? UNREADABLE : type;
}
