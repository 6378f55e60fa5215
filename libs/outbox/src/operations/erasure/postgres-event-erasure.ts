import type { DataSource, EntityManager } from 'typeorm';
import type { OutboxRetentionOptions } from '../../core/config/module-options.js';
import { inLibraryTransaction } from '../../core/database/library-transaction.js';
import { rowsOf, type SqlClient, type SqlRow } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { orderingKey } from '../../core/event/envelope.js';
import { memberAt, peekJson } from '../../core/event/json.js';
import { originDigest } from '../../core/event/origin.js';
import type { CheckedErasure, ErasedEvents, EventErasure, EventOrigin } from '../../core/manual-changes/erasure.js';
import { auditValues } from '../audit/record-operation.js';
import { outboxTables, requireUsingPolicy, requireVisibleRows } from '../recovery/table-recovery.js';
import { eraseWebhookAttempts } from '../webhook-attempts.js';
import * as queries from './erase-events.sql.js';

type Query = (sql: (names: OutboxNames) => string, values: readonly unknown[]) => Promise<SqlRow[]>;

interface Application {
  readonly hasBackgroundRoutes: boolean;
  readonly retention: OutboxRetentionOptions | undefined;
}

export type Aggregate = Pick<CheckedErasure, 'aggregateType' | 'aggregateId'>;

/** Receives details that the result of an erasure does not have. */
interface ErasureObserver {
  /** The destination of each delivery that is dropped, including those that are not queued yet. */
  onDropped(destinations: readonly string[]): void;
  /** The aggregate of each caused event that is left to retention. */
  onLeft(aggregates: readonly Aggregate[]): void;
}

interface ErasedLog {
  readonly count: number;
  readonly fences: readonly string[];
  readonly destinations: readonly string[];
}

/**
 * Erases by deleting rows, which needs no support from dispatchers or connectors. The counter of an
 * ordered aggregate stays, so later events continue its sequence.
 *
 * The statements run in the order in which an event moves: schedule, log, queue. Each takes a new snapshot, so an event
 * that moves meanwhile is still found. Rows that other aggregates share are locked last, after the log scan.
 */
export class PostgresEventErasure implements EventErasure {
  constructor(
    private readonly names: OutboxNames,
    private readonly application: Application,
    private readonly observer?: ErasureObserver,
  ) {}

  async erase(manager: EntityManager, request: CheckedErasure, origin: EventOrigin): Promise<ErasedEvents> {
    const query: Query = async (sql, values) => rowsOf(await manager.query(sql(this.names), [...values]));
    const { aggregateType, aggregateId } = request;
    const isEmitted = origin === 'emitted';
    await requireVisibleRows(manager, outboxTables(this.names));
    const searched = isEmitted ? [this.names.event, this.names.scheduled] : [this.names.event];
    // A role that only emits can still erase from its inbox, unless that stores events here.
    if (isEmitted || this.application.hasBackgroundRoutes) await requireUsingPolicy(manager, 'select', searched);
    const {
      ids,
      left = [],
      counts,
    } = await (isEmitted ? this.findEmitted(query, request) : findReceived(query, request));
    // Skip the audit entry: the inbox records its own erasure, and most inboxes store no events in the outbox.
    if (!isEmitted && ids.length === 0) return { events: 0, scheduled: 0, ...countsOf([]), ...counts };
    await requireUsingPolicy(manager, 'select', [this.names.delivery]);
    if (!request.dryRun) await requireUsingPolicy(manager, 'delete', searched);

    const key = isEmitted ? orderingKey(aggregateType, aggregateId) : null;
    this.observer?.onDropped(await this.findWaiting(query, ids, key));
    const scheduledSql = request.dryRun ? queries.findScheduledSql : queries.eraseScheduledSql;
    const scheduled = isEmitted ? (await query(scheduledSql, [ids])).length : 0;
    if (request.dryRun) {
      const deliveries = await query(queries.findDeliveriesSql, [ids, [], key]);
      return { events: ids.length - scheduled, scheduled, ...countsOf(deliveries), ...counts };
    }

    const client: SqlClient = { query: async (text, values) => ({ rows: await query(() => text, values) }) };
    await shareErasureLock(client, this.names);
    await query(queries.eraseQuotesSql, [ids]);
    const [logged] = await query(queries.eraseLoggedSql, [ids]);
    const log: ErasedLog = JSON.parse(String(logged?.result));
    const deliveries = await query(queries.lockDeliveriesSql, [ids, log.fences, key]);
    const archived = await query(queries.eraseDeliveriesSql, [columnOf(deliveries, 'id'), ids]);
    await eraseWebhookAttempts(client, this.names, ids, log.destinations);

    const endpoints = columnOf(deliveries, 'endpoint');
    // Once retention has deleted an event that is left to it, no erasure could find the audit entries about it.
    const ofLeft = left.length > 0 ? await query(queries.findDeliveryIdsSql, [left]) : [];
    const deliveryIds = columnOf([...deliveries, ...archived, ...ofLeft], 'id');
    const eventIds = [...ids, ...left];
    await query(queries.eraseReceiverErrorsSql, [
      [...log.destinations, ...columnOf(deliveries, 'destination')],
      endpoints,
    ]);
    await query(
      queries.eraseOperationsSql,
      queries.ERASE_OPERATIONS.values({ aggregateType, aggregateId, eventIds, deliveryIds, endpoints }),
    );

    const erased = { events: log.count, scheduled, ...countsOf(deliveries), ...counts };
    const entry = auditValues(request, { aggregateType, ...erased });
    await query(
      queries.recordErasureSql,
      queries.RECORD_ERASURE.values({ ...entry, affected: erased.events + erased.scheduled }),
    );
    return erased;
  }

