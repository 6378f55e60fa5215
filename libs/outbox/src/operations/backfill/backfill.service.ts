import { checkFilter } from '../../core/manual-changes/filters.js';
import { checkChange, type ManualChange, operationValues, rateOf } from '../../core/manual-changes/manual-change.js';
import type { LocalNotifier } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { beginOperationSql } from '../audit/audit.sql.js';
import { auditValues } from '../audit/record-operation.js';
import { requireDestination } from '../destinations/known-destinations.js';
import { queryRows } from '../query-rows.js';
import * as sql from './backfill.sql.js';
import { BackfillRun, type BackfillStore, type Selection } from './backfill-run.js';
import { DISMISS_GAP, dismissGapSql, endFilledGapSql } from './missed-events.sql.js';

const FILTER = ['destination', 'types', 'emittedBefore', 'emittedAfter', 'replaces'] as const;

/** Selects the stored events that a destination never had. */
export interface BackfillFilter {
  readonly destination: string;
  /** At least one event type. Name ordered types of one aggregate together, so that they keep their order. */
  readonly types: readonly string[];
  /** Compared with the time at which the event was emitted. */
  readonly emittedBefore?: Date;
  readonly emittedAfter?: Date;
  /** The former name of a renamed destination, which must be paused. Selects only the events that still wait for it. */
  readonly replaces?: string;
}

/** What a backfill would send. */
export interface BackfillPreview {
  /** The selected events, including those of `outOfOrder`. */
  readonly count: number;
  /** Ordered events that would follow a newer one of their aggregate, and are sent only with `allowOutOfOrder`. */
  readonly outOfOrder: number;
  /** Undefined if nothing is selected. */
  readonly oldest: Date | undefined;
  readonly newest: Date | undefined;
  /** The emit time of the oldest stored event of any type; undefined if the log is empty. */
  readonly logStartsAt: Date | undefined;
  /** The share of each type in `count`, which shows a misspelled type as 0. Absent if the filter has only one type. */
  readonly types?: readonly { readonly type: string; readonly count: number }[];
  /** Up to five of the aggregates of `outOfOrder`. Absent if there is none. */
  readonly outOfOrderExamples?: readonly { readonly aggregateType: string; readonly aggregateId: string }[];
  /** Events of these types and this period that were discarded for the destination. Only a replay sends them. Absent if 0. */
  readonly discarded?: number;
}

interface PreviewRow extends Omit<BackfillPreview, 'types' | 'outOfOrderExamples'> {
  readonly orderedTypes: readonly string[];
  readonly hasUnnumbered: boolean;
  readonly discarded: number;
  /** A JSON object. */
  readonly byType: string;
  /** A JSON array. */
  readonly examples: string | undefined;
}

/** The events of a backfill's types and period whose deliveries to its destination were discarded. */
export interface DiscardedEvents {
  readonly count: number;
  /** As many as fit into a command. Those of an aggregate are in order. */
  readonly firstIds: readonly string[];
  readonly hasOrdered: boolean;
  /** Whether one had been replayed or redriven, and so may have been delivered before it was discarded. */
  readonly wereSentAgain: boolean;
  /** Undefined if they have several types. */
  readonly type: string | undefined;
  readonly emittedAfter: Date;
  readonly emittedBefore: Date;
  /** Whether `type` and the period select no other event that the destination has, awaits or lacks. */
  readonly fillsPeriod: boolean;
}

/** Controls the order and the rate of a backfill. */
export interface BackfillOptions {
  /** Also sends an ordered event if the destination already has a newer one of its aggregate; default false. */
  readonly allowOutOfOrder?: boolean;
  /** Deliveries queued per second; 1 to 10,000, default unlimited. */
  readonly perSecond?: number;
  /** Called after each batch with the queued and total counts. */
  readonly onProgress?: (queued: number, total: number) => void;
  /** Stops after the current batch. Deliveries that are already queued are still sent. */
  readonly signal?: AbortSignal;
}

