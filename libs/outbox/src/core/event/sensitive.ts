import { ConfigurationError } from '../support/errors.js';
import { MAX_ERROR_CHARACTERS } from '../support/log-text.js';
import { REMOVED_PATH } from '../support/url-paths.js';
import { type DateMarks, rememberDates } from './date-marks.js';
import type { EventHeaders } from './envelope.js';
import { isObject, parseLosslessJson, peekJson } from './json.js';
import { type Origin, rememberOrigin } from './origin.js';
import { addMarks, exposedNameOf, type FieldPath, marksOf } from './sensitive-marks.js';

/**
 * Masks a property in the dashboard, the CLI, and the library's logs and stored errors. Receivers get the real value.
 * It also works in a class that is nested in an event, and through Nest's mapped types, such as `PickType()`.
 *
 * @param members masks only these members of the property's value, such as `'street'` or `'geo.lat'`.
 * @throws ConfigurationError at class definition for an empty member name.
 */
export function Sensitive(...members: readonly string[]): PropertyDecorator {
  return (prototype, property) => {
    if (members.some((member) => typeof member !== 'string' || member.split('.').includes(''))) {
      throw new ConfigurationError(
        `@Sensitive() on ${prototype.constructor.name}.${String(property)} takes member names, such as 'street' or 'geo.lat'.`,
      );
    }
    const below = members.length === 0 ? [[]] : members.map((member) => member.split('.'));
    const paths = below.map((path) => [String(property), ...path]);
    addMarks(prototype, String(property), paths);
  };
}

/** Deeper than any payload that is accepted, and shallow enough for the stack. */
const MAX_DEPTH = 1000;
/** Limits the header that stores the paths. A dictionary of objects with `@Sensitive` adds a path for each key. */
const MAX_JSON_CHARACTERS = 2048;

/** Collects the `@Sensitive` paths of these instances, including those of nested instances and the names of `@Expose()`. */
export function sensitivePaths(...instances: readonly unknown[]): FieldPath[] {
  const found: FieldPath[] = [];
  const ancestors: object[] = [];

  function visit(value: object, at: FieldPath): void {
    if (ancestors.includes(value) || ancestors.length >= MAX_DEPTH) return;
    for (const mark of marksOf(Object.getPrototypeOf(value))) found.push([...at, ...mark]);
    ancestors.push(value);
    for (const [name, member] of entriesOf(value)) {
      if (isComposite(member)) visit(member, Array.isArray(value) ? at : [...at, name]);
    }
    ancestors.pop();
  }

  for (const instance of instances) if (isComposite(instance)) visit(instance, []);
  const paths = shortened(found);
  const renamed = paths.flatMap((path) => instances.flatMap((instance) => renamedPaths(instance, path)));
  return renamed.length === 0 ? paths : shortened([...paths, ...renamed]);
}

/** `instanceToPlain()` renames the fields below the object that it is called for, which can be at any level of the path. */
function renamedPaths(instance: unknown, path: FieldPath): FieldPath[] {
  let holders = [instance];
  const names = path.map((name) => {
    const objects = holders.flat(MAX_DEPTH).filter(isComposite);
    const exposed = [...new Set(objects.map(Object.getPrototypeOf))].map((prototype) => exposedNameOf(prototype, name));
    holders = objects.map((object) => memberOf(object, name));
    return exposed.find((other) => other !== name) ?? name;
  });
  return path.flatMap((name, level) =>
    names[level] === name ? [] : [[...path.slice(0, level), ...names.slice(level)]],
  );
}

/** Calls no getter, which may load a lazy relation. */
function memberOf(object: object, name: string): unknown {
  return object instanceof Map ? object.get(name) : Object.getOwnPropertyDescriptor(object, name)?.value;
}

