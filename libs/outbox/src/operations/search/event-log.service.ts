import type { DataSource } from 'typeorm';
import { DataSourceClient } from '../../core/database/application-clients.js';
import { SqlClient, SqlRow } from '../../core/database/sql.js';
import { isInaccessible } from '../../core/database/sql-state.js';
import { OutboxNames } from '../../core/database/table-names.js';
import type { EventHeaders } from '../../core/event/envelope.js';
import { maskStoredEvent } from '../../core/event/sensitive.js';
import { parseTimestamp } from '../../core/event/validation/instantiate.js';
import { checkEventIds, checkFilter, PENDING_FILTER, RETRY_FILTER } from '../../core/manual-changes/filters.js';
import { type Confirmed, changedIn, checkChange, type ManualChange } from '../../core/manual-changes/manual-change.js';
import { readAccess } from '../../core/scheduled/scheduled-tables.js';
import type { LocalNotifier } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { DAY_MS, wallClockMs } from '../../core/support/timing.js';
import { withReserve } from '../../core/transaction/connection/borrowers.js';
import { findActionsSql } from '../audit/audit.sql.js';
import { auditValues } from '../audit/record-operation.js';
import { queryRows } from '../query-rows.js';
import { findTenants } from '../webhook-tenants.js';
import * as sql from './event-actions.sql.js';
import { EventSearch, hasKey, withoutJit } from './event-search.js';
import {
  type DiscardedPending,
  EVENT_STATES,
  type EventFilter,
  type EventPage,
  type EventState,
  type EventTimeline,
  type FailureGroup,
  type FoundEvent,
  type PendingCount,
  type PendingFilter,
  type RetryFilter,
  type TimelineStep,
  UngroupedFailures,
} from './event-views.js';
import {
  FIND_HOLDS,
  findHoldsSql,
  findPostponementsSql,
  type Hold,
  PROBE_NOW,
  probeNowSql,
} from './held-deliveries.sql.js';
import { InboxOutcomes } from './inbox-outcomes.js';
import { countScheduledSql, readPayloadSql } from './search-events.sql.js';
import type { SearchIndex } from './search-index.js';
import { consumerStep, type DeliveryAction, isOfListener, timelineSteps, worstFirst } from './timeline-steps.js';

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

