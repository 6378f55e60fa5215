import { isUtf8 } from 'node:buffer';
import { isDeepStrictEqual } from 'node:util';
import {
  InexactJsonError,
  parseExactJson,
  parseLosslessJson,
  peekJson,
  quoteRoundedNumbers,
} from '../core/event/json.js';
import { InboxRefusedError } from '../core/support/errors.js';

/** A message as it was received, kept for inspection and redrive. */
export interface RawMessage {
  /** Its human-readable origin: the queue, or the topic, partition and offset. */
  readonly source: string;
  readonly contentType: string;
  /** The message headers, as strings. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

/** @throws InboxRefusedError (400) for invalid UTF-8, because different bodies would decode to the same text. */
export function decodeBody(bytes: Buffer): string {
  if (!isUtf8(bytes)) throw new InboxRefusedError('the body is not encoded in UTF-8.', 400);
  return bytes.toString('utf8');
}

/** @throws InboxRefusedError (400) if the text is not JSON, or parsing would change a value. */
export function parseBody(text: string): unknown {
  return parseOrReject(parseExactJson, text);
}

/**
 * Parses a body for an InboxSource. The sender cannot be changed, so a number that would round becomes a string.
 *
 * @throws InboxRefusedError (400) if the text is not JSON, or is nested too deeply.
 */
export function parseSourceBody(text: string): unknown {
  return parseOrReject(parseLosslessJson, text);
}

function parseOrReject(parse: (text: string) => unknown, text: string): unknown {
  try {
    return parse(text);
  } catch (error) {
    if (!(error instanceof InexactJsonError))
      throw new InboxRefusedError('the body is not valid JSON.', 400, { cause: error });
    throw new InboxRefusedError(`the body has no exact canonical JSON form: ${error.message}.`, 400);
  }
}

const CHARSET = /;\s*charset\s*=\s*"?([^\s";]+)/i;

/**
 * Decodes a body as UTF-8 if it is valid UTF-8, because senders often declare another charset by mistake. Otherwise a
 * byte order mark or the content type decides. Returns undefined instead of replacing characters.
 *
 * Parked messages are decoded again, and `processed_events` has digests of the result, so the same bytes must always
 * yield the same text. That includes the byte order mark of UTF-8, which stays.
 */
export function decodeText(bytes: Buffer, contentType: string): string | undefined {
  const charset = charsetOfByteOrderMark(bytes) ?? CHARSET.exec(contentType)?.[1] ?? 'utf-8';
  // ASCII characters in UTF-16 are also valid UTF-8, with a NUL beside each.
  const isUtf16 = /^utf-16/i.test(charset) && bytes.includes(0);
  if (!isUtf16 && isUtf8(bytes)) return bytes.toString('utf8');
  try {
    const decoder = new TextDecoder(charset, { fatal: true });
    // Without `stream`, some versions of Node decode windows-1252 as ISO 8859-1.
    return decoder.decode(bytes, { stream: true }) + decoder.decode();
  } catch {
    return undefined; // The charset is unknown, or the bytes are not valid in it.
  }
}

function charsetOfByteOrderMark([first, second]: Buffer): string | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : undefined;
}

/**
 * Repairs what Nest has parsed from a body, or from its member `data`: a number that was rounded becomes a string with its
 * text. Any other value is returned as it is.
 */
export function withExactNumbers(parsed: unknown, body: Buffer): unknown {
  const text = body.toString('utf8');
  const quoted = quoteRoundedNumbers(text);
  if (quoted === text) return parsed;
  const [rounded, exact] = [peekJson(text), peekJson(quoted)];
  if (isDeepStrictEqual(parsed, rounded)) return exact;
  return isDeepStrictEqual(parsed, Object(rounded).data) ? Object(exact).data : parsed;
}

/** The bytes of a body that a client or deserializer may already have parsed as JSON. */
export function bodyOf(value: unknown): Buffer {
  if (value instanceof Uint8Array) return Buffer.from(value);
  if (typeof value === 'string') return Buffer.from(value);
  return Buffer.from(value === undefined ? '' : JSON.stringify(value));
}

/** Headers as text. Brokers provide them as text or bytes, and Nest parses some into objects. */
export function headerTexts(headers: Readonly<Record<string, unknown>> | undefined): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers ?? {}).flatMap(([name, value]) => toText(name, withoutCopies(value))),
  );
}

/** Some clients give a repeated header as a list. Collapses a list of equal values; leaves anything else alone. */
export function withoutCopies(header: unknown): unknown {
  if (!Array.isArray(header) || header.length < 2) return header;
  const [first] = header;
  const isText = typeof first === 'string' || first instanceof Uint8Array;
  return isText && header.every((value) => isDeepStrictEqual(value, first)) ? first : header;
}

function toText(name: string, value: unknown): [string, string][] {
  if (value === undefined || value === null) return [];
  if (typeof value === 'string') return [[name, value]];
  if (value instanceof Uint8Array) return [[name, Buffer.from(value).toString()]];
  return [[name, typeof value === 'object' ? JSON.stringify(value) : String(value)]];
}

