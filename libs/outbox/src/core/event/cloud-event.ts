import { fullFormats } from 'ajv-formats/dist/formats.js';
import { InvalidEventError } from '../support/errors.js';
import { type EventEnvelope, type EventHeaders, keepsOrder, type ReceivedEvent, TRACE_HEADERS } from './envelope.js';
import { isObject, peekJson } from './json.js';

/** Digits of a padded sequence: CloudEvents asks that `sequence` sorts as text, and 19 hold every bigint. */
const SEQUENCE_DIGITS = 19;

/**
 * The event as a CloudEvent 1.0. `subject` and the extension `partitionkey` are the aggregate's id; `aggregatetype`,
 * `dataversion` and `outboxheaders` (a JSON object as text) carry the rest. `sequenced` says whether the event is ordered,
 * and is left out if the presence of `sequence` says the same.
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
    ...(keepsOrder(envelope) !== (envelope.sequence !== undefined) && { sequenced: keepsOrder(envelope) }),
    ...Object.fromEntries(headers.filter(isTrace)),
    ...(others.length === 0 ? {} : { outboxheaders: JSON.stringify(Object.fromEntries(others)) }),
  });
}

/** Reads a validated CloudEvent of any producer; fields that only this library sends may be undefined. */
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
    // In binary mode, every attribute is text.
    ...(event.sequenced != null && { isOrdered: event.sequenced === true || event.sequenced === 'true' }),
    createdAt: event.time ? new Date(event.time) : undefined,
  };
}

/** An empty trace header does not count, because a CloudEvents attribute must not be empty. */
function isTrace([name, value]: readonly [string, string]): boolean {
  return value !== '' && TRACE_HEADERS.includes(name);
}

/** Uses `fromEntries`, because an assignment to "__proto__" would set the prototype instead of a header. */
function readHeaders(event: CloudEvent): EventHeaders {
  const others = Object.entries(parseHeaders(readText(event, 'outboxheaders')));
  const traces = TRACE_HEADERS.flatMap((name) => {
    const value = readText(event, name);
    return value === undefined ? [] : [[name, value] as const];
  });
  return Object.fromEntries([...others, ...traces]);
}

/** Parses `outboxheaders`. Another producer may send a value that is not a JSON object, which is ignored. */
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

/** A CloudEvent 1.0 with JSON data. Other members are extensions. */
export interface CloudEvent {
  readonly id: string;
  readonly source: string;
  readonly type: string;
  readonly subject?: string;
  readonly time?: string;
  readonly data?: unknown;
  readonly [attribute: string]: unknown;
}

type Attributes = Readonly<Record<string, unknown>>;

/** The message names the first attribute that breaks a rule. */
export class InvalidCloudEventError extends InvalidEventError {}

// ajv-formats gives all formats one union type, so each is cast to its actual shape.
const FORMATS = {
  'uri-reference': (text: string): boolean => (fullFormats['uri-reference'] as RegExp).test(text),
  uri: fullFormats.uri as (text: string) => boolean,
  'date-time': (fullFormats['date-time'] as { validate: (text: string) => boolean }).validate,
};

interface TextAttribute {
  readonly name: string;
  readonly isRequired?: boolean;
  readonly format?: keyof typeof FORMATS;
}

const TEXT_ATTRIBUTES: readonly TextAttribute[] = [
  { name: 'id', isRequired: true },
  { name: 'source', isRequired: true, format: 'uri-reference' },
  { name: 'specversion', isRequired: true },
  { name: 'type', isRequired: true },
  { name: 'datacontenttype' },
  { name: 'dataschema', format: 'uri' },
  { name: 'subject' },
  { name: 'time', format: 'date-time' },
];

/** Members that are not extensions. The last two belong to CloudEvents 0.3. */
const RESERVED: ReadonlySet<string> = new Set([
  ...TEXT_ATTRIBUTES.map(({ name }) => name),
  'data',
  'data_base64',
  'datacontentencoding',
  'schemaurl',
]);

const EXTENSION_NAME = /^[a-z0-9]+$/;

/**
 * Validates like the CloudEvents SDK for JavaScript. The SDK is not used because it restricts Node's version.
 * @throws InvalidCloudEventError
 */
export function requireCloudEvent(attributes: Attributes): CloudEvent {
  const problem = findProblem(attributes);
  if (problem !== undefined) throw new InvalidCloudEventError(problem);
  return attributes as CloudEvent; // findProblem() has checked each member
}

export function isUriReference(value: unknown): boolean {
  return typeof value === 'string' && value !== '' && FORMATS['uri-reference'](value);
}

function findProblem(attributes: Attributes): string | undefined {
  if (attributes.schemaurl) return 'schemaurl is not an attribute of version 1.0';
  for (const name of Object.keys(attributes)) {
    if (RESERVED.has(name)) continue;
    if (!EXTENSION_NAME.test(name)) return `invalid extension name: ${name}`;
    if (!isExtensionValue(attributes[name])) return `invalid extension value: ${attributes[name]}`;
  }
  for (const attribute of TEXT_ATTRIBUTES) {
    const problem = findTextProblem(attribute, attributes[attribute.name]);
    if (problem !== undefined) return problem;
  }
  const { data } = attributes;
  return typeof data === 'number' && !Number.isFinite(data) ? 'data must be a finite number' : undefined;
}

function findTextProblem({ name, isRequired, format }: TextAttribute, value: unknown): string | undefined {
  // Some producers send an empty `time` if it is unknown.
  if (value === undefined || (name === 'time' && !value)) {
    return isRequired ? `must have required property '${name}'` : undefined;
  }
  if (typeof value !== 'string') return `${name} must be string`;
  if (value === '') return `${name} must NOT have fewer than 1 characters`;
  return format === undefined || FORMATS[format](value) ? undefined : `${name} must match format "${format}"`;
}

function isExtensionValue(value: unknown): boolean {
  return (
    typeof value === 'string' || typeof value === 'boolean' || typeof value === 'object' || Number.isInteger(value)
  );
}
