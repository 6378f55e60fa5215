import { isDeepStrictEqual } from 'node:util';
import { aggregateIdProperty, type EventClass, type EventDefinition } from '../definition.js';
import { type JsonObject, jsonOf } from '../json.js';
import type { AppliedSchema } from './apply-schema.js';
import { hasHiddenFields, receivesField, storesPlainFields } from './declared-fields.js';
import { blankFactoryOf, instantiate } from './instantiate.js';
import { droppedKeys, PropertyWarning } from './schema-warnings.js';

const STRIPPED_KEY = new PropertyWarning(
  'the schema strips a key before handlers receive it. If they need it, add it to the schema, or to the class with a decorator such as @Expose()',
);
const UNKNOWN_KEY = new PropertyWarning(
  'handlers receive a key that the schema does not declare, because it may be a field of the class. To strip unknown keys, move the fields of the class into its schema',
);

/** Builds a handler's instance from the output of the schema and the fields that the class adds to it. */
export function instanceFromOutput(definition: EventDefinition, payload: JsonObject, applied: AppliedSchema): object {
  const { eventClass } = definition;
  const unknown = possibleFields(eventClass, payload, applied);
  const added = new Set([...applied.added, ...unknown]);
  const fields = { ...applied.output, ...fieldsOfClass(eventClass, payload, applied.output, added) };
  UNKNOWN_KEY.logOnce(
    definition,
    unknown.filter((key) => key in fields),
  );
  if (storesPlainFields(eventClass)) STRIPPED_KEY.logOnce(definition, droppedKeys(payload, fields));
  return Object.defineProperties(blankFactoryOf(eventClass).create(), Object.getOwnPropertyDescriptors(fields));
}

/** If stored events can have fields without a decorator and those cannot be listed, any other key may be one. */
function possibleFields(eventClass: EventClass, payload: JsonObject, { output, added }: AppliedSchema): string[] {
  if (!storesPlainFields(eventClass) || !hasHiddenFields(eventClass, added)) return [];
  return Object.keys(payload).filter((key) => !(key in output) && !added.includes(key));
}

/** Converts the class's own fields with its decorators, as for an event without a schema. */
function fieldsOfClass(
  eventClass: EventClass,
  payload: JsonObject,
  output: object,
  added: ReadonlySet<string>,
): JsonObject {
  const mayHaveType = (key: string): boolean =>
    key !== aggregateIdProperty(eventClass) && receivesField(eventClass, key);
  if (added.size === 0 && !Object.keys(payload).some(mayHaveType)) return {};
  const isKept = ([key, value]: [string, unknown]): boolean =>
    added.has(key) ||
    (key in output && receivesField(eventClass, key) && restoresType(value, payload[key], Reflect.get(output, key)));
  const convert = (source: object): JsonObject =>
    Object.fromEntries(Object.entries(instantiate(eventClass, source).complete()).filter(isKept));
  try {
    return convert(payload);
  } catch {
    // A decorator on one of the schema's fields must not fail an event that the schema accepts.
    return added.size === 0 ? {} : convert(Object.fromEntries([...added].map((key) => [key, payload[key]])));
  }
}

/** Whether the schema has passed a value on, and the class's decorators only give it a type such as Date. */
function restoresType(converted: unknown, stored: unknown, parsed: unknown): boolean {
  if (!isDeepStrictEqual(parsed, stored)) return false;
  const json = jsonOf(() => converted);
  return isDeepStrictEqual(json, stored);
}
