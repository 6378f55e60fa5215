import { createHash } from 'node:crypto';

const WORD = '[A-Za-z0-9_-]';
/** An error status of HTTP or SMTP, unless it is part of a path, an id, a longer number or a quantity. */
const STATUS = `(?<![/#]|[0-9][.,:])(?:4[0-2][0-9]|431|45[0-5]|50[0-8]|52[0-9]|535|55[0-4])(?!${WORD}|[.,:][0-9]| (?:ms|s|bytes)(?!${WORD}))`;
/** A word with a digit, unless it is a status or error code. Valid in PostgreSQL and in JavaScript. */
const VARIABLE = `(?<!${WORD}|HTTP |answered |responded |status |code )(?![0-9A-Z]{5}]|[45][0-9]{2} [A-Z]|${STATUS})[A-Za-z_-]*[0-9]${WORD}*`;
const PATTERN_LENGTH = 200;
const ID_LENGTH = 12;

/** Failures whose errors differ only in ids, numbers and times. */
export interface FailureCause {
  /** Identifies the pattern in filters. */
  readonly cause: string;
  /** The start of the error, with `*` for the parts that vary. */
  readonly pattern: string;
  /** One of the errors, unchanged. */
  readonly example: string;
  readonly count: number;
  /** When the oldest event with this cause was queued or parked. */
  readonly oldest: Date;
}

export function patternOf(error: string): string {
  return `left(regexp_replace(coalesce(${error}, ''), '${VARIABLE}', '*', 'g'), ${PATTERN_LENGTH})`;
}

export function causeOf(pattern: string): string {
  return `left(encode(sha256(convert_to(${pattern}, 'UTF8')), 'hex'), ${ID_LENGTH})`;
}

/** A condition: the parameter is null, or is the cause of the last error of the delivery `d`. */
export function hasCause(parameter: string): string {
  return `(${parameter}::text is null or ${causeOf(patternOf('d.last_error'))} = lower(${parameter}))`;
}

/** Computes `patternOf` and `causeOf` in JavaScript for the inbox, which also runs on SQLite. */
export function classify(error: string): Pick<FailureCause, 'cause' | 'pattern'> {
  const pattern = [...error.replace(new RegExp(VARIABLE, 'g'), '*')].slice(0, PATTERN_LENGTH).join('');
  return { cause: createHash('sha256').update(pattern).digest('hex').slice(0, ID_LENGTH), pattern };
}
