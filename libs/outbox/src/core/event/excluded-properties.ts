import { TransformationType } from 'class-transformer';
// @ts-expect-error The package has no declaration at this path.
import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';
import { UnserializablePayloadError } from '../support/errors.js';
import { isComposite } from './json.js';

type IsExcluded = (key: string) => boolean;

/** By prototype. Null for a class that excludes nothing, whose instances then cost one lookup. */
const RULES = new WeakMap<object, IsExcluded | null>();

/**
 * Refuses a value that class-transformer would leave out of a response. Null and a value that has been masked pass.
 *
 * @param members the object whose keys are serialized: `source` itself, the result of its `toJSON()`, or a copy of its fields.
 * @param isMeant whether a key is meant to be sent although `source` excludes it.
 * @throws UnserializablePayloadError, which names the class and not the path, because a dictionary's keys can be personal data.
 */
export function refuseExcluded(source: unknown, members: object, isMeant?: (key: string) => boolean): void {
  if (!isComposite(source)) return;
  const isExcluded = ruleOf(Object.getPrototypeOf(source));
  if (isExcluded === null) return;
  const key = Object.keys(members).find(
    (one) => isExcluded(one) && hasValueOf(source, members, one) && !isMeant?.(one),
  );
  if (key === undefined) return;
  throw new UnserializablePayloadError(
    `${source.constructor.name}.${key}`,
    '@Exclude() hides this property, but JSON would contain it. Copy only the fields that receivers need.',
  );
}

/** A replacer for `JSON.stringify` that changes nothing, and calls `refuseExcluded` for each object. */
export function refusingExcluded(this: object, key: string, value: unknown): unknown {
  if (!isComposite(value)) return value;
  refuseExcluded(value, value);
  const beforeToJson = ownValue(this, key);
  if (beforeToJson !== value) refuseExcluded(beforeToJson, value);
  return value;
}

function ruleOf(prototype: object | null): IsExcluded | null {
  if (prototype === null || prototype === Object.prototype) return null;
  if (!RULES.has(prototype)) RULES.set(prototype, readRule(ownValue(prototype, 'constructor')));
  return RULES.get(prototype) ?? null;
}

/** On a class, `@Exclude()` covers every key that has no `@Expose()`. */
function readRule(type: unknown): IsExcluded | null {
  try {
    const excluded: string[] = defaultMetadataStorage.getExcludedProperties(type, TransformationType.CLASS_TO_PLAIN);
    const exposed: string[] = defaultMetadataStorage.getExposedProperties(type, TransformationType.CLASS_TO_PLAIN);
    const excludesAll = defaultMetadataStorage.getStrategy(type) === 'excludeAll';
    if (!excludesAll && excluded.length === 0) return null;
    return (key) => excluded.includes(key) || (excludesAll && !exposed.includes(key));
  } catch {
    return null; // class-transformer fails on prototypes that are not those of a class, and these have no decorators
  }
}

/** Objects are not compared, because a copy of one has the same content. */
function hasValueOf(source: object, members: object, key: string): boolean {
  const member: unknown = Reflect.get(members, key);
  if (member == null || typeof member === 'function') return false;
  const own = ownValue(source, key);
  return source === members || own === member || (isComposite(own) && (isComposite(member) || 'toJSON' in own));
}

/** Calls no getter, which may change the value or load a lazy relation. */
function ownValue(holder: object, key: string): unknown {
  return Object.getOwnPropertyDescriptor(holder, key)?.value;
}
