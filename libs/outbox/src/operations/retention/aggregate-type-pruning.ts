import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { READ_CLOCK_SQL } from '../backfill/backfill.sql.js';
import { lowestIdAt } from '../partitions/log-layout.js';
import { queryRows } from '../query-rows.js';
import { PLAN_SQL, PRUNE_PLACES, prunePlacesSql, READ_PAGE, readPageSql } from './aggregate-type-pruning.sql.js';

/** Bounds the memory. If the log has more events of the listed types, it is read again for each such number. */
export const PLACES_PER_SCAN = 100_000;

interface Parts {
  readonly names: OutboxNames;
  /** Reads without the retention lock, so that another process cannot make a long scan start again. */
  readonly reader: SqlClient;
  /** Runs the work in a transaction that has the retention lock. Returns undefined if the run must stop instead. */
  readonly underLock: <T>(work: (client: SqlClient) => Promise<T>) => Promise<T | undefined>;
  readonly signal: AbortSignal | undefined;
}

interface Removed {
  readonly events: number;
  readonly deliveries: number;
}

/** The parameters that every statement of a run has. */
interface Expiry {
  readonly periods: string;
  readonly startedAt: string;
}

/**
 * Deletes the expired events of aggregate types that have their own retention period. The ordered events of an aggregate go
 * in the order of their sequence, so the log never has one without the later ones, even if a run is interrupted.
 *
 * No index has the aggregate type, so a run first reads the whole log in pages, and then deletes in batches. Ages count from the
 * start of the run, because an event that is committed later could have a predecessor in a page that was already read.
 */
export class AggregateTypePruning {
  constructor(
    private readonly parts: Parts,
    /** In ms, by aggregate type. */
    private readonly periods: ReadonlyMap<string, number>,
    private readonly batchSize: number,
  ) {}

  async removeExpired(): Promise<Removed> {
    const { names, reader, underLock } = this.parts;
    const [clock] = (await reader.query(READ_CLOCK_SQL, [])).rows;
    const expiry = { periods: JSON.stringify(Object.fromEntries(this.periods)), startedAt: String(clock?.now) };
    const removed = { events: 0, deliveries: 0 };
    let heldChain = '';
    for await (const places of this.batches(expiry)) {
      const values = PRUNE_PLACES.values({ ...expiry, places, heldChain });
      const batch = await underLock(async (client) => {
        await client.query(PLAN_SQL, []);
        return (await queryRows<PrunedBatch>(client, prunePlacesSql(names), values))[0];
      });
      if (batch === undefined) break;
      removed.events += batch.events;
      removed.deliveries += batch.deliveries;
      heldChain = batch.heldChain;
    }
    return removed;
  }

  /** All places, in ascending order. */
  private async *batches(expiry: Expiry): AsyncGenerator<string[]> {
    let afterPlace: string | undefined = '';
    while (afterPlace !== undefined) {
      const places: string[] = await this.scan(expiry, afterPlace);
      afterPlace = places[PLACES_PER_SCAN - 1];
      while (places.length > 0) yield places.splice(0, this.batchSize);
    }
  }

  /** The lowest places after the given one. None if the run is aborted, because the rest of the log may have earlier ones. */
  private async scan(expiry: Expiry, afterPlace: string): Promise<string[]> {
    const { names, reader, signal } = this.parts;
    let places: string[] = [];
    let afterId: string | undefined = lowestIdAt(0);
    while (afterId !== undefined) {
      if (signal?.aborted) return [];
      const values = READ_PAGE.values({ ...expiry, afterId, afterPlace });
      const [page]: readonly Page[] = await queryRows<Page>(reader, readPageSql(names), values);
      places.push(...(page?.places ?? []));
      if (places.length >= 2 * PLACES_PER_SCAN) places = lowestOf(places);
      afterId = page?.lastId;
    }
    return lowestOf(places);
  }
}

interface PrunedBatch extends Removed {
  readonly heldChain: string;
}

interface Page {
  readonly lastId?: string;
  readonly places: readonly string[];
}

function lowestOf(places: string[]): string[] {
  return places.sort().slice(0, PLACES_PER_SCAN);
}
