import type { SqlClient } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { monotonicMs } from '../../core/support/runtime/clock.js';
import { pause } from '../../core/support/runtime/wait.js';
import { parseLsn } from '../lsn.js';
import { type RelayState, readRelay } from '../relay-state.js';
import { FLUSH_WAL_SQL, SET_MILESTONE_SQL } from './replication-slot.sql.js';

const CHECK_EVERY_MS = 20;
/** A reader that comes to the end so fast is near it. */
const NEAR_MS = 250;

/** Resolves when everything that is in the WAL can be sent. */
export type Flush = () => Promise<unknown>;

/** Prefix of the message in the WAL by which a change asks how far the reading has come. */
export function milestoneOf(names: OutboxNames): string {
  return `${names.event} milestone`;
}

/** Waits for the reader of the WAL, before and while nobody can emit. */
export class RelayCatchUp {
  constructor(private readonly names: OutboxNames) {}

  /**
   * Lets a reader that is behind read on while everybody can emit. What is unread in bytes does not tell: most of the WAL may be that
   * of others, which is passed over and noted now and then.
   *
   * @returns whether it comes to the end in time, so that the hold is short.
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

  /** Whether the reader has queued everything that is committed, while nobody can emit. */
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
