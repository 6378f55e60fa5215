import { parseHeaders } from '../core/event/cloud-event.js';
import { peekJson } from '../core/event/json.js';
import type { SourceEvent, SourceMessage } from '../core/inbox/inbox-source.js';
import type { EventEncoder } from './custom-message.js';

/** The header that has an event's metadata as JSON. Its members have the names of `SourceEvent`. */
const METADATA_HEADER = 'event';

/** Writes the body of `client.emit(type, payload)`, with the event's metadata in a header that Nest ignores. */
export function nestPacketEncoder(source: string): EventEncoder {
  return ({ envelope }) => {
    const { type, payload, version, aggregateType, aggregateId, isOrdered, createdAt, headers } = envelope;
    const sequence = envelope.sequence?.toString();
    const metadata = { source, version, aggregateType, aggregateId, isOrdered, sequence, createdAt, headers, type };
    return {
      body: JSON.stringify({ pattern: type, data: payload ?? null }),
      contentType: 'application/json',
      headers: { [METADATA_HEADER]: JSON.stringify(metadata) },
    };
  };
}

/** Empty if the message has no such header, or uses its name for something else. An `encode` function may omit `type`. */
export function packetMetadata(messageHeaders: SourceMessage['headers']): Partial<SourceEvent> {
  const text = messageHeaders[METADATA_HEADER];
  const metadata: Partial<SourceEvent> = Object(text && peekJson(text));
  const { type, source, version, aggregateType, aggregateId, isOrdered, sequence, createdAt } = metadata;
  const hasTexts = [aggregateType, aggregateId, createdAt].every((member) => typeof member === 'string');
  if (!hasTexts || typeof version !== 'number') return {};
  const headers = parseHeaders(JSON.stringify(metadata.headers));
  return { type, source, version, aggregateType, aggregateId, isOrdered, sequence, createdAt, headers };
}
