import type { Socket } from 'node:net';
import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { resolvesWithin } from '../../support/deadline.js';
import { ConnectionError, DatabaseUnreachableError } from '../../support/errors.js';
import { cancelAndClose, requestCancel } from './cancel-request.js';
import { ConnectionState, discardIfReadOnly } from './connection-state.js';
import {
  CANCEL_LOCK_WAIT_SQL,
  CANCEL_WAIT_SQL,
  END_IDLE_TRANSACTION_SQL,
  FIND_WAIT_SQL,
  READ_OWN_PID_SQL,
  READ_STATE_SQL,
  TERMINATE_SQL,
} from './connection-watchdog.sql.js';
import { databaseTimeoutMs } from './database-timeout.js';
import { DEFAULT_TYPES } from './default-types.js';
import {
  clientBeside,
  clientOf,
  dataSourceOf,
  type PgClient,
  type PgPool,
  type PgResult,
  poolOf,
  type SeparateClient,
} from './pg-client.js';

const CHECKS_PER_TIMEOUT = 3;
/** A statement whose backend cannot be inspected may take this multiple of its lock limit. */
const UNKNOWN_STATE_FACTOR = 4;

/** Lock limit for statements whose duration is the application's decision. */
export const NO_LIMIT = Number.POSITIVE_INFINITY;

/**
 * Fails the runner's statements if its connection goes silent, until `stop()`. A fixed timeout would also fail slow
 * statements, so the watchdog asks the server what the backend is doing.
 *
 * @param lockLimitMs how long a statement may wait for a lock; never less than the database timeout.
 */
export function startWatchdog(runner: QueryRunner, lockLimitMs = 0): Watchdog | undefined {
  const dataSource: DataSource = runner.manager.dataSource ?? runner.manager.connection;
  const client = clientOf(runner);
  const socket = client?.connection?.stream;
  const pool = poolOf(dataSource);
  if (client === undefined || socket === undefined || pool === undefined) return undefined;
  discardIfReadOnly(runner, client);
  const timeoutMs = databaseTimeoutMs(dataSource);
  return new Watchdog({ runner, client, socket, pool }, timeoutMs, Math.max(lockLimitMs, timeoutMs));
}

export async function withWatchdog<T>(runner: QueryRunner, work: () => Promise<T>, lockLimitMs = 0): Promise<T> {
  const watchdog = startWatchdog(runner, lockLimitMs);
  try {
    return await work();
  } finally {
    watchdog?.stop();
  }
}

interface Watched {
  readonly runner: QueryRunner;
  readonly client: PgClient;
  readonly socket: Socket;
  readonly pool: PgPool;
}

class Watchdog {
  private readonly checks: NodeJS.Timeout;
  private readonly intervalMs: number;
  private bytes = -1;
  private silentMs = 0;
  private isProbing = false;
  private isStopped = false;

  constructor(
    private readonly watched: Watched,
    private readonly timeoutMs: number,
    private readonly lockLimitMs: number,
  ) {
    this.intervalMs = Math.ceil(timeoutMs / CHECKS_PER_TIMEOUT);
    this.checks = setInterval(() => this.check(), this.intervalMs).unref();
  }

  stop(): void {
    this.isStopped = true;
    clearInterval(this.checks);
  }

  private check(): void {
    this.silentMs = this.isSilentSince(this.bytes) ? this.silentMs + this.intervalMs : 0;
    this.bytes = this.transferredBytes();
    if (this.silentMs === 0 || this.isProbing) return;
    this.isProbing = true;
    void this.probe()
      .catch(() => undefined) // no client could be constructed; the next check tries again
      .then(() => {
        this.isProbing = false;
      });
  }

  private async probe(): Promise<void> {
    const { bytes } = this;
    const { pool, client, socket } = this.watched;
    // Lets the operating system detect a dead path to a pooler, which the probe cannot see.
    socket.setKeepAlive?.(true, this.intervalMs);
    const probe = new BackendProbe(pool, client, this.timeoutMs - this.intervalMs);
    try {
      const state = await probe.read();
      if (!this.isSilentSince(bytes)) return;
      if (state === 'locked' && this.silentMs >= this.lockLimitMs) await probe.cancelLockWait();
      if (state === 'unreachable' && this.silentMs >= this.timeoutMs) this.disconnect();
      if (state === 'unknown' && this.silentMs >= this.lockLimitMs * UNKNOWN_STATE_FACTOR) {
        await cancelAndClose(pool, client, this.silenceError());
      }
      if (state !== 'stranded') return;
      this.disconnect();
      await probe.endTransaction();
    } finally {
      probe.close();
    }
  }

  private isSilentSince(bytes: number): boolean {
    const { runner, client } = this.watched;
    return !this.isStopped && !runner.isReleased && client.readyForQuery === false && this.transferredBytes() === bytes;
  }

  private transferredBytes(): number {
    return this.watched.socket.bytesRead + this.watched.socket.bytesWritten;
  }

