import type { EntityManager } from 'typeorm';
import { ConfigurationError } from '../../core/support/errors/startup-errors.js';
import { READ_TABLE_STATES_SQL } from './read-table-states.sql.js';
import type { TableSet } from './table-set.js';

/** For an erasure, which would otherwise report success for the rows that it can see. @throws ConfigurationError */
export async function requireVisibleRows(manager: EntityManager, { tables }: TableSet): Promise<void> {
  const hidden: { name: string }[] = await manager.query(
    `select name from (${READ_TABLE_STATES_SQL}) states where hidden > 0`,
    [tables.map(({ name }) => name)],
  );
  if (hidden.length === 0) return;
  throw new ConfigurationError(
    `row-level security may hide rows of ${hidden.map(({ name }) => name).join(', ')} from this role, so the erasure was refused. Erase as the owner of the tables, or add a policy that allows every row.`,
  );
}
