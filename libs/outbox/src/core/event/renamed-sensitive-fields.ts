import { isComposite, isObject } from './json.js';
import { SHORTEST_MASKED_TEXT, sensitiveValues, shortened } from './sensitive.js';
import type { FieldPath } from './sensitive-marks.js';

/**
 * Adds the stored keys that a getter or `toJSON()` may have given to sensitive values: those with a similar name, and those
 * with the same value. It calls no getter of a class, which may change the event or load a lazy relation.
 */
export function withRenamedPaths(marks: FieldPath[], event: object, json: string): FieldPath[] {
  const indirect = marks.filter((mark) => mayBeRenamed(event, mark));
  if (indirect.length === 0) return marks;
  const payload: unknown = JSON.parse(json);
  const values = new Set(sensitiveValues(event, indirect).filter(({ length }) => length >= SHORTEST_MASKED_TEXT));
  return shortened([...marks, ...indirect.flatMap((mark) => similarPaths(payload, mark)), ...pathsTo(values, payload)]);
}

function pathsTo(values: ReadonlySet<string>, json: unknown): FieldPath[] {
  if (!isComposite(json)) return typeof json !== 'boolean' && json !== null && values.has(String(json)) ? [[]] : [];
  if (Array.isArray(json)) return json.flatMap((item) => pathsTo(values, item));
  return Object.entries(json).flatMap(([key, member]) => pathsTo(values, member).map((below) => [key, ...below]));
}

/** Whether the path leads through a getter, a hidden property or an object with `toJSON()`. */
function mayBeRenamed(value: unknown, path: FieldPath): boolean {
  const [name] = path;
  if (name === undefined || typeof value !== 'object' || value === null) return false;
  if (typeof Reflect.get(value, 'toJSON') === 'function') return true;
  if (Array.isArray(value)) return value.some((item) => mayBeRenamed(item, path));
  const own = Object.getOwnPropertyDescriptor(value, name);
  if (own === undefined) return name in (Object.getPrototypeOf(value) ?? {});
  return !own.enumerable || own.get !== undefined || mayBeRenamed(own.value, path.slice(1));
}

/** For `userEmail`, finds `userEmail`, `_userEmail`, `user_email` and `props.userEmail`, unless they are null. */
function similarPaths(value: unknown, mark: FieldPath): FieldPath[] {
  const [name] = mark;
  if (name === undefined) return value === null || value === undefined ? [] : [[]];
  if (Array.isArray(value)) return value.flatMap((item) => similarPaths(item, mark));
  if (!isObject(value)) return [];
  const wanted = lettersOf(name);
  // A key that is stored was not renamed, but toJSON() may have kept the field behind it too.
  const keys = Object.hasOwn(value, name) ? [name, `_${name}`] : Object.keys(value);
  return keys.flatMap((key) => {
    const letters = lettersOf(key);
    if (letters !== wanted && letters !== 'props') return [];
    return similarPaths(value[key], letters === wanted ? mark.slice(1) : mark).map((below) => [key, ...below]);
  });
}

function lettersOf(key: string): string {
  return key.replaceAll(/[_$-]/g, '').toLowerCase();
}
