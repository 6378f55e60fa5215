import type { SqlClient } from '../../core/database/sql.js';
import { isInaccessible } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { readAccess, scheduledDestinations } from '../../core/scheduled/scheduled-tables.js';
import { listGrowingGapsSql } from '../backfill/missed-events.sql.js';
import { listUnconfigured } from '../destinations/known-destinations.js';
import { queryRows } from '../query-rows.js';
import { readOverdueSql, readVitalSignsSql } from './health.sql.js';

/** A sample of a destination's state, whose cost does not depend on the length of the queue. */
export interface VitalSigns {
  readonly destination: string;
  /** The quoted schema of its outbox. */
  readonly schema: string;
  /** How many probes have failed in a row; 0 while the circuit breaker is closed. */
  readonly failures: number;
  /** The last error; undefined after a recovery. */
  readonly error: string | undefined;
  /**
   * Milliseconds since the first failure after the last accepted event. Undefined if nothing has failed since then, or
   * if the circuit breaker was opened without a record of the failure.
   */
  readonly failingMs: number | undefined;
  /** Milliseconds since the last failure. */
  readonly failureMs: number | undefined;
  /** A dispatcher holds a valid lease. */
  readonly isInFlight: boolean;
  /** The most failed attempts of a pending delivery; a lower bound. */
  readonly mostAttempts: number;
  /** Whether the last failure was certainly an outage, and not the fault of its event. */
  readonly isDown: boolean;
  /** The error of a failure that was the sender's own fault, while events wait because of it. */
  readonly ownFault?: string | undefined;
  /** Failing endpoints and hosts with pending deliveries, and the names of the first few. */
  readonly failingEndpoints: { readonly count: number; readonly names: readonly string[] };
  /** The newest error among the sampled deliveries. */
  readonly eventError: string | undefined;
  readonly refusedEvent?: { readonly eventId: string; readonly failingMs: number; readonly error: string };
  /** One of the failed events behind which later ones wait. */
  readonly holder?: { readonly eventId: string; readonly error: string | null };
  /** Failed attempts since the last delivery; a lower bound. */
  readonly failedAttempts: number;
  /** The number of expired leases among the sampled deliveries; a lower bound. */
  readonly expiredLeases: number;
  readonly isPaused: boolean;
  /** Whether no known dispatcher configures the destination any more. */
  readonly isUnconfigured?: boolean;
  /** Whether events are scheduled for the destination although no known dispatcher configures it any more. */
  readonly hasScheduledOrphans: boolean;
  /** Milliseconds since the last delivery; undefined if nothing was ever delivered. */
  readonly progressMs: number | undefined;
  /** The age of the oldest sampled delivery, which may miss an older retry; undefined if none is pending. */
  readonly oldestMs: number | undefined;
  /** For how long there has been work that a dispatcher could take, in ms; undefined when there is none. */
  readonly dueMs: number | undefined;
  /** Like `dueMs`, for events that have never failed. Measured only while the circuit breaker is open. */
  readonly untriedDueMs: number | undefined;
  /** Whether the WAL relay fills the queue; the same for every destination. */
  readonly isReadFromWal: boolean;
  /** Whether the destination has the option `externalEndpoints`. */
  readonly isExternal?: boolean;
  /** Set while the listener lacks events of these types. */
  readonly missedTypes?: readonly string[];
  readonly expectedSince?: Date;
  /** Whether it still misses new events, although the deployment that added it is over. */
  readonly keepsMissing?: boolean;
  /** Dead letters; 1,000 stands for that many or more. */
  readonly dead: number;
}

interface VitalSignsRow
  extends Omit<VitalSigns, 'schema' | 'failingEndpoints' | 'hasScheduledOrphans' | 'refusedEvent' | 'holder'> {
  /** A JSON object. */
  readonly holder: string | undefined;
  /** A JSON object. */
  readonly refusedEvent: string | undefined;
  /** Undefined if the destination has no row: no dispatcher has served it yet, or it was retired. */
  readonly isUnconfigured: boolean | undefined;
  readonly endpointCount: number;
  /** A JSON array. */
  readonly endpointNames: string;
}

/** Samples the given destinations, and those that dispatchers have served. */
export async function readVitalSigns(
  client: SqlClient,
  names: OutboxNames,
  destinations: readonly string[],
): Promise<readonly VitalSigns[]> {
  const overdue = await readOverdue(client, names);
  const rows = await queryRows<VitalSignsRow>(client, readVitalSignsSql(names), [[...destinations, ...overdue.keys()]]);
  const scheduled = rows.some((row) => row.isUnconfigured) ? await scheduledDestinations(client, names) : [];
  const mayBeRetired = rows.some(
    (row) => row.isUnconfigured === undefined && (row.oldestMs !== undefined || row.dead > 0),
  );
  const unconfigured = mayBeRetired ? await listUnconfigured(client, names) : [];
  const growing = rows.some((row) => row.missedTypes) ? await listGrowingGaps(client, names) : [];
  return rows.map(({ endpointCount, endpointNames, ...signs }) => ({
    ...signs,
    schema: names.schema,
    isUnconfigured: signs.isUnconfigured ?? unconfigured.includes(signs.destination),
    refusedEvent: signs.refusedEvent && JSON.parse(signs.refusedEvent),
    keepsMissing: growing.includes(signs.destination),
    holder: signs.holder && JSON.parse(signs.holder),
    failingEndpoints: { count: endpointCount, names: JSON.parse(endpointNames) },
    hasScheduledOrphans: signs.isUnconfigured === true && scheduled.includes(signs.destination),
    dueMs: longerOf(signs.dueMs, overdue.get(signs.destination)),
  }));
}

/** How long scheduled events have been due, in ms by destination. Empty if the role has no grant on their table. */
async function readOverdue(client: SqlClient, names: OutboxNames): Promise<ReadonlyMap<string, number>> {
  const { isGranted, isUsed } = await readAccess(client, names);
  if (!isGranted || !isUsed) return new Map();
  const { rows } = await client.query(readOverdueSql(names), []);
  return new Map(rows.map((row) => [String(row.destination), Number(row.due_ms)]));
}

/** Empty if the role may not read the event log. */
async function listGrowingGaps(client: SqlClient, names: OutboxNames): Promise<readonly string[]> {
  const { rows } = await client.query(listGrowingGapsSql(names), []).catch((error: unknown) => {
    if (isInaccessible(error)) return { rows: [] };
    throw error;
  });
  return rows.map(({ destination }) => String(destination));
}

function longerOf(oneMs: number | undefined, otherMs: number | undefined): number | undefined {
  return oneMs === undefined ? otherMs : Math.max(oneMs, otherMs ?? 0);
}
