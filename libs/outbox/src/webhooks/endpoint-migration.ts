import { createHash } from 'node:crypto';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import type { MigrationClass } from '../index.js';

/** Where the endpoints are stored. */
export interface WebhookTableOptions {
  /** Schema of the table `outbox_webhook_endpoint`; default `public`. */
  readonly schema?: string;
}

export function endpointTable({ schema = 'public' }: WebhookTableOptions): string {
  return `"${schema.replaceAll('"', '""')}".outbox_webhook_endpoint`;
}

/** Returns the SQL that creates the table of endpoints, for a migration tool other than TypeORM. */
export function webhookSchemaSql(options: WebhookTableOptions = {}): string {
  return `${endpointsSql(options)}alter table ${endpointTable(options)} add column if not exists receives_from timestamptz default now();`;
}

function endpointsSql(options: WebhookTableOptions): string {
  return `create table if not exists ${endpointTable(options)} (
  id uuid primary key,
  tenant text not null,
  url text not null,
  types text[],
  secrets jsonb not null,
  created_at timestamptz not null default clock_timestamp(),
  failing_since timestamptz,
  failed_at timestamptz,
  disabled_at timestamptz,
  disabled_reason text,
  unique (tenant, id)
);
`;
}

/** Returns the TypeORM migration classes of the table of endpoints. */
export function webhookMigrations(options: WebhookTableOptions = {}): MigrationClass[] {
  const table = endpointTable(options);
  class CreateEndpoints implements MigrationInterface {
    /** TypeORM runs a name only once, so each schema needs its own. */
    readonly name = `WebhookEndpoints_${createHash('sha256').update(table).digest('hex').slice(0, 8)}_1764420001000`;

    async up(runner: QueryRunner): Promise<void> {
      await runner.query(endpointsSql(options));
    }

    async down(runner: QueryRunner): Promise<void> {
      await runner.query(`drop table ${table}`);
    }
  }
  return [CreateEndpoints];
}
