import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'libsql';
import { inboxMigrations } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { FailedMessageStore } from '../../../libs/outbox/src/brokers/shared/parking/failed-message-store.js';
import type { MessageFailure } from '../../../libs/outbox/src/brokers/shared/parking/parked-rows.js';
import type { RawMessage } from '../../../libs/outbox/src/formats/message.js';
import { inboxDatabaseOf } from '../../../libs/outbox/src/operations/choose-inbox-database.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';

const FAILURE: MessageFailure = { consumer: 'shipping', messageId: 'e1', eventType: 'order.placed', error: 'no stock' };
const MESSAGE: RawMessage = {
  source: 'queue "orders"',
  contentType: 'application/json',
  headers: { ce_id: 'e1', tenant: 'Müller & Söhne "GmbH"' },
  body: Buffer.from([0x7b, 0x00, 0xff, 0xfe, 0x7d]),
};

describe.each(['postgres', 'sqlite'] as const)('failed messages on %s', (kind) => {
  let place: TestDatabase | string;
  let dataSource: DataSource;
  let store: FailedMessageStore;
  beforeAll(async () => {
    const migrations = inboxMigrations({ database: kind });
    if (kind === 'postgres') {
      place = await createTestDatabase();
      dataSource = new DataSource({ type: 'postgres', url: place.url, migrations });
    } else {
      place = await mkdtemp(join(tmpdir(), 'failed-messages-'));
      const database = join(place, 'inbox.sqlite');
      dataSource = new DataSource({ type: 'better-sqlite3', driver: Database, database, migrations });
    }
    await dataSource.initialize();
    await dataSource.runMigrations();
    store = inboxDatabaseOf(dataSource, {}, { preparesStatements: false }).failed;
  });
  afterAll(async () => {
    await dataSource.destroy();
    if (typeof place === 'string') await rm(place, { recursive: true });
    else await place.drop();
  });
  beforeEach(() => dataSource.query('delete from processed_events_failed'));

  const remove = async (filter: Parameters<FailedMessageStore['keys']>[0]) =>
    (await store.holds.discard((await store.keys(filter)).map(({ id }) => id))).count;

  it('are grouped and selected by cause', async () => {
    for (const error of ['no stock of sku-1', 'no stock of sku-22', 'timeout'])
      await store.park({ ...FAILURE, messageId: error, error }, MESSAGE);
    await store.count({ ...FAILURE, error: 'no stock of sku-3' });
    const groups = await store.groups();
    expect(groups).toMatchObject([
      { consumer: 'shipping', pattern: 'no stock of *', count: 2 },
      { pattern: 'timeout', count: 1 },
    ]);
    expect(await remove({ cause: '000000000000' })).toBe(0);
    expect(await remove({ cause: groups[0]?.cause, consumer: 'other' })).toBe(0);
    expect(await remove({ cause: groups[0]?.cause, ids: ['0'] })).toBe(0);
    expect(await remove({ cause: groups[0]?.cause })).toBe(2);
    expect(await store.list({}, 10)).toMatchObject([{ error: 'timeout' }]);
  });

  it('are counted for each consumer and message', async () => {
    expect(await store.count(FAILURE)).toBe(1);
    expect(await store.count(FAILURE)).toBe(2);
    expect(await store.count({ ...FAILURE, consumer: 'inventory' })).toBe(1);
    expect(await store.count({ ...FAILURE, messageId: 'e2', eventType: undefined })).toBe(1);
    expect(await store.list({}, 10)).toEqual([]);
  });

  it("defer() returns the time since a message's first deferral, and does not increase its failure count", async () => {
    expect(await store.defer(FAILURE)).toBeLessThan(60_000);
    await expect.poll(() => store.defer(FAILURE)).toBeGreaterThan(100);
    expect(await store.countOf(dataSource.manager, FAILURE)).toBe(0);
    await store.count(FAILURE);
    expect(await store.countOf(dataSource.manager, FAILURE)).toBe(1);
  });

  it('are parked unchanged, with their failure count', async () => {
    await store.count(FAILURE);
    await store.count(FAILURE);
    await store.park({ ...FAILURE, error: 'still no stock' }, MESSAGE);
    const parked = await store.list({}, 10);
    expect(parked).toEqual([
      {
        ...FAILURE,
        ...MESSAGE,
        id: expect.any(String),
        error: 'still no stock',
        attempts: 2,
        parkedAt: expect.any(Date),
      },
    ]);
    expect(Math.abs((parked[0]?.parkedAt.getTime() ?? 0) - Date.now())).toBeLessThan(60_000);
  });

  it('keep one row, with an updated time, when they are parked again', async () => {
    await store.park(FAILURE, MESSAGE);
    const [first] = await store.list({}, 10);
    await new Promise((resolve) => setTimeout(resolve, 5));
    await store.park({ ...FAILURE, error: 'again' }, MESSAGE);
    const [second, ...others] = await store.list({}, 10);
    expect(others).toEqual([]);
    expect(second).toMatchObject({ id: first?.id, error: 'again' });
    expect(second?.parkedAt.getTime()).toBeGreaterThan(first?.parkedAt.getTime() ?? 0);
  });

  it('are found and removed by consumer and id, oldest first', async () => {
    for (const [consumer, messageId] of [
      ['shipping', 'a'],
      ['inventory', 'a'],
      ['shipping', 'b'],
    ] as const) {
      await store.park({ ...FAILURE, consumer, messageId }, MESSAGE);
    }
    const all = await store.list({}, 10);
    expect(all.map(({ messageId }) => messageId)).toEqual(['a', 'a', 'b']);
    expect((await store.list({ consumer: 'shipping' }, 1)).map(({ messageId }) => messageId)).toEqual(['a']);
    expect(await remove({ consumer: 'shipping', ids: [all[1]?.id ?? ''] })).toBe(0);
    expect(await remove({ ids: [all[0]?.id ?? '', all[1]?.id ?? ''] })).toBe(2);
    expect(await remove({})).toBe(1);
  });

  it('are pruned when they are old, unless they are parked', async () => {
    await store.count(FAILURE);
    await store.park({ ...FAILURE, messageId: 'parked' }, MESSAGE);
    expect(await store.prune(60_000, 10)).toBe(0);
    await new Promise((resolve) => setTimeout(resolve, 20));
    expect(await store.prune(1, 10)).toBe(1);
    expect(await store.prune(1, 10)).toBe(0);
    expect(await store.list({}, 10)).toHaveLength(1);
  });
});
