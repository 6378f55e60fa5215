import type { TestDatabase } from '../../support/database.js';

export const PATIENT = { timeout: 480_000, interval: 100 };

/** `orders` has the outbox and the listeners, `billing` the background route, and `shipping` the Redis consumers. */
export type Databases = Readonly<Record<'orders' | 'billing' | 'shipping', TestDatabase>>;

/** One way from the outbox to an effect. Each event takes one path. */
export interface Path {
  readonly name: string;
  readonly destination: string;
  /** Where the handler inserts a row for each event. */
  readonly database: keyof Databases;
  readonly table: string;
  readonly guarantee: 'once' | 'at least once';
  readonly isUnordered?: boolean;
}

export const WITHOUT_TRANSACTION: Path = {
  name: 'Listener, transaction: false',
  destination: 'service',
  database: 'shipping',
  table: 'service_calls',
  guarantee: 'at least once',
};

/** Its idempotency key is the `webhook-id`, so a second message for an event counts as a wrong key. */
export const WEBHOOKS: Path = {
  name: 'Customer webhooks',
  destination: 'customer-webhooks-fan-out',
  database: 'shipping',
  table: 'webhook_requests',
  guarantee: 'at least once',
  isUnordered: true,
};

export const PATHS: readonly Path[] = [
  { name: 'Redis Streams', destination: 'memory', database: 'shipping', table: 'effects', guarantee: 'once' },
  { name: 'Listener', destination: 'listener', database: 'orders', table: 'listener_effects', guarantee: 'once' },
  WITHOUT_TRANSACTION,
  { name: 'Batch listener', destination: 'batch', database: 'orders', table: 'batch_effects', guarantee: 'once' },
  { name: 'Background route', destination: 'http', database: 'billing', table: 'route_effects', guarantee: 'once' },
  WEBHOOKS,
];

/** The tables have no unique key, which would hide a duplicate. An order's id starts with the number of its wave. */
export async function createEffectTables(databases: Databases): Promise<void> {
  for (const { database, table } of PATHS) {
    await databases[database].query(`
      create table ${table} (
        id bigint generated always as identity, event_id text, order_id text, step int, idempotency_key text,
        wave int generated always as (split_part(order_id, '-', 1)::int) stored
      );
      create index on ${table} (wave)`);
  }
}

/** The latest wave that has an effect on this path, or 0. It reads one index entry, whatever the table's size. */
export async function latestWave(databases: Databases, { database, table }: Path): Promise<number> {
  const [row] = await databases[database].query<{ wave: number | null }>(`select max(wave) as wave from ${table}`);
  return row?.wave ?? 0;
}
