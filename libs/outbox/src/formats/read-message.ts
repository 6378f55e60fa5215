import { parseHeaders, parseSequence } from '../core/event/cloud-event.js';
import type { ReceivedEvent } from '../core/event/envelope.js';
import { memberAt, peekJson } from '../core/event/json.js';
import { splitMarks } from '../core/event/sensitive.js';
import { parseTimestamp } from '../core/event/validation/instantiate.js';
import { UNTYPED, withDeclaredType } from '../core/inbox/inbox-source.js';
import { InboxRefusedError } from '../core/support/errors.js';
import { JSON_TYPE } from './cloud-event-message.js';
import {
  declaredType,
  isEventBridgeEvent,
  isSnsNotification,
  type SnsNotification,
  snsAttributes,
} from './declared-type.js';
import {
  decodeBody,
  decodeHeaderValue,
  idInHeader,
  MESSAGE_ID_HEADER,
  mediaTypeOf,
  parseBody,
  prefixedAttributes,
  type RawMessage,
  requireSingleId,
  SECOND_ID_HEADER,
} from './message.js';
import { packetMetadata } from './nest-packet.js';
import { readCloudEvent, readStructuredEvent } from './read-cloud-event.js';
import { readVerified, toSourceMessage } from './read-with-source.js';
import { isNestPacket, nestClientSource } from './sources.js';

interface Binding {
  readonly prefix: string;
  readonly isEncoded: boolean;
}

/** How the bindings mark attributes: AMQP (two spellings), Kafka, and NATS, which writes values as HTTP does. */
const BINDINGS: readonly Binding[] = [
  { prefix: 'cloudEvents_', isEncoded: false },
  { prefix: 'cloudEvents:', isEncoded: false },
  { prefix: 'ce_', isEncoded: false },
  { prefix: 'ce-', isEncoded: true },
];

const STRUCTURED = 'application/cloudevents';

/**
 * Reads a message for a handler without a source: a CloudEvent in binary or structured mode, alone or inside a Nest packet
 * or an SNS or EventBridge envelope; a record of Debezium's Outbox Event Router; or a Nest packet with an AMQP `messageId`.
 *
 * @throws InboxRefusedError 400 when it is none of these, 422 for batches and binary data.
 */
export function readMessage(raw: RawMessage): ReceivedEvent {
  return withDeclaredType(
    () => readEvent(raw),
    () => findType(raw),
  );
}

/** The event, or undefined if the message needs a source or cannot be read. `readMessage` reports the cause. */
export function peekMessage(raw: RawMessage): ReceivedEvent | undefined {
  try {
    return readEvent(raw);
  } catch {
    return undefined;
  }
}

/** Like `peekMessage`, for a message whose body is invalid or too large to parse. The payload is empty. */
export function peekHeaders(raw: RawMessage): ReceivedEvent | undefined {
  const { type } = packetMetadata(raw.headers);
  return peekMessage({ ...raw, body: Buffer.from(JSON.stringify(type ? { pattern: type, data: {} } : {})) });
}

function readEvent(raw: RawMessage): ReceivedEvent {
  const mediaType = mediaTypeOf(raw.contentType);
  const attributes = attributesOf(raw);
  const isStructured = mediaType.startsWith(STRUCTURED);
  const body = decodeBody(raw.body);
  const { headers } = raw;
  if (isStructured || Object.keys(attributes).length > 0) {
    if (!isStructured) requireSingleId([...idsOf(raw), headers[SECOND_ID_HEADER]]);
    return readCloudEvent({
      mediaType: mediaType || JSON_TYPE,
      body,
      attributeLocation: '',
      attributes: () => attributes,
    });
  }
  const parsed = parseIfJson(body);
  const embedded = embeddedEvent(raw, parsed);
  if (embedded !== undefined) return readStructuredEvent(embedded);
  if (headers.id !== undefined) return routedEvent(raw, idInHeader(headers.id), parsed ?? parseBody(body));
  if (isSnsNotification(parsed)) return readEvent(messageIn(raw, parsed));
  if (isNestPacket(parsed) && MESSAGE_ID_HEADER in headers)
    return readVerified(nestClientSource(), toSourceMessage(raw));
  if (parsed === undefined)
    throw new InboxRefusedError('the message is not an event: its body is not valid JSON.', 400);
  throw new InboxRefusedError(
    'the message is not an event: it has no CloudEvents headers, no CloudEvent body and no Debezium "id" header. For other formats, give the handler a "source".',
    400,
  );
}

/** Looks for the type where `readEvent` does, in the same order, and checks nothing else. */
function findType(raw: RawMessage): unknown {
  const { headers } = raw;
  const body = peekJson(raw.body.toString());
  if (mediaTypeOf(raw.contentType).startsWith(STRUCTURED)) return memberAt(body, 'type');
  const binding = bindingOf(raw);
  if (binding !== undefined) return attributeValue(binding, 'type', headers[`${binding.prefix}type`] ?? '');
  const embedded = embeddedEvent(raw, body);
  if (embedded !== undefined) return memberAt(embedded, 'type');
  if (headers.id !== undefined) return declaredType(headers, undefined);
  if (isSnsNotification(body)) return findType(messageIn(raw, body));
  return isNestPacket(body) && MESSAGE_ID_HEADER in headers ? body.pattern : undefined;
}

