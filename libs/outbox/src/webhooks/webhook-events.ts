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
  if (isWebhookType(type) && typeof event === 'function' && typeof map === 'function') return { type, event, map };
  throw new ConfigurationError(
    "webhook() takes a type without spaces, an event class and a function: webhook('invoice.paid', InvoicePaid, (event) => ({ tenant, data })).",
  );
}

export function isWebhookType(type: unknown): boolean {
  return typeof type === 'string' && /^[\w.:/-]{1,200}$/.test(type);
}

/** Whether `sendTest()` queued this message. */
export function isTestMessage({ type, aggregateType }: Record<'type' | 'aggregateType', string>): boolean {
  return type === MESSAGE_PREFIX + TEST_TYPE && aggregateType === ENDPOINT_AGGREGATE;
}

/** Emitted once for an incident, when an endpoint has only failed for an hour, or for a tenth of `disableAfterMs` if that is less. */
@OutboxEvent('webhook.endpoint-failing', { aggregate: ENDPOINT_AGGREGATE, ordered: false })
export class WebhookEndpointFailing {
  @AggregateId() endpointId: string;
  tenant: string;
  /** Masked for operators, because a URL can contain a token. */
  @Sensitive() url: string;
  /** The time of the first failure, in ISO 8601. */
  failingSince: string;
}

/** Emitted once, when an endpoint accepts a message after WebhookEndpointFailing. */
@OutboxEvent('webhook.endpoint-recovered', { aggregate: ENDPOINT_AGGREGATE, ordered: false })
export class WebhookEndpointRecovered {
  @AggregateId() endpointId: string;
  tenant: string;
  /** Masked for operators, because a URL can contain a token. */
  @Sensitive() url: string;
}

/** Emitted once, in the transaction that disables an endpoint because of its responses. `disable()` does not emit it. */
@OutboxEvent('webhook.endpoint-disabled', { aggregate: ENDPOINT_AGGREGATE, ordered: false })
export class WebhookEndpointDisabled {
  @AggregateId() endpointId: string;
  tenant: string;
  /** Masked for operators, because a URL can contain a token. */
  @Sensitive() url: string;
  /** `gone`: it responded 410. `failing`: it has only failed for `disableAfterMs`. */
  reason: 'gone' | 'failing';
}

/** An endpoint was enabled, got a new URL or new headers (`moved`), or was deleted, so its unsent messages have to be sent or discarded. */
@OutboxEvent('webhook.endpoint-changed', { aggregate: ENDPOINT_AGGREGATE, ordered: false })
export class EndpointChanged {
  @AggregateId() endpointId: string;
  change: 'enabled' | 'moved' | 'deleted';
  /** Messages from before this time are not sent. */
  sinceMs?: number;
  discardSkipped?: boolean;
  perSecond?: number;
}
