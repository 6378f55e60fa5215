import { Logger } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import type { GolevelupHandler, HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { quoteTypes } from '../../../core/inbox/discovery/lost-declarations.js';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { isClassNamed, isOfRenamedClass } from '../../../core/support/class-name.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import { groupBy } from '../../../core/support/group-by.js';
import type { ConsumingConnection } from './subscription-watch.js';

/** The members of golevelup's `AmqpConnection` that are used here. */
interface AmqpConnection extends ConsumingConnection {
  readonly configuration: {
    readonly name: string;
    readonly registerHandlers?: boolean;
    readonly enableControllerDiscovery?: boolean;
    readonly queues?: readonly { readonly name: string; readonly options?: GolevelupHandler['queueOptions'] }[];
    readonly defaultHandler: string;
    readonly handlers: Readonly<Record<string, GolevelupHandler | readonly GolevelupHandler[]>>;
    readonly defaultSubscribeErrorBehavior: string;
    readonly deserializer: (body: Buffer) => unknown;
  };
}

/**
 * Refuses `@RabbitSubscribe` handlers whose settings would lose messages, or deliver one without end. If a bundler has
 * renamed the class of their connection, the problem is logged instead.
 *
 * @throws ConfigurationError
 */
export function refuseUnsafeSubscribers(modules: ModulesContainer, handlers: InboxHandlers): void {
  if (handlers.all.every(({ method }) => method.golevelup === undefined)) return;
  const connections = connectionsOf(modules);
  for (const problem of problemsOf(handlers, connections.filter(isOfRenamedClass))) new Logger('Inbox').error(problem);
  const problems = problemsOf(
    handlers,
    connections.filter((connection) => !isOfRenamedClass(connection)),
  );
  if (problems.length > 0) throw new ConfigurationError(problems.join(' '));
  for (const connection of connections) warnAboutRivals(handlers, connection);
}

/** A shared queue is not refused if the types of one handler are not known, because it may have only those of the other. */
function warnAboutRivals(handlers: InboxHandlers, connection: AmqpConnection): void {
  for (const { method, handler } of handlers.all) {
    const mayDiffer = (other: HandlerMethod): boolean =>
      !other.isGuarded || (handler.types === undefined && handlers.require(other).types !== undefined);
    for (const queue of queuesOf(method, connection)) {
      const rival = handlers.methods.find((other) => queuesOf(other, connection).includes(queue) && mayDiffer(other));
      if (rival === undefined) continue;
      new Logger('Inbox').warn(
        `${method.where} gets only a part of the messages in the queue "${queue}", because RabbitMQ gives the others to ${rival.where}, whatever their routing keys. Give each method its own queue.`,
      );
    }
  }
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
  return [...new Set([...problems, ...connections.flatMap((connection) => findSharedQueues(handlers, connection))])];
}

/** RabbitMQ gives each message to one of a queue's consumers, whatever their routing keys. */
function findSharedQueues(handlers: InboxHandlers, connection: AmqpConnection): string[] {
  const consumers = handlers.guardedMethods.flatMap((method) =>
    queuesOf(method, connection).map((queue) => ({ queue, handler: handlers.require(method) })),
  );
  return [...groupBy(consumers, ({ queue }) => queue)].flatMap(([queue, sharing]) =>
    sharing
      .flatMap((one) => sharing.flatMap((other) => describeLoss(queue, one.handler, other.handler) ?? []))
      .slice(0, 1),
  );
}

function describeLoss(queue: string, { where, types }: GuardedHandler, other: GuardedHandler): string | undefined {
  if (types === undefined) return undefined;
  const ignored = [...(other.types ?? [])].filter((type) => !types.has(type));
  if (ignored.length === 0) return undefined;
  return `${where} and ${other.where} share the queue "${queue}". RabbitMQ gives each message to only one of them, so ${other.where} would lose a part of ${quoteTypes(ignored)}. Handle all types of the queue in one method, or give each method its own queue.`;
}

/** The named queues that golevelup consumes for a method. Streams are omitted, because each consumer reads all of a stream. */
function queuesOf({ golevelup, isOfController }: HandlerMethod, connection: AmqpConnection): string[] {
  const { registerHandlers, enableControllerDiscovery, queues = [] } = connection.configuration;
  if (golevelup === undefined || !registerHandlers || (isOfController && !enableControllerDiscovery)) return [];
  return settingsOf(golevelup, connection).flatMap(({ queue, queueOptions }) => {
    const declarations = [queueOptions, queues.find(({ name }) => name === queue)?.options];
    const isStream =
      declarations.some((options) => options?.arguments?.['x-queue-type'] === 'stream') ||
      queueOptions?.consumerOptions?.arguments?.['x-stream-offset'] !== undefined;
    return queue && !isStream ? [queue] : [];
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
function settingsOf(handler: GolevelupHandler, { configuration }: AmqpConnection): GolevelupHandler[] {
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