function messageIn({ source }: RawMessage, notification: SnsNotification): RawMessage {
  return { source, contentType: '', headers: snsAttributes(notification), body: Buffer.from(notification.Message) };
}

/** Whether RabbitmqTransport has sent a Nest packet from `encode`, whose pattern need not be the event's type. */
export function isEncodedPacket(raw: RawMessage): boolean {
  return isOutboxPacket(raw) && packetMetadata(raw.headers).type === undefined;
}

/** Whether RabbitmqTransport has sent a Nest packet. The id header that it adds makes it no CloudEvent. */
function isOutboxPacket({ headers, body }: RawMessage): boolean {
  const id = headers.cloudEvents_id;
  // With an "id" header, the whole packet would be read as the payload of a Debezium record.
  if (id === undefined || id !== headers[MESSAGE_ID_HEADER] || headers.id !== undefined) return false;
  const isAttribute = (name: string): boolean => BINDINGS.some(({ prefix }) => name.startsWith(prefix));
  return Object.keys(headers).filter(isAttribute).length === 1 && isNestPacket(peekJson(body.toString()));
}

function bindingOf(raw: RawMessage): Binding | undefined {
  if (isOutboxPacket(raw)) return undefined;
  const names = Object.keys(raw.headers);
  return BINDINGS.find(({ prefix }) => names.some((name) => name.startsWith(prefix)));
}

function attributesOf(raw: RawMessage): Record<string, string> {
  const binding = bindingOf(raw);
  if (binding === undefined) return {};
  const attributes = Object.entries(prefixedAttributes(Object.entries(raw.headers), binding.prefix));
  return Object.fromEntries(attributes.map(([name, value]) => [name, attributeValue(binding, name, value)]));
}

function idsOf({ headers }: RawMessage): (string | undefined)[] {
  return BINDINGS.map((binding) => {
    const id = headers[`${binding.prefix}id`];
    return id === undefined ? undefined : attributeValue(binding, 'id', id);
  });
}

function attributeValue({ prefix, isEncoded }: Binding, name: string, header: string): string {
  if (name === 'time' && AMQP_TIMESTAMP.test(header)) return amqpTime(header);
  const value = name === 'id' ? idInHeader(header) : header;
  return isEncoded ? decodeHeaderValue(`${prefix}${name}`, value) : value;
}

/** How a header of the AMQP type `timestamp` looks as text, also in a parked message. */
const AMQP_TIMESTAMP = /^\{"!":"timestamp","value":\d{1,14}\}$/;

/** AMQP 0-9-1 counts seconds, and AMQP 1.0 milliseconds. A value above this limit, the year 5138, is in milliseconds. */
const MAX_TIMESTAMP_SECONDS = 1e11;

function amqpTime(header: string): string {
  const value = Number(memberAt(peekJson(header), 'value'));
  return new Date(value > MAX_TIMESTAMP_SECONDS ? value : value * 1000).toISOString();
}

function embeddedEvent({ headers }: RawMessage, body: unknown): unknown {
  // With metadata in headers, from Debezium or RabbitmqTransport, a payload that looks like an envelope is still the payload.
  if ((headers.id !== undefined && 'eventHeaders' in headers) || packetMetadata(headers).type) return undefined;
  const candidates = [body, isNestPacket(body) && body.data, isEventBridgeEvent(body) && body.detail];
  return candidates.find((candidate) => memberAt(candidate, 'specversion') !== undefined);
}

/** Reads a Debezium record. All headers but `id` depend on the connector's settings; see docs/guides/debezium.md. */
function routedEvent({ headers, source }: RawMessage, id: string, payload: unknown): ReceivedEvent {
  requireSingleId([id, headers[SECOND_ID_HEADER]]);
  return {
    id,
    source,
    type: declaredType(headers, undefined) ?? UNTYPED,
    payload,
    // The dispatcher sends no marks. The copy also drops the origin and the dates, which hold only in the sender's outbox.
    headers: { ...splitMarks(parseHeaders(headers.eventHeaders)).headers },
    version: Number.parseInt(headers.eventVersion ?? '1', 10) || 1,
    aggregateType: headers.aggregateType,
    aggregateId: headers.aggregateId,
    sequence: parseSequence(headers.aggregateSequence),
    // This header marks the library's event log, which Debezium publishes in commit order.
    ...('eventHeaders' in headers && { isOrdered: true }),
    createdAt: parseTimestamp(headers.eventTime),
  };
}

function parseIfJson(text: string): unknown {
  try {
    return parseBody(text);
  } catch (error) {
    if (peekJson(text) === undefined) return undefined;
    throw error;
  }
}
