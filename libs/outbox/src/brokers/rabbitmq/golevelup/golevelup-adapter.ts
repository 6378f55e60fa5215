import { Logger } from '@nestjs/common';
import type { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { type GolevelupHandler, type HandlerMethod, NackError } from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import type { HandlerFailure } from '../../../core/inbox/failure.js';
import { attachMessages } from '../../../core/inbox/inbound-message.js';
import type { InboxShutdown } from '../../../core/inbox/inbox-shutdown.js';
import { wrapMethod } from '../../../core/inbox/nest/wrap-method.js';
import { isClassNamed, isOfRenamedClass } from '../../../core/support/class-name.js';
import { ConfigurationError, DeliveryError } from '../../../core/support/errors.js';
import { logLine } from '../../../core/support/log-text.js';
import { pause, waitFor } from '../../../core/support/timing.js';
import { type AmqpMessage, isNearDeliveryLimit, type RawMessage, toRawMessage } from '../../../formats/message.js';
import type { BrokerMessage } from '../../shared/broker-message.js';
import { AggregateQueues, RetryLoop } from '../../shared/retry-loop.js';

/** The type of golevelup's execution contexts, and its position among the arguments of `create()`. */
const CONTEXT_TYPE = 'rmq';
const CONTEXT_TYPE_ARGUMENT = 8;

/**
 * Puts a RetryLoop around each guarded `@RabbitSubscribe` handler of `@golevelup/nestjs-rabbitmq`. golevelup has no Nest
 * server; it builds its complete handlers with `ExternalContextCreator.create()` at bootstrap, so that method is wrapped.
 */
export function attachToGolevelup(creator: ExternalContextCreator, handlers: InboxHandlers): void {
  const methods = handlers.guardedMethods.filter(({ golevelup }) => golevelup !== undefined);
  if (methods.length === 0) return;
  /** By consumer. Each handler has its own subscription, so consumers do not wait for each other. */
  const queuesOf = new Map<string, AggregateQueues>();

  wrapMethod(creator, 'create', (create) => (...args) => {
    const callHandler = create(...args);
    const [instance, , name] = args;
    if (args[CONTEXT_TYPE_ARGUMENT] !== CONTEXT_TYPE) return callHandler;
    const method = methods.find((one) => one.controller === instance.constructor && one.name === name);
    if (method === undefined || handlers.inboxOf(method).dataSource !== handlers.dataSource) return callHandler;

    const handler = handlers.require(method);
    const queues = queuesOf.get(handler.consumer) ?? new AggregateQueues();
    queuesOf.set(handler.consumer, queues);
    return async (data: unknown, amqpMessage: AmqpMessage, ...others: unknown[]) => {
      const message = new GolevelupMessage(amqpMessage, handler.inbox.shutdown);
      const loop = new RetryLoop(message, [handler], queues);
      attachMessages(amqpMessage, loop.messages);
      return message.toResult(await loop.run(data, (input) => callHandler(input, amqpMessage, ...others)));
    };
  });
}

/** Prevents a tight redelivery loop during shutdown. The shutdown waits for this delay. */
const HOLD_WHILE_STOPPING_MS = 1000;

/**
 * A message received through golevelup, which acknowledges when the handler's promise resolves and requeues as soon as
 * it rejects. This class therefore waits out a redelivery delay before the promise rejects.
 */
class GolevelupMessage implements BrokerMessage {
  readonly broker = 'RabbitMQ';
  readonly redelivers = true;
  readonly canWait = true;
  private isAccepted = false;
  private nack: object | undefined;

  constructor(
    private readonly message: AmqpMessage,
    private readonly shutdown: InboxShutdown,
  ) {}

  get mayHaveRunBefore(): boolean {
    return this.message.fields.redelivered === true;
  }

  get isNearDeliveryLimit(): boolean {
    return isNearDeliveryLimit(this.message);
  }

  raw(): RawMessage {
    return toRawMessage(this.message);
  }

  /** A handler that returns `new Nack()` sends the message to the queue's dead-letter exchange. */
  takesRejection({ error, handler, event }: HandlerFailure): boolean {
    if (!(error instanceof NackError) || error.nack.requeue) return false;
    const fields = { consumer: handler.consumer, message: event?.id };
    new Logger('Inbox').warn(logLine('message rejected by its handler', fields));
    this.nack = error.nack;
    return true;
  }

  accept(): void {
    this.isAccepted = true;
  }

  async deliverAgain(delayMs: number): Promise<void> {
    await waitFor(delayMs, this.shutdown.signal);
    if (this.shutdown.signal.aborted) await this.handOver();
  }

  /** Waits until the consumer is cancelled. A message requeued earlier would come back and use up deliveries. */
  async handOver(): Promise<void> {
    await this.shutdown.untilModulesAreDestroyed();
    await pause(HOLD_WHILE_STOPPING_MS);
  }

  /** What golevelup gets from the handler. @throws DeliveryError to make it requeue the message. */
  toResult(handlerResult: unknown): unknown {
    if (this.isAccepted) return this.nack ?? handlerResult;
    throw new DeliveryError('The inbox has not processed the message, so it returns to its queue.');
  }
}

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
 * Refuses `@RabbitSubscribe` handlers whose settings would lose messages, or deliver one without end. If a bundler has
 * renamed the class of their connection, the problem is logged instead.
 *
 * @throws ConfigurationError
 */
export function refuseUnsafeSubscribers(modules: ModulesContainer, handlers: readonly HandlerMethod[]): void {
  if (handlers.every(({ golevelup }) => golevelup === undefined)) return;
  const connections = connectionsOf(modules);
  for (const problem of problemsOf(handlers, connections.filter(isOfRenamedClass))) new Logger('Inbox').error(problem);
  const problems = problemsOf(
    handlers,
    connections.filter((connection) => !isOfRenamedClass(connection)),
  );
  if (problems.length > 0) throw new ConfigurationError(problems.join(' '));
}

function problemsOf(handlers: readonly HandlerMethod[], connections: readonly AmqpConnection[]): string[] {
  const problems = handlers.flatMap(({ where, golevelup }) =>
    golevelup === undefined
      ? []
      : connections
          .flatMap((connection) => settingsOf(golevelup, connection))
          .map((settings) => problemOf(settings))
          .filter((problem) => problem !== undefined)
          .map((problem) => `${where} ${problem}`),
  );
  return [...new Set(problems)];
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
