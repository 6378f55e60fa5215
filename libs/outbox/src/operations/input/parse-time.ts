import { DAY_MS, wallClockMs } from '../../core/support/timing.js';
import { InvalidInput, plainText } from './typed-text.js';

const MONTHS = 'january february march april may june july august september october november december'.split(' ');
const WEEKDAYS = 'sunday monday tuesday wednesday thursday friday saturday'.split(' ');
const DATES = [
  /^(?<year>\d{4})[-/.](?<month>\d\d?|[a-z]{3,})[-/.](?<day>\d\d?)/,
  /^(?<year>\d{4})(?<month>\d\d)(?<day>\d\d)/,
  /^(?<day>\d\d?)(?:st|nd|rd|th|\.)?[-/ ](?<month>[a-z]{3,})[.,]?[-/ ](?<year>\d{4})/,
  /^(?<month>[a-z]{3,})\.? (?<day>\d\d?)(?:st|nd|rd|th)?,? (?<year>\d{4})/,
];
const CLOCK = /^(?:t|,? (?:at |@ )?)(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,](\d+))?)?)?(?: ?([ap])\.?m\.?)?/;
const ZONE = /^(?:z|utc|gmt|(?:utc|gmt)? ?([+-])([01]\d|2[0-3]|\d(?!\d))(?::?([0-5]\d))?(?: \(.+\)| [a-z]{3,4})?)?$/;
const EXPECTED_TIME =
  'must be a time such as 2026-01-31, "2026-01-31 10:00+01:00" or "2h ago". A date needs a four-digit year.';

const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(ms|msecs?|millis|milliseconds?)$/i, 1],
  [/^(s|secs?|seconds?)$/i, 1000],
  [/^(m|mins?|minutes?)$/i, 60_000],
  [/^(h|hrs?|hours?)$/i, 3_600_000],
  [/^(d|days?)$/i, DAY_MS],
  [/^(w|wks?|weeks?)$/i, 7 * DAY_MS],
];
const PART = /(\d+(?:[.,]\d+)?|^\.\d+) ?([a-z]+)(?:,? and |,? ?)/giy;
const EXPECTED_DURATION = 'must be a number with a unit (ms, s, m, h, d or w), such as 90s, 1h30m or "30 days".';

/**
 * Reads an absolute or relative time; without a zone it is UTC. `new Date(text)` is no substitute: it reads February 30
 * as March 2, guesses the order of day and month, and uses the machine's zone.
 *
 * @throws InvalidInput
 */
export function parseTime(given: string): Date {
  const text = plainText(given);
  if (/^now$/i.test(text)) return new Date(wallClockMs());
  const ago = (/^(.+) ago$/i.exec(text) ?? /^(?:now ?)?- ?(.+)$/i.exec(text))?.[1];
  if (ago !== undefined) return new Date(wallClockMs() - parseDuration(ago));
  if (/^\d{13}$/.test(text)) return new Date(Number(text));
  // 2026013114 is more likely a date with an hour than a Unix time.
  if (/^(?!20\d\d[01]\d[0-3])\d{10}(\.\d+)?$/.test(text)) return new Date(Math.round(Number(text) * 1000));
  return calendarTime(text.toLowerCase());
}

function calendarTime(given: string): Date {
  const weekday = indexOfName(WEEKDAYS, /^[a-z]+/.exec(given)?.[0] ?? '');
  const text = yearFirst(weekday < 0 ? given : given.replace(/^[a-z]+,? /, ''))
    .replace(/^([a-z]+ \d\d?) (\d\d:.+) (\d{4})$/, '$1 $3 $2') // the output of date(1)
    .replace(/^(\d{8}t\d\d)(\d\d)(\d\d)/, '$1:$2:$3');
  const match = DATES.map((form) => form.exec(text)).find((found) => found !== null);
  if (!match) throw new InvalidInput(EXPECTED_TIME);
  const { year, month = '', day } = match.groups ?? {};
  const monthIndex = /^\d/.test(month) ? Number(month) - 1 : indexOfName(MONTHS, month);
  const date = new Date(0);
  date.setUTCFullYear(Number(year), monthIndex, Number(day));
  if (date.getUTCMonth() !== monthIndex) throw new InvalidInput('has a date that does not exist.');
  if (weekday >= 0 && weekday !== date.getUTCDay()) throw new InvalidInput('has the wrong weekday for its date.');
  return new Date(date.getTime() + sinceMidnightMs(text.slice(match[0].length)));
}

