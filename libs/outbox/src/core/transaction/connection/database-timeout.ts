import type { DataSource } from 'typeorm';

const DEFAULT_TIMEOUT_MS = 30_000;
const DEFAULT_STALL_LIMIT_MS = 300_000;

/** Keyed by driver, because instrumentation may replace the DataSource with a proxy. */
const timeouts = new WeakMap<object, number>();

/** Applies a module's `databaseTimeoutMs`. If modules that share a DataSource differ, the lowest value wins. */
export function setDatabaseTimeout({ driver }: DataSource, timeoutMs: number | undefined): void {
  if (timeoutMs !== undefined) timeouts.set(driver, Math.min(timeoutMs, timeouts.get(driver) ?? timeoutMs));
}

export function databaseTimeoutMs({ driver }: DataSource): number {
  return timeouts.get(driver) ?? DEFAULT_TIMEOUT_MS;
}

/**
 * How long work may wait for a transaction that is idle in the application's code. A slow step there looks the same as a
 * deadlock, so the default is long.
 */
export function stallLimitMs({ driver }: DataSource): number {
  return timeouts.get(driver) ?? DEFAULT_STALL_LIMIT_MS;
}
