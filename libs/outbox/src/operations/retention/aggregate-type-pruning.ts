import type { DataSource } from 'typeorm';
import { inLibraryTransaction } from '../../core/database/library-transaction.js';
import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { READ_CLOCK_SQL } from '../backfill/backfill.sql.js';
import { shareErasureLock } from '../erasure/postgres-event-erasure.js';
import { queryRows } from '../query-rows.js';
import { POLICY_ADVICE } from '../recovery/table-recovery.js';
import {
  FIND_HIDING_SQL,
  PRUNE_PLACES,
  prunePlacesSql,
  READ_PAGE,
  readPageSql,
  SETTINGS_SQL,
  shareLogSql,
} from './aggregate-type-pruning.sql.js';

/** Bounds the memory. If more events of the listed types have reached their age, the log is read again for each such number. */
export const PLACES_PER_SCAN = 100_000;

/** Long enough for a batch of a replay or a backfill. Waiting for those delays no emit or delivery. */
const REPLAY_WAIT = '5s';
const HIGHEST_ID = 'ffffffff-ffff-ffff-ffff-ffffffffffff';

export interface AggregateTypeRequest {
  /** In ms, by aggregate type. */
  readonly shorterPeriods: ReadonlyMap<string, number>;
  readonly batchSize: number;
  readonly lockTimeoutMs: number;
}

export interface RemovedEvents {
  readonly events: number;
  readonly deliveries: number;
}

/** The parameters that every statement of a run has. */
interface Expiry {
  readonly periods: string;
  readonly startedAt: string;
}

interface Page {
  readonly lastId?: string;
  readonly places: readonly string[];
}

interface PrunedBatch extends RemovedEvents {
  readonly heldChain: string;
}

/**
 * Deletes the expired events of aggregate types that have their own retention period. The ordered events of an aggregate go
 * in the order of their emits, so it never leaves one without the later ones, even if a run is interrupted.
 *
 * No index has the aggregate type, so a run first reads the whole log in pages, and then deletes in batches. The scan must
 * not see an event and miss its predecessor. Ages therefore count from the start of the run, which excludes the successors of
 * whatever commits meanwhile. And it reads the newest ids first, for a transaction that commits both.
 *
 * Runs of several processes may overlap, because each skips the rows that another has locked.
 */
export class AggregateTypePruning {
  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
  ) {}

  /**
   * @param signal stops after the current statement.
   * @throws ConfigurationError if row-level security may hide events or their deliveries; the database's error.
   */
  async removeExpired(request: AggregateTypeRequest, signal?: AbortSignal): Promise<RemovedEvents> {
    const removed = { events: 0, deliveries: 0 };
    if (request.shorterPeriods.size === 0) return removed;
    const startedAt = await this.start();
    const expiry = {
      periods: JSON.stringify(Object.fromEntries(request.shorterPeriods)),
      startedAt,
    };
    let heldChain = '';
    for (let afterPlace: string | undefined = ''; afterPlace !== undefined;) {
      const places: string[] = await this.scan(expiry, afterPlace, request.lockTimeoutMs, signal);
      for (let from = 0; from < places.length && !signal?.aborted; from += request.batchSize) {
        const values = PRUNE_PLACES.values({
          ...expiry,
          places: places.slice(from, from + request.batchSize),
          heldChain,
        });
        const batch = await this.deleteBatch(values, request.lockTimeoutMs);
        removed.events += batch.events;
        removed.deliveries += batch.deliveries;
        heldChain = batch.heldChain;
      }
      afterPlace = places[PLACES_PER_SCAN - 1];
    }
    return removed;
  }

  /** @returns the database's time. */
  private start(): Promise<string> {
    return inLibraryTransaction(this.dataSource, async (client) => {
      const { event, delivery, archive, operation, relay } = this.names;
      const { rows } = await client.query(FIND_HIDING_SQL, [[event, delivery, archive, operation, relay]]);
      if (rows.length > 0) {
        throw new ConfigurationError(
          `row-level security may hide rows of ${rows.map(({ name }) => name).join(', ')} from this role, so no event of "retention.aggregateTypes" was deleted. Run retention as the owner of the tables, or ${POLICY_ADVICE}`,
        );
      }
      return String((await client.query(READ_CLOCK_SQL, [])).rows[0]?.now);
    });
  }

  /** The lowest places after the given one, in ascending order. None if the run is aborted. */
  private async scan(
    expiry: Expiry,
    afterPlace: string,
    lockTimeoutMs: number,
    signal: AbortSignal | undefined,
  ): Promise<string[]> {
    let places: string[] = [];
    for (let beforeId: string | undefined = HIGHEST_ID; beforeId !== undefined;) {
      if (signal?.aborted) return [];
      const values = READ_PAGE.values({ ...expiry, beforeId, afterPlace });
      const page: Page = await inLibraryTransaction(this.dataSource, (client) =>
        this.queryLog<Page>(client, readPageSql(this.names), values, lockTimeoutMs),
      );
      places.push(...page.places);
      if (places.length >= 2 * PLACES_PER_SCAN) places = lowestOf(places);
      beforeId = page.lastId;
    }
    return lowestOf(places);
  }

  /** Like an erasure, it waits for the current batch of a replay or a backfill, whichever release runs that. */
  private deleteBatch(values: readonly unknown[], lockTimeoutMs: number): Promise<PrunedBatch> {
    return inLibraryTransaction(this.dataSource, async (client) => {
      await client.query(SETTINGS_SQL, [REPLAY_WAIT]);
      await shareErasureLock(client, this.names);
      return this.queryLog<PrunedBatch>(client, prunePlacesSql(this.names), values, lockTimeoutMs);
    });
  }

  private async queryLog<Row>(
    client: SqlClient,
    sql: string,
    values: readonly unknown[],
    lockTimeoutMs: number,
  ): Promise<Row> {
    await client.query(SETTINGS_SQL, [`${lockTimeoutMs}ms`]);
    // A statement that itself waited for partition maintenance would miss the events that were moved to a new partition.
    await client.query(shareLogSql(this.names), []);
    const [row] = await queryRows<Row>(client, sql, values);
    return row as Row; // both statements always return one row
  }
}

function lowestOf(places: string[]): string[] {
  return places.sort().slice(0, PLACES_PER_SCAN);
}
