import { Logger } from '@nestjs/common';
import type { SqlClient } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { eraseAttemptsSql, FIND_ATTEMPT_TABLES_SQL, pruneAttemptsSql } from './webhook-tables.sql.js';

// WebhooksModule keeps the attempts of a message in a table of its own, and they must go when the message's event goes. The
// table is found by its name, so that this also works in the CLI and in a process without the module.

const LOWEST_ID = '00000000-0000-0000-0000-000000000000';

/** A table without a grant does not fail the erasure, because it may belong to another application. */
export async function eraseWebhookAttempts(client: SqlClient, eventIds: readonly string[]): Promise<void> {
  for (const { name, is_granted } of (await client.query(FIND_ATTEMPT_TABLES_SQL, [])).rows) {
    if (is_granted === 'true') {
      await client.query(eraseAttemptsSql(String(name)), [eventIds]);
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
  for (const { name, is_granted } of (await client.query(FIND_ATTEMPT_TABLES_SQL, [])).rows) {
    if (is_granted !== 'true') continue;
    let after: unknown = LOWEST_ID;
    while (after !== undefined && !signal?.aborted) {
      const { rows } = await client.query(pruneAttemptsSql(String(name), names), [after, names.event, olderThanMs]);
      after = rows[0]?.last;
    }
  }
}