function indexOfName(names: readonly string[], word: string): number {
  return word.length < 3 ? -1 : names.findIndex((name) => name.startsWith(word));
}

function yearFirst(text: string): string {
  return text.replace(/^(\d\d?)[-/.](\d\d?)[-/.](\d{4})(?!\d)/, (_: string, one: string, two: string, year: string) => {
    if (Number(one) > 12) return `${year}-${two}-${one}`;
    if (Number(two) > 12 || Number(one) === Number(two)) return `${year}-${one}-${two}`;
    throw new InvalidInput(
      `is ambiguous: day and month could be in either order. Write ${year}-${one}-${two} or ${year}-${two}-${one}.`,
    );
  });
}

function sinceMidnightMs(text: string): number {
  if (/^ ?(z|utc|gmt)?$/.test(text)) return 0;
  const [clock = '', hours, minutes, seconds = '0', fraction = '', half] = CLOCK.exec(text) ?? [];
  if (minutes === undefined && half === undefined) throw new InvalidInput(EXPECTED_TIME);
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'p' ? 12 : 0);
  const minute = Number(minutes ?? 0);
  const ms = ((hour * 60 + minute) * 60 + Number(seconds)) * 1000 + Number(fraction.padEnd(3, '0').slice(0, 3));
  if (ms > 86_400_000 || minute > 59 || Number(seconds) > 59 || (half !== undefined && Number(hours) > 12)) {
    throw new InvalidInput('has a time of day that does not exist.');
  }
  return ms - offsetMs(text.slice(clock.length).trim());
}

function offsetMs(zone: string): number {
  const match = ZONE.exec(zone);
  if (match === null) {
    throw new InvalidInput(
      `has the unsupported time zone ${JSON.stringify(zone.toUpperCase())}. Use UTC or an offset such as +01:00.`,
    );
  }
  const [, sign, hours = '0', minutes = '0'] = match;
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

/** Reads `90s`, `1.5 hours`, `1h30m`, `PT90M` or `01:30:00` as milliseconds. @throws InvalidInput */
export function parseDuration(given: string): number {
  const text = plainText(given)
    .replace(
      /^P([^T]*)(?:T(.+))?$/i,
      (_: string, days: string, time = '') => `${days.replace(/m/i, 'months')}${time.toLowerCase()}`,
    )
    .replace(/(^| )(\d+):([0-5]\d):([0-5]\d)$/, '$1$2h$3m$4s');
  if (text.startsWith('-')) throw new InvalidInput('must not be negative.');
  if (text === '' || text.replace(PART, '') !== '') throw new InvalidInput(EXPECTED_DURATION);
  const ms = [...text.matchAll(PART)].reduce((sum, [, count = '', unit = '']) => sum + amount(count) * unitMs(unit), 0);
  if (ms > 1_000_000 * DAY_MS) throw new InvalidInput('is too long.');
  if (Math.abs(ms - Math.round(ms)) > 0.001) throw new InvalidInput('must be a whole number of milliseconds.');
  return Math.round(ms);
}

function amount(text: string): number {
  if (/^[1-9]\d{0,2}[.,]\d{3}$/.test(text)) {
    throw new InvalidInput(`is ambiguous: the separator in ${text} could mark thousands or decimals. Omit it.`);
  }
  return Number(text.replace(',', '.'));
}

function unitMs(unit: string): number {
  if (unit === 'M') throw new InvalidInput('is ambiguous: M could mean minutes or months. Use min or d.');
  if (/^(mos?|mons?|months?|y|yrs?|years?)$/i.test(unit)) {
    throw new InvalidInput('must not use months or years, which vary in length. Use days, such as 30d.');
  }
  const found = UNITS.find(([names]) => names.test(unit));
  if (found === undefined) throw new InvalidInput(EXPECTED_DURATION);
  return found[1];
}
