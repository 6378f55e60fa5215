import type { DataSource } from 'typeorm';
import { wrapMethod } from '../../support/wrap-method.js';
import { markHookedOnce } from '../process-state.js';
import { stallLimitMs } from './database-timeout.js';
import type { PgPool } from './pg-client.js';
import { openBeside } from './pool-beside.js';
import { waitForPool } from './pool-progress.js';

/** By the application's pool. */
const readPools = new WeakMap<PgPool, ReadPool>();

/**
 * A second pool to the primary for the reads of handlers, which stands in for the standby's. In the application's pool, a
 * read inside `dataSource.transaction()` and a write for each row of a stream would wait for a connection while they hold
 * one. The reserve cannot end that wait, because a few streams would fill it too.
 */
export class ReadPool {
  private own: PgPool | undefined;
  private checkOuts = 0;

  /** Undefined if the application had wrapped the pool's `connect` before `attach()`. */
  static of(pool: PgPool): ReadPool | undefined {
    return readPools.get(pool);
  }

  /**
   * Diverts a request to the read pool if `isRead()` says so. The wrapper goes only directly on the method of the pool's
   * class, so that every wrapper of the application runs before it.
   */
  static attach(dataSource: DataSource, pool: PgPool, isRead: () => boolean): void {
    if (Object.hasOwn(pool, 'connect')) return;
    const readPool = readPools.get(pool) ?? new ReadPool(dataSource, pool);
    readPools.set(pool, readPool);
    markHookedOnce(
      wrapMethod(pool, 'connect', (connect, self, args) =>
        connect.apply(isRead() && !pool.ending ? readPool.open() : self, args),
      ),
    );
  }

  private constructor(
    private readonly dataSource: DataSource,
    private readonly pool: PgPool,
  ) {}

  /** @throws DatabaseUnreachableError if the read pool hands out no connection until the stall limit. */
  wait<T>(request: () => Promise<T>, onTimeout: (requested: Promise<T>) => Promise<unknown>): Promise<T> {
    if (this.pool.ending) return request();
    const timeoutMs = stallLimitMs(this.dataSource);
    return waitForPool(this.open(), { request, timeoutMs, ref: false, otherProgress: () => this.checkOuts, onTimeout });
  }

  private open(): PgPool {
    this.own ??= openBeside(this.dataSource, this.pool, { min: 0 }).on('acquire', () => {
      this.checkOuts += 1;
    });
    return this.own;
  }
}
