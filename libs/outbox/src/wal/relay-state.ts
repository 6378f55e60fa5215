import type { Relay } from '../core/config/module-options.js';
import { relayOfMode } from '../core/database/relay-mode.js';
import type { SqlRow } from '../core/database/sql-client.js';
import { type Lsn, parseLsn } from './lsn.js';
import { SWITCH_TO_POLLING } from './reader/take-reading.sql.js';

/** The relay mode and the state of the WAL reader. Sizes are in bytes, and times in ms. */
export interface RelayState {
  readonly relay: Relay;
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
}

/** From the row of read-relay.sql.ts. */
export function toRelayState(row: SqlRow): RelayState {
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
    readUntil: row.horizon_at instanceof Date ? row.horizon_at : undefined,
    retainedBytes: numberIn(row.retained_bytes),
    unreadBytes: numberIn(row.unread_bytes),
    senderPid: numberIn(row.active_pid),
    switchedAt: row.switched_at instanceof Date ? row.switched_at : undefined,
    error: row.last_error === null ? undefined : String(row.last_error),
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
  if (row.has_slot !== true && row.is_standby !== true) return 'the server has no slot by that name';
  if (row.wal_status === 'lost') return 'the server has removed the WAL that it needs';
  // The server gives the WAL back only up to what the tables have noted; so they were taken back, and the queue with them.
  if (row.is_ahead === true) return 'it is ahead of the tables, as after a failover to a standby that lagged';
  if (row.is_published !== true) return 'its publication was changed or dropped, so events may have been skipped';
  return undefined;
}

function numberIn(value: unknown): number | undefined {
  return value === null || value === undefined ? undefined : Number(value);
}
