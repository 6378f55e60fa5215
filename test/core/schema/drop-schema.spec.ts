import { randomUUID } from 'node:crypto';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import type { TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { type LogicalServer, startLogicalServer } from '../../support/logical-server.js';
import { Order, type OutboxApp, type OutboxAppOptions, startOutboxApp } from '../../support/outbox-app.js';
import { isReading } from '../../support/wal-app.js';

let server: LogicalServer;
beforeAll(async () => {
  server = await startLogicalServer();
});
afterAll(() => server.stop());

async function createDatabase(): Promise<TestDatabase> {
  const database = await server.createDatabase();
  await database.query('create schema messaging');
  return database;
}

/** Starts with `dropSchema`, and stops when an order's event has been delivered. */
async function deliverOne(
  database: TestDatabase,
  outbox: NonNullable<OutboxAppOptions['outbox']>,
  isReady?: (app: OutboxApp) => Promise<void>,
): Promise<void> {
  const reset = { dropSchema: true, synchronize: true, schema: outbox.schema ?? 'public', entities: [Order] };
  const dataSource = await new DataSource({ type: 'postgres', url: database.url, ...reset }).initialize();
  const app = await startOutboxApp({ database, dataSource, outbox });
  try {
    await isReady?.(app);
    await app.service.place(app.orders.create({ id: randomUUID(), amountCents: 1 }));
    await eventually(async () => {
      await app.dispatcher.drain();
      expect(app.memory.accepted).toHaveLength(1);
    });
  } finally {
    await app.close();
  }
}

it.each(['public', 'messaging'])(
  "after TypeORM's dropSchema, startup and `outbox migrate` recreate the tables in the schema %s",
  async (schema) => {
    const database = await createDatabase();
    await deliverOne(database, { schema });
    await deliverOne(database, { schema });
    const source = await new DataSource({ type: 'postgres', url: database.url, schema, dropSchema: true }).initialize();
    onTestFinished(() => source.destroy());
    const result = await outboxHere(['migrate', '--yes', '--schema', schema, '--url', database.url]);
    expect(result).toMatchObject({ code: 0, out: expect.stringContaining('from version 0') });
  },
);

it('after dropSchema, the WAL relay replaces its old slot, and in poll mode doctor reports the leftover slot', async () => {
  const database = await createDatabase();
  await deliverOne(database, { relay: 'wal' }, isReading);
  await deliverOne(database, { relay: 'wal' }, isReading);
  expect(await database.query('select from pg_replication_slots')).toHaveLength(1);
  await deliverOne(database, {});
  const { out } = await outboxHere(['doctor', '--url', database.url]);
  expect(out).toContain('pg_drop_replication_slot');
});
