import { describe, expect, it } from 'vitest';
import { withRestrictedRole } from '../../../support/restricted-role.js';
import { changed, startOrderApp } from './order-app.js';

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
