import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../support/errors.js';
import { API_ROLES, READ_REVOCATIONS_SQL } from './api-roles.sql.js';

export interface ApiAccess {
  readonly found: string;
  readonly advice: string;
}

/** Undefined if no role of a data API can use the relations (quoted, qualified), their partitions or their sequences. */
export async function findApiAccess(
  dataSource: DataSource,
  relations: readonly string[],
): Promise<ApiAccess | undefined> {
  if (dataSource.options.type !== 'postgres') return undefined;
  const rows: Record<'grantor' | 'roles' | 'statement', string>[] = await dataSource.query(READ_REVOCATIONS_SQL, [
    relations,
    API_ROLES,
  ]);
  if (rows.length === 0) return undefined;
  const roles = API_ROLES.filter((role) => rows.some((row) => row.roles.includes(role)));
  const steps = rows.map(({ grantor, statement }) => `As role ${grantor}, run \`${statement}\`.`);
  return {
    found: `${roles.join(' and ')} can use the library's tables: clients of a data API such as Supabase's could read payloads, and forge or suppress events`,
    advice: `${steps.join(' ')} If the application relies on these grants, first give it a role of its own; see "Supabase" in docs/operations/managed-postgresql.md.`,
  };
}

/** @throws ConfigurationError if a role of a data API can use the relations. */
export async function refuseApiAccess(dataSource: DataSource, relations: readonly string[]): Promise<void> {
  const access = await findApiAccess(dataSource, relations);
  if (access === undefined) return;
  throw new ConfigurationError(
    `${access.found}. ${access.advice} The command "outbox doctor" prints the statements for all modules.`,
  );
}
