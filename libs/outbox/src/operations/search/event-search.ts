import type { DataSource } from 'typeorm';
import { inLibraryTransaction } from '../../core/database/library-transaction.js';
import { type SqlClient } from '../../core/database/sql.js';
import { isCanceled, isInaccessible } from '../../core/database/sql-state.js';
import { OutboxNames } from '../../core/database/table-names.js';
import { EVENT_ID } from '../../core/manual-changes/filters.js';
import { readAccess } from '../../core/scheduled/scheduled-tables.js';
import { DAY_MS, monotonicMs, wallClockMs } from '../../core/support/timing.js';
import { findBackfillSql, WEBHOOK_DESTINATIONS } from '../backfill/backfill.sql.js';
import { type EventFilter, type EventPage, FoundEvent } from './event-views.js';
import { InboxOutcomes, MOST_INBOXES } from './inbox-outcomes.js';
import {
  compareStartsSql,
  type Join,
  readRecentStartSql,
  SEARCH_EVENTS,
  SearchStart,
  searchEventsSql,
} from './search-events.sql.js';
import type { SearchIndex } from './search-index.js';

/** The minimum timeout for searching canceled events, so that a small audit log is read even with a tiny budget. */
const SHORTEST_AUDIT_TIMEOUT_MS = 1000;

const RECENT_DELIVERIES = 2000;
const FIRST_COUNT = 1000;
const COUNT_STEP = 4;

const TIMES: ReadonlySet<string> = new Set(['at', 'emittedAt', 'dueAt', 'nextAttemptAt', 'finishedAt']);

interface SearchRequest {
  readonly limit: number;
  /** The cursor of the last event of the previous page: its time and id, joined by `_`. */
  readonly after?: string;
  /** The earliest emit time, in addition to that of the filter. */
  readonly from?: Date;
  /** The candidates for the state `parked`. */
  readonly parkedIds?: readonly string[];
  readonly includeInFlight?: boolean;
  readonly hasBackfill?: boolean;
  readonly timeoutMs?: number;
  readonly join?: Join;
}

interface FoundRow {
  readonly cursor: string;
  readonly event: FoundEvent;
}

interface PageRequest {
  readonly limit: number;
  readonly after?: string;
  readonly includeInFlight?: boolean;
  /** Undefined to read the whole range, however long that takes. */
  readonly timeBudgetMs?: number;
}

interface Matches {
  readonly rows: readonly FoundRow[];
  /** What could not be searched. */
  readonly note?: string;
  readonly stoppedAt?: Date;
}

