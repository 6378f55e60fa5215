import { PENDING } from '../../database/delivery-state.js';
import { namedParameters } from '../../database/parameters.js';
import type { OutboxNames } from '../../database/table-names.js';

export const RESUME_CHOSEN = namedParameters({ destination: 'text', resumes: 'json' });
export const RESUME_ALL = namedParameters({ destination: 'text', perReceiver: 'int' });

/** Makes due what a list of Resume objects selects. Uses `…_by_receiver` and skips locked rows. */
export function resumeChosenSql(names: OutboxNames): string {
  const p = RESUME_CHOSEN.placeholders;
  return `with wanted as (
  select w.receiver, w.count, 0 as from_id
  from json_to_recordset(${p.resumes}) as w(receiver text, count int, "ignoresBreaker" boolean)
  where w."ignoresBreaker" or not exists (select from ${names.receiver} r
    where r.destination = ${p.destination} and r.receiver = w.receiver and r.failures > 0)
)
${resumeWanted(names, p.destination)}`;
}

/**
 * The same for every receiver with postponed deliveries. One whose circuit breaker is open gets one delivery when its probe
 * is due: the newest or a random one, because bad events may be at the front. Reads a few index entries per receiver.
 * Returns one row: whether any delivery was postponed.
 */
export function resumeAllSql(names: OutboxNames): string {
  const p = RESUME_ALL.placeholders;
  const nextAfter = (key: string): string =>
    `(select d.receiver ${postponed(names, p.destination)} and d.receiver > ${key} order by d.receiver limit 1)`;
  const end = (direction: string): string =>
    `(select d.id ${postponed(names, p.destination)} and d.receiver >= a.receiver and d.receiver <= a.receiver
      order by d.receiver ${direction}, d.id ${direction} limit 1)`;
  const anywhere = `(${end('desc')} - floor(greatest(0, 2 * random() - 1) * (${end('desc')} - ${end('asc')})))::bigint`;
  return `with recursive awaited(receiver) as (
  select ${nextAfter("''")}
  union all
  select ${nextAfter('a.receiver')} from awaited a where a.receiver is not null
), wanted as materialized (
  select a.receiver, case when probe.is_due is null then ${p.perReceiver} else probe.is_due::int end as count,
    case when probe.is_due then ${anywhere} else 0 end as from_id
  from awaited a
  left join lateral (select r.resume_at <= now() as is_due from ${names.receiver} r
    where r.destination = ${p.destination} and r.receiver = a.receiver and r.failures > 0 limit 1) probe on true
  where a.receiver is not null
), resumed as (
  ${resumeWanted(names, p.destination)}
)
select exists (select from wanted)`;
}

/** The key is a range so that only `…_by_receiver` can supply the order, whatever the statistics say. */
function resumeWanted(names: OutboxNames, destination: string): string {
  return `update ${names.delivery} set is_postponed = false, available_at = least(available_at, now())
  where id = any (array(
    select oldest.id from wanted w cross join lateral (
      select d.id ${postponed(names, destination)} and d.receiver >= w.receiver and d.receiver <= w.receiver
        and d.id >= w.from_id and d.lease_until is null
      order by d.receiver, d.id limit w.count for update skip locked) oldest))`;
}

function postponed(names: OutboxNames, destination: string): string {
  return `from ${names.delivery} d where d.destination = ${destination} and d.status = ${PENDING} and d.is_postponed`;
}
