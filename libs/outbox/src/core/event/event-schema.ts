import { Logger } from '@nestjs/common';
import { getMetadataStorage } from 'class-validator';
import { ConfigurationError } from '../support/errors.js';
import { type FieldPath, maskText, sensitiveValues } from './sensitive.js';

/** The members of the Standard Schema interface that the library uses. zod, valibot and others implement it. */
export interface StandardSchema<Input = unknown, Output = unknown> {
  readonly '~standard': {
    /** Returns the output as `value`, or the `issues`. */
    readonly validate: (value: unknown) => SchemaResult | Promise<SchemaResult>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

interface SchemaResult {
  readonly value?: unknown;
  readonly issues?:
    | readonly {
        readonly message: string;
        readonly path?: readonly (PropertyKey | { key: PropertyKey })[] | undefined;
      }[]
    | undefined;
}

/** The input type of a schema, which an emit takes. */
export type SchemaInput<Schema> = Schema extends StandardSchema<infer Input> ? Input : never;

class SchemaEvent {}

/**
 * Returns a base class for an event whose JSON the schema describes. An emit takes and stores the schema's input, and a
 * handler receives its output.
 *
 * @throws ConfigurationError if the argument is not a Standard Schema.
 */
export function eventSchema<Schema extends StandardSchema<unknown, object>>(
  schema: Schema,
): { new (): NonNullable<Schema['~standard']['types']>['output']; readonly schema: Schema } {
  if (!isStandardSchema(schema)) {
    throw new ConfigurationError(
      'eventSchema() needs a Standard Schema, such as z.object({ … }) of zod 3.24 or later.',
    );
  }
  return class extends SchemaEvent {
    static readonly schema = schema;
  };
}

/** The static `schema` of an event class. It is not used if the class also has class-validator rules. */
export function findSchema(eventClass: new (...args: never[]) => object): StandardSchema | undefined {
  const schema: unknown = Reflect.get(eventClass, 'schema');
  if (!isStandardSchema(schema)) return undefined;
  if (getMetadataStorage().getTargetValidationMetadatas(eventClass, '', true, false).length === 0) return schema;
  const problem = `${eventClass.name} has both a schema and class-validator rules. Remove one of them.`;
  if (eventClass.prototype instanceof SchemaEvent) throw new ConfigurationError(problem);
  new Logger('Outbox').warn(`${problem} Only the rules are checked.`);
  return undefined;
}

/** Validates a payload. `problems` has a line for each issue, without the values at the `sensitive` paths. */
export async function applySchema(
  schema: StandardSchema,
  payload: unknown,
  sensitive: readonly FieldPath[],
): Promise<{ readonly output: object; readonly problems?: readonly string[] }> {
  const { value, issues } = await schema['~standard'].validate(payload);
  if (!issues) return { output: Object(value) };
  const values = sensitiveValues(payload, sensitive);
  const problems = issues.map(({ message, path = [] }) => {
    const keys = Array.from(path, (step) => (typeof step === 'object' ? step.key : step));
    const names = keys.filter((key) => typeof key !== 'number');
    // A message can quote a transformed value, which masking would not recognize.
    const mark = sensitive.find((marked) => marked.every((name, index) => name === names[index]));
    if (mark !== undefined) return `${mark.join('.')}: the sensitive value is missing or invalid`;
    return maskText(keys.length === 0 ? message : `${keys.map(String).join('.')}: ${message}`, values);
  });
  return { output: {}, problems };
}

function isStandardSchema(value: unknown): value is StandardSchema {
  return typeof Object(value)['~standard']?.validate === 'function';
}
