import { Logger } from '@nestjs/common';
import type { ServerState } from '../../../core/inbox/consumer-health.js';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { pause, waitFor } from '../../../core/support/timing.js';
import { type BrokerAdapter, type GuardedServer, isOfClass } from '../../shared/broker-message.js';
import { parkUndecoded } from '../../shared/parking/park-undecoded.js';
import { commitOffset, failedCommitOf, type KafkaContext, KafkaMessage, reserveTopic } from './kafka-message.js';
import {
  type KafkaConsumer,
  type KafkaCrash,
  type KafkaDelivery,
  type KafkaServer,
  keepOriginalRecords,
  parseErrorOf,
} from './kafka-server.js';

/** KafkaJS's default. */
const HEARTBEAT_INTERVAL_MS = 3000;

/** Nest's Kafka server. It wraps `bindEvents`, `handleMessage`, `close` and the parser. */
export const kafkaAdapter: BrokerAdapter = {
  messageOf: (context) =>
    'getPartition' in context && 'getConsumer' in context ? new KafkaMessage(context as KafkaContext) : undefined,

  attach(server, guarded) {
    if (isKafkaServer(server)) wrapServer(server, guarded);
  },

  findUnsafeSetting(server) {
    if (!isKafkaServer(server) || server.options?.run?.autoCommit === false) return undefined;
    return 'the Kafka server of this application commits offsets automatically, so an event whose handler fails could be lost. Set "run: { autoCommit: false }" in its options; the inbox commits after the transaction.';
  },

  adviseOtherHandlers(server) {
    if (!isKafkaServer(server)) return undefined;
    return 'With "autoCommit: false", they must commit their own offsets, or a restart repeats or skips their messages. See "Handlers without the inbox" in docs/transports/kafka.md.';
  },
};

/** Checks members instead of using `instanceof`, so that it also recognizes a copy of Nest's class. */
function isKafkaServer(server: object): server is KafkaServer {
  const members = ['groupId', 'brokers', 'bindEvents', 'handleMessage'];
  return isOfClass(server, 'ServerKafka') || members.every((member) => member in server);
}

function wrapServer(server: KafkaServer, guarded: GuardedServer): void {
  const subscription = new KafkaSubscription(server, guarded);
  let watch: ConsumerWatch | undefined;
  guarded.reportHealth(
    `Kafka group "${server.groupId}"`,
    () => watch?.state ?? { state: 'down', reason: 'not running' },
  );
  guarded.describeRouting({
    // Every pattern is a topic, but one that is meant for another server may be an event type there.
    isPlace: async () => undefined,
    yieldsTo: (pattern, topic) => pattern instanceof RegExp && matchesTopic(pattern, topic),
  });

  wrapRequiredMethod(server, 'bindEvents', (bindEvents) => (...args) => {
    const [consumer] = args;
    const consume = (): Promise<void> => subscription.subscribe(consumer, () => bindEvents(...args));
    watch = new ConsumerWatch(server, consumer, consume);
    return consume();
  });

  wrapRequiredMethod(server, 'handleMessage', (handleMessage) => async (...args) => {
    const [delivery] = args;
    // A subclass may commit before the record reaches a handler.
    if (server.consumer && guarded.handlersFor(delivery.topic).length > 0)
      reserveTopic(server.consumer, delivery.topic);
    await confirmMembership(delivery, failedCommitOf(server.consumer));
    // KafkaJS sends heartbeats only between messages, so a slow handler would be expelled from its group. An error, such as
    // a rebalance, recurs at KafkaJS's own heartbeat after this message and is handled there.
    const intervalMs = (server.options.consumer?.heartbeatInterval ?? HEARTBEAT_INTERVAL_MS) / 2;
    const heartbeats = setInterval(() => delivery.heartbeat().catch(() => undefined), intervalMs).unref();
    try {
      await subscription.commitStartOffset(delivery);
      const result = await handleMessage(...args);
      if (parseErrorOf(delivery.message) !== undefined) await parkRefused(server, guarded, delivery);
      return result;
    } finally {
      clearInterval(heartbeats);
    }
  });

  wrapRequiredMethod(server, 'close', (close) => (...args) => {
    watch?.stop();
    watch = undefined;
    return close(...args);
  });

  if (server.parser) keepOriginalRecords(server.parser);
}

