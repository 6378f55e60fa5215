import { createHash } from 'node:crypto';
import { storableText } from '../../../core/support/errors/describe-error.js';
import type { RawMessage } from '../../../formats/raw-message.js';

/** The length of the `message_id` and `event_type` columns. */
const MAX_CHARACTERS = 255;

/** Headers that RabbitMQ changes between deliveries of one message. */
const DELIVERY_HEADER = /^x-(delivery-count|acquired-count|death|(first|last)-death-.*)$/;

/** The text, if the columns for an id and a type can hold it unchanged. */
export function storableName(text: string | undefined): string | undefined {
  return text && text.length <= MAX_CHARACTERS && storableText(text) === text ? text : undefined;
}

/** An id derived from the content and its source, so that a redelivery is parked once and different messages stay apart. */
export function contentId({ body, headers, source }: RawMessage): string {
  const hash = createHash('sha256').update(body).update(source);
  for (const name of Object.keys(headers).sort()) {
    if (!DELIVERY_HEADER.test(name)) hash.update(JSON.stringify([name, headers[name]]));
  }
  return `sha256:${hash.digest('hex')}`;
}

/** The message with NUL and lone surrogates, which PostgreSQL rejects, replaced in its texts. The body is unchanged. */
export function storableMessage({ source, contentType, headers, body }: RawMessage): RawMessage {
  const clean = (text: string): string => text.toWellFormed().replaceAll('\u0000', '\uFFFD');
  const entries = Object.entries(headers).map(([name, value]) => [clean(name), clean(value)]);
  return { source: clean(source), contentType: clean(contentType), headers: Object.fromEntries(entries), body };
}
