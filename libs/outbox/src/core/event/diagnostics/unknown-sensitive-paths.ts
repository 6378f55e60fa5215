import type { EventDefinition } from '../definition.js';
import { marksOf } from '../sensitive.js';
import { declaresField } from '../validation/declared-fields.js';
import { mayHavePath } from '../validation/schema-shape.js';
import { PropertyWarning } from '../validation/schema-warnings.js';

const UNKNOWN_PATH = new PropertyWarning(
  '"sensitive" names a key that emitted payloads never have, so it masks nothing in them. Compare it with the schema',
);
const CHECKED = new WeakSet<EventDefinition>();

/** Warns once about the sensitive paths that neither the schema nor the class declares, such as misspelled ones. */
export function warnAboutUnknownSensitivePaths(definition: EventDefinition): void {
  const { eventClass, schema, parsed } = definition;
  if (schema === undefined || CHECKED.has(definition)) return;
  CHECKED.add(definition);
  const unknownPaths = marksOf(eventClass.prototype)
    .filter((path) => !mayHavePath(schema, path, parsed ? 'output' : 'input'))
    .filter(([key = '']) => !declaresField(eventClass, key))
    .map((path) => path.join('.'));
  UNKNOWN_PATH.logOnce(definition, unknownPaths);
}
