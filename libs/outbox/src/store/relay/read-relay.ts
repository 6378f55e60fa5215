import type { Relay } from '../../config/index.js';
import { ConfigurationError } from '../../errors/index.js';
import { relayOfMode } from '../db/relay-mode.js';
import type { SqlClient } from '../db/sql-client.js';
import type { OutboxNames } from '../table-names.js';
import { readRelayModeSql, readRelaySql } from './read-relay.sql.js';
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

/** Unlike readRelay, this needs no privilege on a table. */
export async function readRelayMode(client: SqlClient, names: OutboxNames): Promise<Relay> {
  const { rows } = await client.query(readRelayModeSql(names), []);
  return relayOfMode(Number(rows[0]?.mode));
}
