import type { EventDefinition } from './definition.js';
import { isObject } from './json.js';
import { PropertyWarning } from './schema-warnings.js';
import { type FieldPath, marksOf } from './sensitive.js';

const OTHER_KEY = new PropertyWarning(
  'a sensitive value is not masked, because a getter or toJSON() gives it another key in the stored payload. Add this key to "sensitive" of @OutboxEvent',
);

/** A search parses the payload, so only the first events of each class get one. */
const MOST_SEARCHES = 100;
const SEARCHES = new WeakMap<EventDefinition, number>();

/**
 * Warns once about each unmarked key of the stored payload whose name resembles a mark, such as the field behind a getter. It
 * compares no values and calls no getter, which may change the event or load a lazy relation.
 */
export function warnAboutMissedMarks(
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
  const missed = indirect.flatMap((mark) =>
    similarPaths(payload, mark)
      .filter((path) => !marks.some((other) => overlaps(other, path)))
      .map((path) => withoutDataKeys(event, mark, path).join('.')),
  );
  OTHER_KEY.logOnce(definition, [...new Set(missed)]);
}

/** Whether the path leads through a getter, a hidden property or an object with `toJSON()`. */
function mayBeRenamed(value: unknown, path: FieldPath): boolean {
  const [name] = path;
  if (name === undefined || typeof value !== 'object' || value === null) return false;
  if ('toJSON' in value) return true;
  if (Array.isArray(value)) return value.some((item) => mayBeRenamed(item, path));
  const own = Object.getOwnPropertyDescriptor(value, name);
  return own?.enumerable && !own.get ? mayBeRenamed(own.value, path.slice(1)) : name in value;
}

/** For `userEmail`, finds `userEmail`, `_userEmail`, `user_email` and `props.userEmail`, unless they are null. */
function similarPaths(value: unknown, mark: FieldPath): FieldPath[] {
  const [name] = mark;
  if (name === undefined) return value === null ? [] : [[]];
  if (Array.isArray(value)) return value.flatMap((item) => similarPaths(item, mark));
  if (!isObject(value)) return [];
  const wanted = lettersOf(name);
  return Object.keys(value).flatMap((key) => {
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

/** The path to the mark of a deeply nested class can have the key of a dictionary, which can be personal data. */
function withoutDataKeys(event: object, mark: FieldPath, path: FieldPath): FieldPath {
  return mark.length <= 2 || marksOf(event).some((declared) => declared.join() === mark.join())
    ? path
    : path.slice(0, 1);
}