export const FORM = 'application/x-www-form-urlencoded';

/** A content type without its parameters, in lower case; empty when there is none. */
export function mediaTypeOf(contentType: string | undefined): string {
  return (contentType ?? '').split(';')[0]?.trim().toLowerCase() ?? '';
}

export function isJson(mediaType: string): boolean {
  return mediaType === 'application/json' || mediaType === 'text/json' || mediaType.endsWith('+json');
}

/** The headers that begin with the prefix, with the prefix removed from their names. */
export function prefixedAttributes(
  headers: Iterable<readonly [name: string, value: string]>,
  prefix: string,
): Record<string, string> {
  const attributes = [...headers].flatMap(([name, value]) =>
    name.startsWith(prefix) ? [[name.slice(prefix.length), value] as const] : [],
  );
  return Object.fromEntries(attributes);
}

/**
 * The value of an attribute as the CloudEvents HTTP and NATS bindings write it into a header: quoted text is unquoted,
 * then percent-encoding is undone once.
 *
 * @throws InboxRefusedError (400) when it is not encoded properly.
 */
export function decodeHeaderValue(name: string, value: string): string {
  const plain = /^".*"$/.test(value) ? value.slice(1, -1).replaceAll(/\\(.)/g, '$1') : value;
  try {
    return decodeURIComponent(plain);
  } catch (error) {
    throw new InboxRefusedError(`the header ${name} is not percent-encoded UTF-8.`, 400, { cause: error });
  }
}

/**
 * A value as the CloudEvents HTTP and NATS bindings write it into a header: space, `"`, `%` and everything outside
 * U+0021 to U+007E as percent-encoded UTF-8.
 */
export function percentEncode(value: string): string {
  return value.replaceAll(/[^!#$&-~]+/gu, (text) => encodeURIComponent(text));
}

/** Added to a Kafka record whose id header is repeated with another value, so that it is still rejected after parking. */
export const SECOND_ID_HEADER = 'kafka-second-id';

/** @throws InboxRefusedError (400) if the headers that carry the event id disagree. */
export function requireSingleId(ids: readonly (string | undefined)[]): void {
  const first = ids.find((id) => id !== undefined);
  if (ids.every((id) => id === undefined || id === first)) return;
  throw new InboxRefusedError(
    'the event id is ambiguous: the message has several id headers with different values.',
    400,
  );
}

/** Clients and proxies join the values of a repeated header with a comma and a space. The bound limits backtracking. */
const JOINED_COPIES = /^(.{1,1000}?)(?:, \1)+$/;

/** Undoes the joining of a repeated id header: `Z, Z` becomes `Z`. Other values stay unchanged, even with commas. */
export function idInHeader(value: string): string {
  return JOINED_COPIES.exec(value)?.[1] ?? value;
}

/** The members of an amqplib message that the inbox uses. */
export interface AmqpMessage {
  readonly content: Buffer;
  readonly fields: {
    readonly exchange?: string;
    readonly routingKey?: string;
    readonly redelivered?: boolean;
    readonly consumerTag?: string;
  };
  readonly properties: {
    readonly contentType?: string;
    readonly messageId?: string;
    readonly replyTo?: string;
    readonly headers?: Readonly<Record<string, unknown>>;
  };
}

/** Carries the `messageId` property, so that a parked message keeps it. */
export const MESSAGE_ID_HEADER = 'amqp-message-id';

/** Half of the default delivery limit of a RabbitMQ 4 quorum queue. The other half is left for restarts. */
const MAX_REQUEUES = 10;
const MAX_HELD_DELIVERIES = 15;

export function isNearDeliveryLimit({ properties }: AmqpMessage): boolean {
  return Number(properties.headers?.['x-delivery-count']) >= MAX_REQUEUES;
}

/** False if the message must be parked before redeliveries after `consumer_timeout` reach the delivery limit. */
export function canBeHeld({ headers }: RawMessage): boolean {
  return !(Number(headers['x-delivery-count']) >= MAX_HELD_DELIVERIES);
}

export function toRawMessage({ content, fields, properties }: AmqpMessage): RawMessage {
  return {
    source: `RabbitMQ exchange "${fields.exchange ?? ''}", routing key "${fields.routingKey ?? ''}"`,
    contentType: properties.contentType ?? '',
    headers: headerTexts({ ...properties.headers, [MESSAGE_ID_HEADER]: properties.messageId }),
    body: content,
  };
}

/** Reverses `toRawMessage`, as far as it has kept the message. Undefined for a message from another broker. */
export function toAmqpMessage({ source, contentType, headers: all, body }: RawMessage): AmqpMessage | undefined {
  const [, exchange, routingKey] = /^RabbitMQ exchange "(.*?)", routing key "(.*)"$/s.exec(source) ?? [];
  if (routingKey === undefined) return undefined;
  const { [MESSAGE_ID_HEADER]: messageId, ...headers } = all;
  return {
    content: body,
    fields: { exchange, routingKey, redelivered: true },
    properties: { contentType, messageId, headers },
  };
}
