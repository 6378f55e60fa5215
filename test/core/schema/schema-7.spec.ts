import { outboxMigrations } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createTestDatabase } from '../../support/database.js';
import { OrderNoted, type OutboxAppOptions, startOutboxApp } from '../../support/outbox-app.js';
import { withRestrictedRole } from '../../support/restricted-role.js';

const QUEUED_EVENT = `with event as (
  insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations)
  values (gen_random_uuid(), 'order', 'A', 'order.noted', '{}', '{memory}') returning id
)
insert into outbox_delivery (event_id, destination, payload_bytes) select id, 'memory', 2 from event`;

async function migrate(url: string, version?: number): Promise<void> {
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
    await migrate(database.url);
    const app = await startOutboxApp({ database: { ...database, url }, outbox: { migrate: 'verify' } });
    await app.dispatcher.drain().finally(() => app.close());
    expect(app.memory.accepted).toHaveLength(1);
    expect(await database.query('select from outbox_delivery')).toEqual([]);
  });
});

it('a dispatcher that would be unable to record a delivery sends nothing, and spends no attempt', async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  await migrate(database.url);
  await database.query(QUEUED_EVENT);
  const withoutDelete = (role: string): string => `revoke delete on outbox_delivery from ${role}`;

  await withRestrictedRole(database, withoutDelete, async (url) => {
    const destinations = { memory: { transport: new MemoryTransport(), leaseMs: 1000, publishTimeoutMs: 500 } };
    const outbox = { migrate: 'verify', destinations } as const;
    const app = await startOutboxApp({ database: { ...database, url }, outbox });
    await app.dispatcher.drain().finally(() => app.close());
    expect(destinations.memory.transport.received).toEqual([]);
    expect(await database.query('select attempts from outbox_delivery')).toEqual([{ attempts: 0 }]);
  });
});

describe('a role without insert on the archive', () => {
  async function startWithout(privileges: string, outbox: OutboxAppOptions['outbox']): Promise<void> {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    await migrate(database.url);
    const restrict = (role: string): string =>
      `revoke insert on outbox_delivery_archive from ${role}; revoke ${privileges} on outbox_delivery from ${role}`;
    await withRestrictedRole(database, restrict, async (url) => {
      const dispatcher = { enabled: true, schedule: false } as const;
      const app = await startOutboxApp({
        database: { ...database, url },
        outbox: { migrate: 'verify', dispatcher, ...outbox },
      });
      await app.close();
    });
  }

  it('cannot start a dispatcher, and the error has the grant', async () => {
    await expect(startWithout('truncate', {})).rejects.toThrow('grant insert on "public"."outbox_delivery_archive" to');
  });

  it.each([
    ['has no dispatcher', 'truncate', { dispatcher: { enabled: false } }],
    ['may only emit', 'update, delete', {}],
    ['keeps deliveries in the queue', 'truncate', { completion: 'keep' }],
    ['has no destination', 'truncate', { destinations: {}, routes: [{ events: [OrderNoted], to: [] }] }],
  ] as const)('starts a process that %s', async (_, privileges, outbox) => {
    await expect(startWithout(privileges, outbox)).resolves.toBeUndefined();
  });
});
