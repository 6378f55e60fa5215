import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { type ManualChange, operationValues } from '../../core/manual-changes/manual-change.js';
import { readAccess } from '../../core/scheduled/scheduled-tables.js';
import { ConfigurationError } from '../../core/support/errors.js';
import * as sql from './retire.sql.js';

const RETIRED_AT_ONCE = 1000;

/** The reason in a suggested `outbox retire`. */
export const RETIRE_REASON = 'no longer used';

/** What is left for a destination. */
export interface RetirementPreview {
  /** Queued deliveries that are not in flight. */
  readonly pending: number;
  readonly inFlight: number;
  readonly dead: number;
  /** Scheduled events, including those of `shared`. */
  readonly scheduled: number;
  /** Scheduled events that another destination awaits too. They stay scheduled for it. */
  readonly shared: number;
  /** Events that the WAL relay may still queue. */
  readonly unread: number;
  /** Whether this application or a running dispatcher may still have the destination, so that new events can arrive. */
  readonly mayBeServed: boolean;
}

/** What a retirement has removed. */
export interface RetirementResult {
  readonly pending: number;
  readonly dead: number;
  readonly scheduled: number;
  /** Events that were in flight, locked, unread in the WAL or emitted meanwhile. Repeat the retirement for them. */
  readonly remaining: number;
}

/** A preview, and the ids of what it counts as removable. */
export interface RetirementPlan {
  readonly preview: RetirementPreview;
  readonly scheduledIds: readonly string[];
  readonly deliveryIds: readonly string[];
}

/** Removes what waits for one destination. Each batch commits by itself, so a repetition after a crash finishes the work. */
export class Retirement {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    private readonly destination: string,
    /** This application's destinations. They count as served, even if another dispatcher lacks one and has marked it as unconfigured. */
    private readonly configured: readonly string[],
  ) {}

  /** The schedule is read before the queue, so that an event that becomes due meanwhile is still counted. */
  async plan(): Promise<RetirementPlan> {
    const { client, names, destination } = this;
    const share = (await this.usesSchedule())
      ? (await client.query(sql.countScheduledShareSql(names), [destination])).rows[0]
      : { scheduled: 0, shared: 0, ids: null };
    const [queue] = (await client.query(sql.countQueuedSql(names), [destination])).rows;
    const preview = {
      pending: Number(queue?.pending),
      inFlight: Number(queue?.in_flight),
      dead: Number(queue?.dead),
      scheduled: Number(share?.scheduled),
      shared: Number(share?.shared),
      unread: Number(queue?.unread),
      mayBeServed: queue?.may_be_served === true || this.configured.includes(destination),
    };
    return { preview, scheduledIds: idsOf(share?.ids), deliveryIds: idsOf(queue?.ids) };
  }

  /** Removes only what the plan lists. Whatever has arrived since counts as `remaining`. */
  async retire(change: ManualChange, { scheduledIds, deliveryIds }: RetirementPlan): Promise<RetirementResult> {
    const { client, names, destination } = this;
    const { rows } = await client.query(sql.beginRetirementSql(names), operationValues(change, { destination }));
    const batch = { destination, operation: rows[0]?.id };
    const removed = { pending: 0, dead: 0, scheduled: 0 };
    for (const ids of batchesOf(scheduledIds)) {
      const values = sql.RETIRE_SCHEDULED.values({ ...batch, ids, actor: change.by, reason: change.reason });
      const [row] = (await client.query(sql.retireScheduledSql(names), values)).rows;
      removed.scheduled += Number(row?.scheduled);
    }
    // A scheduled event of the plan may have become due. It is then newer than the planned deliveries, so it goes first.
    const becameDue = removed.scheduled < scheduledIds.length ? scheduledIds : [];
    const selections = [
      ...[...batchesOf(becameDue)].map((eventIds) => ({ ids: [], eventIds })),
      ...[...batchesOf(deliveryIds)].map((ids) => ({ ids, eventIds: [] })),
    ];
    for (const selection of selections) {
      const values = sql.RETIRE_QUEUED.values({ ...batch, ...selection });
      const [row] = (await client.query(sql.retireQueuedSql(names), values)).rows;
      removed.pending += Number(row?.pending);
      removed.dead += Number(row?.dead);
    }
    const { preview: left } = await this.plan();
    const remaining = countLeftovers(left);
    if (remaining === 0 && !left.mayBeServed) await client.query(sql.forgetDestinationSql(names), [destination]);
    return { ...removed, remaining };
  }

  private async usesSchedule(): Promise<boolean> {
    const { isGranted, isUsed } = await readAccess(this.client, this.names);
    if (isGranted || !isUsed) return isUsed;
    throw new ConfigurationError(
      `this role cannot retire a destination, because it may not change scheduled events. Grant it select, update and delete on ${this.names.scheduled} and ${this.names.dedupe}. Nothing was changed.`,
    );
  }
}

function idsOf(list: unknown): string[] {
  return typeof list === 'string' ? list.split(',') : [];
}

function* batchesOf(ids: readonly string[]): Iterable<string[]> {
  for (let from = 0; from < ids.length; from += RETIRED_AT_ONCE) yield ids.slice(from, from + RETIRED_AT_ONCE);
}

function countLeftovers({ pending, inFlight, dead, scheduled, unread }: RetirementPreview): number {
  return pending + inFlight + dead + scheduled + unread;
}
