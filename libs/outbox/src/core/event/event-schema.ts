import { ConfigurationError } from '../support/errors.js';
import { validationRulesOf } from './validation-rules.js';

/** The members of the Standard Schema interface that the library uses. zod, valibot and others implement it. */
export interface StandardSchema<Input = unknown, Output = unknown> {
  readonly '~standard': {
    /** Returns the output as `value`, or the `issues`. */
    readonly validate: (value: unknown) => SchemaResult | Promise<SchemaResult>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

export interface SchemaResult {
  readonly value?: unknown;
  readonly issues?: readonly SchemaIssue[] | undefined;
}

export interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { key: PropertyKey })[] | undefined;
}

/** The input type of a schema, which an emit takes. */
export type SchemaInput<Schema> = Schema extends StandardSchema<infer Input> ? Input : never;

type SchemaOutput<Schema extends StandardSchema> = NonNullable<Schema['~standard']['types']>['output'];

// These types are not exported: a user's declarations must inline them, because the package's entry does not name them.
type AnyKey<Union> = Union extends unknown ? keyof Union : never;
type AnyValue<Union, Key> = Union extends unknown ? Union[Key & keyof Union] : never;

/** A union as one object type, in which a key is optional unless every member has it. */
type Merged<Union> = Pick<Union, keyof Union> & { [Key in Exclude<AnyKey<Union>, keyof Union>]?: AnyValue<Union, Key> };

/** Merges a union, and leaves any other type as it is. */
type Extendable<Member, Whole = Member> = Member extends unknown
  ? [Whole] extends [Member]
    ? Whole
    : Merged<Whole>
  : never;

class SchemaEvent {}

/**
 * Returns a base class for an event whose JSON the schema describes. An emit takes and stores the schema's input, and a
 * handler receives its output.
 *
 * @throws ConfigurationError if the argument is not a Standard Schema.
 */
export function eventSchema<Schema extends StandardSchema<unknown, object>>(
  schema: Schema,
): {
  // A class cannot extend a union. `extends` takes the signature without a type parameter, while `new` takes the first and
  // `InstanceType` the last, so those two keep the union.
  new <_ForNew>(): SchemaOutput<Schema>;
  new (): Extendable<SchemaOutput<Schema>>;
  new <_ForInstanceType>(): SchemaOutput<Schema>;
  readonly schema: Schema;
};
export function eventSchema(schema: StandardSchema): { new (): object; readonly schema: StandardSchema } {
  if (!isStandardSchema(schema)) {
    throw new ConfigurationError(
      'eventSchema() needs a Standard Schema, such as z.object({ … }) of zod 3.24 or later.',
    );
  }
  return class extends SchemaEvent {
    static readonly schema = schema;
  };
}

/**
 * The static `schema` of an event class.
 *
 * @throws ConfigurationError if class-validator rules would check the same values.
 */
export function findSchema(
  eventClass: new (...args: never[]) => object,
  { parsed }: { readonly parsed?: boolean },
): StandardSchema | undefined {
  const schema: unknown = Reflect.get(eventClass, 'schema');
  if (!isStandardSchema(schema)) return undefined;
  if (parsed || validationRulesOf(eventClass).length === 0) return schema;
  throw new ConfigurationError(`${eventClass.name} has both a schema and class-validator rules. Remove one of them.`);
}

/** False for a class that has its static `schema` from elsewhere, such as `createZodDto()`. */
export function extendsEventSchema(eventClass: new (...args: never[]) => object): boolean {
  return eventClass.prototype instanceof SchemaEvent;
}

export function pathOf({ path = [] }: SchemaIssue): PropertyKey[] {
  return Array.from(path, (step) => (typeof step === 'object' ? step.key : step));
}

function isStandardSchema(value: unknown): value is StandardSchema {
  return typeof Object(value)['~standard']?.validate === 'function';
}
