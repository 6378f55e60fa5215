import type { Completion } from '../../config/module-options.js';
import { DEAD, DONE, inMs, milliseconds, PENDING } from '../../database/fragments.sql.js';
import { namedParameters } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { lastAttemptMs, ofAggregate, withFailedAttempt } from './delivery-expressions.sql.js';

export const FINALIZE_DELIVERED = namedParameters({ tokens: 'bigint[]', ids: 'bigint[]' });
const delivered = FINALIZE_DELIVERED.placeholders;
/** The fencing check: a delivery that has been claimed again has another token. `is true` keeps it from becoming a join. */
const OURS = `id = any (${delivered.ids}) and status <> ${DONE}
    and ((id, lease_version) in (select * from unnest(${delivered.ids}, ${delivered.tokens}))) is true`;

/**
 * Completes delivered events of any claims; `tokens` has one for each id. This includes a delivery that was reaped during its publish and still has the token.
 * A delivery that has had a failed attempt is archived with its history, unless `completion` is `keep`.
 * Uses the primary key. Returns id and token of each delivery that carried it. An erased delivery is omitted and
 * counts as lost, so that the dispatcher does not start the erased events behind it.
 */
export function finalizeDeliveredSql(names: OutboxNames, completion: Completion): string {
  if (completion === 'keep') {
    return `with kept as (
  update ${names.delivery} set status = ${DONE}, done_at = clock_timestamp(), holds_key = false,
    lease_owner = null, lease_until = null, last_error = null
  where ${OURS} returning id, lease_version, is_erased
)
select id, lease_version from kept where not is_erased`;
  }
  const isArchived = completion === 'archive' ? 'true' : `history @? '$[*].error'`;
  return `with gone as (
  delete from ${names.delivery} where ${OURS} returning id, lease_version, event_id, destination, attempts, history, is_erased
), archived as (
  insert into ${names.archive} (id, event_id, destination, attempts, history, done_at)
  select id, event_id, destination, attempts, history, clock_timestamp() from gone where ${isArchived} and not is_erased
  on conflict do nothing
)
select id, lease_version from gone where not is_erased`;
}

/** A row with the current `role` if it may delete from the queue $1, but not insert into the archive $2. Reads only the catalog. */
export const FIND_ROLE_WITHOUT_ARCHIVE_SQL = `select quote_ident(current_user) as role
where has_table_privilege(to_regclass($1), 'delete') and not has_any_column_privilege(to_regclass($2), 'insert')`;

export const FINALIZE_UNDELIVERED = namedParameters({
  token: 'bigint',
  rescheduledIds: 'bigint[]',
  rescheduled: 'json',
  deadIds: 'bigint[]',
  dead: 'json',
  releasedIds: 'bigint[]',
});

const BEHIND_SCHEDULE_MS = `round(${inMs('now() - d.failed_at')} - o."scheduleMs")`;
/** What limits an early retry. A delay of less than a minute is not worth recording as `heldUpMs`. */
const FOR_EARLY_RETRIES = `'retryAfterMs', o."retryAfterMs",
      'heldUpMs', greatest(${lastAttemptMs('heldUpMs')}, case when ${BEHIND_SCHEDULE_MS} >= 60000 then ${BEHIND_SCHEDULE_MS} end)`;

/**
 * Writes retries, dead letters and releases. The row must still have a lease, even an expired one, so that a repeated
 * write does not refund an attempt twice. A retry or a release also gets back the attempts of its expired leases, because
 * it did not stop its process. A dead letter keeps them in its count.
 *
 * Uses the primary key. Returns one row for each delivery that carried the token.
 */
export function finalizeUndeliveredSql(names: OutboxNames): string {
  const p = FINALIZE_UNDELIVERED.placeholders;
  const isOurs = `d.lease_version = ${p.token} and d.status = ${PENDING} and d.lease_until is not null`;
  return `with rescheduled as (
  update ${names.delivery} d
  set available_at = clock_timestamp() + ${milliseconds('o."delayMs"')},
    attempts = d.attempts - d.expiries - o."refundAttempt"::int,
    holds_key = d.lane is not null, lease_owner = null, lease_until = null,
    last_error = case when o."isPostponed" then d.last_error else o.error end,
    history = case when o."refundAttempt" then d.history else ${withFailedAttempt('o.error', FOR_EARLY_RETRIES)} end,
    endpoint = coalesce(o.endpoint, d.endpoint), receiver = o.receiver, is_postponed = o."isPostponed" is true,
    failed_at = case when o.receiver is null or o."isPostponed" then d.failed_at else coalesce(d.failed_at, now()) end
  from json_to_recordset(${p.rescheduled}) as o(id bigint, "delayMs" float8, "refundAttempt" boolean, error text,
    endpoint text, receiver text, "isPostponed" boolean, "retryAfterMs" float8, "scheduleMs" float8)
  where d.id = o.id and d.id = any (${p.rescheduledIds}) and ${isOurs}
  returning d.id
), dead as (
  update ${names.delivery} d
  set status = ${DEAD}, holds_key = d.lane is not null and o."blocksKey", lease_owner = null, lease_until = null,
    last_error = o.error, history = ${withFailedAttempt('o.error')},
    endpoint = coalesce(o.endpoint, d.endpoint), receiver = null, is_postponed = false
  from json_to_recordset(${p.dead}) as o(id bigint, error text, "blocksKey" boolean, endpoint text)
  where d.id = o.id and d.id = any (${p.deadIds}) and ${isOurs}
  returning d.id
), released as (
  update ${names.delivery} d
  set attempts = d.attempts - d.expiries - 1, lease_owner = null, lease_until = null
  where d.id = any (${p.releasedIds}) and ${isOurs}
  returning d.id
)
select id from rescheduled union all select id from dead union all select id from released`;
}

export const FIND_DEAD_LETTERED = namedParameters({ token: 'bigint', dead: 'json' });

/**
 * Finds the dead letters that this claim has stored. A reaped delivery also keeps the token, but has another error.
 * Uses the primary key and locks nothing.
 */
export function findDeadLetteredSql(names: OutboxNames): string {
  const p = FIND_DEAD_LETTERED.placeholders;
  return `select d.id from json_to_recordset(${p.dead}) as o(id bigint, error text)
join ${names.delivery} d on d.id = o.id
where d.lease_version = ${p.token} and d.status = ${DEAD} and d.last_error = o.error`;
}

export const REFUND_FOLLOWERS = namedParameters({ destination: 'text', keys: 'bigint[]' });

/**
 * Clears the expired leases of followers and refunds their attempts, because their head caused the crash.
 * Uses `…_key` and skips locked rows. Zero rows mean that no follower was claimed with the head.
 */
export function refundFollowersSql(names: OutboxNames): string {
  const p = REFUND_FOLLOWERS.placeholders;
  return `update ${names.delivery} set attempts = greatest(0, attempts - expiries - 1), lease_owner = null, lease_until = null
where id = any (array(select f.id from unnest(${p.keys}) as reaped(key) cross join lateral (
  select k.id ${ofAggregate(names, 'reaped.key', p.destination)} and k.lease_until < now()
  order by k.ordering_key, k.id for update skip locked) f)) and status = ${PENDING}`;
}

/** Lets the followers of the dead letters $1 (ids) pass. Locks those rows; zero rows mean that none is dead any more. */
export function unblockKeysSql(names: OutboxNames): string {
  return `update ${names.delivery} set holds_key = false where id = any ($1::bigint[]) and status = ${DEAD}`;
}
