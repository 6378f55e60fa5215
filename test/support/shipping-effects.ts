import { createMigratedDatabase, type TestDatabase } from './database.js';

/** `npm run test:faults` selects the long form of each fault run. */
export const IS_LONG_RUN = process.env.OUTBOX_TEST_FAULTS === 'long';

/** The database of test/processes/broker-consumer.ts. */
export async function createShippingDatabase(): Promise<TestDatabase> {
  const database = await createMigratedDatabase();
  await database.query(
    'create table effects (id bigint generated always as identity, event_id text, order_id text, step int)',
  );
  return database;
}

/** Compares the event log of `orders` with the effects in `shipping`. */
export async function tallyEffects(orders: TestDatabase, shipping: TestDatabase) {
  const committed = await orders.query<{ id: string }>('select id from outbox_event');
  const effects = await shipping.query<{ event_id: string; is_late: boolean }>(
    'select event_id, step < max(step) over (partition by order_id order by id) as is_late from effects',
  );
  const applied = new Set(effects.map(({ event_id }) => event_id));
  return {
    committed: committed.length,
    lost: committed.filter(({ id }) => !applied.has(id)).length,
    appliedTwice: effects.length - applied.size,
    outOfOrder: effects.filter(({ is_late }) => is_late).length,
    failed: (await shipping.query('select 1 from processed_events_failed')).length,
  };
}

export function reportFaultRun(server: string, faults: string, tally: object): void {
  process.stdout.write(`fault run: ${JSON.stringify({ server, faults, ...tally })}\n`);
}
