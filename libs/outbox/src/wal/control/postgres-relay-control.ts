import type { DataSource } from 'typeorm';
import { DataSourceClient } from '../../core/database/application-clients.js';
import { POLL, WAL } from '../../core/database/fragments.sql.js';
import { MaintenanceLock } from '../../core/database/maintenance-lock.js';
import type { SqlClient } from '../../core/database/sql.js';
import { isLockTimeout } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { byTheRelay, type ManualChange } from '../../core/manual-changes/manual-change.js';
import { monotonicMs } from '../../core/support/timing.js';
import { withConnection } from '../../core/transaction/owned-transaction.js';
import {
  addQueued,
  NOTHING_QUEUED,
  type QueuedBySwitch,
  queueUnread,
  queueUnreadSoFar,
} from '../reader/postgres-reader-store.js';
import { releaseReaderLeaseSql, seizeReaderLeaseSql } from '../reader/reader-lease.sql.js';
import { lsnText, parseLsn, type RelayState, readRelay, readRelayForChange } from '../relay-state.js';
import { type Flush, RelayCatchUp } from './relay-catch-up.js';
import type { DestinationTally, LostEvents, RelayChange, SwitchTimeouts } from './relay-change.js';
import * as sql from './relay-control.sql.js';
import { blockRowEmitsSql } from './relay-ddl.sql.js';
import { RelaySlots } from './relay-slots.js';
import { FLUSH_WAL_SQL, READ_WAL_END_SQL } from './replication-slot.sql.js';

/** The longest wait for emitting transactions to end. New emits are blocked meanwhile. */
const LOCK_TIMEOUT_MS = 3000;
/** Fewer unread events than this can be queued quickly enough while emits are blocked. */
const FEW_EVENTS = 1000;
const MAX_ROUNDS_BEFORE_BLOCKING = 5;
/** The lease of a switch to polling, renewed after each round. It keeps other processes from replacing the dropped slot. */
const SEIZED_MS = 60_000;

/**
 * Switches the relay mode while applications run. Even if a process dies during a switch, each committed event is
 * queued, in the order of its aggregate. Only the deliveries that `queued` counts can be duplicates, and only
 * `wal-only` can lose events. An advisory lock allows one switch at a time.
 *
 * | From      | To       | Method          | Blocks emits        | Events that the reader has not read             |
 * | --------- | -------- | --------------- | ------------------- | ----------------------------------------------- |
 * | poll      | wal      | switchToWal     | no                  | there are none                                  |
 * | wal-only  | wal      | leaveWalOnly    | no                  | awaited; on timeout, `reader-behind`            |
 * | wal       | poll     | switchToPoll    | table lock          | awaited; on timeout, queued from the event log  |
 * | wal-only  | poll     | switchToPoll    | no                  | awaited, or reported as `lost` with a lost slot |
 * | wal       | wal      | replaceLostSlot | table lock          | queued from the event log                       |
 * | wal-only  | wal-only | replaceLostSlot | table lock          | reported as `lost`, unless they are in the log  |
 */
