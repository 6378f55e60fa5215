import { createHash } from 'node:crypto';

const WORD = '[A-Za-z0-9_-]';
const WITH_DIGIT = `[A-Za-z_-]*[0-9]${WORD}*`;
/** The word after one of these is a status or an error code. */
const LABELS = ['HTTP ', 'answered ', 'responded ', 'status ', 'code '];
/** An error status of HTTP or SMTP, unless it is part of a path, an id, a longer number or a quantity. */
const STATUS = `(?<![/#])(?:4[0-2][0-9]|431|45[0-5]|50[0-8]|52[0-9]|535|55[0-4])(?!${WORD})(?<![0-9][.,:]...)(?![.,:][0-9]| (?:ms|s|bytes)(?!${WORD}))`;
/** A status or error code without a label. */
const CODE = `[0-9A-Z]{5}]|[45][0-9]{2} (?=[A-Z])|${STATUS}`;
/** A word with a digit, unless it is a status or error code. Valid in PostgreSQL and in JavaScript. */
const VARIABLE = `(?<!${WORD}|${LABELS.join('|')})(?!${CODE})${WITH_DIGIT}`;
/** A control character that `patternOf` puts before the words that it keeps. */
const MARK = '\u0001';
const UNMARKED_START = `(?<![${MARK}A-Za-z0-9_-])`;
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

/**
 * An expression: the error with `*` for each `VARIABLE`. PostgreSQL is over ten times slower if it must look around by
 * more than one character at every position, so the words to keep are marked first. Most errors need only their labels
 * marked.
 */
export function patternOf(error: string): string {
  const text = `coalesce(${error}, '')`;
  const labeled = LABELS.reduce((inner, label) => `replace(${inner}, '${label}', '${label}${MARK}')`, text);
  const marked = `case when strpos(${text}, ']') > 0 or ${labeled} ~ '${UNMARKED_START}[45][0-9][0-9](?!${WORD})'
    then regexp_replace(${labeled}, '${UNMARKED_START}(?:${CODE})', '${MARK}\\&', 'g') else ${labeled} end`;
  return `left(case when strpos(${text}, '${MARK}') > 0 then regexp_replace(${text}, '${VARIABLE}', '*', 'g')
    else replace(regexp_replace(${marked}, '${UNMARKED_START}${WITH_DIGIT}', '*', 'g'), '${MARK}', '') end, ${PATTERN_LENGTH})`;
}

export function causeOf(pattern: string): string {
  return `left(encode(sha256(convert_to(${pattern}, 'UTF8')), 'hex'), ${ID_LENGTH})`;
}

/** A condition: the parameter is null, or is the cause of the last error of the delivery `d`. */
export function hasCause(parameter: string): string {
  return `(${parameter}::text is null or ${causeOf(patternOf('d.last_error'))} = lower(${parameter}))`;
}

/** The error with `*` for its ids, numbers and times. */
export function withoutVariables(error: string): string {
  return error.replace(new RegExp(VARIABLE, 'g'), '*');
}

/** Computes `patternOf` and `causeOf` in JavaScript for the inbox, which also runs on SQLite. */
export function classify(error: string): Pick<FailureCause, 'cause' | 'pattern'> {
  const pattern = [...withoutVariables(error)].slice(0, PATTERN_LENGTH).join('');
  return { cause: createHash('sha256').update(pattern).digest('hex').slice(0, ID_LENGTH), pattern };
}
