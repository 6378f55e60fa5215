import type { DataSourceClient } from '../../core/database/application-clients.js';
import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { heldBackAdvice, LAGGING_AFTER_MS } from '../../core/dispatch/diagnostics/held-back.js';
import { type FirstTickAge, readTicks } from '../../core/dispatch/schedule/cron-package.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { DAY_MS } from '../../core/support/timing.js';
import { type RelayHealth, readRelay, relayHealthOf } from '../../wal/relay-state.js';
import { missedEventAdvice } from '../backfill/missed-event-advice.js';
import { leftoverAdvice } from '../destinations/leftover-advice.js';
import { durationInWords } from '../doctor/in-words.js';
import { describeObstacle, type Obstacle } from '../recovery/obstacles.js';
import type { DestinationBacklog } from './backlog.service.js';
import { FAILING_AFTER, MOST_ENDPOINTS_COUNTED } from './health.sql.js';
import { readVitalSigns, type VitalSigns } from './vital-signs.js';

/** Thresholds at which a destination is reported as unhealthy. With a cron schedule, a tick must also have passed. */
export interface HealthThresholds {
  /**
   * The status is `down` when events have been due for this long without any call. 1,000 to a day; default 60,000
   * ms.
   */
  readonly stalledAfterMs?: number;
  /**
   * The status is `degraded` when the oldest undelivered event exceeds this age. 1,000 to a week; default 300,000 ms.
   */
  readonly laggingAfterMs?: number;
}

/** `degraded`: an operator should check the reasons. `down`: events are due but none is delivered, or a listener keeps missing events. */
export type HealthStatus = 'up' | 'degraded' | 'down';

/**
 * A cause of a status other than `up`. `unreachable`: a certain outage, or a fault of the sender such as its proxy.
 * `undecided`: refusals such as 503, which spend no attempts.
 * `failing`: three attempts failed since the last delivery, or five of one event. `endpoints`: events wait for
 * failing endpoints or hosts. `database`: the tables are hidden or read-only, or their sequences are behind. `unconfigured`: events are
 * scheduled, overdue or dead for a destination that no running dispatcher has. `blocked`: events wait behind a failed one,
 * and the destination lags or has dead letters. `missed events`: another process has stored events without this listener.
 */
export type DestinationCondition =
  | 'database'
  | 'paused'
  | 'unreachable'
  | 'failing'
  | 'undecided'
  | 'stopped'
  | 'unconfigured'
  | 'endpoints'
  | 'lagging'
  | 'dead letters'
  | 'blocked'
  | 'missed events'
  | 'expired leases';

/** The health of one destination. */
export interface DestinationHealth {
  readonly destination: string;
  readonly status: HealthStatus;
  /** Human-readable reasons for the status; empty if it is `up`. */
  readonly reasons: readonly string[];
  /** The reasons as fixed values, in the same order. `check()` always sets it. */
  readonly conditions?: readonly DestinationCondition[];
  /** The last error of a failing destination, or else the newest error of a retrying event or dead letter. */
  readonly lastError?: string | undefined;
  /**
   * The oldest event that has been failing for over a minute and spends no attempts, for example because it always gets
   * 503. It does not affect the status. Absent if there is none, and with `externalEndpoints`.
   */
  readonly refusedEvent?: { readonly eventId: string; readonly failingMs: number; readonly error: string };
  /** Age of the oldest event that is not delivered, in ms; undefined when there is none. */
  readonly oldestMs: number | undefined;
  /** Number of its dead letters. */
  readonly dead: number;
}

export const DEFAULT_THRESHOLDS: Required<HealthThresholds> = {
  stalledAfterMs: 60_000,
  laggingAfterMs: LAGGING_AFTER_MS,
};

/** Deliveries are recorded once a second, so a destination with more recent progress may still be delivering. */
const PROGRESS_DELAY_MS = 2000;

/** At default settings, the fifth attempt comes three minutes after the first. */
const KEEPS_FAILING_AFTER = 5;
/** The conditions that `externalEndpoints` leaves out. */
const CAUSED_BY_ENDPOINTS: readonly DestinationCondition[] = [
  'failing',
  'endpoints',
  'lagging',
  'dead letters',
  'blocked',
];

export interface AssessedHealth extends DestinationHealth {
  readonly conditions: readonly DestinationCondition[];
}

