import { literal } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';

/**
 * Leases per aggregate and isolation after expired leases (docs/contributing/decisions/0001).
 *
 * A delivery that `is_waiting` behind an earlier one of its aggregate is not in the index that claims scan. When a
 * delivery that `has_waiters` stops holding its aggregate, a trigger returns the next one to that index. The trigger
 * also covers older dispatchers, older CLIs and manual SQL, none of which know these columns.
 */
export function streamingDispatch(names: OutboxNames): SchemaStep {
  const { delivery, schema } = names;
  const [ready, key] = [names.index('delivery', 'ready'), names.index('delivery', 'key')];
  const resume = `${schema}.${names.index('delivery', 'resume')}()`;
  const body = `begin
  if tg_op = 'UPDATE' and new.status = 0 then
    update ${delivery} set is_waiting = false where id = new.id;
  else
    update ${delivery} set is_waiting = false, has_waiters = true
    where id = (select n.id from ${delivery} n
      where n.destination = old.destination and n.ordering_key >= old.ordering_key and n.ordering_key <= old.ordering_key
        and n.id > old.id and n.lane is not null and (n.status = 0 or n.holds_key)
      order by n.ordering_key, n.id limit 1 for update);
  end if;
  return null;
end`;
  return {
    version: 5,
    name: 'streaming-dispatch',
    compatibleFrom: 1,
    up: [
      `alter table ${delivery}
  add column is_waiting boolean not null default false,
  add column has_waiters boolean not null default false,
  add column expiries smallint not null default 0,
  add column is_isolated boolean not null default false`,
      // One predicate tests `ordering_key` and the other `lane`, so that no statement can use the wrong index.
      `create index ${ready} on ${delivery} (destination, available_at, id) where status = 0 and ordering_key is not null and not is_waiting`,
      `create index ${key} on ${delivery} (destination, ordering_key, id) where lane is not null and (status = 0 or holds_key)`,
      `create or replace function ${resume} returns trigger language plpgsql set enable_seqscan = off set enable_sort = off set jit = off as ${literal(body)}`,
      `create trigger resume_after_delete after delete on ${delivery} for each row
when (old.has_waiters and (old.status = 0 or old.holds_key)) execute function ${resume}`,
      `create trigger resume_after_update after update of status, holds_key on ${delivery} for each row
when (case when new.status = 0 then new.is_waiting and old.status <> 0 else old.has_waiters and not new.holds_key end)
execute function ${resume}`,
    ],
    down: [
      `drop function ${resume} cascade`,
      `drop index if exists ${schema}.${ready}, ${schema}.${key}`,
      `alter table ${delivery} drop column is_waiting, drop column has_waiters, drop column expiries, drop column is_isolated`,
    ],
  };
}
