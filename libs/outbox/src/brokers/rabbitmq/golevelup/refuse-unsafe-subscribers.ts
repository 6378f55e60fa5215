import type { ModulesContainer } from '@nestjs/core';
import type { GolevelupHandler, HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import { ConfigurationError } from '../../../core/support/errors.js';

/** The members of golevelup's `AmqpConnection` that are used here. */
interface AmqpConnection {
  readonly configuration: {
    readonly name: string;
    readonly defaultHandler: string;
    readonly handlers: Readonly<Record<string, GolevelupHandler | readonly GolevelupHandler[]>>;
    readonly defaultSubscribeErrorBehavior: string;
    readonly deserializer: (body: Buffer) => unknown;
  };
}

/**
 * Refuses `@RabbitSubscribe` handlers whose settings would lose messages, or deliver one without end.
 *
 * @throws ConfigurationError
 */
export function refuseUnsafeSubscribers(modules: ModulesContainer, handlers: readonly HandlerMethod[]): void {
  const problems = handlers.flatMap(({ where, golevelup }) =>
    golevelup === undefined
      ? []
      : connectionsOf(modules)
          .flatMap((connection) => settingsOf(golevelup, connection))
          .map((settings) => problemOf(settings))
          .filter((problem) => problem !== undefined)
          .map((problem) => `${where} ${problem}`),
  );
  if (problems.length > 0) throw new ConfigurationError([...new Set(problems)].join(' '));
}

function connectionsOf(modules: ModulesContainer): AmqpConnection[] {
  const instances = [...modules.values()].flatMap(({ providers }) =>
    [...providers.values()].map(({ instance }) => instance as unknown),
  );
  return [...new Set(instances)].filter(isConnection);
}

function isConnection(instance: unknown): instance is AmqpConnection {
  return (
    typeof instance === 'object' &&
    instance?.constructor?.name === 'AmqpConnection' &&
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