/** The assessment behind the health check, the dashboard and `outbox status`. Exact counts replace the sampled ones. */
export function assessDestination(
  signs: VitalSigns,
  { stalledAfterMs, laggingAfterMs }: Required<HealthThresholds>,
  backlog: readonly DestinationBacklog[],
  obstacles: readonly Obstacle[] = [],
  firstTickAge?: FirstTickAge,
): AssessedHealth {
  const { destination, isPaused, mostAttempts, refusedEvent, missedTypes, expectedSince } = signs;
  const counted = backlog.find((entry) => entry.destination === destination);
  const { dead, expiredLeases } = counted ?? signs;
  const oldestMs = counted === undefined ? signs.oldestMs : counted.oldestUndeliveredMs;
  const lastError = signs.ownFault ?? signs.error ?? signs.eventError;
  const error = lastError ?? 'reason unknown';
  const idleMs = idleMsOf(signs, oldestMs);
  // The default limits the age of the tick, because a raised threshold may already include the time between ticks.
  const exceeds = (waitedMs: number, thresholdMs: number, defaultMs: number): boolean =>
    waitedMs > thresholdMs && (firstTickAge?.(waitedMs) ?? waitedMs) > Math.min(thresholdMs, defaultMs);
  const isStalled = !isPaused && exceeds(idleMs, stalledAfterMs, DEFAULT_THRESHOLDS.stalledAfterMs);
  const found = new Map<DestinationCondition, string>();
  if (obstacles.length > 0) found.set('database', obstacles.map(describeObstacle).join(' '));
  if (isPaused) found.set('paused', 'paused by an operator');
  if (isUnreachable(signs)) found.set('unreachable', `cannot be reached: ${error}`);
  else {
    if (signs.ownFault !== undefined)
      found.set('unreachable', `events wait because of a fault of the sender: ${error}`);
    if (isFailing(signs)) found.set('failing', `all recent attempts failed: ${error}`);
    else if (isUndecided(signs)) found.set('undecided', undecidedReason(signs, error));
    else if (mostAttempts >= KEEPS_FAILING_AFTER)
      found.set('failing', `an event has failed ${mostAttempts} attempts, and is still retried: ${error}`);
    if (isStalled) found.set('stopped', stoppedReason(signs, idleMs));
  }
  const isLagging = exceeds(oldestMs ?? 0, laggingAfterMs, DEFAULT_THRESHOLDS.laggingAfterMs);
  const hasLeftovers = signs.hasScheduledOrphans || isStalled || isLagging || dead > 0;
  if (hasLeftovers && isUnconfigured(signs, stalledAfterMs)) found.set('unconfigured', unconfiguredReason(signs));
  if (signs.failingEndpoints.count > 0) found.set('endpoints', endpointsReason(signs.failingEndpoints));
  if (isLagging) found.set('lagging', `the oldest event has waited for ${durationInWords(oldestMs ?? 0)}`);
  if (dead > 0) found.set('dead letters', `${dead} dead letter${dead === 1 ? '' : 's'}`);
  if (signs.holder && (isLagging || dead > 0)) found.set('blocked', blockedReason(signs.holder, signs));
  if (missedTypes && expectedSince)
    found.set('missed events', missedEventAdvice({ destination, missedTypes, expectedSince }, signs.schema));
  if (expiredLeases > 0) found.set('expired leases', 'leases expired without an outcome');
  if (signs.isExternal) for (const condition of CAUSED_BY_ENDPOINTS) found.delete(condition);
  const isDown = isStalled || signs.keepsMissing || worstOf(obstacles) === 'down';
  const status = isDown ? 'down' : found.size > 0 ? 'degraded' : 'up';
  return {
    destination,
    status,
    conditions: [...found.keys()],
    reasons: [...found.values()],
    lastError,
    ...(refusedEvent && !signs.isExternal && { refusedEvent }),
    oldestMs,
    dead,
  };
}

/**
 * Whether there is an outage. After `maxOutageMs`, the circuit breaker stays closed even during an outage.
 * An open breaker without `failingMs` counts as one: its failure could not be recorded, or precedes schema version 6.
 */
function isUnreachable({ failures, failingMs, isDown, oldestMs }: VitalSigns): boolean {
  if (failures > 0) return isDown || failingMs === undefined;
  return isDown && failingMs !== undefined && oldestMs !== undefined;
}

/** A recent delivery shows that the destination is served, even if a process without it has started since. */
function isUnconfigured(signs: VitalSigns, stalledAfterMs: number): boolean {
  return signs.isUnconfigured === true && (signs.progressMs ?? Number.POSITIVE_INFINITY) > stalledAfterMs;
}

function unconfiguredReason({ destination, schema, hasScheduledOrphans }: VitalSigns): string {
  return `events are ${hasScheduledOrphans ? 'scheduled' : 'left'} for it, but no running dispatcher has a destination or listener with this name. ${leftoverAdvice([destination], schema)}`;
}

function blockedReason(holder: NonNullable<VitalSigns['holder']>, { destination, schema }: VitalSigns): string {
  return `event ${holder.eventId} holds back the later events of its aggregate (${holder.error ?? 'reason unknown'}). ${heldBackAdvice(destination, schema)}`;
}

function isFailing({ failedAttempts, progressMs = Number.POSITIVE_INFINITY }: VitalSigns): boolean {
  return failedAttempts >= FAILING_AFTER && progressMs > PROGRESS_DELAY_MS;
}

function isUndecided({ failingMs, failures, isDown, oldestMs }: VitalSigns): boolean {
  return !isDown && failingMs !== undefined && failures > 0 && oldestMs !== undefined;
}

