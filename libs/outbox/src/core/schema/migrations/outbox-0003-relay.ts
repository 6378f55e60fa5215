import type { OutboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';
import { statusView, statusViewBeforeRelay } from './status-view.js';

/**
 * Adds the WAL relay. The relay mode is a sequence, because every transaction sees its current value, whatever its
 * snapshot.
 *
 * `wal_xid` is the id of the emitting transaction if the WAL reader must queue the event, and null if the emit has
 * queued it. A switch therefore neither loses nor duplicates events. The relay's row holds the reader's lease and
 * position.
 */
export function relay(names: OutboxNames): SchemaStep {
  return {
    version: 3,
    name: 'relay',
    // An emit that queues its own deliveries leaves this column null.
    compatibleFrom: 1,
    up: [
      `alter table ${names.event} add column wal_xid xid8`,
      // BRIN does not support xid8, hence the cast. Queries need the newest pages, so those are summarized
      // automatically.
      `create index ${names.index('event', 'wal_xid')} on ${names.event} using brin ((wal_xid::text::bigint)) with (autosummarize = on)`,
      `create sequence if not exists ${names.relayMode} as smallint minvalue 1 maxvalue 3 start 1`,
      // Reset the relay mode: a sequence that outlived its tables may still select a relay that no longer runs.
      `alter sequence ${names.relayMode} restart`,
      // Every emitting role reads the mode, including roles whose grants predate it. Changing it needs a separate
      // grant.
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
