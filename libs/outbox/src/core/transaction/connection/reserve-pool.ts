import type { DataSource } from 'typeorm';
import { withDeadline } from '../../support/deadline.js';
import { detectPooler, type PostgresConnection } from '../../support/detect-pooler.js';
import { untilAborted, waitFor } from '../../support/timing.js';
import { databaseTimeoutMs } from './database-timeout.js';
import type { PgClient, PgPool } from './pg-client.js';
import { hasState } from './pg-client.js';
import { isForwarded, type OwnPool, openBeside, withPool } from './pool-beside.js';
import { type ConnectCallback, type Connection, Connector, type Obtained } from './pool-connector.js';
import { withTestedLogin } from './reserve-login.js';

const RESERVE_SIZE = 4;
/** How many places the loans of a rank and those below it can take. */
const PLACES = { first: 2, further: 3, library: RESERVE_SIZE };
/** A pool that is only busy serves a request within this time. */
const WAIT_MS = 1000;

/** Code that waits for the full pool, and may use the reserve. */
export interface Borrower {
  /** Identifies the transactions around it. */
  readonly transactions: readonly object[];
  /** It is a statement of the library, which needs no other connection before it returns this one. */
  readonly isLibrary: boolean;
  /** It asks the reserve first, and the pool second. */
  readonly prefersReserve: boolean;
  /** False once no transaction can be waiting for it. */
  isAwaited(): boolean;
}

type Rank = keyof typeof PLACES;

interface Loan {
  readonly borrower: Borrower;
  /** `further` if its transaction has borrowed already. */
  readonly rank: Rank;
  /** Aborts when the request has been served or has failed. */
  readonly signal: AbortSignal;
  /** Set once it is lent. */
  client?: PgClient;
}

interface Queued {
  readonly loan: Loan;
  /** Lower for an older request, among all ranks. */
  readonly order: number;
  start(): void;
}

const reserves = new WeakMap<PgPool, Reserve>();

/** True if a request would have to wait until a connection is released. False for a pool that has no options. */
export function isExhausted(pool: PgPool): boolean {
  return pool.totalCount - pool.idleCount + pool.waitingCount >= Number(pool.options?.max);
}

/**
 * A few connections beside the application's pool, with the same options. If transactions hold the whole pool and each
 * waits for a second connection, none of them would ever free one. The reserve lets them finish.
 *
 * A borrower asks one of the two, after a second also the other, and takes whichever connection comes first. Its loan has
 * these states:
 *
 *   waiting     Only the pool is asked. Once a borrower has waited for a second, later ones skip this state until the
 *               pool's queue is empty, so that a blocked pool does not cost a second for each statement. If the
 *               application prepares each connection, they also ask the reserve first if it can lend at once: the pool
 *               cannot cancel a request, and the connection that it provided later would have to be closed.
 *   queued      It waits for one of the four places. One is kept for a transaction that has borrowed already, or borrowers
 *               that need a third connection would block each other. Another is kept for the library's statements.
 *   connecting  It has a place. The connection counts only when it has answered a statement, because PgBouncer accepts a
 *               login for which it has no session. After a failure, the loan pauses and is queued again.
 *   lent        The place is freed when the connection is released. An idle connection closes after ten seconds.
 */
export class Reserve {
  /** How many connections have been lent so far. */
  lentCount = 0;
  private readonly own: OwnPool;
  private readonly connector: Connector;
  private readonly queues: Record<Rank, Map<Loan, Queued>> = {
    first: new Map(),
    further: new Map(),
    library: new Map(),
  };
  private queuedCount = 0;
  private readonly places = new Set<Loan>();
  private isPoolBlocked = false;
  private isBehindPooler = false;
  /** The latest loan was prepared, and no request has had to turn to the pool since. */
  private lendsPrepared = false;

  static of(dataSource: DataSource, pool: PgPool): Reserve {
    return reserves.get(pool) ?? new Reserve(dataSource, pool);
  }

