import type { SqlClient } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { orderingKey } from '../../core/event/ordering-key.js';
import { type ManualChange, operationValues } from '../../core/manual-changes/manual-change.js';
import { beginReplaySql, previewReplaySql, queueReplayedSql, selectReplayedSql } from './replay.sql.js';
import type { ReplayedDelivery, ReplayFilter, ReplayPreview, ReplayStore } from './replay-store.js';

interface SelectedRow {
  readonly id: string;
  readonly destination: string;
  readonly aggregatetype: string;
  readonly aggregateid: string;
  readonly is_ordered: boolean;
}

export class PostgresReplayStore implements ReplayStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** Runs a statement while no erasure is open. */
    private readonly betweenErasures: SqlClient,
  ) {}

  async preview(filter: ReplayFilter): Promise<readonly ReplayPreview[]> {
    const { rows } = await this.client.query(previewReplaySql(this.names), valuesOf(filter));
    // The columns are those of the statement; a test prepares it against the migrated schema.
    return rows as unknown as readonly ReplayPreview[];
  }

  async select(filter: ReplayFilter, limit: number): Promise<readonly ReplayedDelivery[]> {
    const { rows } = await this.client.query(selectReplayedSql(this.names), [...valuesOf(filter), limit]);
    // As above.
    return (rows as unknown as readonly SelectedRow[]).map((row) => ({
      eventId: row.id,
      destination: row.destination,
      aggregateType: row.aggregatetype,
      aggregateId: row.aggregateid,
      isOrdered: row.is_ordered,
    }));
  }

  async begin(filter: ReplayFilter, change: ManualChange): Promise<number> {
    const { rows } = await this.client.query(beginReplaySql(this.names), [...operationValues(change, filter)]);
    return Number(rows[0]?.id);
  }

  async queue(operation: number, by: string, deliveries: readonly ReplayedDelivery[]): Promise<number> {
    const keys = deliveries.map(({ isOrdered, aggregateType, aggregateId }) =>
      isOrdered ? orderingKey(aggregateType, aggregateId) : null,
    );
    const { rows } = await this.betweenErasures.query(queueReplayedSql(this.names), [
      deliveries.map(({ eventId }) => eventId),
      deliveries.map(({ destination }) => destination),
      keys,
      operation,
      by,
    ]);
    return Number(rows[0]?.queued);
  }
}

function valuesOf(filter: ReplayFilter): unknown[] {
  return [
    filter.destination ?? null,
    filter.eventIds ?? null,
    filter.type ?? null,
    filter.aggregateType ?? null,
    filter.aggregateId ?? null,
    filter.emittedBefore ?? null,
    filter.emittedAfter ?? null,
    filter.includeDiscarded === true,
  ];
}
