/** A monotonic clock, for deadlines and durations within this process. */
export function monotonicMs(): number {
  return performance.now();
}

/** Never use it for leases, ordering or retention, which rely on the database's clock. */
export function wallClockMs(): number {
  return Date.now();
}

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
