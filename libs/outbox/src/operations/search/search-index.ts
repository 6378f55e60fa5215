import type { MaintenanceLock } from '../../core/database/maintenance-lock.js';
import type { SqlClient } from '../../core/database/sql.js';
import { isLockTimeout } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { waitFor } from '../../core/support/timing.js';
import { unlessDropped } from '../partitions/log-layout.js';
import { HAS_INDEXES_SQL, LACKING_INDEX_SQL } from './search-events.sql.js';
import { buildIndexSql, createParentIndexSql, dropIndexSql, type IndexPart, partsFor } from './search-index.sql.js';

const LOCK_TIMEOUT_MS = 50;
const LOCK_ATTEMPTS = 120;
const LOCK_PAUSE_MS = 500;

/** The optional indexes of the event log: by aggregate id, correlation id and causation id, or that of one destination. */
export class SearchIndex {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** Shared with partition maintenance. */
    private readonly lock: MaintenanceLock,
    /** Builds the index of a destination. That happens unattended, so it must not take a connection of the pool. */
    private readonly separate: SqlClient,
  ) {}

  async exists(destination?: string): Promise<boolean> {
    const patterns = partsFor(destination).map(({ pattern }) => pattern);
    const { rows } = await this.client.query(HAS_INDEXES_SQL, [this.names.event, patterns]);
    return rows[0]?.is_present === true;
  }

  async create(destination?: string): Promise<void> {
    const builder = destination === undefined ? this.client : this.separate;
    for (const part of partsFor(destination)) await this.createPart(part, builder);
  }

  /** Reads the catalog before each step, because partitions come and go during a long build. */
  private async createPart(part: IndexPart, builder: SqlClient): Promise<void> {
    for (let attempts = 0; attempts < LOCK_ATTEMPTS;) {
      const step = await unlessDropped(this.client, this.names, () => this.takeStep(part, builder));
      if (step === 'none left') return;
      if (step === 'attach') attempts += 1;
    }
    throw new ConfigurationError(
      `Could not lock ${this.names.event} after ${LOCK_ATTEMPTS} attempts, because of a long transaction or a vacuum. Try again; finished partitions keep their index.`,
    );
  }

  /** @returns the kind of step that was due. */
  private async takeStep(part: IndexPart, builder: SqlClient): Promise<'build' | 'attach' | 'none left'> {
    const [table] = (await this.client.query(LACKING_INDEX_SQL, [this.names.event, part.pattern])).rows;
    if (table === undefined) return 'none left';
    if (table.is_building) {
      throw new ConfigurationError(
        `Another session is building an index on ${table.name}. Try again when it has finished.`,
      );
    }
    if (table.is_parent) {
      if (!(await this.attach(part))) await waitFor(LOCK_PAUSE_MS, new AbortController().signal);
      return 'attach';
    }
    if (table.invalid) await builder.query(dropIndexSql(String(table.invalid)), []);
    else await this.build(String(table.name), part, builder);
    return 'build';
  }

  private async build(table: string, { definition, pattern }: IndexPart, builder: SqlClient): Promise<void> {
    await builder.query(buildIndexSql(table, definition), []);
    const { rows: lacking } = await this.client.query(LACKING_INDEX_SQL, [table, pattern]);
    if (!lacking.some(({ name }) => name === table)) return;
    // Continuing would build the same index forever.
    throw new ConfigurationError(
      `The new index on ${table} was not recognized. Check that quote_all_identifiers is off.`,
    );
  }

  /** Creates the parent's index, which adopts the partitions' indexes without a scan. New partitions inherit it. */
  private async attach({ definition, pattern }: IndexPart): Promise<boolean> {
    try {
      const { isOurs } = await this.lock.take(LOCK_TIMEOUT_MS, async (client) => {
        const [table] = (await client.query(LACKING_INDEX_SQL, [this.names.event, pattern])).rows;
        if (table?.is_parent) await client.query(createParentIndexSql(this.names, definition), []);
      });
      return isOurs;
    } catch (error) {
      if (isLockTimeout(error)) return false;
      throw error;
    }
  }
}
