import type { Relay } from '../core/config/module-options.js';
import { relayOfMode } from '../core/database/relay-mode.js';
import type { SqlClient } from '../core/database/sql-client.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { findRelayRowSql, readRelayModeSql, readRelaySql, restoreRelayRowSql } from './read-relay.sql.js';
import { type RelayState, toRelayState } from './relay-state.js';

export async function readRelay(client: SqlClient, names: OutboxNames): Promise<RelayState> {
  const { rows } = await client.query(readRelaySql(names), []);
  return toRelayState(rows[0] ?? {});
}

/** As readRelay, before a change: the row that records it must exist. */
export async function readRelayForChange(client: SqlClient, names: OutboxNames): Promise<RelayState> {
  const { rows } = await client.query(findRelayRowSql(names), []);
  if (rows.length === 0) await client.query(restoreRelayRowSql(names), []);
  return readRelay(client, names);
}

/** Unlike readRelay, this needs no privilege on a table. */
export async function readRelayMode(client: SqlClient, names: OutboxNames): Promise<Relay> {
  const { rows } = await client.query(readRelayModeSql(names), []);
  return relayOfMode(Number(rows[0]?.mode));
}
