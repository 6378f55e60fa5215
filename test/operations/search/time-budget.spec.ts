import { PartitionService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { withRestrictedRole } from '../../support/restricted-role.js';
import { type Incident, startIncident } from './incident.js';

describe('a search that no index serves', () => {
  let app: Incident;
  beforeEach(async () => {
    app = await startIncident();
  });
  afterEach(() => app.close());

  const age = (interval: string, id?: string): Promise<unknown> =>
    app.database.query('update outbox_event set created_at = created_at - $1::interval where id = coalesce($2, id)', [
      interval,
      id,
    ]);

  it.each(['2 days', '11 years'])(
    'finds an event that was emitted %s ago, and the timeline lists the later events that it caused',
    async (interval) => {
      const { retrying, caused } = app.ids;
      await age(interval, retrying);
      expect((await app.cli('events', 'list', '--aggregate-id', 'A-1042')).out).toContain(retrying);
      expect(await app.events.search({ aggregateId: 'A-1042' })).toMatchObject({
        next: undefined,
        searchedFrom: undefined,
        notes: [],
      });
      expect(await app.events.timeline(retrying)).toMatchObject({ caused: [{ id: caused }], notes: [] });
    },
  );

  it('finds an old event in a partitioned log', async () => {
    await age('40 days');
    await app.app.get(PartitionService).partition();
    expect((await app.events.search({ aggregateId: 'B-7' })).events).toMatchObject([{ id: app.ids.dead }]);
  });

  it('reports where it stopped, and continues there without gaps or repeats', async () => {
    await age('7 minutes', app.ids.waiting);
    await age('17 minutes', app.ids.retrying);
    await app.database.query("update outbox_event_scheduled set created_at = now() - interval '12 minutes'");
    const pages: string[][] = [];
    let after: string | undefined;
    while (pages.length < 5) {
      const page = await app.events.search({ aggregateId: 'A-1042' }, { timeBudgetMs: 1, after });
      expect(page.searchedFrom).toBeInstanceOf(Date);
      pages.push(page.events.map(({ id }) => id));
      after = page.next;
    }
    expect(pages).toEqual([[], [app.ids.waiting], [app.ids.scheduled], [app.ids.retrying], []]);
  });

  it('cancels a statement that would exceed the budget, and tells the operator how to continue', async () => {
    await age('40 days');
    const slowPast = (role: string): string => `alter table outbox_event enable row level security;
      create policy slow on outbox_event to ${role} using (created_at > now() - interval '3 days' or pg_sleep(3600) is null)`;
    await withRestrictedRole(app.database, slowPast, async (url) => {
      const list = ['events', 'list', '--aggregate-id', 'B-7'];
      const { code, out } = await outboxHere([...list, '--time-budget', '1s'], { env: { DATABASE_URL: url } });
      expect(code).toBe(0);
      expect(out).toMatch(/^No events match since \d{4}-.*ran out of time.*events index.*Continue with --after/s);
      const cursor = /--after (\S+),/.exec(out)?.[1] ?? '';
      expect((await app.cli(...list, '--after', cursor)).out).toContain(app.ids.dead);
    });
  });

  it('returns a complete result despite timeBudgetMs when the search does not have to scan the whole log', async () => {
    await age('40 days');
    const complete = { events: [{ id: app.ids.dead }], searchedFrom: undefined, notes: [] };
    const search = (filter: object) => app.events.search({ aggregateId: 'B-7', ...filter }, { timeBudgetMs: 1 });
    expect(await search({ emittedAfter: new Date(0) })).toMatchObject(complete);
    expect(await search({ state: 'dead' })).toMatchObject(complete);
    await app.events.createIndex();
    expect(await search({})).toMatchObject(complete);
  });
});
