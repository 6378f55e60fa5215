import { unescape as unescapeHeader } from 'node:querystring';

/** The type headers of the CloudEvents bindings for AMQP and Kafka. */
const TYPE_HEADERS = ['cloudEvents_type', 'cloudEvents:type', 'ce_type'];

/**
 * The event type that a broker message declares: in a CloudEvents header, in a structured CloudEvent (also inside the
 * packet of a Nest client), or in a header of a Debezium record. Undefined when it is missing or blank.
 */
export function declaredType(headers: Readonly<Record<string, string>>, body: unknown): string | undefined {
  const candidates = [
    ...TYPE_HEADERS.map((name) => headers[name]),
    unescapeHeader(headers['ce-type'] ?? ''), // percent-encoded in the bindings for NATS and HTTP
    structuredType(body),
    isRecord(body) && 'pattern' in body ? structuredType(body.data) : undefined,
    ...(headers.id === undefined ? [] : [headers.eventType, headers.type]),
  ];
  return candidates.find((type): type is string => typeof type === 'string' && type.trim() !== '');
}

function structuredType(value: unknown): unknown {
  return isRecord(value) && 'specversion' in value ? value.type : undefined;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
