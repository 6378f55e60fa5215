import { SqlClient } from '../../core/database/sql.js';
import { OutboxNames } from '../../core/database/table-names.js';
import { orderingKey } from '../../core/event/envelope.js';
import { checkFilter, REPLAY_FILTER } from '../../core/manual-changes/filters.js';
import { checkChange, type ManualChange, operationValues, rateOf } from '../../core/manual-changes/manual-change.js';
import type { LocalNotifier } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { waitFor } from '../../core/support/timing.js';
import { beginOperationSql } from '../audit/audit.sql.js';
import { WEBHOOK_DESTINATIONS } from '../backfill/backfill.sql.js';
import { waitForWriters } from '../backfill/open-writers.js';
import type { DedupeWindow, RepeatOptions } from '../dedupe-window.js';
import {
  type EventAtDestination,
  keyOf,
  type OrderOptions,
  type OvertakenEvent,
  type OvertakenEvents,
  reportLeftOut,
} from '../overtaken-events.js';
import { queryRows } from '../query-rows.js';
import { RetentionHold } from '../retention/retention-hold.js';
import * as sql from './replay.sql.js';
import { readRunSql, stopRunsSql, writeRunSql } from './replay-progress.sql.js';

const FILTER = [...REPLAY_FILTER, 'includeDiscarded'] as const;
const DEFAULT_AT_MOST = 100_000;
export const MAX_AT_MOST = 1_000_000;
const QUEUED_AT_ONCE = 500;
const MOST_NAMED = 5;

/** What every confirmation of a replay says. */
export const REPLAY_EFFECT =
  'A receiver without an inbox, or a listener with "transaction: false", applies each event again.';

/** Selects delivered events. All given conditions must hold. */
export interface ReplayFilter {
  /** Required for a replay if events of several destinations match. */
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

/** What an operator confirms. */
export interface ReplayPlan {
  /** The counts include the `overtaken` events. */
  readonly destinations: readonly ReplayPreview[];
  /** Set if the operator must first name one of several destinations. */
  readonly refusal?: string;
  /** Says which events could be applied twice, if any. */
  readonly repeats?: string | undefined;
  readonly overtaken: readonly OvertakenEvent[];
  /** With `exceptIds`, it leaves out the events that are delivered after the plan was made. */
  readonly filter: ReplayFilter;
  readonly exceptIds: readonly string[];
}

/** The state of a replay with `isWatched`. */
export interface ReplayProgress extends ManualChange {
  readonly queued: number;
  readonly total: number;
  readonly state: 'running' | 'done' | 'stopped' | 'failed';
  readonly error?: string | undefined;
}

/** Selected events of one type that a destination never had. */
interface NeverHad {
  readonly type: string;
  readonly count: number;
  /** Whether it had other selected events of the type. */
  readonly hasOthers: boolean;
}

/** @internal */
export interface ReplayedDelivery extends EventAtDestination {
  readonly aggregateType: string;
  readonly aggregateId: string;
  readonly isOrdered: boolean;
}

/** Limits the size and rate of a replay, and says what it may risk. */
export interface ReplayOptions extends OrderOptions, RepeatOptions {
  /** Deliveries queued per second; 1 to 10,000, default unlimited. */
  readonly perSecond?: number;
  /**
   * Rejects a filter that selects more deliveries; 1 to 1,000,000, default 100,000. Each uses about 200 bytes of
   * memory.
   */
  readonly atMost?: number;
  /** @internal From a `ReplayPlan`. */
  readonly exceptIds?: readonly string[];
  /** @internal The event ids that an operator has confirmed. */
  readonly confirmedIds?: readonly string[];
  /** @internal Lets every process read the replay's `progress()` and `stop()` it. */
  readonly isWatched?: boolean;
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
    private readonly overtaken: OvertakenEvents,
    private readonly window: DedupeWindow,
  ) {}

  /**
   * Returns what a replay would send, without changing anything.
   *
   * @throws ConfigurationError for an empty or invalid filter.
   */
  async preview(filter: ReplayFilter): Promise<readonly ReplayPreview[]> {
    return this.count(checkFilter('preview', filter, FILTER), {});
  }

