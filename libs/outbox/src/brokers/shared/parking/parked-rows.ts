import type { SqlRow } from '../../../core/database/sql.js';
import type { RawMessage } from '../../../formats/message.js';
import type { Arrival } from './arrival.js';

/** Identifies a failed message. Each consumer has at most one row for a message id. */
export interface FailedMessageKey {
  /** At most 100 characters. */
  readonly consumer: string;
  /** The event's id, or a digest of the message if it has none. At most 255 characters. */
  readonly messageId: string;
}

export interface MessageFailure extends FailedMessageKey {
  readonly eventType: string | undefined;
  /** Contains only characters that a text column can store. */
  readonly error: string;
  /** @internal */
  readonly aggregateDigest?: string | undefined;
  /** @internal Whether later events of the aggregate must wait if the message is parked. */
  readonly holds?: boolean;
  /** @internal */
  readonly arrival?: Arrival | undefined;
}

/** A message that is kept until an operator redrives or discards it. */
export interface ParkedMessage extends MessageFailure, RawMessage {
  readonly id: string;
  readonly attempts: number;
  readonly parkedAt: Date;
  /** Set if the message holds its aggregate: how many messages wait behind it. */
  readonly followers?: number;
  /** Set if the message waits: the `id` of the message that holds its aggregate. */
  readonly heldBy?: string;
}

export type ParkedKey = Pick<ParkedMessage, 'id' | 'consumer' | 'messageId' | 'parkedAt'>;

export function toParkedKey(row: SqlRow): ParkedKey {
  return {
    id: String(row.id),
    consumer: String(row.consumer_name),
    messageId: String(row.message_id),
    parkedAt: new Date(row.parked_at as string | Date), // text on SQLite
  };
}

export function toParkedMessage(row: SqlRow): ParkedMessage {
  return {
    ...toParkedKey(row),
    eventType: row.event_type == null ? undefined : String(row.event_type),
    attempts: Number(row.attempts),
    error: String(row.last_error),
    ...(row.followers != null && { followers: Number(row.followers) }),
    ...(row.holder != null && row.followers == null && { heldBy: String(row.holder) }),
    ...toRawMessage(row),
  };
}

export function toRawMessage(row: SqlRow): RawMessage {
  const headers: unknown = typeof row.headers === 'string' ? JSON.parse(row.headers) : row.headers;
  return {
    source: String(row.source),
    contentType: String(row.content_type ?? ''),
    headers: headers as Record<string, string>, // as park() wrote them
    body: Buffer.from(row.body as Uint8Array),
  };
}
