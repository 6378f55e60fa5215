import 'reflect-metadata';
import { TransformationType } from 'class-transformer';
// @ts-expect-error The package has no declaration at this path.
import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';
import { aggregateIdProperty, type EventClass } from '../definition.js';
import { extendsEventSchema } from '../event-schema.js';
import { blankFactoryOf, hasConverters, hasTransform, rulesOf } from './instantiate.js';

/** How the name of a mapped type begins, as in `PickTypeClass` or `PartialArticle`. */
const MAPPED_TYPE = /^(?:Pick|Omit|Partial|DeepPartial|Intersection)[A-Z_]/;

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

/** Whether a key is a field of the class. Undefined if the compiler, a mapped type or a schema may have hidden it. */
export function isFieldOf(type: EventClass, key: string): boolean | undefined {
  const fields = instanceFieldsOf(type);
  if (fields.has(key) || isDecorated(type, key) || hasInheritableDecorator(type, key)) return true;
  const id = aggregateIdProperty(type);
  const showsFields = typeof id === 'string' && !(id in type.prototype) ? fields.has(id) : fields.size > 0;
  return showsFields && !('schema' in type) && !extendsMappedType(type) ? false : undefined;
}

/** Whether the class names this key itself, so that it is meant for receivers. Undefined as for `isFieldOf`. */
export function namesKey(type: EventClass, key: string): boolean | undefined {
  return key in type.prototype || isFieldOf(type, key);
}

/** The fields that can be listed without an event. */
export function knownFieldsOf(type: EventClass): ReadonlySet<string> {
  const exposed: string[] = defaultMetadataStorage.getExposedProperties(type, TransformationType.PLAIN_TO_CLASS);
  return new Set([...instanceFieldsOf(type), ...rulesOf(type.prototype).keys(), ...exposed]);
}

/** A mapped type, such as `PickType()`, does not record its fields. It copies only their defaults and some decorators. */
export function extendsMappedType(type: EventClass): boolean {
  const base: EventClass = Object.getPrototypeOf(type);
  if (base.prototype === undefined) return false;
  return isMappedType(base) || extendsMappedType(base);
}

/** The start of the name does not suffice, because a class of the application can be called `PartialRefundEvent`. */
function isMappedType(type: EventClass): boolean {
  if (!MAPPED_TYPE.test(type.name) || aggregateIdProperty(type) !== undefined) return false;
  const isNameComputed = Object.getOwnPropertyDescriptor(type, 'name')?.get !== undefined;
  return isNameComputed || /(?:TypeClass|Type)$/.test(type.name) || rulesOf(type.prototype).size > 0;
}

/** `@Exclude()` and `@Sensitive()` do not count, because they do not say that receivers need the field. */
function hasInheritableDecorator(type: EventClass, key: string): boolean {
  if (rulesOf(type.prototype).has(key)) return true;
  if (!hasConverters(type)) return false;
  const toPlain: object[] = defaultMetadataStorage.findTransformMetadatas(type, key, TransformationType.CLASS_TO_PLAIN);
  return (
    (defaultMetadataStorage.findExposeMetadata(type, key) ?? defaultMetadataStorage.findTypeMetadata(type, key)) !==
      undefined ||
    hasTransform(type, key) ||
    toPlain.some((transform) => !('sensitivePaths' in transform))
  );
}

function isDecorated(eventClass: EventClass, key: string | symbol): boolean {
  return Reflect.getMetadataKeys(eventClass.prototype, key).length > 0;
}

function acceptsValue(eventClass: EventClass, key: string): boolean {
  return !(key in eventClass.prototype) && defaultMetadataStorage.findExcludeMetadata(eventClass, key) === undefined;
}

function instanceFieldsOf(eventClass: EventClass): ReadonlySet<string> {
  return blankFactoryOf(eventClass).fields;
}
