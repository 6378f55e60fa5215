import type { EventDefinition } from '../event/definition.js';
import type { StandardSchema } from '../event/event-schema.js';
import { type AppliedSchema, applySchema } from '../event/validation/apply-schema.js';
import { declaresField } from '../event/validation/declared-fields.js';
import { keysOutsideOutput } from '../event/validation/schema-shape.js';
import { shownPath } from '../event/validation/schema-warnings.js';
import { InvalidEventError } from '../support/errors.js';
import { changedPaths } from './repeated-transform.js';
import { fallbacksOf, refuseUnstableFallbacks, withDefaults } from './schema-defaults.js';
import { objectsIn, withoutUnusedKeys } from './unused-keys.js';

const MOST_LISTED = 10;

interface Validated {
  /** The keys that belong to the class and not to the schema. */
  readonly added: readonly string[];
  /** The payload with the schema's defaults, and without unused keys. Undefined if that changes nothing. */
  readonly completed: unknown;
}

/**
 * Validates the JSON that will be stored. Of the schema's output it keeps only the defaults, so that a handler's transforms
 * apply once, and every handler gets the same values.
 *
 * The output alone does not show which keys the schema strips, because a transform can rename them. A key that the schema has
 * neither read nor passed on is refused. One that it has read is left out if the output does not depend on it.
 *
 * @throws InvalidEventError for an issue, a stripped key, or a value that handlers may get wrong.
 */
export async function validateWithSchema(
  schema: StandardSchema,
  json: string,
  definition: EventDefinition,
): Promise<Validated> {
  const emitted: unknown = JSON.parse(json);
  const apply = (payload: unknown): Promise<AppliedSchema> => requireValid(schema, payload, definition);
  const first = await apply(emitted);
  const hasFallbacks = fallbacksOf(emitted, first.output).length > 0;
  const payload = hasFallbacks ? await withDefaults(schema, emitted) : emitted;
  const { output, added, input, unread } = payload === emitted ? first : await apply(payload);
  objectsIn([output, ...added.map((key) => input[key])]); // reads what the schema has passed on unchecked
  const isOfSchema = (path: string): boolean => !added.includes(path);
  rejectStrayKeys(definition, [...unread].filter(isOfSchema));
  const [changed] = definition.parsed === undefined ? changedPaths(payload, output) : [];
  if (changed !== undefined) {
    throw invalid(
      definition,
      `its schema would change ${shownPath(definition, changed)} for handlers`,
      ' In @OutboxEvent, set "parsed: true" if a request pipe has already applied the schema, and "parsed: false" if not.',
    );
  }
  if (hasFallbacks)
    await refuseUnstableFallbacks(definition, payload, output, async () => (await apply(payload)).output);
  const completed = await withoutUnusedKeys(payload, output, {
    run: async (trial) => (await apply(trial)).output,
    isOfClass: (key) => declaresField(definition.eventClass, key),
  });
  return { added, completed: completed === emitted ? undefined : completed };
}

async function requireValid(
  schema: StandardSchema,
  payload: unknown,
  definition: EventDefinition,
): Promise<AppliedSchema> {
  const applied = await applySchema(schema, payload, definition.eventClass, {
    isField: declaresField,
    trackedDepth: Infinity,
  });
  if (applied.problems === undefined) return applied;
  const advice =
    ' If you emit the output of the schema, set "parsed: true" in @OutboxEvent, which turns this validation off.';
  throw invalid(
    definition,
    applied.problems.slice(0, MOST_LISTED).join('; '),
    definition.parsed === undefined ? advice : '',
  );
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
