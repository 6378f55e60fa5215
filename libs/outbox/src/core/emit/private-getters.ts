import { types } from 'node:util';
import { mayLoadLazily, membersOf } from '../event/class-members.js';
import { isPlainObject, type JsonObject } from '../event/json.js';

/** By prototype: whether each getter that has been tried reads a `#private` field. */
const READS_PRIVATE = new WeakMap<object, Map<string, boolean>>();
const FAILED = Symbol('the getter has thrown');

/**
 * The getters that read a `#private` field: they work on an instance, but throw on a copy of its public fields. Any other getter
 * runs once for each class, and only on copies, because it might change the caller's object.
 */
export function privateGettersOf(sent: JsonObject, received: JsonObject): readonly string[] {
  const prototype: object = Object.getPrototypeOf(received);
  const known = READS_PRIVATE.get(prototype) ?? new Map<string, boolean>();
  READS_PRIVATE.set(prototype, known);
  const candidates = membersOf(prototype).getters.filter((getter) => known.get(getter) !== false);
  if (candidates.length === 0 || mayLoadLazily(sent)) return [];
  for (const getter of candidates.filter((one) => !known.has(one))) {
    const copy: JsonObject = Object.setPrototypeOf(copyOfFields({ ...sent }), prototype);
    if (readGetter(copy, getter) !== FAILED) known.set(getter, false);
    else if (readGetter(sent, getter) !== FAILED) known.set(getter, true);
  }
  return candidates.filter((getter) => known.get(getter));
}

/** Copies the lists and plain objects in a value. Instances are shared, because a copy would lack their private state. */
function copyOfFields(value: unknown, copies = new Map<object, object>()): unknown {
  if (!Array.isArray(value) && !isPlainObject(value)) return value;
  const known = copies.get(value);
  if (known !== undefined) return known;
  const copy = Array.isArray(value) ? [] : {};
  copies.set(value, copy);
  return Object.assign(
    copy,
    Object.fromEntries(Object.entries(value).map(([key, member]) => [key, copyOfFields(member, copies)])),
  );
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
