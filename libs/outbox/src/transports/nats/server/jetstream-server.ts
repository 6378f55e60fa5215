import { unescape as percentDecode } from 'node:querystring';
import type { Consumer, ConsumerMessages, JsMsg } from '@nats-io/jetstream';
import { errors, type NatsConnection, nanos } from '@nats-io/transport-node';
import { type Activity, type ConsumedMessage, MessageServer, readParts, resolveLimits } from '../../consuming/index.js';
import { Link } from '../../link.js';
import { withDeadline } from '../../with-deadline.js';
import { connector } from '../nats-transport-options.js';
import { DurableConsumer } from './durable-consumer.js';
import type { JetStreamServerOptions } from './jetstream-server-options.js';

interface Session {
  readonly connection: NatsConnection;
  readonly consumer: Consumer;
}

/**
 * A NestJS microservice server that consumes a JetStream stream through a durable consumer. A message is acknowledged after
 * its handlers, and the messages of a dead process are redelivered after `ackWaitMs`.
 *
 * A handler is selected by the event type or the subject.
 */
export class JetStreamServer extends MessageServer {
  private readonly durable: DurableConsumer;
  private readonly link: Link<Session>;
  /** The reply subjects of the messages that are being processed. */
  private readonly unsettled = new Set<string>();

  /** @throws ConfigurationError when an option is missing or out of its bounds. */
  constructor(options: JetStreamServerOptions) {
    super(resolveLimits('JetStreamServer', options, options.concurrency ?? 1));
    this.durable = new DurableConsumer(options, this.logger);
    const connect = connector('JetStreamServer', options.nats);
    this.link = new Link({
      open: async () => this.openSession(await connect()),
      close: ({ connection }) => connection.close(),
    });
  }

  unwrap<T>(): T {
    return this.link.current?.connection as T;
  }

  protected async open(): Promise<readonly Activity[]> {
    await this.link.get(this.closing);
    return [{ name: `receiving from JetStream consumer ${this.durable.name}`, step: () => this.pull() }];
  }

  protected async renew(): Promise<void> {
    if (this.unsettled.size === 0) return;
    // Connect first: renewing a message that was settled meanwhile would replace its redelivery delay.
    const session = await this.link.get();
    await Promise.all([...this.unsettled].map((reply) => this.respond(session, reply, '+WPI')));
  }

  protected redeliveryTimeoutMs(): number {
    return this.durable.ackWaitMs;
  }

  protected disconnect(): Promise<void> {
    return this.link.close();
  }

  private async openSession(connection: NatsConnection): Promise<Session> {
    try {
      const session = { connection, consumer: await this.durable.bind(connection, this.limits.requestTimeoutMs) };
      void connection.closed().then(() => this.link.drop(session));
      return session;
    } catch (error) {
      await connection.close();
      throw error;
    }
  }

  /** Uses `fetch()`, because `consume()` buffers messages where they cannot be renewed, and retries failures silently. */
  private async pull(): Promise<void> {
    const capacity = await this.capacity();
    const session = await this.link.get(this.closing);
    const request = this.durable.pullRequest(capacity);
    let messages: ConsumerMessages | undefined;
    try {
      messages = await session.consumer.fetch(request);
      await withDeadline('NATS', request.expires + this.limits.requestTimeoutMs, this.takeAll(messages), this.closing);
    } catch (error) {
      messages?.stop();
      if (!this.closing.aborted) this.link.discard(session);
      throw error;
    }
  }

  private async takeAll(messages: ConsumerMessages): Promise<void> {
    for await (const message of messages) {
      const { reply } = message as JsMsg & { readonly reply: string }; // the class has it; the interface omits it
      const consumed = toConsumedMessage(message);
      const settle = async (response: string): Promise<void> => {
        this.unsettled.delete(reply);
        await this.respond(await this.link.get(), reply, response);
      };
      this.unsettled.add(reply);
      void this.take(consumed, readParts(consumed, percentDecode(consumed.headers['ce-type'] ?? ''), message.subject), {
        accept: () => settle('+ACK'),
        deliverAgain: (delayMs) => settle(delayMs > 0 ? `-NAK {"delay":${nanos(Math.ceil(delayMs))}}` : '-NAK'),
      });
    }
  }

  /** The message's own `ack()` and `working()` are unconfirmed, and tied to a connection that may have been replaced. */
  private async respond(session: Session, reply: string, response: string): Promise<void> {
    try {
      await session.connection.request(reply, response, { timeout: this.limits.requestTimeoutMs });
    } catch (error) {
      if (error instanceof errors.TimeoutError) this.link.discard(session);
      throw error;
    }
  }
}

function toConsumedMessage({ headers, data, subject, seq, info }: JsMsg): ConsumedMessage {
  const texts = Object.fromEntries(
    [...(headers?.keys() ?? [])].map((name) => [name.toLowerCase(), headers?.get(name) ?? '']),
  );
  return {
    source: `JetStream "${info.stream}", subject "${subject}", sequence ${seq}`,
    contentType: texts['content-type'] ?? '',
    headers: texts,
    body: Buffer.from(data),
  };
}
