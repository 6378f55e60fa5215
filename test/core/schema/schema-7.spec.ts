import { outboxMigrations } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { createTestDatabase } from '../../support/database.js';
import { startOutboxApp } from '../../support/outbox-app.js';
import { withRestrictedRole } from '../../support/restricted-role.js';

const QUEUED_EVENT = `with event as (
  insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations)
  values (gen_random_uuid(), 'order', 'A', 'order.noted', '{}', '{memory}') returning id
)
insert into outbox_delivery (event_id, destination, payload_bytes) select id, 'memory', 2 from event`;

async function migrate(url: string, version: number): Promise<void> {
  const migrations = outboxMigrations().slice(0, version);
  const source = await new DataSource({ type: 'postgres', url, migrations }).initialize();
  await source.runMigrations().finally(() => source.destroy());
}

it('a role that may dispatch but not emit still completes deliveries after outbox migration 7', async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  await migrate(database.url, 6);
  await database.query(QUEUED_EVENT);
  const onlyDispatches = (role: string): string =>
    `revoke insert on outbox_event, outbox_delivery from ${role}; revoke all on outbox_delivery_archive from ${role}`;

  await withRestrictedRole(database, onlyDispatches, async (url) => {
    await migrate(database.url, 7);
    const app = await startOutboxApp({ database: { ...database, url }, outbox: { migrate: 'verify' } });
    await app.dispatcher.drain().finally(() => app.close());
    expect(app.memory.accepted).toHaveLength(1);
    expect(await database.query('select from outbox_delivery')).toEqual([]);
  });
});

it('a dispatcher that would be unable to record a delivery sends nothing, and spends no attempt', async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  await migrate(database.url, 7);
  await database.query(QUEUED_EVENT);
  const withoutArchive = (role: string): string => `revoke insert on outbox_delivery_archive from ${role}`;

  await withRestrictedRole(database, withoutArchive, async (url) => {
    const destinations = { memory: { transport: new MemoryTransport(), leaseMs: 1000, publishTimeoutMs: 500 } };
    const outbox = { migrate: 'verify', completion: 'archive', destinations } as const;
    const app = await startOutboxApp({ database: { ...database, url }, outbox });
    await app.dispatcher.drain().finally(() => app.close());
    expect(destinations.memory.transport.received).toEqual([]);
    expect(await database.query('select attempts from outbox_delivery')).toEqual([{ attempts: 0 }]);
  });
});

it.each([
  { tables: 'outbox_delivery_archive', sent: 1 },
  { tables: 'outbox_delivery_archive, outbox_delivery', sent: 0 },
])(
  "with completion 'delete', a dispatcher whose role cannot write to $tables sends $sent event(s)",
  async ({ tables, sent }) => {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    await migrate(database.url, 7);
    await database.query(`${QUEUED_EVENT}; update outbox_delivery set history = '[{"error": "timeout"}]'`);
    const warnings = captureLog('warn');
    const restrict = (role: string): string => `revoke insert, delete on ${tables} from ${role}`;

    await withRestrictedRole(database, restrict, async (url) => {
      const destinations = {
        memory: { transport: new MemoryTransport() },
        other: { transport: new MemoryTransport() },
      };
      const app = await startOutboxApp({ database: { ...database, url }, outbox: { migrate: 'verify', destinations } });
      expect(await app.dispatcher.drain().finally(() => app.close())).toMatchObject({ delivered: sent });
      expect(destinations.memory.transport.received).toHaveLength(sent);
      expect(await database.query('select from outbox_delivery')).toHaveLength(1 - sent);
      const grant = 'grant insert on "public"."outbox_delivery_archive"';
      expect(warnings.filter((line) => line.includes(grant))).toHaveLength(sent);
    });
  },
);
