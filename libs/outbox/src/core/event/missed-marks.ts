import { types } from 'node:util';
import type { EventDefinition } from './definition.js';
import { isObject, isPlainObject } from './json.js';
import { PropertyWarning } from './schema-warnings.js';
import { type FieldPath, marksOf, sensitiveValues } from './sensitive.js';

const OTHER_KEY = new PropertyWarning(
  'a sensitive value is not masked, because a getter or toJSON() gives it another key in the stored payload. Add this key to "sensitive" of @OutboxEvent',
);

/** A search reads the whole payload, so only the first values of each mark get one. A dictionary has a mark for each key. */
const SEARCHES_PER_MARK = 10;
const MOST_MARKS = 100;
const SEARCHES = new WeakMap<EventDefinition, Map<string, number>>();

/** Short texts and numbers are too often equal by chance. */
const COMMON_VALUE = /^(.{0,2}|[\d.-]{0,5})$/;
const IDENTIFIER = /^[\p{ID_Start}_$][\p{ID_Continue}$]*$/u;

/** A string, number or boolean of the stored payload. */
interface Leaf {
  readonly path: FieldPath;
  readonly text: string;
  readonly isMasked: boolean;
}

/** Warns once about each key under which a marked value is stored unmasked, such as the field behind a getter. Never throws. */
export function warnAboutMissedMarks(
  definition: EventDefinition,
  event: object,
  json: string,
  marks: readonly FieldPath[],
): void {
  if (marks.length === 0) return;
  const searches = SEARCHES.get(definition) ?? new Map<string, number>();
  const missed: string[] = [];
  let leaves: Leaf[] | undefined;
  for (const mark of marks) {
    const name = mark.join('.');
    const count = searches.get(name) ?? 0;
    if (count >= SEARCHES_PER_MARK || searches.size >= MOST_MARKS) continue;
    try {
      const values = indirectValues(event, mark, 'direct');
      if (values.length === 0) continue;
      SEARCHES.set(definition, searches.set(name, count + 1));
      leaves ??= leavesOf(JSON.parse(json), [], marks);
      const renamed = findByName(leaves, mark);
      const paths = renamed.length > 0 ? renamed : findByValue(leaves, values);
      if (paths.length === 0) continue;
      searches.set(name, SEARCHES_PER_MARK);
      missed.push(...withoutDataKeys(event, paths));
    } catch {
      // The emit does not need this value, so a getter that throws must not fail it.
    }
  }
  if (missed.length > 0) OTHER_KEY.logOnce(definition, missed);
}

/** The values at a path that leads through a getter, a hidden property or an object with `toJSON()`. Others are stored at that path. */
function indirectValues(value: unknown, path: FieldPath, route: 'direct' | 'indirect'): unknown[] {
  if (types.isPromise(value)) value.catch(() => undefined); // an unhandled rejection would end the process
  const [name] = path;
  if (name === undefined) return route === 'direct' || value === undefined || value === null ? [] : [value];
  if (typeof value !== 'object' || value === null) return [];
  const inside = 'toJSON' in value ? 'indirect' : route;
  if (Array.isArray(value)) return value.flatMap((item) => indirectValues(item, path, inside));
  const own = Object.getOwnPropertyDescriptor(value, name);
  return indirectValues(Reflect.get(value, name), path.slice(1), own?.enumerable && !own.get ? inside : 'indirect');
}

function leavesOf(value: unknown, path: FieldPath, marks: readonly FieldPath[]): Leaf[] {
  if (value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => leavesOf(item, path, marks));
  if (isObject(value)) return Object.entries(value).flatMap(([key, member]) => leavesOf(member, [...path, key], marks));
  const isMasked = marks.some((mark) => mark.slice(0, path.length).every((name, index) => name === path[index]));
  return [{ path, text: comparable(String(value)), isMasked }];
}

/** Finds `_userEmail` and `user_email` for `userEmail`, whatever their value, unless something in them is masked. */
function findByName(leaves: readonly Leaf[], mark: FieldPath): FieldPath[] {
  const start = ({ path }: Leaf): FieldPath => path.slice(0, mark.length);
  const letters = (path: FieldPath): string => comparable(path.join('.').replaceAll(/[_$-]/g, ''));
  const wanted = letters(mark);
  const similar = leaves.filter((leaf) => letters(start(leaf)) === wanted);
  const masked = new Set(similar.filter(({ isMasked }) => isMasked).map((leaf) => start(leaf).join('.')));
  return similar.map(start).filter((path) => !masked.has(path.join('.')));
}

/** Finds the values that are stored, but masked nowhere. */
function findByValue(leaves: readonly Leaf[], values: readonly unknown[]): FieldPath[] {
  const texts = new Set(sensitiveValues(JSON.parse(JSON.stringify(values)), [[]]).map(comparable));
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
    for (const [key, member] of holder instanceof Map ? holder : Object.entries(holder)) {
      if (holder instanceof Map || isPlainObject(holder)) data.add(key);
      if (typeof member === 'object' && member !== null) holders.add(member);
    }
  }
  return paths.map((path) => {
    const end = path.findIndex((key) => !declared.has(key) && (data.has(key) || !IDENTIFIER.test(key)));
    return (end === -1 ? path : path.slice(0, end)).join('.') || '*';
  });
}