/** Parks a record that Nest has skipped for its size, unless it is a request or only for handlers without the inbox. */
async function parkRefused({ consumer }: KafkaServer, guarded: GuardedServer, delivery: KafkaDelivery): Promise<void> {
  const { topic, partition, message } = delivery;
  const handlers = guarded.handlersFor(topic);
  const { kafka_replyTopic: replyTopic, kafka_correlationId: correlationId } = message.headers ?? {};
  const isRequest = replyTopic && correlationId && !hasTopic(guarded.eventPatterns, topic);
  if (consumer === null || handlers.length === 0 || isRequest) return;
  const context: KafkaContext = {
    getMessage: () => message,
    getTopic: () => topic,
    getPartition: () => partition,
    getConsumer: () => consumer,
  };
  const reason = `Nest did not decode the message (${describeError(parseErrorOf(message))}). Its limit is "parser.maxMessageSize".`;
  await parkUndecoded(new KafkaMessage(context), handlers, guarded, reason);
}

function hasTopic(patterns: ReadonlySet<unknown>, topic: string): boolean {
  return [...patterns].some((pattern) => matchesTopic(pattern, topic));
}

function matchesTopic(pattern: unknown, topic: string): boolean {
  return pattern instanceof RegExp ? topic.search(pattern) >= 0 : String(pattern) === topic;
}

/**
 * Throws before a message is handled if the group's coordinator is gone. KafkaJS looks for the new one only when the old one
 * responds that it has moved. Without that response it retries the commit of every fetched batch, which takes minutes.
 */
async function confirmMembership(delivery: KafkaDelivery, failedCommit: Error | undefined): Promise<void> {
  try {
    if (failedCommit !== undefined) throw failedCommit;
    await delivery.heartbeat();
  } catch (error) {
    const isResponse = !(error instanceof Error) || 'type' in error;
    throw isResponse ? error : Object.assign(error, { type: 'NOT_COORDINATOR_FOR_GROUP' });
  }
}

const TOPIC_CREATION_DELAYS_MS = [100, 400, 1500, 4000];

/**
 * Reads the inbox's topics from their start wherever the group has no committed offset. KafkaJS's default is the end, looked
 * up again after each restart or rebalance, which skips everything that arrives before a partition's first commit.
 */
class KafkaSubscription {
  private readonly fromBeginning: boolean | undefined;
  private readonly startedPartitions = new Set<string>();

  /** @param guarded has the inbox's topics. Other topics keep the default, because nothing deduplicates them. */
  constructor(
    private readonly server: KafkaServer,
    private readonly guarded: GuardedServer,
  ) {
    this.fromBeginning = server.options.subscribe?.fromBeginning;
  }

  /** Replaces `consumer.subscribe` while `bindEvents` runs. */
  async subscribe(consumer: KafkaConsumer, bindEvents: () => Promise<void>): Promise<void> {
    const original = Object.getOwnPropertyDescriptor(consumer, 'subscribe');
    let isBinding = true;
    wrapRequiredMethod(consumer, 'subscribe', (subscribe) => (...args) => {
      return isBinding ? this.subscribeFromBeginning(subscribe, args) : subscribe(...args);
    });
    const wrapper = consumer.subscribe;
    try {
      return await bindEvents();
    } finally {
      isBinding = false;
      // Keep a patch that was put on top of the wrapper meanwhile.
      if (consumer.subscribe === wrapper) {
        if (original) Object.defineProperty(consumer, 'subscribe', original);
        else Reflect.deleteProperty(consumer, 'subscribe');
      }
    }
  }

  private async subscribeFromBeginning(
    subscribe: KafkaConsumer['subscribe'],
    args: Parameters<KafkaConsumer['subscribe']>,
  ): Promise<void> {
    const result = await untilTopicsExist(() => subscribe(...args));
    const [subscription] = args;
    const all = subscription.topics ?? [subscription.topic];
    const topics = all.filter((one) => this.patternsFromBeginning.has(one));
    if (this.fromBeginning !== undefined || topics.length === 0) return result;
    await subscribe({ topics, fromBeginning: true });
    // An inbox handler's regular expression can match the topic of another handler. The last subscription counts.
    const others = all.filter(
      (one) => typeof one === 'string' && !topics.includes(one) && hasTopic(new Set(topics), one),
    );
    if (others.length > 0) await subscribe({ topics: others, fromBeginning: false });
    return result;
  }

