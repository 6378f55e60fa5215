import type { MessageSource } from '../../core/message-source.js';
import { type AmqpMessage, isNearDeliveryLimit, toRawMessage } from '../../formats/amqp-message.js';
import { closingOf } from './rabbitmq-subscription.js';

/** What is used of `RmqContext`. */
interface RabbitmqContext {
  getMessage(): AmqpMessage;
  getChannelRef(): RabbitmqChannel;
}

interface RabbitmqChannel {
  ack(message: AmqpMessage): void;
  nack(message: AmqpMessage, allUpTo: boolean, requeue: boolean): void;
}

/** Messages of Nest's RabbitMQ server with `noAck: false`. */
export const rabbitmqSource: MessageSource = {
  name: 'RabbitMQ',
  redelivers: true,
  isSourceOf: (context) => 'getChannelRef' in context && 'getMessage' in context,
  raw: (context) => toRawMessage((context as RabbitmqContext).getMessage()),
  holds: (context, reason) => reason !== 'failure' || isNearDeliveryLimit((context as RabbitmqContext).getMessage()),
  revoked: (context) => closingOf((context as RabbitmqContext).getChannelRef()),
  accept(context) {
    const rabbitmq = context as RabbitmqContext;
    rabbitmq.getChannelRef().ack(rabbitmq.getMessage());
  },
  /** RabbitMQ would deliver it at once. Until then it counts among the messages that the consumer may have unaccepted. */
  deliverAgain(context, delayMs) {
    const rabbitmq = context as RabbitmqContext;
    setTimeout(() => {
      try {
        rabbitmq.getChannelRef().nack(rabbitmq.getMessage(), false, true);
      } catch {
        // The channel is closed, and with it the message went back to its queue.
      }
    }, delayMs).unref();
  },
};
