import type { ConsumerHealth, ServerState } from '../../core/consumer-health.js';
import type { HandlerMethod } from '../../nest/discovery/handler-method.js';
import { failedCommitOf } from './kafka-commit.js';
import { keepOriginalRecords } from './kafka-record.js';
import type { KafkaDelivery, KafkaServer } from './kafka-server.js';
import { repeatSeek } from './kafka-source.js';
import { subscribeWithoutGaps } from './kafka-subscription.js';
import { watchKafkaServer } from './kafka-watch.js';

/** KafkaJS's default. */
const HEARTBEAT_INTERVAL_MS = 3000;

/** Several inboxes can share a server, which must be wrapped only once. */
const SUPERVISED = new WeakMap<KafkaServer, { readonly patterns: string[]; readonly read: () => ServerState }>();

/** Must be called before the server starts listening. */
export function superviseKafka(server: KafkaServer, handlers: readonly HandlerMethod[], health: ConsumerHealth): void {
  let supervised = SUPERVISED.get(server);
  if (supervised === undefined) {
    const patterns: string[] = [];
    subscribeWithoutGaps(server, patterns);
    accompanyHandlers(server);
    if (server.parser) keepOriginalRecords(server.parser);
    supervised = { patterns, read: watchKafkaServer(server) };
    SUPERVISED.set(server, supervised);
  }
  for (const { subscription } of handlers) {
    if (subscription?.answersRequests === false) supervised.patterns.push(...subscription.patterns);
  }
  health.watch(`Kafka group "${server.groupId}"`, supervised.read);
}

/** KafkaJS sends heartbeats only between messages, so a slow handler would be expelled from its group. */
function accompanyHandlers(server: KafkaServer): void {
  const intervalMs = (server.options.consumer?.heartbeatInterval ?? HEARTBEAT_INTERVAL_MS) / 2;
  const handleMessage = server.handleMessage.bind(server);
  server.handleMessage = async (delivery) => {
    await confirmMembership(delivery, failedCommitOf(server.consumer));
    // An error, such as a rebalance, recurs at KafkaJS's own heartbeat after this message and is handled there.
    const timer = setInterval(() => delivery.heartbeat().catch(() => undefined), intervalMs).unref();
    try {
      return await handleMessage(delivery);
    } finally {
      clearInterval(timer);
      repeatSeek(delivery);
    }
  };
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
