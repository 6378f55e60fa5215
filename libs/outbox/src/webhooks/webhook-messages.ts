import { refusingExcluded } from '../core/event/excluded-properties.js';
import { INHERITS_AGGREGATE } from '../core/event/handlers.js';
import {
  AggregateId,
  createEvent,
  type EventHeaders,
  OutboxEvent,
  type OutboxService,
  type PerEventOptions,
  type ReceivedEvent,
  Sensitive,
} from '../index.js';
import { MESSAGE_PREFIX } from './webhook-events.js';

/** An insert ends at either limit, which bounds its memory and the time for which it blocks the event loop. */
const INSERT_LIMITS = { messages: 1000, characters: 4_000_000 };

/** One request to one endpoint. The body is stored as text, so that every attempt sends the same bytes. */
export class WebhookMessage {
  static readonly [INHERITS_AGGREGATE] = true;
  @AggregateId() aggregateId: string;
  endpointId: string;
  /** Masked as a whole, because `map` can put a sensitive value anywhere. */
  @Sensitive() body: string;
}

export interface MessageSource {
  readonly type: string;
  readonly timestamp: Date;
  readonly data: unknown;
  readonly aggregateType: string;
  readonly aggregateId: string;
}

/** A webhook of a batch, with its recipients. */
export interface AddressedWebhook {
  readonly source: MessageSource;
  readonly body: string;
  readonly cause: ReceivedEvent;
  readonly endpointIds: readonly string[];
}

/** @throws UnserializablePayloadError if `data` has a property with `@Exclude()`. */
export function bodyOf({ type, timestamp, data }: MessageSource): string {
  return JSON.stringify({ type, timestamp, data }, refusingExcluded);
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
    const { message, headers } = this.messageFor(endpointId, source, bodyOf(source));
    const [id] = await this.outbox.emit(message, { headers });
    return String(id);
  }

  /** Stores the messages of a batch in as few inserts as their size allows. */
  async emitAll(webhooks: readonly AddressedWebhook[]): Promise<void> {
    const messages: WebhookMessage[] = [];
    const each: PerEventOptions[] = [];
    let characters = 0;
    for (const { source, body, cause, endpointIds } of webhooks) {
      for (const endpointId of endpointIds) {
        const { message, headers } = this.messageFor(endpointId, source, body);
        messages.push(message);
        each.push({ headers, cause });
        characters += body.length;
        if (messages.length < INSERT_LIMITS.messages && characters < INSERT_LIMITS.characters) continue;
        await this.outbox.emit(messages.splice(0), { each: each.splice(0) });
        characters = 0;
      }
    }
    await this.outbox.emit(messages, { each });
  }

  private messageFor(
    endpointId: string,
    source: MessageSource,
    body: string,
  ): { message: WebhookMessage; headers: EventHeaders } {
    const message = createEvent(this.classFor(source), { aggregateId: source.aggregateId, endpointId, body });
    return { message, headers: { 'correlation-id': endpointId } };
  }

  /** An event's class determines its type and its aggregate type. */
  private classFor({ type, aggregateType }: MessageSource): typeof WebhookMessage {
    const key = `${type} ${aggregateType}`;
    const known = this.classes.get(key);
    if (known !== undefined) return known;

    @OutboxEvent(MESSAGE_PREFIX + type, { aggregate: aggregateType, ordered: false })
    class Message extends WebhookMessage {}
    this.classes.set(key, Message);
    return Message;
  }
}
