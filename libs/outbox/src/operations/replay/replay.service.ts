import { SqlClient } from '../../core/database/sql.js';
import { OutboxNames } from '../../core/database/table-names.js';
import { orderingKey } from '../../core/event/envelope.js';
import { checkFilter, REPLAY_FILTER } from '../../core/manual-changes/filters.js';
import { checkChange, type ManualChange, operationValues, rateOf } from '../../core/manual-changes/manual-change.js';
import type { LocalNotifier } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { waitFor } from '../../core/support/timing.js';
import { beginOperationSql } from '../audit/record-operation.js';
import { WEBHOOK_DESTINATIONS } from '../backfill/backfill.sql.js';
import { queryRows } from '../query-rows.js';
import { RetentionHold } from '../retention/retention-hold.js';
import * as sql from './replay.sql.js';

const FILTER = [...REPLAY_FILTER, 'includeDiscarded'] as const;
const DEFAULT_AT_MOST = 100_000;
const MAX_AT_MOST = 1_000_000;
const QUEUED_AT_ONCE = 500;

/** Selects delivered events. All given conditions must hold. */
export interface ReplayFilter {
  readonly destination?: string;
  readonly eventIds?: readonly string[];
  readonly type?: string;
  readonly aggregateType?: string;
  readonly aggregateId?: string;
  /** Compared with the time at which the event was emitted. */
  readonly emittedBefore?: Date;
  readonly emittedAfter?: Date;
  /** Also selects discarded dead letters; default false. Events named in `eventIds` are selected regardless. */
  readonly includeDiscarded?: boolean;
}

/** What a replay would send to a destination. */
export interface ReplayPreview {
  readonly destination: string;
  readonly count: number;
  readonly oldest: Date;
  readonly newest: Date;
}

/** Selected events of one type that a destination never had. */
interface NeverHad {
  readonly type: string;
  readonly count: number;
  /** Whether it had other selected events of the type. */
  readonly hasOthers: boolean;
}

interface ReplayedDelivery {
  readonly eventId: string;
  readonly destination: string;
  readonly aggregateType: string;
  readonly aggregateId: string;
  readonly isOrdered: boolean;
}

/** Limits the size and rate of a replay. */
export interface ReplayOptions {
  /** Deliveries queued per second; 1 to 10,000, default unlimited. */
  readonly perSecond?: number;
  /**
   * Rejects a filter that selects more deliveries; 1 to 1,000,000, default 100,000. Each uses about 200 bytes of
   * memory.
   */
  readonly atMost?: number;
  /** Lets an inbox apply an event that it would otherwise reject as stale; default false. */
  readonly allowOutOfOrder?: boolean;
  /** Called after each batch with the queued and total counts. */
  readonly onProgress?: (queued: number, total: number) => void;
  /** Stops after the current batch. Deliveries that are already queued are still sent. */
  readonly signal?: AbortSignal;
}

/**
 * Sends delivered events from the event log again. They keep their ids, so an inbox skips those within its dedupe
 * window. An aggregate's events are queued in order, behind its undelivered events. For events that a destination never
 * had, use BackfillService.
 */