  /** @internal The preview for an operator. */
  async plan(given: ReplayFilter, options: ReplayOptions = {}): Promise<ReplayPlan> {
    const checked = checkFilter('preview', given, FILTER);
    const matched = await this.count(checked, options);
    const [only] = matched;
    const plan = { destinations: matched, overtaken: [], filter: checked, exceptIds: [] };
    if (only === undefined) return plan;
    if (matched.length > 1) return { ...plan, refusal: severalDestinations(matched.length) };
    const emittedBefore = new Date(new Date(only.newest).getTime() + 1);
    const filter = { ...checked, destination: only.destination, emittedBefore };
    // An open transaction can still commit an earlier event. The filter of an earlier plan has been waited for.
    if (Number(emittedBefore) !== Number(checked.emittedBefore)) await waitForWriters(this.client, this.names.event);
    const values = sql.LIST_UNDELIVERED.values(filter, { limit: DEFAULT_AT_MOST });
    const undelivered = await queryRows<{ id: string }>(this.client, sql.listUndeliveredSql(this.names), values);
    const pinned = { ...options, exceptIds: [...(options.exceptIds ?? []), ...undelivered.map(({ id }) => id)] };
    return {
      // Counted again, because events may have been delivered before the undelivered ones were listed.
      destinations: await this.count(filter, pinned),
      repeats: await this.describeRepeats(filter, pinned),
      overtaken: await this.findOvertaken(filter, pinned),
      filter,
      exceptIds: pinned.exceptIds,
    };
  }

  /**
   * @internal The deliveries that the filter selects, in the order in which they are queued.
   * @throws ConfigurationError for more than `atMost`, or for several destinations.
   */
  async select(filter: ReplayFilter, options: ReplayOptions): Promise<readonly ReplayedDelivery[]> {
    const atMost = wholeNumber('atMost', options.atMost, DEFAULT_AT_MOST, 1, MAX_AT_MOST);
    const values = sql.SELECT_REPLAYED.values(filter, {
      ...selectionOf(filter, options),
      limit: atMost + 1,
      optOuts: this.optOuts,
    });
    const selected = await queryRows<ReplayedDelivery>(this.client, sql.selectReplayedSql(this.names), values);
    const names = [...new Set(selected.map(({ destination }) => destination))].sort();
    if (names.length > 1) {
      throw new ConfigurationError(
        `${severalDestinations(names.length)} Nothing was queued. Set "destination" to one of: ${names.join(', ')}.`,
      );
    }
    if (selected.length > atMost) {
      throw new ConfigurationError(
        `replay() received a filter that selects more than ${atMost} deliveries, and nothing was queued. Narrow it, or raise "atMost" (in the command, --at-most).`,
      );
    }
    return selected;
  }

  /** @internal The warning for ordered aggregates whose newest event is not among the selected ones. Reads the whole log. */
  async warnOfOlderData(selected: readonly ReplayedDelivery[]): Promise<string | undefined> {
    const ordered = selected.filter(({ isOrdered }) => isOrdered);
    const lastOfEach = new Map(ordered.map((one) => [JSON.stringify([one.aggregateType, one.aggregateId]), one]));
    const older = await this.overtaken.among([...lastOfEach.values()]);
    if (older.length === 0) return undefined;
    const names = older.slice(0, MOST_NAMED).map(({ aggregateType, aggregateId }) => `${aggregateType} ${aggregateId}`);
    const more = older.length > MOST_NAMED ? ` and ${older.length - MOST_NAMED} more` : '';
    return `Warning: the replayed events of ${names.join(', ')}${more} arrive after newer ones, so a receiver without an inbox ends with older data. To avoid that, also select the later events of each aggregate, once they are delivered.`;
  }

  /** @internal The latest replay with `isWatched`, in whichever process. */
  async progress(): Promise<ReplayProgress | undefined> {
    return (await queryRows<ReplayProgress>(this.client, readRunSql(this.names), []))[0];
  }