  private async findWaiting(query: Query, ids: readonly string[], key: string | null): Promise<string[]> {
    const waiting = await query(queries.findWaitingSql, [ids, [], key]);
    const unread = (await this.mayReadRelay(query)) ? await query(queries.findUnreadSql, [ids]) : [];
    return [...waiting, ...unread].map((row) => String(row.destination));
  }

  private async findEmitted(query: Query, request: CheckedErasure): Promise<Selection> {
    const own = columnOf(await query(queries.findEmittedSql, [request.aggregateType, request.aggregateId]), 'id');
    const causedBy = async (ids: readonly string[]): Promise<string[]> =>
      columnOf(await query(queries.findCausedSql, [ids]), 'id');
    // No index serves origins, so only an erasure that asks for caused events pays for reading them.
    if (!request.includeCaused) return withCaused(request, own, causedBy);
    const traced = columnOf(await query(queries.findByOriginSql, [originDigest(request)]), 'id');
    const { ids: found } = await withCaused(request, own, causedBy, traced);
    const untraced = Number((await query(queries.countUntracedSql, [found]))[0]?.count);
    const left = await this.findLeftToRetention(query, without(found, own));
    const ids = without(found, left);
    const caused = ids.length - own.length;
    const causedLeft = left.length;
    return {
      ids,
      left,
      counts: {
        ...(caused > 0 && { caused }),
        ...(causedLeft > 0 && { causedLeft }),
        ...(untraced > 0 && { untraced }),
      },
    };
  }

  /**
   * The caused events of `retention.aggregateTypes` that stay. An undelivered one may ask another service to forget the person.
   * An ordered one must not go before the earlier events of its aggregate, which a replay or a backfill would then send alone.
   */
  private async findLeftToRetention(query: Query, caused: readonly string[]): Promise<string[]> {
    const types = Object.keys(this.application.retention?.aggregateTypes ?? {});
    if (types.length === 0) return [];
    const readsRelay = await this.mayReadRelay(query);
    const left = await query((names) => queries.findLeftToRetentionSql(names, { readsRelay }), [caused, types]);
    this.observer?.onLeft(
      left.map((row) => ({ aggregateType: String(row.aggregatetype), aggregateId: String(row.aggregateid) })),
    );
    return columnOf(left, 'id');
  }

