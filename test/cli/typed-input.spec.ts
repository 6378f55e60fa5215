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
    '2026-01-31T14:05Z',
    '2026-01-31 14:05:00Z',
    ' 2026-01-31t14:05:00.000z\r\n',
    '2026-01-31 14:05 UTC',
    '2026-01-31 15:05+01',
    '2026-01-31 15:05:00.000000+01',
    '2026-01-31 19:35:00+05:30',
    '2026-01-31 09:05 -0500',
  ])('reads the time %j', (text) => expect(time(text)).toEqual(new Date('2026-01-31T14:05:00Z')));

  it.each(['2026-01-31T14:05', '2026-01-31 14:05', '2026-01-31 14:05:00.000', '2026-01-31 00:00'])(
    'rejects %j, which has no zone',
    (text) => expect(() => time(text)).toThrow('needs a zone'),
  );

  it.each(['2026-02-02', '2026-02-01T24:00:00Z'])('reads %j as midnight', (text) =>
    expect(time(text)).toEqual(new Date('2026-02-02T00:00:00Z')),
  );

  it.each([
    ['2h ago', 7_200_000],
    ['2 hours ago', 7_200_000],
    ['3 min 20 s ago', 200_000],
  ])('reads %j relative to now', (text, ms) => {
    const before = Date.now();
    const now = Number(time(text)) + ms;
    expect(now).toBeGreaterThanOrEqual(before);
    expect(now).toBeLessThanOrEqual(Date.now());
  });

  it.each(['2026-02-30T10:00:00Z', '2026-04-31', '2026-01-31 24:30', '2026-01-31 14:60', '2026-01-31T14:05+25:00'])(
    'rejects %j, which does not exist',
    (text) => expect(() => time(text)).toThrow('does not exist'),
  );

  it.each([
    '01/02/2026',
    '31.01.2026, 14:05',
    '2026-01-31 02:05 pm',
    '2026-01-31 14:05 CST',
    '2026-01-31-05',
    '2026-01-31T14:05:00 02:00',
    '2026-01-31T09:05:00\u221205:00',
    'Sat, 31 Jan 2026 14:05:00 GMT',
    '1769868300',
    '14:05',
    'now-1h',
  ])('rejects the time %j, and shows the accepted forms', (text) =>
    expect(() => time(text)).toThrow('must be a time such as 2026-01-31'),
  );

  it.each([' 10000 ', '10,000'])('reads the count %j', (text) => expect(count(text)).toBe(10_000));
  it.each(['1.000', '1,5', '0,500', '0x10', '1e3', '10_000', '-1'])('rejects the count %j', (text) =>
    expect(() => count(text)).toThrow('whole number'),
  );
});

it('an empty flag is not the count 0', () => expect(() => wholeNumber(0, 10)('')).toThrow('whole number'));

describe('a duration', () => {
  it.each(['90m', ' 90 minutes ', '1.5h', '1h30m', '1 h 30 min', '01:30:00', '5400000ms'])('is read from %j', (text) =>
    expect(durationMs(text)).toBe(5_400_000),
  );
  it.each(['14d', '2w', '14 days', '13 days 24:00:00'])('is read from %j', (text) =>
    expect(durationMs(text)).toBe(14 * 86_400_000),
  );
  it('is read from an interval of psql with microseconds', () => {
    expect(durationMs('1 day 00:00:01.250321')).toBe(86_401_250);
  });
  it.each([
    ['30', 'unit'],
    ['1h30', 'unit'],
    ['1:30', 'unit'],
    ['', 'unit'],
    ['1e3s', 'unit'],
    ['PT1H', 'unit'],
    ['1M', 'unknown unit "M"'],
    ['1 mon', 'unknown unit "mon"'],
    ['1,500s', 'two decimals'],
    ['1.000d', 'two decimals'],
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

  it.each([` ${UUID.toUpperCase()}\r`, `{${UUID}}`, `"${UUID}",`])('the dashboard reads %j', (text) =>
    expect(field([text]).ids('value')).toEqual([UUID]),
  );

  it('an event id need not have a UUID version', () => {
    const id = '00000000-0000-0000-0000-000000000001';
    expect(field([id]).ids('value')).toEqual([id]);
  });

  it('commands accept pasted ids and lists', async () => {
    const [one, two] = await orders.app.module.get(DeadLetterService).list();
    expect((await run('dead-letters', 'show', ` ${one?.id}\r`)).out).toContain(one?.eventId);
    expect((await run('dead-letters', 'discard', `${one?.id},${two?.id}`, '--dry-run')).out).toMatch(/"selected": ?2/);
    expect((await run('replay', `["${one?.eventId}", "${two?.eventId}"]`, '--dry-run')).out).toMatch(/"count": ?2/);
  });

  it.each([
    ['1,234', 'one id or several'],
    ['1\u00a0234', 'not a valid id'],
    ['0x10', 'not a valid id'],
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
