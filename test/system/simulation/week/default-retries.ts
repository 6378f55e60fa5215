import { afterAll, describe, expect, it } from 'vitest';
import { DAY, every, type Fate, HOUR, inWords, MINUTE, simulateWeek, WEEK, type Week } from './simulate-week.js';

/** A week at 100 a second would be 60 million events, so that rate lasts for three seconds on each of two days. */
const TRAFFIC = {
  '1 a day': every(DAY, 10_000, WEEK),
  '10 an hour': every(6 * MINUTE, 10_000, WEEK),
  '100 a second': [10_000, DAY + 10_000].flatMap((from) => every(10, from, from + 3000)),
};
/** During the second burst, and after the first two attempts of that day's first event. */
const RECOVERY = DAY + 12_500;
const FORMS = (['listener', 'endpoint'] as const).flatMap((receiver) =>
  [false, true].map((isOrdered) => ({ receiver, isOrdered, form: `${receiver}${isOrdered ? ', ordered' : ''}` })),
);

const most = (values: number[]) => values.reduce((one, other) => Math.max(one, other), 0);
const dead = (fates: Fate[]) => fates.filter(({ diedAt }) => diedAt !== undefined);
const lifeOf = ({ emittedAt, diedAt, deliveredAt }: Fate) => (diedAt ?? deliveredAt ?? Infinity) - emittedAt;
const mostCalls = (fates: Fate[]) => most(fates.map(({ calls }) => calls));

/** Tests each receiver at these rates, and prints a table of the results. */
export function describeDefaultRetries(...rates: (keyof typeof TRAFFIC)[]): void {
  const table: string[] = [];
  afterAll(() => {
    const rows = table.toSorted((one, other) => one.split('|')[1]?.localeCompare(other.split('|')[1] ?? '') ?? 0);
    process.stdout.write(`| situation | traffic | receiver | result |\n|---|---|---|---|\n${rows.join('\n')}\n`);
  });

  const cases = rates.flatMap((rate) => FORMS.map((form) => ({ rate, goodAt: TRAFFIC[rate], ...form })));
  describe.each(cases)('the default retries at $rate ($form)', { timeout: 300_000 }, ({ rate, form, ...week }) => {
    const print = (situation: string, result: string) => table.push(`| ${situation} | ${rate} | ${form} | ${result} |`);
    const simulate = (bad: number, respond: Week['respond'], untilMs = WEEK, endsAt = untilMs + WEEK) =>
      simulateWeek({ ...week, goodAt: week.goodAt.filter((at) => at < untilMs), bad, respond, endsAt });

    it.each(['error', 'timeout'] as const)(
      'dead-letter a failing event after 12 calls, within three days: %s',
      async (failure) => {
        const bad = (await simulate(3, ({ isBad }) => (isBad ? failure : 'success'), 3 * DAY)).filter(
          ({ isBad }) => isBad,
        );
        print(`3 bad events: ${failure}`, `${mostCalls(bad)} calls, dead after ${inWords(most(bad.map(lifeOf)))}`);
        expect(bad.map(({ calls }) => calls)).toEqual([12, 12, 12]);
        expect(most(bad.map(lifeOf))).toBeLessThan(3 * DAY);
      },
    );

    it.each(['refusal', 'error', 'timeout'] as const)('outlast an outage of a day: %s', async (failure) => {
      const fates = await simulate(0, (_, now) => (now < RECOVERY ? failure : 'success'), 2 * DAY + HOUR);
      const backlog = fates.filter(({ emittedAt }) => emittedAt < RECOVERY);
      const lastAt = most(backlog.map(({ deliveredAt, diedAt }) => deliveredAt ?? (diedAt ? 0 : Infinity)));
      const result = `${dead(fates).length} of ${backlog.length} dead, ${mostCalls(fates)} calls`;
      print(
        `outage of 24 h: ${failure}`,
        `${result}, the rest ${inWords(Math.max(0, lastAt - RECOVERY))} after its end`,
      );
      expect(dead(fates)).toEqual([]);
      const firstAt = Math.min(...fates.map(({ deliveredAt = Infinity }) => deliveredAt));
      expect(lastAt - firstAt).toBeLessThan(2 * MINUTE);
    });

    it('call a receiver that fails nine calls in ten at most 12 times for each event', async () => {
      const fates = await simulate(0, (_, __, random) => (random.chance(0.9) ? 'error' : 'success'), 2 * DAY);
      // The wait behind an earlier event of the aggregate is included.
      const lives = dead(fates).map(lifeOf);
      const when = lives.length === 0 ? '' : `, after ${inWords(Math.min(...lives))} to ${inWords(most(lives))}`;
      print('nine in ten fail', `${mostCalls(fates)} calls, ${lives.length} of ${fates.length} dead${when}`);
      expect(mostCalls(fates)).toBeLessThanOrEqual(12);
      expect(lives.filter((ms) => ms < DAY)).toEqual([]);
    });

    it.each(['error', 'timeout'] as const)('deliver a good event behind 300 bad ones: %s', async (failure) => {
      const fates = await simulate(300, ({ isBad }) => (isBad ? failure : 'success'), 15 * MINUTE, 40 * MINUTE);
      const longestMs = most(fates.filter(({ isBad }) => !isBad).map(lifeOf));
      print(`behind 300 bad events: ${failure}`, `waits up to ${inWords(longestMs)}`);
      // Calls that time out hold their slots, a listener's for a minute, so a good event can wait for several rounds.
      const afterTimeoutsMs = (week.receiver === 'listener' ? 25 : 10) * MINUTE;
      expect(longestMs).toBeLessThan(failure === 'timeout' ? afterTimeoutsMs : MINUTE);
    });

    it('deliver an event that fails once within a minute, even behind 300 events that always fail', async () => {
      const respond: Week['respond'] = ({ isBad, calls }) => (isBad || calls === 0 ? 'error' : 'success');
      const fates = await simulate(300, respond, 15 * MINUTE, 20 * MINUTE);
      const longestMs = most(fates.filter(({ isBad }) => !isBad).map(lifeOf));
      print('behind 300 bad events: one failure', `waits up to ${inWords(longestMs)}`);
      expect(longestMs).toBeLessThan(MINUTE);
    });
  });
}
