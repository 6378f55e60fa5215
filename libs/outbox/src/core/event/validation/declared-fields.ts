import 'reflect-metadata';
// @ts-expect-error The package has no declaration at this path.
import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';
import { aggregateIdProperty, type EventClass } from '../definition.js';
import { extendsEventSchema } from '../event-schema.js';
import { blankFactoryOf } from './instantiate.js';

const INSTANCE_FIELDS = new WeakMap<EventClass, ReadonlySet<string>>();
const ASSIGNED_FIELD = /(?<=\bthis\.)[\w$]+(?=\s*=[^=])/g;

/**
 * Whether a class with a schema declares this key as part of its event: as its aggregate id, or as a field with a decorator.
 * Compatibility: a field without one counts only in a class for version 0.2.0. In others it is local state, which no sender may set.
 */
export function declaresField(eventClass: EventClass, key: string): boolean {
  if (key in eventClass.prototype) return false;
  if (key === aggregateIdProperty(eventClass)) return true;
  const isField =
    isDecorated(eventClass, key) || (mayPredateSchemas(eventClass) && instanceFieldsOf(eventClass).has(key));
  return isField && defaultMetadataStorage.findExcludeMetadata(eventClass, key) === undefined;
}

/** Compatibility: whether the class could have been written for version 0.2.0, which ignored a static schema and needed `@AggregateId()`. */
export function mayPredateSchemas(eventClass: EventClass): boolean {
  return !extendsEventSchema(eventClass) && isDecorated(eventClass, aggregateIdProperty(eventClass) ?? '');
}

/**
 * Whether a declared field shows that `declaresField` can miss others. Without `useDefineForClassFields`, as in a Nest 10
 * project, TypeScript removes a field that has no value, and only a decorator leaves a trace of it.
 */
export function isRemovedField(eventClass: EventClass, key: string): boolean {
  return !instanceFieldsOf(eventClass).has(key);
}

export function isDecorated(eventClass: EventClass, key: string | symbol): boolean {
  return Reflect.getMetadataKeys(eventClass.prototype, key).length > 0;
}

function instanceFieldsOf(eventClass: EventClass): ReadonlySet<string> {
  const known = INSTANCE_FIELDS.get(eventClass);
  if (known !== undefined) return known;
  const blank = blankFactoryOf(eventClass).create();
  const fields = new Set([...Object.keys(blank), ...assignedFields(eventClass)]);
  INSTANCE_FIELDS.set(eventClass, fields);
  return fields;
}

/** A blank instance can lack the fields that a constructor sets from its arguments, so those are read from the source. */
function assignedFields(type: unknown): string[] {
  if (typeof type !== 'function') return [];
  const source = type.length > 0 ? Function.prototype.toString.call(type) : '';
  return [...(source.match(ASSIGNED_FIELD) ?? []), ...assignedFields(Object.getPrototypeOf(type))];
}
