import { parseTimestamp } from '../../core/event/validation/instantiate.js';
import { DAY_MS, wallClockMs } from '../../core/support/timing.js';
import { InvalidInput } from './typed-text.js';

/** A date, then optionally a time of day and a zone. psql prints an offset without its minutes. */
const TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|UTC|([+-]\d\d)(?::?(\d\d))?)?)?$/i;
const EXPECTED_TIME =
  'must be a time such as 2026-01-31 (midnight in UTC), "2026-01-31 14:00Z", "2026-01-31 14:00+01:00" or "2h ago". Put the year first, use the 24-hour clock, and give a zone as an offset.';

const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^ms$/, 1],
  [/^(s|seconds?)$/, 1000],
  [/^(m|min|minutes?)$/, 60_000],
  [/^(h|hours?)$/, 3_600_000],
  [/^(d|days?)$/, DAY_MS],
  [/^(w|weeks?)$/, 7 * DAY_MS],
];
/** Has at most two decimals, because `1.000` could mean a thousand. */
const PART = /(\d+(?:\.\d\d?)?) ?([a-z]+) ?/giy;
/** The end of an interval that psql prints: `01:30:00.25`. */
const CLOCK = /(?<=^| )(\d+):([0-5]\d):([0-5]\d)(?:\.(\d{1,3})\d*)?$/;
const EXPECTED_DURATION =
  'must be a number with a unit (ms, s, m, h, d or w), such as 90s, 1.5h, 1h30m or "30 days", with at most two decimals after a dot.';

/**
 * Reads an absolute or relative time. A time of day needs a zone, and a date alone is midnight in UTC. `new Date(text)` is no
 * substitute: it reads February 30 as March 2, guesses the order of day and month, and uses the machine's zone.
 *
 * @throws InvalidInput
 */
export function parseTime(given: string): Date {
  const text = given.trim();
  if (text.endsWith(' ago')) return new Date(wallClockMs() - parseDuration(text.slice(0, -' ago'.length)));
  const [, date, clock, zone, offsetHours = '+00', offsetMinutes = '00'] = TIME.exec(text) ?? [];
  if (date === undefined) throw new InvalidInput(EXPECTED_TIME);
  const time = parseTimestamp(`${date}T${clock ?? '00:00'}${offsetHours}:${offsetMinutes}`);
  if (time === undefined) throw new InvalidInput('has a date, a time of day or an offset that does not exist.');
  if (clock !== undefined && zone === undefined) {
    throw new InvalidInput(
      `needs a zone. Add your offset from UTC, in the form "${date} ${clock}+HH:MM", or write "${date} ${clock}Z" for UTC.`,
    );
  }
  return time;
}

/** Reads `90s`, `1.5 hours`, `1h30m` or `2 days 01:30:00` as milliseconds. @throws InvalidInput */
export function parseDuration(given: string): number {
  const text = given
    .trim()
    .replace(CLOCK, (_: string, h: string, m: string, s: string, ms = '') => `${h}h${m}m${s}s${ms.padEnd(3, '0')}ms`);
  if (text.startsWith('-')) throw new InvalidInput('must not be negative.');
  if (text === '' || text.replace(PART, '') !== '') throw new InvalidInput(EXPECTED_DURATION);
  const ms = [...text.matchAll(PART)].reduce((sum, [, count, unit = '']) => sum + Number(count) * unitMs(unit), 0);
  if (ms > 1_000_000 * DAY_MS) throw new InvalidInput('is too long.');
  if (Math.abs(ms - Math.round(ms)) > 0.001) throw new InvalidInput('must be a whole number of milliseconds.');
  return Math.round(ms);
}

function unitMs(unit: string): number {
  const found = UNITS.find(([names]) => names.test(unit));
  if (found === undefined) throw new InvalidInput(`has the unknown unit "${unit}". Use ms, s, m (minutes), h, d or w.`);
  return found[1];
}
