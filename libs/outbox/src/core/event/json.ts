import { UnexpectedStateError } from '../support/errors.js';

/** Twice the depth that emit accepts, and well below what exhausts the stack. */
const MAX_DEPTH = 1000;
/** A double holds every number that has at most 15 digits and a two-digit exponent. */
const MAY_BE_ROUNDED = /^[\d.]{16}|[eE][+-]?\d{3}/;
const NUMBER = /[\d.eE+-]+/y;

/** Valid JSON that `JSON.parse` would change. The message names the cause and never contains a value. */
export class InexactJsonError extends UnexpectedStateError {}

/** Callbacks of a scan. Positions are offsets in the text. */
interface Visitor {
  onRoundedNumber?(start: number, end: number, level: Level): void;
  /** Called at the end of each member of an object. The outermost object has depth 1. */
  onMember?(name: string, valueText: string, level: Level, depth: number): void;
}

/** An object or array that the scan is inside of. */
interface Level {
  /** The text of each finished member, by name. */
  members?: Map<string, string>;
  name?: string;
  valueStart: number;
}

/**
 * Parses JSON, skipping a byte order mark.
 *
 * @throws SyntaxError for invalid JSON; InexactJsonError for a number that would be rounded, a name that is repeated with
 *   another value, and excessive nesting.
 */
export function parseExactJson(text: string): unknown {
  const value: unknown = JSON.parse(withoutByteOrderMark(text));
  scan(text, { onRoundedNumber: rejectNumber, onMember: requireSingleValue });
  return value;
}

/**
 * Like `parseExactJson`, for the text of a `jsonb` value, which has no repeated names and no exponents, and rarely
 * needs the scan.
 */
export function parseStoredJson(text: string): unknown {
  return /(?:^|[ [])-?[\d.]{16}/.test(text) ? parseExactJson(text) : JSON.parse(text);
}

/**
 * Parses the JSON of a sender that cannot be changed. A number that would be rounded becomes a string with its text,
 * and a repeated name has its last value. Whatever `parseExactJson` accepts has the same value here.
 *
 * @throws SyntaxError for invalid JSON; InexactJsonError for excessive nesting.
 */
export function parseLosslessJson(text: string): unknown {
  const value: unknown = JSON.parse(withoutByteOrderMark(text));
  const quoted = withQuotedNumbers(text);
  return quoted === text ? value : JSON.parse(withoutByteOrderMark(quoted));
}

/** Prepares a text for another JSON parser, so that it rounds no number. A text that is not valid is left unchanged. */
export function quoteRoundedNumbers(text: string): string {
  try {
    const quoted = withQuotedNumbers(text);
    return quoted === text || peekJson(text) === undefined ? text : quoted;
  } catch {
    return text; // It is nested too deeply, which the inbox reports when it reads the message.
  }
}

/**
 * The text of a member of the outermost object, as it was written. The text must be valid JSON.
 *
 * @throws InexactJsonError for excessive nesting.
 */
export function memberText(text: string, wanted: string): string | undefined {
  let found: string | undefined;
  scan(text, {
    onMember(name, valueText, _level, depth) {
      if (depth === 1 && name === wanted) found = valueText.trim();
    },
  });
  return found;
}

export function isNestedWithin(text: string, maxDepth: number): boolean {
  try {
    scan(text, {}, maxDepth);
    return true;
  } catch {
    return false;
  }
}

/** For recognizing a message's format only, because numbers may be rounded. Undefined for invalid JSON. */
export function peekJson(text: string): unknown {
  try {
    return JSON.parse(withoutByteOrderMark(text));
  } catch {
    return undefined;
  }
}

function withoutByteOrderMark(text: string): string {
  return text.startsWith('\uFEFF') ? text.slice(1) : text;
}

function withQuotedNumbers(text: string): string {
  let quoted = '';
  let copied = 0;
  scan(text, {
    onRoundedNumber(start, end) {
      quoted += `${text.slice(copied, start)}"${text.slice(start, end)}"`;
      copied = end;
    },
  });
  return quoted + text.slice(copied);
}

/** Ends for any text, but its findings hold only for valid JSON. */
function scan(text: string, { onMember, onRoundedNumber }: Visitor, maxDepth = MAX_DEPTH): void {
  const outer: Level[] = [];
  let level: Level = { valueStart: 0 };
  let stringStart = 0;
  for (let at = 0; at < text.length; at += 1) {
    const character = text.charAt(at);
    if (character === '"') {
      stringStart = at;
      at = closingQuote(text, at);
    } else if (character === ':' && onMember) {
      level.name = unescapeName(text.slice(stringStart + 1, closingQuote(text, stringStart)));
      level.valueStart = at + 1;
    } else if (character === '{' || character === '[') {
      if (outer.push(level) > maxDepth) throw new InexactJsonError(`it is nested deeper than ${maxDepth} levels`);
      level = { valueStart: 0 };
    } else if (character === ',' || character === '}' || character === ']') {
      if (level.name !== undefined) onMember?.(level.name, text.slice(level.valueStart, at), level, outer.length);
      if (character !== ',') level = outer.pop() ?? level;
    } else if (character >= '0' && character <= '9') at = visitNumber(text, at, level, onRoundedNumber) - 1;
  }
}

function closingQuote(text: string, opening: number): number {
  for (let at = text.indexOf('"', opening + 1); at !== -1; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text[at - backslashes - 1] === '\\') backslashes += 1;
    if (backslashes % 2 === 0) return at;
  }
  return text.length;
}

