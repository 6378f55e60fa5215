import { ConfigurationError } from '../support/errors.js';
import type { EventDefinition } from './definition.js';
import { declaredMarksOf } from './sensitive-marks.js';
import { declaresField } from './validation/declared-fields.js';
import { mayHavePath, type Side } from './validation/schema-shape.js';

const CHECKED = new WeakSet<EventDefinition>();

/**
 * Checks a class that this application emits. The class of a receiver may mark keys that only the sender declares, and a
 * class with `upcast` those of an older version.
 *
 * @throws ConfigurationError for a sensitive path that neither the schema nor the class declares, such as a misspelled one.
 */
export function refuseUnknownSensitivePaths(definition: EventDefinition): void {
  const { eventClass, schema, parsed, upcast } = definition;
  if (schema === undefined || CHECKED.has(definition) || Object.keys(upcast ?? {}).length > 0) return;
  const marks = declaredMarksOf(eventClass.prototype).filter(([key = '']) => !declaresField(eventClass, key));
  const missingFrom = (side: Side) => marks.filter((path) => !mayHavePath(schema, path, side));
  const unstored = missingFrom(parsed ? 'output' : 'input');
  // Beside a stored key, a mark may be the name that a transform gives it for handlers.
  const unknown =
    unstored.length === marks.length ? unstored : missingFrom('output').filter((path) => unstored.includes(path));
  if (unknown.length > 0) {
    throw new ConfigurationError(
      `${eventClass.name} marks ${unknown.map((path) => `"${path.join('.')}"`).join(', ')} as sensitive, but its stored payloads have no such key. Use the names that you emit.`,
    );
  }
  CHECKED.add(definition);
}
