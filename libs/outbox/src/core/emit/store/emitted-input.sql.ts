import type { OutboxNames } from '../../database/table-names.js';

export const IS_SAME_TRANSACTION = '($2::xid8 is null or pg_current_xact_id_if_assigned() = $2::xid8)';

/**
 * $1 is the list of events as one JSON text (see `toEventRows`), because a set of arrays costs three times as much to
 * take apart for a single event, and because with one parameter PostgreSQL plans a prepared statement once. $2 is null,
 * or the id of the transaction that the events are meant for: in any other transaction the query returns no rows.
 * `coalesce` restores a JSON null payload, which `json_to_recordset` turns into SQL null.
 */
const EMITTED = `select place, id, aggregatetype, aggregateid, type, coalesce(payload, 'null') as payload, headers, version,
    ordering_key, adds, counter, behind, payload_bytes, destinations, ordered_for, is_private
  from json_to_recordset($1::json) as t(place int, id uuid, aggregatetype text, aggregateid text, type text, payload jsonb,
    headers jsonb, version int, ordering_key bigint, adds int, counter tid, behind int, payload_bytes int, destinations text[], ordered_for text[],
    is_private boolean)
  where ${IS_SAME_TRANSACTION}`;

/** The part of a statement that decides which events it stores. */
export interface EmittedInput {
  /** Common table expressions that end with `input`, which has all events or none. */
  where(condition: string): string;
  /** Appended to the statement's result columns. */
  readonly columns: string;
}

export const ALL_EMITTED: EmittedInput = {
  where: (condition) => `input as materialized (
  ${EMITTED} and ${condition}
)`,
  columns: '',
};

/**
 * Claims the dedupe key with digest $3, unless that is null, for $4 ms. If the key is in use, `input` is empty and
 * `first_ids` has the ids that were stored with it. Waits on the primary key for an uncommitted claim; the upsert then
 * returns the row that the snapshot cannot see. One statement writes the key and the events, so neither commits alone.
 *
 * A key is in use until it expires, and after that for as long as one of its events is still scheduled.
 *
 * @param options.dueAt the due time of scheduled events. Their key does not expire earlier.
 * @param options.formerDigest a key that also makes the events duplicates, but is not claimed.
 */
export function unlessDuplicate(names: OutboxNames, { dueAt = 'null', formerDigest = 'null' }): EmittedInput {
  const isLive = `(d.expires_at > statement_timestamp()
    or exists (select from ${names.scheduled} s where s.id = any (d.event_ids)))`;
  return {
    where: (condition) => `offered as materialized (
  ${EMITTED} and ${condition}
), known as materialized (
  select d.event_ids from ${names.dedupe} d
  where d.digest in ($3::bytea, ${formerDigest}) and ${isLive} and exists (select from offered) limit 1
), claimed as (
  insert into ${names.dedupe} as d (digest, event_ids, expires_at)
  select $3, array_agg(id order by place), greatest(statement_timestamp() + $4::float8 * interval '1 millisecond', ${dueAt})
  from offered having count(*) > 0 and $3 is not null and not exists (select from known)
  on conflict (digest) do update set
    event_ids = case when ${isLive} then d.event_ids else excluded.event_ids end,
    expires_at = case when ${isLive} then d.expires_at else excluded.expires_at end
  returning d.event_ids
), earlier as materialized (
  select event_ids from known
  union all select event_ids from claimed where event_ids[1] not in (select id from offered)
), input as materialized (
  select * from offered where not exists (select from earlier)
)`,
    columns: ', (select event_ids::text[] from earlier) as first_ids',
  };
}
