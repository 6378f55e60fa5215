import { outboxMigrations } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createTestDatabase } from '../../../support/database.js';
import { withRestrictedRole } from '../../../support/restricted-role.js';
import { changed, type OpenTransaction, startOrderApp } from './order-app.js';

describe('the trigger that places a delivery at the commit', () => {
  it('works for a role that may only insert into the queue', async () => {
    const app = await startOrderApp();
    const restrict = (role: string) => `revoke select, update, delete on outbox_delivery from ${role}`;
    await withRestrictedRole(app.database, restrict, async (url) => {
      const slow = await app.begin();
      await slow.runner.query(`set local role ${new URL(url).username}`);
      await slow.emit(changed('a', 2));
      await app.emit(changed('a', 1));
      await slow.commit();
    });
    expect(await app.delivered()).toEqual([1, 2]);
  });

  it('runs as the owner of the queue, whoever has run the migration', async () => {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const migrate = async (version: number) => {
      const migrations = outboxMigrations().slice(0, version);
      const source = await new DataSource({ type: 'postgres', url: database.url, migrations }).initialize();
      await source.runMigrations().finally(() => source.destroy());
    };
    await migrate(7);
    await database.query('alter table outbox_delivery owner to pg_monitor');
    await migrate(8);
    expect(await database.query('select proowner::regrole::text as owner from pg_proc where prosecdef')).toEqual([
      { owner: 'pg_monitor' },
    ]);
  });

  it('names the step if its owner has lost access to the queue', async () => {
    const app = await startOrderApp();
    await app.database.query('alter function outbox_delivery_place owner to pg_monitor');
    const { message } = await app.emit(changed('a', 1)).then(Object, Object);
    await app.database.query(/`(alter function .+)`/.exec(message)?.[1] ?? message);
    await app.emit(changed('a', 2));
    expect(await app.delivered()).toEqual([2]);
  });

  it("runs the application's own triggers, which name their tables without a schema", async () => {
    const app = await startOrderApp();
    await app.database.query(`create table audit_log (id bigint);
      create function audit() returns trigger language plpgsql as 'begin insert into audit_log values (new.id); return null; end';
      create trigger audit after update on outbox_delivery for each row execute function audit()`);
    const slow = await app.begin();
    await slow.emit(changed('a', 2));
    await app.emit(changed('a', 1));
    await slow.commit();
    expect(await app.database.query('select from audit_log')).toHaveLength(1);
  });

  it('leaves restored rows in their order, whatever the order of the dump', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1), changed('a', 2), changed('a', 3));
    await app.database.query('create table dump as select * from outbox_delivery; delete from outbox_delivery');
    const restore = await app.begin();
    for (const id of [3, 1, 2]) {
      await restore.runner.query(
        `insert into outbox_delivery overriding system value select * from dump where id = ${id}`,
      );
    }
    await restore.commit();
    expect(await app.delivered()).toEqual([1, 2, 3]);
  });

  it('lets a transaction delete its own deliveries', async () => {
    const app = await startOrderApp();
    const open = await app.begin('REPEATABLE READ');
    await open.emit(changed('a', 1));
    await open.runner.query('delete from outbox_delivery');
    await open.commit();
    expect(await app.deliveries()).toEqual([]);
  });

  it('lets a transaction that has emitted truncate the queue after "set constraints all immediate"', async () => {
    const app = await startOrderApp();
    const open = await app.begin();
    await open.emit(changed('a', 1));
    await open.runner.query('set constraints all immediate');
    await open.runner.query('truncate outbox_delivery, outbox_event');
    await open.emit(changed('a', 2));
    await open.runner.query('truncate outbox_delivery, outbox_event');
    await open.commit();
    expect(await app.deliveries()).toEqual([]);
  });
});

describe('a commit', () => {
  const list = (count: number) => Array.from({ length: count }, (_, index) => changed('a', index));

  /** Fires the trigger, and returns how many pages of the queue and its index that has read. */
  async function pagesRead({ runner }: OpenTransaction): Promise<number> {
    const count = `select sum(pg_stat_get_xact_blocks_fetched(name::regclass))::int as read
      from unnest(array['outbox_delivery', 'outbox_delivery_key']) as name`;
    const [before] = await runner.query(count);
    await runner.query('set constraints all immediate');
    const [after] = await runner.query(count);
    return after.read - before.read;
  }

  it("does not read its aggregate's backlog", async () => {
    const app = await startOrderApp();
    await app.emit(...list(5000));
    const open = await app.begin();
    await open.emit(changed('a', 1));
    expect(await pagesRead(open)).toBeLessThan(15);
  });

  it.each(['is still open', 'has committed'])('reads a later list once if its transaction %s', async (state) => {
    const app = await startOrderApp();
    const [first, second] = [await app.begin(), await app.begin()];
    await first.emit(...list(2000));
    await second.emit(...list(2000));
    if (state === 'has committed') await second.commit();
    expect(await pagesRead(first)).toBeLessThan(15 * 2000);
  });
});
