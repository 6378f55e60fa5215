import { randomUUID } from 'node:crypto';
import type { DataSource } from 'typeorm';
import { onDestroy } from '../../database/on-destroy.js';
import type { SqlClient } from '../../database/sql-client.js';
import { notifyDestinations, probeChannel } from '../../database/wake-up-channel.js';
import { ConnectionError } from '../../support/errors.js';
import { type Random, systemRandom, waitFor, within } from '../../support/timing.js';
import { WakeUpConnection } from './wake-up-connection.js';

export interface WakeUpListenerEvents {
  /** Receives a notification's payload, or undefined after connecting, when notifications may have been missed. */
  readonly onWake: (payload: string | undefined) => void;
  /** Called with true when a notification proves that the connection works, and with false when it has failed. */
  readonly onListening: (isListening: boolean) => void;
  /** The connection failed; it will be replaced. Called once until it listens again, however long that takes. */
  readonly onLost: (error: unknown) => void;
  /** A pooler accepts LISTEN, but no notification ever came through it. Called once. */
  readonly onPooled: () => void;
}

export interface WakeUpListenerTimes {
  /** A probe is sent after this long without a notification. */
  readonly checkIntervalMs: number;
  /** The timeout for connecting, for the arrival of a probe, and for a ping. */
  readonly checkTimeoutMs: number;
  /** The wait after failure n is uniform in 0.5 to 1 of min(cap, base × 2^n). */
  readonly reconnectBaseMs: number;
  readonly reconnectCapMs: number;
  /** The delay before retrying a pooler that delivered no notifications. */
  readonly pooledRetryMs: number;
}

const TIMES: WakeUpListenerTimes = {
  checkIntervalMs: 20_000,
  checkTimeoutMs: 5000,
  reconnectBaseMs: 200,
  reconnectCapMs: 30_000,
  pooledRetryMs: 600_000,
};

/** The listening connection did not receive a probe that another connection sent. */
class DeafConnectionError extends ConnectionError {
  constructor(
    readonly isPooled: boolean,
    cause: unknown,
  ) {
    super('the listening connection received no notification', { cause });
  }
}

/**
 * Listens for wake-ups on a dedicated connection, and verifies that they arrive: a connection can fail silently, and a
 * pooler can accept LISTEN without delivering anything. A probe notification is sent on another connection after LISTEN
 * and after each quiet period. If it does not arrive, the connection is replaced, as often as necessary. Any
 * notification counts as proof, so the probe of one process serves all of them.
 */
export class WakeUpListener {
  private readonly stopped = new AbortController();
  private running: Promise<void> = Promise.resolve();
  private failures = 0;
  private isListening = false;
  private hasEverReceived = false;
  private hasReportedPooler = false;

  /** @param sender sends the probes, on connections other than the listening one. */
  constructor(
    private readonly dataSource: DataSource,
    private readonly channel: string,
    private readonly sender: SqlClient,
    private readonly events: WakeUpListenerEvents,
    private readonly times: WakeUpListenerTimes = TIMES,
    private readonly random: Random = systemRandom,
  ) {}

  start(): void {
    this.running = this.keepListening();
  }

  async stop(): Promise<void> {
    this.stopped.abort();
    await this.running;
  }

  private async keepListening(): Promise<void> {
    const { signal } = this.stopped;
    while (!signal.aborted) {
      try {
        await this.listenOnce();
      } catch (error) {
        if (!signal.aborted) await waitFor(this.pauseAfter(error), signal);
      }
    }
  }

  /** Resolves on `stop()` or when the DataSource is destroyed. Rejects if the connection is lost or receives no probe. */
  private async listenOnce(): Promise<void> {
    const connection = new WakeUpConnection(this.dataSource, this.channel, this.events.onWake);
    const over = new AbortController();
    const end = (): void => over.abort();
    this.stopped.signal.addEventListener('abort', end);
    const unregister = onDestroy(this.dataSource, end);
    try {
      await connection.open(this.times.checkTimeoutMs, this.stopped.signal);
      this.events.onWake(undefined);
      await Promise.race([connection.lost, this.keepChecking(connection, over.signal)]);
    } finally {
      // Stop this connection's checks, so that they cannot mark its replacement as working.
      this.stopped.signal.removeEventListener('abort', end);
      end();
      unregister();
      await connection.close();
    }
  }

  private async keepChecking(connection: WakeUpConnection, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      if (!connection.hasReceived) await this.probe(connection, signal);
      if (connection.hasReceived && !signal.aborted) this.noteReceived();
      connection.hasReceived = false;
      await waitFor(this.jittered(this.times.checkIntervalMs), signal);
    }
  }

  /**
   * Resolves when the probe arrives. If a busy or broken pool cannot send it, a successful ping is enough to keep the
   * connection.
   */
  private async probe(connection: WakeUpConnection, signal: AbortSignal): Promise<void> {
    const { checkTimeoutMs } = this.times;
    const probe = randomUUID();
    let isSent = false;
    const arrival = connection.arrivalOf(probe);
    notifyDestinations(this.sender, probeChannel(this.channel), [probe]).then(
      () => {
        isSent = true;
      },
      () => undefined, // `isSent` stays false; the pool's other users report its errors
    );
    try {
      await within(checkTimeoutMs, `no notification arrived within ${checkTimeoutMs} ms`, arrival, signal);
    } catch (error) {
      if (isSent) throw new DeafConnectionError(connection.isPooled, error);
      const timeoutMessage = `the listening connection did not respond within ${checkTimeoutMs} ms`;
      await within(checkTimeoutMs, timeoutMessage, connection.ping(), signal);
    }
  }

  private noteReceived(): void {
    this.failures = 0;
    this.hasEverReceived = true;
    this.setListening(true);
  }

  private setListening(isListening: boolean): void {
    if (this.isListening === isListening) return;
    this.isListening = isListening;
    this.events.onListening(isListening);
  }

  private pauseAfter(error: unknown): number {
    const { reconnectBaseMs, reconnectCapMs, pooledRetryMs } = this.times;
    this.setListening(false);
    if (error instanceof DeafConnectionError && error.isPooled && !this.hasEverReceived) {
      if (!this.hasReportedPooler) this.events.onPooled();
      this.hasReportedPooler = true;
      return this.jittered(pooledRetryMs);
    }
    if (this.failures === 0) this.events.onLost(error);
    this.failures += 1;
    return this.jittered(Math.min(reconnectCapMs, reconnectBaseMs * 2 ** this.failures));
  }

  /** Returns 50 to 100% of `ms`, so that instances which lost their connections together do not reconnect together. */
  private jittered(ms: number): number {
    return ms * (0.5 + this.random() / 2);
  }
}
