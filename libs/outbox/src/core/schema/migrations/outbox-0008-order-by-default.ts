import { literal } from '../../database/sql.js';
import { type OutboxNames, relationsOf } from '../../database/table-names.js';
import { revokeSql } from '../api-roles.sql.js';
import type { SchemaStep } from '../component.js';
import { stopSamplingSql } from '../sampling.sql.js';

/**
 * Order without a counter (docs/contributing/decisions/0014).
 *
 * `ordered_for` lists the destinations at which an event keeps its order. Null means all if it has a sequence, and
 * otherwise none. A trigger gives a delivery its place at the commit, and a function tells a claim whether an aggregate is free.
 *
 * `is_private` is for the row filter of Debezium's publication. It is null if the writer does not know the column.
 *
 * `allows_out_of_order` is an operator's permission to apply the event after newer ones.
 *
 * `is_overtaken` is set on a delivery if the event log cannot show that a newer event has passed it.
 *
 * `missed_types` is set while a listener lacks events of these types. It is expected to have all from `expected_since` on.
 *
 * The step also closes the tables to `anon`, and keeps their contents out of the planner's statistics. A reversal undoes neither.
 */
export function orderByDefault(names: OutboxNames): SchemaStep {
  const { delivery, destination, event, scheduled, schema } = names;
  const place = `${schema}.${names.index('delivery', 'place')}()`;
  const mayLead = `${schema}.${names.index('delivery', 'may_lead')}(text, bigint, bigint)`;
  const recount = `${schema}.${names.index('delivery', 'recount')}(tid, text, text, int)`;
  return {
    version: 8,
    name: 'order-by-default',
    compatibleFrom: 1,
    up: [
      `alter table ${event} add column ordered_for text[], add column is_private boolean`,
      `alter table ${scheduled} add column ordered_for text[], add column is_private boolean`,
      `alter table ${delivery} add column is_checked boolean not null default false,
  add column allows_out_of_order boolean not null default false, add column is_overtaken boolean not null default false`,
      `alter table ${destination} add column missed_types text[], add column expected_since timestamptz`,
      // It runs as its owner, because a role that emits may only insert. The path also serves a user's trigger on the queue.
      `create or replace function ${place} returns trigger language plpgsql security definer
set search_path = pg_catalog, ${schema}, public, pg_temp set enable_seqscan = off set enable_sort = off set jit = off
as ${literal(placeBody(names, place))}`,
      // A restored row has an earlier `created_at`. A replay or a backfill has chosen its order itself.
      `create constraint trigger place_at_commit after insert on ${delivery} deferrable initially deferred for each row
when (new.ordering_key is not null and new.redrives = 0 and new.created_at >= now()) execute function ${place}`,
      `do ${literal(`begin execute ${literal(`revoke all on function ${place} from public`)}
  || coalesce((select string_agg(', ' || rolname, '') from pg_roles where rolname in ('anon', 'authenticated')), ''); end`)}`,
      `do ${literal(`begin execute ${giveToTableOwner(names, place)}; exception when insufficient_privilege then null; end`)}`,
      `create or replace function ${mayLead} returns boolean language plpgsql as ${literal(mayLeadBody(names))}`,
      `grant execute on function ${mayLead} to public`,
      // A plan that was made for a small table would read every version of the row.
      `create or replace function ${recount} returns table (counted bigint, counter tid) language plpgsql strict rows 1
set enable_seqscan = off set jit = off as ${literal(recountBody(names))}`,
      `grant execute on function ${recount} to public`,
      revokeSql(relationsOf(names), ['anon']),
      stopSamplingSql([
        event,
        scheduled,
        delivery,
        names.archive,
        names.operation,
        names.relay,
        destination,
        names.receiver,
      ]),
    ],
    down: [
      `drop function ${recount}`,
      `drop function ${mayLead}`,
      `drop function ${place} cascade`,
      `alter table ${destination} drop column missed_types, drop column expected_since`,
      `alter table ${delivery} drop column is_checked, drop column allows_out_of_order, drop column is_overtaken`,
      `alter table ${scheduled} drop column ordered_for, drop column is_private`,
      `alter table ${event} drop column ordered_for, drop column is_private`,
    ],
  };
}