/** Merges scheduled, canceled and logged events into one page, and adds what consumers did with them. */
export class EventSearch {
  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
    private readonly index: SearchIndex,
  ) {}

  /** Returns one page. Each caller adds its own note about `searchedFrom`, because the meaning differs by caller. */
  async page(filter: EventFilter, { limit, after, includeInFlight, timeBudgetMs }: PageRequest): Promise<EventPage> {
    const inboxes = await InboxOutcomes.find(withoutJit(this.dataSource), this.names);
    const parkedIds = filter.state === 'parked' ? await inboxes.parkedEventIds() : undefined;
    const request = { limit: limit + 1, after, parkedIds, includeInFlight };

    // The schedule is read before the log, so that an event that becomes due meanwhile is still found.
    const scheduled = await this.scheduled(filter, request);
    const logged = await this.logged(filter, { ...request, hasBackfill: await this.hasBackfill(filter) }, timeBudgetMs);
    const isFound = filter.eventId !== undefined && scheduled.rows.length + logged.rows.length > 0;
    const canceled = isFound ? { rows: [] } : await this.canceled(filter, request, timeBudgetMs);

    const { stoppedAt } = logged;
    const stop = stoppedAt && cursorBefore(stoppedAt);
    // Rows older than the point where the log search stopped belong to a later page.
    const rows = newestFirst([...scheduled.rows, ...logged.rows, ...canceled.rows]).filter(
      ({ cursor }) => stop === undefined || cursor > stop,
    );
    const isFull = rows.length > limit;
    const events = rows.slice(0, limit).map(({ event }) => event);
    const outcomes = await inboxes.of(events.map(({ id }) => id));
    return {
      events: events.map((event) => (outcomes.has(event.id) ? { ...event, consumers: outcomes.get(event.id) } : event)),
      next: isFull ? rows[limit - 1]?.cursor : stop,
      searchedFrom: isFull ? undefined : stoppedAt,
      notes: [scheduled.note, canceled.note, ...inboxNotes(inboxes)].filter((note) => note !== undefined),
    };
  }

  private async scheduled(filter: EventFilter, request: SearchRequest): Promise<Matches> {
    if (!canMatch(filter, 'scheduled')) return { rows: [] };
    const { isGranted, isUsed } = await readAccess(withoutJit(this.dataSource), this.names);
    if (isGranted) return { rows: await this.read('scheduled', filter, request) };
    if (!isUsed) return { rows: [] };
    return { rows: [], note: 'Scheduled events were not searched: this database role has no grant on them.' };
  }

  private async canceled(filter: EventFilter, request: SearchRequest, timeBudgetMs?: number): Promise<Matches> {
    if (!canMatch(filter, 'canceled')) return { rows: [] };
    const isBounded = timeBudgetMs !== undefined && (filter.state ?? filter.eventId) === undefined;
    const timeoutMs = isBounded ? Math.max(SHORTEST_AUDIT_TIMEOUT_MS, Math.floor(timeBudgetMs / 2)) : undefined;
    try {
      return { rows: await this.read('canceled', filter, { ...request, timeoutMs }) };
    } catch (error) {
      if (isInaccessible(error))
        return { rows: [], note: 'Canceled events were not searched: this database role cannot read the audit log.' };
      if (!isBounded || !isCanceled(error)) throw error;
      return { rows: [], note: 'The search for canceled events ran out of time. Filter by the state "canceled".' };
    }
  }

  private async logged(filter: EventFilter, request: SearchRequest, timeBudgetMs?: number): Promise<Matches> {
    const start = startOf(filter);
    if (start === 'scheduled' || start === 'canceled') return { rows: [] };
    if ((start === 'queue' || start === 'archive') && (await this.hasShorterChain(start, filter, request)))
      return { rows: await this.read(start, filter, { ...request, join: 'by-chain' }) };
    if (start === 'queue') return { rows: await this.queued(filter, request) };
    const isScan = start === 'log' && filter.eventId === undefined && !(await this.isIndexed(filter, request));
    if (!isScan || timeBudgetMs === undefined) return { rows: await this.read(start, filter, request) };

    const ends = [filter.emittedBefore, request.after === undefined ? undefined : timeOfCursor(request.after)];
    return scanBackwards({
      endMs: Math.min(wallClockMs(), ...ends.flatMap((end) => end?.getTime() ?? [])),
      limit: request.limit,
      timeBudgetMs,
      read: ({ from, before, timeoutMs }) => {
        const after = before === undefined ? request.after : cursorBefore(before);
        return this.read('log', filter, { ...request, from, after, timeoutMs }).catch((error: unknown) => {
          if (timeoutMs !== undefined && isCanceled(error)) return undefined;
          throw error;
        });
      },
    });
  }

  private async hasBackfill({ destination }: EventFilter): Promise<boolean> {
    if (destination === undefined || WEBHOOK_DESTINATIONS.includes(destination)) return false;
    try {
      return (await withoutJit(this.dataSource).query(findBackfillSql(this.names), [destination])).rows.length > 0;
    } catch (error) {
      // A role that cannot read the audit log gets the search that is correct either way.
      if (isInaccessible(error)) return true;
      throw error;
    }
  }

  private async isIndexed(filter: EventFilter, request: SearchRequest): Promise<boolean> {
    return (await this.fitsOwnIndex(filter, request)) || (hasKey(filter) && this.index.exists());
  }

  private async fitsOwnIndex({ destination, correlationId }: EventFilter, request: SearchRequest): Promise<boolean> {
    const fits = typeof destination === 'string' && correlationId !== undefined && !request.hasBackfill;
    return fits && this.index.exists(destination);
  }

  /**
   * Whether it is cheaper to read the events of the correlation id, such as a customer's endpoint, than everyone's
   * deliveries. Both are counted up to a growing limit, so this costs no more than a multiple of the smaller one.
   */
  private async hasShorterChain(
    start: 'queue' | 'archive',
    filter: EventFilter,
    request: SearchRequest,
  ): Promise<boolean> {
    if (!(await this.fitsOwnIndex(filter, request))) return false;
    for (let limit = FIRST_COUNT; ; limit *= COUNT_STEP) {
      const values = [filter.destination, filter.correlationId, limit, filter.state];
      const [row] = (await withoutJit(this.dataSource).query(compareStartsSql(this.names, start), values)).rows;
      if (row?.is_short_chain === true) return true;
      if (row?.is_short_start !== false) return false;
    }
  }

  /** In a long queue, the recent events often fill the page, which saves finding the state and cause of all others. */
  private async queued(filter: EventFilter, request: SearchRequest): Promise<FoundRow[]> {
    const { rows } = await withoutJit(this.dataSource).query(readRecentStartSql(this.names), [RECENT_DELIVERIES]);
    const from = rows[0]?.created_at;
    const recent = from instanceof Date ? await this.read('queue', filter, { ...request, from }) : [];
    return recent.length === request.limit ? recent : this.read('queue', filter, request);
  }

  private async read(start: SearchStart, filter: EventFilter, request: SearchRequest): Promise<FoundRow[]> {
    const { limit, after, from, parkedIds, includeInFlight, hasBackfill, timeoutMs } = request;
    const [afterTime, afterId] = after?.split('_') ?? [];
    const rootEventId = filter.correlationId?.match(EVENT_ID)?.[0];
    const page = { afterTime, afterId, from, limit };
    const values = SEARCH_EVENTS.values(filter, { ...page, rootEventId, parkedIds, includeInFlight, hasBackfill });
    // The index of a destination has no statistics, so the planner would read a million events of one correlation id.
    const isChain = filter.destination !== undefined && filter.correlationId !== undefined;
    const join = request.join ?? (isChain ? 'by-id' : 'planned');
    const { rows } = await withoutJit(this.dataSource, timeoutMs).query(
      searchEventsSql(this.names, start, join),
      values,
    );
    return rows.map((row) => ({ cursor: String(row.cursor), event: JSON.parse(String(row.event), revive) }));
  }
}

