import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { WalStream } from '../../libs/outbox/src/wal/reader/wal-stream.js';
import { eventually } from '../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';
import { closeWalApp, hasQueued, queuedSteps, relayRow, startWalApp } from '../support/wal-app.js';

// PostgreSQL 18 passes over what is written while a publication is missing or has a filter, and says nothing to the reader.
describe('a publication that omits events', { timeout: 90_000 }, () => {
  let app: OutboxApp;
  beforeAll(async () => {
    app = await startWalApp();
  });
  beforeEach(() => app.database.query('truncate outbox_event, outbox_delivery, outbox_aggregate'));
  afterEach(() => vi.restoreAllMocks());
  afterAll(() => closeWalApp(app));

  const emit = (...steps: number[]): Promise<unknown> => emitSteps(app, 'a', ...steps);
  const publication = async (): Promise<string> => `"${(await relayRow(app)).slot}"`;
  const lastReason = async (): Promise<unknown> =>
    (await app.database.query('select reason from outbox_delivery_operation order by id desc limit 1'))[0]?.reason;

  it.each([
    ['is dropped', (name: string) => `drop publication ${name}`],
    [
      'gets a row filter',
      (name: string) => `alter publication ${name} set table outbox_event where (type <> 'order.step')`,
    ],
    ['gets a list of columns', (name: string) => `alter publication ${name} set table outbox_event (id, type)`],
    ['stops publishing inserts', (name: string) => `alter publication ${name} set (publish = 'delete')`],
    ['stops including outbox_event', (name: string) => `alter publication ${name} drop table outbox_event`],
  ])('is recreated with the slot if it %s during reading, and no event is lost or reordered', async (_, spoil) => {
    await emit(1, 2);
    await hasQueued(app, 2);
    await app.database.query(spoil(await publication()));
    await emit(3);
    await emit(4, 5);
    await hasQueued(app, 5);
    await emit(6);
    await hasQueued(app, 6);
    expect((await queuedSteps(app)).map((queued) => queued.step)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(await lastReason()).toBe(
      'the replication slot was lost: its publication was changed or dropped, so events may have been skipped',
    );
  });

  it('loses no event if it is dropped and recreated between two checks by the reader', async () => {
    const name = await publication();
    await emit(1);
    await hasQueued(app, 1);
    await app.database.query(`drop publication ${name}`);
    await app.database.query("select pg_logical_emit_message(false, 'outside', '')");
    await app.dataSource.transaction(async (manager) => {
      await app.outbox.emit(manager, step('a', 2));
      await manager.query(
        `create publication ${name} for table outbox_event with (publish = 'insert', publish_via_partition_root = true)`,
      );
    });
    await emit(3);
    await hasQueued(app, 3);
    expect((await queuedSteps(app)).map((queued) => queued.step)).toEqual([1, 2, 3]);
  });

  it('is detected before the reader opens the replication stream', async () => {
    const other = await startOutboxApp({ database: app.database });
    await app.module.close();
    await other.database.query(
      `alter publication ${await publication()} set table outbox_event where (type <> 'order.step')`,
    );
    await other.dataSource.transaction((manager) => other.outbox.emit(manager, step('a', 1)));
    const opened = vi.spyOn(WalStream, 'open');
    const before = (await relayRow(other)).epoch;
    app = await startWalApp({ database: app.database });
    await eventually(async () => expect(Number((await relayRow(app)).epoch)).toBeGreaterThan(Number(before) + 1));
    await hasQueued(app, 1);
    expect(opened).toHaveBeenCalledTimes(1);
    await other.close();
  });
});
