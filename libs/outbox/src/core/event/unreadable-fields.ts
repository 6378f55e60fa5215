import { getMetadataArgsStorage } from 'typeorm';
import { ConfigurationError } from '../support/errors.js';
import { membersOf } from './class-members.js';
import type { EventClass } from './definition.js';
import { knownFieldsOf } from './validation/declared-fields.js';
import { hasTransform, isExcluded, isHiddenByExpose, mayConvert } from './validation/instantiate.js';

const CHECKED = new WeakSet<EventClass>();
/** The TypeScript types that JSON has, that an emit restores, or that it never stores. */
const BUILT_IN_TYPES = ['Object', 'Array', 'String', 'Number', 'Boolean', 'Date', 'BigInt', 'Symbol', 'Function'];

/**
 * Checks the declarations of a class that a listener takes, so that a mistake in an optional field does not wait for a value.
 * A schema or `toJSON()` decides itself what is stored.
 *
 * @throws ConfigurationError for a field whose value a listener could not get.
 */
export function refuseUnreadableFields(eventClass: EventClass): void {
  if (CHECKED.has(eventClass) || 'schema' in eventClass || 'toJSON' in eventClass.prototype) return;
  for (const key of knownFieldsOf(eventClass)) {
    const problem = problemOf(eventClass, key);
    if (problem !== undefined)
      throw new ConfigurationError(`${eventClass.name}.${key} would reach a listener ${problem}.`);
  }
  CHECKED.add(eventClass);
}

function problemOf(eventClass: EventClass, key: string): string | undefined {
  if (key in eventClass.prototype) return undefined;
  if (isHiddenByExpose(eventClass, key) && !hasTransform(eventClass, key)) {
    return 'as another value. Remove the @Expose() that limits it to groups, or gives its name to another field';
  }
  const type: EventClass | undefined = Reflect.getMetadata('design:type', eventClass.prototype, key);
  if (type?.prototype === undefined || BUILT_IN_TYPES.includes(type.name)) return undefined;
  if (mayConvert(eventClass, key) || isExcluded(eventClass, key)) return undefined;
  // A relation may never be loaded, and `save()` returns a plain object in place of an entity.
  if (getMetadataArgsStorage().tables.some(({ target }) => target === type)) return undefined;
  // Without a getter, a plain object can have this type too.
  const [getter] = membersOf(type.prototype).getters;
  const decorator = 'toJSON' in type.prototype ? '@Transform()' : `@Type(() => ${type.name})`;
  return (
    getter && `without the getter ${getter} of ${type.name}. Declare it with ${decorator}, or give it a plain type`
  );
}
