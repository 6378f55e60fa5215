import type { OutboxNames } from '../database/table-names.js';
import { wakeUpChannel } from '../database/wake-up-channel.js';
import { type OutboxSchemaOptions, resolveOutboxNames } from './outbox-schema.js';

/**
 * Returns idempotent SQL for a trigger that wakes dispatchers after inserts into the delivery table. Only writers
 * outside this library need it. Remove it with `outboxWakeUpTriggerDownSql` before dropping the tables.
 *
 * NOTIFY inside a transaction takes a server-wide lock at commit, so only one concurrent transaction per destination
 * notifies. Events that the others commit more than a few milliseconds later are found by polling.
 *
 * @throws ConfigurationError for an invalid schema or table name.
 */
export function outboxWakeUpTriggerSql(options: OutboxSchemaOptions = {}): string {
  const names = resolveOutboxNames(options);
  const { fn, trigger } = triggerNames(names);
  const channel = wakeUpChannel(names); // a hash in hexadecimal: nothing in it needs to be escaped
  return `begin;
create or replace function ${fn}() returns trigger language plpgsql as $wake_up$
begin
  perform pg_notify('${channel}', destination)
  from (select distinct destination from inserted) as written
  where pg_try_advisory_xact_lock(hashtextextended('${channel}', hashtext(destination)));
  return null;
end
$wake_up$;
drop trigger if exists ${trigger} on ${names.delivery};
create trigger ${trigger} after insert on ${names.delivery}
referencing new table as inserted for each statement execute function ${fn}();
commit;
`;
}

/** Returns idempotent SQL that removes the trigger of `outboxWakeUpTriggerSql`. */
export function outboxWakeUpTriggerDownSql(options: OutboxSchemaOptions = {}): string {
  const names = resolveOutboxNames(options);
  const { fn, trigger } = triggerNames(names);
  return `begin;
drop trigger if exists ${trigger} on ${names.delivery};
drop function if exists ${fn}();
commit;
`;
}

function triggerNames(names: OutboxNames): { readonly fn: string; readonly trigger: string } {
  const trigger = names.index('delivery', 'wake_up');
  return { fn: `${names.schema}.${trigger}`, trigger };
}
