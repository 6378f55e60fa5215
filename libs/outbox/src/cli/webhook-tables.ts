import type { DataSource } from 'typeorm';
import { DataSourceClient } from '../core/database/application-clients.js';
import { quoteIdentifier } from '../core/database/table-names.js';
import { findEndpointTables } from '../operations/webhook-tenants.js';
import { endpointTable, webhookMigrations, webhookSchemaSql } from '../webhooks/endpoint-migration.js';
import { LOCK_MIGRATION_SQL, READ_STATE_SQL } from '../webhooks/tables.sql.js';
import type { Session } from './session.js';
import type { Terminal } from './terminal.js';

/** The tables of WebhooksModule. They have no row in the version table, so their columns tell the version. */
export interface FoundWebhookTables {
  /** Quoted. */
  readonly schema: string;
  readonly from: number;
  readonly to: number;
  /** The pending migrations. */
  readonly steps: readonly string[];
  /** True if WebhooksModule does not start on them. */
  readonly isOutdated: boolean;
  apply(): Promise<void>;
}

/** Finds the tables beside the outbox. Those of another schema or owner may be another application's, so they only get a warning. */
export async function findWebhookTables(session: Session, terminal: Terminal): Promise<FoundWebhookTables | undefined> {
  if (session.hasOnlyInbox) return undefined;
  const dataSource = await session.postgres();
  const { schema } = session.outboxNames;
  const all = webhookMigrations().map((Migration, index) => `${index + 1} ${new Migration().name?.split('_')[0]}`);
  let found: FoundWebhookTables | undefined;
  for (const table of await findEndpointTables(new DataSourceClient(dataSource))) {
    const place = table.slice(0, table.lastIndexOf('.'));
    const [{ state, is_sampled }] = await dataSource.query(READ_STATE_SQL, [table, `${place}.outbox_webhook_attempt`]);
    const isOutdated = state !== 'current';
    if (place === schema || quoteIdentifier(place) === schema) {
      if (await session.skipsForOwner('webhook', table, { isOutdated })) continue;
      const from = isOutdated ? 1 : is_sampled === true ? 2 : all.length;
      const apply = (): Promise<void> => migrate(dataSource, schema);
      found = { schema, from, to: all.length, steps: all.slice(from), isOutdated, apply };
    } else if (isOutdated) {
      terminal.log(
        `Warning: ${table} has a pending migration, and this command skips its schema. If it is this application's, run webhookMigrations().`,
      );
    }
  }
  return found;
}

function migrate(dataSource: DataSource, quotedSchema: string): Promise<void> {
  const schema = quotedSchema.slice(1, -1).replaceAll('""', '"');
  return dataSource.transaction(async (manager) => {
    await manager.query(LOCK_MIGRATION_SQL, [endpointTable({ schema })]);
    await manager.query(webhookSchemaSql({ schema }));
  });
}
