import type { BenchDatabase } from '../measure/bench-server.js';
import { FILLER } from './bench-events.js';
import { DESTINATION } from './library.js';

/**
 * Writes a backlog into the library's tables as its emit would have, by one statement, and lets PostgreSQL look at it.
 * The tables are emptied before.
 */
export async function fillBacklog(database: BenchDatabase, events: number): Promise<void> {
  await database.query('truncate outbox_event, outbox_delivery, outbox_aggregate');
  await database.query(
    `with input as (
       -- The ids ascend with time, like the UUIDv7 that emit generates.
       select n, (lpad(to_hex((extract(epoch from now()) * 1000)::bigint), 12, '0') || '70008' || lpad(to_hex(n), 15, '0'))::uuid as id
       from generate_series(1, $1::int) n
     ), stored as (
       insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations)
       select id, 'bench', n::text, 'bench.noted', jsonb_build_object('benchId', n::text, 'number', n, 'filler', $2::text), array[$3::text]
       from input order by n
     )
     insert into outbox_delivery (event_id, destination, payload_bytes)
     select id, $3, 300 from input order by n`,
    [events, FILLER, DESTINATION],
  );
  await lookAtTables(database);
}

/** Vacuums, and takes statistics of what is there now. */
export async function lookAtTables(database: BenchDatabase): Promise<void> {
  await database.query('vacuum analyze outbox_event');
  await database.query('vacuum analyze outbox_delivery');
}

/** @throws Error when something is left that should have been delivered. */
export async function expectDrained(database: BenchDatabase): Promise<void> {
  const [row] = await database.query<{ left: string }>(
    'select count(*) as left from outbox_delivery where status <> 2',
  );
  if (row?.left !== '0') throw new Error(`${row?.left} deliveries are left, so the measurement is void`);
}
