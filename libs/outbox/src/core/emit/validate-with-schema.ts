import type { EventDefinition } from '../event/definition.js';
import type { StandardSchema } from '../event/event-schema.js';
import { isComposite, type JsonObject } from '../event/json.js';
import { type AppliedSchema, applySchema, describeIssues } from '../event/validation/apply-schema.js';
import { declaresField } from '../event/validation/declared-fields.js';
import { findManyIssues } from '../event/validation/large-payloads.js';
import { keysOutsideOutput } from '../event/validation/schema-shape.js';
import { droppedKeys, shownPath } from '../event/validation/schema-warnings.js';
import { InvalidEventError } from '../support/errors.js';
import { fallbacksOf, refuseGeneratedIds } from './generated-values.js';
import { changedPaths } from './repeated-transform.js';
import { withDefaults } from './schema-defaults.js';
import { withDeclaredKeys } from './stripped-keys.js';

const MOST_LISTED = 10;

interface Validated {
  /** The keys that belong to the class and not to the schema. */
  readonly added: readonly string[];
  /** The payload with the schema's defaults, and without the keys that it strips. Undefined if that changes nothing. */
  readonly completed: unknown;
}

/**
 * Validates the JSON that will be stored. Of the schema's output it keeps only the defaults, so that a handler's transforms
 * apply once, and every handler gets the same values.
 *
 * A key that the schema has neither read nor passed on is refused. So is one that its output lacks, unless `parsed: false` says
 * that the payload is the input of a transform.
 *
 * @throws InvalidEventError for an issue, such a key, or a value that handlers may get wrong.
 */
export async function validateWithSchema(
  schema: StandardSchema,
  json: string,
  definition: EventDefinition,
): Promise<Validated> {
  const { eventClass, parsed } = definition;
  const emitted: JsonObject = JSON.parse(json);
  const issues = await findManyIssues(schema, emitted);
  if (issues !== undefined) throw rejected(definition, describeIssues(issues, emitted, eventClass));
  const apply = (payload: unknown): Promise<AppliedSchema> => requireValid(schema, payload, definition);
  const first = await apply(emitted);
  const payload = fallbacksOf(emitted, first.output).length > 0 ? await withDefaults(schema, emitted) : emitted;
  const { output, added, input, unread } = payload === emitted ? first : await apply(payload);
  readAll([output, ...added.map((key) => input[key])]);
  const isOfSchema = (path: string): boolean => !added.includes(path);
  rejectStrayKeys(definition, unread().filter(isOfSchema));
  const [changed] = parsed === undefined ? changedPaths(payload, output) : [];
  if (changed !== undefined) {
    throw invalid(
      definition,
      `its schema would change ${shownPath(definition, changed)} for handlers`,
      ' In @OutboxEvent, set "parsed: true" if a request pipe has already applied the schema, and "parsed: false" if not.',
    );
  }
  await refuseGeneratedIds(definition, payload, output, async () => (await apply(payload)).output);
  const dropped = droppedKeys(
    without(emitted, (key) => !(key in output) && declaresField(eventClass, key)),
    output,
  );
  if (dropped.length === 0) return { added, completed: payload === emitted ? undefined : payload };
  if (parsed === undefined) {
    throw invalid(
      definition,
      `the output of its schema lacks ${listed(definition, dropped).join(', ')}`,
      ' Remove those keys from the event, and make them optional in the schema. If a transform needs them, set "parsed: false" in @OutboxEvent, which stores every key that the schema declares.',
    );
  }
  const declared = await withDeclaredKeys(
    schema,
    without(Object(payload), (key) => added.includes(key)),
  );
  return { added, completed: { ...without(emitted, (key) => !declaresField(eventClass, key)), ...Object(declared) } };
}

function without(json: JsonObject, isOmitted: (key: string) => boolean): JsonObject {
  return Object.fromEntries(Object.entries(json).filter(([key]) => !isOmitted(key)));
}

/** Marks as read what the schema has passed on unchecked. */
function readAll(root: object): void {
  const found = new Set<object>([root]);
  for (const value of found) {
    const members = value instanceof Map || value instanceof Set ? value.values() : Object.values(value);
    for (const member of members) if (isComposite(member)) found.add(member);
  }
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
  throw rejected(definition, applied.problems);
}

function rejected(definition: EventDefinition, problems: readonly string[]): InvalidEventError {
  const advice =
    ' If you emit the output of the schema, set "parsed: true" in @OutboxEvent, which turns this validation off.';
  return invalid(definition, problems.slice(0, MOST_LISTED).join('; '), definition.parsed === undefined ? advice : '');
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
  const keys = listed(definition, paths);
  throw invalid(
    definition,
    `its schema does not declare ${keys.join(', ')}. Remove those keys from the event, or add them to the schema`,
    keys.every((key) => key.includes('.'))
      ? ''
      : ' If one is a field of the class, give it a decorator such as @Expose().',
  );
}

function listed(definition: EventDefinition, paths: readonly string[]): string[] {
  return [...new Set(paths)].slice(0, MOST_LISTED).map((path) => shownPath(definition, path));
}

function invalid({ type }: EventDefinition, problem: string, advice: string): InvalidEventError {
  return new InvalidEventError(`event ${type} is not valid: ${problem}. Nothing was stored.${advice}`);
}