/** What a backfill has queued and left out. After a stop, the counts cover only the events that it has read. */
export interface BackfillResult {
  readonly queued: number;
  /** Ordered events that were left out, because the destination already has a newer one of their aggregate. */
  readonly outOfOrder: number;
  /** Ordered events that were left out, because their aggregate kept changing or a transaction stayed open. Repeat the backfill for them. */
  readonly unsettled: number;
}

/**
 * Gives one destination the events of the event log that it never had, each at most once. It does not change the log or apply
 * a route's `when`. Stored webhook messages and requests to background routes are never selected.
 */
export class BackfillService {
  constructor(
    private readonly store: BackfillStore,
    /** The destinations that this application configures. */
    private readonly configured: readonly string[],
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: LocalNotifier<string>,
  ) {}

  /**
   * Returns what a backfill would send, without changing anything. It reads the whole event log.
   *
   * @throws ConfigurationError for an invalid filter, an unknown destination or one of WebhooksModule.
   */
  async preview(filter: BackfillFilter): Promise<BackfillPreview> {
    const checked = await this.check('preview', filter);
    const {
      byType,
      examples,
      discarded,
      orderedTypes: _,
      hasUnnumbered: __,
      ...counts
    } = await this.count(this.selectionOf(checked));
    const countOf = new Map<string, number>(Object.entries(JSON.parse(byType)));
    const types = [...new Set(checked.types)].map((type) => ({ type, count: countOf.get(type) ?? 0 }));
    return {
      ...counts,
      ...(types.length > 1 && { types }),
      ...(examples !== undefined && { outOfOrderExamples: JSON.parse(examples) }),
      ...(discarded > 0 && { discarded }),
    };
  }

  /** @internal How many events of these types from before `emittedAfter` the destination never had. */
  async countOlder({ emittedAfter, ...filter }: BackfillFilter): Promise<number> {
    if (emittedAfter === undefined) return 0;
    const { reader, names } = this.store;
    const values = sql.COUNT_LACKING.values(this.selectionOf({ ...filter, emittedBefore: emittedAfter }));
    return Number((await reader.query(sql.countLackingSql(names), values)).rows[0]?.count);
  }

  /** @internal The types of the events that a replaced destination has yet to take. @throws ConfigurationError unless it is paused. */
  async typesWaitingFor(replaced: string): Promise<readonly string[]> {
    const { reader, names } = this.store;
    const [row] = await queryRows<{ isPaused: boolean; types: string[] }>(reader, sql.describeReplacedSql(names), [
      replaced,
    ]);
    if (row?.isPaused) return row.types;
    throw new ConfigurationError(
      `${JSON.stringify(replaced)} is not a paused destination, so both names could handle its events. Check the name, and pause it. Nothing was changed.`,
    );
  }

  /** @internal What a replay of the `discarded` events of a preview must select; undefined if there is none. */
  async findDiscarded(filter: BackfillFilter): Promise<DiscardedEvents | undefined> {
    const { reader, names } = this.store;
    const values = sql.PREVIEW_BACKFILL.values(this.selectionOf(filter));
    return (await queryRows<DiscardedEvents>(reader, sql.findDiscardedSql(names), values))[0];
  }

  /**
   * Queues the selected events that were stored before the call. It can be repeated at any time, also after a crash, and
   * then queues only what is missing. Its memory does not grow with the number of events. If nothing is missing afterwards,
   * it ends the health condition `missed events`.
   *
   * @throws ConfigurationError before queuing anything, as `preview` does, or for a change without a name or a reason.
   */
  async backfill(filter: BackfillFilter, change: ManualChange, options: BackfillOptions = {}): Promise<BackfillResult> {
    checkChange('backfill', change);
    checkOptions('backfill()', options, {
      allowOutOfOrder: 'boolean',
      perSecond: true,
      onProgress: true,
      signal: 'opaque',
    });
    const { allowOutOfOrder = false, onProgress, signal = new AbortController().signal } = options;
    const perSecond = wholeNumber('perSecond', options.perSecond, 0, 0, 10_000);
    const checked = await this.check('backfill', filter);
    const selection = await this.untilNow(checked);
    const { count, outOfOrder, orderedTypes, hasUnnumbered } = await this.count(selection);
    const total = allowOutOfOrder ? count : count - outOfOrder;
    if (total === 0) return this.endFilledGap(checked, { queued: 0, outOfOrder, unsettled: 0 });

    const entry = operationValues(change, {
      ...checked,
      ...rateOf(perSecond),
      ...(allowOutOfOrder && { allowOutOfOrder }),
    });
    const { rows } = await this.store.reader.query(beginOperationSql(this.store.names, 'backfill'), entry);
    const onBatch = (queued: number): void => {
      this.emitted.announce(checked.destination);
      onProgress?.(queued, Math.max(queued, total));
    };
    const operation = Number(rows[0]?.id);
    const run = new BackfillRun(this.store, {
      selection,
      orderedTypes,
      hasUnnumbered,
      operation,
      mayList: rows[0]?.may_list === true,
      perSecond,
      allowOutOfOrder,
      onBatch,
      signal,
    });
    await run.queueAll();
    return this.endFilledGap(checked, run.result);
  }

