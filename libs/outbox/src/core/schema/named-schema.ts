import type { DataSource, QueryRunner } from 'typeorm';
import { ConfigurationError } from '../support/errors.js';

// The library follows neither TypeORM's `schema` nor `search_path`, because tables that exist without the option are in
// `public`. Applications that are separated in those ways would share the tables, so they must name a schema.

/** @throws ConfigurationError unless the application's `schema` is absent or `public`. */
export function refuseDefaultSchema(schema: string | null | undefined, user: string): void {
  if (!schema || schema === 'public') return;
  throw new ConfigurationError(
    `the application uses schema "${schema}", but ${user} names none. It would share the tables in "public" with other applications in this database, which could receive or suppress this one's events. Give it schema: '${schema}', or schema: 'public' if its tables are already there. Existing tables are not moved.`,
  );
}

/** A migration ignores `search_path`, which an earlier migration may have set. @throws ConfigurationError */
export function requireMigrationSchema({ manager }: QueryRunner, schema: string | undefined, user: string): void {
  if (schema === undefined) refuseDefaultSchema(typeOrmSchemaOf(manager.dataSource ?? manager.connection), user);
}

/** The option `schema` of a DataSource. */
export function typeOrmSchemaOf(dataSource: Pick<DataSource, 'options'> | undefined): string | undefined {
  return dataSource?.options?.type === 'postgres' ? dataSource.options.schema : undefined;
}

/** TypeORM's `schema`, or else the first of `search_path` that is not PostgreSQL's own. */
export async function applicationSchemaOf(dataSource: DataSource): Promise<string | null | undefined> {
  if (dataSource.options.type !== 'postgres') return undefined;
  const read = (): Promise<{ schema: string | null }[]> =>
    dataSource.query("select (array_remove(current_schemas(false), 'pg_catalog'))[1] as schema");
  return dataSource.options.schema || (await read())[0]?.schema;
}
