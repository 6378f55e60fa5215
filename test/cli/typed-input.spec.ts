import { DeadLetterService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { durationMs, moment, wholeNumber } from '../../libs/outbox/src/cli/arguments.js';
import { Fields } from '../../libs/outbox/src/dashboard/http/api-controller.js';
import { type DeadOrders, startDeadOrders } from './dead-orders.js';
import { type CliResult, outboxHere } from './outbox-cli.js';

const field = (value: unknown): Fields => Fields.of({ value }, ['value']);
const UUID = '0199a5c3-7b1e-7abc-8def-0123456789ab';

describe.each([
  ['a flag', moment, wholeNumber(1, 100_000)],
  [
    'a dashboard field',
    (text: string) => field(text).date('value'),
    (text: string) => field(text).wholeNumber('value', 1, 100_000),
  ],
])('%s', (_, time, count) => {
  it.each([
    '2026-01-31T14:05',
    '2026-01-31 14:05:00Z',
    ' "2026-01-31t14:05:00,000z"\r\n',
    '2026-01-31 15:05:00.000000+01',
    '2026-01-31 19:35 +0530',
    '2026-01-31T09:05:00\u221205:00',
    '2026/1/31 14:05 UTC',
    '20260131T140500Z',
    '31.01.2026, 14:05',
    '1/31/2026, 2:05:00\u202fPM',
    'January 31st, 2026 at 2:05 p.m.',
    '31-Jan-2026 14:05',
    'Sat, 31 Jan 2026 14:05:00 GMT',
    'Sat Jan 31 2026 15:05:00 GMT+0100 (Central European Standard Time)',
    'Sat Jan 31 14:05:00 UTC 2026',
    '1769868300',
    '1769868300000',
  ])('reads the time %j', (text) => expect(time(text)).toEqual(new Date('2026-01-31T14:05:00Z')));

  it.each(['2026-02-02', '02/02/2026', '2 Feb 2026 12am', '2026-02-01T24:00:00Z'])('reads %j as midnight', (text) =>
    expect(time(text)).toEqual(new Date('2026-02-02T00:00:00Z')),
  );

  it.each([
    ['now', 0],
    ['2 hours ago', 7_200_000],
    ['now-1h30m', 5_400_000],
  ])('reads %j relative to now', (text, ms) => {
    const before = Date.now();
    const now = Number(time(text)) + ms;
    expect(now).toBeGreaterThanOrEqual(before);
    expect(now).toBeLessThanOrEqual(Date.now());
  });

  it.each([
    ['2026-02-30T10:00:00Z', 'date that does not exist'],
    ['2026-04-31', 'date that does not exist'],
    ['2026-01-31 24:30', 'time of day that does not exist'],
    ['2026-01-31 14:05 am', 'time of day that does not exist'],
    ['01/02/2026', 'day and month'],
    ['31/01/26', 'four-digit year'],
    ['2026-01-31 14:05 CST', 'time zone'],
    ['2026-01-31T14:05:00 02:00', 'time zone'],
    ['2026-01-31T14:05+25:00', 'time zone'],
    ['Mon, 31 Jan 2026', 'weekday'],
    ['2026013114', 'must be a time'],
    ['14:05', 'must be a time'],
  ])('rejects the time %j', (text, cause) => expect(() => time(text)).toThrow(cause));

  it.each([' 10000 ', '10,000', '10_000', '10\u00a0000'])('reads the count %j', (text) =>
    expect(count(text)).toBe(10_000),
  );
  it.each(['1.000', '1,5', '0,500', '0x10', '-1'])('rejects the count %j', (text) =>
    expect(() => count(text)).toThrow('whole number'),
  );
});

describe('a duration', () => {
  it.each(['90m', ' 90 MIN ', '1.5h', '1,5 hours', '1h30m', '1 hour, 30 minutes', 'PT1H30M', '01:30:00', '5400000ms'])(
    'is read from %j',
    (text) => expect(durationMs(text)).toBe(5_400_000),
  );
  it.each(['14D', '2 weeks', 'P14D'])('is read from %j', (text) => expect(durationMs(text)).toBe(14 * 86_400_000));
  it.each([
    ['30', 'unit'],
    ['1h30', 'unit'],
    ['1:30', 'unit'],
    ['', 'unit'],
    ['1M', 'months'],
    ['P1M', 'months'],
    ['1 year', 'vary in length'],
    ['1,500s', 'thousands'],
    ['-5m', 'negative'],
    ['0.1ms', 'milliseconds'],
    ['99999999999999d', 'too long'],
  ])('is rejected if it is %j', (text, cause) => expect(() => durationMs(text)).toThrow(cause));
});

describe('ids', { timeout: 120_000 }, () => {
  let orders: DeadOrders;
  beforeAll(async () => {
    orders = await startDeadOrders();
  });
  afterAll(() => orders.app.close());
  const run = (...args: string[]): Promise<CliResult> => outboxHere([...args, '--json'], { env: orders.env });

  it.each([` ${UUID.toUpperCase()}\r`, `{${UUID}}`, `"${UUID}",`, `urn:uuid:${UUID}`, UUID.replaceAll('-', '')])(
    'the dashboard reads %j',
    (text) => expect(field([text]).ids('value')).toEqual([UUID]),
  );

  it('commands accept pasted ids and lists', async () => {
    const [one, two] = await orders.app.module.get(DeadLetterService).list();
    expect((await run('dead-letters', 'show', ` #${one?.id}\r`)).out).toContain(one?.eventId);
    expect((await run('dead-letters', 'discard', `${one?.id},${two?.id}`, '--dry-run')).out).toMatch(/"selected": ?2/);
    expect((await run('replay', `["${one?.eventId}", "${two?.eventId}"]`, '--dry-run')).out).toMatch(/"count": ?2/);
  });

  it.each([
    ['1,234', 'one id or several'],
    ['9999999999999999999', 'too large'],
    [',', 'empty'],
    ['', 'empty'],
    [UUID, 'not an event id'],
  ])('%j selects no dead letter or parked message', async (id, cause) => {
    for (const group of ['dead-letters', 'inbox']) {
      const result = await run(group, 'discard', id, '--dry-run');
      expect(result).toMatchObject({ code: 2, err: expect.stringContaining(cause) });
    }
  });

  it('an aggregate id is matched exactly, with a warning about stray characters', async () => {
    for (const id of [`${orders.blockedOrder}\r`, `'${orders.blockedOrder}'`, '']) {
      const { out, err } = await run('dead-letters', 'list', '--aggregate-id', id);
      expect(JSON.parse(out)).toMatchObject({ total: 0 });
      expect(err).toContain('matched exactly');
    }
  });
});
