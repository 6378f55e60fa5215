import { headerTexts } from './headers.js';
import type { RawMessage } from './raw-message.js';

/** The members of an amqplib message that the inbox uses. */
export interface AmqpMessage {
  readonly content: Buffer;
  readonly fields: { readonly exchange?: string; readonly routingKey?: string; readonly redelivered?: boolean };
  readonly properties: {
    readonly contentType?: string;
    readonly messageId?: string;
    readonly headers?: Readonly<Record<string, unknown>>;
  };
}

/** Carries the `messageId` property, so that a parked message keeps it. */
export const MESSAGE_ID_HEADER = 'amqp-message-id';

/** Half of the default delivery limit of a RabbitMQ 4 quorum queue. The other half is left for restarts. */
const MAX_REQUEUES = 10;
const MAX_HELD_DELIVERIES = 15;

export function isNearDeliveryLimit({ properties }: AmqpMessage): boolean {
  return Number(properties.headers?.['x-delivery-count']) >= MAX_REQUEUES;
}

/** A held message is still redelivered after each `consumer_timeout`, so it must be parked before the limit drops it. */
export function canBeHeld({ headers }: RawMessage): boolean {
  return !(Number(headers['x-delivery-count']) >= MAX_HELD_DELIVERIES);
}

export function toRawMessage({ content, fields, properties }: AmqpMessage): RawMessage {
  return {
    source: `RabbitMQ exchange "${fields.exchange ?? ''}", routing key "${fields.routingKey ?? ''}"`,
    contentType: properties.contentType ?? '',
    headers: headerTexts({ ...properties.headers, [MESSAGE_ID_HEADER]: properties.messageId }),
    body: content,
  };
}
