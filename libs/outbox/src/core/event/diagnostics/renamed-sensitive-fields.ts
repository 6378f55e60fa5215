import type { EventDefinition } from '../definition.js';
import { isObject } from '../json.js';
import { type FieldPath, marksOf } from '../sensitive.js';
import { PropertyWarning } from '../validation/schema-warnings.js';

const OTHER_KEY = new PropertyWarning(
  'a sensitive value is not masked, because a getter or toJSON() gives it another key in the stored payload. Mark this key with @Sensitive(), or add its full path to "sensitive" of @OutboxEvent',
);

/** A search parses the payload, so only the first events of each class get one. */
const MOST_SEARCHES = 100;
const SEARCHES = new WeakMap<EventDefinition, number>();

/**
 * Warns once about each unmarked key of the stored payload whose name resembles a mark, such as the field behind a getter. It
 * compares no values and calls no getter, which may change the event or load a lazy relation.
 */
export function warnAboutRenamedSensitiveFields(
  definition: EventDefinition,
  event: object,
  json: string,
  marks: readonly FieldPath[],
): void {
  const searches = SEARCHES.get(definition) ?? 0;
  if (searches >= MOST_SEARCHES) return;
  const indirect = marks.filter((mark) => mayBeRenamed(event, mark));
  if (indirect.length === 0) return;
  SEARCHES.set(definition, searches + 1);
  const payload: unknown = JSON.parse(json);
  const declared = marksOf(event).map((mark) => mark.join());
  const renamed = indirect.flatMap((mark) =>
    similarPaths(payload, mark)
      .filter((path) => !marks.some((other) => overlaps(other, path)))
      .map((path) => (declared.includes(mark.join()) ? path : withoutDataKeys(path, marks)).join('.')),
  );
  OTHER_KEY.logOnce(definition, [...new Set(renamed)]);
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

/** Whether one path begins with the other. */
function overlaps(one: FieldPath, other: FieldPath): boolean {
  return one.slice(0, other.length).every((name, index) => name === other[index]);
}

/** The way to a nested class's mark can have keys of a dictionary, which can be personal data. Only the renamed keys are shown. */
function withoutDataKeys(path: FieldPath, marks: readonly FieldPath[]): FieldPath {
  return path.map((key) => (marks.some((mark) => mark.includes(key)) ? '*' : key));
}
