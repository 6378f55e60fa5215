import 'reflect-metadata';
// @ts-expect-error The package has no declaration at this path.
import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';
import { aggregateIdProperty, type EventClass } from '../definition.js';
import { extendsEventSchema } from '../event-schema.js';
import { blankFactoryOf } from './instantiate.js';

const INSTANCE_FIELDS = new WeakMap<EventClass, ReadonlySet<string>>();

/** Whether a class with a schema declares this key as part of its event: as its aggregate id, or as a field with a decorator. */
export function declaresField(eventClass: EventClass, key: string): boolean {
  return key === aggregateIdProperty(eventClass)
    ? !(key in eventClass.prototype)
    : isDecorated(eventClass, key) && acceptsValue(eventClass, key);
}

/** Whether a handler gets this key beside the output of the schema. Any other field is local state, which no sender may set. */
export function receivesField(eventClass: EventClass, key: string): boolean {
  if (declaresField(eventClass, key)) return true;
  return storesPlainFields(eventClass) && instanceFieldsOf(eventClass).has(key) && acceptsValue(eventClass, key);
}

/**
 * Whether stored events of the class can have fields without a decorator, which `emit()` rejects. Such events belong to a
 * class with `@AggregateId()` and a schema that does not come from `eventSchema()`.
 */
export function storesPlainFields(eventClass: EventClass): boolean {
  return !extendsEventSchema(eventClass) && isDecorated(eventClass, aggregateIdProperty(eventClass) ?? '');
}

/**
 * Whether a blank instance lacks one of the known fields, and so can lack others. Without `useDefineForClassFields`, as in
 * a Nest 10 project, TypeScript removes a field that has no value.
 */
export function hasHiddenFields(eventClass: EventClass, known: readonly string[]): boolean {
  return known.some((key) => !instanceFieldsOf(eventClass).has(key));
}

/** Whether a key is a field of the class. Undefined if the compiler or a schema may have hidden it. */
export function isFieldOf(type: EventClass, key: string): boolean | undefined {
  const fields = instanceFieldsOf(type);
  if (fields.has(key) || isDecorated(type, key)) return true;
  const id = aggregateIdProperty(type);
  const showsFields = typeof id === 'string' && !(id in type.prototype) ? fields.has(id) : fields.size > 0;
  return showsFields && !('schema' in type) ? false : undefined;
}

/** Whether the class names this key itself, so that it is meant for receivers. Undefined as for `isFieldOf`. */
export function namesKey(type: EventClass, key: string): boolean | undefined {
  return (
    key in type.prototype || defaultMetadataStorage.findExposeMetadata(type, key) !== undefined || isFieldOf(type, key)
  );
}

function isDecorated(eventClass: EventClass, key: string | symbol): boolean {
  return Reflect.getMetadataKeys(eventClass.prototype, key).length > 0;
}

function acceptsValue(eventClass: EventClass, key: string): boolean {
  return !(key in eventClass.prototype) && defaultMetadataStorage.findExcludeMetadata(eventClass, key) === undefined;
}

function instanceFieldsOf(eventClass: EventClass): ReadonlySet<string> {
  const fields = INSTANCE_FIELDS.get(eventClass) ?? new Set(Object.keys(blankFactoryOf(eventClass).create()));
  INSTANCE_FIELDS.set(eventClass, fields);
  return fields;
}
