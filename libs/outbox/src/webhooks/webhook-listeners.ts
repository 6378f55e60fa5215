import { Injectable, type Type } from '@nestjs/common';
import {
  ConfigurationError,
  DeadLetterService,
  EventLogService,
  InboxEnvelope,
  OnOutboxEvent,
  type ReceivedEvent,
  RetryLaterError,
} from '../index.js';
import { EndpointStore } from './endpoint-store.js';
import { checkTenant } from './webhook-endpoints.js';
import { DESTINATION, EndpointChanged, type Webhook, WebhookMessages } from './webhook-events.js';

export const FAN_OUT = 'customer-webhooks-fan-out';
export const UNSENT = 'customer-webhooks-unsent';

/**
 * Returns the listener that turns an event into one message for each endpoint, disabled ones included. The messages commit
 * with the listener's inbox record, so a crash neither loses nor doubles one.
 */
export function fanOutListener(webhooks: readonly Webhook[]): Type {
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

/** Sends or discards the messages of an endpoint after its change has committed. Repeating either does no harm. */
@Injectable()
export class UnsentMessages {
  constructor(
    private readonly deadLetters: DeadLetterService,
    private readonly events: EventLogService,
  ) {}

  @OnOutboxEvent(UNSENT, EndpointChanged, { transaction: false })
  async onChanged({ endpointId, change, sinceMs = 0 }: EndpointChanged): Promise<void> {
    const record = { by: 'WebhooksModule', reason: `the endpoint was ${change}` };
    const ofEndpoint = { destination: DESTINATION, endpoint: endpointId };
    if (change !== 'deleted') {
      await this.events.retryNow(ofEndpoint, record);
      if (change === 'enabled')
        await this.deadLetters.redrive({ ...ofEndpoint, createdAfter: new Date(sinceMs) }, record);
      return;
    }
    // A message has its endpoint's label only after a failure, but always its correlation id.
    const pending = { destination: DESTINATION, correlationId: endpointId };
    const { inFlight } = await this.events.discardPending(pending, record);
    await this.deadLetters.discard(ofEndpoint, record);
    if (inFlight > 0) throw new RetryLaterError('a request to the deleted endpoint is still running.', 2000);
  }
}
