import { isDeepStrictEqual, types } from 'node:util';
import type { EventDefinition } from '../event/definition.js';
import { isComposite, jsonOf } from '../event/json.js';
import { parseTimestamp } from '../event/validation/instantiate.js';
import { shownPath } from '../event/validation/schema-warnings.js';
import { InvalidEventError } from '../support/errors.js';

type Fallback = readonly [path: string, value: unknown];

/** A whole number above this may be a time since 1970. */
const SMALLEST_EPOCH = 1e9;

/** The values that a handler gets where the JSON has null or nothing. In a path, `*` stands for the items of an array. */
export function fallbacksOf(json: unknown, output: unknown, path = ''): Fallback[] {
  if (output == null) return [];
  if (json == null) return [[path.slice(1), output]];
  if (!isComposite(json) || !isComposite(output)) return [];
  // What toJSON() leaves out is left out on purpose.
  return Object.keys('toJSON' in output ? json : output).flatMap((key) =>
    fallbacksOf(json[key], output[key], `${path}.${Array.isArray(output) ? '*' : key}`),
  );
}

/**
 * Refuses a random value that is not stored, such as an id that a transform generates, because each attempt would get another one.
 * A time is left alone, and any other value must change twice, so that a tick of the clock cannot fail an emit.
 *
 * @param read returns what a handler gets for the JSON.
 * @throws InvalidEventError
 */
export async function refuseGeneratedValues(
  definition: EventDefinition,
  json: unknown,
  output: unknown,
  read: () => unknown,
): Promise<void> {
  let changing = new Map(fallbacksOf(json, output).entries());
  for (let round = 0; round < 2 && changing.size > 0; round += 1) {
    const before = changing;
    const again = [...fallbacksOf(json, await read()).entries()];
    changing = new Map(
      again.filter(([index, [, value]]) => before.has(index) && differ(before.get(index)?.[1], value)),
    );
  }
  const [fallback] = changing.values();
  if (fallback === undefined) return;
  throw new InvalidEventError(
    `event ${definition.type} is not valid: each handler would get another value for ${shownPath(definition, fallback[0])}. Nothing was stored. Emit that value, instead of generating it in the schema or class.`,
  );
}

function differ(one: unknown, other: unknown): boolean {
  if (isTime(one)) return false;
  if (isComposite(one) && isComposite(other) && !('toJSON' in one))
    return Object.keys(one).some((key) => differ(one[key], other[key]));
  const [json, otherJson] = [one, other].map((value) => jsonOf(() => value));
  return !isTime(json) && !isDeepStrictEqual(json, otherJson);
}

function isTime(value: unknown): boolean {
  if (typeof value === 'number') return Number.isInteger(value) && value > SMALLEST_EPOCH;
  return types.isDate(value) || (typeof value === 'string' && parseTimestamp(value) !== undefined);
}
