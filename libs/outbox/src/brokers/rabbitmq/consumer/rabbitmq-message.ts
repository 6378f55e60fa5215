import { type AmqpMessage, isNearDeliveryLimit, toRawMessage } from '../../../formats/amqp-message.js';
import type { RawMessage } from '../../../formats/raw-message.js';
import type { BrokerMessage } from '../../shared/broker-message.js';
import { type Channel, closingOf } from './rabbitmq-subscription.js';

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
