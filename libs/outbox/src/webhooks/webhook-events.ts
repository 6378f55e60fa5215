import { AggregateId, ConfigurationError, type EventClass, OutboxEvent, Sensitive } from '../index.js';

/** The destination that sends the messages. */
export const DESTINATION = 'customer-webhooks';
export const ENDPOINT_AGGREGATE = 'webhook-endpoint';
export const TEST_TYPE = 'webhook.test';
/** In the event log, the type of a message is this prefix and the type that the customer sees. */
export const MESSAGE_PREFIX = 'webhook:';

/** Who receives a webhook, and what it contains. */
export interface WebhookContent {
  /** The customer, as passed to `WebhookEndpoints.of()`. */
  readonly tenant: string | number;
  /** Sent as JSON, in the member `data` of the body. */
  readonly data: unknown;
}

/** An event type that customers can receive. */
export interface Webhook<Event extends object = object> {
  readonly type: string;
  readonly event: EventClass<Event>;
  /** Returns the recipient and the data, or undefined to send nothing. */
  map(event: Event): WebhookContent | undefined | Promise<WebhookContent | undefined>;
}

/**
 * Declares that an event is sent to customers.
 *
 * @param type the name that customers see and subscribe to, such as `invoice.paid`.
 * @param map decides what leaves the application. It returns undefined to send nothing.
 * @throws ConfigurationError for an invalid argument.
 */
export function webhook<Event extends object>(
  type: string,
  event: EventClass<Event>,
  map: Webhook<Event>['map'],
): Webhook<Event> {
  const isType = typeof type === 'string' && /^[\w.:/-]{1,200}$/.test(type);
  if (isType && typeof event === 'function' && typeof map === 'function') return { type, event, map };
  throw new ConfigurationError(
    "webhook() takes a type without spaces, an event class and a function: webhook('invoice.paid', InvoicePaid, (event) => ({ tenant, data })).",
  );
}

/** Emitted once, in the transaction that disables an endpoint because of its responses. `disable()` does not emit it. */
@OutboxEvent('webhook.endpoint-disabled', { aggregate: ENDPOINT_AGGREGATE })
export class WebhookEndpointDisabled {
  @AggregateId() endpointId: string;
  tenant: string;
  /** Masked for operators, because a URL can contain a token. */
  @Sensitive() url: string;
  /** `gone`: it responded 410. `failing`: it has only failed for `disableAfterMs`. */
  reason: 'gone' | 'failing';
}

/** An endpoint was enabled, moved to a new URL or deleted, so its unsent messages have to be sent or discarded. */
@OutboxEvent('webhook.endpoint-changed', { aggregate: ENDPOINT_AGGREGATE })
export class EndpointChanged {
  @AggregateId() endpointId: string;
  change: 'enabled' | 'moved' | 'deleted';
  /** Messages from before this time are not sent. */
  sinceMs?: number;
}
