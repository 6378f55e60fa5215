import type { DataSource } from 'typeorm';
import { onDestroy } from '../../support/on-destroy.js';
import { untilAborted, waitFor, withDeadline } from '../../support/timing.js';
import { ConnectionState } from './connection-state.js';
import { databaseTimeoutMs } from './database-timeout.js';
import type { PgClient, PgPool } from './pg-client.js';

const RESERVE_SIZE = 4;
/** A pool that is only busy serves a request within this time. */
const WAIT_MS = 1000;
/** Applications prepare and count their connections in listeners of these events. */
const FORWARDED_EVENTS = ['connect', 'acquire', 'release', 'remove', 'error'];

/** The result of the driver's `obtainMasterConnection()`. Releasing it with an error closes it. */
export type Connection = [client: PgClient, release: (error?: unknown) => void];

/** Code that waits for the full pool, and may use the reserve. */
export interface Borrower {
  /** Identifies the transactions around it. */
  readonly transactions: readonly object[];
  /** It asks the reserve without waiting for the pool first. */
  readonly asksAtOnce: boolean;
  /** It needs no further connection before it returns this one. */
  readonly needsNoOther: boolean;
  /** False once no transaction can be waiting for it. */
  isAwaited(): boolean;
}

interface Loan {
  readonly borrower: Borrower;
  readonly mayTakeLast: boolean;
  /** Set once it is lent. */
  client?: PgClient;
}

interface OwnPool extends PgPool {
  end(): Promise<void>;
}

const reserves = new WeakMap<PgPool, Reserve>();
const reserveClients = new WeakSet<PgClient>();

/** True if a request would have to wait until a connection is released. */
export function isExhausted(pool: PgPool): boolean {
  return pool.totalCount - pool.idleCount + pool.waitingCount >= Number(pool.options.max);
}

/** True if an event of the application's pool is about a connection of its reserve. */
export function isForwarded(client: PgClient): boolean {
  return reserveClients.has(client);
}

/**
 * A few connections beside the application's pool, with the same options. If transactions hold the whole pool and each
 * waits for a second connection, none of them would ever free one. The reserve lets them finish.
 *
 * A borrower stays in the pool's queue, and takes whichever connection comes first. Its loan has these states:
 *
 *   waiting     For one second, only the pool is asked. Once a borrower has waited that long, later ones skip this state
 *               until the pool's queue is empty, so that a blocked pool does not cost a second for each statement.
 *   queued      It waits for one of the four places. The last place is kept for a transaction that has borrowed already,
 *               and for the library's statements. Otherwise borrowers that need a third connection would block each other.
 *   connecting  It has a place. The connection counts only when it has answered a statement, because PgBouncer accepts a
 *               login for which it has no session. After a failure, the loan pauses and is queued again.
 *   lent        The place is freed when the connection is released. An idle connection closes after ten seconds.
 */
export class Reserve {
  /** How many connections have been lent so far. */
  lentCount = 0;
  private readonly own: OwnPool;
  private readonly queue = new Map<Loan, () => void>();
  private readonly places = new Set<Loan>();
  private isPoolBlocked = false;

  static of(dataSource: DataSource, pool: PgPool): Reserve {
    return reserves.get(pool) ?? new Reserve(dataSource, pool);
  }

  private constructor(
    private readonly dataSource: DataSource,
    private readonly pool: PgPool,
  ) {
    reserves.set(pool, this);
    this.own = openBeside(dataSource, pool);
    pool.on('acquire', (client: PgClient) => {
      if (!isForwarded(client) && pool.waitingCount === 0) this.isPoolBlocked = false;
    });
    // An application can also call `release()` of the client itself.
    pool.on('release', (_error: unknown, client: PgClient) => {
      for (const loan of this.places) if (loan.client === client) this.end(loan);
    });
  }

  /**
   * Settles as `pooled` does, unless the reserve has a connection first. The one that comes second is released.
   *
   * @param obtain requests a connection from the given pool.
   */
  race(
    pooled: Promise<Connection>,
    borrower: Borrower,
    obtain: (pool: PgPool) => Promise<Connection>,
  ): Promise<Connection> {
    const settled = new AbortController();
    const loan = { borrower, mayTakeLast: borrower.needsNoOther || this.hasLentTo(borrower) };
    return new Promise<Connection>((resolve, reject) => {
      const offer = (connection: Connection | undefined): void => {
        if (connection === undefined) return;
        const [, release] = connection;
        if (settled.signal.aborted) release();
        else resolve(connection);
        settled.abort();
      };
      pooled.then(offer).catch((error: unknown) => {
        settled.abort();
        reject(error);
      });
      this.borrow(loan, obtain, settled.signal).then(offer).catch(reject);
    });
  }

