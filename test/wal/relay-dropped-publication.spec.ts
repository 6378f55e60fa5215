import { readdirSync } from 'node:fs';
import { RelayService } from 'nestjs-transactional-outbox';
import { expect, it, vi } from 'vitest';
import { codeBlocks } from '../docs/pages.js';
import { eventually } from '../support/eventually.js';
import { startLogicalServer } from '../support/logical-server.js';
import { skipLoudly } from '../support/skip-loudly.js';
import {
  closeWalApp,
  hasQueued,
  isReading,
  queuedSteps,
  relayRow,
  sendSteps,
  startWalApp,
  storeWalOnly,
} from '../support/wal-app.js';

const DEBIAN_VERSIONS = '/usr/lib/postgresql';

/** The newest PostgreSQL before 18 that Debian's packages have installed. */
function findOlderServer(): string | undefined {
  try {
    const versions = readdirSync(DEBIAN_VERSIONS).map(Number);
    const newest = Math.max(...versions.filter((major) => major >= 14 && major < 18));
    return Number.isFinite(newest) ? `${DEBIAN_VERSIONS}/${newest}/bin` : undefined;
  } catch {
    return undefined; // another system, or no server
  }
}

it('before PostgreSQL 18, wal-only events stay in the slot of a dropped publication until they are recovered', {
  timeout: 120_000,
}, async (context) => {
  const older = findOlderServer();
  if (older === undefined) skipLoudly(context, 'NO POSTGRESQL BEFORE 18 IS INSTALLED');
  vi.stubEnv('POSTGRES_BIN', older);
  const server = await startLogicalServer().finally(() => vi.unstubAllEnvs());
  const app = await startWalApp({ database: await server.createDatabase() });
  const relay = app.module.get(RelayService);
  await app.database.query('create table business (id text)');
  // As any service does: it is a row, of whatever table, for which the server looks for the publication.
  const emit = (orderId: string): Promise<unknown> =>
    app.dataSource.transaction(async (manager) => {
      await manager.query('insert into business values ($1)', [orderId]);
      await sendSteps(manager, orderId, 1);
    });
  await storeWalOnly(app);
  const { slot } = await relayRow(app);
  if (slot === null) throw new Error('nothing is read');

  await app.database.query(`drop publication "${slot}"`);
  await emit('waits');
  let advised = '';
  await eventually(async () => {
    const { error } = await relay.status();
    expect(error).toContain(`the publication "${slot}" was dropped`);
    advised = error?.match(/then run `(.*?)`/)?.[1] ?? '';
  });

  // Made anew it does not help: the server looks for the one of that time.
  await app.database.query(
    `create publication "${slot}" for table outbox_event with (publish = 'insert', publish_via_partition_root = true)`,
  );
  const readOn = app.dataSource.transaction(async (manager) => {
    await manager.query("select pg_copy_logical_replication_slot($1, 'again', true)", [slot]);
    const options = "'proto_version', '1', 'publication_names', $1, 'messages', 'true'";
    await manager.query(`select from pg_logical_slot_peek_binary_changes('again', null, null, ${options})`, [slot]);
  });
  await expect(readOn).rejects.toThrow(`publication "${slot}" does not exist`);

  // What the guide tells to do.
  const [snippet] = codeBlocks('sql').filter(({ note }) => note === 'rescue');
  const [copy = '', show = ''] = (snippet?.text ?? '').replace(/outbox_[0-9a-f]{16}/, slot).split(/(?<=;)\n/);
  const saved = await app.dataSource.transaction(async (manager) => {
    await manager.query(copy);
    return manager.query<{ data: string }[]>(show);
  });
  expect(saved.at(-1)?.data).toContain('"orderId": "waits"');
  await eventually(() => app.database.query(advised));

  await isReading(app);
  await emit('goes on');
  await hasQueued(app, 1);
  expect(await queuedSteps(app)).toMatchObject([{ orderId: 'goes on' }]);
  const [record] = await app.database.query("select from outbox_delivery_operation where action = 'relay-events-lost'");
  expect(record).toBeDefined();
  await closeWalApp(app);
  await server.stop();
});
