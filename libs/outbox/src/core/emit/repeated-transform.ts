import { types } from 'node:util';
import { isPlainObject } from '../event/json.js';
import { spellingOf } from '../event/spelling.js';
import { parseTimestamp } from '../event/validation/instantiate.js';

/**
 * The paths at which a transform, such as one from euros to cents, has changed a value but kept its type. A request pipe may
 * have applied it already, which the payload does not show. The transform is not run on its own output to find out, because
 * it may query the database or call a service.
 */
export function changedPaths(input: unknown, output: unknown, path = '', found: string[] = []): string[] {
  if (input === output) return found;
  if (Array.isArray(input) && Array.isArray(output)) {
    if (input.length !== output.length) found.push(path.slice(1));
    else for (const [index, item] of input.entries()) changedPaths(item, output[index], `${path}.*`, found);
  } else if (isPlainObject(input) && isPlainObject(output)) {
    for (const key of Object.keys(input)) changedPaths(input[key], output[key], `${path}.${key}`, found);
  } else if (mayChangeAgain(input, output)) found.push(path.slice(1));
  return found;
}

/** Trimming, rounding, and a change of case, of accents or of time zone do no harm twice. */
function mayChangeAgain(input: unknown, output: unknown): boolean {
  if (typeof input === 'string' && typeof output === 'string') return normalized(input) !== normalized(output);
  if (typeof input === 'number' && typeof output === 'number') return !isRounded(input, output);
  if (types.isDate(output)) return (parseTimestamp(input) ?? output).getTime() !== output.getTime();
  return typeof input === 'boolean' && typeof output === 'boolean';
}

function isRounded(input: number, output: number): boolean {
  const fits = (value: number, places: number): boolean => Number(value.toFixed(places)) === value;
  const places = [...Array(21).keys()].find((count) => fits(output, count));
  return places !== undefined && !fits(input, places) && Math.abs(input - output) < 10 ** -places;
}

function normalized(text: string): string {
  return parseTimestamp(text)?.toISOString() ?? spellingOf(text);
}