  private constructor(
    private readonly dataSource: DataSource,
    private readonly pool: PgPool,
  ) {
    reserves.set(pool, this);
    this.own = openReserve(dataSource, pool, () => [...this.places].some((loan) => this.isNeeded(loan)));
    this.connector = new Connector(pool, databaseTimeoutMs(dataSource));
    pool.on('acquire', (client: PgClient) => {
      if (!isForwarded(client) && pool.waitingCount === 0) this.isPoolBlocked = false;
    });
    pool.on('release', (_error: unknown, client: PgClient) => {
      for (const loan of this.places) if (loan.client === client) this.end(loan);
    });
  }

  /**
   * Derives a pool whose `connect()` also asks the reserve. The application's wrappers of the driver and of its runners
   * then see one connection, and never the one that came second.
   */
  poolFor(borrower: Borrower): PgPool {
    const connect = (callback?: ConnectCallback): Promise<PgClient> | undefined => {
      const connection = this.race(borrower);
      if (callback === undefined) return connection.then(([client]) => client);
      connection.then(([client, release]) => callback(undefined, client, release), callback);
      return undefined;
    };
    return Object.create(this.pool, { connect: { value: connect } });
  }

  /** Runs `request`, which asks the driver for a connection, while the driver has the result of `poolFor()`. */
  during<T>(driver: object, borrower: Borrower, request: () => T): T {
    return withPool(driver, this.poolFor(borrower), request);
  }

  private race(borrower: Borrower): Promise<Connection> {
    const settled = new AbortController();
    const rank = borrower.isLibrary ? 'library' : this.hasLentTo(borrower) ? 'further' : 'first';
    return new Promise<Connection>((resolve, reject) => {
      const offer = (obtained: Obtained): void => {
        if (settled.signal.aborted) obtained.discard();
        else resolve(obtained.connection);
        settled.abort();
      };
      const fail = (error: unknown): void => {
        settled.abort();
        reject(error);
      };
      let hasAskedPool = false;
      const askPool = (): void => {
        if (hasAskedPool || settled.signal.aborted) return;
        hasAskedPool = true;
        this.lendsPrepared = false;
        this.connector.connect(this.pool).then(offer, fail);
      };
      // A request that has to wait must keep its turn in the pool: later ones may wait for its transaction's locks.
      const asksReserveFirst =
        borrower.prefersReserve || (this.isPoolBlocked && this.lendsPrepared && this.canLendAtOnce(rank));
      if (asksReserveFirst) void waitFor(this.waitMs, settled.signal).then(askPool);
      else askPool();
      this.borrow({ borrower, rank, signal: settled.signal }, askPool).then(
        (obtained) => (obtained === undefined ? askPool() : offer(obtained)),
        fail,
      );
    });
  }

  /**
   * It has a place, and a session that no other loan will take. The server could refuse a new connection, and an open one
   * to a pooler may have no session.
   */
  private canLendAtOnce(rank: Rank): boolean {
    return this.hasPlaceFor(rank) && this.own.totalCount > this.places.size && !this.isBehindPooler;
  }

  /** A short deadline must leave time for the second request. */
  private get waitMs(): number {
    const poolLimitMs = Number(this.pool.options.connectionTimeoutMillis) || Number.POSITIVE_INFINITY;
    return Math.min(WAIT_MS, databaseTimeoutMs(this.dataSource) / 2, poolLimitMs / 2);
  }

  private hasLentTo({ transactions }: Borrower): boolean {
    return [...this.places].some(
      ({ client, borrower }) => client !== undefined && borrower.transactions.some((one) => transactions.includes(one)),
    );
  }

  private isNeeded({ signal, borrower }: Loan): boolean {
    return !signal.aborted && !this.pool.ending && borrower.isAwaited();
  }

