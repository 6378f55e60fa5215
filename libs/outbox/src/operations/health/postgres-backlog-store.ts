import type { SqlClient } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { readAccess, scheduledDestinations } from '../../core/scheduled/scheduled-tables.js';
import type { Backlog, BacklogStore, DestinationBacklog } from './backlog-store.js';
import { readBacklogSql } from './read-backlog.sql.js';
import { readOverdueSql } from './read-overdue.sql.js';
import { readVitalSignsSql } from './read-vital-signs.sql.js';
import type { VitalSigns, VitalSignsStore } from './vital-signs-store.js';

interface BacklogRow {
  /** Null in the only row of an empty queue. */
  readonly destination: string | null;
  readonly reads_wal: boolean;
  readonly pending: number;
  readonly retrying: number;
  readonly processing: number;
  readonly expired_leases: number;
  readonly dead: number;
  readonly oldest_ms: number | null;
  readonly attempts: string;
}

interface VitalSignsRow {
  readonly destination: string;
  readonly failures: number;
  readonly last_error: string | null;
  readonly failing_ms: number | null;
  readonly failure_ms: number | null;
  readonly is_in_flight: boolean;
  readonly most_attempts: number;
  readonly is_down: boolean;
  readonly is_unconfigured: boolean;
  readonly endpoint_count: number;
  readonly endpoint_names: string;
  readonly event_error: string | null;
  readonly failed_attempts: number;
  readonly expired_leases: number;
  readonly is_paused: boolean;
  readonly progress_ms: number | null;
  readonly oldest_ms: number | null;
  readonly due_ms: number | null;
  readonly untried_due_ms: number | null;
  readonly reads_wal: boolean;
  readonly dead: number;
}

export class PostgresBacklogStore implements BacklogStore, VitalSignsStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  async read(): Promise<Backlog> {
    // The columns are those of the statement; a test prepares it against the migrated schema.
    const rows = (await this.client.query(readBacklogSql(this.names), [])).rows as unknown as readonly BacklogRow[];
    const destinations = rows.flatMap(({ destination, ...row }) =>
      destination === null ? [] : [toBacklog(destination, row)],
    );
    return { destinations, isReadFromWal: rows[0]?.reads_wal === true };
  }

  async readVitalSigns(destinations: readonly string[]): Promise<readonly VitalSigns[]> {
    const overdue = await this.readOverdue();
    const { rows } = await this.client.query(readVitalSignsSql(this.names), [[...destinations, ...overdue.keys()]]);
    // As above.
    const signs = rows as unknown as readonly VitalSignsRow[];
    const scheduled = signs.some((row) => row.is_unconfigured)
      ? await scheduledDestinations(this.client, this.names)
      : [];
    return signs.map((row) => ({
      destination: row.destination,
      failures: row.failures,
      error: row.last_error ?? undefined,
      failingMs: row.failing_ms ?? undefined,
      failureMs: row.failure_ms ?? undefined,
      isInFlight: row.is_in_flight,
      mostAttempts: row.most_attempts,
      isDown: row.is_down,
      failingEndpoints: { count: row.endpoint_count, names: JSON.parse(row.endpoint_names) },
      eventError: row.event_error ?? undefined,
      failedAttempts: row.failed_attempts,
      expiredLeases: row.expired_leases,
      isPaused: row.is_paused,
      hasScheduledOrphans: row.is_unconfigured && scheduled.includes(row.destination),
      progressMs: row.progress_ms ?? undefined,
      oldestMs: row.oldest_ms ?? undefined,
      dueMs: longerOf(row.due_ms ?? undefined, overdue.get(row.destination)),
      untriedDueMs: row.untried_due_ms ?? undefined,
      isReadFromWal: row.reads_wal,
      dead: row.dead,
    }));
  }

  /** By destination, in ms. A role that does not use scheduled events may have no access to their table. */
  private async readOverdue(): Promise<ReadonlyMap<string, number>> {
    const { isGranted, isUsed } = await readAccess(this.client, this.names);
    if (!isGranted || !isUsed) return new Map();
    const { rows } = await this.client.query(readOverdueSql(this.names), []);
    return new Map(rows.map((row) => [String(row.destination), Number(row.due_ms)]));
  }
}

function longerOf(oneMs: number | undefined, otherMs: number | undefined): number | undefined {
  return oneMs === undefined ? otherMs : Math.max(oneMs, otherMs ?? 0);
}

function toBacklog(destination: string, row: Omit<BacklogRow, 'destination'>): DestinationBacklog {
  const attempts = Object.entries(JSON.parse(row.attempts) as Record<string, number>);
  return {
    destination,
    pending: row.pending,
    processing: row.processing,
    expiredLeases: row.expired_leases,
    dead: row.dead,
    oldestUndeliveredMs: row.oldest_ms ?? undefined,
    ...(row.retrying > 0 && { retrying: row.retrying }),
    attempts: new Map(attempts.map(([tries, total]) => [Number(tries), total])),
  };
}
