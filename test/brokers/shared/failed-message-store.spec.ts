import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'libsql';
import { inboxMigrations } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type {
  FailedMessageStore,
  MessageFailure,
} from '../../../libs/outbox/src/brokers/shared/parking/failed-message-store.js';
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

  it('are grouped and selected by cause', async () => {
    for (const error of ['no stock of sku-1', 'no stock of sku-22', 'timeout'])
      await store.park({ ...FAILURE, messageId: error, error }, MESSAGE);
    await store.count({ ...FAILURE, error: 'no stock of sku-3' });
    const groups = await store.groups();
    expect(groups).toMatchObject([
      { consumer: 'shipping', pattern: 'no stock of *', count: 2 },
      { pattern: 'timeout', count: 1 },
    ]);
    expect(await store.remove({ cause: '000000000000' })).toBe(0);
    expect(await store.remove({ cause: groups[0]?.cause, consumer: 'other' })).toBe(0);
    expect(await store.remove({ cause: groups[0]?.cause, ids: ['0'] })).toBe(0);
    expect(await store.remove({ cause: groups[0]?.cause })).toBe(2);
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
    expect(await store.remove({ consumer: 'shipping', ids: [all[1]?.id ?? ''] })).toBe(0);
    expect(await store.remove({ ids: [all[0]?.id ?? '', all[1]?.id ?? ''] })).toBe(2);
    expect(await store.remove({})).toBe(1);
  });

  describe('are compared with the newer events of their aggregates', () => {
    const digestOf = (aggregate: string): string => aggregate.repeat(64);
    const record = (consumer: string, id: string, aggregate: string, at = '2020-01-01T00:00:00.000Z', producer = '') =>
      dataSource.query(`insert into processed_events (consumer_name, event_id, event_type, content_digest, aggregate_digest, processed_at)
        values ('${consumer}', '${id}', 'order.placed', ${kind === 'sqlite' ? 'zeroblob(32)' : "sha256('')"}, '${digestOf(aggregate)}${producer}', '${at}')`);

    /** Parks the event `a5` of aggregate `a`, and so on. */
    async function parkAll(...ids: string[]): Promise<(id: string) => Promise<string | undefined>> {
      for (const id of ids)
        await store.park({ ...FAILURE, messageId: id, aggregateDigest: digestOf(id.charAt(0)) }, MESSAGE);
      const find = store.newerEventFinder((await store.keys({})).map(({ id }) => id));
      return (messageId) => {
        const aggregate = digestOf(messageId.charAt(0));
        const comparable = [`${aggregate} 1`, `${aggregate} 1#`, aggregate] as const;
        return find(dataSource.manager, { consumer: 'shipping', messageId }, { aggregate, comparable });
      };
    }
    beforeEach(() => dataSource.query('delete from processed_events'));

    it('of the same consumer', async () => {
      await record('shipping', 'a6', 'a');
      await record('shipping', 'b4', 'b');
      await record('inventory', 'c6', 'c');
      const newerThan = await parkAll('a5', 'a7', 'b5', 'c5');
      expect(await newerThan('a5')).toBe('a6');
      for (const id of ['a7', 'b5', 'c5']) expect(await newerThan(id)).toBeUndefined();
    });

    it.each(['2020-01-01T00:00:00.000Z', '2999-01-01T00:00:00.000Z'])(
      'of the same producer, processed at %s',
      async (at) => {
        const newerThan = await parkAll('a5', 'b5');
        await record('shipping', 'a6', 'a', at, ' 1#');
        await record('shipping', 'a7', 'a', at, ' 2');
        await record('shipping', 'b6', 'b', at, ' 2');
        expect([await newerThan('a5'), await newerThan('b5')]).toEqual(['a6', undefined]);
      },
    );

    it('in one scan of the old records, and with those that are added during the redrive', async () => {
      const newerThan = await parkAll('a5', 'b5', 'c5');
      expect(await newerThan('a5')).toBeUndefined();
      await record('shipping', 'b6', 'b', new Date().toISOString());
      await record('shipping', 'c6', 'c');
      expect(await newerThan('b5')).toBe('b6');
      // Only a second scan could find this backdated record.
      expect(await newerThan('c5')).toBeUndefined();
    });

    it('but not with the record of the running message, which may be rolled back', async () => {
      const newerThan = await parkAll('a7', 'a5');
      await record('shipping', 'a7', 'a', new Date().toISOString());
      expect(await newerThan('a7')).toBeUndefined();
      expect(await newerThan('a5')).toBe('a7');
      await dataSource.query('delete from processed_events');
      expect(await newerThan('a5')).toBeUndefined();
    });

    it('even if they were parked without a digest', async () => {
      await record('shipping', 'a6', 'a');
      await store.park({ ...FAILURE, messageId: 'a5' }, MESSAGE);
      expect(await (await parkAll())('a5')).toBe('a6');
    });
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
