import { Injectable, type Type } from '@nestjs/common';
import { BEFORE_CALL } from '../core/event/handlers.js';
import {
  ConfigurationError,
  type EventClass,
  type HandlerAttempt,
  InboxAttempt,
  InboxEnvelope,
  OnOutboxEvent,
  type ReceivedEvent,
  runForEvent,
} from '../index.js';
import { EndpointStore, type Subscriber } from './endpoint-store.js';
import type { Webhook } from './webhook-events.js';
import { checkTenant } from './webhook-input.js';
import { type AddressedWebhook, bodyOf, type MessageSource, WebhookMessages } from './webhook-messages.js';
import type { WebhooksModuleExtras } from './webhook-options.js';

export const FAN_OUT = 'customer-webhooks-fan-out';

type EventClasses = readonly [EventClass, ...EventClass[]];

interface MappedWebhook {
  readonly tenant: string;
  readonly source: MessageSource;
}

type SerializedWebhook = MappedWebhook & Pick<AddressedWebhook, 'body' | 'cause'>;

/**
 * Returns the listener that turns an event into one message for each endpoint, disabled ones included. The messages commit
 * with the listener's inbox record, so a crash neither loses nor doubles one. Both forms write the same record, so
 * processes with and without `batch` can run side by side.
 */
export function fanOutListener(webhooks: readonly Webhook[], { batch }: Pick<WebhooksModuleExtras, 'batch'>): Type {
  const [first, ...others] = new Set(Array.isArray(webhooks) ? webhooks.map((one) => one?.event) : []);
  if (first === undefined || others.includes(undefined)) {
    throw new ConfigurationError(
      'WebhooksModule: "events" must list at least one event, each declared with webhook().',
    );
  }
  return (batch === true ? batchFanOut : singleFanOut)(webhooks, [first, ...others]);
}

function singleFanOut(webhooks: readonly Webhook[], classes: EventClasses): Type {
  @Injectable()
  class WebhookFanOut {
    constructor(
      private readonly store: EndpointStore,
      private readonly messages: WebhookMessages,
    ) {}

    [BEFORE_CALL](): Promise<void> {
      return this.store.visibility.check();
    }

    // As in the batch form, a late event is still sent.
    @OnOutboxEvent(FAN_OUT, ...classes, { onStale: 'apply' })
    async onEvent(event: object, @InboxEnvelope() envelope: ReceivedEvent): Promise<void> {
      for await (const { tenant, source } of mapEvent(webhooks, event, envelope)) {
        for (const endpoint of await this.store.ofTenants([tenant])) {
          if (receives(endpoint, source, envelope)) await this.messages.emit(endpoint.id, source);
        }
      }
    }
  }
  return WebhookFanOut;
}

function batchFanOut(webhooks: readonly Webhook[], classes: EventClasses): Type {
  @Injectable()
  class WebhookFanOut {
    constructor(
      private readonly store: EndpointStore,
      private readonly messages: WebhookMessages,
    ) {}

    [BEFORE_CALL](): Promise<void> {
      return this.store.visibility.check();
    }

    // Several batches are in flight, so that later events pass one that hangs.
    @OnOutboxEvent(FAN_OUT, ...classes, { batch: { isolate: true }, batchesInFlight: 4 })
    async onEvents(
      events: object[],
      @InboxEnvelope() envelopes: ReceivedEvent[],
      @InboxAttempt() { signal }: HandlerAttempt,
    ): Promise<void> {
      const mapped: SerializedWebhook[] = [];
      // In turn, so that a function that uses the transaction ends the batch before the next one starts.
      for (const [index, cause] of envelopes.entries()) {
        signal.throwIfAborted();
        const event = events[index] as object; // both lists have the same length
        mapped.push(...(await runForEvent(cause, () => serializeEvent(webhooks, event, cause))));
      }
      if (mapped.length > 0) await this.messages.emitAll(await this.address(mapped));
    }

    private async address(mapped: readonly SerializedWebhook[]): Promise<AddressedWebhook[]> {
      const byTenant = new Map<string, Subscriber[]>(mapped.map(({ tenant }) => [tenant, []]));
      for (const endpoint of await this.store.ofTenants([...byTenant.keys()])) {
        byTenant.get(endpoint.tenant)?.push(endpoint);
      }
      return mapped.map(({ tenant, source, body, cause }) => {
        const recipients = byTenant.get(tenant)?.filter((endpoint) => receives(endpoint, source, cause)) ?? [];
        return { source, body, cause, endpointIds: recipients.map(({ id }) => id) };
      });
    }
  }
  return WebhookFanOut;
}

/** Calls the `webhook()` functions of an event. */
async function* mapEvent(
  webhooks: readonly Webhook[],
  event: object,
  envelope: ReceivedEvent,
): AsyncIterable<MappedWebhook> {
  const { aggregateType = envelope.type, aggregateId = envelope.id } = envelope;
  const timestamp = envelope.createdAt as Date; // an event from the outbox always has it
  for (const { type, map } of webhooks.filter((one) => one.event.prototype === Object.getPrototypeOf(event))) {
    const content = await map(event);
    if (content == null) continue;
    yield {
      tenant: checkTenant(content.tenant),
      source: { type, timestamp, data: content.data, aggregateType, aggregateId },
    };
  }
}

/** Serializes each body at once, because the function's next call may change the object that it has returned. */
async function serializeEvent(
  webhooks: readonly Webhook[],
  event: object,
  cause: ReceivedEvent,
): Promise<SerializedWebhook[]> {
  const serialized: SerializedWebhook[] = [];
  for await (const { tenant, source } of mapEvent(webhooks, event, cause)) {
    serialized.push({ tenant, source, cause, body: bodyOf(source) });
  }
  return serialized;
}

/**
 * An endpoint gets no event from before its creation, unless an operator has sent the event again. Both times are the
 * database's, and that of a scheduled event is when it entered the log.
 */
function receives(
  { types, receivesFrom }: Subscriber,
  { type, timestamp }: MessageSource,
  { isResent }: ReceivedEvent,
): boolean {
  if (types?.includes(type) === false) return false;
  return receivesFrom === undefined || timestamp >= receivesFrom || isResent === true;
}
