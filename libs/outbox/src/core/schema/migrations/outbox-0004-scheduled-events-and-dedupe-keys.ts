import type { OutboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';

/**
 * Scheduled events wait outside the event log, where no relay, connector or retention sees them. `place` orders those
 * with the same due time. Dedupe keys need a separate table because a partitioned log can be unique only by id.
 */
export function scheduledEventsAndDedupeKeys(names: OutboxNames): SchemaStep {
  return {
    version: 4,
    name: 'scheduled-events-and-dedupe-keys',
    compatibleFrom: 1,
    up: [
      `create table ${names.scheduled} (
  id uuid primary key,
  due_at timestamptz not null,
  place bigint generated always as identity,
  cancel_key varchar(255),
  dedupe_digest bytea,
  aggregatetype varchar(255) not null,
  aggregateid varchar(255) not null,
  type varchar(255) not null,
  payload jsonb not null,
  payload_bytes integer not null,
  headers jsonb not null,
  version integer not null,
  ordering_key bigint,
  destinations text[] not null,
  created_at timestamptz not null default clock_timestamp()
) with (autovacuum_vacuum_scale_factor = 0.02)`,
      `create index ${names.index('event', 'scheduled_due')} on ${names.scheduled} (due_at, place)`,
      `create index ${names.index('event', 'scheduled_key')} on ${names.scheduled} (cancel_key) where cancel_key is not null`,
      `create index ${names.index('event', 'scheduled_ord')} on ${names.scheduled} (ordering_key, due_at, place) where ordering_key is not null`,
      `create table ${names.dedupe} (
  digest bytea primary key,
  event_ids uuid[] not null,
  expires_at timestamptz not null
) with (autovacuum_vacuum_scale_factor = 0.02)`,
      `create index ${names.index('event', 'dedupe_expiry')} on ${names.dedupe} (expires_at)`,
    ],
    down: [`drop table ${names.dedupe}, ${names.scheduled}`],
  };
}
