import { type ChannelModel, type ConfirmChannel, connect, type Options } from 'amqplib';
import { resolvesWithin, within } from '../../core/support/deadline.js';
import { explainConnectFailure } from './connect-failure.js';
import { CONNECT_TIMEOUT_MS, type ResolvedRabbitmqOptions } from './rabbitmq-transport-options.js';

/** Limits the wait for a graceful close. On a dead connection it would last until the heartbeat timeout. */
const CLOSE_TIMEOUT_MS = 1000;

const ACCESS_REFUSED = 403;

/** Declaring a topology takes many round trips, so it gets a multiple of the connection timeout. */
const SETUP_TIMEOUT_FACTOR = 6;

/** RabbitMQ's response to one message. */
export type Confirmation =
  | { readonly kind: 'accepted' }
  /** The message reached no queue; `reply` is RabbitMQ's own text. */
  | { readonly kind: 'unroutable'; readonly reply: string }
  /** A queue is full, or the broker failed to process the message. */
  | { readonly kind: 'refused' }
  /** The user has no permission to publish, and RabbitMQ closed the channel. */
  | { readonly kind: 'forbidden'; readonly error: unknown }
  /** The channel was lost before a confirmation arrived. */
  | { readonly kind: 'unknown'; readonly error: unknown };

/**
 * A connection with one channel on which every message is confirmed. RabbitMQ confirms a message that reached no queue
 * like any other, after it was returned; the two are matched by message id and routing key here.
 */
export class ConfirmingChannel {
  private readonly returned = new Map<string, string>();
  /** The last unconfirmed publish of each `matchKey`. */
  private readonly unconfirmed = new Map<string, Promise<Confirmation>>();
  private isOpen = true;
  private failure: Confirmation | undefined;
  private blockedBy: string | undefined;

  /** Connects, declares the topology and makes sure that the exchange is there. Leaves nothing open when it fails. */
  static async open(
    options: ResolvedRabbitmqOptions,
    onLost: (lost: ConfirmingChannel) => void,
  ): Promise<ConfirmingChannel> {
    const severing = new AbortController();
    // amqplib passes the socket options to Node, which destroys the socket when the signal aborts.
    const socketOptions = { ...options.socketOptions, signal: severing.signal };
    const connection = await connect(options.url, socketOptions).catch((error: unknown) => {
      throw explainConnectFailure(error, options.url);
    });
    connection.on('error', () => undefined); // 'close' follows and fails the pending calls
    try {
      const timeoutMs = SETUP_TIMEOUT_FACTOR * (socketOptions.timeout || CONNECT_TIMEOUT_MS);
      const complaint = `RabbitMQ did not declare the topology and open a channel within ${timeoutMs} ms.`;
      const channel = await within(timeoutMs, complaint, setUp(connection, options), severing.signal);
      return new ConfirmingChannel(connection, channel, severing, onLost);
    } catch (error) {
      await close(connection, severing);
      throw error;
    }
  }

  private constructor(
    private readonly connection: ChannelModel,
    private readonly channel: ConfirmChannel,
    private readonly severing: AbortController,
    private readonly onLost: (lost: ConfirmingChannel) => void,
  ) {
    channel.on('error', (error: Error & { code?: number }) => {
      this.failure = { kind: error.code === ACCESS_REFUSED ? 'forbidden' : 'unknown', error }; // 'close' follows
    });
    // Runs before amqplib's listener, which fails all unconfirmed messages.
    channel.prependListener('close', () => {
      this.isOpen = false;
      onLost(this);
      // The next publish opens a new connection, so this one would leak.
      void this.close();
    });
    channel.on('return', ({ fields, properties }) => {
      const { replyCode, replyText } = fields as { replyCode?: number; replyText?: string };
      const key = matchKey(String(properties.messageId), fields.routingKey);
      this.returned.set(key, `${replyCode ?? ''} ${replyText ?? ''}`.trim());
    });
    connection.on('close', () => onLost(this));
    connection.on('blocked', (reason) => {
      this.blockedBy = reason;
    });
    connection.on('unblocked', () => {
      this.blockedBy = undefined;
    });
  }

  /** Why RabbitMQ takes no messages on this connection now; undefined when it does. */
  get blockReason(): string | undefined {
    return this.blockedBy;
  }

  /** Sends at once, or after an unconfirmed message with the same id and routing key, whose return would look the same. */
  publish(
    exchange: string,
    routingKey: string,
    body: Buffer,
    messageId: string,
    properties: Options.Publish,
  ): Promise<Confirmation> {
    const key = matchKey(messageId, routingKey);
    const options = { ...properties, messageId, mandatory: true };
    const send = () =>
      this.send(key, (onConfirm) => this.channel.publish(exchange, routingKey, body, options, onConfirm));
    const confirming = this.unconfirmed.get(key)?.then(send) ?? send();
    this.unconfirmed.set(key, confirming);
    return confirming.finally(() => this.unconfirmed.get(key) === confirming && this.unconfirmed.delete(key));
  }

  private send(key: string, write: (onConfirm: (error: unknown) => void) => void): Promise<Confirmation> {
    if (this.failure !== undefined) return Promise.resolve(this.failure);
    return new Promise((resolve) => {
      const onConfirm = (error: unknown): void => {
        const reply = this.returned.get(key);
        this.returned.delete(key);
        if (reply !== undefined) resolve({ kind: 'unroutable', reply });
        else if (error === null || error === undefined) resolve({ kind: 'accepted' });
        else resolve(this.isOpen ? { kind: 'refused' } : (this.failure ?? { kind: 'unknown', error }));
      };
      try {
        write(onConfirm);
      } catch (error) {
        // amqplib 0.10 has queued the callback already, and would give later messages each other's confirmations.
        this.failure = { kind: 'unknown', error };
        this.onLost(this);
        void this.close();
        resolve(this.failure);
      }
    });
  }

  close(): Promise<void> {
    return close(this.connection, this.severing);
  }
}

/** All that identifies a returned message. The routing key comes back as UTF-8, which replaces a lone surrogate. */
function matchKey(messageId: string, routingKey: string): string {
  return Buffer.from(`${messageId} ${routingKey}`).toString();
}

async function setUp(connection: ChannelModel, options: ResolvedRabbitmqOptions): Promise<ConfirmChannel> {
  // Declare on a separate channel, because a failed declaration closes its channel.
  const declaring = await connection.createChannel();
  declaring.on('error', () => undefined);
  await options.topology(declaring);
  // The default exchange always exists, and RabbitMQ refuses to check it.
  if (options.exchange !== '') await declaring.checkExchange(options.exchange);
  await declaring.close();
  return connection.createConfirmChannel();
}

/** Leaves no connection behind, whether RabbitMQ responds or not. Never rejects. */
async function close(connection: ChannelModel, severing: AbortController): Promise<void> {
  const closed = connection.close().catch(() => undefined); // closed by the other side, or just now by us
  await resolvesWithin(CLOSE_TIMEOUT_MS, closed);
  severing.abort();
}
