import { unescape as percentDecode } from 'node:querystring';
import {
  AckPolicy,
  type Consumer,
  type ConsumerConfig,
  type ConsumerInfo,
  type ConsumerMessages,
  DeliverPolicy,
  JetStreamApiCodes,
  JetStreamApiError,
  type JetStreamManager,
  type JsMsg,
  jetstreamManager,
} from '@nats-io/jetstream';
import { errors, millis, type NatsConnection, nanos } from '@nats-io/transport-node';
import type { LoggerService } from '@nestjs/common';
import { withDeadline } from '../../../core/support/deadline.js';
import { ConfigurationError, DeliveryError } from '../../../core/support/errors.js';
import { logLine } from '../../../core/support/log-text.js';
import { warnAboutVersions } from '../../../core/support/optional-packages.js';
import { checkOptions, requireWhole } from '../../../core/support/options.js';
import { monotonicMs, waitFor } from '../../../core/support/timing.js';
import { ActiveConsumer, requireActiveConsumer } from '../../shared/message-server/active-consumer.js';
import type { ConsumedMessage } from '../../shared/message-server/message-context.js';
import { MessageServer, readParts, type WildcardSyntax } from '../../shared/message-server/message-server.js';
import { resolveLimits } from '../../shared/message-server/message-server-options.js';
import type { Activity } from '../../shared/message-server/server-activities.js';
import { LazyConnection } from '../../shared/sending/lazy-connection.js';
import { connector } from '../nats-transport-options.js';
import { JetStreamLease } from './jetstream-lease.js';
import { type JetStreamServerOptions, OPTION_NAMES } from './jetstream-server-options.js';
import { hasWildcard, subjectsOverlap } from './subjects.js';

/** The client's shortest pull, used with `activeConsumer` because a delivery gap can close only between pulls. */
const ACTIVE_PULL_MS = 1000;
const PULLS_PER_ACK_WAIT = 10;

interface Session {
  readonly manager: JetStreamManager;
  readonly connection: NatsConnection;
  readonly consumer: Consumer;
}

/**
 * A NestJS microservice server that consumes a JetStream stream through a durable consumer. A message is acknowledged after
 * its handlers, and the messages of a dead process are redelivered after `ackWaitMs`.
 *
 * A handler is selected by the event type or the subject. If neither has one, `*` and `>` match the subject.
 */
