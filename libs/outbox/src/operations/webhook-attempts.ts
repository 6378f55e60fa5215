import type { SqlClient } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { ConfigurationError } from '../core/support/errors.js';
import { eraseAttemptsSql, FIND_ATTEMPT_TABLES_SQL, pruneAttemptsSql } from './webhook-tables.sql.js';

// WebhooksModule keeps the attempts of a message in a table of its own, and they must go when the message's event goes. The
// table is found by its name, so that this also works in the CLI and in a process without the module.

const LOWEST_ID = '00000000-0000-0000-0000-000000000000';

/**
 * @param destinations those of the erased events.
 * @throws ConfigurationError if webhooks are erased, and the role may not delete their attempts. A table beside another
 * application's tables does not count, if the role may use some other table.
 */
export async function eraseWebhookAttempts(
  client: SqlClient,
  names: OutboxNames,
  eventIds: readonly string[],
  destinations: readonly string[],
): Promise<void> {
  const { rows } = await client.query(FIND_ATTEMPT_TABLES_SQL, [names.schema]);
  const granted = rows.filter(({ is_granted }) => is_granted === 'true');
  const denied = rows.find((row) => !granted.includes(row) && (granted.length === 0 || row.is_foreign !== 'true'));
  if (denied !== undefined && destinations.includes('customer-webhooks')) {
    throw new ConfigurationError(
      `the erasure would leave the responses to its webhooks in ${denied.name}. As the owner of that table, run: ${denied.missing_grants}`,
    );
  }
  for (const { name } of granted) await client.query(eraseAttemptsSql(String(name)), [eventIds]);
}

/** Deletes the attempts whose events are gone. Ids are ordered by time, so it stops where it meets an unexpired event. */
export async function pruneWebhookAttempts(
  client: SqlClient,
  names: OutboxNames,
  olderThanMs: number,
  signal?: AbortSignal,
): Promise<void> {
  for (const { name, is_granted } of (await client.query(FIND_ATTEMPT_TABLES_SQL, [names.schema])).rows) {
    if (is_granted !== 'true') continue;
    let after: unknown = LOWEST_ID;
    while (after !== undefined && !signal?.aborted) {
      const { rows } = await client.query(pruneAttemptsSql(String(name), names), [after, names.event, olderThanMs]);
      after = rows[0]?.last;
    }
  }
}
