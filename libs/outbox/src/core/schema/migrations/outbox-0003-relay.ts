import type { OutboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../schema-component.js';
import { statusView, statusViewBeforeRelay } from '../status-view.js';

/**
 * The way of an event into the queue: written there by the emitter (`poll`), or read from the WAL, as a row or as a message.
 *
 * The sequence says which, 1 to 3, because it is seen as it is now by a transaction of any age and isolation; a row would
 * be seen as it was. `wal_xid` is the transaction whose WAL carries the event to the queue, and null for an event that
 * its emitter has queued; so each event says itself who has to queue it, and a switch loses and doubles none. The row of
 * the relay holds who reads, and how far.
 */
export function relay(names: OutboxNames): SchemaStep {
  return {
    version: 3,
    name: 'relay',
    // A library that does not know the column queues its events itself, and says so by leaving it null.
    compatibleFrom: 1,
    up: [
      `alter table ${names.event} add column wal_xid xid8`,
      // No index knows the order of an xid8. The last pages are the ones that are asked for, so they are summed up at once.
      `create index ${names.index('event', 'wal_xid')} on ${names.event} using brin ((wal_xid::text::bigint)) with (autosummarize = on)`,
      `create sequence if not exists ${names.relayMode} as smallint minvalue 1 maxvalue 3 start 1`,
      // A sequence that outlived its tables may still select a relay that no longer runs.
      `alter sequence ${names.relayMode} restart`,
      // Whoever emits looks at it, with the rights that were granted before it was there; who may set it is another matter.
      `grant select on sequence ${names.relayMode} to public`,
      `create table ${names.relay} (
  id smallint primary key default 1 check (id = 1),
  slot text,
  system_id text,
  publication text,
  epoch bigint not null default 0,
  owner text,
  lease_until timestamptz,
  position pg_lsn,
  part_lsn pg_lsn,
  part_taken integer not null default 0,
  horizon pg_snapshot,
  horizon_at timestamptz,
  next_horizon pg_snapshot,
  next_horizon_at timestamptz,
  next_lsn pg_lsn,
  switched_at timestamptz,
  last_error text
) with (fillfactor = 50)`,
      `insert into ${names.relay} default values`,
      `drop view ${names.status}`,
      statusView(names),
    ],
    down: [
      `drop view ${names.status}`,
      statusViewBeforeRelay(names),
      `drop table ${names.relay}`,
      `drop sequence ${names.relayMode}`,
      `alter table ${names.event} drop column wal_xid`,
    ],
  };
}
