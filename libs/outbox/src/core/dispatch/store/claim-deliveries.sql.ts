import { DEAD, inMs, PENDING } from '../../database/fragments.sql.js';
import { literal } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { OUT_OF_ORDER_HEADER } from '../../event/out-of-order.js';
import {
  type ClaimVariant,
  chainCandidates,
  chargeGate,
  checkNext,
  dueOrdered,
  dueUnordered,
  followerRoom,
  followers,
  gate,
  HEADS,
  IS_SPENT,
  IS_SUSPECT,
  LEASE_END,
  MOST_SEEN,
  p,
  pacing,
  runningBytes,
  TAKEN,
} from './claim-steps.sql.js';
import { IS_READY, IS_UNORDERED, withFailedAttempt } from './delivery-expressions.sql.js';
import { TIMEOUT_PHRASE } from './delivery-store.js';

/** Stored as `last_error` of a delivery whose process died (or hung) in its last attempt. */
export const REAPED_ERROR = 'the lease of the last attempt ended without an outcome (process died or hung)';
/**
 * After this many crashes beyond `maxAttempts`, the claim itself marks the delivery as isolated, because loading the
 * delivery may be what crashes the process.
 */
const MOST_UNBLAMED_CRASHES = 10;
/** An error of a listener never matches, because it is stored with the name of its class in front. */
const TIMEOUT_ERRORS = `'$[*].error ? (@ like_regex "^(retries exhausted after [0-9]+: )?${TIMEOUT_PHRASE}")'`;

/**
 * Leases due deliveries of one destination under a new token and counts their attempt. Those without attempts left
 * become dead letters. The rendered SQL of the three variants is in test/core/dispatch/queue/claim-statement/.
 *
 * An ordered delivery is taken only if it is the head of its aggregate, or together with all deliveries before it. An
 * old snapshot is safe: it can show a predecessor that has gone, and `chainCandidates` checks each head again
 * (docs/contributing/decisions/0001 and 0014).
 *
 * Uses `…_unordered`, `…_ready` and `…_key`, and skips locked deliveries. Locks the destination for a probe or a rate
 * limit. One row has the ClaimFacts in its last column; it has no `id` if nothing was taken. PostgreSQL skips a step
 * that no other step reads, and inlines one that is read once.
 */
export function claimDeliveriesSql(names: OutboxNames, variant: ClaimVariant = 'all'): string {
  return `with
token as materialized (${newToken(names)}),

-- 1. How much may be taken?
pacing as (${pacing(names)}),
gate as materialized (${gate(names, variant)}),

-- 2. What is due?
due_unordered as (${dueUnordered(names)}),
due_ordered as (${dueOrdered(names)}),
seen as materialized (${chainCandidates(names, variant)}),

-- 3. Which of it forms chains and fits?
heads as materialized (${HEADS}),
follower_room as materialized (${followerRoom(variant)}),
followers as (${followers(names, variant)}),
sized as (${runningBytes(variant)}),
taken as materialized (${TAKEN}),

-- 4. Take it.
charged as (${chargeGate(names)}),
claimed as materialized (${leaseOrReap(names)})${variant === 'unordered' ? '' : `,\nchecked as (${checkNext(names)})`}

select c.id, c.event_id, c.status, c.ordering_key, c.attempts, c.redrives, date_part('epoch', now() - c.created_at) * 1000 as age_ms,
  e.id as logged_id, e.type, e.aggregatetype, e.aggregateid, e.payload,
  case when c.allows_out_of_order then e.headers || jsonb_build_object('${OUT_OF_ORDER_HEADER}', e.id) else e.headers end as headers,
  e.version, e.sequence,
  date_part('epoch', e.created_at) * 1000 as created_ms, c.payload_bytes, c.expiries, c.is_isolated,
  ${inMs('c.failed_at')} as failed_at_ms, ${inMs('now() - c.redriven_at')} as redrive_age_ms, c.receiver,
  c.timeouts,
  case when c.id is null or c.id = (select ids[1] from taken) then ${facts(names, variant)} end as facts
from (select) as always
left join claimed c on true
left join ${names.event} e on e.id = c.event_id`;
}