function unescapeName(name: string): string {
  return name.includes('\\') ? JSON.parse(`"${name}"`) : name;
}

function requireSingleValue(name: string, valueText: string, level: Level): void {
  level.members ??= new Map();
  const earlier = level.members.get(name);
  if (earlier !== undefined && earlier.trim() !== valueText.trim()) {
    throw new InexactJsonError(`${quote(name)} is ambiguous, because it occurs twice with different values`);
  }
  level.members.set(name, valueText);
}

function rejectNumber(start: number, _end: number, { name }: Level): never {
  const place = name === undefined ? `at position ${start}` : quote(name);
  throw new InexactJsonError(`the number ${place} would be rounded by JavaScript; send it as a string`);
}

/** Returns the position after the number. */
function visitNumber(text: string, start: number, level: Level, onRounded: Visitor['onRoundedNumber']): number {
  NUMBER.lastIndex = start;
  const end = NUMBER.test(text) ? NUMBER.lastIndex : text.length;
  if (!isExact(text.slice(start, end))) onRounded?.(text[start - 1] === '-' ? start - 1 : start, end, level);
  return end;
}

/** Whether a double holds the number. Allows the extra digits that other languages print: 0.10000000000000001. */
function isExact(literal: string): boolean {
  if (!MAY_BE_ROUNDED.test(literal)) return true;
  const value = Number(literal);
  if (!Number.isFinite(value)) return false;
  if (String(value) === literal) return true;
  const digits = significantDigits(literal);
  if (digits === significantDigits(String(value))) return true;
  const isFloat = /e/i.test(literal) || !Number.isInteger(value);
  return isFloat && digits.length <= 100 && digits === significantDigits(value.toPrecision(digits.length));
}

function significantDigits(literal: string): string {
  return /[1-9](?:\d*[1-9])?/.exec(literal.replace(/e.*/i, '').replace('.', ''))?.[0] ?? '';
}

function quote(name: string): string {
  return JSON.stringify(name.slice(0, 100));
}

export type JsonObject = Record<string, unknown>;

export function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** An object or an array. */
export function isComposite(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/** Also true for object literals of another realm, such as Jest's. */
export function isPlainObject(value: unknown): value is JsonObject {
  return isObject(value) && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
}

/** An object of a class, such as a Date or an entity. */
export function isInstance(value: unknown): value is JsonObject {
  return isObject(value) && !isPlainObject(value);
}

/** The value at a path of member names; undefined if the path does not exist. */
export function memberAt(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((parent, name) => (isObject(parent) ? parent[name] : undefined), value);
}

/** Copies arrays and plain objects with every key, including `__proto__`. */
export function copyJson(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyJson);
  if (!isPlainObject(value)) return value;
  const copy = { ...value };
  for (const key of Object.keys(copy)) copy[key] = copyJson(copy[key]);
  return copy;
}

/** The value as JSON carries it. Undefined if it cannot be read, or has no JSON form. */
export function jsonOf(read: () => unknown): unknown {
  try {
    return JSON.parse(JSON.stringify(read()));
  } catch {
    return undefined;
  }
}

/** A replacer for `JSON.stringify`, which throws for a bigint. */
export function bigintAsText(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}
