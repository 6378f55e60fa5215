import type { EventDefinition } from './definition.js';
import { isObject, isPlainObject } from './json.js';
import { PropertyWarning } from './schema-warnings.js';
import { type FieldPath, marksOf } from './sensitive.js';

const OTHER_KEY = new PropertyWarning(
  'a sensitive value is not masked, because a getter or toJSON() gives it another key in the stored payload. Add this key to "sensitive" of @OutboxEvent',
);

/** A search reads the whole payload, so only the first events of each class get one. */
const MOST_SEARCHES = 100;
const SEARCHES = new WeakMap<EventDefinition, number>();

/** Short texts and numbers are too often equal by chance. */
const COMMON_VALUE = /^(.{0,2}|[\d.-]{0,5})$/;
const IDENTIFIER = /^[\p{ID_Start}_$][\p{ID_Continue}$]*$/u;

/** A string, number or boolean of the stored payload. */
interface Leaf {
  readonly path: FieldPath;
  readonly text: string;
  readonly isMasked: boolean;
}

/**
 * Warns once about each key under which a marked value is stored unmasked, such as the field behind a getter. It does not call
 * the getter, which may change the event or load a lazy relation.
 */
export function warnAboutMissedMarks(
  definition: EventDefinition,
  event: object,
  json: string,
  marks: readonly FieldPath[],
): void {
  try {
    search(definition, event, json, marks);
  } catch {
    // An object that toJSON() omits can be anything, such as an array that contains itself. A warning must not fail the emit.
  }
}

function search(definition: EventDefinition, event: object, json: string, marks: readonly FieldPath[]): void {
  const searches = SEARCHES.get(definition) ?? 0;
  if (searches >= MOST_SEARCHES) return;
  const indirect = marks
    .map((mark) => ({ mark, values: indirectValues(event, mark, 'direct') }))
    .filter(({ values }) => values.length > 0);
  if (indirect.length === 0) return;
  SEARCHES.set(definition, searches + 1);
  const leaves = leavesOf(JSON.parse(json), [], marks);
  const keys = [...new Map(leaves.map((leaf) => [leaf.path.join('.'), leaf])).values()];
  const missed = indirect.flatMap(({ mark, values }) => {
    const renamed = findByName(keys, mark);
    return renamed.length > 0 ? renamed : findByValue(leaves, values);
  });
  if (missed.length > 0) OTHER_KEY.logOnce(definition, withoutDataKeys(event, missed));
}

/**
 * The values at a path that leads through a getter, a hidden property or an object with `toJSON()`. Others are stored at that
 * path. A value that only a getter could tell is undefined.
 */
function indirectValues(value: unknown, path: FieldPath, route: 'direct' | 'indirect'): unknown[] {
  const [name] = path;
  if (name === undefined || typeof value !== 'object' || value === null) return route === 'direct' ? [] : [value];
  const inside = 'toJSON' in value ? 'indirect' : route;
  if (Array.isArray(value)) return value.flatMap((item) => indirectValues(item, path, inside));
  const own = Object.getOwnPropertyDescriptor(value, name);
  const isHidden = name in value && !(own?.enumerable && !own.get);
  return indirectValues(own?.value, path.slice(1), isHidden ? 'indirect' : inside);
}

function leavesOf(value: unknown, path: FieldPath, marks: readonly FieldPath[]): Leaf[] {
  if (value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => leavesOf(item, path, marks));
  if (isObject(value)) return Object.entries(value).flatMap(([key, member]) => leavesOf(member, [...path, key], marks));
  const isMasked = marks.some((mark) => mark.slice(0, path.length).every((name, index) => name === path[index]));
  return [{ path, text: comparable(String(value)), isMasked }];
}

/** Finds `_userEmail`, `user_email` and `props.userEmail` for `userEmail`, unless something in them is masked. */
function findByName(leaves: readonly Leaf[], mark: FieldPath): FieldPath[] {
  const wanted = lettersOf(mark);
  const similar = leaves.flatMap(({ path, isMasked }) => {
    const starts = [path.slice(0, mark.length), path.slice(0, mark.length + 1)];
    const start = starts.find((one) => lettersOf(one) === wanted);
    return start === undefined ? [] : { start, isMasked };
  });
  const masked = new Set(similar.filter(({ isMasked }) => isMasked).map(({ start }) => start.join('.')));
  return similar.map(({ start }) => start).filter((path) => !masked.has(path.join('.')));
}

function lettersOf(path: FieldPath): string {
  return comparable(
    path
      .join('.')
      .replaceAll(/[_$-]/g, '')
      .replaceAll(/\bprops\./g, ''),
  );
}

/** Finds the values that are stored, but masked nowhere. */
function findByValue(leaves: readonly Leaf[], values: readonly unknown[]): FieldPath[] {
  const known = values.filter((value) => typeof value === 'string' || typeof value === 'number');
  const texts = new Set(known.map((value) => comparable(String(value))));
  for (const { text, isMasked } of leaves) if (isMasked) texts.delete(text);
  return leaves.filter(({ text }) => texts.has(text) && !COMMON_VALUE.test(text)).map(({ path }) => path);
}

function comparable(text: string): string {
  return text.trim().toLowerCase();
}

/** Ends each path before a key that can be personal data: one of a map or a plain object, unless a mark names it. */
function withoutDataKeys(event: object, paths: readonly FieldPath[]): string[] {
  const declared = new Set(Object.keys(event));
  const data = new Set<unknown>();
  const holders = new Set([event]);
  for (const holder of holders) {
    for (const name of marksOf(holder).flat()) declared.add(name);
    for (const [key, member] of holder instanceof Map ? holder : storedMembers(holder)) {
      if (holder instanceof Map || isPlainObject(holder)) data.add(key);
      if (typeof member === 'object' && member !== null && !ArrayBuffer.isView(member)) holders.add(member);
    }
  }
  return paths.map((path) => {
    const end = path.findIndex((key) => !declared.has(key) && (data.has(key) || !IDENTIFIER.test(key)));
    return (end === -1 ? path : path.slice(0, end)).join('.') || '*';
  });
}

/** Like `Object.entries`, without calling a getter. */
function storedMembers(holder: object): [string, unknown][] {
  return Object.keys(holder).map((key) => [key, Object.getOwnPropertyDescriptor(holder, key)?.value]);
}
