import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { monotonicMs } from '../../core/support/timing.js';
import { enclosingEntries } from '../../core/transaction/ambient-context.js';
import { queryRows } from '../query-rows.js';
import { readBacklogSql } from './health.sql.js';

/** The queue of one destination at one moment. */
export interface DestinationBacklog {
  readonly destination: string;
  /** Waiting for a first attempt or a retry. */
  readonly pending: number;
  /** Of `pending`: those that a search lists as `retrying`. Absent if there are none. */
  readonly retrying?: number;
  /** Under a valid lease. */
  readonly processing: number;
  /** Leases that expired without an outcome, because a dispatcher crashed or `leaseMs` is too short. */
  readonly expiredLeases: number;
  readonly dead: number;
  /** Age in ms of the oldest event that is neither delivered nor dead; undefined if there is none. */
  readonly oldestUndeliveredMs: number | undefined;
  /** Undelivered events by number of attempts. */
  readonly attempts: ReadonlyMap<number, number>;
}

export interface Backlog {
  /** The destinations with pending deliveries or dead letters. */
  readonly destinations: readonly DestinationBacklog[];
  /** Whether the WAL relay fills the queue. */
  readonly isReadFromWal: boolean;
}

interface CachedRead {
  isFinished?: boolean;
  readonly startedAt: number;
  readonly result: Promise<readonly DestinationBacklog[]>;
}

/**
 * Reports queue depth by state, the age of the oldest event, expired leases, attempts and dead letters. See
 * docs/operations/monitoring.md.
 */
export class BacklogService {
  private last: CachedRead | undefined;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  /**
   * Returns a consistent snapshot with one entry for each destination that has undelivered events or dead letters. It
   * scans the queue, so its cost grows with the backlog.
   *
   * @param options.maxAgeMs maximum age of a cached result, which lets callers share one scan; default 0.
   */
  read(options: { readonly maxAgeMs?: number } = {}): Promise<readonly DestinationBacklog[]> {
    const { maxAgeMs = 0 } = options;
    const { last } = this;
    // An unfinished read may be waiting for the connection that the caller's transaction holds.
    const mayShare = last !== undefined && (last.isFinished || enclosingEntries().length === 0);
    if (mayShare && monotonicMs() - last.startedAt < maxAgeMs) return last.result;
    return this.readNow();
  }

  private readNow(): Promise<readonly DestinationBacklog[]> {
    const reading: CachedRead = {
      startedAt: monotonicMs(),
      result: readBacklog(this.client, this.names).then(({ destinations }) => {
        reading.isFinished = true;
        return destinations;
      }),
    };
    this.last = reading;
    reading.result.catch(() => {
      // The caller receives the rejection. A failed read is not cached.
      if (this.last === reading) this.last = undefined;
    });
    return reading.result;
  }
}

interface BacklogRow extends Omit<DestinationBacklog, 'attempts'>, Pick<Backlog, 'isReadFromWal'> {
  readonly retrying: number;
  /** A JSON object. */
  readonly attempts: string;
}

/** Uses one statement, so that the counts are consistent. */
export async function readBacklog(client: SqlClient, names: OutboxNames): Promise<Backlog> {
  const rows = await queryRows<BacklogRow>(client, readBacklogSql(names));
  // An empty queue yields one row without a destination.
  const destinations = rows.filter((row) => row.destination !== undefined).map(toBacklog);
  return { destinations, isReadFromWal: rows[0]?.isReadFromWal === true };
}

function toBacklog({ isReadFromWal: _isReadFromWal, retrying, attempts, ...counts }: BacklogRow): DestinationBacklog {
  const totals = Object.entries<number>(JSON.parse(attempts));
  return {
    ...counts,
    ...(retrying > 0 && { retrying }),
    attempts: new Map(totals.map(([tries, total]) => [Number(tries), total])),
  };
}
