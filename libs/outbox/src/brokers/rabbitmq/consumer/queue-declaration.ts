import type { UnorderedQueue } from '../../shared/unordered-queue.js';

/** The options of amqplib's `assertQueue()` that decide which consumer gets a message. */
export interface QueueDeclaration {
  readonly exclusive?: boolean;
  readonly arguments?: Readonly<Record<string, unknown>>;
}

/**
 * Describes the queue if RabbitMQ divides its messages among processes. An exclusive queue and one that RabbitMQ names
 * belong to one process, and each consumer reads all of a stream. An exclusive consumer does not count, because a quorum
 * queue accepts several.
 */
export function findUnorderedDeclaration(name: string, declaration: QueueDeclaration): UnorderedQueue | undefined {
  const { 'x-single-active-consumer': hasOneConsumer, 'x-queue-type': type } = declaration.arguments ?? {};
  if (name === '' || declaration.exclusive || hasOneConsumer === true || type === 'stream') return undefined;
  return {
    description: `the RabbitMQ queue "${name}", which is declared without "x-single-active-consumer"`,
    remedy: `To keep the order across processes, declare a new queue with the argument 'x-single-active-consumer': true. RabbitMQ cannot add it to an existing queue, so follow "Moving to a new queue" in docs/transports/rabbitmq.md.`,
  };
}
