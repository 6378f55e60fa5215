import { fullFormats } from 'ajv-formats/dist/formats.js';
import { InvalidEventError } from '../support/errors/event-errors.js';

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

// The package gives all formats one union type. These are the members that the three formats have.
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

/** Members that are no extensions. The last two belong to CloudEvents 0.3. */
const RESERVED: ReadonlySet<string> = new Set([
  ...TEXT_ATTRIBUTES.map(({ name }) => name),
  'data',
  'data_base64',
  'datacontentencoding',
  'schemaurl',
]);

const EXTENSION_NAME = /^[a-z0-9]+$/;

/**
 * Accepts the same events as the CloudEvents SDK for JavaScript, which limits the versions of Node that it installs on.
 *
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
  // Producers send an empty time for an unknown one.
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
