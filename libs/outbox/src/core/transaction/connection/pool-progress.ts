import { resolvesWithin } from '../../support/deadline.js';
import { DatabaseUnreachableError } from '../../support/errors.js';
import { ConnectionState } from './connection-state.js';
import type { PgClient, PgPool } from './pg-client.js';
import { isForwarded } from './pool-beside.js';

interface Progress {
  count: number;
  /** The transactions that wait for a second connection, by request. */
  readonly waiting: Map<Promise<unknown>, readonly { readonly isOver: boolean }[]>;
  /** How many transactions were waiting when one timed out. Unset once the pool's queue is empty. */
  exhaustedBy?: number;
  standstill?: { readonly reached: Promise<unknown>; readonly timer: NodeJS.Timeout };
}

interface PoolWait<T> {
  request(): Promise<T>;
  readonly timeoutMs: number;
  /** Whether the timer keeps the process alive. Default true. */
  readonly ref?: boolean;
  /** A count whose change restarts the timeout, as a checkout from the pool does. */
  readonly otherProgress?: () => number;
  /** Suspends the timeout while it returns true. */
  readonly hasOtherDeadline?: (() => boolean) | undefined;
  /** A pool request cannot be canceled, so this must release its connection on arrival. */
  onTimeout(requested: Promise<T>): Promise<unknown>;
}

const checkOuts = new WeakMap<PgPool, Progress>();

/**
 * The pool serves its queue in order, so the wait continues for as long as that queue moves.
 *
 * @throws DatabaseUnreachableError
 */
export async function waitForPool<T>(pool: PgPool, wait: PoolWait<T>): Promise<T> {
  const { timeoutMs } = wait;
  const progress = watchCheckOuts(pool);
  const count = (): number => progress.count + (wait.otherProgress?.() ?? 0);
  const requested = wait.request();
  while (wait.hasOtherDeadline?.()) if (await resolvesWithin(timeoutMs, requested)) return requested;
  for (let seen = -1; seen !== count();) {
    seen = count();
    if (await resolvesWithin(timeoutMs, requested, wait)) return requested;
  }
  wait.onTimeout(requested).catch(() => undefined); // the error below covers a failure
  throw new DatabaseUnreachableError(
    `the pool provided no connection for ${timeoutMs} ms. Check that PostgreSQL is reachable, that query runners are released, and that transactions do not wait for a second connection.`,
  );
}

/**
 * Resolves when the pool has handed out no connection for `timeoutMs`. All waiters share the promise, because the first
 * one to give up frees a connection, which the others would take for progress.
 */
export function standstillOf(pool: PgPool, timeoutMs: number): Promise<unknown> {
  const progress = watchCheckOuts(pool);
  if (progress.standstill !== undefined) return progress.standstill.reached;
  let resolveReached: (value?: unknown) => void;
  const reached = new Promise((resolve) => {
    resolveReached = resolve;
  });
  const timer = setTimeout(() => {
    progress.standstill = undefined;
    resolveReached();
  }, timeoutMs).unref();
  progress.standstill = { reached, timer };
  return reached;
}

export function watchCheckOuts(pool: PgPool): Progress {
  const known = checkOuts.get(pool);
  if (known !== undefined) return known;
  const progress: Progress = { count: 0, waiting: new Map() };
  pool.on('acquire', (client: PgClient) => {
    if (isForwarded(client)) return;
    progress.count += 1;
    if (pool.waitingCount === 0) progress.exhaustedBy = undefined;
    progress.standstill?.timer.refresh();
    // Add an error listener: the pool removes its own now, and TypeORM adds one only after a promise resolves. An error
    // in between, from the packet that made the connection available, would end the process.
    ConnectionState.of(client);
  });
  checkOuts.set(pool, progress);
  return progress;
}
