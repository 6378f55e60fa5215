import { AggregateId, createEvent, OutboxEvent, type OutboxService, Sensitive } from '../index.js';
import { MESSAGE_PREFIX } from './webhook-events.js';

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
