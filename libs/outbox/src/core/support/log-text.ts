import { types } from 'node:util';
import { OutboxError } from './errors.js';
import { withoutPaths, withoutUrlPaths } from './url-paths.js';

/** A fixed phrase with fields, `phrase key=value …`, so that logs can be searched by phrase. Never a payload or secret. */
export function logLine(phrase: string, fields: Readonly<Record<string, string | number | undefined>>): string {
  const pairs = Object.entries(fields).filter(([, value]) => value !== undefined);
  const texts = pairs.map(([key, value]) => `${key}=${typeof value === 'number' ? value : JSON.stringify(value)}`);
  return printable([phrase, ...texts].join(' '));
}

/** Characters that command a terminal, end a line, or change the direction of the text around them. */
const UNPRINTABLE = /[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

/** One line that a terminal or a log shows as text. JSON without line breaks keeps its value. */
export function printable(text: string): string {
  return text
    .replaceAll(/[\t\n\r]+/g, ' ')
    .replaceAll(UNPRINTABLE, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** A stack repeats the message of its error, so only a frame or a cause may start a line. */
export function printableStack(stack: string): string {
  return stack
    .split(/\n(?= {4}at |Caused by: )/)
    .map(printable)
    .join('\n');
}

/** The arguments of `Logger.error()` for anything that was thrown. */
export function withStack(phrase: string, thrown: unknown): [message: string, stack: string | undefined] {
  const stack = stackOf(thrown);
  return [printable(`${phrase}: ${describeError(thrown)}`), stack && printableStack(stack)];
}

/** A line of a stack that is not a frame. The URL in a frame names a source file. */
const MESSAGE_LINE = /^(?! +at .*:\d+:\d+\)?$).+/gm;

/** The stack of anything that was thrown. As in `describeError`, its message has no path or query of a URL. */
export function stackOf(thrown: unknown): string | undefined {
  const stack = readProperty(thrown, 'stack');
  return typeof stack === 'string' ? stack.replace(MESSAGE_LINE, withoutUrlPaths) : undefined;
}

/** Quotes a word of a suggested command, if a shell needs that. */
export function shellWord(text: string): string {
  if (/^[\w.:/@-]+$/.test(text)) return text;
  const asBytes = (character: string): string => `'$'${encodeURIComponent(character).replaceAll('%', '\\x')}''`;
  return `'${text.replaceAll("'", `'\\''`).replaceAll(UNPRINTABLE, asBytes)}'`;
}

export const MAX_ERROR_CHARACTERS = 1000;
const MAX_CAUSES = 3;
const MAX_AGGREGATED = 3;
/** No other members of a thrown value are read, because they may hold credentials, as a request's headers do. */
const TEXT_KEYS = ['message', 'error', 'reason'];
const CAUSED_BY = ': caused by ';
/** The statuses whose responses tend to repeat the path. */
const REFUSED_PATH = /\b40[1345]\b/;
const MAX_DETAILS = 20;
const MAX_DETAIL_DEPTH = 3;

/**
 * Text of anything that was thrown, fit for a `text` column and a log line: at most 1,000 characters, no NUL
 * (PostgreSQL refuses it with 22021), no lone surrogates, at most three causes deep, and no path or query of a URL,
 * which can be a key. Never throws itself.
 */
export function describeError(thrown: unknown): string {
  return withoutUrlPaths(storableText(describeWithCauses(thrown)));
}

/**
 * Like `describeError`, followed by the statuses, codes and messages that the text lacks, such as those of an HttpException
 * or an AggregateError. They have no path or query, but can quote the payload, so the caller must mask the result.
 */
export function describeErrorInDetail(thrown: unknown): string {
  const text = describeWithCauses(thrown);
  const details = [...new Set(missingDetailsOf(thrown, new Set([thrown])))].slice(0, MAX_DETAILS);
  // Truncate first, because masking finds the rest of a truncated value only at the end of a text.
  const whole = storableText(details.length === 0 ? text : `${text} (${details.join('; ')})`);
  const added = withoutPaths(whole.slice(text.length), { isRefusal: REFUSED_PATH.test(whole) });
  return withoutUrlPaths(whole.slice(0, text.length)) + added;
}

const ADDED_DETAILS = new WeakMap<object, string | undefined>();

/** Gives `describeErrorInDetail` a fact that the error lacks, without changing the error that the application sees. */
export function setErrorDetail(thrown: unknown, detail: string | undefined): void {
  if (typeof thrown === 'object' && thrown !== null) ADDED_DETAILS.set(thrown, detail);
}

function describeWithCauses(thrown: unknown): string {
  return causesOf(thrown).map(describeOne).join(CAUSED_BY);
}

function missingDetailsOf(thrown: unknown, described: Set<unknown>): string[] {
  const text = describeWithCauses(thrown);
  const isNew = (detail: string): boolean =>
    !text.includes(detail) && !text.includes(`[${detail.replace(/^(status|code) /, '')}]`);
  return causesOf(thrown).flatMap((one) =>
    detailsOf(one)
      .filter(isNew)
      .concat(ADDED_DETAILS.get(Object(one)) ?? [], aggregatedIn(one, described)),
  );
}

/** The first errors of an AggregateError, each with its details. */
function aggregatedIn(thrown: unknown, described: Set<unknown>): string[] {
  try {
    // The name also covers other realms, as under Jest, and the copy that axios makes.
    const isAggregate = thrown instanceof AggregateError || readProperty(thrown, 'name') === 'AggregateError';
    const errors = isAggregate ? readProperty(thrown, 'errors') : undefined;
    if (!Array.isArray(errors) || described.size > MAX_DETAILS) return [];
    const texts = errors
      .slice(0, MAX_AGGREGATED)
      .flatMap((one) =>
        described.has(one) ? [] : [describeWithCauses(one), ...missingDetailsOf(one, described.add(one))],
      );
    return errors.length > MAX_AGGREGATED ? [...texts, `and ${errors.length - MAX_AGGREGATED} more`] : texts;
  } catch {
    return []; // a proxy that throws
  }
}

function causesOf(thrown: unknown): unknown[] {
  const causes = [thrown];
  for (let cause = readProperty(thrown, 'cause'); cause !== undefined && causes.length < MAX_CAUSES;) {
    causes.push(cause);
    cause = readProperty(cause, 'cause');
  }
  return causes;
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
    const problems = name === 'InboxRefusedError' ? textOf(readProperty(thrown, 'problems') ?? '') : '';
    return `${name}${code === undefined ? '' : ` [${code}]`}: ${message}${problems && ` (${problems})`}`;
  }
  return `thrown ${typeof thrown}: ${textOf(thrown)}`;
}

function detailsOf(thrown: unknown): string[] {
  try {
    if (typeof thrown !== 'object' || thrown instanceof OutboxError) return [];
    const response = readProperty(thrown, 'response');
    const parts = [response, readProperty(thrown, 'body'), readProperty(response, 'body')];
    const holders = [thrown, ...parts.filter((part) => typeof part === 'object' && !Array.isArray(part))];
    return holders.flatMap((holder) => textsIn(holder, 0)).filter((text) => text !== requestLineOf(response));
  } catch {
    return []; // a proxy that throws
  }
}

/** superagent describes the request in an error on the response. It says nothing that the status does not. */
function requestLineOf(response: unknown): string | undefined {
  const error = readProperty(response, 'error');
  return types.isNativeError(error) && 'method' in error ? readText(error, 'message') : undefined;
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

/** An `outbox` command for a message. It names any schema but the default, which may have another outbox. */
export function suggestedCommand(words: readonly string[], quotedSchema = '"public"'): string {
  const schema = quotedSchema.slice(1, -1).replaceAll('""', '"');
  return ['outbox', ...words, ...(schema === 'public' ? [] : ['--schema', schema])].map(shellWord).join(' ');
}
