import type { Operation } from './operation-store.js';

/** The newest entries of the outbox's and the inbox's audit logs, which may be in different databases. */
export function mergeOperations(logs: readonly (readonly Operation[])[], limit: number): readonly Operation[] {
  return logs
    .flat()
    .sort((one, other) => other.at.getTime() - one.at.getTime())
    .slice(0, limit);
}
