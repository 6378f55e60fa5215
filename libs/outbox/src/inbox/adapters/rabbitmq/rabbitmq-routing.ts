import { Logger } from '@nestjs/common';
import { describeError, InboxRefusedError } from '../../../errors/index.js';
import { declaredType } from '../../../event/index.js';
import { logLine } from '../../../runtime/index.js';
import type { ConsumerHealth } from '../../core/consumer-health.js';
import type { MessageHold } from '../../core/message-hold.js';
import type { FailedMessages } from '../../core/parking/failed-messages.js';
import type { AmqpMessage } from '../../formats/amqp-message.js';
import { headerTexts } from '../../formats/header-texts.js';
import { UNREADABLE } from './cloud-event-deserializer.js';
import { rabbitmqSource } from './rabbitmq-source.js';

interface Packet {
  readonly pattern?: unknown;
  readonly data?: unknown;
}

/** The members of Nest's `ServerRMQ` that take a message to its handler. */
export interface RoutingServer {
  deserializer: { deserialize(value: unknown, properties: AmqpMessage['properties']): Packet | Promise<Packet> };
  getHandlerByPattern(pattern: string): unknown;
  handleEvent(pattern: string, packet: Packet, context: object): Promise<unknown>;
}

/** Nest's RabbitMQ server drops every message that has no handler. This limits that to messages with a real type. */
export class RabbitmqRouting {
  private readonly logger = new Logger('Inbox');

  constructor(
    private readonly failures: FailedMessages,
    private readonly health: ConsumerHealth,
    private readonly hold: MessageHold,
  ) {}

  /** @param consumer the name under which a message is parked when no handler has the pattern `unreadable`. */
  attach(server: RoutingServer, consumer: string): void {
    const { deserializer } = server;
    server.deserializer = {
      deserialize: async (value, properties) => {
        try {
          const packet = await deserializer.deserialize(value, properties);
          if (isRoutable(server, packet)) return packet;
        } catch (error) {
          this.logger.error(logLine('the deserializer failed', { error: describeError(error) }));
          return { pattern: UNREADABLE, data: value };
        }
        return { pattern: fallbackPattern(server, declaredType(headerTexts(properties.headers), value)), data: value };
      },
    };
    const handleEvent = server.handleEvent.bind(server);
    server.handleEvent = (pattern, packet, context) => {
      if (!server.getHandlerByPattern(pattern)) {
        if (pattern === UNREADABLE) return this.park(consumer, context);
        this.health.countIgnored();
      }
      return handleEvent(pattern, packet, context);
    };
  }

  private async park(consumer: string, context: object): Promise<void> {
    const error = new InboxRefusedError('the message has no event type, so no handler can be chosen.', 400);
    const message = rabbitmqSource.raw(context, undefined);
    for (;;) {
      const verdict = await this.failures.decide({ error, handler: { consumer }, event: undefined }, message, true);
      if (verdict.kind === 'parked') break;
      if (!(await this.hold.wait(verdict.delayMs))) return;
    }
    try {
      await rabbitmqSource.accept?.(context);
    } catch {
      // The channel is closed. The message is redelivered and parked in the same row.
    }
  }
}

/** A foreign body can have a member named `pattern`; a packet of a Nest client has `data` as well. */
function isRoutable(server: RoutingServer, { pattern, data }: Packet): boolean {
  if (pattern === UNREADABLE) return false;
  const route = typeof pattern === 'string' ? pattern : JSON.stringify(pattern);
  if (server.getHandlerByPattern(route)) return true;
  return pattern !== undefined && pattern !== null && route.trim() !== '' && data !== undefined;
}

function fallbackPattern(server: RoutingServer, type: string | undefined): string {
  if (type === undefined) return UNREADABLE;
  return !server.getHandlerByPattern(type) && server.getHandlerByPattern(UNREADABLE) ? UNREADABLE : type;
}
