import { ConfigurationError } from '../../core/support/errors.js';

const UUID = /^(?:urn:uuid:)?([\da-f]{8})-?([\da-f]{4})-?([\da-f]{4})-?([\da-f]{4})-?([\da-f]{12})$/i;
const SEPARATORS = /[ ,;"'`“”‘’()[\]{}]+/;
const LARGEST_BIGINT = 2n ** 63n - 1n;

/** The message continues a sentence about the flag or field: `must be a whole number.` */
export class InvalidInput extends Error {}

/** Removes what copying adds to a value: quotes, invisible characters, and unusual spaces, dashes and digit widths. */
export function plainText(text: string): string {
  return text
    .replaceAll(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC'))
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/[\u2010-\u2015\u2212]/g, '-')
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replace(/^["'`“‘](.*)["'`”’]$/, '$1')
    .trim();
}

/** Reads `10000` or `10,000`. A dot is rejected: `1.000` could be one or a thousand. @throws InvalidInput */
export function parseCount(given: string, min: number, max: number): number {
  const text = plainText(given);
  const value = /^\+?(\d+|[1-9]\d{0,2}([,_ '’]\d{3})+)$/.test(text) ? Number(text.replaceAll(/\D/g, '')) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new InvalidInput(`must be a whole number from ${min} to ${max}.`);
}

/** Reads the id of a failure group. @throws ConfigurationError for other text, such as the error message. */
export function parseCause(given: string): string {
  const cause = plainText(given).toLowerCase();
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
    const plain = plainText(text);
    if (/^#?[1-9]\d{0,2}([, '’]\d{3})+,?$/.test(plain) && !/\d[\r\n\t]+\d/.test(text)) {
      throw invalid(text, 'could be one id or several. Omit the separator, or pass each id separately');
    }
    const words = plain.split(SEPARATORS).filter((word) => word !== '');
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
  if (UUID.test(word)) {
    if (kind === 'row') throw invalid(word, 'must be the number in the "id" column of the list, not an event id');
    return word.replace(UUID, '$1-$2-$3-$4-$5').toLowerCase();
  }
  if (kind === 'event' || !/^#?\d+$/.test(word)) {
    const expected = { event: 'a complete UUID', row: 'a number', any: 'a number or a complete UUID' }[kind];
    throw invalid(word, `is not a valid id: expected ${expected}`);
  }
  const id = BigInt(word.replace('#', ''));
  if (id > LARGEST_BIGINT) throw invalid(word, 'is too large for an id');
  return String(id);
}

function invalid(text: string, problem: string): ConfigurationError {
  return new ConfigurationError(`${JSON.stringify(text)} ${problem}.`);
}
