import type { EventHeaders } from '../../core/event/envelope.js';
import { maskStoredEvent } from '../../core/event/sensitive/mask.js';
import type { Confirmed, ManualChange } from '../../core/manual-changes/manual-change.js';
import { ConfigurationError } from '../../core/support/errors/startup-errors.js';
import { DAY_MS, wallClockMs } from '../../core/support/runtime/clock.js';
import type { Signal } from '../../core/support/runtime/signal.js';
import { wholeNumber } from '../../core/support/runtime/whole-number.js';
import { checkChange, checkEventIds, checkFilter } from '../check-change.js';
import { PENDING_FILTER, RETRY_FILTER } from '../health/conditions.js';
import { checkCursor, checkedFilter } from './check-event-filter.js';
import { EventSearch, hasKey } from './event-search.js';
import type {
  DiscardedPending,
  EventFilter,
  EventPage,
  EventTimeline,
  FailureGroup,
  FoundEvent,
  PendingCount,
  PendingFilter,
  RetryFilter,
  TimelineStep,
} from './event-views.js';
import type { FoundPending, PostgresSearchStore } from './postgres-search-store.js';
import type { SearchIndex } from './search-index.js';
import { consumerStep, isOfListener, timelineSteps, worstFirst } from './timeline-steps.js';

export const EVENT_NOT_FOUND =
  'This outbox has no such event. It may be uncommitted, erased, removed by retention, or from another service.';

export const PENDING_STATES: readonly NonNullable<PendingFilter['state']>[] = ['pending', 'waiting', 'retrying'];

const TIME_BUDGET_MS = 5000;
/** A timeline should open quickly, and few events are caused more than a day later. */
const LATE_CAUSED_BUDGET_MS = 1000;
const MOST_CAUSED = 50;
const MOST_COUNTED = 10_000;
/** PostgreSQL's largest integer. */
const NO_LIMIT = 2_147_483_647;
const INDEX_ADVICE = 'Run "outbox events index" to make this search fast.';

/** Finds events, shows what happened to them, and retries, discards or cancels them. Changes are recorded in the audit log. */
export class EventLogService {
  private readonly searches: EventSearch;

  constructor(
    private readonly store: PostgresSearchStore,
    private readonly index: SearchIndex,
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: Signal<string>,
  ) {
    this.searches = new EventSearch(store, index);
  }

  /**
   * Returns the matching entries, newest first. If no index serves the filter and it has no `emittedAfter`, the search goes
   * back as far as the time budget allows. If that runs out, `searchedFrom` says where it stopped, and `next` continues there.
   *
   * @param options.limit 1 to 10,000, default 50.
   * @param options.after `next` of the previous page.
   * @param options.timeBudgetMs 1 to a day, default 5,000.
   */
  async search(
    given: EventFilter = {},
    options: { readonly limit?: number; readonly after?: string; readonly timeBudgetMs?: number } = {},
  ): Promise<EventPage> {
    const filter = checkedFilter(given);
    const limit = wholeNumber('limit', options.limit, 50, 1, 10_000);
    const budgetMs = wholeNumber('timeBudgetMs', options.timeBudgetMs, TIME_BUDGET_MS, 1, DAY_MS);
    checkCursor(options.after);
    const timeBudgetMs = filter.emittedAfter === undefined ? budgetMs : undefined;
    const page = await this.searches.page(filter, { limit, after: options.after, timeBudgetMs });
    if (page.searchedFrom === undefined) return page;
    const stop = `The search ran out of time at ${inSeconds(page.searchedFrom)}. Earlier events have not been searched yet.`;
    return { ...page, notes: [stop, ...(hasKey(filter) ? [INDEX_ADVICE] : []), ...page.notes] };
  }

  /** Returns the timeline of an event, or undefined if it is not logged, scheduled or recorded as canceled. */
  async timeline(eventId: string): Promise<EventTimeline | undefined> {
    const event = await this.find(eventId);
    if (event === undefined) return undefined;
    const deliveries = worstFirst(event.deliveries);
    const consumerSteps = worstFirst(event.consumers ?? [])
      .filter((outcome) => !deliveries.some((delivery) => isOfListener(outcome, delivery)))
      .map(consumerStep);
    const steps: TimelineStep[] = [];
    for (const delivery of deliveries) {
      const head = delivery.waitsBehind === undefined ? undefined : await this.find(delivery.waitsBehind);
      steps.push(...timelineSteps(event, delivery, head));
    }
    const { caused, notes } = await this.causedBy(event);
    if (steps.length === 0 && event.cancellation === undefined)
      notes.push('The event has no destination. Deliveries by an external relay are not recorded.');
    return { ...event, deliveries, steps, consumerSteps, caused, notes };
  }

  /** How many events are scheduled; 10,000 stands for that many or more. Undefined if the role has no grant on them. */
  countScheduled(): Promise<number | undefined> {
    return this.store.countScheduled(MOST_COUNTED);
  }

  /** How many messages the inboxes in this database have parked, up to 10,000. Undefined if the role can read no inbox. */
  async countParked(): Promise<number | undefined> {
    return (await this.store.inboxes()).countParked(MOST_COUNTED);
  }

  /** The payload as JSON text, with sensitive fields masked, and the headers. No other method returns them. */
  async payload(eventId: string): Promise<{ payload: string; headers: EventHeaders } | undefined> {
    checkEventIds([eventId]);
    const stored = await this.store.payload(eventId);
    return stored && maskStoredEvent(stored);
  }

