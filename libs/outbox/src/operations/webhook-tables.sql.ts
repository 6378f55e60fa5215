import type { OutboxNames } from '../core/database/table-names.js';

const PAGE_SIZE = 5000;

/**
 * The tables of attempts, whether the role may delete from them, and whether they are beside an outbox or inbox outside
 * the schema $1. Reads the catalog. No rows: there is none.
 */
export const FIND_ATTEMPT_TABLES_SQL = `select format('%s.%I', relnamespace::regnamespace, relname) as name,
  (has_schema_privilege(relnamespace, 'usage') and has_table_privilege(oid, 'select') and has_table_privilege(oid, 'delete'))::text as is_granted,
  (relnamespace <> to_regnamespace($1) and exists (select from pg_class v
    where v.relnamespace = c.relnamespace and v.relname = 'outbox_schema_version'))::text as is_foreign,
  format('grant usage on schema %1$s to %3$I; grant select, delete on %1$s.%2$I to %3$I',
    relnamespace::regnamespace, relname, current_user) as missing_grants
from pg_class c
where relname = 'outbox_webhook_attempt' and exists (select from pg_attribute where attrelid = c.oid and attname = 'event_table')`;

/** Deletes the attempts of the messages $1. Uses the primary key. */
export function eraseAttemptsSql(attempts: string): string {
  return `delete from ${attempts} where message_id = any ($1::uuid[])`;
}

/** Prunes the page after the id $1, by primary key, for the log $2. No row if it is empty, or has an event of the last $3 ms. */
export function pruneAttemptsSql(attempts: string, names: OutboxNames): string {
  return `with page as materialized (
  select a.message_id, (select e.created_at from ${names.event} e where e.id = a.message_id) as created_at
  from ${attempts} a where a.message_id > $1::uuid and a.event_table = $2 order by a.message_id limit ${PAGE_SIZE}
), pruned as (
  delete from ${attempts} where message_id = any (array(select message_id from page where created_at is null))
)
select message_id::text as last from page
where not exists (select from page where created_at >= now() - $3 * interval '1 millisecond')
order by message_id desc limit 1`;
}

/** Like the table of attempts, that of endpoints is found by its name. Reads the catalog. No rows: the role can read none. */
export const FIND_ENDPOINT_TABLES_SQL = `select format('%s.%I', relnamespace::regnamespace, relname) as name from pg_class
where relname = 'outbox_webhook_endpoint' and has_schema_privilege(relnamespace, 'usage') and has_table_privilege(oid, 'select')`;

/** The tenant of each of the endpoints $1 that exists. Uses the primary key, and locks nothing. */
export function findTenantsSql(endpoints: string): string {
  return `select id::text, tenant from ${endpoints} where id = any ($1::uuid[])`;
}