/** The deliveries `k` that hold an aggregate. The key is a range, so that only the index `…_key` can supply their order. */
function ofAggregate({ delivery }: OutboxNames, destination: string, key: string): string {
  return `from ${delivery} k where k.destination = ${destination} and k.ordering_key >= ${key} and k.ordering_key <= ${key}
      and k.lane is not null and (k.status = 0 or k.holds_key)`;
}

/** An expression: the statement that gives a function to the owner of the queue. */
function giveToTableOwner({ delivery }: OutboxNames, signature: string): string {
  return `${literal(`alter function ${signature} owner to `)}
    || (select relowner::regrole::text from pg_class where oid = ${literal(delivery)}::regclass::oid)`;
}

/**
 * Moves a new delivery to the end of the queue if another statement has queued a later one of its aggregate. The transaction's
 * further rows then follow it unchecked. Only the first row of a statement looks at all later ones, which keeps a long list linear.
 *
 * Above READ COMMITTED, the snapshot hides later deliveries, so every row is moved. That reads only the row itself, and
 * cannot cause a serialization failure.
 */
function placeBody(names: OutboxNames, signature: string): string {
  const aggregate = ofAggregate(names, 'new.destination', 'new.ordering_key');
  const isOwn = 'k.xmin = new.xmin and k.cmin = new.cmin';
  const next = 'k.id > new.id order by k.ordering_key, k.id limit 1';
  const previous = 'k.id < new.id order by k.ordering_key desc, k.id desc limit 1';
  return `declare
  stays boolean := false;
begin
  if not (has_table_privilege(tg_relid, 'select') and has_table_privilege(tg_relid, 'update')) then
    raise insufficient_privilege using message = format('The trigger that orders events runs as role %s, which may not change the queue. As a superuser, run \`%s\`.',
      current_user, ${giveToTableOwner(names, signature)});
  end if;
  if current_setting('transaction_isolation') in ('read committed', 'read uncommitted')
    and current_setting('outbox.has_moved', true) is distinct from 'on' then
    select ${isOwn} into stays ${aggregate} and ${next};
    if not found then return null; end if;
    if stays and (select ${isOwn} ${aggregate} and ${previous}) is not true then
      stays := (select k.id ${aggregate} and not (${isOwn}) and ${next}) is null;
    end if;
  end if;
  if not stays then
    update ${names.delivery} set id = default, available_at = default, created_at = default where ctid = new.ctid;
    perform set_config('outbox.has_moved', 'on', true);
  end if;
  return null;
end`;
}

/**
 * Whether the delivery $3 is the first of ordering key $2 at destination $1, and no later one is leased. The lock excludes
 * other claims of the aggregate until the commit, and the query then takes a new snapshot. It ends at an unclaimed row that
 * `is_checked`: every claim since the mark has seen that row, and so cannot have taken a later one.
 */
function mayLeadBody(names: OutboxNames): string {
  return `begin
  if not pg_try_advisory_xact_lock(hashtextextended($1, $2)) then return false; end if;
  return (select k.id < $3 or k.lease_until >= now() ${ofAggregate(names, '$1', '$2')}
      and (k.id < $3 or k.lease_until >= now() or (k.is_checked and k.lease_version = 0))
    order by k.ordering_key, k.id limit 1) is not true;
end`;
}

/**
 * Adds $4 to the counter of aggregate $2, $3 if its current row version is at $1, and otherwise returns no row. The primary
 * key leads through every version that the transaction has written, so a loop of emits would take quadratic time.
 */
function recountBody({ aggregate }: OutboxNames): string {
  return `begin
  return query update ${aggregate} a set sequence = a.sequence + $4
    where a.ctid = $1 and (a.aggregatetype = $2 and a.aggregateid = $3) is true returning a.sequence, a.ctid;
end`;
}
