import type { DataSource } from 'typeorm';
import { DataSourceClient } from '../../core/database/data-source-client.js';
import { POLL, WAL, WAL_ONLY } from '../../core/database/relay-mode.js';
import type { SqlClient } from '../../core/database/sql-client.js';
import { isLockTimeout } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { Turns } from '../../core/database/turns.js';
import { byTheRelay, type ManualChange } from '../../core/manual-changes/manual-change.js';
import { monotonicMs } from '../../core/support/runtime/clock.js';
import { withConnection } from '../../core/transaction/connection/with-connection.js';
import { sendersOf } from '../event-message.js';
import { lsnText, parseLsn } from '../lsn.js';
import {
  addQueued,
  NOTHING_QUEUED,
  type QueuedBySwitch,
  queueUnread,
  queueUnreadSoFar,
} from '../reader/queue-unread.js';
import { giveReadingBackSql, seizeReadingSql } from '../reader/take-reading.sql.js';
import { type RelayState, readRelay, readRelayForChange } from '../relay-state.js';
import { type Flush, RelayCatchUp } from './relay-catch-up.js';
import type { DestinationTally, LostEvents, RelayChange, SwitchTimeouts } from './relay-change.js';
import {
  BLOCK_MESSAGE_EMITS_SQL,
  beginReadingSql,
  endReadingSql,
  RECORD_RELAY_CHANGE,
  recordRelayChangeSql,
  setRelayModeSql,
  tallyEventsSql,
  trustPublicationSql,
} from './relay-control.sql.js';
import { blockRowEmitsSql } from './relay-ddl.js';
import { RelaySlots } from './relay-slots.js';
import { FLUSH_WAL_SQL, READ_WAL_END_SQL } from './replication-slot.sql.js';

/** Longest wait for transactions that emit, and so the longest that others wait behind it. */
const LOCK_TIMEOUT_MS = 3000;
/** So few events are queued in a moment, while nobody can emit. */
const FEW_EVENTS = 1000;
/** Times that the rest is queued while others go on emitting. */
const MAX_ROUNDS_BEFORE_BLOCKING = 5;
/** For how long nobody replaces a slot that a switch has given up; a round takes less, and begins that time anew. */
const SEIZED_MS = 60_000;

/**
 * Switches the relay mode while applications run. Even if a process dies during a switch, each committed event is
 * queued, in the order of its aggregate. Only the deliveries that `queued` counts can be duplicates, and only `wal-
 * only` can lose events. An advisory lock allows one switch at a time.
 *
 * | From      | To       | Method          | Blocks emits        | Events that the reader has not read
 * |
 * | --------- | -------- | --------------- | ------------------- | -----------------------------------------------
 * |
 * | poll      | wal      | switchToWal     | no                  | there are none
 * |
 * | wal       | wal-only | switchToWalOnly | with a table lock   | awaited; on timeout, `reader-behind`
 * |
 * | wal-only  | wal      | leaveWalOnly    | with advisory lock  | awaited; on timeout, `reader-behind`
 * |
 * | wal       | poll     | switchToPoll    | with a table lock   | awaited; on timeout, queued from the event log
 * |
 * | wal-only  | poll     | switchToPoll    | with advisory lock  | awaited, or reported as `lost` with a lost slot
 * |
 * | wal       | wal      | replaceLostSlot | with a table lock   | queued from the event log
 * |
 * | wal-only  | wal-only | replaceLostSlot | with both locks     | reported as `lost`, unless they are in the log
 * |
 *
 * RelayService goes from `poll` to `wal-only` in two steps.
 */
