import { isObject } from './json.js';
import { sensitivePaths, sensitiveValues } from './sensitive.js';
import { marksOf } from './sensitive-marks.js';
import { spellingOf } from './spelling.js';

// An error can quote a sensitive value in any form that it has had on its way to a handler: as stored, or after an upcast, a
// schema or `@Transform`. These forms are kept with the payload object, which every place that reports an error has.

type ReadValues = () => readonly string[];

const READERS = new WeakMap<object, readonly ReadValues[]>();

/** @param read is called only if the event fails. */
export function addValuesToMask(payload: unknown, read: ReadValues): void {
  if (isObject(payload)) READERS.set(payload, [...(READERS.get(payload) ?? []), read]);
}

/** The sensitive values that have been added for this payload. */
export function valuesToMask(payload: unknown): string[] {
  return (isObject(payload) && READERS.get(payload)?.flatMap((read) => read())) || [];
}

/** The payloads that were stored without sensitive paths. A copy, such as one that a transport has made, is not among them. */
export const UNMARKED_PAYLOADS = new WeakSet<object>();

/** Returns the copy, whose values then also count for the payload that it was made from. */
export function trackCopy<Copy>(payload: unknown, copy: Copy): Copy {
  addValuesToMask(payload, () => valuesToMask(copy));
  return copy;
}

/** Returns the handler's instance, whose sensitive values then count for the payload that it was built from. */
export function trackInstance(payload: unknown, instance: object): object {
  const beforeHandler = sensitiveValues(instance, marksOf(Object.getPrototypeOf(instance)));
  addValuesToMask(payload, () => [...beforeHandler, ...currentValues(payload, instance)]);
  return instance;
}

/**
 * Includes the copies that a transform has trimmed or changed in case. If it has moved a sensitive value to another key, any
 * value that it has changed may be that one.
 */
function currentValues(payload: unknown, instance: object): string[] {
  try {
    const paths = sensitivePaths(instance);
    const isMoved = paths.some(
      (path) => sensitiveValues(payload, [path]).length > 0 && sensitiveValues(instance, [path]).length === 0,
    );
    const stored = new Set(sensitiveValues(payload, [[]]));
    const changed = sensitiveValues(instance, [[]]).filter((value) => !stored.has(value));
    const marked = sensitiveValues(instance, paths);
    const spellings = new Set(marked.map(spellingOf));
    return [...marked, ...changed.filter((value) => isMoved || spellings.has(spellingOf(value)))];
  } catch {
    return []; // A getter that throws must not keep the handler's own error from being reported.
  }
}