/** Removes duplicates, and replaces the longest paths with their parents until all fit. That masks more, and never less. */
export function shortened(all: readonly FieldPath[]): FieldPath[] {
  const paths = [...new Map(all.map((path) => [JSON.stringify(path), path])).values()];
  const depth = paths.reduce((longest, { length }) => Math.max(longest, length), 0);
  if (depth <= 1 || JSON.stringify(paths).length <= MAX_JSON_CHARACTERS) return paths;
  return shortened(paths.map((path) => path.slice(0, depth - 1)));
}

function isComposite(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);
}

/** `@Type()` can turn a stored object into a Map. */
function entriesOf(value: object): [string, unknown][] {
  return value instanceof Map ? Array.from(value, ([key, member]) => [String(key), member]) : Object.entries(value);
}

export const MASK = '[sensitive]';

/** A copy of a JSON value with MASK at these paths. A text where a path expects an object is masked too. */
export function maskFields(value: unknown, paths: readonly FieldPath[]): unknown {
  if (paths.length === 0) return value;
  if (paths.some((path) => path.length === 0)) return MASK;
  if (Array.isArray(value)) return value.map((item) => maskFields(item, paths));
  if (!isObject(value)) return value === null ? null : MASK;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [name, maskFields(member, below(paths, name))]),
  );
}

/** The strings and numbers at and below these paths, as text. The keys of a Map count, because they are data. */
export function sensitiveValues(event: unknown, paths: readonly FieldPath[]): string[] {
  if (paths.length === 0) return [];
  const values: string[] = [];
  const seen = new Set<unknown>();
  const pending: [unknown, readonly FieldPath[]][] = [[event, paths]];
  for (const [value, left] of pending) {
    if (left.length === 0) continue;
    if (typeof value === 'string' || typeof value === 'number') values.push(String(value));
    if (typeof value !== 'object' || value === null) continue;
    const isWhole = left.some((path) => path.length === 0);
    // An event that is not validated yet may be circular.
    if (isWhole && seen.has(value)) continue;
    if (isWhole) seen.add(value);
    const keepsPaths = isWhole || Array.isArray(value);
    if (isWhole && value instanceof Map) pending.push([[...value.keys()], left]);
    for (const [name, member] of entriesOf(value)) pending.push([member, keepsPaths ? left : below(left, name)]);
  }
  return values;
}

function below(paths: readonly FieldPath[], name: string): FieldPath[] {
  return paths.filter(([first]) => first === name).map((path) => path.slice(1));
}

/** Shorter values occur in unrelated words and numbers too often. */
export const SHORTEST_MASKED_TEXT = 3;

/** The start of a part of a text, and the position after it. */
type Range = readonly [start: number, end: number];

/** Replaces each value in a text: as it is, as in a JSON string, and as in a URL. Overlapping values become one mask. */
export function maskText(text: string, values: readonly string[]): string {
  const forms = values
    .filter((value) => value.length >= SHORTEST_MASKED_TEXT)
    .flatMap((value) => [value, JSON.stringify(value).slice(1, -1), encodeURIComponent(value.toWellFormed())]);
  const mayBeCut = text.length >= MAX_ERROR_CHARACTERS || text.includes(REMOVED_PATH);
  const pieces = mayBeCut ? text.split(REMOVED_PATH) : [];
  const ranges = [...new Set(forms)].flatMap((form) => [...occurrences(text, form), ...cutOccurrences(pieces, form)]);
  let masked = '';
  let position = 0;
  for (const [start, end] of ranges.sort(([one], [other]) => one - other)) {
    if (start >= position) masked += text.slice(position, start) + MASK;
    position = Math.max(position, end);
  }
  return masked + text.slice(position);
}

function occurrences(text: string, form: string): Range[] {
  const ranges: Range[] = [];
  for (let at = text.indexOf(form); at !== -1; at = text.indexOf(form, at + form.length)) {
    ranges.push([at, at + form.length]);
  }
  return ranges;
}

