import { isUtf8 } from 'node:buffer';
import type { Dead } from '../../core/transport/publish-outcome.js';
import { isDead, STRUCTURED_TYPE, toStructuredCloudEvent } from '../../formats/encoding/cloud-event-message.js';
import { invalidEncoding, type PreparedEvent } from '../../formats/encoding/custom-message.js';

const MAX_ATTRIBUTES = 10;
const FORBIDDEN_CHARACTER = /[^\t\n\r -\uFFFD]/;

export interface SqsContent {
  readonly body: string;
  readonly attributes: Readonly<Record<string, string>>;
}

export function toSqsContent(event: PreparedEvent, source: string): SqsContent | Dead {
  const { custom, envelope } = event;
  if (custom === undefined) {
    const json = toStructuredCloudEvent(event, source);
    if (isDead(json)) return json;
    // JSON.stringify() escapes every other character that SQS forbids.
    const body = json.replaceAll('\uFFFE', '\\ufffe').replaceAll('\uFFFF', '\\uffff');
    return { body, attributes: { 'content-type': STRUCTURED_TYPE } };
  }
  const body = custom.body.toString();
  if (body === '' || !isUtf8(custom.body) || FORBIDDEN_CHARACTER.test(body)) {
    return invalidEncoding('non-empty text without control characters for SQS; use base64 for binary data');
  }
  const attributes = { ...custom.headers, 'content-type': custom.contentType, ce_id: envelope.id };
  if (Object.keys(attributes).length > MAX_ATTRIBUTES)
    return invalidEncoding(`at most ${MAX_ATTRIBUTES - 2} headers for SQS`);
  return { body, attributes };
}

/** SQS counts the name, data type and value of each attribute. */
export function bytesOf({ body, attributes }: SqsContent): number {
  const texts = Object.entries(attributes).map(([name, value]) => `${name}String${value}`);
  return Buffer.byteLength(body) + Buffer.byteLength(texts.join(''));
}
