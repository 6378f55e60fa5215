import { ConfigurationError } from '../../errors/index.js';
import type { SqlClient } from '../db/sql-client.js';
import type { OutboxNames } from '../table-names.js';
import { readRelaySql } from './read-relay.sql.js';
import { type RelayState, toRelayState } from './relay-state.js';

/** @throws ConfigurationError when the relay's only row is gone. */
export async function readRelay(client: SqlClient, names: OutboxNames): Promise<RelayState> {
  const { rows } = await client.query(readRelaySql(names), []);
  const [row] = rows;
  if (row !== undefined) return toRelayState(row);
  throw new ConfigurationError(
    `the table ${names.relay} has no row, so the relay state is unknown. Restore it with: insert into ${names.relay} default values.`,
  );
}