  /**
   * Ends the health condition `missed events` without a backfill. Retention may then delete the events that the listener lacks.
   *
   * @returns false if the destination does not have that condition.
   * @throws ConfigurationError for an unknown destination, or a change without a name or a reason.
   */
  async dismissMissed(destination: string, change: ManualChange): Promise<boolean> {
    const { reader, names } = this.store;
    checkChange('dismissMissed', change);
    await requireDestination(reader, names, { action: 'dismissMissed', destination, configured: this.configured });
    const values = DISMISS_GAP.values({ destination, ...auditValues(change, { destination }) });
    return (await reader.query(dismissGapSql(names), values)).rows.length > 0;
  }

  private async endFilledGap({ destination }: BackfillFilter, result: BackfillResult): Promise<BackfillResult> {
    await this.store.reader.query(endFilledGapSql(this.store.names), [destination]);
    return result;
  }

  private async count(selection: Selection): Promise<PreviewRow> {
    const { reader, names } = this.store;
    const [preview] = await queryRows(reader, sql.previewBackfillSql(names), sql.PREVIEW_BACKFILL.values(selection));
    return preview as PreviewRow; // the statement always returns this row
  }

  /** Without an end, a backfill that is slower than the emitters would never finish. */
  private async untilNow(filter: BackfillFilter): Promise<Selection> {
    const now = String((await this.store.reader.query(sql.READ_CLOCK_SQL, [])).rows[0]?.now);
    const hasEnded = filter.emittedBefore !== undefined && filter.emittedBefore <= new Date(now);
    return { ...this.selectionOf(filter), ...(!hasEnded && { emittedBefore: now }) };
  }

  private selectionOf({ destination, types, emittedAfter, emittedBefore, replaces }: BackfillFilter): Selection {
    return { destination, types, emittedAfter, emittedBefore, replaces, optOuts: this.store.optOuts };
  }

  private async check(action: string, given: BackfillFilter): Promise<BackfillFilter> {
    const filter = checkFilter(action, given, FILTER, { mayBeEmpty: true });
    const { destination, types, emittedAfter, emittedBefore } = filter;
    if (destination === undefined) throw refusal(action, 'needs a "destination"');
    if (types === undefined || types.length === 0) throw refusal(action, 'needs at least one event type in "types"');
    if (emittedAfter !== undefined && emittedBefore !== undefined && emittedAfter >= emittedBefore)
      throw new ConfigurationError('The time range is empty: its start must be earlier than its end.');
    refuseWebhookDestination(destination);
    if (filter.replaces !== undefined) await this.typesWaitingFor(filter.replaces);
    await requireDestination(this.store.reader, this.store.names, { action, destination, configured: this.configured });
    return filter;
  }
}

/** @throws ConfigurationError for a destination of WebhooksModule. */
export function refuseWebhookDestination(destination: string): void {
  if (!sql.WEBHOOK_DESTINATIONS.includes(destination)) return;
  throw new ConfigurationError(
    `"${destination}" belongs to WebhooksModule and cannot be backfilled: customers would receive past events that they never subscribed to. Nothing was changed.`,
  );
}

function refusal(action: string, problem: string): Error {
  return new ConfigurationError(`${action}() ${problem}. Nothing was changed.`);
}
