import type { DataSource } from 'typeorm';
import { whenSettled } from '../../support/timing.js';
import { currentContext, enclosingEntries, runWith } from '../ambient-context.js';
import type { PgPool } from './pg-client.js';
import { hasOwnConnect } from './pool-beside.js';
import { type Borrower, isExhausted } from './reserve-pool.js';

/** When the library's own statements use the reserve. `always` is for background work that a transaction may wait for. */
export type ReserveUse = 'in-transaction' | 'always';

interface Request {
  readonly driver: object;
  /** Set for the library's own statements. */
  readonly reserveUse?: ReserveUse | undefined;
  /** The library holds the first connection, or asks for this one. */
  readonly involvesLibrary: boolean;
  readonly hasTimedOut?: () => boolean;
}

/** Lets `work` use the reserve outside a transaction too, because its caller may hold a connection that the library cannot see. */
export function withReserve<T>(work: () => Promise<T>): Promise<T> {
  const reserveUser = { isRunning: true };
  return whenSettled(runWith({ reserveUser }, work), () => {
    reserveUser.isRunning = false;
  });
}

/**
 * Decides whether the running code may use the reserve. If the pool is full, these may:
 *
 * - The library's own statements inside any transaction, and its background work that a transaction may wait for.
 * - Code in `withReserve()`.
 * - The application's code inside a transaction, if the library holds the first connection or asks for the second. A pool
 *   of one is excepted, because the application may keep settings in its only session.
 *
 * The last two may not if the application has replaced the pool's `connect`. Such a wrapper can set a role or a tenant,
 * which a connection of the reserve would lack.
 */
export function borrowerOf(dataSource: DataSource, pool: PgPool, request: Request): Borrower | undefined {
  // A copy of the driver may have a pool of its own.
  if (!isExhausted(pool) || Reflect.get(request.driver, 'master') !== pool) return undefined;
  const { reserveUser, isOutside, left = [] } = currentContext();
  const entries = enclosingEntries().filter((entry) => entry.dataSource === dataSource);
  const isLibrary = request.reserveUse !== undefined;
  const isInTransaction = (): boolean => entries.some(({ openRunner }) => openRunner !== undefined);
  const prefersReserve = request.reserveUse === 'always' || (isLibrary && isInTransaction());
  const borrower = (isAwaited: () => boolean): Borrower => ({
    transactions: entries.flatMap(({ openRunner }) => openRunner ?? []),
    isLibrary,
    prefersReserve,
    isAwaited: () => !request.hasTimedOut?.() && isAwaited(),
  });

  if (prefersReserve) return borrower(() => true);
  if (hasOwnConnect(pool)) return undefined;
  if (reserveUser?.isRunning) return borrower(() => reserveUser.isRunning);
  const involvesLibrary = request.involvesLibrary || (isOutside && entries.some((entry) => left.includes(entry)));
  return involvesLibrary && isInTransaction() && Number(pool.options.max) > 1 ? borrower(isInTransaction) : undefined;
}
