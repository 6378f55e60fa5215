import { randomUUID } from 'node:crypto';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import pg from 'pg';
import type { TestProject } from 'vitest/node';
import { inboxSchemaSql } from '../../../libs/outbox/src/core/schema/inbox-schema.js';
import { outboxSchemaSql } from '../../../libs/outbox/src/core/schema/outbox-schema.js';

declare module 'vitest' {
  interface ProvidedContext {
    /** Superuser connection to the server of this run; `createTestDatabase()` makes databases there. */
    adminDatabaseUrl: string;
    /** A database with the library's tables, which `createMigratedDatabase()` copies. Tests never connect to it. */
    migratedTemplate: string;
  }
}

/**
 * One PostgreSQL server for the whole run: the one that DATABASE_URL names, else an embedded one. The tables are made there
 * once, in a database to be copied.
 */
export async function provideDatabaseServer(project: TestProject): Promise<() => Promise<void>> {
  const given = process.env.DATABASE_URL;
  const embedded: EmbeddedPostgres | undefined = given ? undefined : await startEmbeddedPostgres();
  const adminUrl = given || (embedded?.url ?? '');
  const template = `test_template_${randomUUID().replaceAll('-', '')}`;
  await execute(adminUrl, `create database ${template}`);
  const templateUrl = new URL(adminUrl);
  templateUrl.pathname = `/${template}`;
  await execute(templateUrl.href, `${outboxSchemaSql()}\n${inboxSchemaSql()}`);
  // The first session of a database reads its catalog and leaves the result for those that come, in each copy.
  await execute(templateUrl.href, 'select 1');

  project.provide('adminDatabaseUrl', adminUrl);
  project.provide('migratedTemplate', template);
  return () => (embedded ? embedded.stop() : execute(adminUrl, `drop database ${template}`));
}

async function execute(url: string, sql: string): Promise<void> {
  const client = new pg.Client(url);
  await client.connect();
  try {
    await client.query(sql);
  } finally {
    await client.end();
  }
}
