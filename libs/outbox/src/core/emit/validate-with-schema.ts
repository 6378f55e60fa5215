import { Logger } from '@nestjs/common';
import type { EventDefinition } from '../event/definition.js';
import { applySchema, type StandardSchema } from '../event/event-schema.js';
import { isObject } from '../event/json.js';
import { type FieldPath, marksOf } from '../event/sensitive.js';
import { InvalidEventError } from '../support/errors.js';
import { logLine } from '../support/log-text.js';

const MOST_LISTED = 10;
/** Limits the keys that are warned about per class, because a dictionary can have new keys in every event. */
const MOST_WARNED = 100;
const WARNED = new WeakMap<EventDefinition, readonly string[]>();

/**
 * Validates the JSON that will be stored, and discards the schema's output, so that a handler's transforms apply once.
 *
 * A key that the schema strips would still be stored. The output alone does not show which keys those are, because a
 * transform can rename them. So a key counts as stripped if the schema has neither read it nor passed it on.
 *
 * @throws InvalidEventError for an issue or a stripped key.
 */
export async function validateWithSchema(
  schema: StandardSchema,
  json: string,
  definition: EventDefinition,
): Promise<void> {
  const reject = (problem: string): never => {
    throw new InvalidEventError(`event ${definition.type} is not valid: ${problem}. Nothing was stored.`);
  };
  const marks = marksOf(definition.eventClass.prototype);
  const shown = (key: string): string => cutAtSensitive(key, marks);
  const unread = new Set<string>();
  const payload = trackReads(JSON.parse(json), '', unread);
  const { output, problems } = await applySchema(schema, payload, marks);
  if (problems !== undefined) {
    const text = problems.slice(0, MOST_LISTED).join('; ');
    const advice =
      '. The schema validates JSON, in which a Date is a string: use z.coerce.date(), a codec or a transform';
    reject(/expected date\b/i.test(text) ? text + advice : text);
  }
  readEverything(output);
  if (unread.size > 0) {
    const keys = [...unread].slice(0, MOST_LISTED).map(shown).join(', ');
    reject(`its schema does not declare ${keys}. Remove those keys from the event, or add them to the schema`);
  }
  const warned = WARNED.get(definition) ?? [];
  const dropped = [...new Set(droppedKeys(payload, output).map(shown))]
    .filter((key) => !warned.includes(key))
    .slice(0, MOST_WARNED - warned.length);
  if (dropped.length === 0) return;
  WARNED.set(definition, [...warned, ...dropped]);
  const fields = { event: definition.eventClass.name, property: dropped.join(', ') };
  new Logger('Outbox').warn(logLine('a key that the schema removes from its output is stored and sent', fields));
}

/** Adds the path of each key to `unread`, and replaces the key with an accessor that removes the path again. */
function trackReads(value: unknown, path: string, unread: Set<string>): unknown {
  if (Array.isArray(value)) return value.map((item, index) => trackReads(item, `${path}${index}.`, unread));
  if (!isObject(value)) return value;
  for (const [key, member] of Object.entries(value)) {
    let current = trackReads(member, `${path}${key}.`, unread);
    unread.add(path + key);
    Object.defineProperty(value, key, {
      get() {
        unread.delete(path + key);
        return current;
      },
      set(replacement) {
        current = replacement;
      },
    });
  }
  return value;
}

/** Reads the parts of the input that the schema has passed on unchecked. */
function readEverything(output: object): void {
  const found = new Set<object>([output]);
  for (const value of found) {
    const members = value instanceof Map || value instanceof Set ? value.values() : Object.values(value);
    for (const member of members) if (typeof member === 'object' && member !== null) found.add(member);
  }
}

/** Input keys that are missing from the output: a transform consumed them, or a union or a copy stripped them. */
function droppedKeys(input: unknown, output: unknown): string[] {
  if (typeof input !== 'object' || input === null || typeof output !== 'object' || output === null) return [];
  return Object.entries(input).flatMap(([key, member]) => {
    const name = Array.isArray(input) ? '*' : key;
    return key in output ? droppedKeys(member, Reflect.get(output, key)).map((below) => `${name}.${below}`) : name;
  });
}

/** Ends a path at a sensitive property, because the keys of a record can be personal data. */
function cutAtSensitive(path: string, marks: readonly FieldPath[]): string {
  const withoutIndexes = path.replaceAll(/\.(\d+|\*)(?=\.)/g, '');
  const mark = marks.map((names) => names.join('.')).find((prefix) => withoutIndexes.startsWith(`${prefix}.`));
  return mark === undefined ? path : `${mark}.*`;
}
