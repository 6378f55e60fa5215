import { isDeepStrictEqual } from 'node:util';
import type { EventDefinition } from '../event/definition.js';
import { isComposite, jsonOf } from '../event/json.js';
import { parseTimestamp } from '../event/validation/instantiate.js';
import { shownPath } from '../event/validation/schema-warnings.js';
import { InvalidEventError } from '../support/errors.js';

type Fallback = readonly [path: string, value: unknown];

/** A shorter text may be one of a few choices. */
const SHORTEST_ID = 10;

/** The values that a handler gets where the JSON has null or nothing. In a path, `*` stands for the items of an array. */
export function fallbacksOf(json: unknown, output: unknown, path = '', found: Fallback[] = []): Fallback[] {
  if (json == null && output != null) found.push([path.slice(1), output]);
  if (!isComposite(json) || !isComposite(output)) return found;
  // What toJSON() leaves out is left out on purpose.
  for (const key of Object.keys('toJSON' in output ? json : output)) {
    const [stored, received] = [json[key], output[key]];
    if (stored !== received) fallbacksOf(stored, received, `${path}.${Array.isArray(output) ? '*' : key}`, found);
  }
  return found;
}

/**
 * Refuses a random id that is not stored, as from a transform, because each attempt would get another one. That is a text other than
 * a timestamp which differs in three runs. Numbers and times are left alone, so that a tick of the clock cannot fail an emit.
 *
 * @param read returns what a handler gets for the JSON.
 * @throws InvalidEventError
 */
export async function refuseGeneratedIds(
  definition: EventDefinition,
  json: unknown,
  output: unknown,
  read: () => unknown,
): Promise<void> {
  const textsOf = (value: unknown): Fallback[] =>
    fallbacksOf(json, value).flatMap(([path, fallback]) =>
      textsIn(jsonOf(() => fallback)).map((text): Fallback => [path, text]),
    );
  const first = textsOf(output);
  if (first.length === 0) return;
  const second = textsOf(await read());
  if (isDeepStrictEqual(first, second)) return;
  const third = textsOf(await read());
  const generated = first.find((_, index) => new Set([first, second, third].map((run) => run[index]?.[1])).size === 3);
  if (generated === undefined) return;
  throw new InvalidEventError(
    `event ${definition.type} is not valid: each handler would get another value for ${shownPath(definition, generated[0])}. Nothing was stored. Emit that value, instead of generating it in the schema or class.`,
  );
}

function textsIn(json: unknown): string[] {
  if (isComposite(json)) return Object.values(json).flatMap(textsIn);
  return typeof json === 'string' && json.length >= SHORTEST_ID && parseTimestamp(json) === undefined ? [json] : [];
}