/** The table that a search starts from. Only the log needs an index or a time bound. */
function startOf({ state, cause, endpoint }: EventFilter): SearchStart {
  if (state === 'scheduled' || state === 'canceled' || state === 'parked') return state;
  if (state === 'discarded') return 'archive';
  if (state === 'delivered' || state === 'unread') return 'log';
  return (state ?? cause ?? endpoint) === undefined ? 'log' : 'queue';
}

function revive(key: string, value: unknown): unknown {
  if (key === 'sequence') return BigInt(String(value));
  return TIMES.has(key) ? new Date(String(value)) : value;
}

/** Whether the search index would serve the filter. */
export function hasKey({ aggregateId, correlationId, causationId }: EventFilter): boolean {
  return (aggregateId ?? correlationId ?? causationId) !== undefined;
}

/** Causes and endpoints are known only for deliveries in the queue. */
function canMatch({ state, cause, endpoint }: EventFilter, own: 'scheduled' | 'canceled'): boolean {
  return (state ?? own) === own && (cause ?? endpoint) === undefined;
}

/** Keeps the later row of an event that was found twice. Cursors sort as text. */
function newestFirst(rows: readonly FoundRow[]): FoundRow[] {
  const byId = new Map(rows.map((row) => [row.event.id, row]));
  return [...byId.values()].sort((one, other) => (one.cursor < other.cursor ? 1 : -1));
}

function inboxNotes({ denied, hasMore }: InboxOutcomes): string[] {
  const notes: string[] = [];
  if (denied.length > 0)
    notes.push(`A delivered event may still be parked: this database role cannot read the inbox ${denied.join(', ')}.`);
  if (hasMore) notes.push(`Only ${MOST_INBOXES} of the inboxes in this database were read.`);
  return notes;
}