function newToken(names: OutboxNames): string {
  return `select (nextval(${literal(names.token)}) << 20) | floor(random() * 1048576)::bigint as value,
    case when ${p.commitsAsynchronously} then set_config('synchronous_commit', 'off', true) end as commit`;
}

function leaseOrReap(names: OutboxNames): string {
  return `update ${names.delivery} d
  set status = case when ${IS_SPENT} then ${DEAD} else ${PENDING} end,
    holds_key = case when ${IS_SPENT} then d.ordering_key is not null else d.holds_key end,
    attempts = case when ${IS_SPENT} then d.attempts else d.attempts + 1 end,
    lease_owner = case when ${IS_SPENT} then null else ${p.owner} end,
    lease_until = case when ${IS_SPENT} then null else ${LEASE_END} end,
    lease_version = case when ${IS_SPENT} then d.lease_version else (select value from token) end,
    last_error = case when ${IS_SPENT} then '${REAPED_ERROR}' else d.last_error end,
    history = case when d.lease_until is not null then ${withFailedAttempt(`'${REAPED_ERROR}'`)} else d.history end,
    expiries = case when d.lease_until is not null and ${p.isolatesSuspects} then least(d.expiries + 1, d.attempts) else 0 end,
    is_isolated = ${IS_SUSPECT} and (not ${p.defersBlame} or d.attempts >= ${p.maxAttempts} + ${MOST_UNBLAMED_CRASHES})
  where d.id = any ((select ids from taken)::bigint[])
  returning d.id, d.event_id, d.status, d.ordering_key, d.attempts, d.redrives, d.created_at, d.payload_bytes, d.expiries,
    d.expiries > 0 and d.id in (select id from heads where is_suspect) as is_isolated,
    d.failed_at, d.redriven_at, d.receiver, d.allows_out_of_order,
    jsonb_array_length(jsonb_path_query_array(d.history, ${TIMEOUT_ERRORS})) as timeouts`;
}

/**
 * The due time that the claim reached if it left deliveries behind. Ordered and unordered deliveries are scanned
 * separately, and the earlier of their two times counts.
 */
const LAST_US = `(select extract(epoch from min(reached)) * 1000000 from (
    select coalesce(max(available_at) filter (where is_head and is_taken), min(available_at)) as reached
    from (select ordering_key, available_at, is_head, id in (select unnest(ids) from taken) as is_taken from seen) s
    group by ordering_key is null having count(*) >= ${MOST_SEEN} or not bool_and(is_taken)) by_kind)`;

const BLOCKED = `(select json_build_object(
      'keys', array_agg(ordering_key::text), 'fromUs', extract(epoch from min(available_at)) * 1000000)
    from seen where not is_head and ordering_key not in (select ordering_key from seen where is_head and behind > 0)
    having count(*) > 0)`;

function facts(names: OutboxNames, variant: ClaimVariant): string {
  const nextDue = (kind: string): string =>
    `(select d.available_at from ${names.delivery} d
      where d.destination = ${p.destination} and ${kind} and d.available_at > now() order by d.available_at, d.id limit 1)`;
  return `(select json_build_object(
    'token', (select value from token)::text,
    'nowMs', ${inMs('now()')},
    'isProbe', g.is_probe,
    'admits', g.admits,
    'isPaused', g.is_paused,
    'isFailing', g.is_failing,
    'recoveredAtMs', ${inMs('g.recovered_at')},
    'resumeMs', ${inMs('g.resume_at - now()')},
    'needsOrder', g.needs_order,
    'throttledMs', case when g.allowance = 0 then ${inMs('g.rate_at - now()')} end,
    'lastUs', ${LAST_US},
    'blocked', ${variant === 'unordered' ? 'null' : BLOCKED},
    'nextDueMs', case when c.id is null then ${inMs(`least(${nextDue(IS_UNORDERED)}, ${nextDue(IS_READY)}) - now()`)} end)
  from gate g)`;
}
