import type { DestinationFigures } from './dashboard-figures.js';
import type { DashboardServices } from './dashboard-services.js';

/** The totals of the overview. One that cannot be read is undefined. */
export interface DashboardCounts {
  /** 10,000 stands for that many or more. */
  readonly scheduled: number | undefined;
  readonly retrying: number;
  readonly dead: number;
  /** Without an InboxModule, those of the inboxes in the outbox's database, up to 10,000. */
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
