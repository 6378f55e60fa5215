import { InboxRefusedError, OutboxError } from '../../errors/index.js';
import type { ReceivedEvent } from '../../event/index.js';
import type { RawMessage } from '../../store/inbox/index.js';
import { decodeText } from '../formats/decode-text.js';
import { parseSourceBody } from '../formats/json-body.js';
import type { InboxSource, SourceEvent, SourceMessage } from './inbox-source.js';
import { unwrapParkedPacket } from './parked-packet.js';

/** The type of an event in which its source found none. */
export const NO_TYPE = '(untyped)';

/**
 * Verifies a message and reads it. Returns a promise only if the source's `verify` does.
 *
 * @throws InboxRefusedError 401 or 400.
 */
export function readWithSource(source: InboxSource, raw: RawMessage): ReceivedEvent | Promise<ReceivedEvent> {
  const message = toSourceMessage(raw);
  const proceed = (verdict: unknown): ReceivedEvent =>
    verdict === true ? readVerified(source, message) : unverified();
  let verdict: unknown;
  try {
    verdict = source.verify === undefined || source.verify(message);
  } catch (error) {
    unverified(error);
  }
  return typeof verdict === 'object' ? Promise.resolve(verdict).then(proceed, unverified) : proceed(verdict);
}

export function toSourceMessage(raw: RawMessage): SourceMessage {
  let text: string | undefined;
  let json: unknown;
  const body = (): string => {
    text ??= decodeText(raw.body, raw.contentType);
    if (text !== undefined) return text;
    throw new InboxRefusedError(
      'the body is not encoded in UTF-8 or in the charset of its content type. A source can read "bytes" instead.',
      400,
    );
  };
  return {
    headers: Object.fromEntries(Object.entries(raw.headers).map(([name, value]) => [name.toLowerCase(), value])),
    bytes: raw.body,
    origin: raw.source,
    get body(): string {
      return body();
    },
    get json(): unknown {
      json ??= parseSourceBody(unwrapParkedPacket(body(), raw.source));
      return json;
    },
  };
}

export function readVerified(source: InboxSource, message: SourceMessage): ReceivedEvent {
  try {
    return toReceivedEvent(source.read(message), message);
  } catch (error) {
    if (error instanceof OutboxError) throw error;
    throw new InboxRefusedError("the message does not have the format that the handler's source expects.", 400, {
      cause: error,
    });
  }
}

/** The cause stays out of the response, because a provider's error can describe the secret. */
function unverified(cause?: unknown): never {
  if (cause instanceof OutboxError) throw cause;
  throw new InboxRefusedError(
    'the signature was not accepted: it is missing, expired or does not match the body.',
    401,
    { cause },
  );
}

function toReceivedEvent(event: SourceEvent, message: SourceMessage): ReceivedEvent {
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

function idText(id: unknown, { bytes }: SourceMessage): string {
  if (typeof id === 'string' || typeof id === 'bigint' || Number.isSafeInteger(id)) return String(id);
  // `json` leaves a larger integer a number if it keeps its digits. One that is not in the body has been rounded.
  if (typeof id === 'number' && Number.isInteger(id) && bytes?.includes(digitsOf(id))) return digitsOf(id);
  throw new InboxRefusedError('the event id is missing, or is neither a string nor an exact integer.', 400);
}

/** A source that reads `json` can return a number or a string despite the declared type. */
function toSequence(sequence: bigint | number | string): bigint {
  return BigInt(typeof sequence === 'number' && Number.isInteger(sequence) ? digitsOf(sequence) : sequence);
}

/** The digits that were sent. `BigInt(712345678901234600)` has others, and `String(1e21)` has an exponent. */
function digitsOf(integer: number): string {
  return integer.toLocaleString('en-US', { useGrouping: false });
}
