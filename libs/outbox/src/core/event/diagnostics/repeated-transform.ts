import { types } from 'node:util';
import type { EventDefinition } from '../definition.js';
import { isPlainObject } from '../json.js';
import { parseTimestamp } from '../validation/instantiate.js';
import { PropertyWarning } from '../validation/schema-warnings.js';

const REPEATED_TRANSFORM = new PropertyWarning(
  `the schema transforms a value again for handlers. If the emitted value is already parsed, as by a request pipe, set "parsed: true" in @OutboxEvent; otherwise set "parsed: false"`,
);

/**
 * Warns if a transform, such as one from euros to cents, may give a wrong result for a value that is already parsed. The
 * payload does not show whether it is. The schema is not run on its own output to find out, because a transform may query
 * the database or call a service.
 */
export function warnAboutRepeatedTransform(definition: EventDefinition, payload: unknown, output: object): void {
  if (definition.parsed === undefined) REPEATED_TRANSFORM.logOnce(definition, changedPaths(payload, output));
}

/** The paths at which a value has changed but kept its type, so that the schema would accept it again. */
function changedPaths(input: unknown, output: unknown, path: readonly string[] = []): string[] {
  if (input === output) return [];
  if (Array.isArray(input) && Array.isArray(output)) {
    if (input.length !== output.length) return [path.join('.')];
    return input.flatMap((item, index) => changedPaths(item, output[index], [...path, '*']));
  }
  if (isPlainObject(input) && isPlainObject(output)) {
    return Object.keys(input).flatMap((key) => changedPaths(input[key], output[key], [...path, key]));
  }
  return mayChangeAgain(input, output) ? [path.join('.')] : [];
}

/** Trimming, a change of case and rounding do no harm twice. */
function mayChangeAgain(input: unknown, output: unknown): boolean {
  if (typeof input === 'string' && typeof output === 'string') return normalized(input) !== normalized(output);
  if (typeof input === 'number' && typeof output === 'number') {
    return output !== Math.floor(input) && output !== Math.ceil(input);
  }
  if (types.isDate(output)) return (parseTimestamp(input) ?? output).getTime() !== output.getTime();
  return typeof input === 'boolean' && typeof output === 'boolean';
}

function normalized(text: string): string {
  return text.trim().normalize().toUpperCase();
}
