import { Logger } from '@nestjs/common';
import type { SqlClient } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';

// WebhooksModule keeps the attempts of a message in a table of its own, and they must go when the message's event goes. The
// table is found by its name, so that this also works in the CLI and in a process without the module.

const PAGE_SIZE = 5000;
const LOWEST_ID = '00000000-0000-0000-0000-000000000000';

/** The tables of attempts, and whether the role may delete from them. Reads the catalog. No rows: there is none. */
const FIND_TABLES_SQL = `select format('%s.%I', relnamespace::regnamespace, relname) as name,
  (has_schema_privilege(relnamespace, 'usage') and has_table_privilege(oid, 'select') and has_table_privilege(oid, 'delete'))::text as is_granted
from pg_class c
where relname = 'outbox_webhook_attempt' and exists (select from pg_attribute where attrelid = c.oid and attname = 'event_table')`;

/** A table without a grant does not fail the erasure, because it may belong to another application. */
export async function eraseWebhookAttempts(client: SqlClient, eventIds: readonly string[]): Promise<void> {
  for (const { name, is_granted } of (await client.query(FIND_TABLES_SQL, [])).rows) {
    if (is_granted === 'true') {
      await client.query(`delete from ${name} where message_id = any ($1::uuid[])`, [eventIds]);
    } else {
      new Logger('Outbox').warn(
        `could not erase from ${name}. If it has this application's webhook responses, grant select and delete on it and usage on its schema, and delete the rows whose message_id is no longer in the event log that their event_table names.`,
      );
    }
  }
}

/** Deletes the attempts whose events are gone. Ids are ordered by time, so it stops where it meets an unexpired event. */
export async function pruneWebhookAttempts(
  client: SqlClient,
  names: OutboxNames,
  olderThanMs: number,
  signal?: AbortSignal,
): Promise<void> {
  for (const { name, is_granted } of (await client.query(FIND_TABLES_SQL, [])).rows) {
    if (is_granted !== 'true') continue;
    let after: unknown = LOWEST_ID;
    while (after !== undefined && !signal?.aborted) {
      const { rows } = await client.query(prunePageSql(String(name), names), [after, names.event, olderThanMs]);
      after = rows[0]?.last;
    }
  }
}

/** Prunes the page after the id $1, by primary key, for the log $2. No row if it is empty, or has an event of the last $3 ms. */
function prunePageSql(attempts: string, names: OutboxNames): string {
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
