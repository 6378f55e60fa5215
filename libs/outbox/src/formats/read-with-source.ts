import type { ReceivedEvent } from '../core/event/envelope.js';
import { InexactJsonError, memberText, parseExactJson, peekJson } from '../core/event/json.js';
import {
  type InboxSource,
  NO_TYPE,
  type SourceEvent,
  type SourceMessage,
  withDeclaredType,
} from '../core/inbox/inbox-source.js';
import { InboxRefusedError, OutboxError } from '../core/support/errors.js';
import { decodeText, idInHeader, MESSAGE_ID_HEADER, parseSourceBody, type RawMessage } from './message.js';
import { isNestPacket, type Reader } from './sources.js';

/**
 * Verifies a message and reads it. Returns a promise only if the source's `verify` does.
 *
 * @throws InboxRefusedError 401 or 400.
 */
export function readWithSource(source: InboxSource, raw: RawMessage): ReceivedEvent | Promise<ReceivedEvent> {
  const message = toSourceMessage(raw);
  const proceed = (verification: unknown): ReceivedEvent => {
    if (verification !== true) throwUnverified();
    return withDeclaredType(
      () => readVerified(source, message),
      () => findType(source, toLenientMessage(message)),
    );
  };
  let verification: unknown;
  try {
    verification = source.verify === undefined || source.verify(message);
  } catch (error) {
    throwUnverified(error);
  }
  return typeof verification === 'object'
    ? Promise.resolve(verification).then(proceed, throwUnverified)
    : proceed(verification);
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

function findType(source: InboxSource, message: SourceMessage): unknown {
  const { typeOf }: Reader = source.read;
  return typeOf === undefined ? source.read(message).type : typeOf(message);
}

/** The cause stays out of the response, because a provider's error can describe the secret. */
function throwUnverified(cause?: unknown): never {
  if (cause instanceof OutboxError) throw cause;
  throw new InboxRefusedError(
    'the signature was not accepted: it is missing, expired or does not match the body.',
    401,
    { cause },
  );
}

/** The body is decoded and parsed only if the source reads it. */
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

/** A copy of the message for finding its type. Its `body` and `json` getters never throw, but may be inexact. */
function toLenientMessage(message: SourceMessage): SourceMessage {
  const { headers, bytes, origin } = message;
  const body = valueOr(
    () => message.body,
    () => bytes?.toString() ?? '',
  );
  const json = valueOr(
    () => message.json,
    () => peekJson(body) ?? unusableValue(),
  );
  return { headers, bytes, origin, body, json };
}

function valueOr<Value>(read: () => Value, fallback: () => Value): Value {
  try {
    return read();
  } catch {
    return fallback(); // The first attempt to read the message has reported the error.
  }
}

/** A value that throws on any use, so that a source cannot derive a wrong type from a body that is not JSON. */
function unusableValue(): unknown {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
}

const PACKET_ORIGIN = /^(?:NATS subject|Redis channel|TCP pattern) "/;

/**
 * On Nest's NATS, Redis and TCP servers, a source gets only a packet's data.
 * A parked message that is not exact JSON may hold the whole packet, so this returns the data of such a packet, and any
 * other text unchanged.
 */
function unwrapParkedPacket(text: string, origin: string): string {
  if (!PACKET_ORIGIN.test(origin) || !text.includes('"pattern"') || !isNestPacket(peekJson(text))) return text;
  try {
    parseExactJson(text);
    return text;
  } catch (error) {
    if (!(error instanceof InexactJsonError)) throw error;
    return memberText(text, 'data') ?? text;
  }
}

/** Checks and completes what a source has read. @throws InboxRefusedError (400) for an invalid id or version. */
function toReceivedEvent(event: SourceEvent, message: SourceMessage): ReceivedEvent {
  const { id, type, payload, stableContent, formerStableContent, aggregateType, aggregateId, sequence, createdAt } =
    event;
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
    ...(typeof event.isOrdered === 'boolean' && { isOrdered: event.isOrdered }),
    createdAt: createdAt == null ? undefined : new Date(createdAt),
    ...(stableContent === undefined ? {} : { stableContent }),
    ...(formerStableContent === undefined ? {} : { formerStableContent }),
  };
}

function idText(id: unknown, { bytes, headers }: SourceMessage): string {
  if (typeof id === 'string') return mayBeJoined(id, headers) ? idInHeader(id) : id;
  if (typeof id === 'bigint' || Number.isSafeInteger(id)) return String(id);
  // An unsafe integer is accepted only if its digits appear in the body. Otherwise it has been rounded.
  if (typeof id === 'number' && Number.isInteger(id) && bytes?.includes(digitsOf(id))) return digitsOf(id);
  throw new InboxRefusedError('the event id is missing, or is neither a string nor an exact integer.', 400);
}

/** Whether the id may be the joined values of a repeated header. A signed id is known to be a single value. */
function mayBeJoined(id: string, headers: SourceMessage['headers']): boolean {
  const isSigned = 'webhook-signature' in headers || 'svix-signature' in headers;
  const signedIds = isSigned ? [headers['webhook-id'], headers['svix-id']] : [];
  return Object.values(headers).includes(id) && ![...signedIds, headers[MESSAGE_ID_HEADER]].includes(id);
}

/** A source that reads `json` can return a number or a string despite the declared type. */
function toSequence(sequence: bigint | number | string): bigint {
  return BigInt(typeof sequence === 'number' && Number.isInteger(sequence) ? digitsOf(sequence) : sequence);
}

/** Formats an integer as it was sent. `BigInt(712345678901234600)` changes digits; `String(1e21)` has an exponent. */
function digitsOf(integer: number): string {
  return integer.toLocaleString('en-US', { useGrouping: false });
}
