import { Logger } from '@nestjs/common';
import type { SqlClient } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { groupBy } from '../core/support/group-by.js';
import { logLine } from '../core/support/log-text.js';
import { DAY_MS } from '../core/support/timing.js';
import { optOutsOf } from './backfill/backfill-order.sql.js';
import { PLAN_LOG_SCAN_SQL } from './backfill/log-scan-client.js';
import {
  FIND_OVERTAKEN,
  findOvertakenSql,
  listUnmarkedSql,
  MARK_OVERTAKEN,
  markOvertakenSql,
} from './overtaken-events.sql.js';
import { queryRows } from './query-rows.js';

const MOST_NAMED = 5;

export interface EventAtDestination {
  readonly eventId: string;
  readonly destination: string;
}

export interface RepairCandidate extends EventAtDestination {
  /** Whether it would be sent before the undelivered events that follow it; default false. */
  readonly keepsPlace?: boolean;
}

/** An ordered event that its destination has not had, and that would arrive after a newer one of its aggregate. */
export interface OvertakenEvent extends EventAtDestination {
  readonly aggregateType: string;
  readonly aggregateId: string;
}

/** What a redrive or a replay does with overtaken events. */
export interface OrderOptions {
  /** Also sends an event that a newer one of its aggregate has passed, and lets an inbox apply it; default false. */
  readonly allowOutOfOrder?: boolean;
  /** @internal Replaces the log line that names the events that were left out. */
  readonly onLeftOut?: (events: readonly OvertakenEvent[]) => void;
}

/** Finds the events that a repair must leave out, because they could overwrite newer data. */
export class OvertakenEvents {
  constructor(
    /** Plans for a scan of the event log. */
    private readonly reader: SqlClient,
    private readonly names: OutboxNames,
    /** See `optOutsOf`. */
    private readonly optOuts: string,
  ) {}

  /** Reads the log once for each destination of the candidates, which must be ordered there. */
  async among<Candidate extends RepairCandidate>(
    candidates: readonly Candidate[],
  ): Promise<(Candidate & OvertakenEvent)[]> {
    const found = new Map<string, OvertakenEvent>();
    for (const group of groupBy(candidates, (one) => `${one.keepsPlace} ${one.destination}`).values()) {
      const { destination, keepsPlace = false } = group[0] ?? {};
      const eventIds = group.map(({ eventId }) => eventId);
      const values = FIND_OVERTAKEN.values({ destination, eventIds, optOuts: this.optOuts, keepsPlace });
      for (const row of await queryRows<OvertakenEvent>(this.reader, findOvertakenSql(this.names), values)) {
        found.set(keyOf(row), row);
      }
    }
    return candidates.flatMap((one) => {
      const overtaken = found.get(keyOf(one));
      return overtaken === undefined ? [] : { ...one, ...overtaken };
    });
  }
}

/**
 * Records on dead letters that they were overtaken, before retention deletes the events of `table` that show it. It looks a day
 * ahead, because more events expire during a run.
 *
 * @param client has a transaction that runs nothing else.
 */
export async function markOvertaken(
  client: SqlClient,
  names: OutboxNames,
  periodMs: number,
  table = names.event,
): Promise<void> {
  const { rows } = await client.query(listUnmarkedSql(names), []);
  await client.query(PLAN_LOG_SCAN_SQL, []);
  for (const { destination } of rows) {
    const values = MARK_OVERTAKEN.values({ destination, optOuts: optOutsOf(), olderThanMs: periodMs - DAY_MS });
    await client.query(markOvertakenSql(names, table), values);
  }
}

export function keyOf({ eventId, destination }: EventAtDestination): string {
  return eventId + destination;
}

/** Undefined if there are none. */
export function describeOvertaken(events: readonly OvertakenEvent[]): string | undefined {
  if (events.length === 0) return undefined;
  const names = events
    .slice(0, MOST_NAMED)
    .map((one) => `${one.eventId} of ${one.aggregateType} ${one.aggregateId} at ${one.destination}`);
  const count = events.length === 1 ? '1 event' : `${events.length} events`;
  const more = events.length > MOST_NAMED ? ', …' : '';
  return `Left out: ${count} that would follow a newer one of the same aggregate, and could overwrite its data (${names.join(', ')}${more}).`;
}

export function reportLeftOut(events: readonly OvertakenEvent[], { onLeftOut }: OrderOptions): void {
  onLeftOut?.(events);
  if (onLeftOut !== undefined || events.length === 0) return;
  const ids = events.slice(0, MOST_NAMED).map(({ eventId }) => eventId);
  const fields = {
    count: events.length,
    ids: ids.join(),
    step: 'compare them with the current data first; to send them anyway, set allowOutOfOrder',
  };
  new Logger('Outbox').warn(logLine('overtaken events left out', fields));
}
