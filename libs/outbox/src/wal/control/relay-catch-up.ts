import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { monotonicMs, pause } from '../../core/support/timing.js';
import { parseLsn, type RelayState, readRelay } from '../relay-state.js';
import { FLUSH_WAL_SQL, SET_MILESTONE_SQL } from './replication-slot.sql.js';

const CHECK_EVERY_MS = 20;
/** A reader that catches up within this time counts as near the end of the WAL. */
const NEAR_MS = 250;

/** Flushes the WAL to disk, so that the server can stream all of it. */
export type Flush = () => Promise<unknown>;

/** The prefix of a milestone: a WAL message that makes the reader record its position at once. */
export function milestoneOf(names: OutboxNames): string {
  return `${names.event} milestone`;
}

/** Waits during a switch for the reader to catch up with the WAL. */
export class RelayCatchUp {
  constructor(private readonly names: OutboxNames) {}

  /**
   * Lets the reader catch up before emits are blocked, and returns whether it did in time. It measures time instead of
   * unread bytes, because most of the WAL may belong to other tables.
   */
  async waitUntilNearEnd(client: SqlClient, { slotState }: RelayState, withinMs: number): Promise<boolean> {
    if (slotState === 'lost') return false;
    const giveUpAt = monotonicMs() + withinMs;
    const flush: Flush = () => client.query(FLUSH_WAL_SQL, []);
    for (;;) {
      const beganAt = monotonicMs();
      if (!(await this.isCaughtUp(client, flush, giveUpAt - beganAt))) return false;
      const tookMs = monotonicMs() - beganAt;
      if (tookMs < NEAR_MS || monotonicMs() + tookMs > giveUpAt) return true;
    }
  }

  /** Whether the reader has queued every committed event. Call it while emits are blocked. */
  async isReadToTheEnd(
    client: SqlClient,
    flush: Flush,
    { reader, slotState }: RelayState,
    withinMs: number,
  ): Promise<boolean> {
    return reader !== undefined && slotState === 'active' && (await this.isCaughtUp(client, flush, withinMs));
  }

  private async isCaughtUp(client: SqlClient, flush: Flush, withinMs: number): Promise<boolean> {
    const { rows } = await client.query(SET_MILESTONE_SQL, [milestoneOf(this.names)]);
    await flush();
    const milestone = parseLsn(String(rows[0]?.lsn));
    const giveUpAt = monotonicMs() + withinMs;
    while (monotonicMs() < giveUpAt) {
      const { position, reader } = await readRelay(client, this.names);
      if (position !== undefined && position >= milestone) return true;
      if (reader === undefined) return false;
      await pause(CHECK_EVERY_MS);
    }
    return false;
  }
}
