import type { DataSource } from 'typeorm';
import { whenSettled } from '../../support/timing.js';
import { currentContext, enclosingEntries, runWith, TransactionLocal } from '../ambient-context.js';
import type { PgPool } from './pg-client.js';
import type { Borrower, Reserve } from './reserve-pool.js';

/** When the library's own statements use the reserve. `always` is for background work that a transaction may wait for. */
export type ReserveUse = 'in-transaction' | 'always';

/** A request of the library for a connection of the full pool. */
export interface CheckOutRequest {
  /** Undefined if the connection is for the application's code. */
  readonly reserveUse: ReserveUse | undefined;
  hasTimedOut: boolean;
  /** Set if the request has also asked the reserve. */
  reserve?: Reserve;
}

export const checkOutRequest = new TransactionLocal<CheckOutRequest>();

/** Lets `work` use the reserve whenever the pool is full, because its caller may hold a connection that the library cannot see. */
export function withReserve<T>(work: () => Promise<T>): Promise<T> {
  const reserveUser = { isRunning: true };
  return whenSettled(runWith({ reserveUser }, work), () => {
    reserveUser.isRunning = false;
  });
}

/**
 * Decides whether the running code may use the reserve of the full pool. These may:
 *
 * - The library's own statements inside any transaction, and its background work that a transaction may wait for.
 * - Code in `withReserve()`.
 * - The application's code inside a transaction, if the library holds the first connection or asks for the second. A pool
 *   of one is excepted, because the application may keep settings in its only session.
 *
 * The last two may not if the application has replaced the pool's `connect`. Such a wrapper can set a role or a tenant,
 * which a connection of the reserve would lack.
 */
export function borrowerOf(
  dataSource: DataSource,
  pool: PgPool,
  { libraryHoldsFirst }: { readonly libraryHoldsFirst: boolean },
): Borrower | undefined {
  const { reserveUser, isOutside, left = [] } = currentContext();
  const request = checkOutRequest.getStore();
  const entries = enclosingEntries().filter((entry) => entry.dataSource === dataSource);
  const needsNoOther = request?.reserveUse !== undefined;
  const isInTransaction = (): boolean => entries.some(({ openRunner }) => openRunner !== undefined);
  const borrower = (asksAtOnce: boolean, isAwaited: () => boolean): Borrower => ({
    transactions: entries.flatMap(({ openRunner }) => openRunner ?? []),
    asksAtOnce,
    needsNoOther,
    isAwaited: () => !request?.hasTimedOut && isAwaited(),
  });

  if (request?.reserveUse === 'always' || (needsNoOther && isInTransaction())) return borrower(true, () => true);
  if (Reflect.get(pool, 'connect') !== pool.constructor.prototype.connect) return undefined;
  if (reserveUser?.isRunning) return borrower(true, () => reserveUser.isRunning);
  const libraryAsks = request !== undefined || (isOutside && entries.some((entry) => left.includes(entry)));
  const mayBorrow = (libraryHoldsFirst || libraryAsks) && isInTransaction() && Number(pool.options.max) > 1;
  return mayBorrow ? borrower(false, isInTransaction) : undefined;
}
