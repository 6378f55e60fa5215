import { AsyncLocalStorage } from 'node:async_hooks';
import type { DataSource } from 'typeorm';
import { processWide } from '../process-state.js';
import { type Hook, hook } from './hook.js';

/** Separate from the ambient context, which `outsideTransaction()` replaces and a handler without a transaction lacks. */
const handlers = processWide('handlers', () => new AsyncLocalStorage<{ isRunning: boolean }>());

/** Runs a handler. With TypeORM's `replication`, it reads from the primary, because a standby may lack its event's rows. */
export async function readingFromPrimary<T>(handler: () => Promise<T>): Promise<T> {
  const call = { isRunning: true };
  try {
    return await handlers.run(call, handler);
  } finally {
    // Timers and connections that the handler created keep its async context.
    call.isRunning = false;
  }
}

/** TypeORM asks this method for every read that has no query runner. */
export function primaryReadsHook(dataSource: DataSource): Hook {
  return hook(dataSource, 'defaultReplicationModeForReads', (defaultMode, self, args) =>
    handlers.getStore()?.isRunning ? 'master' : defaultMode.apply(self, args),
  );
}
