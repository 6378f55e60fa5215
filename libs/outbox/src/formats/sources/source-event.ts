import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { SourceEvent, SourceMessage } from '../../core/inbox/inbox-source.js';
import { NO_TYPE } from '../../core/inbox/unreadable-message.js';
import { InboxRefusedError } from '../../core/support/errors/inbox-errors.js';
import { MESSAGE_ID_HEADER } from '../amqp-message.js';
import { idInHeader } from '../single-id.js';

/** Checks and completes what a source has read. @throws InboxRefusedError (400) for an invalid id or version. */
export function toReceivedEvent(event: SourceEvent, message: SourceMessage): ReceivedEvent {
  const { id, type, payload, stableContent, aggregateType, aggregateId, sequence, createdAt } = event;
  const eventId = idText(id, message);
  const version = Number(event.version ?? 1);
  if (!Number.isSafeInteger(version) || version < 1) {
    throw new InboxRefusedError('the event version is not a positive integer.', 400);
  }
  return {
    id: eventId,
    source: event.source ?? message.origin,
    type: typeof type === 'string' && type.trim() !== '' ? type : NO_TYPE,
    payload,
    headers: event.headers ?? {},
    version,
    aggregateType,
    aggregateId: aggregateId?.toString(),
    sequence: sequence == null ? undefined : toSequence(sequence),
    createdAt: createdAt == null ? undefined : new Date(createdAt),
    ...(stableContent === undefined ? {} : { stableContent }),
  };
}

function idText(id: unknown, { bytes, headers }: SourceMessage): string {
  if (typeof id === 'string') return mayBeJoined(id, headers) ? idInHeader(id) : id;
  if (typeof id === 'bigint' || Number.isSafeInteger(id)) return String(id);
  // `json` leaves a larger integer a number if it keeps its digits. One that is not in the body has been rounded.
  if (typeof id === 'number' && Number.isInteger(id) && bytes?.includes(digitsOf(id))) return digitsOf(id);
  throw new InboxRefusedError('the event id is missing, or is neither a string nor an exact integer.', 400);
}

/** Whether the id comes from a header that a client could have repeated. A signature proves that it has not. */
function mayBeJoined(id: string, headers: SourceMessage['headers']): boolean {
  const isSigned = 'webhook-signature' in headers || 'svix-signature' in headers;
  const signedIds = isSigned ? [headers['webhook-id'], headers['svix-id']] : [];
  return Object.values(headers).includes(id) && ![...signedIds, headers[MESSAGE_ID_HEADER]].includes(id);
}

/** A source that reads `json` can return a number or a string despite the declared type. */
function toSequence(sequence: bigint | number | string): bigint {
  return BigInt(typeof sequence === 'number' && Number.isInteger(sequence) ? digitsOf(sequence) : sequence);
}

/** The digits that were sent. `BigInt(712345678901234600)` has others, and `String(1e21)` has an exponent. */
function digitsOf(integer: number): string {
  return integer.toLocaleString('en-US', { useGrouping: false });
}
