import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import type { EventHeaders } from '../../core/event/envelope.js';
import { maskStoredEvent } from '../../core/event/sensitive.js';
import { checkDeliveryIds, checkFilter, DEAD_LETTER_FILTER } from '../../core/manual-changes/filters.js';
import {
  type ChangedDeliveries,
  type Confirmed,
  changedIn,
  checkChange,
  type ManualChange,
} from '../../core/manual-changes/manual-change.js';
import type { LocalNotifier } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { auditValues } from '../audit/record-operation.js';
import type { DedupeWindow, RepeatOptions } from '../dedupe-window.js';
import {
  type OrderOptions,
  type OvertakenEvent,
  type OvertakenEvents,
  type RepairCandidate,
  reportLeftOut,
} from '../overtaken-events.js';
import { queryRows } from '../query-rows.js';
import * as sql from './dead-letters.sql.js';

/** An event whose delivery to one destination has failed permanently. */
export interface DeadLetter {
  /** Id of the delivery, by which it is redriven or discarded. */
  readonly id: string;
  readonly eventId: string;
  readonly destination: string;
  /** The label of its endpoint, for a destination with a `url` function. */
  readonly endpoint?: string;
  readonly type: string | undefined;
  readonly aggregateType: string | undefined;
  readonly aggregateId: string | undefined;
  readonly attempts: number;
  readonly error: string | undefined;
  readonly createdAt: Date;
  /** True if it blocks later events of its aggregate. */
  readonly blocksKey: boolean;
}

/** A failed attempt or a redrive in a delivery's history. */
export interface AttemptRecord {
  readonly at: Date;
  /** The number of the failed attempt; undefined for a redrive. */
  readonly attempt: number | undefined;
  readonly error: string | undefined;
  /** The operator who redrove it; undefined for an attempt. */
  readonly redrivenBy: string | undefined;
}

/** A dead letter with its history and event. The event's fields are undefined if it is no longer in the event log. */
export interface DeadLetterDetails extends DeadLetter {
  /** The newest 20, oldest first. */
  readonly history: readonly AttemptRecord[];
  /** The audit log id of its last redrive or replay, or 0. */
  readonly redrives: number;
  /** How many later events of the aggregate wait behind it. */
  readonly followers: number;
  readonly emittedAt: Date | undefined;
  readonly version: number | undefined;
  readonly sequence: bigint | undefined;
  readonly headers: EventHeaders | undefined;
  /** JSON text. */
  readonly payload: string | undefined;
}

/** Selects dead letters. All given conditions must hold. */
export interface DeadLetterFilter {
  readonly destination?: string;
  /** The label of an endpoint. */
  readonly endpoint?: string;
  readonly ids?: readonly string[];
  readonly type?: string;
  readonly aggregateType?: string;
  readonly aggregateId?: string;
  /** The cause of a group of `EventLogService.failures()`. */
  readonly cause?: string;
  /** Compared with the time at which the delivery was queued. */
  readonly createdBefore?: Date;
  readonly createdAfter?: Date;
}

/** The size and rate of a redrive. */
export interface RedriveRequest extends Confirmed {
  /** Maximum number of dead letters, oldest first. */
  readonly limit: number;
  /** Interval between deliveries in ms; 0 makes all due immediately. */
  readonly spacingMs: number;
  /** Delay of the first delivery in ms; default 0. */
  readonly delayMs?: number;
  readonly allowOutOfOrder?: boolean;
  /** Dead letters to leave out. */
  readonly exceptIds?: readonly string[];
}

/** Storage operations on dead letters. They must not change pending or completed deliveries. */
export interface DeadLetterStore {
  /** Lists dead letters with an id greater than `after`, oldest first. */
  list(filter: DeadLetterFilter, limit: number, after?: string): Promise<readonly DeadLetter[]>;
  /** Queues the dead letters again and resets their attempts. */
  redrive(filter: DeadLetterFilter, change: ManualChange, request?: RedriveRequest): Promise<ChangedDeliveries>;
  /** Discards the dead letters and unblocks their aggregates. The events stay in the event log. */
  discard(
    filter: DeadLetterFilter,
    change: ManualChange,
    limit?: number,
    confirmedIds?: readonly string[],
  ): Promise<ChangedDeliveries>;
}

interface DetailsRow extends Omit<DeadLetterDetails, 'history' | 'sequence'> {
  readonly history?: readonly (Omit<AttemptRecord, 'at'> & { readonly at: string })[];
  readonly sequence?: string;
}

const EVERYTHING_AT_ONCE: RedriveRequest = { limit: Number.MAX_SAFE_INTEGER, spacingMs: 0 };

export class PostgresDeadLetterStore implements DeadLetterStore {
  constructor(
    private readonly client: SqlClient,
    readonly names: OutboxNames,
  ) {}

  async list(filter: DeadLetterFilter, limit: number, after?: string): Promise<readonly DeadLetter[]> {
    const rows = await queryRows<DeadLetter>(
      this.client,
      sql.listDeadLettersSql(this.names),
      sql.LIST_DEAD.values(filter, { limit, after }),
    );
    // With pg-native, the application's type parser may return a time as text.
    return rows.map((row) => ({ ...row, createdAt: new Date(row.createdAt) }));
  }

