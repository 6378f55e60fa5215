import { RelayService } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { eventually } from '../support/eventually.js';
import { startOutboxApp, step } from '../support/outbox-app.js';
import { closeWalApp, isReading } from '../support/wal-app.js';

it('a slot is created even if a writing transaction outlasts the lock timeout of the switch', async () => {
  const app = await startOutboxApp();
  const runner = app.dataSource.createQueryRunner();
  await runner.startTransaction();
  await app.outbox.emit(runner.manager, step('a', 1));
  const reader = await startOutboxApp({ database: app.database, outbox: { relay: 'wal' } });
  const waits = `select wait_event_type from pg_stat_activity
    where query like '%pg_create_logical_replication_slot%' and wait_event_type = 'Lock' and query_start < now() - interval '3500 ms'
      and datname = current_database()`;
  await eventually(async () => expect(await app.database.query(waits)).toHaveLength(1));
  await runner.commitTransaction();
  await runner.release();
  await isReading(app);
  expect((await app.module.get(RelayService).status()).relay).toBe('wal');
  await reader.module.close();
  await closeWalApp(app);
});