export class PostgresRelayControl {
  private readonly client: SqlClient;
  private readonly lock: MaintenanceLock;
  readonly slots: RelaySlots;
  private readonly catchUp: RelayCatchUp;
  /** What an unfinished switch to polling has queued, across its attempts. */
  private queuedToPoll = NOTHING_QUEUED;
  /** The epoch (fencing token) under which an unfinished switch to polling holds the reader's lease. */
  private seizedEpoch: string | undefined;

  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
  ) {
    this.client = new DataSourceClient(dataSource);
    this.lock = new MaintenanceLock(dataSource, `relay of ${names.event}`);
    this.slots = new RelaySlots(this.client, names);
    this.catchUp = new RelayCatchUp(names);
  }

  async read(): Promise<RelayState> {
    return readRelay(this.client, this.names);
  }

  /** @throws RelayNotChangedError if the server or the role does not allow logical replication. */
  async switchToWal(change: ManualChange): Promise<RelayChange> {
    const state = await readRelayForChange(this.client, this.names);
    if (state.slotState === 'lost') return this.replaceLostSlot(change);
    if (isWalActive(state)) return { kind: 'unchanged' };
    if (state.slot !== undefined) return this.resumeExistingSlot(change);
    const result = await this.withNewSlot(isWalActive, async (client, slot) => {
      await client.query(sql.beginReadingSql(this.names), [slot]);
      await this.record(client, 'relay-wal', change, { slot });
      return { ...NOTHING_QUEUED, pausedMs: 0 };
    });
    // Change the mode only after the slot is recorded, so that a crash cannot leave events without a slot.
    if (result.kind === 'changed') await this.client.query(sql.setRelayModeSql(this.names), [WAL]);
    return result;
  }

  /** Keeps the intact slot of an interrupted switch, because it may hold unread events. */
  private resumeExistingSlot(change: ManualChange): Promise<RelayChange> {
    return this.withSwitchLock(LOCK_TIMEOUT_MS, async (client): Promise<RelayChange> => {
      const { slot, slotState } = await readRelay(client, this.names);
      if (slot === undefined || slotState === 'lost') return { kind: 'switch-in-progress' };
      await this.record(client, 'relay-wal', change, { slot });
      await client.query(sql.setRelayModeSql(this.names), [WAL]);
      return { kind: 'changed', ...NOTHING_QUEUED, pausedMs: 0 };
    });
  }

  async leaveWalOnly(change: ManualChange, { lockTimeoutMs, catchUpMs }: SwitchTimeouts): Promise<RelayChange> {
    const before = await this.read();
    if (before.slot !== undefined) await this.slots.requirePublication(before.slot);
    await this.catchUp.waitUntilNearEnd(this.client, before, catchUpMs);
    return this.withSwitchLockAndFlush(lockTimeoutMs, async (client, flush): Promise<RelayChange> => {
      const state = await readRelay(client, this.names);
      if (state.relay !== 'wal-only') return { kind: 'unchanged' };
      // The reader must assign sequences to all messages before emits assign them again.
      if (!(await this.catchUp.isReadToTheEnd(client, flush, state, catchUpMs))) return { kind: 'reader-behind' };
      await client.query(sql.trustPublicationSql(this.names), []);
      await client.query(sql.setRelayModeSql(this.names), [WAL]);
      await this.record(client, 'relay-wal', change, { slot: state.slot ?? null });
      return { kind: 'changed', ...NOTHING_QUEUED, pausedMs: 0 };
    });
  }

  async switchToPoll(change: ManualChange, { lockTimeoutMs, catchUpMs }: SwitchTimeouts): Promise<RelayChange> {
    const before = await readRelayForChange(this.client, this.names);
    if (before.relay === 'poll' && before.slot === undefined) return { kind: 'unchanged' };
    const isNear = await this.catchUp.waitUntilNearEnd(this.client, before, catchUpMs);
    if (before.relay === 'wal' && !isNear)
      this.queuedToPoll = addQueued(this.queuedToPoll, await this.dropSlotAndQueueUnread());
    const result = await this.withSwitchLockAndFlush(lockTimeoutMs, async (client, flush): Promise<RelayChange> => {
      const state = await readRelay(client, this.names);
      // In `wal-only`, emits queue their own events, and the reader must be able to write its messages to the log.
      const blockedAtMs = state.relay === 'wal-only' ? undefined : await this.blockRowEmits(client);
      const isRead = await this.catchUp.isReadToTheEnd(client, flush, state, catchUpMs);
      const lost =
        state.relay === 'wal-only' && state.slotState === 'lost'
          ? await this.recordLostEvents(client, state)
          : undefined;
      if (state.relay === 'wal-only' && !isRead && lost === undefined) return { kind: 'reader-behind' };
      const rest = isRead ? NOTHING_QUEUED : await queueUnread(client, this.names);
      const unread = addQueued(this.queuedToPoll, rest);
      await client.query(sql.endReadingSql(this.names), []);
      await client.query(sql.setRelayModeSql(this.names), [POLL]);
      await this.record(client, 'relay-poll', change, { slot: state.slot ?? null }, unread.queued);
      const pausedMs = blockedAtMs === undefined ? 0 : monotonicMs() - blockedAtMs;
      return { kind: 'changed', ...unread, ...(lost && { lost }), pausedMs };
    });
    if (result.kind !== 'changed') return result;
    this.queuedToPoll = NOTHING_QUEUED;
    if (before.slot !== undefined) await this.dropUnusedSlot(before.slot);
    return result;
  }

  /** Call it when `switchToPoll` will not be retried. A reader can then continue at once, in a new slot if necessary. */
  async abandonSwitchToPoll(): Promise<void> {
    this.queuedToPoll = NOTHING_QUEUED;
    // The epoch keeps this from releasing the lease of another process's switch.
    if (this.seizedEpoch !== undefined) await this.client.query(releaseReaderLeaseSql(this.names), [this.seizedEpoch]);
  }

  async replaceLostSlot(change: ManualChange): Promise<RelayChange> {
    const lost = await readRelayForChange(this.client, this.names);
    const ahead = await this.queueBeforeBlocking();
    const isNotLost = (state: RelayState): boolean => state.slotState !== 'lost';
    // Create the slot before blocking emits. Events committed in between are queued from the log, and the reader starts
    // after them.
    return this.withNewSlot(isNotLost, async (client, slot) => {
      const blockedAtMs = monotonicMs();
      const state = await readRelay(client, this.names);
      await this.blockRowEmits(client);
      const unread = addQueued(ahead, await queueUnread(client, this.names));
      const events =
        state.relay === 'wal-only'
          ? await this.recordLostEvents(client, { ...state, readUntil: lost.readUntil })
          : undefined;
      await client.query(sql.beginReadingSql(this.names), [slot]);
      await this.record(client, 'relay-slot-replaced', change, { lost: lost.slot ?? null, slot }, unread.queued);
      return { ...unread, ...(events && { lost: events }), pausedMs: monotonicMs() - blockedAtMs };
    });
  }

  /** Counts each committed event once for each of its destinations. */
  async tally(since: Date): Promise<readonly DestinationTally[]> {
    const { rows } = await this.client.query(sql.tallyEventsSql(this.names), [since]);
    return rows.map((row) => ({
      destination: String(row.destination),
      committed: Number(row.committed),
      delivered: Number(row.delivered),
      pending: Number(row.pending),
      dead: Number(row.dead),
      discarded: Number(row.discarded),
      unread: Number(row.unread),
    }));
  }

  private async withSwitchLock(
    lockTimeoutMs: number,
    work: (client: SqlClient) => Promise<RelayChange>,
  ): Promise<RelayChange> {
    try {
      const attempt = await this.lock.take(lockTimeoutMs, work);
      return attempt.isOurs ? attempt.result : { kind: 'switch-in-progress' };
    } catch (error) {
      if (isLockTimeout(error)) return { kind: 'lock-timeout' };
      throw error;
    }
  }

  /**
   * Also gives `work` a way to flush the WAL. The server streams only flushed WAL, and no commit flushes it while emits
   * are blocked. The connection is reserved first, because blocked emits may use up the pool.
   */
  private withSwitchLockAndFlush(
    lockTimeoutMs: number,
    work: (client: SqlClient, flush: Flush) => Promise<RelayChange>,
  ): Promise<RelayChange> {
    return withConnection(this.dataSource, (runner) =>
      this.withSwitchLock(lockTimeoutMs, (client) => work(client, () => runner.query(FLUSH_WAL_SQL))),
    );
  }

  /** Creates the slot, replacing this database's old one, and runs `work`. Drops the slot again if that fails. */
  private async withNewSlot(
    isUnnecessary: (state: RelayState) => boolean,
    work: (
      client: SqlClient,
      slot: string,
    ) => Promise<QueuedBySwitch & { readonly lost?: LostEvents; readonly pausedMs: number }>,
  ): Promise<RelayChange> {
    const slot = await this.slots.name();
    let isCreated = false;
    let isKept = false;
    try {
      const result = await this.withSwitchLock(LOCK_TIMEOUT_MS, async (client): Promise<RelayChange> => {
        const state = await readRelay(client, this.names);
        if (isUnnecessary(state)) return { kind: 'unchanged' };
        // A lost slot may have another name, and still counts toward `max_replication_slots`.
        if (state.slot !== undefined) await this.slots.drop(state.slot);
        await this.slots.requirePossible(state.relay);
        await this.slots.requirePublication(slot);
        await this.slots.drop(slot);
        await this.slots.create(client, slot, LOCK_TIMEOUT_MS);
        isCreated = true;
        return { kind: 'changed', ...(await work(client, slot)) };
      });
      isKept = result.kind === 'changed';
      return result;
    } finally {
      if (isCreated && !isKept) await this.slots.drop(slot);
    }
  }

  private async dropSlotAndQueueUnread(): Promise<QueuedBySwitch> {
    const seize = async (): Promise<void> => {
      const { rows } = await this.client.query(seizeReaderLeaseSql(this.names), [SEIZED_MS]);
      this.seizedEpoch = String(rows[0]?.epoch);
    };
    const attempt = await this.lock.take(LOCK_TIMEOUT_MS, async (client) => {
      const { relay, slot } = await readRelay(client, this.names);
      // Keep the slot if the mode has changed to wal-only: it holds the only copy of unread events.
      if (relay !== 'wal' || slot === undefined) return false;
      await seize();
      await this.slots.drop(slot);
      return true;
    });
    return attempt.isOurs && attempt.result ? this.queueBeforeBlocking(seize) : NOTHING_QUEUED;
  }

  /** Queues the unread events of a lost slot while emits continue, so that emits are blocked only for the last few. */
  private async queueBeforeBlocking(onRound?: () => Promise<unknown>): Promise<QueuedBySwitch> {
    let sum = NOTHING_QUEUED;
    for (let round = 1; round <= MAX_ROUNDS_BEFORE_BLOCKING; round += 1) {
      const attempt = await this.lock.take(LOCK_TIMEOUT_MS, async (client) => {
        const { slotState, isRestored } = await readRelay(client, this.names);
        // Skip restored tables: this server's snapshots do not apply to the transaction ids of another server.
        return slotState === 'lost' && !isRestored ? queueUnreadSoFar(client, this.names) : NOTHING_QUEUED;
      });
      if (!attempt.isOurs) break;
      sum = addQueued(sum, attempt.result);
      await onRound?.();
      if (attempt.result.queued < FEW_EVENTS) break;
    }
    return sum;
  }

  /** Keeps the slot if another process has switched back to the WAL, because the new slot has the same name. */
  private async dropUnusedSlot(slot: string): Promise<void> {
    await this.lock.take(LOCK_TIMEOUT_MS, async (client) => {
      const state = await readRelay(client, this.names);
      if (state.slot === undefined) await this.slots.drop(slot);
    });
  }

  /** Locks the event log, and returns the monotonic time from which emits are blocked. */
  private async blockRowEmits(client: SqlClient): Promise<number> {
    await client.query(blockRowEmitsSql(this.names), []);
    return monotonicMs();
  }

  /** Records the lost WAL range in the audit log. It ends at the current end of the WAL. */
  private async recordLostEvents(client: SqlClient, state: RelayState): Promise<LostEvents> {
    const { rows } = await client.query(READ_WAL_END_SQL, []);
    const lost = {
      fromPosition: state.position,
      toPosition: parseLsn(String(rows[0]?.lsn)),
      since: state.readUntil,
      until: rows[0]?.at as Date, // a timestamp of the statement
    };
    const change = byTheRelay('the replication slot was lost, and these events were stored only in the WAL');
    const { fromPosition, toPosition, since, until } = lost;
    const details = {
      slot: state.slot ?? null,
      fromPosition: fromPosition === undefined ? null : lsnText(fromPosition),
      toPosition: lsnText(toPosition),
      since: since ?? null,
      until,
    };
    await this.record(client, 'relay-events-lost', change, details);
    return lost;
  }

  private async record(
    client: SqlClient,
    action: string,
    change: ManualChange,
    details: object,
    affected = 0,
  ): Promise<void> {
    const { by, reason } = change;
    const values = sql.RECORD_RELAY_CHANGE.values({ by, action, reason, details: JSON.stringify(details), affected });
    await client.query(sql.recordRelayChangeSql(this.names), values);
  }
}

function isWalActive(state: RelayState): boolean {
  return state.relay !== 'poll' && state.slot !== undefined && state.slotState !== 'lost';
}
