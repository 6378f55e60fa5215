import type { SqlClient } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { type ManualChange, operationValues } from '../../core/manual-changes/manual-change.js';
import type { DestinationState, DestinationStore } from './destination-store.js';
import {
  listDestinationsSql,
  listFailingEndpointsSql,
  pauseDestinationSql,
  resumeDestinationSql,
} from './destinations.sql.js';
import type { FailingEndpoint } from './failing-endpoint.js';

interface DestinationRow {
  readonly destination: string;
  readonly failures: number;
  readonly failing_since: Date | null;
  readonly last_error: string | null;
  readonly resume_at: Date | null;
  readonly delivered: number;
  readonly progressed_at: Date | null;
  readonly paused_at: Date | null;
  readonly paused_by: string | null;
  readonly pause_reason: string | null;
}

interface ReceiverRow
  extends Pick<DestinationRow, 'destination' | 'failures' | 'failing_since' | 'last_error' | 'resume_at'> {
  readonly kind: FailingEndpoint['kind'];
  readonly name: string;
  readonly failed_count: number;
  readonly has_pending: boolean;
}

export class PostgresDestinationStore implements DestinationStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  async list(): Promise<readonly DestinationState[]> {
    const { rows } = await this.client.query(listDestinationsSql(this.names), []);
    // The columns are those of the statement; a test prepares it against the migrated schema.
    return (rows as unknown as readonly DestinationRow[]).map(toState);
  }

  async failingEndpoints(destination: string | undefined, limit: number): Promise<readonly FailingEndpoint[]> {
    const { rows } = await this.client.query(listFailingEndpointsSql(this.names), [destination, limit]);
    // As above.
    return (rows as unknown as readonly ReceiverRow[]).map(toFailingEndpoint);
  }

  pause(destination: string, change: ManualChange): Promise<boolean> {
    return this.change(pauseDestinationSql(this.names), destination, change);
  }

  resume(destination: string, change: ManualChange): Promise<boolean> {
    return this.change(resumeDestinationSql(this.names), destination, change);
  }

  private async change(text: string, destination: string, change: ManualChange): Promise<boolean> {
    const values = [destination, ...operationValues(change, { destination })];
    return (await this.client.query(text, values)).rows.length > 0;
  }
}

function toState(row: DestinationRow): DestinationState {
  return {
    destination: row.destination,
    failures: row.failures,
    error: row.last_error ?? undefined,
    failingSince: row.failing_since ?? undefined,
    resumeAt: row.resume_at ?? undefined,
    delivered: row.delivered,
    progressedAt: row.progressed_at ?? undefined,
    pause:
      row.paused_at === null
        ? undefined
        : { at: row.paused_at, by: row.paused_by ?? '', reason: row.pause_reason ?? '' },
  };
}

function toFailingEndpoint(row: ReceiverRow): FailingEndpoint {
  return {
    destination: row.destination,
    kind: row.kind,
    name: row.name,
    failingSince: row.failing_since ?? undefined,
    failedCount: row.failed_count,
    isBreakerOpen: row.failures > 0,
    resumeAt: row.resume_at ?? undefined,
    error: row.last_error ?? undefined,
    hasPending: row.has_pending,
  };
}
