import { ConfigurationError, outsideTransaction } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished } from 'vitest';
import { createMigratedDatabase } from '../../support/database.js';
import { startOutboxApp } from '../../support/outbox-app.js';
import { mayLackPgBouncer, startPgBouncer } from '../../support/pgbouncer.js';

it.skipIf(mayLackPgBouncer)(
  'behind PgBouncer, a statement is canceled if it waits for a lock that its enclosing call holds',
  async () => {
    const database = await createMigratedDatabase();
    onTestFinished(() => database.drop());
    await database.query('create table account as select 0 as balance');
    const bouncer = await startPgBouncer(database.url, 'pool_mode = transaction');
    onTestFinished(() => bouncer.close());
    const app = await startOutboxApp({
      database: { ...database, url: bouncer.through(database.url) },
      outbox: { databaseTimeoutMs: 1000 },
    });
    onTestFinished(() => app.close());

    const deposit = (): Promise<unknown> => app.dataSource.query('update account set balance = balance + $1', [10]);
    const call = app.outbox.transaction(() => deposit().then(() => outsideTransaction(deposit)));
    await expect(call).rejects.toThrow(ConfigurationError);
    expect(await database.query('select balance from account for update')).toEqual([{ balance: 0 }]);
  },
);