  private hasLentTo({ transactions }: Borrower): boolean {
    return [...this.places].some(
      ({ client, borrower }) => client !== undefined && borrower.transactions.some((one) => transactions.includes(one)),
    );
  }

  /** Undefined if the connection is no longer needed. */
  private async borrow(
    loan: Loan,
    obtain: (pool: PgPool) => Promise<Connection>,
    signal: AbortSignal,
  ): Promise<Connection | undefined> {
    const isNeeded = (): boolean => !signal.aborted && !this.pool.ending && loan.borrower.isAwaited();
    if (!loan.borrower.asksAtOnce && !this.isPoolBlocked) {
      // A short `databaseTimeoutMs` must leave time for the loan.
      await waitFor(Math.min(WAIT_MS, databaseTimeoutMs(this.dataSource) / 2), signal);
      this.isPoolBlocked ||= isNeeded();
    }
    while (isNeeded()) {
      await untilAborted(this.takePlace(loan), signal, () => undefined);
      // The server may refuse a further connection, while the pool can still free one.
      const connection = isNeeded() ? await connectAndTest(obtain, this.own, signal).catch(() => undefined) : undefined;
      if (connection !== undefined && !this.pool.ending) return this.lend(loan, connection);
      connection?.[1]();
      // Keep the place during the pause, so that many borrowers do not flood the server with logins.
      if (isNeeded()) await waitFor(WAIT_MS, signal);
      this.end(loan);
    }
    return undefined;
  }

  private lend(loan: Loan, [client, release]: Connection): Connection {
    loan.client = client;
    this.lentCount += 1;
    const releaseAndEnd = (error?: unknown): void => {
      release(error);
      this.end(loan);
    };
    return [client, releaseAndEnd];
  }

  private takePlace(loan: Loan): Promise<void> {
    return new Promise((resolve) => {
      this.queue.set(loan, resolve);
      this.admit();
    });
  }

  private end(loan: Loan): void {
    this.queue.delete(loan);
    if (this.places.delete(loan)) this.admit();
  }

  private admit(): void {
    for (const [loan, start] of this.queue) {
      if (this.places.size === RESERVE_SIZE) return;
      const ordinary = [...this.places].filter(({ mayTakeLast }) => !mayTakeLast);
      if (!loan.mayTakeLast && ordinary.length === RESERVE_SIZE - 1) continue;
      this.queue.delete(loan);
      this.places.add(loan);
      start();
    }
  }
}

function openBeside(dataSource: DataSource, pool: PgPool): OwnPool {
  const Pool = pool.constructor as new (options: object) => OwnPool; // the class that TypeORM has loaded
  // pg-pool makes password and ssl non-enumerable.
  const { password, ssl } = pool.options;
  const connectionTimeoutMillis = pool.options.connectionTimeoutMillis || databaseTimeoutMs(dataSource);
  const limits = { max: RESERVE_SIZE, min: 0, idleTimeoutMillis: 10_000, allowExitOnIdle: true };
  const own = new Pool({ ...pool.options, password, ssl, connectionTimeoutMillis, ...limits });
  own.on('connect', (client: PgClient) => {
    reserveClients.add(client);
    // Adds an error listener, without which an error during the test would end the process.
    ConnectionState.of(client);
  });
  for (const event of FORWARDED_EVENTS) own.on(event, (...args: unknown[]) => pool.emit(event, ...args));
  const forget = onDestroy(dataSource, () => {
    forget();
    return own.end();
  });
  return own;
}

/** Resolves when the connection has answered. Once `signal` has aborted, it is closed unless it answers soon. */
async function connectAndTest(
  obtain: (pool: PgPool) => Promise<Connection>,
  pool: PgPool,
  signal: AbortSignal,
): Promise<Connection> {
  const connection = await obtain(pool);
  const [client, release] = connection;
  try {
    const answer = Promise.resolve(client.query('select 1'));
    await untilAborted(answer, signal, () => undefined);
    await withDeadline('PostgreSQL', WAIT_MS, answer);
    return connection;
  } catch (error) {
    release(error);
    throw error;
  }
}
