import { Injectable, type Type } from '@nestjs/common';
import { ConfigurationError, InboxEnvelope, OnOutboxEvent, type ReceivedEvent } from '../index.js';
import { EndpointStore } from './endpoint-store.js';
import type { Webhook } from './webhook-events.js';
import { checkTenant } from './webhook-input.js';
import { WebhookMessages } from './webhook-messages.js';
import type { WebhooksModuleExtras } from './webhook-options.js';

export const FAN_OUT = 'customer-webhooks-fan-out';

/**
 * Returns the listener that turns an event into one message for each endpoint, disabled ones included. The messages commit
 * with the listener's inbox record, so a crash neither loses nor doubles one.
 */
export function fanOutListener(webhooks: readonly Webhook[], _options: Pick<WebhooksModuleExtras, 'batch'>): Type {
  const [first, ...others] = new Set(Array.isArray(webhooks) ? webhooks.map((one) => one?.event) : []);
  if (first === undefined || others.includes(undefined)) {
    throw new ConfigurationError(
      'WebhooksModule: "events" must list at least one event, each declared with webhook().',
    );
  }

  @Injectable()
  class WebhookFanOut {
    constructor(
      private readonly store: EndpointStore,
      private readonly messages: WebhookMessages,
    ) {}

    @OnOutboxEvent(FAN_OUT, first, ...others)
    async onEvent(event: object, @InboxEnvelope() envelope: ReceivedEvent): Promise<void> {
      const { aggregateType = envelope.type, aggregateId = envelope.id } = envelope;
      for (const { type, map } of webhooks.filter((one) => one.event.prototype === Object.getPrototypeOf(event))) {
        const content = await map(event);
        if (content == null) continue;
        for (const { endpoint, now } of await this.store.ofTenant(checkTenant(content.tenant))) {
          if (endpoint.types?.includes(type) === false) continue;
          const timestamp = envelope.createdAt ?? now;
          await this.messages.emit(endpoint.id, { type, timestamp, data: content.data, aggregateType, aggregateId });
        }
      }
    }
  }
  return WebhookFanOut;
}
