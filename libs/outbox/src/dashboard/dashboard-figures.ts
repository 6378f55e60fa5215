import type { BlockedKey } from '../operations/dead-letters/blocked-key.service.js';
import type { DestinationState } from '../operations/destinations/destination.service.js';
import type { DestinationBacklog } from '../operations/health/backlog.service.js';
import type { DestinationHealth } from '../operations/health/health.service.js';
import { describeBlockage } from '../operations/parked-messages/listed-messages.js';
import type { ResolvedDashboardOptions } from './dashboard-options.js';
import type { DashboardServices } from './dashboard-services.js';

/** Status labels by priority. A pause explains the conditions that follow it. */
const LABELS = ['missed events', 'paused', 'unreachable', 'failing', 'undecided', 'stopped', 'lagging'] as const;

/** What one card of the page shows. */
export interface DestinationFigures {
  readonly name: string;
  readonly status: DestinationStatus;
  readonly reasons: readonly string[];
  /** The entry of `reasons` that names the destination's failing endpoints and hosts, if any. */
  readonly endpointsReason: string | undefined;
  /** The entry of `reasons` that says that no dispatcher has the destination, and how to retire it. */
  readonly unconfiguredReason: string | undefined;
  /** The entry of `reasons` that says what holds back later events. */
  readonly blockedReason: string | undefined;
  readonly lastError: string | undefined;
  readonly oldestUndeliveredMs: number | undefined;
  readonly pending: number;
  /** The number of pending deliveries that have already been attempted. */
  readonly retrying: number;
  readonly processing: number;
  readonly expiredLeases: number;
  readonly dead: number;
  /** Set if its endpoints belong to customers. Its dead letters then need no operator. */
  readonly isExternal?: boolean;
  readonly delivered: number;
  readonly progressedAt: Date | undefined;
  readonly failures: number;
  readonly error: string | undefined;
  readonly resumeAt: Date | undefined;
  readonly pause: DestinationState['pause'];
}

export class DashboardFigures {
  constructor(
    private readonly services: Pick<DashboardServices, 'destinations' | 'backlog' | 'health'>,
    private readonly limits: Pick<ResolvedDashboardOptions, 'laggingAfterMs' | 'stalledAfterMs'>,
  ) {}

  /**
   * Sorted by name. Includes configured destinations that have had no events.
   *
   * @param options.maxAgeMs maximum age of a cached count; default 0, so that an operator sees a change immediately.
   */
  async read(options: { readonly maxAgeMs?: number } = {}): Promise<readonly DestinationFigures[]> {
    return (await this.readWithDatabase(options)).destinations;
  }

  /** Like `read`, and includes the `database` problem of the health check. */
  async readWithDatabase(
    options: { readonly maxAgeMs?: number } = {},
  ): Promise<{ destinations: readonly DestinationFigures[]; database: string | undefined }> {
    const { destinations, backlog, health } = this.services;
    const [states, backlogs, external] = await Promise.all([
      destinations.list(),
      backlog.read(options),
      destinations.listExternal(),
    ]);
    const { destinations: checked, database } = await health.check(this.limits, backlogs);
    const names = new Set([...states, ...backlogs, ...checked].map(({ destination }) => destination));
    const figures = [...names].sort().map((name) => {
      const hasName = (one: { readonly destination: string }): boolean => one.destination === name;
      const own = this.figuresOf(name, checked.find(hasName), states.find(hasName), backlogs.find(hasName));
      return external.includes(name) ? { ...own, isExternal: true } : own;
    });
    return { destinations: figures, database };
  }

  private figuresOf(
    name: string,
    health: DestinationHealth | undefined,
    state: DestinationState | undefined,
    backlog: DestinationBacklog | undefined,
  ): DestinationFigures {
    const pending = backlog?.pending ?? 0;
    return {
      name,
      status: statusOf(health),
      reasons: health?.reasons ?? [],
      endpointsReason: health?.reasons.find((_, index) => health.conditions?.[index] === 'endpoints'),
      unconfiguredReason: health?.reasons.find((_, index) => health.conditions?.[index] === 'unconfigured'),
      blockedReason: health?.reasons.find((_, index) => health.conditions?.[index] === 'blocked'),
      lastError: health?.lastError,
      oldestUndeliveredMs: backlog?.oldestUndeliveredMs,
      pending,
      retrying: backlog?.retrying ?? 0,
      processing: backlog?.processing ?? 0,
      expiredLeases: backlog?.expiredLeases ?? 0,
      dead: backlog?.dead ?? 0,
      delivered: state?.delivered ?? 0,
      progressedAt: state?.progressedAt,
      failures: state?.failures ?? 0,
      error: state?.error,
      resumeAt: state?.resumeAt,
      pause: state?.pause,
    };
  }
}

type DestinationStatus = (typeof LABELS)[number] | 'degraded' | 'healthy';

function statusOf(health: DestinationHealth | undefined): DestinationStatus {
  if (health === undefined || health.status === 'up') return 'healthy';
  return LABELS.find((label) => health.conditions?.includes(label)) ?? 'degraded';
}

/** Adds to each blocked destination the oldest aggregate whose events wait behind a failed one. */
export function withBlockedKeys(
  { blockedKeys }: Pick<DashboardServices, 'blockedKeys'>,
  destinations: readonly DestinationFigures[],
): Promise<(DestinationFigures & { readonly blockedKey?: BlockedKey | undefined })[]> {
  return Promise.all(
    destinations.map(async (figures) => {
      if (figures.blockedReason === undefined) return figures;
      // The overview must also work for a role that may not read the event log.
      return { ...figures, blockedKey: await blockedKeys.findHeldBack(figures.name).catch(() => undefined) };
    }),
  );
}

/** The totals of the overview. A total that cannot be read is undefined. */
export interface DashboardCounts {
  /** 10,000 stands for that many or more. */
  readonly scheduled: number | undefined;
  readonly retrying: number;
  readonly dead: number;
  /** Without an InboxModule, counts up to 10,000 parked messages of the inboxes in the outbox's database. */
  readonly parked: number | undefined;
}

/** Reads neither the event log nor the processed events. */
export async function readCounts(
  services: Pick<DashboardServices, 'events' | 'inbox'>,
  destinations: readonly DestinationFigures[],
): Promise<DashboardCounts> {
  // The inbox may have a database of its own, whose failure must not hide the outbox. The page shows the count as unknown.
  const [scheduled, parked] = await Promise.all(
    [services.events.countScheduled(), countParked(services)].map((count) => count.catch(() => undefined)),
  );
  return {
    scheduled,
    retrying: sum(destinations.map(({ retrying }) => retrying)),
    dead: sum(destinations.map(({ dead }) => dead)),
    parked,
  };
}

/** Names the oldest aggregate that a parked message holds. Undefined if there is none, or the inbox cannot be read. */
export async function readInboxBlockage({ inbox }: Pick<DashboardServices, 'inbox'>): Promise<string | undefined> {
  const { holders = [], total = 0 } = (await inbox?.parked.holders(1).catch(() => undefined)) ?? {};
  const more = total > 1 ? ` ${total} aggregates are blocked by parked messages.` : '';
  return holders[0] && `${describeBlockage(holders[0])}.${more}`;
}

async function countParked({
  events,
  inbox,
}: Pick<DashboardServices, 'events' | 'inbox'>): Promise<number | undefined> {
  if (inbox === undefined) return events.countParked();
  const consumers = await inbox.backlog.read({ windowMs: 1 });
  return sum(consumers.map(({ parked }) => parked));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
