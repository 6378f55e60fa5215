import { isDeepStrictEqual } from 'node:util';
import { InboxRefusedError } from '../core/support/errors.js';

/** Headers as text. Brokers provide them as text or bytes, and Nest parses some into objects. */
export function headerTexts(headers: Readonly<Record<string, unknown>> | undefined): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers ?? {}).flatMap(([name, value]) => toText(name, withoutCopies(value))),
  );
}

/** Some clients give a repeated header as a list. Returns its value if all are the same, and anything else unchanged. */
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

/** The id in the value of a header: `Z` for `Z, Z`. Any other value is an id as it is, also with commas. */
export function idInHeader(value: string): string {
  return JOINED_COPIES.exec(value)?.[1] ?? value;
}
