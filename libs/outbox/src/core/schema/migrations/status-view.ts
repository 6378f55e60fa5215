import type { OutboxNames } from '../../database/table-names.js';

/** A view with one row for each event and destination. An event that is in neither the queue nor the archive was delivered. */
export function statusViewBeforeRelay(names: OutboxNames): string {
  return viewOf(names, '');
}

/** Adds the state `unread` for events that the WAL reader has not queued. That state can lag briefly behind the reader. */
export function statusView(names: OutboxNames): string {
  // A frozen copy of `isUnread` from fragments.sql.ts, because a released migration must not change.
  const isUnread = `(e.wal_xid is not null and not coalesce((
      select pg_visible_in_snapshot(e.wal_xid, r.horizon) and e.created_at <= r.horizon_at from ${names.relay} r), false))`;
  return viewOf(names, `\n    when d.id is null and a.id is null and ${isUnread} then 'unread'`);
}

function viewOf(names: OutboxNames, unread: string): string {
  return `create view ${names.status} as
select e.id as event_id, e.type, e.aggregatetype, e.aggregateid, e.sequence, t.destination,
  case
    when d.status = 1 then 'dead'
    when d.status = 0 and d.lease_until > clock_timestamp() then 'processing'
    when d.status = 0 then 'pending'
    when a.outcome = 'discarded' then 'discarded'${unread}
    else 'done'
  end as state,
  coalesce(d.attempts, a.attempts) as attempts,
  d.last_error,
  case when d.status = 0 then d.available_at end as available_at,
  e.created_at,
  coalesce(d.done_at, a.done_at) as done_at
from ${names.event} e
cross join lateral unnest(e.destinations) as t(destination)
left join ${names.delivery} d on d.event_id = e.id and d.destination = t.destination
left join ${names.archive} a on a.event_id = e.id and a.destination = t.destination and d.id is null`;
}