// A cursor is the emit time of an event in microseconds and its id, joined by `_`. A search continues with what sorts before it.

/** The cursor that continues with the events emitted before a time. */
function cursorBefore(time: Date): string {
  return `${time.toISOString().replace('Z', '000Z')}_00000000-0000-0000-0000-000000000000`;
}

/** Rounded down to milliseconds. */
function timeOfCursor(cursor: string): Date {
  return new Date(cursor.slice(0, cursor.indexOf('_')));
}

/**
 * Runs each statement in its own transaction with JIT off. Compiling a search takes seconds, far longer than running it.
 *
 * @param timeoutMs after which PostgreSQL cancels the statement; by default, the `statement_timeout` of the connection.
 */
export function withoutJit(dataSource: DataSource, timeoutMs?: number): SqlClient {
  return {
    query: (text, values) =>
      inLibraryTransaction(dataSource, async (client) => {
        await client.query("select set_config('jit', 'off', true), set_config('lock_timeout', '30s', true)", []);
        if (timeoutMs !== undefined)
          await client.query("select set_config('statement_timeout', $1, true)", [timeoutMs]);
        return client.query(text, values);
      }),
  };
}

const FIRST_SPAN_MS = 300_000;
const SHORTEST_SPAN_MS = 1000;
const LARGEST_STEP = 8;
/** A statement with less time than this would hardly finish its planning. */
const SHORTEST_TIMEOUT_MS = 50;

/** A part of the log by emit time. An end that is undefined is open. */
interface LogWindow {
  /** Inclusive. */
  readonly from: Date | undefined;
  /** Exclusive. */
  readonly before: Date | undefined;
  readonly timeoutMs: number | undefined;
}

interface Scan<Row> {
  /** The time at which to start going back. */
  readonly endMs: number;
  readonly limit: number;
  readonly timeBudgetMs: number;
  /** Returns the matches in a window, newest first, or undefined if its time ran out. */
  read(window: LogWindow): Promise<readonly Row[] | undefined>;
}

/**
 * Reads the log backwards in windows, until it has `limit` rows, the log ends or the time budget is spent.
 *
 * The first window has no timeout, so a continued search always advances. On a busy log it fills the page. The second
 * window covers a day and the third the rest of the log, which completes most searches. After a timeout, each further
 * window is sized by the time that the previous window took.
 *
 * @returns `stoppedAt` if the budget was spent: every earlier event is still to be searched.
 */
async function scanBackwards<Row>(scan: Scan<Row>): Promise<{ rows: Row[]; stoppedAt?: Date }> {
  const deadlineMs = monotonicMs() + scan.timeBudgetMs;
  const rows: Row[] = [];
  let plannedSpansMs = [DAY_MS, Number.POSITIVE_INFINITY];
  let spanMs = FIRST_SPAN_MS;
  let before: Date | undefined;
  for (;;) {
    const startedAtMs = monotonicMs();
    // Use half of the remaining budget, so that a shorter window can still follow a timeout.
    const timeoutMs = before === undefined ? undefined : Math.floor((deadlineMs - startedAtMs) / 2);
    if (timeoutMs !== undefined && timeoutMs < SHORTEST_TIMEOUT_MS) return { rows, stoppedAt: before };

    const fromMs = Math.floor(((before?.getTime() ?? scan.endMs) - spanMs) / 1000) * 1000;
    const from = fromMs > 0 ? new Date(fromMs) : undefined;
    const found = await scan.read({ from, before, timeoutMs });
    if (found === undefined) {
      plannedSpansMs = [];
      spanMs = Number.isFinite(spanMs) ? Math.max(SHORTEST_SPAN_MS, spanMs / LARGEST_STEP) : DAY_MS;
      continue;
    }

    rows.push(...found);
    if (from === undefined || rows.length >= scan.limit) return { rows };
    before = from;
    const nowMs = monotonicMs();
    const affordable = (deadlineMs - nowMs) / 4 / Math.max(1, nowMs - startedAtMs);
    spanMs = plannedSpansMs.shift() ?? Math.max(SHORTEST_SPAN_MS, spanMs * Math.min(affordable, LARGEST_STEP));
  }
}
