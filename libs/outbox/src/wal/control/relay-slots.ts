import type { SqlClient } from '../../core/database/sql.js';
import { isCanceled } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { RelayNotChangedError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import { monotonicMs, pause } from '../../core/support/timing.js';
import type { RelayState } from '../relay-state.js';
import { createPublicationSql, createSlotSql, dropPublicationSql } from './relay-ddl.sql.js';
import * as sql from './replication-slot.sql.js';
import { dropSlotAdvice } from './slot-identity.sql.js';

/** Creating a slot waits at most this long for open write transactions. */
const SLOT_TIMEOUT_MS = 60_000;
const SENDER_ENDS_WITHIN_MS = 5000;
const CHECK_EVERY_MS = 20;

/** Creates and drops the replication slot, and the publication of the same name. */
export class RelaySlots {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  /** @throws RelayNotChangedError when the server or the role does not allow the WAL to be read. */
  async requirePossible(active: RelayState['relay']): Promise<void> {
    const { rows } = await this.client.query(sql.READ_REPLICATION_SETTINGS_SQL, []);
    const [row] = rows;
    const problems = replicationObstacles({
      walLevel: String(row?.wal_level),
      canDecode: row?.can_decode === true,
      mayReplicate: row?.may_replicate === true,
      slots: Number(row?.slots),
      maxSlots: Number(row?.max_slots),
    });
    if (problems.length === 0) return;
    const outcome =
      active === 'poll'
        ? 'Polling continues; nothing was changed'
        : 'New events wait until this is fixed, or the relay is switched to polling';
    throw new RelayNotChangedError(
      `the events cannot be read from the WAL of this server: ${problems.join('; ')}. ${outcome}.`,
    );
  }

  /** The name of this outbox's slot, whether it exists or not. */
  async name(): Promise<string> {
    const { rows } = await this.client.query(sql.NAME_SLOT_SQL, [this.names.event]);
    return String(rows[0]?.name);
  }

  /** @throws RelayNotChangedError if the publication is missing or incomplete, and the role may not create it. */
  async requirePublication(name: string): Promise<void> {
    const { rows } = await this.client.query(sql.findPublicationSql(this.names), [name]);
    if (rows[0]?.is_whole === true) return;
    try {
      // If the publication exists, it is incomplete and would skip events, so replace it.
      await this.client.query(dropPublicationSql(name), []);
      await this.client.query(createPublicationSql(this.names, name), []);
    } catch (error) {
      throw new RelayNotChangedError(
        `the publication ${name} could not be created (${describeError(error)}). The role must own ${this.names.event} and have CREATE on the database. Alternatively, run as the owner: ${dropPublicationSql(name)}; ${createPublicationSql(this.names, name)}.`,
        error,
      );
    }
  }

  /**
   * Creates the slot in the transaction of `client`, and then sets that transaction's `lock_timeout`. Every transaction
   * that commits later is streamed in full.
   *
   * @throws RelayNotChangedError if an open write transaction does not end in time.
   */
  async create(client: SqlClient, slot: string, lockTimeoutMs: number): Promise<void> {
    const { rows: settings } = await client.query(sql.READ_REPLICATION_SETTINGS_SQL, []);
    const copiesSlots = settings[0]?.copies_slots === true;
    // Turn `lock_timeout` off, because it would also limit the wait for open transactions.
    await client.query(sql.BOUND_WAITS_SQL, [`${SLOT_TIMEOUT_MS}ms`, '0']);
    try {
      await client.query(createSlotSql({ copiesSlots }), [slot]);
      await client.query(sql.BOUND_WAITS_SQL, [`${SLOT_TIMEOUT_MS}ms`, `${lockTimeoutMs}ms`]);
    } catch (error) {
      if (!isCanceled(error)) throw error;
      throw new RelayNotChangedError(
        `the replication slot ${slot} was not created within ${SLOT_TIMEOUT_MS / 1000} s, because PostgreSQL waits for all open write transactions in every database of the server. Find the oldest one (pg_stat_activity, pg_prepared_xacts), which may belong to another application, and try again when it has ended. Nothing was changed.`,
        error,
      );
    }
  }

  /**
   * Drops the slot if it belongs to this database. First terminates any connection that still streams it, because that
   * reader has been fenced off.
   */
  async drop(slot: string): Promise<void> {
    const giveUpAt = monotonicMs() + SENDER_ENDS_WITHIN_MS;
    for (;;) {
      const { rows } = await this.client.query(sql.FIND_SENDER_SQL, [slot]);
      if (rows.length === 0) return;
      const pid = rows[0]?.active_pid;
      if (pid != null) await this.endSender(Number(pid));
      await this.client.query(sql.DROP_SLOT_SQL, [slot]);
      if (monotonicMs() > giveUpAt) {
        throw new RelayNotChangedError(
          `the replication slot ${slot} is in use by another program and retains WAL. Stop that program, then run: ${dropSlotAdvice(slot)}.`,
        );
      }
      if (pid != null) await pause(CHECK_EVERY_MS);
    }
  }

  /** Ends the connection of a reader that does not hold the lease any more. */
  async endSender(pid: number): Promise<void> {
    await this.client.query(sql.END_SENDER_SQL, [pid]);
  }
}

export interface ReplicationSettings {
  readonly walLevel: string;
  readonly canDecode: boolean;
  readonly mayReplicate: boolean;
  readonly slots: number;
  readonly maxSlots: number;
}

/** The reasons why the WAL cannot be read, each with its fix. Empty if the WAL can be read. */
export function replicationObstacles({
  walLevel,
  canDecode,
  mayReplicate,
  slots,
  maxSlots,
}: ReplicationSettings): string[] {
  return [
    ...(canDecode
      ? []
      : [
          `wal_level is "${walLevel}": set it to "logical" in postgresql.conf (or in the settings of the managed server), and restart the server`,
        ]),
    ...(mayReplicate
      ? []
      : [
          "the role lacks the replication privilege: run `alter role … replication` (on a managed server, grant the provider's role, such as rds_replication)",
        ]),
    ...(slots < maxSlots
      ? []
      : [
          `all ${maxSlots} replication slots are taken: raise max_replication_slots, or drop an unused slot of this database (another database or a standby may still need an inactive slot)`,
        ]),
  ];
}
