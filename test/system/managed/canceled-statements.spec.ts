import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  ConfigurationError,
  DatabaseUnreachableError,
  InboxModule,
  OnOutboxEvent,
  OutboxModule,
  outsideTransaction,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { drain } from 'nestjs-transactional-outbox/testing';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ItemSold, sell } from '../../core/listeners/listener-app.js';
import { createMigratedDatabase } from '../../support/database.js';
import { noted, startOutboxApp } from '../../support/outbox-app.js';
import { mayLackPgBouncer, startPgBouncer } from '../../support/pgbouncer.js';

const PATIENT = { timeout: 15_000 };
const DEPOSIT = 'update account set balance = balance + 10';

async function openPooled(settings = 'pool_mode = transaction') {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table account as select 0 as balance');
  const bouncer = await startPgBouncer(database.url, settings);
  onTestFinished(() => bouncer.close());
  const url = bouncer.through(database.url);
  return {
    url,
    accounts: () => database.query('select balance from account for update'),
    lockWaits: () =>
      database.query(
        "select query from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'",
      ),
    async startApp() {
      const app = await startOutboxApp({
        database: { ...database, url },
        outbox: { databaseTimeoutMs: 1000, dispatcher: { enabled: false } },
      });
      onTestFinished(() => app.close());
      return app;
    },
    async connect() {
      const client = new pg.Client(url);
      await client.connect();
      onTestFinished(() => client.end());
      return client;
    },
  };
}

describe.skipIf(mayLackPgBouncer)('behind PgBouncer', () => {
  it.each(['transaction', 'session'])(
    'in %s mode, a listener that hangs in a statement frees its locks',
    async (mode) => {
      const { url, accounts } = await openPooled(`pool_mode = ${mode}`);
      let calls = 0;
      @Injectable()
      class Accounts {
        constructor(private readonly dataSource: DataSource) {}

        @OnOutboxEvent('accounts', ItemSold, { publishTimeoutMs: 400 })
        async onSold(): Promise<void> {
          await this.dataSource.query(DEPOSIT);
          if (++calls === 1) await this.dataSource.query('select pg_sleep(600)');
        }
      }
      const listeners = { transport: new InProcessTransport() };
      const imports = [
        TypeOrmModule.forRoot({ type: 'postgres', url }),
        InboxModule.forRoot({}),
        OutboxModule.forRoot({ destinations: {}, routes: [], listeners, dispatcher: { schedule: false } }),
      ];
      const app = await Test.createTestingModule({ imports, providers: [Accounts] }).compile();
      onTestFinished(() => app.close());
      await sell(await app.init());
      await drain(app, { retries: 'now', timeoutMs: 25_000 });
      expect(await accounts()).toEqual([{ balance: 10 }]);
    },
  );

  it('an emit that has timed out on a lock stops waiting, and another client does not', async () => {
    const { startApp, connect, lockWaits, accounts } = await openPooled();
    const [app, holder, other] = [await startApp(), await connect(), await connect()];
    await holder.query('begin; lock table outbox_event');
    const read = other.query('table outbox_event').catch(String);
    const call = app.outbox.transaction(async (manager) => {
      await manager.query(DEPOSIT);
      await app.outbox.emit(noted(randomUUID()));
    });
    await expect(call).rejects.toThrow(DatabaseUnreachableError);
    await expect.poll(lockWaits, PATIENT).toEqual([{ query: 'table outbox_event' }]);
    await holder.query('rollback');
    expect(await read).toMatchObject({ rows: [] });
    expect(await accounts()).toEqual([{ balance: 0 }]);
  });

  describe('a statement that waits for a lock of its enclosing call', () => {
    /** @param hasTwin whether another client waits for the lock with the same statement. */
    async function deadlock({ hasTwin }: { hasTwin: boolean }) {
      const { startApp, connect, lockWaits, accounts } = await openPooled();
      const [app, other] = [await startApp(), await connect()];
      let twin: Promise<unknown> | undefined;
      const call = app.outbox.transaction(async () => {
        await app.dataSource.query(DEPOSIT);
        if (hasTwin) twin = other.query(DEPOSIT).catch(String);
        await expect.poll(lockWaits, PATIENT).toHaveLength(hasTwin ? 1 : 0);
        await outsideTransaction(() => app.dataSource.query(DEPOSIT));
      });
      return { error: await call.catch((error: unknown) => error), twin: await twin, accounts: await accounts() };
    }

    /** PgBouncer ignores a key that it does not know, as when a load balancer picks another instance. */
    function loseCancelRequests(): void {
      const connection = Object(pg.Connection.prototype);
      const { cancel } = connection;
      const spy = vi.spyOn(connection, 'cancel').mockImplementation(function (this: unknown) {
        cancel.call(this, 0, 0);
      });
      onTestFinished(() => spy.mockRestore());
    }

    it('is canceled, and the same statement of another client is not', async () => {
      expect(await deadlock({ hasTwin: true })).toMatchObject({
        error: expect.any(ConfigurationError),
        twin: { rowCount: 1 },
        accounts: [{ balance: 10 }],
      });
    });

    it('is found by its text if the cancel request is lost', async () => {
      loseCancelRequests();
      expect(await deadlock({ hasTwin: false })).toMatchObject({
        error: expect.any(ConfigurationError),
        accounts: [{ balance: 0 }],
      });
    });

    it('loses its connection if the cancel request is lost and its text is ambiguous', async () => {
      loseCancelRequests();
      expect(await deadlock({ hasTwin: true })).toMatchObject({
        error: { message: expect.stringContaining('may still take effect') },
        twin: { rowCount: 1 },
      });
    });
  });
});
