import { EventLogService, OperationLogService, RetentionService } from 'nestjs-transactional-outbox';
import type { EntityManager } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { resolveTables } from '../../../libs/outbox/src/core/config/resolve-tables.js';
import { outboxNames } from '../../../libs/outbox/src/core/database/table-names.js';
import { ERASE_OPERATIONS, eraseOperationsSql } from '../../../libs/outbox/src/operations/erasure/erase-events.sql.js';
import { SEARCH_EVENTS, searchEventsSql } from '../../../libs/outbox/src/operations/search/search-events.sql.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { explain } from '../../support/query-plan.js';
import { withRestrictedRole } from '../../support/restricted-role.js';
import { CHANGE } from './incident.js';

describe('a canceled event', () => {
  let app: OutboxApp;
  let log: EventLogService;
  beforeEach(async () => {
    app = await startOutboxApp();
    log = app.module.get(EventLogService);
  });
  afterEach(() => app.close());

  const schedule = async (aggregateId: string, { outbox } = app): Promise<string> => {
    const options = { delayMs: 3_600_000, cancelKey: `private:${aggregateId}` };
    const [id = ''] = await outbox.transaction(() => outbox.emit(step(aggregateId, 471_100_471), options));
    return id;
  };
  const cancel = (aggregateId: string, { outbox } = app): Promise<boolean> =>
    outbox.transaction(() => outbox.cancel({ key: `private:${aggregateId}` }));
  const canceledIds = async (): Promise<string[]> =>
    (await log.search({ state: 'canceled' })).events.map(({ id }) => id);
  const cli = async (...args: string[]): Promise<string> =>
    (await outboxHere(['events', ...args], { env: { DATABASE_URL: app.database.url } })).out;
  const auditText = async (): Promise<string> =>
    JSON.stringify(await app.database.query('select * from outbox_delivery_operation'));

  it('stays in the search and has a timeline when the application cancels it', async () => {
    const [first, second] = [await schedule('A'), await schedule('A')];
    await schedule('B');
    expect(await cancel('A')).toBe(true);
    const cancellation = { by: 'the application', at: expect.any(Date), dueAt: expect.any(Date) };
    expect((await log.search({ aggregateId: 'A' })).events).toMatchObject([
      { id: second, cancellation, deliveries: [{ state: 'canceled' }] },
      { id: first, cancellation },
    ]);
    expect((await log.search({ aggregateId: 'A', state: 'delivered' })).events).toEqual([]);
    expect(await cli('list', '--aggregate-id', 'A')).toMatch(new RegExp(`${first}.* canceled`));
    expect(await cli('show', first, '--payload')).toMatch(/: canceled.*Emitted.*Z {2}Canceled by the application\n/s);
  });

  it('is audited without its payload and its cancelKey, and is not listed as an operator action', async () => {
    await schedule('A');
    await cancel('A');
    expect(await auditText()).toContain('order.step');
    expect(await auditText()).not.toMatch(/471100471|private/);
    expect(await app.module.get(OperationLogService).list()).toEqual([]);
  });

  it('is not recorded when the ids of the audit log run out, so that cancel() and operator actions still work', async () => {
    await schedule('A');
    const other = await schedule('B');
    await app.database.query(`select setval(pg_get_serial_sequence('outbox_delivery_operation', 'id'), 2147483646)`);
    expect(await cancel('A')).toBe(true);
    expect(await canceledIds()).toEqual([]);
    await log.cancel(other, CHANGE);
    expect(await canceledIds()).toEqual([other]);
  });

  it('is scheduled again after a rollback', async () => {
    const id = await schedule('A');
    const failing = app.outbox.transaction(async () => {
      await app.outbox.cancel({ id });
      throw new Error('no payment');
    });
    await expect(failing).rejects.toThrow('no payment');
    expect((await log.search()).events).toMatchObject([{ id, deliveries: [{ state: 'scheduled' }] }]);
  });

  it('shows who canceled it and why, even if an earlier release wrote the audit entry', async () => {
    const id = await schedule('A');
    await log.cancel(id, CHANGE);
    expect((await log.timeline(id))?.steps.at(-1)?.text).toBe('Canceled by anna: billing is fixed');
    await app.database.query('update outbox_delivery_operation set details = $1', [
      { eventId: id.toUpperCase(), type: 'order.step', aggregateType: 'order', aggregateId: 'A' },
    ]);
    expect(await cli('list', '--aggregate-id', 'A')).toMatch(new RegExp(`${id}.* canceled`));
    expect(await cli('show', id)).toMatch(/canceled .* by anna.*billing is fixed/s);
  });

  it('is erased with its aggregate', async () => {
    await schedule('person-17');
    const kept = await schedule('B');
    await cancel('person-17');
    await cancel('B');
    await app.outbox.erase({ aggregateType: 'order', aggregateId: 'person-17' });
    expect(await canceledIds()).toEqual([kept]);
    expect(await auditText()).not.toContain('person-17');
  });

  it('is erased by an erasure that starts before the cancellation has finished', async () => {
    await schedule('person-17');
    await app.outbox.transaction(() =>
      Promise.all([
        app.outbox.cancel({ key: 'private:person-17' }),
        app.outbox.erase({ aggregateType: 'order', aggregateId: 'person-17' }),
      ]),
    );
    expect(await auditText()).not.toContain('person-17');
  });

  it.each(['outbox', 'dataSource'] as const)(
    'is recorded as canceled even if the callback of %s.transaction() does not await cancel()',
    async (owner) => {
      const id = await schedule('A');
      let canceling: Promise<boolean> | undefined;
      const work = async (manager: EntityManager): Promise<void> => {
        canceling = app.outbox.cancel(manager, { id });
      };
      await (owner === 'outbox' ? app.outbox.transaction(work) : app.dataSource.transaction(work));
      expect(await canceling).toBe(true);
      expect(await canceledIds()).toEqual([id]);
    },
  );

  it.each(['prune', 'enforce'] as const)('is removed by %s(), unless an operator canceled it', async (method) => {
    const [, byOperator, recent] = [await schedule('A'), await schedule('B'), await schedule('C')];
    await cancel('A');
    await log.cancel(byOperator, CHANGE);
    await app.database.query("update outbox_delivery_operation set at = at - interval '8 days'");
    await cancel('C');
    const [retention, weekMs] = [app.module.get(RetentionService), 7 * 86_400_000];
    await (method === 'prune'
      ? retention.prune({ olderThanMs: weekMs })
      : retention.enforce({ deliveredForMs: weekMs }));
    expect(await canceledIds()).toEqual([recent, byOperator]);
  });

  it('is found and erased among 10,000 others by reading a few pages', async () => {
    const id = await schedule('A');
    await cancel('A');
    await app.database.query(`insert into outbox_delivery_operation (actor, action, reason, affected, details)
      select actor, action, reason, 1, details || jsonb_build_object('eventId', gen_random_uuid(), 'aggregateId', n::text,
        'correlation-id', gen_random_uuid(), 'causation-id', gen_random_uuid(), 'emittedEpoch', 1700000000 + n)
      from outbox_delivery_operation, generate_series(1, 10000) n;
      analyze outbox_delivery_operation`);
    const names = outboxNames('public', resolveTables());
    const statement = searchEventsSql(names, 'canceled');
    const searches: Record<string, Record<string, string>> = {
      newest: {},
      eventId: { eventId: id },
      aggregateId: { aggregateId: 'A' },
      correlationId: { correlationId: id },
      causationId: { causationId: id },
    };
    for (const [name, given] of Object.entries(searches)) {
      const page = { afterTime: null, afterId: null, from: null, parkedIds: null, includeInFlight: null, limit: 6 };
      const values = SEARCH_EVENTS.values(given, { ...page, rootEventId: given.correlationId, hasBackfill: false });
      expect.soft((await explain(app.database.url, statement, values)).buffers, name).toBeLessThan(100);
    }
    const erased = { aggregateType: 'order', aggregateId: 'A', eventIds: [], deliveryIds: [], endpoints: [] };
    const erasure = await explain(app.database.url, eraseOperationsSql(names), ERASE_OPERATIONS.values(erased));
    expect(erasure.buffers).toBeLessThan(100);
  });

  const SECURED = 'alter table outbox_delivery_operation enable row level security';
  it.each([
    ['no grant on the audit log', 0, (role: string) => `revoke all on outbox_delivery_operation from ${role}`],
    ['row-level security without a policy', 0, () => SECURED],
    [
      'a policy that allows every row',
      1,
      (role: string) => `${SECURED}; create policy outbox on outbox_delivery_operation to ${role} using (true)`,
    ],
  ])('cancel(), search() and prune() work for a role with %s', async (_, records, restrict) => {
    await withRestrictedRole(app.database, restrict, async (url) => {
      const restricted = await startOutboxApp({ database: { ...app.database, url } });
      try {
        await schedule('A', restricted);
        expect(await cancel('A', restricted)).toBe(true);
        expect((await restricted.module.get(EventLogService).search()).events).toHaveLength(records);
        await restricted.module.get(RetentionService).prune({ olderThanMs: 86_400_000 });
      } finally {
        await restricted.close();
      }
    });
    expect(await canceledIds()).toHaveLength(records);
  });
});
