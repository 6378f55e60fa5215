import type { OutboxRootOptions } from 'nestjs-transactional-outbox';
import { expect } from 'vitest';
import { orderingKey } from '../../libs/outbox/src/core/event/envelope.js';
import { eventually } from './eventually.js';
import { emitSteps, type OutboxApp, type OutboxAppOptions, startOutboxApp } from './outbox-app.js';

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

interface Queryable {
  query(text: string, values: unknown[]): Promise<unknown>;
}

/** Writes steps of one aggregate as `wal-only` messages, in their stored format. */
export async function sendSteps(client: Queryable, aggregate: string, ...numbers: readonly number[]): Promise<void> {
  await client.query(
    `select pg_logical_emit_message(true, '"public"."outbox_event" event', convert_to(row_to_json(m)::text, 'UTF8'))
     from (
       select 1 as format, pg_current_xact_id()::text as xid, clock_timestamp() as created_at, gen_random_uuid() as id,
         'order' as aggregatetype, $1::text as aggregateid, 'order.step' as type, payload, '{}'::jsonb as headers,
         1 as version, $2::bigint as ordering_key, octet_length(payload::text) as payload_bytes, '{memory}'::text[] as destinations
       from unnest($3::int[]) with ordinality as n(step, place),
         jsonb_build_object('orderId', $1::text, 'step', n.step) as payload
       order by n.place
     ) m`,
    [aggregate, orderingKey('order', aggregate), numbers],
  );
}

/** Writes steps as messages if the stored mode is `wal-only`, and otherwise emits them. */
export async function writeSteps(app: OutboxApp, aggregate: string, ...numbers: readonly number[]): Promise<void> {
  if ((await relayRow(app)).mode === 3) await sendSteps(app.dataSource, aggregate, ...numbers);
  else await emitSteps(app, aggregate, ...numbers);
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
