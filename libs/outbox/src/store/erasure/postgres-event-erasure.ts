import type { EntityManager } from 'typeorm';
import { memberAt, orderingKey, peekJson } from '../../event/index.js';
import { operationValues } from '../audit/manual-change.js';
import { rowsOf } from '../db/data-source-client.js';
import type { SqlRow } from '../db/sql-client.js';
import { outboxTables, requireVisibleRows } from '../recovery/index.js';
import type { OutboxNames } from '../table-names.js';
import {
  eraseDeliveriesSql,
  eraseLoggedSql,
  eraseScheduledSql,
  findEmittedSql,
  findReceivedSql,
} from './erase-events.sql.js';
import { ERASE_OPERATIONS, eraseOperationsSql, eraseReceiverErrorsSql, recordErasureSql } from './erase-traces.sql.js';
import { erasureLockOf, SHARE_ERASURE_LOCK_SQL } from './erasure-lock.js';
import type { CheckedErasure } from './erasure-request.js';
import type { ErasedEvents, EventErasure, EventOrigin } from './event-erasure.js';

type Query = (sql: (names: OutboxNames) => string, values: readonly unknown[]) => Promise<SqlRow[]>;

interface ErasedLog {
  readonly count: number;
  readonly fences: readonly string[];
  readonly destinations: readonly string[];
}

/**
 * Erases by deleting rows, which needs no support from dispatchers or connectors of any release. The counter of an
 * ordered aggregate stays, so later events continue its sequence.
 *
 * The statements follow the way of an event: schedule, log, queue. Each has a new snapshot, so an event that moves on
 * meanwhile is found by the next. Rows that other aggregates share are locked last, after the scan of the log.
 */
export class PostgresEventErasure implements EventErasure {
  constructor(private readonly names: OutboxNames) {}

  async erase(manager: EntityManager, request: CheckedErasure, origin: EventOrigin): Promise<ErasedEvents> {
    const query: Query = async (sql, values) => rowsOf(await manager.query(sql(this.names), [...values]));
    const { aggregateType, aggregateId } = request;
    const isEmitted = origin === 'emitted';
    await requireVisibleRows(manager, outboxTables(this.names));

    const scheduled = isEmitted ? await query(eraseScheduledSql, [aggregateType, aggregateId]) : [];
    const found = await (isEmitted
      ? query(findEmittedSql, [aggregateType, aggregateId])
      : findReceived(query, request));
    // The inbox records its own erasure, and most have stored nothing here.
    if (!isEmitted && found.length === 0) return { events: 0, scheduled: 0, undelivered: 0, inFlight: 0 };

    const eventIds = columnOf(found, 'id');
    await manager.query(SHARE_ERASURE_LOCK_SQL, [erasureLockOf(this.names)]);
    const [logged] = await query(eraseLoggedSql, [eventIds]);
    const log: ErasedLog = JSON.parse(String(logged?.result));
    const key = isEmitted ? orderingKey(aggregateType, aggregateId) : null;
    const deliveries = await query(eraseDeliveriesSql, [eventIds, log.fences, key]);

    const endpoints = columnOf(deliveries, 'endpoint');
    await query(eraseReceiverErrorsSql, [[...log.destinations, ...columnOf(deliveries, 'destination')], endpoints]);
    await query(
      eraseOperationsSql,
      ERASE_OPERATIONS.values({
        aggregateType,
        aggregateId,
        eventIds: [...eventIds, ...columnOf(scheduled, 'id')],
        deliveryIds: columnOf(deliveries, 'id'),
        endpoints,
      }),
    );

    const erased = {
      events: log.count,
      scheduled: scheduled.length,
      undelivered: deliveries.filter((row) => row.is_undelivered === 'true').length,
      inFlight: deliveries.filter((row) => row.is_in_flight === 'true').length,
    };
    const entry = operationValues(request, { aggregateType, ...erased });
    await query(recordErasureSql, [...entry, erased.events + erased.scheduled]);
    return erased;
  }
}

async function findReceived(query: Query, { aggregateType, aggregateId }: CheckedErasure): Promise<SqlRow[]> {
  const rows = await query(findReceivedSql, [aggregateType, aggregateId, JSON.stringify(aggregateId)]);
  return rows.filter(({ json }) => {
    if (json === null) return true;
    const event = peekJson(String(json));
    return memberAt(event, 'aggregateType') === aggregateType && memberAt(event, 'aggregateId') === aggregateId;
  });
}

/** The distinct values of a column, without null. */
function columnOf(rows: readonly SqlRow[], column: string): string[] {
  return [...new Set(rows.flatMap((row) => (row[column] === null ? [] : [String(row[column])])))];
}
