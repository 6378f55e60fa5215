import { wholeNumber } from '../../config/index.js';
import { ConfigurationError } from '../../errors/index.js';
import { type EventHeaders, maskStoredEvent } from '../../event/index.js';
import { type Signal, wallClockMs } from '../../runtime/index.js';
import type { ManualChange } from '../../store/audit/index.js';
import { DAY_MS } from '../../store/partitions/index.js';
import {
  type DiscardedPending,
  type EventFilter,
  type EventPage,
  type EventTimeline,
  type FailureGroup,
  type FoundEvent,
  type PendingCount,
  type PendingFilter,
  type PostgresSearchStore,
  type RetryFilter,
  type SearchIndex,
  startOf,
  type TimelineStep,
} from '../../store/search/index.js';
import { checkChange, checkCondition, checkEventIds } from '../check-change.js';
import { checkCursor, checkedFilter } from './check-event-filter.js';
import { checkedPendingFilter } from './check-pending-filter.js';
import { timelineSteps } from './timeline-steps.js';

export const EVENT_NOT_FOUND =
  'This outbox has no such event. It may be uncommitted, canceled, erased, removed by retention, or from another service.';

const RECENT_MS = 300_000;
/** PostgreSQL's largest integer. */
const NO_LIMIT = 2_147_483_647;
const INDEX_ADVICE = 'Run "outbox events index" once to search the whole log.';

/** Finds events, shows what happened to them, and retries, discards or cancels them. Changes are recorded in the audit log. */
export class EventLogService {
  constructor(
    private readonly store: PostgresSearchStore,
    private readonly index: SearchIndex,
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: Signal<string>,
  ) {}

  /**
   * Returns the matching entries, newest first. Without `emittedAfter`, a filter that no index serves covers 24 hours; `searchedFrom` is then set.
   *
   * @param options.limit 1 to 10,000, default 50.
   * @param options.after `next` of the previous page.
   */
  async search(
    given: EventFilter = {},
    options: { readonly limit?: number; readonly after?: string } = {},
  ): Promise<EventPage> {
    const filter = checkedFilter(given);
    const limit = wholeNumber('limit', options.limit, 50, 1, 10_000);
    checkCursor(options.after);
    const hasKey = (filter.aggregateId ?? filter.correlationId ?? filter.causationId) !== undefined;
    const isScan =
      filter.eventId === undefined && startOf(filter) === 'log' && !(hasKey && (await this.index.exists()));
    const endMs = Math.min(filter.emittedBefore?.getTime() ?? Number.POSITIVE_INFINITY, wallClockMs());
    const from = isScan && filter.emittedAfter === undefined ? new Date(endMs - DAY_MS) : undefined;
    const { isGranted, isUsed } = await this.store.scheduledAccess();
    const request = { limit: limit + 1, after: options.after, from, readsScheduled: isGranted };

    // On a busy log, the last minutes fill the page, which saves sorting the whole day.
    const recent =
      from !== undefined && !hasKey
        ? await this.store.search({ ...filter, emittedAfter: new Date(endMs - RECENT_MS) }, request)
        : [];
    const rows = recent.length > limit ? recent : await this.store.search(filter, request);

    const notes: string[] = [];
    if (from !== undefined) {
      const range = filter.emittedBefore === undefined ? 'the last 24 hours' : 'the last 24 hours of the range';
      notes.push(`Only ${range} were searched. Set a start time to include older events.`);
      if (hasKey) notes.push(INDEX_ADVICE);
    }
    if (isUsed && !isGranted)
      notes.push('Scheduled events were not searched: this database role has no grant on them.');
    const next = rows.length > limit ? rows[limit - 1]?.cursor : undefined;
    return { events: rows.slice(0, limit).map(({ event }) => event), next, searchedFrom: from, notes };
  }

  /** Returns the timeline of an event, or undefined if it is neither logged nor scheduled. */
  async timeline(eventId: string): Promise<EventTimeline | undefined> {
    const event = await this.find(eventId);
    if (event === undefined) return undefined;
    const steps: TimelineStep[] = [];
    for (const delivery of event.deliveries) {
      const head = delivery.waitsBehind === undefined ? undefined : await this.find(delivery.waitsBehind);
      steps.push(...timelineSteps(event, delivery, head));
    }
    const endMs = event.emittedAt.getTime() + DAY_MS;
    const range = (await this.index.exists())
      ? undefined
      : { emittedAfter: event.emittedAt, emittedBefore: new Date(endMs) };
    const caused = await this.search({ causationId: event.id, ...range });
    const notes = [...caused.notes];
    if (range !== undefined && endMs < wallClockMs())
      notes.push('Caused events were searched only in the 24 hours after this event.', INDEX_ADVICE);
    if (caused.next !== undefined) notes.push('More events were caused. Search by causation id to list them all.');
    if (steps.length === 0)
      notes.push('The event has no destination. Deliveries by an external relay are not recorded.');
    return { ...event, steps, caused: caused.events, notes };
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
    return this.store.countRetrying(checkedRetry('countRetrying', filter));
  }

  /**
   * Ends the backoff of retrying deliveries. Attempt counts, order, pauses and the circuit breaker still apply.
   *
   * @returns how many are due now.
   * @throws ConfigurationError for an empty filter, or a change without a name or a reason.
   */
  async retryNow(filter: RetryFilter, change: ManualChange): Promise<number> {
    checkChange('retryNow', change);
    const { count, destinations } = await this.store.retryNow(checkedRetry('retryNow', filter), change);
    for (const destination of destinations) this.emitted.announce(destination);
    return count;
  }

  /** How many deliveries `discardPending` would discard, and how many it would skip. */
  async countPending(filter: PendingFilter): Promise<PendingCount> {
    return this.store.countPending(checkedPendingFilter('countPending', filter));
  }

  /**
   * Discards deliveries that are pending, waiting or retrying, and lets the later events of their aggregates continue. The
   * events stay in the event log. Deliveries in flight are skipped and counted. Dead letters are not selected.
   *
   * @param options.limit maximum number, oldest first; default all.
   * @throws ConfigurationError for an empty filter, or a change without a name or a reason.
   */
  async discardPending(
    filter: PendingFilter,
    change: ManualChange,
    options: { readonly limit?: number } = {},
  ): Promise<DiscardedPending> {
    const checked = checkedPendingFilter('discardPending', filter);
    checkChange('discardPending', change);
    const limit = wholeNumber('limit', options.limit, NO_LIMIT, 1, NO_LIMIT);
    const { destinations, ...result } = await this.store.discardPending(checked, change, limit);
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

  private async find(eventId: string): Promise<FoundEvent | undefined> {
    checkEventIds([eventId]);
    return (await this.search({ eventId }, { limit: 1 })).events[0];
  }
}

/** A search filter is assignable to a retry filter. Ignoring its other conditions would widen the change. */
function checkedRetry(action: string, { eventId, destination, endpoint, cause, ...rest }: RetryFilter): RetryFilter {
  const [other] = Object.entries(rest).find(([, value]) => value !== undefined) ?? [];
  if (other !== undefined)
    throw new ConfigurationError(
      `${action}() cannot filter by "${other}". Use eventId, destination, endpoint or cause.`,
    );
  const filter = { eventId, destination, endpoint, cause };
  checkCondition(action, filter);
  return checkedFilter(filter);
}