  async count(filter: DeadLetterFilter): Promise<number> {
    const { rows } = await this.client.query(sql.countDeadLettersSql(this.names), sql.MATCH_DEAD.values(filter, {}));
    return Number(rows[0]?.total);
  }

  async ids(filter: DeadLetterFilter): Promise<readonly string[]> {
    const { rows } = await this.client.query(sql.listDeadLetterIdsSql(this.names), sql.MATCH_DEAD.values(filter, {}));
    return rows.map(({ id }) => String(id));
  }

  passable(filter: DeadLetterFilter): Promise<readonly (RepairCandidate & { readonly id: string })[]> {
    return queryRows(this.client, sql.listPassableSql(this.names), sql.MATCH_DEAD.values(filter, {}));
  }

  async oldestEmittedAt(filter: DeadLetterFilter): Promise<Date | undefined> {
    const { rows } = await this.client.query(sql.oldestDeadLetterSql(this.names), sql.MATCH_DEAD.values(filter, {}));
    return (rows[0]?.oldest as Date | null) ?? undefined; // a timestamptz
  }

  async show(id: string): Promise<DeadLetterDetails | undefined> {
    const [row] = await queryRows<DetailsRow>(this.client, sql.showDeadLetterSql(this.names), [id]);
    if (row === undefined) return undefined;
    const { history = [], sequence } = row;
    return {
      ...row,
      createdAt: new Date(row.createdAt),
      emittedAt: row.emittedAt && new Date(row.emittedAt),
      history: history.map(({ at, attempt, error, redrivenBy }) => ({ at: new Date(at), attempt, error, redrivenBy })),
      sequence: sequence === undefined ? undefined : BigInt(sequence),
    };
  }

  async redrive(
    filter: DeadLetterFilter,
    change: ManualChange,
    { limit, spacingMs, delayMs = 0, allowOutOfOrder = false, confirmedIds, exceptIds = [] } = EVERYTHING_AT_ONCE,
  ): Promise<ChangedDeliveries> {
    const details = { ...filter, ...(spacingMs > 0 ? { spacingMs } : {}), ...(allowOutOfOrder && { allowOutOfOrder }) };
    const values = sql.REDRIVE_DEAD.values(filter, {
      ...auditValues(change, details),
      limit,
      confirmedIds,
      spacingMs,
      delayMs,
      allowOutOfOrder,
      exceptIds,
    });
    return changedIn((await this.client.query(sql.redriveDeadLettersSql(this.names), values)).rows);
  }

  async discard(
    filter: DeadLetterFilter,
    change: ManualChange,
    limit = EVERYTHING_AT_ONCE.limit,
    confirmedIds?: readonly string[],
  ): Promise<ChangedDeliveries> {
    const values = sql.DISCARD_DEAD.values(filter, { ...auditValues(change, filter), limit, confirmedIds });
    return changedIn((await this.client.query(sql.discardDeadLettersSql(this.names), values)).rows);
  }
}

const MAX_LISTED = 10_000;
/** PostgreSQL's largest integer. */
const NO_LIMIT = 2_147_483_647;

/** Limits the size and rate of a redrive. */
export interface RedriveOptions extends Confirmed, OrderOptions, RepeatOptions {
  /** Dead letters per second; 1 to 10,000, default unlimited. */
  readonly perSecond?: number;
  /** How long the first one waits; default 0. */
  readonly delayMs?: number;
  /** Maximum number of dead letters, oldest first; default all. */
  readonly limit?: number;
}

/** Lists, redrives and discards dead letters. Changes are recorded in the audit log. */
export class DeadLetterService {
  constructor(
    private readonly store: PostgresDeadLetterStore,
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: LocalNotifier<string>,
    private readonly overtaken: OvertakenEvents,
    private readonly window: DedupeWindow,
  ) {}

  /**
   * Lists dead letters, oldest first.
   *
   * @param options.limit 1 to 10,000, default 100.
   * @param options.after the last id of the previous page.
   */
  async list(
    filter: DeadLetterFilter = {},
    options: { readonly limit?: number; readonly after?: string } = {},
  ): Promise<readonly DeadLetter[]> {
    checkDeliveryIds(filter.ids);
    if (options.after !== undefined) checkDeliveryIds([options.after]);
    return this.store.list(filter, wholeNumber('limit', options.limit, 100, 1, MAX_LISTED), options.after);
  }

  /** Counts the dead letters that match a filter. */
  async count(filter: DeadLetterFilter = {}): Promise<number> {
    checkDeliveryIds(filter.ids);
    return this.store.count(filter);
  }

  /** @internal The ids of all matches, oldest first, for `confirmedIds`. */
  async ids(filter: DeadLetterFilter): Promise<readonly string[]> {
    return this.store.ids(checkFilter('count', filter, DEAD_LETTER_FILTER, { mayBeEmpty: true }));
  }

