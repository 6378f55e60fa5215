import { MAX_ERROR_CHARACTERS } from '../../support/log-text.js';
import type { EventHeaders } from '../envelope.js';
import { parseLosslessJson, peekJson } from '../exact-json.js';
import { isObject } from '../json-object.js';
import type { FieldPath } from './sensitive.decorator.js';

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

/** The strings and numbers at and below these paths, as text. */
export function sensitiveValues(event: unknown, paths: readonly FieldPath[]): string[] {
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
    for (const [name, member] of Object.entries(value)) pending.push([member, keepsPaths ? left : below(left, name)]);
  }
  return values;
}

function below(paths: readonly FieldPath[], name: string): FieldPath[] {
  return paths.filter(([first]) => first === name).map((path) => path.slice(1));
}

/** Shorter values occur in unrelated words and numbers too often. */
const SHORTEST_MASKED_TEXT = 3;

/** The start of a part of a text, and the position after it. */
type Range = readonly [start: number, end: number];

/** Replaces each value in a text: as it is, as in a JSON string, and as in a URL. Overlapping values become one mask. */
export function maskText(text: string, values: readonly string[]): string {
  const forms = values
    .filter((value) => value.length >= SHORTEST_MASKED_TEXT)
    .flatMap((value) => [value, JSON.stringify(value).slice(1, -1), encodeURIComponent(value.toWellFormed())]);
  const ranges = [...new Set(forms)].flatMap((form) => [...occurrences(text, form), ...cutOccurrence(text, form)]);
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

/** The library shortens long errors, which can leave the beginning of a value at the end. */
function cutOccurrence(text: string, form: string): Range[] {
  if (text.length < MAX_ERROR_CHARACTERS) return [];
  const beginning = form.slice(0, SHORTEST_MASKED_TEXT);
  for (let at = text.indexOf(beginning, text.length - form.length); at !== -1; at = text.indexOf(beginning, at + 1)) {
    // The last character may be a replaced half of a surrogate pair.
    if (form.startsWith(text.slice(at, -1))) return [[at, text.length]];
  }
  return [];
}

/**
 * Holds the sensitive paths of a stored event, for processes that do not have its class. Unlike a column, a header
 * follows the event through scheduling and the WAL, and costs an unmarked event nothing. It is removed on reading.
 */
const MARKS_HEADER = 'outbox-sensitive';

/** Adds the paths to the JSON text of an event's headers. */
export function withMarks(headersJson: string, paths: readonly FieldPath[]): string {
  if (paths.length === 0) return headersJson;
  return JSON.stringify({ ...JSON.parse(headersJson), [MARKS_HEADER]: JSON.stringify(paths) });
}

/** Separates the paths from the other headers of a stored event. */
export function splitMarks(stored: EventHeaders): { headers: EventHeaders; paths?: readonly FieldPath[] } {
  const marks = stored?.[MARKS_HEADER];
  const paths = typeof marks === 'string' ? peekJson(marks) : undefined;
  if (!Array.isArray(paths) || !paths.every(Array.isArray)) return { headers: stored };
  const { [MARKS_HEADER]: _marks, ...headers } = stored;
  return { headers, paths };
}

/** A stored event as operators see it. `payload` is JSON text. */
export function maskStoredEvent<Stored extends { payload: string | undefined; headers: EventHeaders | undefined }>(
  stored: Stored,
): Stored {
  const { headers, paths } = splitMarks(stored.headers ?? {});
  if (paths === undefined || stored.payload === undefined) return stored;
  return { ...stored, headers, payload: JSON.stringify(maskFields(parseLosslessJson(stored.payload), paths)) };
}
