import Database from 'libsql';
import { inboxMigrations } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { inboxDatabaseOf } from '../../../libs/outbox/src/operations/choose-inbox-database.js';

it('a message that was parked in version 3 of a SQLite inbox is whole after the upgrade, and holds nothing', async () => {
  const dataSource = await new DataSource({
    type: 'better-sqlite3',
    driver: Database,
    database: ':memory:',
  }).initialize();
  onTestFinished(() => dataSource.destroy());
  const runner = dataSource.createQueryRunner();
  const migrations = inboxMigrations({ database: 'sqlite' }).map((Migration) => new Migration());
  for (const migration of migrations.slice(0, 3)) await runner.manager.transaction(() => migration.up(runner));
  await dataSource.query(`insert into processed_events_failed
    (consumer_name, message_id, last_error, parked_at, source, content_type, headers, body, aggregate_digest)
    values ('ledger', 'e1', 'no address', '2027-01-01T00:00:00.000Z', 'a queue', 'text/plain', '{"a":"b"}', x'7b7d', 'digest')`);
  for (const migration of migrations.slice(3)) await runner.manager.transaction(() => migration.up(runner));

  const { failed } = inboxDatabaseOf(dataSource, {}, { preparesStatements: false });
  const whole = { messageId: 'e1', error: 'no address', headers: { a: 'b' }, body: Buffer.from('{}') };
  expect(await failed.list({}, 10)).toMatchObject([whole]);
  expect(await failed.holds.read('1')).toMatchObject({ ...whole, line: undefined, arrival: undefined });
  expect((await failed.holds.holders(undefined, 10)).total).toBe(0);
});