  /** @internal Stops the replays with `isWatched` before their next batch. @returns false if none is running. */
  async stop(): Promise<boolean> {
    return (await this.client.query(stopRunsSql(this.names), [])).rows.length > 0;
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
   * @returns the number of queued deliveries. Undelivered events and dead letters are skipped, and so is a discarded
   * event that a newer one of its aggregate has passed, unless `allowOutOfOrder` is set.
   * @throws ConfigurationError before queuing anything, for an empty or invalid filter, events of several destinations,
   * more than `atMost` matches, events that could be applied twice without `allowRepeats`, or a change without a name or a reason.
   */
  async replay(filter: ReplayFilter, change: ManualChange, options: ReplayOptions = {}): Promise<number> {
    const checked = checkFilter('replay', filter, FILTER);
    checkChange('replay', change);
    checkOptions('replay()', options, {
      perSecond: true,
      atMost: true,
      allowOutOfOrder: 'boolean',
      allowRepeats: 'boolean',
      dedupeWindowMs: true,
      exceptIds: 'opaque',
      confirmedIds: 'opaque',
      isWatched: 'boolean',
      onLeftOut: true,
      onProgress: true,
      signal: 'opaque',
    });
    const perSecond = wholeNumber('perSecond', options.perSecond, 0, 0, 10_000);
    const selected = await this.select(checked, options);
    const repeats = await this.describeRepeats(checked, options);
    if (repeats !== undefined) {
      throw new ConfigurationError(`${repeats} Nothing was queued. Select later events, or set "allowRepeats".`);
    }
    const overtaken = await this.findOvertaken(checked, options);
    reportLeftOut(overtaken, options);
    const leftOut = new Set(overtaken.map(keyOf));
    const confirmed = options.confirmedIds && new Set(options.confirmedIds);
    const sent = selected.filter((one) => !leftOut.has(keyOf(one)) && (confirmed?.has(one.eventId) ?? true));
    return sent.length === 0 ? 0 : this.queueAll(sent, checked, change, { ...options, perSecond });
  }

  private count(filter: ReplayFilter, options: ReplayOptions): Promise<readonly ReplayPreview[]> {
    const values = sql.PREVIEW_REPLAY.values(filter, selectionOf(filter, options));
    return queryRows(this.client, sql.previewReplaySql(this.names), values);
  }

  private describeRepeats(filter: ReplayFilter, options: ReplayOptions): Promise<string | undefined> {
    return this.window.describeRepeats(options, (processed, windowMs) => [
      sql.countRepeatsSql(this.names, processed),
      sql.FIND_REPEATS.values(filter, { ...selectionOf(filter, options), windowMs }),
    ]);
  }

  /** Only a discarded event can be overtaken: a delivered one is a duplicate. */
  private async findOvertaken(filter: ReplayFilter, options: ReplayOptions): Promise<readonly OvertakenEvent[]> {
    if (options.allowOutOfOrder || (!filter.includeDiscarded && filter.eventIds === undefined)) return [];
    const values = sql.FIND_DISCARDED.values(filter, { ...selectionOf(filter, options), optOuts: this.optOuts });
    const discarded = await queryRows<EventAtDestination>(this.client, sql.findDiscardedSql(this.names), values);
    return this.overtaken.among(discarded);
  }

  private async queueAll(
    selected: readonly ReplayedDelivery[],
    filter: ReplayFilter,
    change: ManualChange,
    {
      perSecond,
      allowOutOfOrder = false,
      allowRepeats,
      isWatched,
      onProgress,
      signal = new AbortController().signal,
    }: ReplayOptions & { readonly perSecond: number },
  ): Promise<number> {
    const allowed = { ...(allowOutOfOrder && { allowOutOfOrder }), ...(allowRepeats && { allowRepeats }) };
    const { rows } = await this.client.query(
      beginOperationSql(this.names, 'replay'),
      operationValues(change, { ...filter, ...rateOf(perSecond), ...allowed }),
    );
    const operation = Number(rows[0]?.id);
    const mayList = rows[0]?.may_list === true;
    /** Returns false if an operator has stopped the replay. */
    const report = async (state: ReplayProgress['state'], error?: string): Promise<boolean> => {
      const run = JSON.stringify({ state, error, total: selected.length });
      if (!isWatched || !mayList) return true;
      return (await this.client.query(writeRunSql(this.names), [operation, run])).rows[0]?.state !== 'stopped';
    };
    const size = perSecond === 0 ? QUEUED_AT_ONCE : Math.min(QUEUED_AT_ONCE, perSecond);
    const hold = new RetentionHold(this.client, this.names, operation);
    if (selected.length > size) await hold.add(selected.flatMap((one) => (one.isOrdered ? one.aggregateType : [])));
    let [from, queued] = [0, 0];
    try {
      for (; from < selected.length && !signal.aborted && (await report('running')); from += size) {
        const step = selected.slice(from, from + size);
        await hold.renew();
        queued += await this.queueBatch(step, { operation, by: change.by, allowOutOfOrder }, { mayList });
        for (const destination of new Set(step.map((one) => one.destination))) this.emitted.announce(destination);
        const isLast = from + size >= selected.length;
        if (isLast) await report('done');
        onProgress?.(queued, selected.length);
        if (perSecond > 0 && !isLast) await waitFor((step.length / perSecond) * 1000, signal);
      }
    } catch (error) {
      // If the database is what failed, the silence of this process tells the others.
      await report('failed', describeError(error)).catch(() => undefined);
      throw error;
    }
    await (from < selected.length ? report('stopped') : hold.release());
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

function severalDestinations(count: number): string {
  return `Events of ${count} destinations match, and one without an inbox would repeat its work, such as sending a mail.`;
}

function selectionOf(
  { includeDiscarded = false }: ReplayFilter,
  { exceptIds }: ReplayOptions,
): Readonly<Record<'includeDiscarded' | 'exceptIds', unknown>> {
  return { includeDiscarded, exceptIds };
}
