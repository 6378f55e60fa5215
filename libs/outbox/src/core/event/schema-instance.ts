import { isDeepStrictEqual } from 'node:util';
import { declaresField, isRemovedField, mayPredateSchemas } from './declared-fields.js';
import type { EventClass, EventDefinition } from './definition.js';
import { blankFactoryOf, instantiate } from './instantiate.js';
import type { JsonObject } from './json.js';
import { droppedKeys, PropertyWarning } from './schema-warnings.js';

const STRIPPED_KEY = new PropertyWarning(
  'the schema strips a key before handlers receive it. If they need it, add it to the schema, or to the class with a decorator such as @Expose()',
);

/** Builds a handler's instance from the output of the schema and the fields that the class adds to it. */
export function instanceFromOutput(definition: EventDefinition, payload: JsonObject, output: object): object {
  const { eventClass } = definition;
  const fields = { ...output, ...fieldsOfClass(eventClass, payload, output) };
  if (mayPredateSchemas(eventClass)) STRIPPED_KEY.logOnce(definition, droppedKeys(payload, fields));
  return Object.defineProperties(blankFactoryOf(eventClass).create(), Object.getOwnPropertyDescriptors(fields));
}

/** Converts the class's own fields with its decorators, as for an event without a schema. */
function fieldsOfClass(eventClass: EventClass, payload: JsonObject, output: object): JsonObject {
  const keys = new Set(keysOfClass(eventClass, payload, output));
  if (keys.size === 0) return {};
  const converted = Object.entries(instantiate(eventClass, payload).complete()).filter(([key]) => keys.has(key));
  return Object.fromEntries(
    converted.filter(([key, value]) => !(key in output) || restoresType(value, payload[key], Reflect.get(output, key))),
  );
}

/** If an old class is known to add to its schema but its fields cannot be listed, every key counts, so that none is lost. */
function keysOfClass(eventClass: EventClass, payload: JsonObject, output: object): string[] {
  const keys = Object.keys(payload);
  const mayMissFields =
    mayPredateSchemas(eventClass) && keys.some((key) => !(key in output) && isRemovedField(eventClass, key));
  return mayMissFields ? keys : keys.filter((key) => declaresField(eventClass, key));
}

/** Whether the schema has passed a value on, and the class's decorators only give it a type such as Date. */
function restoresType(converted: unknown, stored: unknown, parsed: unknown): boolean {
  return isDeepStrictEqual(parsed, stored) && isDeepStrictEqual(jsonOf(converted), stored);
}

function jsonOf(value: unknown): unknown {
  try {
    return JSON.parse(JSON.stringify(value));
  } catch {
    return undefined; // It has no JSON form, like a BigInt.
  }
}
