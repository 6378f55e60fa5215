import type { DataSource } from 'typeorm';
import { inLibraryTransaction } from '../../core/database/library-transaction.js';
import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { READ_CLOCK_SQL } from '../backfill/backfill.sql.js';
import { LogScanClient } from '../backfill/log-scan-client.js';
import { shareErasureLock } from '../erasure/postgres-event-erasure.js';
import { queryRows } from '../query-rows.js';
import { PRUNE_PLACES, prunePlacesSql, READ_PAGE, readPageSql, SETTINGS_SQL } from './aggregate-type-pruning.sql.js';

/** Bounds the memory. If more events of the listed types have reached their age, the log is read again for each such number. */
export const PLACES_PER_SCAN = 100_000;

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
 * in the order of their sequence, so it never leaves one without the later ones, even if a run is interrupted.
 *
 * No index has the aggregate type, so a run first reads the whole log in pages, and then deletes in batches. The scan must
 * not see an event and miss its predecessor. Ages therefore count from the start of the run, which excludes the successors of
 * whatever commits meanwhile. And it reads the newest ids first, for a transaction that commits both.
 *
 * Runs of several processes may overlap, because each skips the rows that another has locked. None gives way, so no event has
 * to wait for a later run.
 */
export class AggregateTypePruning {
  private readonly reader: SqlClient;

  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
  ) {
    this.reader = new LogScanClient(dataSource);
  }

  /** @param signal stops after the current statement. */
  async removeExpired(request: AggregateTypeRequest, signal?: AbortSignal): Promise<RemovedEvents> {
    const removed = { events: 0, deliveries: 0 };
    if (request.shorterPeriods.size === 0) return removed;
    const [clock] = (await this.reader.query(READ_CLOCK_SQL, [])).rows;
    const expiry = {
      periods: JSON.stringify(Object.fromEntries(request.shorterPeriods)),
      startedAt: String(clock?.now),
    };
    let heldChain = '';
    for (let afterPlace: string | undefined = ''; afterPlace !== undefined; ) {
      const places: string[] = await this.scan(expiry, afterPlace, signal);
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

  /** The lowest places after the given one, in ascending order. None if the run is aborted. */
  private async scan(expiry: Expiry, afterPlace: string, signal: AbortSignal | undefined): Promise<string[]> {
    let places: string[] = [];
    for (let beforeId: string | undefined = HIGHEST_ID; beforeId !== undefined; ) {
      if (signal?.aborted) return [];
      const values = READ_PAGE.values({ ...expiry, beforeId, afterPlace });
      const [page]: readonly Page[] = await queryRows<Page>(this.reader, readPageSql(this.names), values);
      places.push(...(page?.places ?? []));
      if (places.length >= 2 * PLACES_PER_SCAN) places = lowestOf(places);
      beforeId = page?.lastId;
    }
    return lowestOf(places);
  }

  /** Like an erasure, it waits for the current batch of a replay or a backfill, whichever release runs that. */
  private deleteBatch(values: readonly unknown[], lockTimeoutMs: number): Promise<PrunedBatch> {
    return inLibraryTransaction(this.dataSource, async (client) => {
      await shareErasureLock(client, this.names);
      await client.query(SETTINGS_SQL, [`${lockTimeoutMs}ms`]);
      const [batch] = await queryRows<PrunedBatch>(client, prunePlacesSql(this.names), values);
      return batch as PrunedBatch; // the statement always returns this row
    });
  }
}

function lowestOf(places: string[]): string[] {
  return places.sort().slice(0, PLACES_PER_SCAN);
}
