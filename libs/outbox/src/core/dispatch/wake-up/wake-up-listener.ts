import { randomUUID } from 'node:crypto';
import type { EventEmitter } from 'node:events';
import type { DataSource } from 'typeorm';
import type { SqlClient } from '../../database/sql.js';
import { quoteIdentifier } from '../../database/table-names.js';
import { notifyDestinations, probeChannel } from '../../database/wake-up-channel.js';
import { resolvesWithin, within } from '../../support/deadline.js';
import { detectPooler, type PostgresConnection } from '../../support/detect-pooler.js';
import { ConnectionError } from '../../support/errors.js';
import { destroyedError, onDestroy } from '../../support/on-destroy.js';
import { copyPoolOptions } from '../../support/pool-options.js';
import { halfJitterMs, type Random, systemRandom, waitFor } from '../../support/timing.js';

export interface WakeUpListenerEvents {
  /** Receives a notification's payload, or undefined after connecting, when notifications may have been missed. */
  readonly onWake: (payload: string | undefined) => void;
  /** Called with true when a notification proves that the connection works, and with false when it has failed. */
  readonly onListening: (isListening: boolean) => void;
  /** The connection failed and will be replaced. Called once per outage. */
  readonly onLost: (error: unknown) => void;
  /** A pooler accepts LISTEN, but no notification ever came through it. Called once. */
  readonly onPooled: () => void;
}

export interface WakeUpListenerTimes {
  /** A probe (a test NOTIFY) is sent after this long without a notification. */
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

/** A test NOTIFY from another connection succeeded, but the LISTEN connection did not receive it. */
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

  /** Keeps instances that lost their connections together from reconnecting together. */
  private jittered(ms: number): number {
    return halfJitterMs(ms, this.random);
  }
}

interface ListenClient extends EventEmitter, PostgresConnection {
  /** A private member of node-postgres, so it may be missing. */
  readonly connection?: { readonly stream?: { destroy(): void } };
  connect(): Promise<void>;
  end(): Promise<void>;
}

type ListenClientClass = new (options: Readonly<Record<string, unknown>>) => ListenClient;

interface PoolWithClient {
  readonly options: Readonly<Record<string, unknown>>;
  readonly Client: ListenClientClass;
}

/** Limits a graceful disconnect, to which an unreachable server never responds. */
const DISCONNECT_TIMEOUT_MS = 1000;

/** One LISTEN connection. It cannot be reopened after it is lost or closed. */
export class WakeUpConnection {
  /** Rejects when the connection reports an error or ends. Only a probe detects a silent failure. */
  readonly lost: Promise<never>;
  /** Whether the connection goes through a pooler. Set by `open`. */
  isPooled = false;
  /** Whether any notification has arrived, including another process's probe. WakeUpListener resets it. */
  hasReceived = false;

  private readonly client: ListenClient;
  private isBroken = false;
  private awaited: { readonly probe: string; readonly arrived: () => void } | undefined;

  constructor(
    dataSource: DataSource,
    private readonly channel: string,
    /** Receives the payload of each notification except probes. */
    private readonly onNotification: (payload: string) => void,
  ) {
    this.client = newClient(dataSource);
    this.lost = new Promise<never>((_, reject) => {
      this.client.on('error', reject);
      this.client.on('end', () => reject(new ConnectionError('the listening connection was closed')));
    });
    // WakeUpListener reports the error. This handler also prevents an unhandled rejection.
    this.lost.catch(() => {
      this.isBroken = true;
    });
  }

  /** Resolves when PostgreSQL or a pooler has acknowledged LISTEN. */
  async open(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const { client, channel } = this;
    const listen = async (): Promise<void> => {
      await client.connect();
      this.isPooled = await detectPooler(client);
      client.on('notification', (message: Notification) => this.receive(message));
      await client.query(`listen ${quoteIdentifier(channel)}; listen ${quoteIdentifier(probeChannel(channel))}`);
    };
    await within(timeoutMs, `the listening connection was not established within ${timeoutMs} ms`, listen(), signal);
  }

  arrivalOf(probe: string): Promise<void> {
    return new Promise((arrived) => {
      this.awaited = { probe, arrived };
    });
  }

  async ping(): Promise<void> {
    await this.client.query('select 1');
  }

  /** Disconnects gracefully, or destroys the socket if the server does not respond. Never rejects. */
  async close(): Promise<void> {
    this.client.removeAllListeners('notification');
    await resolvesWithin(DISCONNECT_TIMEOUT_MS, this.disconnect());
    const stream = this.client.connection?.stream;
    // pg-native has no stream. Unless it is ended, it keeps polling a closed socket, which crashes the process.
    if (stream === undefined) await this.client.end();
    else stream.destroy();
  }

  private async disconnect(): Promise<void> {
    if (this.isBroken) return;
    const channels = [this.channel, probeChannel(this.channel)].map(quoteIdentifier);
    try {
      // Behind a pooler LISTEN outlives this connection: PostgreSQL would go on notifying a session that others use.
      if (this.isPooled) await this.client.query(channels.map((channel) => `unlisten ${channel}`).join('; '));
      await this.client.end();
    } catch {
      // The connection has already failed.
    }
  }

  private receive({ channel, payload = '' }: Notification): void {
    this.hasReceived = true;
    if (channel === this.channel) this.onNotification(payload);
    else if (payload === this.awaited?.probe) this.awaited.arrived();
  }
}

interface Notification {
  readonly channel: string;
  readonly payload?: string;
}

function newClient(dataSource: DataSource): ListenClient {
  const { master } = dataSource.driver as { master?: PoolWithClient };
  if (master === undefined) throw destroyedError();
  const { options, Client } = master;
  return new Client({
    ...copyPoolOptions(options),
    application_name: `${String(options.application_name ?? 'app')}:outbox-listen`,
    statement_timeout: 0,
    query_timeout: 0,
    connectionTimeoutMillis: 0, // opening has a deadline of its own
    pipeline: false,
    keepAlive: true,
  });
}
