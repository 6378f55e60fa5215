import { randomUUID } from 'node:crypto';
import { describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { noted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { closeWalApp, startWalApp } from '../../support/wal-app.js';

describe('a DataSource that is destroyed while the application runs', () => {
  const connectionsOf = async ({ database }: OutboxApp): Promise<unknown[]> => {
    const rows = await database.query(`select distinct application_name from pg_stat_activity
      where datname = current_database() and application_name like '%:outbox%' order by 1`);
    return rows.map((row) => row.application_name);
  };

  async function startAndDestroy(): Promise<OutboxApp> {
    const app = await startOutboxApp({ outbox: { dispatcher: { schedule: 'loop', pollIntervalMs: 50 } } });
    onTestFinished(() => app.close());
    await eventually(async () => expect(await connectionsOf(app)).toEqual(['app:outbox', 'app:outbox-listen']));
    await app.dataSource.destroy();
    return app;
  }

  it("closes the dispatcher's connections, and no claim opens another", async () => {
    const app = await startAndDestroy();
    await app.dispatcher.dispatchOnce();
    await eventually(async () => expect(await connectionsOf(app)).toEqual([]));
  });

  it('closes the connection that reads the WAL', async () => {
    const app = await startWalApp();
    onTestFinished(() => closeWalApp(app));
    expect(await connectionsOf(app)).toContain('app:outbox-wal');
    await app.dataSource.destroy();
    await eventually(async () => expect(await connectionsOf(app)).toEqual([]));
  });

  it('has a working dispatcher again after dataSource.initialize()', async () => {
    const app = await startAndDestroy();
    await app.dataSource.initialize();
    await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
    await eventually(async () => {
      expect(await app.database.query('select from outbox_delivery')).toEqual([]);
      expect(await connectionsOf(app)).toEqual(['app:outbox', 'app:outbox-listen']);
    });
  });
});
