import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { EventNotStoredError } from 'nestjs-transactional-outbox';
import type pg from 'pg';
import { QueryFailedError } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

describe('@EmitsEvent in a transaction that it opened', () => {
  let app: OutboxApp;
  let client: pg.Client;
  const place = (amountCents = 1) => app.service.place({ id: randomUUID(), amountCents });
  const expectStored = async (count: number) =>
    expect(
      await app.database.query(
        'select count(*)::int as orders, (select count(*)::int from outbox_delivery) as events from orders',
      ),
    ).toEqual([{ orders: count, events: count }]);
  const rejectEvents = () => app.database.query('alter table outbox_event add check (false) not valid');

  beforeEach(async () => {
    app = await startOutboxApp({ poolSize: 1, outbox: { databaseTimeoutMs: 1000, dispatcher: { wakeUp: false } } });
    // The first emit finds out that the connection is direct.
    await place();
    await app.database.query('truncate orders, outbox_event, outbox_delivery');
    client = await app.dataSource.transaction(async ({ queryRunner }) => queryRunner?.connect());
  });
  afterEach(() => app.close());

  it('takes one more round trip than the transaction without an event', async () => {
    const onRoundTrip = vi.fn();
    client.connection.on('readyForQuery', onRoundTrip);
    await place();
    await expectStored(1);
    expect(onRoundTrip).toHaveBeenCalledTimes(5);
    await app.orders.save({ id: randomUUID(), amountCents: 1 });
    expect(onRoundTrip).toHaveBeenCalledTimes(9);
  });

  it('has stored the event when TypeORM is asked to commit', async () => {
    const stored: unknown[] = [];
    app.dataSource.subscribers.push({
      async beforeQuery({ query }) {
        if (query === 'COMMIT') stored.push(...(await client.query('select type from outbox_event')).rows);
      },
    });
    await place();
    expect(stored).toEqual([{ type: 'order.noted' }]);
  });

  it("stores a row that the manual's query does not report, unlike a row without an event", async () => {
    const page = readFileSync(new URL('../../../docs/operations/recovery.md', import.meta.url), 'utf8');
    const [query = ''] = /select o\.id from orders[^;]+/.exec(page) ?? [];
    await app.database.query('alter table orders add created_at timestamptz default now()');
    const { id } = await app.orders.save({ id: randomUUID(), amountCents: 1 });
    await place();
    expect(await app.database.query(query.replaceAll('order.placed', 'order.noted'))).toEqual([{ id }]);
  });

  it('commits nothing if the event is rejected', async () => {
    await rejectEvents();
    await expect(place()).rejects.toThrow(EventNotStoredError);
    await expectStored(0);
  });

  it('reports a failed COMMIT as TypeORM does, and leaves the connection usable', async () => {
    await app.database.query('alter table orders add unique ("amountCents") deferrable initially deferred');
    await place(1);
    const error = await place(1).catch((cause: unknown) => cause);
    expect(error).toBeInstanceOf(QueryFailedError);
    expect(error).toMatchObject({ query: 'COMMIT', code: '23505' });
    await place(2);
    await expectStored(2);
  });

  it('stops waiting for a locked event log, and commits nothing', async () => {
    const other = await startOutboxApp({ database: app.database });
    await other.dataSource
      .transaction(async (manager) => {
        await manager.query('lock outbox_event');
        await expect(place()).rejects.toMatchObject({ name: 'EventNotStoredError', retryable: true });
      })
      .finally(() => other.close());
    await expectStored(0);
  });

  it('does not announce a commit to subscribers if the event is rejected', async () => {
    const beforeTransactionCommit = vi.fn();
    app.dataSource.subscribers.push({ beforeTransactionCommit });
    await rejectEvents();
    await expect(place()).rejects.toThrow(EventNotStoredError);
    expect(beforeTransactionCommit).not.toHaveBeenCalled();
  });

  it('stores the event when instrumentation rewrites COMMIT', async () => {
    app.dataSource.subscribers.push({
      afterTransactionStart({ queryRunner }) {
        const { query } = queryRunner;
        queryRunner.query = (sql: string, ...rest: unknown[]) =>
          Reflect.apply(query, queryRunner, [`${sql} /* tag */`, ...rest]);
      },
    });
    await place();
    await rejectEvents();
    await expect(place()).rejects.toThrow(EventNotStoredError);
    await expectStored(1);
  });

  it('leaves an event to the relay right after a switch to wal', async () => {
    await app.database.query(`select setval('outbox_delivery_relay_mode', 2)`);
    await place();
    expect(await app.database.query('select from outbox_event where wal_xid is not null')).toHaveLength(1);
  });
});
