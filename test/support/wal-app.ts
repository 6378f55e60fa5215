import type { OutboxRootOptions } from 'nestjs-transactional-outbox';
import { expect } from 'vitest';
import { eventually } from './eventually.js';
import { type OutboxApp, type OutboxAppOptions, startOutboxApp } from './outbox-app.js';

/** An application that reads the WAL; resolves when it does. Dispatches only when asked to. */
export async function startWalApp(options: OutboxAppOptions = {}): Promise<OutboxApp> {
  const outbox: OutboxRootOptions = { relay: 'wal', ...options.outbox };
  const app = await startOutboxApp({ ...options, outbox });
  await isReading(app);
  return app;
}

/** Stores the mode `wal-only`, which the library can only leave. Call it while a reader is active and nothing emits. */
export async function storeWalOnly({ database }: Pick<OutboxApp, 'database'>): Promise<void> {
  await database.query("select setval('outbox_delivery_relay_mode', 3)");
}

export interface RelayRow {
  readonly mode: number;
  readonly slot: string | null;
  readonly owner: string | null;
  readonly epoch: string;
  readonly is_active: boolean;
}

export async function relayRow({ database }: Pick<OutboxApp, 'database'>): Promise<RelayRow> {
  const [row] = await database.query<RelayRow & Record<string, unknown>>(
    `select (select last_value::int from outbox_delivery_relay_mode) as mode, r.slot, r.owner, r.epoch,
       exists (select from pg_replication_slots s where s.slot_name = r.slot and s.active) as is_active
     from outbox_delivery_relay r`,
  );
  if (row === undefined) throw new Error('the relay has no row');
  return row;
}

/** A slot waits for every transaction of the server, so for those of other test files too. */
export function isReading(app: Pick<OutboxApp, 'database'>): Promise<void> {
  return eventually(
    async () => {
      const row = await relayRow(app);
      expect(row).toMatchObject({ is_active: true, owner: expect.any(String) });
      expect(row.mode).toBeGreaterThan(1);
    },
    { timeoutMs: 45_000 },
  );
}

/** Resolves when so many deliveries are in the queue. */
export function hasQueued({ database }: Pick<OutboxApp, 'database'>, count: number): Promise<void> {
  return eventually(async () => {
    const [row] = await database.query<{ count: number }>('select count(*)::int as count from outbox_delivery');
    expect(row?.count).toBe(count);
  });
}

/** `orderId`, `step` and `sequence` of what is in the queue, in its order. */
export async function queuedSteps({ database }: Pick<OutboxApp, 'database'>): Promise<QueuedStep[]> {
  return database.query<QueuedStep & Record<string, unknown>>(
    `select e.payload->>'orderId' as "orderId", (e.payload->>'step')::int as step, e.sequence::int as sequence
     from outbox_delivery d join outbox_event e on e.id = d.event_id order by d.id`,
  );
}

export interface QueuedStep {
  readonly orderId: string;
  readonly step: number;
  readonly sequence: number | null;
}

/** Slots belong to the server, and outlive their database's usefulness: a database with one cannot be dropped. */
export async function closeWalApp(app: OutboxApp): Promise<void> {
  await app.module.close();
  // The server notices a little later that its reader has gone.
  await eventually(async () => {
    await app.database.query(
      `select pg_drop_replication_slot(slot_name) from pg_replication_slots where database = current_database() and not active`,
    );
    expect(await app.database.query('select from pg_replication_slots where database = current_database()')).toEqual(
      [],
    );
  });
  await app.database.drop();
}
