import { wrapMethod } from '../../../core/inbox/nest/wrap-method.js';
import { type BrokerAdapter, type GuardedServer, isOfClass } from '../../shared/nest-servers/broker-adapter.js';
import { failedCommitOf } from './kafka-commit.js';
import { type KafkaContext, KafkaMessage } from './kafka-message.js';
import { keepOriginalRecords } from './kafka-record.js';
import type { KafkaDelivery, KafkaServer } from './kafka-server.js';
import { KafkaSubscription } from './kafka-subscription.js';
import { ConsumerWatch } from './kafka-watch.js';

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
    if (server.constructor.name !== 'ServerKafka' || !isKafkaServer(server)) return undefined;
    if (server.options?.run?.autoCommit === false) return undefined;
    return 'the Kafka server of this application commits offsets automatically, so an event whose handler fails could be lost. Set "run: { autoCommit: false }" in its options; the inbox commits after the transaction.';
  },
};

/** A copy of Nest's class has the same members. */
function isKafkaServer(server: object): server is KafkaServer {
  const members = ['groupId', 'brokers', 'bindEvents', 'handleMessage'];
  return isOfClass(server, 'ServerKafka') || members.every((member) => member in server);
}

function wrapServer(server: KafkaServer, guarded: GuardedServer): void {
  const subscription = new KafkaSubscription(server, guarded.eventPatterns);
  let watch: ConsumerWatch | undefined;
  guarded.reportHealth(
    `Kafka group "${server.groupId}"`,
    () => watch?.state ?? { state: 'down', reason: 'not running' },
  );

  wrapMethod(server, 'bindEvents', (bindEvents) => (consumer) => {
    const consume = (): Promise<void> => subscription.subscribe(consumer, () => bindEvents(consumer));
    watch = new ConsumerWatch(server, consumer, consume);
    return consume();
  });

  wrapMethod(server, 'handleMessage', (handleMessage) => async (delivery) => {
    await confirmMembership(delivery, failedCommitOf(server.consumer));
    // KafkaJS sends heartbeats only between messages, so a slow handler would be expelled from its group. An error, such as
    // a rebalance, recurs at KafkaJS's own heartbeat after this message and is handled there.
    const intervalMs = (server.options.consumer?.heartbeatInterval ?? HEARTBEAT_INTERVAL_MS) / 2;
    const heartbeats = setInterval(() => delivery.heartbeat().catch(() => undefined), intervalMs).unref();
    try {
      await subscription.commitStartOffset(delivery);
      return await handleMessage(delivery);
    } finally {
      clearInterval(heartbeats);
    }
  });

  wrapMethod(server, 'close', (close) => () => {
    watch?.stop();
    watch = undefined;
    return close();
  });

  if (server.parser) keepOriginalRecords(server.parser);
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
