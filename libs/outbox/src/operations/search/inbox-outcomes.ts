import type { SqlClient, SqlRow } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import type { ConsumerOutcome } from './event-views.js';
import * as queries from './inbox-outcomes.sql.js';

/** Limits the inboxes that a search reads. A database with a schema for each tenant can have thousands. */
export const MOST_INBOXES = 20;

/**
 * Reads what the inboxes in the outbox's database did with its events. The inboxes are found in the catalog, because
 * they may belong to another service with unknown table names.
 */
export class InboxOutcomes {
  private constructor(
    private readonly client: SqlClient,
    private readonly readable: readonly queries.InboxTables[],
    /** The inboxes that this role has no grant on. */
    readonly denied: readonly string[],
    /** True if the database has more than `MOST_INBOXES`. */
    readonly hasMore: boolean,
  ) {}

  static async find(client: SqlClient, names: OutboxNames): Promise<InboxOutcomes> {
    const { rows } = await client.query(queries.FIND_INBOXES_SQL, [names.event, MOST_INBOXES + 1]);
    const inboxes = rows.slice(0, MOST_INBOXES).map((row) => ({
      processed: String(row.processed),
      failed: String(row.failed),
      lacksHolds: row.lacks_holds === true,
      isGranted: row.is_granted,
    }));
    const readable = inboxes.filter(({ isGranted }) => isGranted);
    const denied = inboxes.filter(({ isGranted }) => !isGranted).map(({ processed }) => processed);
    return new InboxOutcomes(client, readable, denied, rows.length > MOST_INBOXES);
  }

  /** By event id. An event that no consumer has a record of is absent. */
  async of(eventIds: readonly string[]): Promise<ReadonlyMap<string, readonly ConsumerOutcome[]>> {
    const outcomes = new Map<string, ConsumerOutcome[]>();
    if (eventIds.length === 0) return outcomes;
    for (const row of await this.queryEach(queries.readInboxOutcomesSql, [eventIds])) {
      const id = String(row.event_id);
      const outcome = JSON.parse(String(row.outcome));
      outcomes.set(id, [...(outcomes.get(id) ?? []), { ...outcome, at: new Date(outcome.at) }]);
    }
    return outcomes;
  }

  async parkedEventIds(): Promise<string[]> {
    return (await this.queryEach(queries.listParkedEventIdsSql, [])).map((row) => String(row.message_id));
  }

  /** Stops at `limit`. Undefined if no inbox can be read. */
  async countParked(limit: number): Promise<number | undefined> {
    if (this.readable.length === 0) return undefined;
    const rows = await this.queryEach(queries.countParkedSql, [limit]);
    const total = rows.reduce((sum, row) => sum + Number(row.total), 0);
    return Math.min(total, limit);
  }

  private async queryEach(sql: (tables: queries.InboxTables) => string, values: readonly unknown[]): Promise<SqlRow[]> {
    let rows: SqlRow[] = [];
    for (const tables of this.readable) rows = rows.concat((await this.client.query(sql(tables), values)).rows);
    return rows;
  }
}
