import { getMetadataArgsStorage } from 'typeorm';
import type { EventClass } from '../event/definition.js';
import { extendsMappedType, namesKey } from '../event/validation/declared-fields.js';
import { InvalidEventError } from '../support/errors.js';

/**
 * Refuses a method's result that has a field which the event does not declare. The result is meant for the caller, and `save()`
 * returns the whole row.
 */
export function refuseOtherResult(method: string, eventClass: EventClass, result: object): void {
  const keys = Object.entries(result).flatMap(([key, value]) => (value === undefined ? [] : key));
  const problem = describeOthers(eventClass, result, keys);
  if (problem === undefined) return;
  throw new InvalidEventError(
    `${method} returns ${problem} Choose the event's fields with a mapping: @EmitsEvent(${eventClass.name}, (result) => ({ … })).`,
  );
}

/**
 * Refuses a payload that has taken a field which the event does not declare from an entity. Other sources are left to the compiler:
 * a key can be optional, or come from a sender's newer class, and would then fail only in production.
 */
export function refuseWholeEntity(eventClass: EventClass, source: unknown, payload: object): void {
  if (!isEntity(source)) return;
  const keys = Object.keys(payload).filter((key) => Object.hasOwn(source, key));
  const problem = describeOthers(eventClass, source, keys);
  if (problem === undefined) return;
  throw new InvalidEventError(
    `the entity ${source.constructor.name} has ${problem} Pass only the event's fields to createEvent(), or return only those from the mapping.`,
  );
}

/** Undefined if the class declares all keys, or has a schema or `toJSON()`, which chooses the keys itself. */
function describeOthers(eventClass: EventClass, source: object, keys: readonly string[]): string | undefined {
  if ('schema' in eventClass || 'toJSON' in eventClass.prototype) return undefined;
  const isMapped = extendsMappedType(eventClass);
  const others = keys.filter((key) => !(namesKey(eventClass, key) ?? !(isMapped || isEntity(source))));
  if (others.length === 0) return undefined;
  const hider = isMapped ? 'A mapped type such as PickType()' : 'A class that is compiled for a target below ES2022';
  const reason = others.some((key) => namesKey(eventClass, key) === undefined)
    ? ` ${hider} shows only the fields that have a decorator of class-validator or class-transformer.`
    : '';
  return `fields that ${eventClass.name} does not declare: ${others.join(', ')}. Nothing was stored.${reason}`;
}

function isEntity(value: unknown): value is object {
  return value != null && getMetadataArgsStorage().tables.some(({ target }) => target === value.constructor);
}