  /** A role that only previews needs no grant on the relay's table. */
  private async mayReadRelay(query: Query): Promise<boolean> {
    return (await query(() => queries.MAY_READ_SQL, [this.names.relay])).length > 0;
  }
}

function without(ids: readonly string[], others: readonly string[]): string[] {
  const excluded = new Set(others);
  return ids.filter((id) => !excluded.has(id));
}

async function findReceived(query: Query, { aggregateType, aggregateId }: CheckedErasure): Promise<Selection> {
  const rows = await query(queries.findReceivedSql, [aggregateType, aggregateId, JSON.stringify(aggregateId)]);
  const own = rows.filter(({ json }) => {
    if (json === null) return true;
    const event = peekJson(String(json));
    return memberAt(event, 'aggregateType') === aggregateType && memberAt(event, 'aggregateId') === aggregateId;
  });
  const [unattributed] = await query(queries.countUnattributedSql, []);
  return { ids: columnOf(own, 'id'), counts: { unattributed: Number(unattributed?.count) } };
}

function countsOf(deliveries: readonly SqlRow[]): Pick<ErasedEvents, 'undelivered' | 'inFlight'> {
  return {
    undelivered: deliveries.filter((row) => row.is_undelivered === 'true').length,
    inFlight: deliveries.filter((row) => row.is_in_flight === 'true').length,
  };
}

/** The distinct values of a column, without null. */
function columnOf(rows: readonly SqlRow[], column: string): string[] {
  return [...new Set(rows.flatMap((row) => (row[column] === null ? [] : [String(row[column])])))];
}

interface Selection {
  readonly ids: string[];
  /** The caused events that are left to retention. */
  readonly left?: string[];
  readonly counts: Pick<ErasedEvents, 'caused' | 'causedLeft' | 'untraced' | 'unattributed'>;
}

/**
 * Adds what the aggregate's `own` events caused, with `includeCaused`, and otherwise only counts it.
 *
 * @param causedBy returns the events whose causation id is one of the given ids.
 * @param traced the events whose origin includes the aggregate.
 */
export async function withCaused(
  { includeCaused }: CheckedErasure,
  own: string[],
  causedBy: (ids: readonly string[]) => Promise<string[]>,
  traced: readonly string[] = [],
): Promise<Selection> {
  const found = new Set([...own, ...traced]);
  for (let causes = [...found]; causes.length > 0;) {
    causes = (await causedBy(causes)).filter((id) => !found.has(id));
    for (const id of causes) found.add(id);
    if (!includeCaused) break;
  }
  const count = found.size - own.length;
  if (count === 0) return { ids: own, counts: {} };
  return includeCaused ? { ids: [...found], counts: { caused: count } } : { ids: own, counts: { causedLeft: count } };
}

// One advisory lock for each event log keeps a replay or a backfill from queuing an event that is being erased. Locking the
// events would need the UPDATE privilege, which a role with an append-only log lacks.

function erasureLockOf(names: OutboxNames): string {
  return `erasure of ${names.event}`;
}

/** Keeps replays and backfills from queuing events until the client's transaction ends. */
export async function shareErasureLock(client: SqlClient, names: OutboxNames): Promise<void> {
  await client.query(queries.SHARE_ERASURE_LOCK_SQL, [erasureLockOf(names)]);
}

/** Runs each statement in its own transaction while no erasure is open, so that it sees every finished erasure. */
export class BetweenErasuresClient implements SqlClient {
  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
    /** The names of further advisory locks that each statement waits for and holds. */
    private readonly otherLocks: readonly string[] = [],
  ) {}

  query(text: string, values: readonly unknown[]): Promise<{ readonly rows: readonly SqlRow[] }> {
    return this.transaction((client) => client.query(text, values));
  }

  transaction<Result>(work: (client: SqlClient) => Promise<Result>): Promise<Result> {
    return inLibraryTransaction(this.dataSource, async (client) => {
      for (const lock of [erasureLockOf(this.names), ...this.otherLocks])
        await client.query(queries.EXCLUSIVE_LOCK_SQL, [lock]);
      return work(client);
    });
  }
}