  /** Undefined if the connection is no longer needed. */
  private async borrow(loan: Loan, onRefused: () => void): Promise<Obtained | undefined> {
    const { signal } = loan;
    const isNeeded = (): boolean => this.isNeeded(loan);
    if (!loan.borrower.prefersReserve && !this.isPoolBlocked) {
      await waitFor(this.waitMs, signal);
      this.isPoolBlocked ||= isNeeded();
    }
    while (isNeeded()) {
      await untilAborted(this.takePlace(loan), signal, () => undefined);
      // The server may refuse a further connection, while the pool can still free one.
      const obtained = isNeeded() ? await this.connectAndTest(signal).catch(() => undefined) : undefined;
      if (obtained !== undefined && !this.pool.ending) return this.lend(loan, obtained);
      obtained?.discard();
      onRefused();
      // Keep the place during the pause, so that many borrowers do not flood the server with logins.
      if (isNeeded()) await waitFor(WAIT_MS, signal);
      this.end(loan);
    }
    return undefined;
  }

  /**
   * Resolves when the connection has answered, which one that was idle may no longer do. The deadline starts when `signal`
   * aborts, and is long if a listener's statement would fail with it.
   */
  private async connectAndTest(signal: AbortSignal): Promise<Obtained> {
    const obtained = await this.connector.connect(this.own);
    const [client, release] = obtained.connection;
    try {
      // Without a callback, query() returns a promise. A denial is an answer too, but cannot rule out a pooler.
      const answer = detectPooler(client as PostgresConnection).catch((error: unknown) => {
        if (hasState(error, '42501')) return true;
        throw error;
      });
      await untilAborted(answer, signal, () => undefined);
      const timeoutMs = obtained.isPrepared ? databaseTimeoutMs(this.dataSource) : WAIT_MS;
      this.isBehindPooler = await withDeadline('PostgreSQL', timeoutMs, answer);
      return obtained;
    } catch (error) {
      release(error);
      throw error;
    }
  }

  private lend(loan: Loan, obtained: Obtained): Obtained {
    [loan.client] = obtained.connection;
    this.lentCount += 1;
    this.lendsPrepared = obtained.isPrepared;
    return obtained;
  }

  private takePlace(loan: Loan): Promise<void> {
    return new Promise((start) => {
      this.queues[loan.rank].set(loan, { loan, order: this.queuedCount++, start });
      this.admit();
    });
  }

  private end(loan: Loan): void {
    this.queues[loan.rank].delete(loan);
    if (this.places.delete(loan)) this.admit();
  }

  private admit(): void {
    for (let next = this.nextToAdmit(); next !== undefined; next = this.nextToAdmit()) {
      this.queues[next.loan.rank].delete(next.loan);
      this.places.add(next.loan);
      next.start();
    }
  }

  /** The oldest request that may have a place. That depends only on its rank, so the first of each rank is examined. */
  private nextToAdmit(): Queued | undefined {
    return Object.values(this.queues)
      .flatMap((queue) => queue.values().next().value ?? [])
      .sort((one, other) => one.order - other.order)
      .find(({ loan }) => this.hasPlaceFor(loan.rank));
  }

  private hasPlaceFor(rank: Rank): boolean {
    const limits = Object.values(PLACES).filter((limit) => limit >= PLACES[rank]);
    return limits.every((limit) => [...this.places].filter((loan) => PLACES[loan.rank] <= limit).length < limit);
  }
}

function openReserve(dataSource: DataSource, pool: PgPool, isLoginNeeded: () => boolean): OwnPool {
  const connectionTimeoutMillis = pool.options.connectionTimeoutMillis || databaseTimeoutMs(dataSource);
  const limits = { max: RESERVE_SIZE, min: 0, idleTimeoutMillis: 10_000, allowExitOnIdle: true };
  const own = openBeside(dataSource, pool, { connectionTimeoutMillis, ...limits });
  own.Client &&= withTestedLogin(own.Client, isLoginNeeded);
  return own;
}
