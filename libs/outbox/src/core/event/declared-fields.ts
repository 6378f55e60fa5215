import 'reflect-metadata';
import { aggregateIdProperty, type EventClass } from './definition.js';
import { extendsEventSchema } from './event-schema.js';
import { blankFactoryOf } from './instantiate.js';

// A class can add fields to those of its schema. They belong to the event, whereas other unknown keys do not.

const INSTANCE_FIELDS = new WeakMap<EventClass, ReadonlySet<string>>();
const ASSIGNED_FIELD = /(?<=\bthis\.)[\w$]+(?=\s*=[^=])/g;

/** Whether the class declares a field of this name, as far as its compiled code shows. */
export function declaresField(eventClass: EventClass, key: string): boolean {
  if (key in eventClass.prototype) return false;
  return instanceFieldsOf(eventClass).has(key) || isDecorated(eventClass, key);
}

/** Whether the class could have been written for version 0.2.0, which ignored a static schema and needed `@AggregateId()`. */
export function mayPredateSchemas(eventClass: EventClass): boolean {
  return !extendsEventSchema(eventClass) && isDecorated(eventClass, aggregateIdProperty(eventClass) ?? '');
}

/**
 * Whether a field shows that `declaresField` can miss others. Without `useDefineForClassFields`, as in a Nest 10 project,
 * TypeScript removes a field that has no value, and only a decorator leaves a trace of it.
 */
export function isRemovedField(eventClass: EventClass, key: string): boolean {
  return declaresField(eventClass, key) && !instanceFieldsOf(eventClass).has(key);
}

function isDecorated(eventClass: EventClass, key: string | symbol): boolean {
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

/** Reads the source of a class and its parents, because a constructor that needs its arguments cannot be tried. */
function assignedFields(type: unknown): string[] {
  if (typeof type !== 'function') return [];
  const assigned = Function.prototype.toString.call(type).match(ASSIGNED_FIELD) ?? [];
  const staticFields = Object.keys(type);
  return [...assigned.filter((name) => !staticFields.includes(name)), ...assignedFields(Object.getPrototypeOf(type))];
}
