import { types } from 'node:util';
import { type AppliedSchema, applySchema } from './apply-schema.js';
import type { EventDefinition } from './definition.js';
import type { StandardSchema } from './event-schema.js';
import { isPlainObject } from './json.js';
import { PropertyWarning } from './schema-warnings.js';

const REPEATED_TRANSFORM = new PropertyWarning(
  `the schema transforms a value again for handlers. If the emitted value is already parsed, as by a request pipe, set "parsed: true" in @OutboxEvent; otherwise set "parsed: false"`,
);

/**
 * Warns if a transform, such as one from euros to cents, would give a wrong result for a value that is already parsed. The
 * payload does not show whether it is.
 *
 * If the schema has changed a property that has no warning yet, it runs again on the changed values. An asynchronous one does
 * not, so each property that it changes gets the warning.
 */
export async function warnAboutRepeatedTransform(
  schema: StandardSchema,
  definition: EventDefinition,
  payload: unknown,
  { output, isAsync }: Pick<AppliedSchema, 'output' | 'isAsync'>,
): Promise<void> {
  if (definition.parsed !== undefined) return;
  const changed = changesOf(payload, output);
  if (REPEATED_TRANSFORM.notLogged(definition, pathsOf(changed)).length === 0) return;
  if (isAsync) return REPEATED_TRANSFORM.logOnce(definition, pathsOf(changed));
  const again = await applySchema(schema, asInput(payload, output), definition.eventClass).catch(() => undefined);
  // A value that the schema refuses the second time, for example as too large, is not safe to parse twice either.
  const isRefused = again === undefined || again.problems !== undefined;
  const repeated = new Set(pathsOf(isRefused ? changed : changesOf(output, again.output)));
  const unsafe = changed.filter(({ path, isLoss }) => isLoss || repeated.has(path));
  REPEATED_TRANSFORM.logOnce(definition, pathsOf(unsafe));
}

/** A value that has changed but kept its type, so that the schema would accept it again. */
interface Change {
  readonly path: string;
  /** It has become false or an empty list, as when a transform expects text. A further parse would show nothing. */
  readonly isLoss: boolean;
}

function changesOf(input: unknown, output: unknown, path: readonly string[] = []): Change[] {
  if (Array.isArray(input) && Array.isArray(output)) {
    if (input.length !== output.length) return [{ path: path.join('.'), isLoss: output.length === 0 }];
    return input.flatMap((item, index) => changesOf(item, output[index], [...path, '*']));
  }
  if (isPlainObject(input) && isPlainObject(output)) {
    return Object.keys(input).flatMap((key) => changesOf(input[key], output[key], [...path, key]));
  }
  const [before, after] = [toJson(input), toJson(output)];
  return haveSameScalarType(before, after) && before !== after
    ? [{ path: path.join('.'), isLoss: after === false }]
    : [];
}

function pathsOf(changes: readonly Change[]): string[] {
  return [...new Set(changes.map(({ path }) => path))];
}

/** The payload with the output's value wherever the type is the same. The rest would only make the schema refuse it. */
function asInput(input: unknown, output: unknown): unknown {
  if (Array.isArray(input) && Array.isArray(output)) {
    return input.length === output.length ? input.map((item, index) => asInput(item, output[index])) : output;
  }
  if (isPlainObject(input) && isPlainObject(output)) {
    return Object.fromEntries(Object.entries(input).map(([key, member]) => [key, asInput(member, output[key])]));
  }
  return haveSameScalarType(input, toJson(output)) ? toJson(output) : input;
}

function toJson(value: unknown): unknown {
  return types.isDate(value) ? value.toJSON() : value;
}

function haveSameScalarType(one: unknown, other: unknown): boolean {
  return typeof one === typeof other && typeof one !== 'object';
}