  /** node-postgres fails all pending statements with this error, and TypeORM removes the connection from the pool. */
  private disconnect(): void {
    this.watched.socket.destroy(this.silenceError());
  }

  private silenceError(): DatabaseUnreachableError {
    return new DatabaseUnreachableError(
      `PostgreSQL sent no response for ${this.silentMs} ms, so the connection was closed. A commit that was in progress may have succeeded. Check the server and the network.`,
    );
  }
}

/**
 * `stranded`: the backend is gone, or idle although its client waits for a response.
 * `unknown`: a server responds but does not reveal the backend, as behind a pooler.
 */
type BackendState = 'working' | 'locked' | 'stranded' | 'unreachable' | 'unknown';

/** Inspects the backend of a silent connection through a temporary connection outside the pool. Never rejects. */
export class BackendProbe {
  private readonly client: SeparateClient;

  constructor(
    private readonly pool: PgPool,
    private readonly silent: PgClient,
    private readonly timeoutMs: number,
  ) {
    this.client = clientBeside(pool, silent, timeoutMs, { types: DEFAULT_TYPES });
  }

  async read(): Promise<BackendState> {
    try {
      await this.client.connect();
    } catch (error) {
      return error instanceof Error && 'severity' in error ? 'unknown' : 'unreachable';
    }
    const [row] = await this.query(READ_STATE_SQL);
    // A pooler reports invented process ids in the handshake.
    return row !== undefined && row.own_pid === this.client.processID ? (row.state as BackendState) : 'unknown';
  }

  async cancelLockWait(): Promise<void> {
    await this.query(CANCEL_LOCK_WAIT_SQL);
  }

  /** Cancels the silent connection's statement if it waits for a lock held by a transaction of `holders`. */
  async cancelWaitFor(holders: readonly PgClient[], sql: string, statement: Promise<unknown>): Promise<boolean> {
    const state = await this.read();
    if (state === 'unknown') return this.cancelPooledWait(await Promise.all(holders.map(askForPid)), sql, statement);
    const pids = holders.map(({ processID }) => processID);
    return state === 'locked' && (await this.query(CANCEL_WAIT_SQL, pids, null)).length > 0;
  }

  /** Frees the locks of a stranded backend, which cannot notice that its client is gone. */
  async endTransaction(): Promise<void> {
    await this.query(END_IDLE_TRANSACTION_SQL);
  }

  /** Ends the backend whatever it is doing, unless a pooler hides it. Closes the probe. */
  async terminate(): Promise<void> {
    const state = await this.read();
    if (state === 'working' || state === 'locked') await this.query(TERMINATE_SQL);
    if (state === 'stranded') await this.endTransaction();
    this.close();
  }

  close(): void {
    this.client.end().catch(() => undefined); // already closed
  }

  private async cancelPooledWait(pids: unknown[], sql: string, statement: Promise<unknown>): Promise<boolean> {
    const ended = Promise.allSettled([statement]);
    if ((await this.query(FIND_WAIT_SQL, pids, sql)).length === 0 || (await resolvesWithin(0, ended))) return false;
    await requestCancel(this.pool, this.silent);
    if (await resolvesWithin(this.timeoutMs, ended)) return true;
    // The pooler does not forward cancel requests, or this one reached another of its instances.
    if ((await this.query(CANCEL_WAIT_SQL, pids, sql)).length > 0) return true;
    this.silent.connection?.stream?.destroy(
      new ConnectionError(
        'a statement waited for a lock of its enclosing transaction, and the pooler did not cancel it. Its connection was closed, but it may still take effect.',
      ),
    );
    return true;
  }

  private async query(text: string, ...values: unknown[]): Promise<PgResult['rows']> {
    try {
      return ((await this.client.query(text, [this.silent.processID, ...values])) as PgResult).rows;
    } catch {
      return []; // the watchdog's deadlines still apply
    }
  }
}

async function askForPid(client: PgClient): Promise<unknown> {
  try {
    return ((await client.query(READ_OWN_PID_SQL)) as PgResult).rows[0]?.pid;
  } catch {
    return null; // its transaction has failed
  }
}

/**
 * Closes the connection of a transaction that must be rolled back now, if a statement or an open stream would make the
 * rollback wait. A backend notices that only when its statement ends, so the statement is canceled. The backend is
 * also terminated, because a function can catch a cancellation. The statement fails with `error`.
 */
export function interruptStatement(manager: EntityManager, error: ConnectionError): void {
  const client = manager.queryRunner?.isReleased === false ? clientOf(manager.queryRunner) : undefined;
  const dataSource = dataSourceOf(manager);
  const pool = dataSource && poolOf(dataSource);
  if (client?.readyForQuery !== false || dataSource === undefined || pool === undefined) return;
  ConnectionState.of(client).hasTimedOut = true;
  cancelAndClose(pool, client, error)
    .then(() => new BackendProbe(pool, client, databaseTimeoutMs(dataSource)).terminate())
    .catch(() => undefined); // no client could be constructed, so the backend ends with its statement
}
