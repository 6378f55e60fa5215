import {
  BlockedKeyService,
  ConfigurationError,
  DeadLetterService,
  ParkedMessageService,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { CHANGE, type Incident, startIncident } from '../search/incident.js';

let app: Incident;
let before: unknown;

const stored = (): Promise<unknown> =>
  app.database.query(`select (select json_agg(d order by id) from outbox_delivery d) as deliveries,
    (select count(*) from processed_events_failed where attempts = 1) as parked`);

beforeAll(async () => {
  app = await startIncident();
  before = await stored();
});
afterAll(() => app.close());

const BILLING = { destination: 'billing' };
const STOCK = { consumer: 'stock' };

/** Each change, a filter that selects something, and another of its conditions. */
const CHANGES: Record<string, [(filter: never) => Promise<unknown>, object, string]> = {
  'discard()': [(filter) => app.app.get(DeadLetterService).discard(filter, CHANGE), BILLING, 'aggregateId'],
  'redrive()': [(filter) => app.app.get(DeadLetterService).redrive(filter, CHANGE), BILLING, 'createdBefore'],
  'release()': [(filter) => app.app.get(BlockedKeyService).release(filter, CHANGE), BILLING, 'aggregateId'],
  'replay()': [(filter) => app.app.get(ReplayService).replay(filter, CHANGE), { type: 'order.step' }, 'eventIds'],
  'retryNow()': [(filter) => app.events.retryNow(filter, CHANGE), BILLING, 'cause'],
  'discardPending()': [(filter) => app.events.discardPending(filter, CHANGE), BILLING, 'type'],
  'discard() of parked messages': [(filter) => app.app.get(ParkedMessageService).discard(filter), STOCK, 'ids'],
  'redrive() of parked messages': [(filter) => app.app.get(ParkedMessageService).redrive(filter), STOCK, 'cause'],
};

it.each(Object.entries(CHANGES))(
  '%s rejects a filter that it does not understand',
  async (_, [change, valid, name]) => {
    const cases: [unknown, string][] = [
      [{ messageId: 'm1' }, 'cannot filter by "messageId"'],
      [{ ...valid, messageId: 'm1' }, 'cannot filter by "messageId"'],
      ...[null, { not: 'x' }, [null], true, Number.NaN, new Date(Number.NaN)].map((value): [unknown, string] => [
        { ...valid, [name]: value },
        `needs "${name}" as`,
      ]),
      ...[null, '7', 7, ['7'], new Map(Object.entries(valid)), Promise.resolve(valid)].map(
        (filter): [unknown, string] => [filter, 'needs an object'],
      ),
    ];
    for (const [filter, message] of cases) {
      const changing = change(filter as never); // as untyped code can pass it
      await expect(changing).rejects.toThrow(ConfigurationError);
      await expect(changing).rejects.toThrow(message);
    }
    expect(await stored()).toEqual(before);
  },
);

it('the text "false" does not include discarded events in a replay', async () => {
  const replaying = app.app.get(ReplayService).replay({ ...BILLING, includeDiscarded: 'false' as never }, CHANGE);
  await expect(replaying).rejects.toThrow('needs "includeDiscarded" as true or false');
});

it.each([null, '', '  '])(
  'dashboard routes respond with 400 to the blank filter value %j instead of ignoring it',
  async (blank) => {
    const change = { ...BILLING, ...CHANGE };
    const requests = {
      'dead-letters/count': { ...BILLING, aggregateId: blank },
      'dead-letters/discard': { ...change, atMost: 10, aggregateId: blank },
      'dead-letters/redrive': { ...change, atMost: 10, createdBefore: blank },
      'events/retry/count': { ...BILLING, eventId: blank },
      'events/retry': { ...change, eventId: blank },
      'replay/preview': { ...BILLING, type: blank },
      replay: { ...change, atMost: 10, type: blank },
      'inbox/preview': { consumer: blank },
    };
    for (const [path, body] of Object.entries(requests)) {
      const response = await app.post(path, body);
      expect([response.status, await response.text()], path).toEqual([400, expect.stringContaining('is empty')]);
    }
    expect(await stored()).toEqual(before);
  },
);

it('numeric ids, timestamps in text and undefined conditions are understood', async () => {
  const deadLetters = app.app.get(DeadLetterService);
  const [first] = await deadLetters.list();
  const filter = { ids: [Number(first?.id)], createdAfter: '2020-01-01T00:00:00Z', type: undefined };
  expect(await deadLetters.discard(filter as never, CHANGE)).toBe(1);
  before = await stored();
});
