import { unescape as unescapeHeader } from 'node:querystring';
import { isObject, type JsonObject, memberAt, peekJson } from '../core/event/json.js';

/** The type headers of the CloudEvents bindings for AMQP and Kafka. */
const TYPE_HEADERS = ['cloudEvents_type', 'cloudEvents:type', 'ce_type'];

/**
 * The event type that a broker message declares: in a CloudEvents header, in a structured CloudEvent (also inside the
 * packet of a Nest client or an SNS or EventBridge envelope), or in a header of a Debezium record.
 * Undefined when it is missing or blank.
 */
export function declaredType(headers: Readonly<Record<string, string>>, body: unknown): string | undefined {
  const candidates = [
    ...TYPE_HEADERS.map((name) => headers[name]),
    unescapeHeader(headers['ce-type'] ?? ''), // percent-encoded in the bindings for NATS and HTTP
    structuredType(body),
    isObject(body) && 'pattern' in body ? structuredType(body.data) : undefined,
    ...(headers.id === undefined ? [] : [headers.eventType, headers.type]),
    isEventBridgeEvent(body) ? structuredType(body.detail) : undefined,
    isSnsNotification(body) ? declaredType(snsAttributes(body), peekJson(body.Message)) : undefined,
  ];
  return candidates.find((type): type is string => typeof type === 'string' && type.trim() !== '');
}

function structuredType(value: unknown): unknown {
  return isObject(value) && 'specversion' in value ? value.type : undefined;
}

/** The body of an SQS message from a subscription without raw message delivery. */
export interface SnsNotification extends JsonObject {
  readonly TopicArn: string;
  readonly Message: string;
}

export function isSnsNotification(body: unknown): body is SnsNotification {
  return (
    isObject(body) &&
    body.Type === 'Notification' &&
    typeof body.TopicArn === 'string' &&
    typeof body.Message === 'string'
  );
}

export function snsAttributes({ MessageAttributes: attributes }: SnsNotification): Record<string, string> {
  const entries = Object.entries(isObject(attributes) ? attributes : {}).map(([name, one]) => [
    name,
    memberAt(one, 'Value'),
  ]);
  return Object.fromEntries(entries.filter(([, value]) => typeof value === 'string'));
}

export function isEventBridgeEvent(body: unknown): body is JsonObject {
  return isObject(body) && typeof body['detail-type'] === 'string' && 'detail' in body;
}
