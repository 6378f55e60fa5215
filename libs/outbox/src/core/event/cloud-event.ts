import { type CloudEvent, requireCloudEvent } from './cloud-event-rules.js';
import type { EventEnvelope, EventHeaders } from './envelope.js';
import { peekJson } from './exact-json.js';
import { isObject } from './json-object.js';
import type { ReceivedEvent } from './received-event.js';

/** Digits of a padded sequence: CloudEvents asks that `sequence` sorts as text, and 19 hold every bigint. */
const SEQUENCE_DIGITS = 19;

/** Headers with an attribute of their own, because CloudEvents names them (distributed tracing extension). */
const TRACE_HEADERS: readonly string[] = ['traceparent', 'tracestate'];

/**
 * The event as a CloudEvent 1.0. `subject` and the extension `partitionkey` are the aggregate's id; `aggregatetype`,
 * `dataversion` and `outboxheaders` (a JSON object as text) carry the rest.
 *
 * @param source URI reference of the producing application.
 * @throws InvalidCloudEventError
 */
export function envelopeToCloudEvent(envelope: EventEnvelope, source: string): CloudEvent {
  const headers = Object.entries(envelope.headers);
  const others = headers.filter((header) => !isTrace(header));
  return requireCloudEvent({
    id: envelope.id,
    time: envelope.createdAt.toISOString(),
    type: envelope.type,
    source,
    specversion: '1.0',
    datacontenttype: 'application/json',
    subject: envelope.aggregateId,
    data: envelope.payload,
    aggregatetype: envelope.aggregateType,
    partitionkey: envelope.aggregateId,
    dataversion: envelope.version,
    ...(envelope.sequence === undefined
      ? {}
      : { sequence: envelope.sequence.toString().padStart(SEQUENCE_DIGITS, '0') }),
    ...Object.fromEntries(headers.filter(isTrace)),
    ...(others.length === 0 ? {} : { outboxheaders: JSON.stringify(Object.fromEntries(others)) }),
  });
}

/** Reads a validated CloudEvent of any producer; what only ours sends is undefined for the others. */
export function cloudEventToReceivedEvent(event: CloudEvent): ReceivedEvent {
  const version = event.dataversion;
  return {
    id: event.id,
    source: event.source,
    type: event.type,
    payload: event.data,
    headers: readHeaders(event),
    version: typeof version === 'number' ? version : Number.parseInt(readText(event, 'dataversion') ?? '1', 10) || 1,
    aggregateType: readText(event, 'aggregatetype'),
    aggregateId: readText(event, 'partitionkey') ?? event.subject,
    sequence: parseSequence(readText(event, 'sequence')),
    createdAt: event.time ? new Date(event.time) : undefined,
  };
}

/** An attribute must not be empty. */
function isTrace([name, value]: readonly [string, string]): boolean {
  return value !== '' && TRACE_HEADERS.includes(name);
}

/** By entries, because an assignment to "__proto__" would set the prototype instead of a header. */
function readHeaders(event: CloudEvent): EventHeaders {
  const others = Object.entries(parseHeaders(readText(event, 'outboxheaders')));
  const traces = TRACE_HEADERS.flatMap((name) => {
    const value = readText(event, name);
    return value === undefined ? [] : [[name, value] as const];
  });
  return Object.fromEntries([...others, ...traces]);
}

/** Headers are an extra: a foreign producer's `outboxheaders` that is no JSON object counts as none. */
export function parseHeaders(text: string | undefined): EventHeaders {
  const parsed = text === undefined ? undefined : peekJson(text);
  const entries = isObject(parsed) ? Object.entries(parsed) : [];
  return Object.fromEntries(entries.filter((header): header is [string, string] => typeof header[1] === 'string'));
}

export function parseSequence(text: string | undefined): bigint | undefined {
  return text !== undefined && /^\d+$/.test(text) ? BigInt(text) : undefined;
}

function readText(event: CloudEvent, attribute: string): string | undefined {
  const value = event[attribute];
  return typeof value === 'string' && value !== '' ? value : undefined;
}