  /** A `@MessagePattern` handler's topic is left out if a handler without the inbox would get its history too. */
  private get patternsFromBeginning(): ReadonlySet<unknown> {
    const { patterns, eventPatterns } = this.guarded;
    return new Set([...patterns].filter((one) => eventPatterns.has(one) || !this.guarded.hasOtherHandler(one)));
  }

  /** For a topic that is read from its end, commits a partition's position before its first message is handled. */
  async commitStartOffset({ topic, partition, message }: KafkaDelivery): Promise<void> {
    const name = `${topic} ${partition}`;
    if (this.startedPartitions.has(name) || !hasTopic(this.guarded.patterns, topic)) return;
    const isFromBeginning = this.fromBeginning ?? hasTopic(this.patternsFromBeginning, topic);
    const { consumer } = this.server;
    if (!isFromBeginning && consumer) await commitOffset(consumer, { topic, partition, offset: message.offset });
    this.startedPartitions.add(name);
  }
}

/** While a KRaft cluster creates a topic automatically, it responds with an error that KafkaJS does not retry. */
async function untilTopicsExist(subscribe: () => Promise<void>): Promise<void> {
  for (const delayMs of TOPIC_CREATION_DELAYS_MS) {
    try {
      return await subscribe();
    } catch (error) {
      if (!(error instanceof Error && 'type' in error && error.type === 'UNKNOWN_TOPIC_OR_PARTITION')) throw error;
    }
    await pause(delayMs);
  }
  return subscribe();
}

const RESTART_DELAY_MS = 2000;

/** Reports a crashed or stalled Kafka consumer, and restarts the consumer if KafkaJS leaves it stopped. */
class ConsumerWatch {
  state: ServerState = { state: 'down', reason: 'has not joined its group yet' };
  private readonly logger = new Logger('Inbox');
  private readonly stopping = new AbortController();
  private readonly silence: NodeJS.Timeout;
  private hasReported = false;

  constructor(
    private readonly server: KafkaServer,
    private readonly consumer: KafkaConsumer,
    private readonly consume: () => Promise<void>,
  ) {
    // KafkaJS's defaults. It sends no heartbeat during a fetch or a rebalance.
    const {
      sessionTimeout = 30_000,
      rebalanceTimeout = 60_000,
      maxWaitTimeInMs = 5000,
    } = server.options.consumer ?? {};
    const limitMs = Math.max(sessionTimeout, rebalanceTimeout) + maxWaitTimeInMs;
    this.silence = setTimeout(() => this.reportDown('stalled', `no heartbeat for ${limitMs} ms`), limitMs).unref();
    consumer.on('consumer.group_join', () => this.reportUp());
    consumer.on('consumer.heartbeat', () => this.reportUp());
    consumer.on('consumer.crash', ({ payload }) => this.recover(payload));
  }

  stop(): void {
    this.stopping.abort();
    clearTimeout(this.silence);
  }

  private reportUp(): void {
    if (this.stopping.signal.aborted) return;
    if (this.hasReported) this.logger.log(logLine('Kafka consumer recovered', { group: this.server.groupId }));
    this.hasReported = false;
    this.state = { state: 'up' };
    this.silence.refresh();
  }

  private reportDown(what: 'crashed' | 'stalled', reason: string): void {
    this.hasReported = true;
    this.state = { state: 'down', reason: `${what}: ${reason}` };
    this.logger.error(logLine(`Kafka consumer ${what}`, { group: this.server.groupId, reason }));
  }

  private async recover({ error, restart }: KafkaCrash): Promise<void> {
    const { signal } = this.stopping;
    // KafkaJS schedules a restart after a crash even if the server has closed. Disconnecting cancels it.
    if (signal.aborted) return Promise.resolve().then(() => this.consumer.disconnect());
    this.reportDown('crashed', describeError(error));
    // If the application has set `restartOnFailure`, that function decides whether the consumer restarts.
    if (restart || this.server.options.consumer?.retry?.restartOnFailure !== undefined) return;
    for (let isRunning = false; !isRunning && !signal.aborted;) {
      await waitFor(RESTART_DELAY_MS, signal);
      isRunning = !signal.aborted && (await this.restart());
    }
    if (signal.aborted) await this.consumer.disconnect();
  }

  private async restart(): Promise<boolean> {
    try {
      await this.consumer.connect();
      await this.consume();
      return true;
    } catch (error) {
      this.reportDown('crashed', describeError(error));
      return false;
    }
  }
}
