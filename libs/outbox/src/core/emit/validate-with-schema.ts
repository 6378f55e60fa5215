import { applySchema } from '../event/apply-schema.js';
import type { EventDefinition } from '../event/definition.js';
import type { StandardSchema } from '../event/event-schema.js';
import { warnAboutRepeatedTransform } from '../event/repeated-transform.js';
import { droppedKeys, PropertyWarning, shownPath } from '../event/schema-warnings.js';
import { InvalidEventError } from '../support/errors.js';

const MOST_LISTED = 10;
const DROPPED_KEY = new PropertyWarning('a key that the schema removes from its output is stored and sent');
const UNREAD_KEY = new PropertyWarning('a key that neither the schema nor the class declares is stored and sent');

/** What a schema did with the keys of a payload. The fields that the class adds are in neither list. */
interface TrackedRun {
  readonly output: object;
  readonly problems: readonly string[] | undefined;
  /** The paths of the keys that it has neither read nor passed on. */
  readonly unread: readonly string[];
  /** The paths of the keys that its output lacks. */
  readonly dropped: readonly string[];
}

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
  const payload: unknown = JSON.parse(json);
  const { output, problems, unread, dropped } = await runTracked(schema, payload, definition);
  if (problems !== undefined) {
    const advice = ' If the schema has already parsed these values, "parsed: true" in @OutboxEvent skips it.';
    throw invalid(definition, problems.slice(0, MOST_LISTED).join('; '), definition.parsed === undefined ? advice : '');
  }
  rejectStrayKeys(definition, unread);
  DROPPED_KEY.logOnce(definition, dropped);
  await warnAboutRepeatedTransform(schema, definition, payload, output);
}

/**
 * Looks for stray keys in an event that holds the schema's output. A transform may have added a key that the schema does not
 * read, so one is refused only if the schema accepts the event and leaves the key out, and the class could declare it.
 *
 * @throws InvalidEventError
 */
export async function checkParsedKeys(
  schema: StandardSchema,
  json: string,
  definition: EventDefinition,
): Promise<void> {
  // A transform may throw on its own output, which says nothing about the keys.
  const run = await runTracked(schema, JSON.parse(json), definition).catch(() => undefined);
  if (run === undefined) return;
  const stray = run.unread.filter((path) => !path.includes('.') && run.dropped.includes(path));
  if (run.problems === undefined) rejectStrayKeys(definition, stray);
  UNREAD_KEY.logOnce(definition, run.problems === undefined ? run.dropped : run.unread);
}

async function runTracked(
  schema: StandardSchema,
  payload: unknown,
  { eventClass }: EventDefinition,
): Promise<TrackedRun> {
  const { output, problems, added, input, unread } = await applySchema(schema, payload, eventClass, Infinity);
  readEverything([output, ...added.map((key) => input[key])]);
  // Copy the set first, because `droppedKeys` reads every key.
  const unreadPaths = [...unread];
  const dropped = droppedKeys(input, output).filter((path) => !added.includes(path));
  return { output, problems, unread: unreadPaths, dropped };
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
