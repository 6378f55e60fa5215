import { types } from 'node:util';
import { mayLoadLazily, membersOf } from '../event/class-members.js';
import type { JsonObject } from '../event/json.js';

/** By prototype: whether each getter that has been tried reads a `#private` field. */
const READS_PRIVATE = new WeakMap<object, Map<string, boolean>>();
const FAILED = Symbol('the getter has thrown');

/**
 * The getters that read a `#private` field: they work on the instance, but throw on a copy of its public fields. Any other getter
 * runs once for each class, and never on the caller's object, which it might change.
 *
 * @param instance built from the JSON.
 */
export function privateGettersOf(instance: JsonObject): readonly string[] {
  const prototype: object = Object.getPrototypeOf(instance);
  const known = READS_PRIVATE.get(prototype) ?? new Map<string, boolean>();
  READS_PRIVATE.set(prototype, known);
  const candidates = membersOf(prototype).getters.filter((getter) => known.get(getter) !== false);
  if (candidates.length === 0 || mayLoadLazily(instance)) return [];
  for (const getter of candidates.filter((one) => !known.has(one))) {
    const copy: JsonObject = Object.create(prototype, Object.getOwnPropertyDescriptors(instance));
    if (readGetter(copy, getter) !== FAILED) known.set(getter, false);
    else if (readGetter(instance, getter) !== FAILED) known.set(getter, true);
  }
  return candidates.filter((getter) => known.get(getter));
}

/** A getter may need a field that this event does not have, so its error is a result like any other. */
export function readGetter(instance: JsonObject, getter: string): unknown {
  try {
    const value = instance[getter];
    if (!types.isPromise(value)) return value;
    value.catch(() => undefined); // an unhandled rejection would end the process
    return undefined;
  } catch {
    return FAILED;
  }
}
