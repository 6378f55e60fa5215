import { envelopeToCloudEvent } from '../core/event/cloud-event.js';
import { describeError } from '../core/support/log-text.js';
import type { Dead } from '../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../core/transport/transport.js';
import type { CustomMessage, PreparedEvent } from './custom-message.js';

export const JSON_TYPE = 'application/json';
/** Spelled as the CloudEvents bindings spell it. */
export const STRUCTURED_TYPE = 'application/cloudevents+json; charset=UTF-8';

/** A CloudEvent in binary mode: the payload is the body, and the attributes travel as headers. */
export interface CloudEventMessage extends CustomMessage {
  /** Every attribute except `datacontenttype`, as text. With the `encode` option, `id` is the only attribute. */
  readonly attributes: Readonly<Record<string, string>>;
}

/** Encodes the event in binary mode. An invalid CloudEvent becomes a dead letter, because a retry cannot fix it. */
export function toCloudEventMessage({ envelope, custom }: PreparedEvent, source: string): CloudEventMessage | Dead {
  if (custom !== undefined) return { ...custom, attributes: { id: envelope.id } };
  return encodeOrDeadLetter(() => {
    const { data, datacontenttype: _, ...attributes } = envelopeToCloudEvent(envelope, source);
    return {
      attributes: Object.fromEntries(
        Object.entries(attributes).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
      ),
      body: Buffer.from(JSON.stringify(data ?? null)),
      contentType: JSON_TYPE,
      headers: {},
    };
  });
}

/** The custom headers and the prefixed attributes, which take precedence. */
export function prefixedHeaders({ headers, attributes }: CloudEventMessage, prefix: string): Record<string, string> {
  const all = { ...headers };
  for (const [name, value] of Object.entries(attributes)) all[`${prefix}${name}`] = value;
  return all;
}

/** The event in structured mode: the whole event is the body. */
export function toStructuredCloudEvent({ envelope }: OutgoingEvent, source: string): string | Dead {
  return encodeOrDeadLetter(() => JSON.stringify(envelopeToCloudEvent(envelope, source)));
}

/** The event as a JSON value, for clients that serialize it themselves. */
export function toCloudEventJson({ envelope }: OutgoingEvent, source: string): object | Dead {
  return encodeOrDeadLetter(() => envelopeToCloudEvent(envelope, source));
}

export function isDead(value: unknown): value is Dead {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'dead';
}

function encodeOrDeadLetter<T>(write: () => T): T | Dead {
  try {
    return write();
  } catch (error) {
    return { kind: 'dead', error: `the event cannot be written as a CloudEvent: ${describeError(error)}` };
  }
}
