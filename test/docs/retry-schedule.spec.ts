import { expect, it } from 'vitest';
import { DEFAULT_ATTEMPT_TIMES_MS } from '../../libs/outbox/src/core/config/resolve-destination.js';
import { pages } from './pages.js';

const UNITS_MS: Record<string, number> = { s: 1000, min: 60_000, h: 3_600_000 };
const DAY_MS = 86_400_000;
const DAYS = ['zero days', 'one day', 'two days', 'three days'];

it('the manual has the delays of the default retry schedule, and its length follows from them', () => {
  const guide = pages().get('docs/guides/failures.md') ?? '';
  const [, list = ''] = /The delays between the attempts\s+are (.+?)\. Each/.exec(guide) ?? [];
  const timesMs = [0];
  for (const [, amount, unit = ''] of list.matchAll(/([\d.]+) (s|min|h)\b/g))
    timesMs.push(Number(timesMs.at(-1)) + Number(amount) * Number(UNITS_MS[unit]));
  // The library's list omits the last attempt.
  expect(timesMs.slice(0, -1)).toEqual(DEFAULT_ATTEMPT_TIMES_MS);

  const length = DAYS[Math.round(Number(timesMs.at(-1)) / DAY_MS)];
  expect(guide).toContain(`${timesMs.length} attempts, which take about ${length}.`);
  expect(pages().get('docs/comparison.md')).toContain(`| ${timesMs.length} in ${length} `);
});
