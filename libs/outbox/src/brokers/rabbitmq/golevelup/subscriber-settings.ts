import { isDeepStrictEqual } from 'node:util';
import type { ModulesContainer } from '@nestjs/core';
import type { GolevelupHandler, HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { isClassNamed } from '../../../core/support/class-name.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import { describeMissingOrder, type UnorderedQueue } from '../../shared/unordered-queue.js';
import { findUnorderedDeclaration, type QueueDeclaration } from '../consumer/queue-declaration.js';
import type { ConsumingConnection } from './subscription-watch.js';

/** An entry of `queues` in the options of golevelup's module. */
interface ConfiguredQueue {
  readonly name: string;
  readonly createQueueIfNotExists?: boolean | undefined;
  readonly options?: QueueDeclaration | undefined;
}

interface ConsumedQueue {
  readonly name: string;
  /** Set if golevelup declares the queue, and it keeps no order across processes. */
  readonly unordered: UnorderedQueue | undefined;
}

type SubscriberSettings = GolevelupHandler & Pick<ConfiguredQueue, 'createQueueIfNotExists'>;

/** The members of golevelup's `AmqpConnection` that are used here. */
interface AmqpConnection extends ConsumingConnection {
  readonly configuration: {
    readonly name: string;
    readonly registerHandlers?: boolean;
    readonly enableControllerDiscovery?: boolean;
    readonly queues?: readonly ConfiguredQueue[];
    readonly defaultHandler: string;
    readonly handlers: Readonly<Record<string, GolevelupHandler | readonly GolevelupHandler[]>>;
    readonly defaultSubscribeErrorBehavior: string;
    readonly deserializer: (body: Buffer) => unknown;
  };
}

/**
 * Refuses `@RabbitSubscribe` handlers whose settings would lose or reorder messages, or deliver one without end.
 *
 * @throws ConfigurationError
 */
export function refuseUnsafeSubscribers(modules: ModulesContainer, handlers: InboxHandlers): void {
  if (handlers.all.every(({ method }) => method.golevelup === undefined)) return;
  const problems = problemsOf(handlers, connectionsOf(modules));
  if (problems.length > 0) throw new ConfigurationError(problems.join(' '));
}

function problemsOf(handlers: InboxHandlers, connections: readonly AmqpConnection[]): string[] {
  const problems = handlers.all.flatMap(({ method: { where, golevelup } }) =>
    golevelup === undefined
      ? []
      : connections
          .flatMap((connection) => settingsOf(golevelup, connection))
          .map((settings) => problemOf(settings))
          .filter((problem) => problem !== undefined)
          .map((problem) => `${where} ${problem}`),
  );
  const ofQueues = connections.flatMap((connection) => [
    ...findSharedQueues(handlers, connection),
    ...findMissingOrder(handlers, connection),
  ]);
  return [...new Set([...problems, ...ofQueues])];
}

function findMissingOrder(handlers: InboxHandlers, connection: AmqpConnection): string[] {
  return handlers.all.flatMap(({ method, handler }) =>
    queuesOf(method, connection).flatMap(({ unordered }) =>
      unordered ? describeMissingOrder(unordered, [handler]) : [],
    ),
  );
}

/** RabbitMQ gives each message to one of a queue's consumers, so only inbox handlers of the same types may share one. */
function findSharedQueues(handlers: InboxHandlers, connection: AmqpConnection): string[] {
  return handlers.all.flatMap(({ method, handler }) =>
    queuesOf(method, connection).flatMap(({ name: queue }) => {
      const rival = handlers.methods
        .filter((other) => queuesOf(other, connection).some(({ name }) => name === queue))
        .find((other) => !other.isGuarded || !isDeepStrictEqual(handlers.require(other).types, handler.types));
      if (rival === undefined) return [];
      return `${[method.where, rival.where].sort().join(' and ')} share the queue "${queue}", and RabbitMQ gives each message to only one of them, whatever their routing keys. Give each method its own queue.`;
    }),
  );
}

/** The queues of a method that may have a single active consumer. */
export function orderedQueuesOf(method: HandlerMethod, connection: AmqpConnection): string[] {
  return queuesOf(method, connection).flatMap(({ name, unordered }) => (unordered ? [] : name));
}

/** The named queues that golevelup consumes for a method. Streams are omitted, because each consumer reads all of a stream. */
function queuesOf({ golevelup, isOfController }: HandlerMethod, connection: AmqpConnection): ConsumedQueue[] {
  const { registerHandlers, enableControllerDiscovery, queues = [] } = connection.configuration;
  if (golevelup === undefined || !registerHandlers || (isOfController && !enableControllerDiscovery)) return [];
  return settingsOf(golevelup, connection).flatMap(({ queue, queueOptions, createQueueIfNotExists }) => {
    const uses: ConfiguredQueue[] = [
      { name: queue ?? '', options: queueOptions, createQueueIfNotExists },
      ...queues.filter(({ name }) => name === queue),
    ];
    const isStream =
      uses.some(({ options }) => options?.arguments?.['x-queue-type'] === 'stream') ||
      queueOptions?.consumerOptions?.arguments?.['x-stream-offset'] !== undefined;
    // RabbitMQ refuses a second declaration that differs, so the first one decides.
    const declaring = uses.find((one) => one.createQueueIfNotExists !== false);
    if (!queue || isStream) return [];
    return [{ name: queue, unordered: declaring && findUnorderedDeclaration(queue, declaring.options ?? {}) }];
  });
}

export function connectionsOf(modules: ModulesContainer): AmqpConnection[] {
  const instances = [...modules.values()].flatMap(({ providers }) =>
    [...providers.values()].map(({ instance }) => instance as unknown),
  );
  return [...new Set(instances)].filter(isConnection);
}

function isConnection(instance: unknown): instance is AmqpConnection {
  return (
    typeof instance === 'object' &&
    isClassNamed(instance?.constructor, 'AmqpConnection') &&
    (instance as Partial<AmqpConnection>).configuration !== undefined
  );
}

/** Merges the connection's defaults, the decorator's options and the named handler options, as golevelup does. */
function settingsOf(handler: GolevelupHandler, { configuration }: AmqpConnection): SubscriberSettings[] {
  if (handler.connection !== undefined && handler.connection !== configuration.name) return [];
  const { defaultSubscribeErrorBehavior: errorBehavior, deserializer } = configuration;
  const name = handler.name || configuration.defaultHandler;
  const named = name === '' ? [{}] : [configuration.handlers[name] ?? []].flat();
  return named.map((more) => ({ errorBehavior, deserializer, ...handler, ...more }));
}

function problemOf(settings: GolevelupHandler): string | undefined {
  if (settings.type === 'rpc') {
    return 'is guarded by InboxGuard and has @RabbitRPC, which the inbox does not support. Use @RabbitSubscribe.';
  }
  if (settings.batchOptions !== undefined) {
    return 'receives messages in batches ("batchOptions"), but each message needs a separate transaction. Remove the option.';
  }
  if (settings.queueOptions?.consumerOptions?.noAck === true) {
    return 'acknowledges messages automatically ("noAck"), so an event whose handler fails would be lost. Remove the option.';
  }
  if (settings.errorHandler !== undefined || settings.errorBehavior !== 'REQUEUE') {
    return 'would lose events that need redelivery ("errorHandler", or an error behavior other than REQUEUE). Keep the golevelup default; the inbox delays retries and parks messages that cannot be processed.';
  }
  if (settings.allowNonJsonMessages !== true && failsOnNoJson(settings.deserializer)) {
    return 'would receive a non-JSON message indefinitely, because golevelup fails on it before the inbox sees it. Set "allowNonJsonMessages: true"; the inbox parks such a message.';
  }
  return undefined;
}

function failsOnNoJson(deserialize: GolevelupHandler['deserializer']): boolean {
  try {
    deserialize?.(Buffer.from('no JSON'), { properties: {}, fields: {} });
    return false;
  } catch {
    return true;
  }
}
