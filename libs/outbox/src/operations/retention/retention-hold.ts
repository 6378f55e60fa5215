import { Logger } from '@nestjs/common';
import type { SqlClient } from '../../core/database/sql.js';
import { isInaccessible } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { monotonicMs } from '../../core/support/timing.js';
import { holdSql, releaseSql } from './retention-hold.sql.js';

const RENEWAL_MS = 60_000;

/**
 * Keeps the ordered events of a replay or a backfill from the retention period of their aggregate type. Otherwise an
 * aggregate could be deleted between two batches, after only its first events were sent.
 *
 * The hold is stored in the audit entry, so it needs no connection and every process sees it. If the work is interrupted, the
 * hold ends an hour after its last renewal, which leaves time to repeat the command.
 */
export class RetentionHold {
  private readonly types = new Set<string>();
  private renewedAtMs = 0;
  private isDenied = false;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** The id of the audit entry. */
    private readonly operation: number,
  ) {}

  /** Call it before the first batch, with the aggregate types of all selected ordered events. */
  async add(aggregateTypes: readonly string[]): Promise<void> {
    const heldBefore = this.types.size;
    for (const type of aggregateTypes) this.types.add(type);
    if (this.types.size > heldBefore) await this.store();
  }

  /** Call it before each batch. */
  async renew(): Promise<void> {
    if (this.types.size > 0 && monotonicMs() - this.renewedAtMs >= RENEWAL_MS) await this.store();
  }

  /** Call it when everything is queued. */
  async release(): Promise<void> {
    if (this.types.size > 0) await this.write(releaseSql(this.names), [this.operation]);
  }

  private store(): Promise<void> {
    this.renewedAtMs = monotonicMs();
    return this.write(holdSql(this.names), [this.operation, [...this.types]]);
  }

  /** A role that may update only the count of an audit entry can still replay and backfill, without a hold. */
  private async write(sql: string, values: readonly unknown[]): Promise<void> {
    if (this.isDenied) return;
    const { rows } = await this.client.query(sql, values).catch((error: unknown) => {
      if (isInaccessible(error)) return { rows: [] };
      throw error;
    });
    if (rows.length > 0) return;
    this.isDenied = true;
    new Logger('OutboxRetention').warn(
      `this role may not update ${this.names.operation}. If you use "retention.aggregateTypes", allow that, or retention may delete an aggregate before all of its events are queued.`,
    );
  }
}
