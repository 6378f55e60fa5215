import type { Socket } from 'node:net';
import type { DataSource, QueryRunner } from 'typeorm';
import { DatabaseUnreachableError } from '../../support/errors.js';
import { BackendProbe } from './backend-probe.js';
import { discardIfReadOnly } from './connection-state.js';
import { databaseTimeoutMs } from './database-timeout.js';
import { clientOf, type PgClient, type PgPool, poolOf } from './pg-client.js';

const CHECKS_PER_TIMEOUT = 3;
/** A statement whose backend cannot be inspected may take this multiple of its lock limit. */
const UNKNOWN_STATE_FACTOR = 4;

/** Lock limit for statements whose duration is the application's decision. */
export const NO_LIMIT = Number.POSITIVE_INFINITY;

/**
 * Runs `work` and fails its statements if the runner's connection goes silent. A fixed timeout would also fail slow
 * statements, so the watchdog asks the server what the backend is doing. Until then it costs one timer.
 *
 * @param lockLimitMs how long a statement may wait for a lock; never less than the database timeout.
 */
export async function withWatchdog<T>(runner: QueryRunner, work: () => Promise<T>, lockLimitMs = 0): Promise<T> {
  const dataSource: DataSource = runner.manager.dataSource ?? runner.manager.connection;
  const client = clientOf(runner);
  const socket = client?.connection?.stream;
  const pool = poolOf(dataSource);
  if (client === undefined || socket === undefined || pool === undefined) return work();
  discardIfReadOnly(runner, client);
  const timeoutMs = databaseTimeoutMs(dataSource);
  const watchdog = new Watchdog({ runner, client, socket, pool }, timeoutMs, Math.max(lockLimitMs, timeoutMs));
  try {
    return await work();
  } finally {
    watchdog.stop();
  }
}

interface Watched {
  readonly runner: QueryRunner;
  readonly client: PgClient;
  readonly socket: Socket;
  readonly pool: PgPool;
}

class Watchdog {
  private readonly timer: NodeJS.Timeout;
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
    this.timer = setInterval(() => this.check(), this.intervalMs).unref();
  }

  stop(): void {
    this.isStopped = true;
    clearInterval(this.timer);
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
      if (state === 'unknown' && this.silentMs >= this.lockLimitMs * UNKNOWN_STATE_FACTOR) this.disconnect();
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
    this.watched.socket.destroy(
      new DatabaseUnreachableError(
        `PostgreSQL sent no response for ${this.silentMs} ms, so the connection was closed. A commit that was in progress may have succeeded. Check the server and the network.`,
      ),
    );
  }
}
