import type { InboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';

/**
 * One row per consumer and aggregate. Other producers bound neither their ids nor their sequences, so the aggregate is
 * a digest and the sequence is decimal text. The second table is the audit log of redrives and discards.
 */
export function appliedSequences(names: InboxNames, database: 'postgres' | 'sqlite'): SchemaStep {
  const [text, bytes] = database === 'postgres' ? ['text collate "C"', 'bytea'] : ['text', 'blob'];
  const [id, at, json] =
    database === 'postgres'
      ? ['integer generated always as identity', 'timestamptz not null default clock_timestamp()', 'jsonb']
      : ['integer', "text not null default (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))", 'text'];
  return {
    version: 2,
    compatibleFrom: 1,
    name: 'applied-sequences',
    up: [
      `create table ${names.sequence} (
  consumer_name ${text} not null,
  aggregate_digest ${bytes} not null,
  sequence ${text} not null,
  primary key (consumer_name, aggregate_digest)
)`,
      `create table ${names.audit} (
  id ${id} primary key,
  at ${at},
  actor text not null,
  action text not null,
  reason text not null,
  details ${json} not null,
  affected integer not null
)`,
    ],
    down: [`drop table ${names.audit}`, `drop table ${names.sequence}`],
  };
}