export class JetStreamServer extends MessageServer {
  protected override readonly wildcardSyntax: WildcardSyntax = { isUsedIn: hasWildcard, matches: subjectsOverlap };
  private readonly durable: DurableConsumer;
  private readonly lazyConnection: LazyConnection<Session>;
  /** The stream sequences of the messages in this process, by reply subject. */
  private readonly unsettled = new Map<string, number>();
  private readonly lease: JetStreamLease | undefined;
  private readonly election: ActiveConsumer | undefined;
  private readonly gaps = new DeliveryGaps();
  private lastMissing = 0;
  private streamSubjects: Promise<readonly string[] | undefined> | undefined;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: JetStreamServerOptions) {
    super(resolveLimits('JetStreamServer', options, options.concurrency ?? 1));
    checkOptions('JetStreamServer', options, OPTION_NAMES);
    warnAboutVersions('@nats-io/jetstream', '@nats-io/transport-node');
    this.durable = new DurableConsumer(options, this.logger);
    const connect = connector('JetStreamServer', options.nats);
    this.lazyConnection = new LazyConnection({
      open: async () => this.openSession(await connect()),
      close: ({ connection }) => connection.close(),
    });
    if (!requireActiveConsumer('JetStreamServer', options.activeConsumer)) return;
    this.lease = new JetStreamLease(
      options,
      (send) => this.request(({ manager }) => send(manager)),
      () => this.durable.ackWaitMs,
    );
    this.election = new ActiveConsumer(this.durable.name, this.lease, this.logger);
  }

  unwrap<T>(): T {
    return this.lazyConnection.current?.connection as T;
  }

  protected async open(): Promise<readonly Activity[]> {
    await this.lazyConnection.get(this.closing);
    return [{ name: `receiving from JetStream consumer ${this.durable.name}`, step: () => this.receive() }];
  }

  protected async renew(): Promise<void> {
    await Promise.all([this.renewMessages(), this.election?.renew()]);
  }

  private async renewMessages(): Promise<void> {
    if (this.unsettled.size === 0) return;
    // Connect first: renewing a message that was settled meanwhile would replace its redelivery delay.
    const session = await this.lazyConnection.get();
    await Promise.all([...this.unsettled.keys()].map((reply) => this.respond(session, reply, '+WPI')));
  }

  protected redeliveryTimeoutMs(): number {
    return this.durable.ackWaitMs;
  }

  protected override async readsPlace(pattern: string): Promise<boolean | undefined> {
    this.streamSubjects ??=
      this.lazyConnection.current && this.durable.readSubjects(this.lazyConnection.current.manager);
    const subjects = await this.streamSubjects;
    if (subjects !== undefined) return subjects.some((subject) => subjectsOverlap(subject, pattern));
    return hasWildcard(pattern) || pattern.startsWith('outbox.event.') || undefined;
  }

  protected override async readsOnly(pattern: string): Promise<boolean> {
    const prefix = pattern.replace(/[*>]$/, '');
    const isCovered = (subject: string): boolean =>
      prefix === pattern ? subject === pattern : subject.startsWith(prefix);
    return (await this.streamSubjects)?.every(isCovered) ?? false;
  }

  protected async disconnect(): Promise<void> {
    await this.releaseWithheld();
    await this.election?.resign();
    await this.lazyConnection.close();
  }

  private async openSession(connection: NatsConnection): Promise<Session> {
    try {
      const manager = await jetstreamManager(connection, { timeout: this.limits.requestTimeoutMs });
      const session = { connection, manager, consumer: await this.durable.bind(manager) };
      await this.lease?.prepare(manager);
      void connection.closed().then(() => this.lazyConnection.drop(session));
      return session;
    } catch (error) {
      await connection.close();
      throw error;
    }
  }

  private async receive(): Promise<void> {
    const capacity = await this.capacity();
    if (this.election === undefined) return this.pull(capacity);
    if (!(await this.election.elect(this.closing))) return this.releaseWithheld();
    return this.gaps.isOpen ? this.closeGap() : this.pull(capacity, ACTIVE_PULL_MS);
  }

  private async closeGap(): Promise<void> {
    const info = await this.request(
      ({ consumer }) => withDeadline('NATS', this.limits.requestTimeoutMs, consumer.info(), this.closing),
      this.closing,
    );
    const missing = info.num_ack_pending - new Set(this.unsettled.values()).size;
    if (missing <= 0) {
      for (const message of this.gaps.close(info)) this.takeMessage(message);
    } else {
      // Wait, because until NATS redelivers the missing messages, each pull only fetches more messages to withhold.
      if (missing === this.lastMissing) await waitFor(this.durable.ackWaitMs / PULLS_PER_ACK_WAIT, this.closing);
      await this.pull(missing, ACTIVE_PULL_MS);
    }
    this.lastMissing = missing;
    if (missing > 0 && this.gaps.waitedMs() > this.limits.stalledAfterMs) {
      throw new DeliveryError(
        `Waiting for ${missing} earlier messages that another process has. Set "activeConsumer" in all processes.`,
      );
    }
  }

  private async releaseWithheld(): Promise<void> {
    await Promise.allSettled(this.gaps.reset().map((message) => this.settle(message, '-NAK')));
  }

  /** Uses `fetch()`, because `consume()` buffers messages where they cannot be renewed, and retries failures silently. */
  private pull(count: number, waitMs?: number): Promise<void> {
    this.closing.throwIfAborted();
    return this.request(async ({ consumer }) => {
      const request = this.durable.pullRequest(count, waitMs);
      const messages = await consumer.fetch(request);
      try {
        await withDeadline(
          'NATS',
          request.expires + this.limits.requestTimeoutMs,
          this.takeAll(messages),
          this.closing,
        );
      } catch (error) {
        messages.stop();
        throw error;
      }
    }, this.closing);
  }

  /** Runs a request. A failure replaces the connection, which also recreates a deleted consumer or lease stream. */
  private async request<T>(send: (session: Session) => Promise<T>, signal?: AbortSignal): Promise<T> {
    const session = await this.lazyConnection.get(signal);
    try {
      return await send(session);
    } catch (error) {
      if (!this.closing.aborted) this.lazyConnection.discard(session);
      throw error;
    }
  }

  private async takeAll(messages: ConsumerMessages): Promise<void> {
    for await (const message of messages) {
      this.unsettled.set(replyOf(message), message.seq);
      if (this.election === undefined || this.gaps.admit(message)) this.takeMessage(message);
    }
  }

  private takeMessage(message: JsMsg): void {
    const consumed = toConsumedMessage(message);
    void this.take(consumed, readParts(consumed, percentDecode(consumed.headers['ce-type'] ?? ''), message.subject), {
      isRedelivered: message.redelivered,
      isNearDeliveryLimit: this.durable.isNearDeliveryLimit(message.info.deliveryCount),
      accept: () => this.settle(message, '+ACK'),
      deliverAgain: (delayMs) =>
        this.settle(message, delayMs > 0 ? `-NAK {"delay":${nanos(Math.ceil(delayMs))}}` : '-NAK'),
    });
  }

  private async settle(message: JsMsg, response: string): Promise<void> {
    this.unsettled.delete(replyOf(message));
    await this.respond(await this.lazyConnection.get(), replyOf(message), response);
  }

  /** The message's own `ack()` and `working()` are unconfirmed, and tied to a connection that may have been replaced. */
  private async respond(session: Session, reply: string, response: string): Promise<void> {
    try {
      await session.connection.request(reply, response, { timeout: this.limits.requestTimeoutMs });
    } catch (error) {
      if (error instanceof errors.TimeoutError) this.lazyConnection.discard(session);
      throw error;
    }
  }
}