/** For how long events that should have been delivered have waited without any delivery. */
function idleMsOf(signs: VitalSigns, oldestMs = 0): number {
  const { dueMs = 0, untriedDueMs = 0, progressMs = Number.POSITIVE_INFINITY } = signs;
  // Probes reschedule events, so none stays due for long during an outage.
  if (isUnreachable(signs)) return Math.min(Math.max(dueMs, oldestMs), progressMs);
  // Failed events stay due while they wait for a probe. They may be at fault, so only untried events count.
  if (signs.failures > 0) return Math.min(untriedDueMs, progressMs);
  // A call that runs or has just failed shows that a dispatcher is at work.
  return signs.isInFlight ? 0 : Math.min(dueMs, progressMs, signs.failureMs ?? Number.POSITIVE_INFINITY);
}

export function describeRefusedEvent({
  eventId,
  failingMs,
  error,
}: NonNullable<DestinationHealth['refusedEvent']>): string {
  return `event ${eventId} has been failing for ${durationInWords(failingMs)}, and spends no attempts: ${error}`;
}

export function worstOf(parts: readonly { readonly status: HealthStatus }[]): HealthStatus {
  const has = (status: HealthStatus): boolean => parts.some((one) => one.status === status);
  if (has('down')) return 'down';
  return has('degraded') ? 'degraded' : 'up';
}

function undecidedReason({ failingMs = 0 }: VitalSigns, error: string): string {
  const cause = `nothing accepted for ${durationInWords(failingMs)}, which can be an outage or bad events`;
  return `${cause}; they wait without spending attempts, up to maxOutageMs: ${error}`;
}

/** Suggests a missing dispatcher only if no open circuit breaker explains the delay. */
function stoppedReason({ failures }: VitalSigns, idleMs: number): string {
  const idle = `nothing delivered for ${durationInWords(idleMs)}`;
  if (failures > 0) return `${idle} although other events are due`;
  return `${idle} although events are due: check that a dispatcher is running. With a cron schedule or drain(), see "Health between runs" in docs/guides/dispatching.md`;
}

function endpointsReason({ count, names }: VitalSigns['failingEndpoints']): string {
  const atLeast = count >= MOST_ENDPOINTS_COUNTED ? 'at least ' : '';
  const subject = count === 1 ? '1 endpoint or host is' : `${atLeast}${count} endpoints or hosts are`;
  const others = count > names.length ? ` and ${count - names.length} more` : '';
  return `${subject} failing: ${names.join(', ')}${others}`;
}

/** The health of the outbox and each of its destinations. */
export interface OutboxHealth {
  /** The worst status of all destinations, the WAL relay and the database. */
  readonly status: HealthStatus;
  readonly destinations: readonly DestinationHealth[];
  /** The health of the WAL relay; undefined in `poll` mode. */
  readonly relay: RelayHealth | undefined;
  /** What keeps every destination from being served, such as row-level security, and its fix; undefined if nothing does. */
  readonly database?: string;
}

/**
 * Reports whether events are being delivered. It reads the database, so it also works in a process without a
 * dispatcher. Its cost does not grow with the backlog.
 */
export class OutboxHealthService {
  constructor(
    private readonly client: DataSourceClient,
    private readonly names: OutboxNames,
    /** The destinations that this application configures. */
    private readonly configured: readonly string[],
    private readonly findObstacles: (client: SqlClient) => Promise<readonly Obstacle[]>,
    private readonly schedule?: string | false,
  ) {}

  /**
   * @param backlog a result of `BacklogService.read()`, whose exact counts then replace the sampled ones.
   * @throws the database's error if the query fails.
   */
  async check(thresholds: HealthThresholds = {}, backlog: readonly DestinationBacklog[] = []): Promise<OutboxHealth> {
    checkOptions('The outbox health check', thresholds, { stalledAfterMs: true, laggingAfterMs: true });
    const { stalledAfterMs, laggingAfterMs } = DEFAULT_THRESHOLDS;
    const limits = {
      stalledAfterMs: wholeNumber('stalledAfterMs', thresholds.stalledAfterMs, stalledAfterMs, 1000, DAY_MS),
      laggingAfterMs: wholeNumber('laggingAfterMs', thresholds.laggingAfterMs, laggingAfterMs, 1000, 7 * DAY_MS),
    };
    const known = [...this.configured, ...backlog.map((one) => one.destination)];
    const firstTickAge = await readTicks(this.schedule);
    const { signs, obstacles, relay } = await this.client.withOneConnection(async (client) => {
      const signs = await readVitalSigns(client, this.names, known);
      const obstacles = await this.findObstacles(client);
      const hasRelay = signs.some(({ isReadFromWal }) => isReadFromWal);
      return { signs, obstacles, relay: hasRelay ? relayHealthOf(await readRelay(client, this.names)) : undefined };
    });
    const destinations = signs.map((one) => assessDestination(one, limits, backlog, obstacles, firstTickAge));
    return {
      status: worstOf([...destinations, ...obstacles, ...(relay === undefined ? [] : [relay])]),
      destinations,
      relay,
      ...(obstacles.length > 0 && { database: obstacles.map(describeObstacle).join(' ') }),
    };
  }
}