export class PostgresRelayControl {
  private readonly client: SqlClient;
  private readonly turns: Turns;
  readonly slots: RelaySlots;
  private readonly catchUp: RelayCatchUp;
  /** By a switch to polling that has not come to its end yet; it may be tried several times. */
  private queuedToPoll = NOTHING_QUEUED;
  /** Of the reading that such a switch has seized last. */
  private seizedEpoch: string | undefined;

  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
  ) {
    this.client = new DataSourceClient(dataSource);
    this.turns = new Turns(dataSource, `relay of ${names.event}`);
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
      await client.query(beginReadingSql(this.names), [slot, null]);
      await this.record(client, 'relay-wal', change, { slot });
      return { ...NOTHING_QUEUED, pausedMs: 0 };
    });
    // Only now is there somebody to leave the events to, whoever dies here.
    if (result.kind === 'changed') await this.client.query(setRelayModeSql(this.names), [WAL]);
    return result;
  }

  /** A change that died has left an intact slot, which may hold what nobody has read: it is read on. */
  private resumeExistingSlot(change: ManualChange): Promise<RelayChange> {
    return this.withSwitchLock(LOCK_TIMEOUT_MS, async (client): Promise<RelayChange> => {
      const { slot, slotState } = await readRelay(client, this.names);
      if (slot === undefined || slotState === 'lost') return { kind: 'switch-in-progress' };
      await this.record(client, 'relay-wal', change, { slot });
      await client.query(setRelayModeSql(this.names), [WAL]);
      return { kind: 'changed', ...NOTHING_QUEUED, pausedMs: 0 };
    });
  }

  async switchToWalOnly(change: ManualChange, { lockTimeoutMs, catchUpMs }: SwitchTimeouts): Promise<RelayChange> {
    await this.catchUp.waitUntilNearEnd(this.client, await this.read(), catchUpMs);
    return this.withSwitchLockAndFlush(lockTimeoutMs, async (client, flush): Promise<RelayChange> => {
      const state = await readRelay(client, this.names);
      if (state.relay !== 'wal') return { kind: 'unchanged' };
      // A transaction that has numbered its events, and one that leaves that to the reader, must not overlap.
      const blockedAtMs = await this.blockRowEmits(client);
      // Rows are told of by the publication, which nobody watches from here on.
      if (!(await this.catchUp.isReadToTheEnd(client, flush, state, catchUpMs))) return { kind: 'reader-behind' };
      await client.query(setRelayModeSql(this.names), [WAL_ONLY]);
      await this.record(client, 'relay-wal-only', change, { slot: state.slot ?? null });
      return { kind: 'changed', ...NOTHING_QUEUED, pausedMs: monotonicMs() - blockedAtMs };
    });
  }

  async leaveWalOnly(change: ManualChange, { lockTimeoutMs, catchUpMs }: SwitchTimeouts): Promise<RelayChange> {
    const before = await this.read();
    if (before.slot !== undefined) await this.slots.requirePublication(before.slot);
    await this.catchUp.waitUntilNearEnd(this.client, before, catchUpMs);
    return this.withSwitchLockAndFlush(lockTimeoutMs, async (client, flush): Promise<RelayChange> => {
      const state = await readRelay(client, this.names);
      if (state.relay !== 'wal-only') return { kind: 'unchanged' };
      const blockedAtMs = await this.blockMessageEmits(client);
      // The reader numbers what was sent; only then may emitters number on.
      if (!(await this.catchUp.isReadToTheEnd(client, flush, state, catchUpMs))) return { kind: 'reader-behind' };
      await client.query(trustPublicationSql(this.names), []);
      await client.query(setRelayModeSql(this.names), [WAL]);
      await this.record(client, 'relay-wal', change, { slot: state.slot ?? null });
      return { kind: 'changed', ...NOTHING_QUEUED, pausedMs: monotonicMs() - blockedAtMs };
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
      const blockedAtMs = await this.blockEmits(client, state);
      const isRead = await this.catchUp.isReadToTheEnd(client, flush, state, catchUpMs);
      const lost =
        state.relay === 'wal-only' && state.slotState === 'lost'
          ? await this.recordLostEvents(client, state)
          : undefined;
      if (state.relay === 'wal-only' && !isRead && lost === undefined) return { kind: 'reader-behind' };
      const rest = isRead ? NOTHING_QUEUED : await queueUnread(client, this.names);
      const unread = addQueued(this.queuedToPoll, rest);
      await client.query(endReadingSql(this.names), []);
      await client.query(setRelayModeSql(this.names), [POLL]);
      await this.record(client, 'relay-poll', change, { slot: state.slot ?? null }, unread.queued);
      return { kind: 'changed', ...unread, ...(lost && { lost }), pausedMs: monotonicMs() - blockedAtMs };
    });
    if (result.kind !== 'changed') return result;
    this.queuedToPoll = NOTHING_QUEUED;
    if (before.slot !== undefined) await this.dropUnusedSlot(before.slot);
    return result;
  }

  /** Call it when `switchToPoll` will not be retried. A reader can then continue at once, in a new slot if necessary. */
  async abandonSwitchToPoll(): Promise<void> {
    this.queuedToPoll = NOTHING_QUEUED;
    // Another process may be at its own switch, with another epoch.
    if (this.seizedEpoch !== undefined) await this.client.query(giveReadingBackSql(this.names), [this.seizedEpoch]);
  }

  async replaceLostSlot(change: ManualChange): Promise<RelayChange> {
    const lost = await readRelayForChange(this.client, this.names);
    const ahead = await this.queueBeforeBlocking();
    const isNotLost = (state: RelayState): boolean => state.slotState !== 'lost';
    // The new slot comes first: what is committed between it and the lock lies before the position, and is not read again.
    return this.withNewSlot(isNotLost, async (client, slot, beginsAt) => {
      const blockedAtMs = monotonicMs();
      const state = await readRelay(client, this.names);
      // A transaction that found no slot numbers its own rows, and must end before the reader numbers messages again.
      if (state.relay === 'wal-only') await this.blockMessageEmits(client);
      await this.blockRowEmits(client);
      const unread = addQueued(ahead, await queueUnread(client, this.names));
      if (state.relay !== 'wal-only') {
        await client.query(beginReadingSql(this.names), [slot, null]);
        await this.record(client, 'relay-slot-replaced', change, { lost: lost.slot ?? null, slot }, unread.queued);
        return { ...unread, pausedMs: monotonicMs() - blockedAtMs };
      }
      // What was sent since the new slot is in no log, and is read from the place where it begins.
      const events = await this.recordLostEvents(client, state, beginsAt);
      await client.query(beginReadingSql(this.names), [slot, beginsAt]);
      await this.record(client, 'relay-slot-replaced', change, { lost: lost.slot ?? null, slot }, unread.queued);
      return { ...unread, lost: events, pausedMs: monotonicMs() - blockedAtMs };
    });
  }

  /** Counts each committed event once for each of its destinations. */
  async tally(since: Date): Promise<readonly DestinationTally[]> {
    const { rows } = await this.client.query(tallyEventsSql(this.names), [since]);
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
      const turn = await this.turns.take(lockTimeoutMs, work);
      return turn.isOurs ? turn.result : { kind: 'switch-in-progress' };
    } catch (error) {
      if (isLockTimeout(error)) return { kind: 'lock-timeout' };
      throw error;
    }
  }

  /**
   * As above, with a way to have the WAL written to the disk, because nothing else is sent, and nobody commits while nobody
   * can emit. It takes a connection beforehand: while emitters wait, they may have all the others.
   */
  private withSwitchLockAndFlush(
    lockTimeoutMs: number,
    work: (client: SqlClient, flush: Flush) => Promise<RelayChange>,
  ): Promise<RelayChange> {
    return withConnection(this.dataSource, (runner) =>
      this.withSwitchLock(lockTimeoutMs, (client) => work(client, () => runner.query(FLUSH_WAL_SQL))),
    );
  }

  /** Makes a slot, in place of one by that name that is of no use, and does `work` with it; if that fails, the slot goes. */
  private async withNewSlot(
    isUnnecessary: (state: RelayState) => boolean,
    work: (
      client: SqlClient,
      slot: string,
      beginsAt: string,
    ) => Promise<QueuedBySwitch & { readonly lost?: LostEvents; readonly pausedMs: number }>,
  ): Promise<RelayChange> {
    const slot = await this.slots.name();
    let isCreated = false;
    let isKept = false;
    try {
      const result = await this.withSwitchLock(LOCK_TIMEOUT_MS, async (client): Promise<RelayChange> => {
        const state = await readRelay(client, this.names);
        if (isUnnecessary(state)) return { kind: 'unchanged' };
        // One that is lost may have another name, and takes the place of the new one.
        if (state.slot !== undefined) await this.slots.drop(state.slot);
        await this.slots.requirePossible();
        await this.slots.requirePublication(slot);
        await this.slots.drop(slot);
        const beginsAt = await this.slots.create(client, slot, LOCK_TIMEOUT_MS);
        isCreated = true;
        return { kind: 'changed', ...(await work(client, slot, beginsAt)) };
      });
      isKept = result.kind === 'changed';
      return result;
    } finally {
      if (isCreated && !isKept) await this.slots.drop(slot);
    }
  }

  /** Gives the slot up, and queues from the log what nobody will read from it any more. */
  private async dropSlotAndQueueUnread(): Promise<QueuedBySwitch> {
    const seize = async (): Promise<void> => {
      const { rows } = await this.client.query(seizeReadingSql(this.names), [SEIZED_MS]);
      this.seizedEpoch = String(rows[0]?.epoch);
    };
    const turn = await this.turns.take(LOCK_TIMEOUT_MS, async (client) => {
      const { relay, slot } = await readRelay(client, this.names);
      // In another mode by now, events may stand in the WAL alone.
      if (relay !== 'wal' || slot === undefined) return false;
      await seize();
      await this.slots.drop(slot);
      return true;
    });
    return turn.isOurs && turn.result ? this.queueBeforeBlocking(seize) : NOTHING_QUEUED;
  }

  /**
   * Queues what a lost slot has left while others go on emitting, so that they are held up for the last few events only.
   *
   * @param onRound asked after each round.
   */
  private async queueBeforeBlocking(onRound?: () => Promise<unknown>): Promise<QueuedBySwitch> {
    let sum = NOTHING_QUEUED;
    for (let round = 1; round <= MAX_ROUNDS_BEFORE_BLOCKING; round += 1) {
      const turn = await this.turns.take(LOCK_TIMEOUT_MS, async (client) => {
        const { slotState, isRestored } = await readRelay(client, this.names);
        // No snapshot of this server tells which events of another one were committed.
        return slotState === 'lost' && !isRestored ? queueUnreadSoFar(client, this.names) : NOTHING_QUEUED;
      });
      if (!turn.isOurs) break;
      sum = addQueued(sum, turn.result);
      await onRound?.();
      if (turn.result.queued < FEW_EVENTS) break;
    }
    return sum;
  }

  /** Unless somebody has begun to read again meanwhile, from one of the same name. */
  private async dropUnusedSlot(slot: string): Promise<void> {
    await this.turns.take(LOCK_TIMEOUT_MS, async (client) => {
      const state = await readRelay(client, this.names);
      if (state.slot === undefined) await this.slots.drop(slot);
    });
  }

  /** @returns since when nobody can emit, as monotonic time. */
  private async blockRowEmits(client: SqlClient): Promise<number> {
    await client.query(blockRowEmitsSql(this.names), []);
    return monotonicMs();
  }

  /** As above, for those who write no rows; the reader can write the log meanwhile. */
  private async blockMessageEmits(client: SqlClient): Promise<number> {
    await client.query(BLOCK_MESSAGE_EMITS_SQL, [sendersOf(this.names)]);
    return monotonicMs();
  }

  private blockEmits(client: SqlClient, { relay }: RelayState): Promise<number> {
    return relay === 'wal-only' ? this.blockMessageEmits(client) : this.blockRowEmits(client);
  }

  /** Writes down from where to where (`to`, or here) events stood in the WAL alone that is gone. */
  private async recordLostEvents(client: SqlClient, state: RelayState, to?: string): Promise<LostEvents> {
    const { rows } = await client.query(READ_WAL_END_SQL, []);
    const lost = {
      fromPosition: state.position,
      toPosition: parseLsn(to ?? String(rows[0]?.lsn)),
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
    const values = RECORD_RELAY_CHANGE.values({ by, action, reason, details: JSON.stringify(details), affected });
    await client.query(recordRelayChangeSql(this.names), values);
  }
}

function isWalActive(state: RelayState): boolean {
  return state.relay !== 'poll' && state.slot !== undefined && state.slotState !== 'lost';
}
