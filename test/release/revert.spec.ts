import { inboxMigrations, outboxMigrations, SchemaVersionError } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { changed, OrderChanged } from '../core/dispatch/default-order/order-app.js';
import type { TestDatabase } from '../support/database.js';
import { startOutboxQueue } from '../support/outbox-queue.js';
import { DATABASES, restoreDatabase } from './released-files.js';

/** The last release that lacks the newest outbox migration. */
const BEFORE_NEWEST = '0.10.0';
/** The last release that lacks the newest inbox migration. */
const BEFORE_NEWEST_OF_INBOX = '0.11.0';

/** The columns, indexes, functions, triggers and schema versions, one line each. */
const CATALOG = `select table_name || '.' || column_name as line from information_schema.columns where table_schema = 'public'
  union all select indexdef from pg_indexes where schemaname = 'public'
  union all select proname || ' ' || md5(prosrc) from pg_proc where pronamespace = 'public'::regnamespace
  union all select pg_get_triggerdef(oid) from pg_trigger where not tgisinternal
  union all select concat_ws(' ', component, version, compatible_from) from outbox_schema_version
  order by 1`;

const readQueue = (database: TestDatabase): Promise<unknown[]> =>
  database.query('select id, event_id, destination, status, ordering_key from outbox_delivery order by id');

it.each(DATABASES.filter(({ release }) => release === BEFORE_NEWEST))(
  'reverting the newest migration restores the schema of $dump of $release, and keeps the queue',
  async (released) => {
    const database = await restoreDatabase(released);
    onTestFinished(() => database.drop());
    const original = await database.query(CATALOG);
    const app = await startOutboxQueue({ database, events: [OrderChanged] });
    onTestFinished(() => app.close());
    await app.emit(changed('a', 1), changed('a', 2));
    const [migrated, queue] = [await database.query(CATALOG), await readQueue(database)];
    expect(migrated).not.toEqual(original);

    const [newest] = outboxMigrations()
      .slice(-1)
      .map((Migration) => new Migration());
    const runner = app.dataSource.createQueryRunner();
    onTestFinished(() => runner.release());
    await runner.manager.transaction(async () => newest?.down(runner));
    expect(await database.query(CATALOG)).toEqual(original);
    expect(await readQueue(database)).toEqual(queue);

    await runner.manager.transaction(async () => newest?.up(runner));
    expect(await database.query(CATALOG)).toEqual(migrated);
  },
);

it.each(DATABASES.filter(({ release }) => release === BEFORE_NEWEST_OF_INBOX))(
  'reverting the newest inbox migration restores the schema of $dump of $release, unless messages are parked',
  async (released) => {
    const database = await restoreDatabase(released);
    onTestFinished(() => database.drop());
    const dataSource = await new DataSource({ type: 'postgres', url: database.url }).initialize();
    onTestFinished(() => dataSource.destroy());
    const [newest] = inboxMigrations()
      .slice(-1)
      .map((Migration) => new Migration());
    const runner = dataSource.createQueryRunner();
    const migrate = (direction: 'up' | 'down'): Promise<unknown> =>
      runner.manager.transaction(async () => newest?.[direction](runner));
    const readFailures = (): Promise<Record<string, unknown>[]> =>
      database.query('select * from processed_events_failed order by id');
    const [original, failures] = [await database.query(CATALOG), await readFailures()];

    await migrate('up');
    const migrated = await database.query(CATALOG);
    expect(migrated).not.toEqual(original);
    const refused = migrate('down');
    await expect(refused).rejects.toThrow(SchemaVersionError);
    await expect(refused).rejects.toThrow('parked messages');
    expect(await database.query(CATALOG)).toEqual(migrated);
    expect(await readFailures()).toEqual(failures.map((row) => ({ ...row, hold: null, arrival: null })));

    await database.query('delete from processed_events_failed where parked_at is not null');
    await migrate('down');
    expect(await database.query(CATALOG)).toEqual(original);
    expect(await readFailures()).toEqual(failures.filter((row) => row.parked_at === null));

    await migrate('up');
    expect(await database.query(CATALOG)).toEqual(migrated);
  },
);
