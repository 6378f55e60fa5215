import { EVENT_ID } from '../../core/manual-changes/filters.js';
import { ConfigurationError } from '../../core/support/errors.js';

/** What separates the ids in a column, a JSON array or an array of PostgreSQL. */
const SEPARATORS = /[ \t\r\n,"[\]{}]+/;
const LARGEST_BIGINT = 2n ** 63n - 1n;

/** The message continues a sentence about the flag or field: `must be a whole number.` */
export class InvalidInput extends Error {}

/** Reads `10000`, or `10,000` as the dashboard prints it. `Number()` alone would read '' and `0x10`. @throws InvalidInput */
export function parseCount(given: string, min: number, max: number): number {
  const text = given.trim();
  const value = /^(\d+|[1-9]\d{0,2}(,\d{3})+)$/.test(text) ? Number(text.replaceAll(',', '')) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new InvalidInput(`must be a whole number from ${min} to ${max}.`);
}

/** Reads the id of a failure group. @throws ConfigurationError for other text, such as the error message. */
export function parseCause(given: string): string {
  const cause = given.trim().toLowerCase();
  if (/^[\da-f]{12}$/.test(cause)) return cause;
  throw new ConfigurationError(
    `${JSON.stringify(given)} is not a cause id. Use the 12 characters that "outbox failures" prints.`,
  );
}

/** An event has a UUID. A row, such as a dead letter or a parked message, has a number. */
type IdKind = 'event' | 'row' | 'any';

/**
 * Returns canonical ids. Each text is an id or a pasted list, and yields at least one id: an empty shell variable must
 * not widen a filter.
 *
 * @throws ConfigurationError
 */
export function parseIds(texts: readonly string[], kind: IdKind): string[] {
  return texts.flatMap((text) => {
    if (/^[1-9]\d{0,2}([, ]\d{3})+,?$/.test(text.trim())) {
      throw invalid(text, 'could be one id or several. Omit the separator, or pass each id separately');
    }
    const words = text
      .trim()
      .split(SEPARATORS)
      .filter((word) => word !== '');
    if (words.length === 0) throw invalid(text, 'is an empty id');
    return words.map((word) => canonical(word, kind));
  });
}

/** @throws ConfigurationError unless the text is exactly one id. */
export function parseId(text: string, kind: IdKind): string {
  const [id, ...others] = parseIds([text], kind);
  if (id === undefined || others.length > 0) throw invalid(text, 'must be a single id');
  return id;
}

function canonical(word: string, kind: IdKind): string {
  if (EVENT_ID.test(word)) {
    if (kind === 'row') throw invalid(word, 'must be the number in the "id" column of the list, not an event id');
    return word.toLowerCase();
  }
  if (kind === 'event' || !/^\d+$/.test(word)) {
    const expected = { event: 'a complete UUID', row: 'a number', any: 'a number or a complete UUID' }[kind];
    throw invalid(word, `is not a valid id: expected ${expected}`);
  }
  const id = BigInt(word);
  if (id > LARGEST_BIGINT) throw invalid(word, 'is too large for an id');
  return String(id);
}

function invalid(text: string, problem: string): ConfigurationError {
  return new ConfigurationError(`${JSON.stringify(text)} ${problem}.`);
}
