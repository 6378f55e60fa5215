import type { EventEmitter } from 'node:events';
import type { DataSource } from 'typeorm';
import { detectPooler, type PostgresConnection } from '../../database/detect-pooler.js';
import { destroyedError } from '../../database/on-destroy.js';
import { quoteIdentifier } from '../../database/table-names.js';
import { probeChannel } from '../../database/wake-up-channel.js';
import { ConnectionError } from '../../support/errors.js';
import { resolvesWithin, within } from '../../support/timing.js';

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
    ...options,
    // pg-pool makes both non-enumerable, so the spread leaves them out.
    password: options.password,
    ssl: options.ssl,
    application_name: `${String(options.application_name ?? 'app')}:outbox-listen`,
    statement_timeout: 0,
    query_timeout: 0,
    connectionTimeoutMillis: 0, // opening has a deadline of its own
    pipeline: false,
    keepAlive: true,
  });
}
