import type { EventDefinition } from '../event/definition.js';
import { warnAboutRepeatedTransform } from '../event/diagnostics/repeated-transform.js';
import type { StandardSchema } from '../event/event-schema.js';
import { applySchema } from '../event/validation/apply-schema.js';
import { declaresField } from '../event/validation/declared-fields.js';
import { keysOutsideOutput } from '../event/validation/schema-shape.js';
import { droppedKeys, PropertyWarning, shownPath } from '../event/validation/schema-warnings.js';
import { InvalidEventError } from '../support/errors.js';

const MOST_LISTED = 10;
const DROPPED_KEY = new PropertyWarning('a key that the schema removes from its output is stored and sent');

/**
 * Validates the JSON that will be stored, and discards the schema's output, so that a handler's transforms apply once.
 *
 * A key that the schema strips would still be stored. The output alone does not show which keys those are, because a
 * transform can rename them. So a key counts as stripped if the schema has neither read it nor passed it on.
 *
 * @returns the keys that belong to the class and not to the schema.
 * @throws InvalidEventError for an issue or a stripped key.
 */
export async function validateWithSchema(
  schema: StandardSchema,
  json: string,
  definition: EventDefinition,
): Promise<readonly string[]> {
  const payload: unknown = JSON.parse(json);
  const applied = await applySchema(schema, payload, definition.eventClass, {
    isField: declaresField,
    trackedDepth: Infinity,
  });
  const { output, problems, added, input, unread } = applied;
  if (problems !== undefined) {
    const advice =
      ' If you emit the output of the schema, set "parsed: true" in @OutboxEvent, which turns this validation off.';
    throw invalid(definition, problems.slice(0, MOST_LISTED).join('; '), definition.parsed === undefined ? advice : '');
  }
  readEverything([output, ...added.map((key) => input[key])]);
  const isOfSchema = (path: string): boolean => !added.includes(path);
  rejectStrayKeys(definition, [...unread].filter(isOfSchema));
  DROPPED_KEY.logOnce(definition, droppedKeys(input, output).filter(isOfSchema));
  warnAboutRepeatedTransform(definition, payload, output);
  return added;
}

/** @throws InvalidEventError if an event that holds the schema's output has a key that cannot come from there. */
export function checkParsedKeys(schema: StandardSchema, json: string, definition: EventDefinition): void {
  const outside = keysOutsideOutput(schema, JSON.parse(json));
  rejectStrayKeys(
    definition,
    outside.filter((path) => !declaresField(definition.eventClass, path)),
  );
}

function rejectStrayKeys(definition: EventDefinition, paths: readonly string[]): void {
  if (paths.length === 0) return;
  const keys = paths.slice(0, MOST_LISTED).map((path) => shownPath(definition, path));
  throw invalid(
    definition,
    `its schema does not declare ${keys.join(', ')}. Remove those keys from the event, or add them to the schema`,
    keys.every((key) => key.includes('.'))
      ? ''
      : ' If one is a field of the class, give it a decorator such as @Expose().',
  );
}

function invalid({ type }: EventDefinition, problem: string, advice: string): InvalidEventError {
  return new InvalidEventError(`event ${type} is not valid: ${problem}. Nothing was stored.${advice}`);
}

/** Reads the parts of the input that the schema has passed on unchecked. */
function readEverything(output: object): void {
  const found = new Set<object>([output]);
  for (const value of found) {
    const members = value instanceof Map || value instanceof Set ? value.values() : Object.values(value);
    for (const member of members) if (typeof member === 'object' && member !== null) found.add(member);
  }
}
