import { TransformationType } from 'class-transformer';
// @ts-expect-error The package has no declaration at this path.
import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';
import { type EventClass, type EventDefinition, fieldSourceOf, requireEventDefinition } from '../definition.js';
import { isComposite, isPlainObject } from '../json.js';
import { MAX_DEPTH } from '../payload-json.js';
import { isDecorated } from '../validation/declared-fields.js';
import { PropertyWarning } from '../validation/schema-warnings.js';

const STORED = new PropertyWarning(
  'a property with @Exclude() is stored and delivered, because an emit does not apply that decorator. Emit only the fields that receivers need',
);
const SENT = new PropertyWarning(
  'a property with @Exclude() is sent to customers, because webhook() does not apply that decorator. Copy only the fields that they may see into "data"',
);

/** Other keys of an array or a plain object are left out of a path, because they may be ids or personal data. */
const FIELD_NAME = /^[a-z_]+$/i;
const NONE: readonly string[] = [];

/** Warns once about each stored property that class-transformer would have left out of a response. */
export function warnAboutExcludedFields(definition: EventDefinition, event: object, json: unknown): void {
  const copied = excludedPaths(fieldSourceOf(event), json).filter((path) => !isDeclared(definition.eventClass, path));
  const paths = [...excludedPaths(event, json), ...copied];
  if (paths.length > 0) STORED.logOnce(definition, paths);
}

/** Like `warnAboutExcludedFields`, for the body of a customer webhook. */
export function warnAboutExcludedData(
  messageClass: EventClass,
  { type, data }: { readonly type: string; readonly data: unknown },
  body: string,
): void {
  const paths = excludedPaths({ data }, JSON.parse(body));
  if (paths.length > 0) SENT.logOnce(requireEventDefinition(messageClass), paths, { webhook: type });
}

/** A field that the event's class declares is meant for its receivers. */
function isDeclared(eventClass: EventClass, key: string): boolean {
  return isDecorated(eventClass, key) || defaultMetadataStorage.findExposeMetadata(eventClass, key) !== undefined;
}

/** Follows the JSON, which has no cycles. It calls no getter, which may change the value or load a lazy relation. */
function excludedPaths(value: unknown, json: unknown, depth = 0): readonly string[] {
  if (!isComposite(value) || !isComposite(json) || depth > MAX_DEPTH) return NONE;
  const isInstance = !Array.isArray(value) && !isPlainObject(value);
  const keys = Object.keys(json);
  const excluded = isInstance ? excludedKeys(value, keys) : NONE;
  const paths: string[] = [];
  for (const key of keys) {
    const stored = json[key];
    if (excluded.includes(key) && isStoredAs(ownValue(value, key), stored)) paths.push(key);
    else if (isComposite(stored)) {
      for (const below of excludedPaths(ownValue(value, key), stored, depth + 1))
        paths.push(`${isInstance || FIELD_NAME.test(key) ? key : '*'}.${below}`);
    }
  }
  return paths.length > 1 ? [...new Set(paths)] : paths;
}

/** On a class, `@Exclude()` covers every key that has no `@Expose()`. */
function excludedKeys(instance: object, keys: readonly string[]): string[] {
  const type = ownValue(Object.getPrototypeOf(instance), 'constructor');
  try {
    const excluded: string[] = defaultMetadataStorage.getExcludedProperties(type, TransformationType.CLASS_TO_PLAIN);
    if (defaultMetadataStorage.getStrategy(type) !== 'excludeAll') return excluded;
    const exposed: string[] = defaultMetadataStorage.getExposedProperties(type, TransformationType.CLASS_TO_PLAIN);
    return keys.filter((key) => excluded.includes(key) || !exposed.includes(key));
  } catch {
    return []; // class-transformer fails on prototypes that are not those of a class, and these have no decorators
  }
}

/** False for null, and if `toJSON()` or an assignment has masked a primitive value. Objects are not compared. */
function isStoredAs(own: unknown, stored: unknown): boolean {
  if (stored === null) return false;
  return own === stored || (isComposite(own) && (isComposite(stored) || 'toJSON' in own));
}

function ownValue(holder: object, key: string): unknown {
  return Object.getOwnPropertyDescriptor(holder, key)?.value;
}
