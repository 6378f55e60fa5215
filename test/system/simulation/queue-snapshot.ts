import type { InMemoryDelivery, InMemoryQueue } from '../../support/in-memory/in-memory-queue.js';

/** The queue at one moment; what the store does later does not change it. */
export interface QueueSnapshot {
  /** By the clock of the database. */
  readonly now: number;
  readonly rows: ReadonlyMap<string, Readonly<InMemoryDelivery>>;
}

export function snapshotOf(queue: InMemoryQueue): QueueSnapshot {
  return {
    now: queue.clock(),
    rows: new Map([...queue.deliveries].map(([id, row]) => [id, { ...row }])),
  };
}

/** Ids of the deliveries that one operation changed or took away. */
export function changedRows(before: QueueSnapshot, after: QueueSnapshot): string[] {
  return [...before.rows].filter(([id, row]) => !isSame(row, after.rows.get(id))).map(([id]) => id);
}

function isSame<Row extends object>(one: Row, other: Row | undefined): boolean {
  return other !== undefined && Object.entries(one).every(([key, value]) => value === other[key as keyof Row]);
}
