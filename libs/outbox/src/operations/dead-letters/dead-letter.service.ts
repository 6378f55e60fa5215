import { maskStoredEvent } from '../../core/event/sensitive/mask.js';
import { checkDeliveryIds, checkFilter } from '../../core/manual-changes/check-filter.js';
import { DEAD_LETTER_FILTER } from '../../core/manual-changes/filters.js';
import {
  type ChangedDeliveries,
  type Confirmed,
  checkChange,
  type ManualChange,
} from '../../core/manual-changes/manual-change.js';
import type { Signal } from '../../core/support/background.js';
import { wholeNumber } from '../../core/support/options.js';
import {
  type DeadLetter,
  type DeadLetterDetails,
  type DeadLetterFilter,
  PostgresDeadLetterStore,
} from './dead-letter-store.js';

const MAX_LISTED = 10_000;
/** PostgreSQL's largest integer. */
const NO_LIMIT = 2_147_483_647;

/** Limits the size and rate of a redrive. */
export interface RedriveOptions extends Confirmed {
  /** Dead letters per second; 1 to 10,000, default unlimited. */
  readonly perSecond?: number;
  /** Maximum number of dead letters, oldest first; default all. */
  readonly limit?: number;
}

/** Lists, redrives and discards dead letters. Changes are recorded in the audit log. */
export class DeadLetterService {
  constructor(
    private readonly store: PostgresDeadLetterStore,
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: Signal<string>,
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

  /** When the oldest selected event was emitted. Compare it with the consumers' dedupe window before a redrive. */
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
   * its aggregate is sent before the aggregate's later events.
   *
   * @returns the number of redriven dead letters.
   * @throws ConfigurationError for an empty or invalid filter, or a change without a name or a reason.
   */
  async redrive(filter: DeadLetterFilter, change: ManualChange, options: RedriveOptions = {}): Promise<number> {
    const checked = checkFilter('redrive', filter, DEAD_LETTER_FILTER);
    checkChange('redrive', change);
    const perSecond = wholeNumber('perSecond', options.perSecond, 0, 0, 10_000);
    const limit = wholeNumber('limit', options.limit, NO_LIMIT, 1, NO_LIMIT);
    const spacingMs = perSecond === 0 ? 0 : 1000 / perSecond;
    return this.wakeDispatchers(
      await this.store.redrive(checked, change, { limit, spacingMs, confirmedIds: options.confirmedIds }),
    );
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
    const limit = wholeNumber('limit', options.limit, NO_LIMIT, 1, NO_LIMIT);
    return this.wakeDispatchers(await this.store.discard(checked, change, limit, options.confirmedIds));
  }

  private wakeDispatchers({ count, destinations }: ChangedDeliveries): number {
    for (const destination of destinations) this.emitted.announce(destination);
    return count;
  }
}
