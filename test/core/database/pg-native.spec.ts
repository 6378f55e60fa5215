import { randomUUID } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { InboxModule, InboxService } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { FailedMessageStore } from '../../../libs/outbox/src/brokers/shared/parking/failed-message-store.js';
import { DataSourceClient } from '../../../libs/outbox/src/core/database/application-clients.js';
import { WakeUpConnection } from '../../../libs/outbox/src/core/dispatch/wake-up/wake-up-listener.js';
import { resolveInboxNames } from '../../../libs/outbox/src/core/schema/inbox-schema.js';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { noted, Order, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';

/**
 * A stand-in for pg-native, which needs a compiler and which TypeORM would select in every other test. Like pg-native
 * 3.9, it passes a Buffer as a C string, ignores the type parsers of a query, and rejects several commands in one
 * pipelined query. To run this file with the real package, put it on `NODE_PATH`.
 */
class NativeClientStandIn extends pg.Client {
  readonly native = {};

  // The overloads of node-postgres have no common signature, hence the casts.
  override query(...args: unknown[]): never {
    const [first, second, ...rest] = args;
    if (typeof first === 'string' && first.includes(';') && Reflect.get(this, 'pipeline') === true) {
      throw new Error('cannot insert multiple commands into a prepared statement');
    }
    if (typeof first === 'object' && first !== null) {
      Object.assign(first, { types: undefined, values: asCStrings(Reflect.get(first, 'values')) });
    }
    return Reflect.apply(super.query, this, [first, asCStrings(second), ...rest]) as never;
  }
}

function asCStrings(values: unknown): unknown {
  if (!Array.isArray(values)) return values;
  return values.map((value) => (Buffer.isBuffer(value) ? value.toString().split('\u0000')[0] : value));
}

/** Enough for digests with a backslash, a NUL and invalid UTF-8. */
const KEYS = Array.from({ length: 40 }, (_, index) => `key-${index}`);

describe('with the client of pg-native', () => {
  let database: TestDatabase;
  let app: OutboxApp;
  beforeAll(async () => {
    database = await createMigratedDatabase();
    const extra = { Client: pg.native?.Client ?? NativeClientStandIn };
    const dataSource = await new DataSource({
      type: 'postgres',
      url: database.url,
      entities: [Order],
      extra,
    }).initialize();
    app = await startOutboxApp({ database, dataSource, imports: [InboxModule.forRoot({})] });
  });
  afterAll(async () => {
    await app.close();
    await database.drop();
  });

  async function delivered(): Promise<string[]> {
    app.memory.clear();
    await app.dispatcher.drain();
    return app.memory.accepted.map(({ envelope }) => envelope.id).sort();
  }

  it('the dispatcher delivers unordered, ordered and scheduled events', async () => {
    const ids = await app.outbox.transaction(async () => [
      ...(await app.outbox.emit([noted(randomUUID()), step('a', 1)])),
      ...(await app.outbox.emit(step('a', 2), { delayMs: 0 })),
    ]);
    expect(await delivered()).toEqual(ids.sort());
    expect(app.memory.accepted.map(({ envelope }) => envelope)).toContainEqual(
      expect.objectContaining({ sequence: 2n, payload: { orderId: 'a', step: 2 } }),
    );
  });

  it('each dedupe key stores one event', async () => {
    for (const dedupeKey of KEYS) {
      const emit = () => app.outbox.transaction(() => app.outbox.emit(noted(randomUUID()), { dedupeKey }));
      expect(await emit()).toEqual(await emit());
    }
    expect(await delivered()).toHaveLength(KEYS.length);
  });

  it('the inbox recognizes duplicates', async () => {
    for (const id of KEYS) {
      const message = { consumer: 'shipping', event: { id, type: 'order.placed', payload: { id } } };
      const processOnce = () => app.module.get(InboxService).process(message, async () => 'shipped');
      expect(await processOnce()).toMatchObject({ outcome: 'processed' });
      expect(await processOnce()).toMatchObject({ outcome: 'duplicate' });
    }
  });

  it('a parked message keeps its bytes', async () => {
    const store = FailedMessageStore.onPostgres(new DataSourceClient(app.dataSource), resolveInboxNames());
    const body = Buffer.from([0xff, 0x00, 0x5c, 0x22]);
    const failure = { consumer: 'shipping', messageId: 'm', eventType: undefined, error: 'unreadable' };
    await store.park(failure, { source: 'queue', contentType: 'application/octet-stream', headers: {}, body });
    expect(await store.list({}, 1)).toMatchObject([{ body }]);
  });
});

it('a lost listening connection is ended if its client has no socket to destroy, like that of pg-native', async () => {
  const end = vi.fn(async () => undefined);
  class LostClientStandIn extends EventEmitter {
    readonly end = end;

    constructor() {
      super();
      queueMicrotask(() => this.emit('error', new Error('server closed the connection')));
    }
  }
  // The connection reads only the pool's options and client class.
  const dataSource = { driver: { master: { options: {}, Client: LostClientStandIn } } } as unknown as DataSource;
  const connection = new WakeUpConnection(dataSource, 'channel', () => undefined);
  await expect(connection.lost).rejects.toThrow('server closed');
  await connection.close();
  expect(end).toHaveBeenCalledOnce();
});