/** Finds what is left of a sensitive value where the library has truncated an error text, or removed a path from it. */
function cutOccurrences(pieces: readonly string[], form: string): Range[] {
  const ranges: Range[] = [];
  let offset = 0;
  for (const piece of pieces) {
    const end = offset === 0 ? 0 : lengthOfRest(piece, form);
    if (end > 0) ranges.push([offset, offset + end]);
    const start = indexOfBeginning(piece, form);
    if (start !== -1) ranges.push([offset + start, offset + piece.length]);
    offset += piece.length + REMOVED_PATH.length;
  }
  return ranges;
}

/** How many characters at the start of the text are a later part of the value. */
function lengthOfRest(text: string, form: string): number {
  if (!form.includes(text.slice(0, SHORTEST_MASKED_TEXT))) return 0;
  if (text.length > SHORTEST_MASKED_TEXT && form.includes(text.slice(0, -1))) return text.length;
  for (let end = Math.min(text.length, form.length); end >= SHORTEST_MASKED_TEXT; end -= 1) {
    if (form.endsWith(text.slice(0, end))) return end;
  }
  return 0;
}

/** Where the value begins if the text ends within it, or -1. */
function indexOfBeginning(text: string, form: string): number {
  const beginning = form.slice(0, SHORTEST_MASKED_TEXT);
  for (let at = text.indexOf(beginning, text.length - form.length); at !== -1; at = text.indexOf(beginning, at + 1)) {
    // The last character may be a replaced half of a surrogate pair.
    if (form.startsWith(text.slice(at, -1))) return at;
  }
  return -1;
}

/**
 * Holds the sensitive paths of a stored event, for processes that do not have its class. Unlike a column, a header
 * follows the event through scheduling and the WAL, and costs an unmarked event nothing. It is removed on reading.
 */
export const MARKS_HEADER = 'outbox-sensitive';

/** Starts the entry of that header that holds the event's origin. It is stored among the paths, but is not one. */
export const ORIGIN_MARK = 'outbox:origin';

/** Starts the entry that holds the name of the emitted class, and then the paths of its dates. */
const DATES_MARK = 'outbox:dates';

/** Adds the paths, the origin and the dates to the JSON text of an event's headers. */
export function withMarks(
  headersJson: string,
  paths: readonly FieldPath[],
  origin?: Origin,
  dates?: DateMarks,
): string {
  const marks: (readonly unknown[])[] = [...paths];
  if (origin !== undefined) marks.push([ORIGIN_MARK, ...origin]);
  if (dates?.paths.length) marks.push([DATES_MARK, dates.className, ...dates.paths]);
  if (marks.length === 0) return headersJson;
  return JSON.stringify({ ...JSON.parse(headersJson), [MARKS_HEADER]: JSON.stringify(marks) });
}

/** Separates the paths, the origin and the dates from the other headers of a stored event. */
export function splitMarks(stored: EventHeaders): { headers: EventHeaders; paths?: readonly FieldPath[] } {
  const marks = stored?.[MARKS_HEADER];
  const paths = typeof marks === 'string' ? peekJson(marks) : undefined;
  if (!Array.isArray(paths) || !paths.every(Array.isArray)) {
    if (isObject(stored)) rememberOrigin(stored, undefined);
    return { headers: stored };
  }
  const { [MARKS_HEADER]: _marks, ...headers } = stored;
  rememberOrigin(headers, paths.find(([first]) => first === ORIGIN_MARK)?.slice(1));
  const [, _className, ...dates] = paths.find(([first]) => first === DATES_MARK) ?? [];
  rememberDates(headers, dates.filter(Array.isArray));
  return { headers, paths: paths.filter(([first]) => first !== ORIGIN_MARK && first !== DATES_MARK) };
}

/** A stored event as operators see it. `payload` is JSON text. */
export function maskStoredEvent<Stored extends { payload: string | undefined; headers: EventHeaders | undefined }>(
  stored: Stored,
): Stored {
  const { headers, paths } = splitMarks(stored.headers ?? {});
  if (paths === undefined || stored.payload === undefined) return stored;
  if (paths.length === 0) return { ...stored, headers };
  return { ...stored, headers, payload: JSON.stringify(maskFields(parseLosslessJson(stored.payload), paths)) };
}
