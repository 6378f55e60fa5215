import { types } from 'node:util';
import type { Dead } from '../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../core/transport/transport.js';

/** A message in the application's own wire format. */
export interface EncodedMessage {
  /** Sent unchanged; a string is sent as UTF-8. */
  readonly body: Uint8Array | string;
  /** The media type of the body, such as `application/json`. */
  readonly contentType: string;
  /** Up to 100 headers. Undefined values are omitted. */
  readonly headers?: Readonly<Record<string, string | undefined>>;
}

/** Replaces the CloudEvents format of a transport. Called for each attempt. */
export type EventEncoder = (event: OutgoingEvent) => EncodedMessage | Promise<EncodedMessage>;

export interface CustomMessage {
  readonly body: Buffer;
  readonly contentType: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** The result of the `encode` option, for clients that serialize values themselves. */
export interface CustomValue {
  readonly value: unknown;
}

export interface PreparedEvent<M = CustomMessage> extends OutgoingEvent {
  /** The checked result of the `encode` option. */
  readonly custom?: M;
}

const MAX_HEADERS = 100;
/** Printable ASCII without a space or colon, within AMQP's length limit. */
const HEADER_NAME = /^[!-9;-~]{1,255}$/;

export function toCustomMessage(result: unknown): CustomMessage | Dead {
  const { body, contentType, headers = {} }: Record<string, unknown> = Object(result);
  if (typeof body !== 'string' && !types.isUint8Array(body)) return invalidEncoding('a string or Uint8Array as "body"');
  if (typeof contentType !== 'string' || !/^[ -~]{1,255}$/.test(contentType)) {
    return invalidEncoding('1 to 255 ASCII characters as "contentType"');
  }
  if (typeof headers !== 'object' || headers === null || Symbol.iterator in headers) {
    return invalidEncoding('a plain object as "headers"');
  }
  const entries = Object.entries(headers).filter(([, value]) => value !== undefined);
  if (entries.length > MAX_HEADERS) return invalidEncoding(`at most ${MAX_HEADERS} headers`);
  for (const [name, value] of entries) {
    if (!HEADER_NAME.test(name))
      return invalidEncoding('header names of 1 to 255 ASCII characters, without spaces or colons');
    if (name.toLowerCase() === 'content-type')
      return invalidEncoding('the content type as "contentType", not as a header');
    if (typeof value !== 'string' || /[\r\n]/.test(value))
      return invalidEncoding(`a single-line string as header "${name}"`);
  }
  return { body: Buffer.from(body), contentType, headers: Object.fromEntries(entries) };
}

export function invalidEncoding(expected: string): Dead {
  return { kind: 'dead', error: `the "encode" function must return ${expected}.` };
}
