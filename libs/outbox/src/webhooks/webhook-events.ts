import {
  AggregateId,
  ConfigurationError,
  createEvent,
  type EventClass,
  OutboxEvent,
  type OutboxService,
  Sensitive,
} from '../index.js';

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

/** One request to one endpoint. The body is stored as text, so that every attempt sends the same bytes. */
export class WebhookMessage {
  @AggregateId() aggregateId: string;
  endpointId: string;
  /** Masked as a whole, because `map` can put a sensitive value anywhere. */
  @Sensitive() body: string;
}

interface MessageSource {
  readonly type: string;
  readonly timestamp: Date;
  readonly data: unknown;
  readonly aggregateType: string;
  readonly aggregateId: string;
}

/**
 * Emits messages. Each has the aggregate of its source event, so an erasure finds it even after retention has removed the
 * source. Its correlation id is its endpoint's id, by which an endpoint's messages are searched.
 */
export class WebhookMessages {
  private readonly classes = new Map<string, typeof WebhookMessage>();

  constructor(private readonly outbox: OutboxService) {}

  /** @returns the id of the message, which the customer receives as `webhook-id`. */
  async emit(endpointId: string, source: MessageSource): Promise<string> {
    const { type, timestamp, data, aggregateId } = source;
    const body = JSON.stringify({ type, timestamp, data });
    const message = createEvent(this.classFor(source), { aggregateId, endpointId, body });
    const [id] = await this.outbox.emit(message, { headers: { 'correlation-id': endpointId } });
    return String(id);
  }

  /** An event's class determines its type and its aggregate type. */
  private classFor({ type, aggregateType }: MessageSource): typeof WebhookMessage {
    const key = `${type} ${aggregateType}`;
    const known = this.classes.get(key);
    if (known !== undefined) return known;

    @OutboxEvent(MESSAGE_PREFIX + type, { aggregate: aggregateType })
    class Message extends WebhookMessage {}
    this.classes.set(key, Message);
    return Message;
  }
}
