import { afterAll, describe, expect, it } from 'vitest';
import { DAY, every, HOUR, inWords, MINUTE, simulateWeek, type Week } from './simulate-week.js';

const TRAFFIC = { '1 a day': DAY, '10 an hour': 6 * MINUTE };
const CASES = Object.entries(TRAFFIC).flatMap(([rate, stepMs]) =>
  [false, true].map((isOrdered) => ({ stepMs, isOrdered, traffic: `${rate}${isOrdered ? ', ordered' : ''}` })),
);
/** The first event comes at 10 s. These times fall just after an event, so that the next one is far away. */
const FIXED_AT = [10 * MINUTE, 2 * HOUR, DAY].map((ms) => ms + 60_000);
const ADVICE = 'outbox events retry --destination simulated';

const table: string[] = [];
afterAll(() => {
  const head = '| how the incident ends | traffic | after 10 min | after 2 h | after a day |\n|---|---|---|---|---|';
  process.stdout.write(`${head}\n${table.toSorted().join('\n')}\n`);
});

describe.each(CASES)('the end of an incident at $traffic', { timeout: 300_000 }, ({ stepMs, isOrdered, traffic }) => {
  /** Returns the time from the fix until the last event of the incident is delivered, and checks the two bounds. */
  async function recover(fixedAt: number, week: Partial<Week>) {
    let log = '';
    const fates = await simulateWeek({
      receiver: 'listener',
      isOrdered,
      bad: 0,
      goodAt: every(stepMs, 10_000, fixedAt + 2 * stepMs),
      respond: (_, now) => (now < fixedAt ? 'error' : 'success'),
      onLog: (lines) => {
        log = lines.join();
      },
      ...week,
    });
    expect(fates.filter(({ deliveredAt, calls }) => deliveredAt === undefined || calls > 12)).toEqual([]);
    const times = fates.flatMap(({ emittedAt, deliveredAt = 0 }) => (emittedAt < fixedAt ? deliveredAt : []));
    return { waitMs: Math.max(...times) - fixedAt, isAdvised: log.includes(ADVICE) };
  }

  async function printRow(ending: string, weekOf: (fixedAt: number) => Partial<Week>) {
    const results = [];
    for (const fixedAt of FIXED_AT) results.push(await recover(fixedAt, weekOf(fixedAt)));
    table.push(`| ${ending} | ${traffic} | ${results.map(({ waitMs }) => inWords(waitMs)).join(' | ')} |`);
    return results;
  }

  const unrelatedStarts = (fixedAt: number) => every(HOUR, 9 * MINUTE, fixedAt);

  it.each<[string, (fixedAt: number) => Partial<Week>]>([
    ['a deployment', (fixedAt) => ({ deploysAt: [fixedAt] })],
    ["an operator's retry", (fixedAt) => ({ retriesAt: [fixedAt], deploysAt: unrelatedStarts(fixedAt) })],
    ["an operator's retry, at an endpoint", (fixedAt) => ({ retriesAt: [fixedAt], receiver: 'endpoint' })],
  ])('takes less than a minute after %s', async (ending, weekOf) => {
    for (const { waitMs } of await printRow(ending, weekOf)) expect(waitMs).toBeLessThan(MINUTE);
  });

  it.each<[string, (fixedAt: number) => Partial<Week>]>([
    ['a deployment, after hourly ones', (fixedAt) => ({ deploysAt: [...unrelatedStarts(fixedAt), fixedAt] })],
    [
      'a deployment, for a bug in one event',
      (fixedAt) => ({
        deploysAt: [fixedAt],
        bad: 1,
        respond: ({ isBad }, now) => (isBad && now < fixedAt ? 'error' : 'success'),
      }),
    ],
  ])('takes a minute, or the startup log has the command that retries: %s', async (ending, weekOf) => {
    for (const { waitMs, isAdvised } of await printRow(ending, weekOf)) expect(isAdvised).toBe(waitMs > MINUTE);
  });

  it('comes with the next event or retry if nobody notices it', async () => {
    // The next two ordered events can belong to an aggregate that waits.
    const limitMs = (isOrdered ? 3 : 1) * stepMs;
    for (const { waitMs } of await printRow('unnoticed', () => ({}))) expect(waitMs).toBeLessThan(limitMs);
  });
});