  /**
   * Retrying events and dead letters by destination, endpoint and cause, largest group first.
   *
   * @param options.limit 1 to 100,000, default 100.
   */
  async failures(
    options: { readonly destination?: string; readonly endpoint?: string; readonly limit?: number } = {},
  ): Promise<readonly FailureGroup[]> {
    return this.store.failures(options, wholeNumber('limit', options.limit, 100, 1, 100_000));
  }

  /** How many deliveries `retryNow` would change. */
  async countRetrying(filter: RetryFilter): Promise<number> {
    return this.store.countRetrying(checkFilter('countRetrying', filter, RETRY_FILTER));
  }

  /**
   * Ends the backoff of retrying deliveries. Attempt counts, order, pauses and the circuit breaker still apply.
   *
   * @returns how many are due now.
   * @throws ConfigurationError for an empty or invalid filter, or a change without a name or a reason.
   */
  async retryNow(filter: RetryFilter, change: ManualChange): Promise<number> {
    checkChange('retryNow', change);
    const { count, destinations } = await this.store.retryNow(checkFilter('retryNow', filter, RETRY_FILTER), change);
    for (const destination of destinations) this.emitted.announce(destination);
    return count;
  }

  /** How many deliveries `discardPending` would discard, and how many it would skip. */
  async countPending(filter: PendingFilter): Promise<PendingCount> {
    const { ids, ...left } = await this.findPending(filter);
    return { discardable: ids.length, ...left };
  }

  /** @internal As `countPending`, with the ids for `confirmedIds`. */
  async findPending(filter: PendingFilter): Promise<FoundPending> {
    return this.store.findPending(checkedPendingFilter('countPending', filter));
  }

  /**
   * Discards deliveries that are pending, waiting or retrying, and lets the later events of their aggregates continue. The
   * events stay in the event log. Deliveries in flight are skipped and counted. Dead letters are not selected.
   *
   * @param options.limit maximum number, oldest first; default all.
   * @throws ConfigurationError for an empty or invalid filter, or a change without a name or a reason.
   */
  async discardPending(
    filter: PendingFilter,
    change: ManualChange,
    options: { readonly limit?: number } & Confirmed = {},
  ): Promise<DiscardedPending> {
    const checked = checkedPendingFilter('discardPending', filter);
    checkChange('discardPending', change);
    const limit = wholeNumber('limit', options.limit, NO_LIMIT, 1, NO_LIMIT);
    const { destinations, ...result } = await this.store.discardPending(checked, change, limit, options.confirmedIds);
    for (const destination of destinations) this.emitted.announce(destination);
    return result;
  }

  /** Deletes a scheduled event. @returns false if it is not scheduled, or has already entered the log. */
  async cancel(eventId: string, change: ManualChange): Promise<boolean> {
    checkEventIds([eventId]);
    checkChange('cancel', change);
    return this.store.cancel(eventId, change);
  }

  /**
   * Builds the search index concurrently, or resumes an interrupted build. The role must own the log. It waits for open
   * transactions, so do not call it inside one.
   *
   * @returns false if the index already existed.
   */
  async createIndex(): Promise<boolean> {
    if (await this.index.exists()) return false;
    await this.index.create();
    return true;
  }

  /** The day after the event is always searched, and the time since then as far as the budget allows. */
  private async causedBy({ id, emittedAt }: FoundEvent): Promise<{ caused: FoundEvent[]; notes: string[] }> {
    const dayLater = new Date(emittedAt.getTime() + DAY_MS);
    const isOld = dayLater.getTime() < wallClockMs();
    const lateRequest = { limit: MOST_CAUSED, timeBudgetMs: LATE_CAUSED_BUDGET_MS };
    const late = isOld ? await this.searches.page({ causationId: id, emittedAfter: dayLater }, lateRequest) : undefined;
    const firstDay = { causationId: id, emittedAfter: emittedAt, emittedBefore: dayLater };
    const early = await this.searches.page(firstDay, { limit: MOST_CAUSED });

    const notes = [...new Set([...early.notes, ...(late?.notes ?? [])])];
    if (late?.searchedFrom !== undefined && late.searchedFrom > dayLater) {
      const gap = `${inSeconds(dayLater)} and ${inSeconds(late.searchedFrom)}`;
      notes.push(`Events that it caused between ${gap} were not searched.`, INDEX_ADVICE);
    }
    if (early.next !== undefined || (late?.next !== undefined && late.searchedFrom === undefined))
      notes.push('More events were caused. Search by causation id to list them all.');
    return { caused: [...(late?.events ?? []), ...early.events], notes };
  }

  private async find(eventId: string): Promise<FoundEvent | undefined> {
    checkEventIds([eventId]);
    return (await this.search({ eventId }, { limit: 1 })).events[0];
  }
}

function inSeconds(time: Date): string {
  return time.toISOString().replace(/\.\d+Z$/, 'Z');
}

function checkedPendingFilter(action: string, filter: PendingFilter): PendingFilter {
  const checked = checkedFilter(checkFilter(action, filter, PENDING_FILTER));
  const state = PENDING_STATES.find((known) => known === checked.state);
  if (state === checked.state) return { ...checked, state };
  throw new ConfigurationError(
    `${action}() cannot select the state "${checked.state}". Use one of: ${PENDING_STATES.join(', ')}.`,
  );
}
