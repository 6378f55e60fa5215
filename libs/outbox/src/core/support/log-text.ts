import { OutboxError } from './errors.js';

/** A fixed phrase with fields, `phrase key=value …`, so that logs can be searched by phrase. Never a payload or secret. */
export function logLine(phrase: string, fields: Readonly<Record<string, string | number | undefined>>): string {
  const pairs = Object.entries(fields).filter(([, value]) => value !== undefined);
  return [
    phrase,
    ...pairs.map(([key, value]) => `${key}=${typeof value === 'number' ? value : JSON.stringify(value)}`),
  ].join(' ');
}

/** Quotes a word of a suggested command, if a shell needs that. */
export function shellWord(text: string): string {
  return /^[\w.:/@-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

export const MAX_ERROR_CHARACTERS = 1000;
const MAX_CAUSES = 3;
/** No other members of a thrown value are read, because they may hold credentials, as a request's headers do. */
const TEXT_KEYS = ['message', 'error', 'reason'];
const MAX_DETAILS = 20;
const MAX_DETAIL_DEPTH = 3;

/**
 * Text of anything that was thrown, fit for a `text` column and a log line: at most 1,000 characters, no NUL
 * (PostgreSQL refuses it with 22021), no lone surrogates, at most three causes deep. Never throws itself.
 */
export function describeError(thrown: unknown): string {
  const parts: string[] = [];
  let current = thrown;
  for (let depth = 0; depth < MAX_CAUSES && (depth === 0 || current !== undefined); depth += 1) {
    parts.push(describeOne(current));
    current = readProperty(current, 'cause');
  }
  return storableText(parts.join(': caused by '));
}

/** Makes any text storable: cut to 1,000 characters, NUL and lone surrogates replaced by U+FFFD. */
export function storableText(text: string): string {
  return text.slice(0, MAX_ERROR_CHARACTERS).toWellFormed().replaceAll('\u0000', '\uFFFD');
}

function describeOne(thrown: unknown): string {
  if (typeof thrown === 'object' && thrown !== null) {
    const name = readText(thrown, 'name') ?? 'Error';
    const code = readText(thrown, 'code');
    const message = readText(thrown, 'message') ?? '(no message)';
    const details =
      name === 'InboxRefusedError' ? textOf(readProperty(thrown, 'problems') ?? '') : detailsOf(thrown, message, code);
    return `${name}${code === undefined ? '' : ` [${code}]`}: ${message}${details && ` (${details})`}`;
  }
  return `thrown ${typeof thrown}: ${textOf(thrown)}`;
}

/** What the value, its `response` and its `body` add to its message and code, as for an HttpException of Nest. */
function detailsOf(thrown: object, message: string, code: string | undefined): string {
  try {
    if (thrown instanceof OutboxError) return '';
    const holders = [thrown, readProperty(thrown, 'response'), readProperty(thrown, 'body')];
    const details = holders.flatMap((holder) => (typeof holder === 'object' ? textsIn(holder, 0) : []));
    const isNew = (detail: string): boolean =>
      !message.includes(detail) && detail !== `code ${code}` && detail !== `status ${code}`;
    return [...new Set(details)].filter(isNew).slice(0, MAX_DETAILS).join('; ');
  } catch {
    return ''; // a proxy that throws
  }
}

function textsIn(value: unknown, depth: number): string[] {
  if (typeof value === 'string') return [value.slice(0, MAX_ERROR_CHARACTERS)];
  if (typeof value !== 'object' || value === null || depth > MAX_DETAIL_DEPTH) return [];
  if (Array.isArray(value)) return value.slice(0, MAX_DETAILS).flatMap((item) => textsIn(item, depth + 1));
  const [status, code] = [readText(value, 'statusCode') ?? readText(value, 'status'), readText(value, 'code')];
  return [
    ...(status === undefined ? [] : [`status ${status}`]),
    ...(code === undefined ? [] : [`code ${code}`]),
    ...TEXT_KEYS.flatMap((key) => textsIn(readProperty(value, key), depth + 1)),
  ];
}

/** A thrown function may have a `toString` that throws itself. */
function textOf(thrown: unknown): string {
  try {
    return String(thrown).slice(0, MAX_ERROR_CHARACTERS);
  } catch {
    return '(no text)';
  }
}

function readText(holder: object, key: string): string | undefined {
  const value = readProperty(holder, key);
  return typeof value === 'string' || typeof value === 'number'
    ? String(value).slice(0, MAX_ERROR_CHARACTERS)
    : undefined;
}

/** A thrown object may have getters that throw themselves; such a property counts as absent. */
function readProperty(holder: unknown, key: string): unknown {
  if (typeof holder !== 'object' || holder === null) return undefined;
  try {
    return (holder as Record<string, unknown>)[key];
  } catch {
    return undefined;
  }
}
