import { join } from 'node:path';
import { startEmbeddedPostgres } from 'embedded-postgres-server';
import { RelayService } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished } from 'vitest';
import { untilDelivered } from '../operations/recovery/tools.js';
import { createTestDatabase } from '../support/database.js';
import { installedServer } from '../support/installed-server.js';
import { emitSteps, type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';
import { isReading } from '../support/wal-app.js';
import { cli, findingOf } from './server-with-past.js';

const postgres19 = installedServer('postgresql-19');
const CHANGE = { by: 'test', reason: 'to see it' };

async function startOn19(settings: Readonly<Record<string, string>>): Promise<OutboxApp> {
  const server = await startEmbeddedPostgres({ bin: join(postgres19.folder(), 'bin'), settings });
  onTestFinished(() => server.stop());
  const app = await startOutboxApp({ database: await createTestDatabase(server.url), outbox: { relay: 'wal' } });
  onTestFinished(() => app.close());
  return app;
}

describe.skipIf(postgres19.mayLack)('PostgreSQL 19', () => {
  it('with wal_level = replica, the relay reads the WAL without a restart, and keeps the order across switches', async () => {
    const app = await startOn19({ wal_level: 'replica' });
    const relay = app.module.get(RelayService);
    const expectLevel = (level: string): Promise<void> =>
      expect.poll(() => app.database.query('show effective_wal_level')).toEqual([{ effective_wal_level: level }]);
    await isReading(app);
    await emitSteps(app, 'a', 1);
    await untilDelivered(app, 1);
    expect(await findingOf(app.database, 'relay server')).toMatchObject({ status: 'ok' });
    expect(await cli(app.database, 'doctor')).toMatchObject({ code: 0 });
    expect(await findingOf(app.database, 'debezium server', '--debezium')).toMatchObject({ status: 'problem' });

    await relay.switchTo('poll', CHANGE);
    await expectLevel('replica');
    // This transaction writes before logical decoding begins, and commits afterwards.
    const open = app.dataSource.createQueryRunner();
    await open.startTransaction();
    await app.outbox.emit(open.manager, step('a', 2));
    const switching = relay.switchTo('wal', CHANGE);
    await expectLevel('logical');
    await app.outbox.emit(open.manager, step('a', 3));
    await open.commitTransaction().finally(() => open.release());
    await switching;
    await emitSteps(app, 'a', 4);

    await untilDelivered(app, 4);
    expect(app.memory.accepted.map(({ envelope }) => Object(envelope.payload).step)).toEqual([1, 2, 3, 4]);
    expect(
      await app.database.query(
        "select from outbox_event where payload ->> 'step' in ('1', '4') and wal_xid is not null",
      ),
    ).toHaveLength(2);
  });
});