const CURSOR = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z)_[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

/** Finds events, shows what happened to them, and retries, discards or cancels them. Changes are recorded in the audit log. */
export class EventLogService {
  /** The quoted, schema-qualified name of the event log, for use in SQL. */
  readonly table: string;
  /** @internal Runs single statements outside the caller's transaction, for the tables of WebhooksModule. */
  readonly statements: SqlClient;
  /** @internal Like `statements`, for background work that a transaction may wait for. It never waits for an exhausted pool. */
  readonly awaitedStatements: SqlClient;
  private readonly client: SqlClient;
  private readonly searches: EventSearch;

  constructor(
    dataSource: DataSource,
    private readonly names: OutboxNames,
    private readonly index: SearchIndex,
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: LocalNotifier<string>,
  ) {
    this.table = names.event;
    this.statements = new DataSourceClient(dataSource);
    this.awaitedStatements = new DataSourceClient(dataSource, 0, 'always');
    this.client = withoutJit(dataSource);
    this.searches = new EventSearch(dataSource, names, index);
  }

  /** @internal Lets a method of WebhooksModule use the reserve of an exhausted pool, which its caller may be holding. */
  withReserve<T>(work: () => Promise<T>): Promise<T> {
    return withReserve(work);
  }

  /**
   * Returns the matching entries, newest first. If no index serves the filter and it has no `emittedAfter`, the search goes
   * back as far as the time budget allows. If that runs out, `searchedFrom` says where it stopped, and `next` continues there.
   *
   * @param options.limit 1 to 10,000, default 50.
   * @param options.after `next` of the previous page.
   * @param options.timeBudgetMs 1 to a day, default 5,000.
   * @param options.includeInFlight with the state `pending`, also returns the events that are being sent.
   */
  async search(
    given: EventFilter = {},
    options: {
      readonly limit?: number;
      readonly after?: string;
      readonly timeBudgetMs?: number;
      readonly includeInFlight?: boolean;
    } = {},
  ): Promise<EventPage> {
    const filter = checkedFilter(given);
    const limit = wholeNumber('limit', options.limit, 50, 1, 10_000);
    const budgetMs = wholeNumber('timeBudgetMs', options.timeBudgetMs, TIME_BUDGET_MS, 1, DAY_MS);
    checkCursor(options.after);
    const timeBudgetMs = filter.emittedAfter === undefined ? budgetMs : undefined;
    const includeInFlight = options.includeInFlight === true && filter.state === 'pending';
    const page = await this.searches.page(filter, { limit, after: options.after, includeInFlight, timeBudgetMs });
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
    const values = [event.id, deliveries.map(({ destination }) => destination)];
    const actions = await queryRows<DeliveryAction>(this.client, findActionsSql(this.names), values).catch((error) => {
      if (isInaccessible(error)) return [];
      throw error;
    });
    const steps: TimelineStep[] = [];
    for (const delivery of deliveries) {
      const head = delivery.waitsBehind === undefined ? undefined : await this.find(delivery.waitsBehind);
      steps.push(...timelineSteps(event, delivery, actions, head));
    }
    const { caused, notes } = await this.causedBy(event);
    if (steps.length === 0 && event.cancellation === undefined)
      notes.push('The event has no destination. Deliveries by an external relay are not recorded.');
    return { ...event, deliveries, steps, consumerSteps, caused, notes };
  }

  /** How many events are scheduled; 10,000 stands for that many or more. Undefined if the role has no grant on them. */
  async countScheduled(): Promise<number | undefined> {
    const { isGranted, isUsed } = await readAccess(this.client, this.names);
    if (!isUsed) return 0;
    if (!isGranted) return undefined;
    return Number((await this.client.query(countScheduledSql(this.names), [MOST_COUNTED])).rows[0]?.total);
  }

  /** How many messages the inboxes in this database have parked, up to 10,000. Undefined if the role can read no inbox. */
  async countParked(): Promise<number | undefined> {
    return (await InboxOutcomes.find(this.client, this.names)).countParked(MOST_COUNTED);
  }

  /** The payload as JSON text, with sensitive fields masked, and the headers. No other method returns them. */
  async payload(eventId: string): Promise<{ payload: string; headers: EventHeaders } | undefined> {
    checkEventIds([eventId]);
    const { scheduled, event } = this.names;
    const { isGranted } = await readAccess(this.client, this.names);
    // The schedule is read first, so that an event that becomes due meanwhile is still found.
    for (const table of isGranted ? [scheduled, event] : [event]) {
      const [row] = (await this.client.query(readPayloadSql(this.names, table), [eventId])).rows;
      if (row) return maskStoredEvent({ payload: String(row.payload), headers: JSON.parse(String(row.headers)) });
    }
    return undefined;
  }

  /**
   * Retrying events and dead letters by destination, endpoint and cause, largest group first.
   *
   * @param options.limit 1 to 100,000, default 100.
   */
  async failures(
    options: { readonly destination?: string; readonly endpoint?: string; readonly limit?: number } = {},
  ): Promise<readonly FailureGroup[]> {
    const limit = wholeNumber('limit', options.limit, 100, 1, 100_000);
    return queryRows(this.client, sql.groupFailuresSql(this.names), [options.destination, limit, options.endpoint]);
  }

  /** @internal The failed deliveries that `failures()` does not list; undefined if there is none. */
  async countUngroupedFailures(endpoint: string | undefined): Promise<UngroupedFailures | undefined> {
    const rows = await queryRows<UngroupedFailures>(this.client, sql.countUngroupedFailuresSql(this.names), [endpoint]);
    return rows.find(({ inFlight, postponed }) => inFlight + postponed > 0);
  }

  /** How many deliveries `retryNow` would change. */
  async countRetrying(filter: RetryFilter): Promise<number> {
    const values = sql.COUNT_RETRYING.values(checkFilter('countRetrying', filter, RETRY_FILTER), {});
    return Number((await this.client.query(sql.countRetryingSql(this.names), values)).rows[0]?.total);
  }

  /** @internal As `countRetrying`, with the ids for `confirmedIds`. */
  async findRetrying(filter: RetryFilter): Promise<readonly string[]> {
    const values = sql.COUNT_RETRYING.values(checkFilter('countRetrying', filter, RETRY_FILTER), {});
    return (await this.client.query(sql.listRetryingSql(this.names), values)).rows.map(({ id }) => String(id));
  }

  /**
   * Ends the backoff of retrying deliveries. An open circuit breaker that holds a selected delivery gets its probe at once,
   * even during a `Retry-After`. Attempt counts, order and an operator's pause still apply.
   *
   * @param options.perSecond how many become due each second, postponed ones included; 1 to 10,000, default unlimited.
   * @returns how many were selected.
   * @throws ConfigurationError for an empty or invalid filter, or a change without a name or a reason.
   */
  async retryNow(
    filter: RetryFilter,
    change: ManualChange,
    options: { readonly perSecond?: number } & Confirmed = {},
  ): Promise<number> {
    checkChange('retryNow', change);
    checkOptions('retryNow()', options, { perSecond: true, confirmedIds: 'opaque' });
    const checked = checkFilter('retryNow', filter, RETRY_FILTER);
    const perSecond = wholeNumber('perSecond', options.perSecond, 0, 0, 10_000);
    const spacingMs = perSecond === 0 ? 0 : 1000 / perSecond;
    const { confirmedIds } = options;
    const values = sql.RETRY_NOW.values(checked, { ...auditValues(change, checked), spacingMs, confirmedIds });
    const { count, destinations } = changedIn((await this.client.query(sql.retryNowSql(this.names), values)).rows);
    const probed = await this.probeNow(checked, change, { isRecorded: count > 0 });
    for (const destination of new Set([...destinations, ...probed])) this.emitted.announce(destination);
    return count;
  }

  /** @internal What keeps the selected pending deliveries from being sent, even if they are due. */
  findHolds(filter: RetryFilter): Promise<readonly Hold[]> {
    return queryRows(this.client, findHoldsSql(this.names), FIND_HOLDS.values(filter, {}));
  }

  /** @internal By delivery id, the last error of the failing endpoint or host for which a delivery is postponed. */
  async findPostponements(deliveryIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
    if (deliveryIds.length === 0) return new Map();
    const { rows } = await this.statements.query(findPostponementsSql(this.names), [deliveryIds]).catch((error) => {
      if (isInaccessible(error)) return { rows: [] };
      throw error;
    });
    return new Map(rows.map(({ id, error }) => [String(id), String(error)]));
  }

  /** @internal Adds the tenant to each item whose endpoint belongs to WebhooksModule. */
  async withTenants<Item extends { readonly endpoint?: string | undefined }>(
    items: readonly Item[],
  ): Promise<(Item & { readonly tenant?: string })[]> {
    const labels = items.flatMap(({ endpoint }) => endpoint ?? []);
    // A policy of that table may need a tenant, which an operator does not have.
    const tenants = await findTenants(this.statements, labels).catch(() => undefined);
    return items.map((item) => {
      const tenant = tenants?.get(item.endpoint ?? '');
      return tenant === undefined ? item : { ...item, tenant };
    });
  }

  /** Returns the destinations whose probes are due now. */
  private async probeNow(filter: RetryFilter, change: ManualChange, audit: { isRecorded: boolean }): Promise<string[]> {
    const values = PROBE_NOW.values(filter, { ...auditValues(change, filter), ...audit });
    const { rows } = await this.client.query(probeNowSql(this.names), values);
    return rows.map(({ destination }) => String(destination));
  }

  /** How many deliveries `discardPending` would discard, and how many it would skip. */
  async countPending(filter: PendingFilter): Promise<PendingCount> {
    const { ids, ...left } = await this.findPending(filter);
    return { discardable: ids.length, ...left };
  }

  /** @internal As `countPending`, with the ids for `confirmedIds`. */
  async findPending(filter: PendingFilter): Promise<FoundPending> {
    const values = sql.COUNT_PENDING.values(checkedPendingFilter('countPending', filter), {});
    const [row] = (await this.client.query(sql.countPendingSql(this.names), values)).rows;
    return { ids: row?.ids as string[], ...skippedCounts(row) }; // a text[]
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
    checkOptions('discardPending()', options, { limit: true, confirmedIds: 'opaque' });
    const limit = wholeNumber('limit', options.limit, NO_LIMIT, 1, NO_LIMIT);
    const { confirmedIds } = options;
    const values = sql.DISCARD_PENDING.values(checked, { ...auditValues(change, checked), limit, confirmedIds });
    const [row] = (await this.client.query(sql.discardPendingSql(this.names), values)).rows;
    for (const destination of JSON.parse(String(row?.destinations))) this.emitted.announce(destination);
    return { discarded: Number(row?.discarded), ...skippedCounts(row) };
  }

  /** Deletes a scheduled event. @returns false if it is not scheduled, or has already entered the log. */
  async cancel(eventId: string, change: ManualChange): Promise<boolean> {
    checkEventIds([eventId]);
    checkChange('cancel', change);
    const values = sql.CANCEL_EVENT.values({ eventId, ...auditValues(change, { eventId }) });
    return (await this.client.query(sql.cancelScheduledSql(this.names), values)).rows.length > 0;
  }

  /**
   * Builds the search index concurrently, or resumes an interrupted build. The role must own the log. It waits for open
   * transactions, so do not call it inside one.
   *
   * @param options.destination builds a smaller index instead, for searches by this destination and a correlation id.
   * @returns false if the index already existed.
   */
  async createIndex(options?: { readonly destination?: string }): Promise<boolean> {
    if (await this.index.exists(options?.destination)) return false;
    await this.index.create(options?.destination);
    return true;
  }

  /** Finds the events that an event caused. Always searches the first day, and later days within a time budget. */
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

interface FoundPending extends Omit<PendingCount, 'discardable'> {
  /** The deliveries that can be discarded. */
  readonly ids: readonly string[];
}

function skippedCounts(row: SqlRow | undefined): Omit<PendingCount, 'discardable'> {
  const unlabeled = Number(row?.unlabeled);
  return { inFlight: Number(row?.in_flight), ...(unlabeled > 0 && { unlabeled }) };
}

/** Reads a state as it is typed, such as `In flight`. @throws ConfigurationError for an unknown state. */
export function eventState(text: string): EventState | 'parked' {
  const name = text.trim().toLowerCase().replaceAll(/[ _]/g, '-');
  const state = EVENT_STATES.find((known) => known === name);
  if (state !== undefined) return state;
  throw new ConfigurationError(`${JSON.stringify(text)} is not a state. Use one of: ${EVENT_STATES.join(', ')}.`);
}

/** @throws ConfigurationError for a filter that cannot match anything. */
function checkedFilter(filter: EventFilter): EventFilter {
  const { eventId, state, emittedAfter, emittedBefore } = filter;
  if (eventId !== undefined) checkEventIds([eventId]);
  for (const [name, time] of Object.entries({ emittedAfter, emittedBefore })) {
    if (time !== undefined && !Number.isFinite(time?.getTime?.()))
      throw new ConfigurationError(`"${name}" must be a valid Date.`);
  }
  if (emittedAfter !== undefined && emittedBefore !== undefined && emittedAfter >= emittedBefore) {
    throw new ConfigurationError('The time range is empty: its start must be earlier than its end.');
  }
  return state === undefined ? filter : { ...filter, state: eventState(state) };
}

function checkCursor(after: string | undefined): void {
  if (after === undefined || parseTimestamp(CURSOR.exec(after)?.[1] ?? '') !== undefined) return;
  throw new ConfigurationError(`${JSON.stringify(after)} is not a cursor. Pass "next" of the previous page.`);
}