function replyOf(message: JsMsg): string {
  return (message as JsMsg & { readonly reply: string }).reply; // the class has it; the interface omits it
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

/**
 * NATS delivers new messages while older ones are still assigned to a dead process or were lost with a connection. That
 * shows as a gap in the delivery sequence. Messages are then withheld until every unacknowledged one is in this process.
 */
class DeliveryGaps {
  private readonly withheld: JsMsg[] = [];
  private nextDelivery: number | undefined;
  private waitingSinceMs: number | undefined;

  get isOpen(): boolean {
    return this.nextDelivery === undefined;
  }

  /** Milliseconds since the first call for the current gap. */
  waitedMs(): number {
    this.waitingSinceMs ??= monotonicMs();
    return monotonicMs() - this.waitingSinceMs;
  }

  /** False if the message is withheld. */
  admit(message: JsMsg): boolean {
    const { deliverySequence } = message.info;
    this.nextDelivery = deliverySequence === this.nextDelivery ? deliverySequence + 1 : undefined;
    if (this.isOpen) this.withheld.push(message);
    return !this.isOpen;
  }

  /** Closes the gap when no message is missing any more. Returns the withheld messages in stream order. */
  close({ delivered }: ConsumerInfo): JsMsg[] {
    const messages = this.reset();
    this.nextDelivery = delivered.consumer_seq + 1;
    return messages;
  }

  /** Removes and returns the withheld messages, and assumes a gap. */
  reset(): JsMsg[] {
    this.nextDelivery = undefined;
    this.waitingSinceMs = undefined;
    return this.withheld.splice(0).sort((one, other) => one.seq - other.seq);
  }
}

const PULL_MS = 5000;
/** Policies whose starting point depends on when the consumer is created. */
const RELATIVE_POLICIES: readonly DeliverPolicy[] = [
  DeliverPolicy.New,
  DeliverPolicy.Last,
  DeliverPolicy.LastPerSubject,
];

/** Finds or creates a durable consumer. An existing one keeps its configuration, even if it is deleted and recreated. */
class DurableConsumer {
  private readonly initialAckWait: number;
  private known: ConsumerInfo | undefined;

  /** @throws ConfigurationError */
  constructor(
    private readonly options: JetStreamServerOptions,
    private readonly logger: LoggerService,
  ) {
    const { stream, durable, ackWaitMs = 30_000 } = options;
    if (!stream || !durable)
      throw new ConfigurationError('JetStreamServer: "stream" and "durable" must be non-empty strings.');
    this.initialAckWait = nanos(requireWhole('JetStreamServer', 'ackWaitMs', ackWaitMs, { min: 100 }));
  }

  get name(): string {
    return `${this.options.stream}/${this.options.durable}`;
  }

  /** The shortest time after which NATS redelivers a message. */
  get ackWaitMs(): number {
    const config = this.known?.config;
    return millis(Math.min(config?.ack_wait ?? this.initialAckWait, ...(config?.backoff ?? [])));
  }

  /** Whether this is the last delivery that `max_deliver` allows, or within the last quarter of that limit. */
  isNearDeliveryLimit(deliveryCount: number): boolean {
    const limit = this.known?.config.max_deliver ?? -1;
    return limit > 0 && limit - deliveryCount < Math.max(1, Math.floor(limit / 4));
  }

  /** A pull request for up to `count` messages, within the consumer's limits. */
  pullRequest(count: number, waitMs: number = PULL_MS): { max_messages: number; expires: number } {
    const config = this.known?.config;
    return {
      max_messages: Math.min(count, config?.max_batch || count),
      expires: Math.min(waitMs, millis(config?.max_expires ?? 0) || waitMs),
    };
  }

  /** The subjects of the stream. Undefined if it copies other streams, or if the account may not read its settings. */
  async readSubjects(manager: JetStreamManager): Promise<readonly string[] | undefined> {
    const info = await manager.streams.info(this.options.stream).catch(() => undefined);
    return info?.config.sources?.length || info?.config.subject_transform ? undefined : info?.config.subjects;
  }

  async bind(manager: JetStreamManager): Promise<Consumer> {
    const { stream, durable } = this.options;
    const info = await manager.consumers.info(stream, durable).catch((error: unknown) => {
      if (error instanceof JetStreamApiError && error.code === JetStreamApiCodes.ConsumerNotFound) {
        return this.create(manager);
      }
      throw error;
    });
    if (info.config.ack_policy !== AckPolicy.Explicit) {
      throw new ConfigurationError(
        `JetStreamServer: the durable consumer ${this.name} has the ack policy "${info.config.ack_policy}", which would lose messages whose handler fails. Use one with the policy "explicit".`,
      );
    }
    if (info.config.headers_only) {
      this.logger.warn(logLine('turning off headers_only, because handlers need the payload', { durable: this.name }));
      await manager.consumers.update(stream, durable, { headers_only: false });
    }
    if (this.known === undefined) this.warnOfUnusedOptions(info.config);
    this.known = info;
    return manager.jetstream().consumers.get(stream, durable);
  }

  private async create(manager: JetStreamManager): Promise<ConsumerInfo> {
    const { stream, durable, filterSubject } = this.options;
    if (this.known === undefined) {
      return manager.consumers.add(stream, {
        durable_name: durable,
        ack_policy: AckPolicy.Explicit,
        ack_wait: this.initialAckWait,
        ...(filterSubject === undefined ? {} : { filter_subject: filterSubject }),
      });
    }
    const { config, created } = this.known;
    // Starting from now would skip the messages that the deleted consumer had not delivered.
    const start = RELATIVE_POLICIES.includes(config.deliver_policy)
      ? { deliver_policy: DeliverPolicy.StartTime, opt_start_time: created }
      : {};
    const info = await manager.consumers.add(stream, { ...config, ...start });
    this.logger.warn(logLine('durable consumer was missing and has been recreated', { durable: this.name }));
    return info;
  }

  private warnOfUnusedOptions(config: ConsumerConfig): void {
    const actual = { filterSubject: config.filter_subject ?? '', ackWaitMs: millis(config.ack_wait ?? 0) };
    for (const option of ['filterSubject', 'ackWaitMs'] as const) {
      if (this.options[option] === undefined || this.options[option] === actual[option]) continue;
      const fields = { durable: this.name, option, actual: actual[option] };
      this.logger.warn(
        logLine('option not applied to the existing durable consumer; edit the consumer in NATS', fields),
      );
    }
  }
}
