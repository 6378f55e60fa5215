import { DAY_MS } from '../../core/support/runtime/clock.js';
import { InvalidInput, plainText } from './typed-text.js';

const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(ms|msecs?|millis|milliseconds?)$/i, 1],
  [/^(s|secs?|seconds?)$/i, 1000],
  [/^(m|mins?|minutes?)$/i, 60_000],
  [/^(h|hrs?|hours?)$/i, 3_600_000],
  [/^(d|days?)$/i, DAY_MS],
  [/^(w|wks?|weeks?)$/i, 7 * DAY_MS],
];
const PART = /(\d+(?:[.,]\d+)?|^\.\d+) ?([a-z]+)(?:,? and |,? ?)/giy;
const EXPECTED = 'must be a number with a unit (ms, s, m, h, d or w), such as 90s, 1h30m or "30 days".';

/** Reads `90s`, `1.5 hours`, `1h30m`, `PT90M` or `01:30:00` as milliseconds. @throws InvalidInput */
export function parseDuration(given: string): number {
  const text = plainText(given)
    .replace(
      /^P([^T]*)(?:T(.+))?$/i,
      (_: string, days: string, time = '') => `${days.replace(/m/i, 'months')}${time.toLowerCase()}`,
    )
    .replace(/(^| )(\d+):([0-5]\d):([0-5]\d)$/, '$1$2h$3m$4s');
  if (text.startsWith('-')) throw new InvalidInput('must not be negative.');
  if (text === '' || text.replace(PART, '') !== '') throw new InvalidInput(EXPECTED);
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
  if (found === undefined) throw new InvalidInput(EXPECTED);
  return found[1];
}
