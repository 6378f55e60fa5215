import type { DataSource } from 'typeorm';

const DEFAULT_TIMEOUT_MS = 30_000;

/** Keyed by driver, because instrumentation may replace the DataSource with a proxy. */
const timeouts = new WeakMap<object, number>();

/** Applies a module's `databaseTimeoutMs`. If modules that share a DataSource differ, the lowest value wins. */
export function setDatabaseTimeout({ driver }: DataSource, timeoutMs: number | undefined): void {
  if (timeoutMs !== undefined) timeouts.set(driver, Math.min(timeoutMs, timeouts.get(driver) ?? timeoutMs));
}

export function databaseTimeoutMs({ driver }: DataSource): number {
  return timeouts.get(driver) ?? DEFAULT_TIMEOUT_MS;
}
