import type { Relay } from '../core/config/module-options.js';
import { relayOfMode } from '../core/database/fragments.sql.js';
import type { SqlClient, SqlRow } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { findRelayRowSql, readRelayModeSql, readRelaySql, restoreRelayRowSql } from './read-relay.sql.js';
import { SWITCH_TO_POLLING } from './reader/reader-lease.sql.js';

/** The relay mode and the state of the WAL reader. Sizes are in bytes, and times in ms. */
export interface RelayState {
  /** The stored mode. `wal-only` can be left, but not selected. */
  readonly relay: Relay | 'wal-only';
  /** The name of the replication slot and the publication; undefined if no slot is in use. */
  readonly slot: string | undefined;
  /**
   * `lost` means that the slot can no longer be read. The `lost` field has the reason. A standby cannot see the
   * slot, and reports `active` while a reader holds the lease.
   */
  readonly slotState: 'none' | 'idle' | 'active' | 'lost';
  /** Why the slot is lost; undefined unless it is. */
  readonly lost: string | undefined;
  /** True if the tables were restored from another server, which has different transaction ids. */
  readonly isRestored: boolean;
  /** The current reader; undefined if no process holds the lease. */
  readonly reader: string | undefined;
  /** True while a switch to polling has abandoned the slot and is queuing unread events. */
  readonly isEnding: boolean;
  readonly position: Lsn | undefined;
  /** All events committed by this time have been read. */
  readonly readUntil: Date | undefined;
  /** WAL that the server retains for the slot. */
  readonly retainedBytes: number | undefined;
  /** WAL written since the reader's position. */
  readonly unreadBytes: number | undefined;
  /** The process id of the WAL sender. */
  readonly senderPid: number | undefined;
  readonly switchedAt: Date | undefined;
  /** The error that prevents the reader from continuing. */
  readonly error: string | undefined;
  /** A slot of another database that has this outbox's usual slot name, as after a restore beside the renamed original. */
  readonly foreignSlot?: { readonly name: string; readonly database: string };
}

function toRelayState(row: SqlRow): RelayState {
  const isSeized = row.owner === SWITCH_TO_POLLING;
  const isHeld = row.owner !== null && Number(row.lease_ms) > 0;
  return {
    relay: relayOfMode(Number(row.mode)),
    slot: row.slot === null ? undefined : String(row.slot),
    ...slotStateOf(row, { hasReader: isHeld && !isSeized }),
    isRestored: row.slot !== null && row.is_same_server !== true,
    reader: isHeld && !isSeized ? String(row.owner) : undefined,
    isEnding: isHeld && isSeized,
    position: row.position === null ? undefined : parseLsn(String(row.position)),
    readUntil: row.read_until instanceof Date ? row.read_until : undefined,
    retainedBytes: numberIn(row.retained_bytes),
    unreadBytes: numberIn(row.unread_bytes),
    senderPid: numberIn(row.active_pid),
    switchedAt: row.switched_at instanceof Date ? row.switched_at : undefined,
    // A copied error, and its advice, concern the slot of the original.
    error: row.last_error === null || row.copied_from !== null ? undefined : String(row.last_error),
    ...(row.foreign_slot !== null && {
      foreignSlot: { name: String(row.foreign_slot), database: String(row.foreign_database) },
    }),
  };
}

function slotStateOf(
  row: SqlRow,
  { hasReader }: { readonly hasReader: boolean },
): Pick<RelayState, 'slotState' | 'lost'> {
  if (row.slot === null && relayOfMode(Number(row.mode)) === 'poll') return { slotState: 'none', lost: undefined };
  const lost = lostBecause(row);
  if (lost !== undefined) return { slotState: 'lost', lost };
  const isActive = row.is_standby === true ? hasReader : row.is_active === true;
  return { slotState: isActive ? 'active' : 'idle', lost };
}

function lostBecause(row: SqlRow): string | undefined {
  if (row.slot === null) return 'the tables do not record a slot, as after a truncation';
  if (row.is_same_server !== true) return 'the tables and the slot are on different servers';
  if (row.copied_from !== null) return `it belongs to the database ${row.copied_from}, and is left unchanged`;
  if (row.has_slot !== true && row.is_standby !== true) return 'the server has no slot by that name';
  if (row.wal_status === 'lost') return 'the server has removed the WAL that it needs';
  // The reader confirms only positions that the tables have recorded, so the tables must have lost commits.
  if (row.is_ahead === true) return 'it is ahead of the tables, as after a failover to a standby that lagged';
  if (row.is_published !== true) return 'its publication was changed or dropped, so events may have been skipped';
  return undefined;
}

function numberIn(value: unknown): number | undefined {
  return value === null || value === undefined ? undefined : Number(value);
}

export async function readRelay(client: SqlClient, names: OutboxNames): Promise<RelayState> {
  const { rows } = await client.query(readRelaySql(names), []);
  return toRelayState(rows[0] ?? {});
}

/** Like `readRelay`, but first recreates the relay's row if it is missing, because a change is recorded there. */
export async function readRelayForChange(client: SqlClient, names: OutboxNames): Promise<RelayState> {
  const { rows } = await client.query(findRelayRowSql(names), []);
  if (rows.length === 0) await client.query(restoreRelayRowSql(names), []);
  return readRelay(client, names);
}

/** Unlike readRelay, this needs no privilege on a table. */
export async function readRelayMode(client: SqlClient, names: OutboxNames): Promise<RelayState['relay']> {
  const { rows } = await client.query(readRelayModeSql(names), []);
  return relayOfMode(Number(rows[0]?.mode));
}

/** The health of the WAL relay. Sizes are in bytes. */
export interface RelayHealth {
  /**
   * `down`: new events are not delivered until a reader is active. With `wal-only`, unread events in a lost slot are
   * lost.
   */
  readonly status: 'up' | 'down';
  /** Human-readable reasons for the status; empty if it is `up`. */
  readonly reasons: readonly string[];
  readonly reader: string | undefined;
  /** WAL that was written since the position of the reader. */
  readonly unreadBytes: number | undefined;
  /** WAL that the server retains for the reader. */
  readonly retainedBytes: number | undefined;
}

export function relayHealthOf({ slotState, lost, reader, error, unreadBytes, retainedBytes }: RelayState): RelayHealth {
  const reasons: string[] = [];
  if (slotState === 'lost') reasons.push(`the replication slot is lost: ${lost}`);
  if (reader === undefined) {
    reasons.push("the WAL has no active reader: check that an application with `relay: 'wal'` is running");
  }
  // A reader holds the lease while it tries to reconnect. Its first progress clears the error.
  if (error !== undefined) reasons.push(error);
  return { status: reasons.length === 0 ? 'up' : 'down', reasons, reader, unreadBytes, retainedBytes };
}

/** A position in the WAL, as a number that can be compared; PostgreSQL writes it as two hexadecimal halves. */
export type Lsn = bigint;

export function parseLsn(text: string): Lsn {
  const [high = '0', low = '0'] = text.split('/');
  return (BigInt(`0x${high}`) << 32n) | BigInt(`0x${low}`);
}

export function lsnText(lsn: Lsn): string {
  return `${(lsn >> 32n).toString(16)}/${(lsn & 0xffffffffn).toString(16)}`.toUpperCase();
}