  /** @internal The matches that a redrive leaves out without `allowOutOfOrder`, oldest first. */
  async findOvertaken(filter: DeadLetterFilter): Promise<readonly (OvertakenEvent & { readonly id: string })[]> {
    return this.overtaken.among(await this.store.passable(filter));
  }

  /** @internal Whether a match is ordered and holds nothing back, so that its receiver may refuse it as stale. */
  async mayBeStale(filter: DeadLetterFilter): Promise<boolean> {
    return (await this.store.passable(filter)).length > 0;
  }

  /** @internal The `ids` of the matches that a redrive would change, oldest first, and those that it would leave out. */
  async planRedrive(
    filter: DeadLetterFilter,
    { allowOutOfOrder }: OrderOptions = {},
  ): Promise<{ readonly ids: readonly string[]; readonly overtaken: readonly OvertakenEvent[] }> {
    const ids = await this.ids(filter);
    const overtaken = allowOutOfOrder ? [] : await this.findOvertaken(filter);
    const leftOut = new Set(overtaken.map(({ id }) => id));
    return { ids: ids.filter((id) => !leftOut.has(id)), overtaken };
  }

  /** @internal Why a redrive of the matches would be refused without `allowRepeats`, if it would. */
  describeRepeats(filter: DeadLetterFilter, options: RepeatOptions): Promise<string | undefined> {
    return this.window.describeRepeats(options, (processed, windowMs) => [
      sql.countRepeatsSql(this.store.names, processed),
      sql.COUNT_REPEATS.values(filter, { windowMs }),
    ]);
  }

  /** When the oldest selected event was emitted. */
  async oldestEmittedAt(filter: DeadLetterFilter = {}): Promise<Date | undefined> {
    checkDeliveryIds(filter.ids);
    return this.store.oldestEmittedAt(filter);
  }

  /** Returns a dead letter with its event and attempts, or undefined if it does not exist. Sensitive fields are masked. */
  async show(id: string): Promise<DeadLetterDetails | undefined> {
    checkDeliveryIds([id]);
    const letter = await this.store.show(id);
    return letter && maskStoredEvent(letter);
  }

  /**
   * Queues the matching dead letters again, with the same event ids and their attempts reset. A dead letter that blocks
   * its aggregate is sent before the aggregate's later events. One that they have passed stays a dead letter and is
   * named in the log, unless `allowOutOfOrder` is set.
   *
   * @returns the number of redriven dead letters.
   * @throws ConfigurationError for an empty or invalid filter, replayed events that could be applied twice without
   * `allowRepeats`, or a change without a name or a reason.
   */
  async redrive(filter: DeadLetterFilter, change: ManualChange, options: RedriveOptions = {}): Promise<number> {
    const checked = checkFilter('redrive', filter, DEAD_LETTER_FILTER);
    checkChange('redrive', change);
    checkOptions('redrive()', options, {
      perSecond: true,
      delayMs: true,
      limit: true,
      allowOutOfOrder: 'boolean',
      allowRepeats: 'boolean',
      dedupeWindowMs: true,
      onLeftOut: true,
      confirmedIds: 'opaque',
    });
    const perSecond = wholeNumber('perSecond', options.perSecond, 0, 0, 10_000);
    const limit = wholeNumber('limit', options.limit, NO_LIMIT, 1, NO_LIMIT);
    const spacingMs = perSecond === 0 ? 0 : 1000 / perSecond;
    const delayMs = Math.max(0, wholeNumber('delayMs', options.delayMs, 0, -NO_LIMIT, NO_LIMIT));
    const repeats = await this.describeRepeats(checked, options);
    if (repeats !== undefined) {
      throw new ConfigurationError(
        `${repeats} Nothing was redriven. Check whether their receiver has them. If it has, discard them. Otherwise, allow repeats with "allowRepeats".`,
      );
    }
    const overtaken = options.allowOutOfOrder ? [] : await this.findOvertaken(checked);
    reportLeftOut(overtaken, options);
    const request = { ...options, limit, spacingMs, delayMs, exceptIds: overtaken.map(({ id }) => id) };
    return this.wakeDispatchers(await this.store.redrive(checked, change, request));
  }

  /**
   * Permanently discards the matching dead letters and unblocks their aggregates. The events stay in the event log.
   *
   * @param options.limit maximum number, oldest first; default all.
   * @returns the number of discarded dead letters.
   * @throws ConfigurationError for an empty or invalid filter, or a change without a name or a reason.
   */
  async discard(
    filter: DeadLetterFilter,
    change: ManualChange,
    options: { readonly limit?: number } & Confirmed = {},
  ): Promise<number> {
    const checked = checkFilter('discard', filter, DEAD_LETTER_FILTER);
    checkChange('discard', change);
    checkOptions('discard()', options, { limit: true, confirmedIds: 'opaque' });
    const limit = wholeNumber('limit', options.limit, NO_LIMIT, 1, NO_LIMIT);
    return this.wakeDispatchers(await this.store.discard(checked, change, limit, options.confirmedIds));
  }

  private wakeDispatchers({ count, destinations }: ChangedDeliveries): number {
    for (const destination of destinations) this.emitted.announce(destination);
    return count;
  }
}