export class ReplayService {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** Runs a statement while no erasure is open. */
    private readonly betweenErasures: SqlClient,
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: LocalNotifier<string>,
    /** See `optOutsOf`. */
    private readonly optOuts: string,
  ) {}

  /**
   * Returns what a replay would send, without changing anything.
   *
   * @throws ConfigurationError for an empty or invalid filter.
   */
  async preview(filter: ReplayFilter): Promise<readonly ReplayPreview[]> {
    const checked = checkFilter('preview', filter, FILTER);
    const values = sql.PREVIEW_REPLAY.values(checked, { includeDiscarded: checked.includeDiscarded === true });
    return queryRows(this.client, sql.previewReplaySql(this.names), values);
  }

  /** @internal For a filter whose preview is empty: how many deliveries `includeDiscarded` would add. */
  async countDiscarded(filter: ReplayFilter): Promise<number> {
    return (await this.preview({ ...filter, includeDiscarded: true })).reduce((sum, { count }) => sum + count, 0);
  }

  /** @internal The selected events that only a backfill can give to the filter's destination, most frequent type first. */
  async findNeverHad(filter: ReplayFilter): Promise<readonly NeverHad[]> {
    if (filter.destination === undefined || WEBHOOK_DESTINATIONS.includes(filter.destination)) return [];
    return queryRows(this.client, sql.countNeverHadSql(this.names), sql.COUNT_NEVER_HAD.values(filter, {}));
  }

  /**
   * Queues the matching events again. If the process crashes, those queued so far are sent, and the audit log has their
   * number.
   *
   * @returns the number of queued deliveries. Undelivered events and dead letters are skipped.
   * @throws ConfigurationError before queuing anything, for an empty or invalid filter, more than `atMost` matches, or a
   * change without a name or a reason.
   */
  async replay(filter: ReplayFilter, change: ManualChange, options: ReplayOptions = {}): Promise<number> {
    const checked = checkFilter('replay', filter, FILTER);
    checkChange('replay', change);
    checkOptions('replay()', options, {
      perSecond: true,
      atMost: true,
      allowOutOfOrder: 'boolean',
      onProgress: true,
      signal: 'opaque',
    });
    const perSecond = wholeNumber('perSecond', options.perSecond, 0, 0, 10_000);
    const atMost = wholeNumber('atMost', options.atMost, DEFAULT_AT_MOST, 1, MAX_AT_MOST);
    const includeDiscarded = checked.includeDiscarded === true;
    const values = sql.SELECT_REPLAYED.values(checked, { includeDiscarded, limit: atMost + 1, optOuts: this.optOuts });
    const selected = await queryRows<ReplayedDelivery>(this.client, sql.selectReplayedSql(this.names), values);
    if (selected.length > atMost) {
      throw new ConfigurationError(
        `replay() received a filter that selects more than ${atMost} deliveries, and nothing was queued. Narrow it, or raise "atMost".`,
      );
    }
    if (selected.length === 0) return 0;
    return this.queueAll(selected, checked, change, { ...options, perSecond });
  }

  private async queueAll(
    selected: readonly ReplayedDelivery[],
    filter: ReplayFilter,
    change: ManualChange,
    {
      perSecond,
      allowOutOfOrder = false,
      onProgress,
      signal = new AbortController().signal,
    }: ReplayOptions & { readonly perSecond: number },
  ): Promise<number> {
    const entry = operationValues(change, {
      ...filter,
      ...rateOf(perSecond),
      ...(allowOutOfOrder && { allowOutOfOrder }),
    });
    const { rows } = await this.client.query(beginOperationSql(this.names, 'replay'), entry);
    const operation = Number(rows[0]?.id);
    const mayList = rows[0]?.may_list === true;
    const size = perSecond === 0 ? QUEUED_AT_ONCE : Math.min(QUEUED_AT_ONCE, perSecond);
    const hold = new RetentionHold(this.client, this.names, operation);
    if (selected.length > size) await hold.add(selected.flatMap((one) => (one.isOrdered ? one.aggregateType : [])));
    let queued = 0;
    for (let from = 0; from < selected.length && !signal.aborted; from += size) {
      const step = selected.slice(from, from + size);
      await hold.renew();
      queued += await this.queueBatch(step, { operation, by: change.by, allowOutOfOrder }, { mayList });
      for (const destination of new Set(step.map((one) => one.destination))) this.emitted.announce(destination);
      onProgress?.(queued, selected.length);
      if (perSecond > 0 && from + size < selected.length) await waitFor((step.length / perSecond) * 1000, signal);
    }
    if (!signal.aborted) await hold.release();
    return queued;
  }

  private async queueBatch(
    deliveries: readonly ReplayedDelivery[],
    replay: Readonly<Record<'operation' | 'by' | 'allowOutOfOrder', unknown>>,
    entry: { readonly mayList: boolean },
  ): Promise<number> {
    const values = sql.QUEUE_REPLAYED.values({
      eventIds: deliveries.map(({ eventId }) => eventId),
      destinations: deliveries.map(({ destination }) => destination),
      orderingKeys: deliveries.map((one) => (one.isOrdered ? orderingKey(one.aggregateType, one.aggregateId) : null)),
      ...replay,
    });
    const { rows } = await this.betweenErasures.query(sql.queueReplayedSql(this.names, entry), values);
    return Number(rows[0]?.queued);
  }
}
