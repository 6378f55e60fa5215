import { setMaxListeners } from 'node:events';
import type { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { attachMessages } from '../../../core/inbox/inbound-message.js';
import type { InboxShutdown } from '../../../core/inbox/inbox-shutdown.js';
import { GOLEVELUP_PARAMETERS } from '../../../core/inbox/nest/handler-caller.js';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { DeliveryError } from '../../../core/support/errors.js';
import { pause, untilAborted, waitFor } from '../../../core/support/timing.js';
import { type AmqpMessage, isNearDeliveryLimit, type RawMessage, toRawMessage } from '../../../formats/message.js';
import { AggregateQueues } from '../../shared/aggregate-queues.js';
import type { BrokerMessage, Reservation } from '../../shared/broker-message.js';
import { type NoteSkip, RetryLoop } from '../../shared/retry-loop.js';
import { SkippedTypes } from '../../shared/routing/skipped-types.js';
import type { InboxChannel } from '../consumer/inbox-channel.js';
import { connectionsOf, orderedQueuesOf } from './subscriber-settings.js';
import { SubscriptionWatch } from './subscription-watch.js';

/** The type of golevelup's execution contexts, and its position among the arguments of `create()`. */
const CONTEXT_TYPE = 'rmq';
const CONTEXT_TYPE_ARGUMENT = 8;

/**
 * Puts a RetryLoop around each guarded `@RabbitSubscribe` handler of `@golevelup/nestjs-rabbitmq`. golevelup has no Nest
 * server; it builds its complete handlers with `ExternalContextCreator.create()` at bootstrap, so that method is wrapped.
 */
export function attachToGolevelup(
  creator: ExternalContextCreator,
  handlers: InboxHandlers,
  modules: ModulesContainer,
): void {
  const methods = handlers.guardedMethods.filter(({ golevelup }) => golevelup !== undefined);
  if (methods.length === 0) return;
  /** By consumer. Each handler has its own subscription, so consumers do not wait for each other. */
  const queuesOf = new Map<string, AggregateQueues>();
  const subscribers = new Set<unknown>();
  /** The queues whose standby must wait until the channel closes. */
  const orderedQueues = new Set<string>();
  const watches: SubscriptionWatch[] = [];

  wrapRequiredMethod(creator, 'create', (create) => (...args) => {
    const callHandler = create(...args);
    const [instance, , name, , parameters] = args;
    // A redrive builds the handler too, and must call it directly.
    if (args[CONTEXT_TYPE_ARGUMENT] !== CONTEXT_TYPE || parameters === GOLEVELUP_PARAMETERS) return callHandler;
    const method = methods.find((one) => one.controller === instance.constructor && one.name === name);
    if (method === undefined || handlers.inboxOf(method).dataSource !== handlers.dataSource) return callHandler;

    const handler = handlers.require(method);
    const queues = queuesOf.get(handler.consumer) ?? new AggregateQueues();
    queuesOf.set(handler.consumer, queues);
    const skipped = new SkippedTypes();
    const noteSkip: NoteSkip = (type, source) => skipped.note(type, `${source}, subscription of ${handler.where}`);
    const { health, shutdown } = handler.inbox;
    const connections = connectionsOf(modules); // They exist by the time that golevelup builds its first handler.
    const ordered = handler.ordered === false ? [] : connections.flatMap((one) => orderedQueuesOf(method, one));
    for (const queue of ordered) orderedQueues.add(queue);
    const graceEnded = shutdown.afterGrace(shutdown.signal);
    setMaxListeners(0, graceEnded); // each message listens
    const subscriber = async (data: unknown, amqpMessage: AmqpMessage, ...others: unknown[]): Promise<void> => {
      const [channel] = watches.flatMap((watch) => watch.channelsOf(amqpMessage, health));
      const returnsOnClose = ordered.length > 0 && channel !== undefined;
      const message = new GolevelupMessage(amqpMessage, channel, shutdown, { returnsOnClose });
      const loop = new RetryLoop(message, [handler], queues, noteSkip);
      attachMessages(amqpMessage, loop.messages);
      // The result is dropped, because golevelup would settle the message according to an interceptor's `Nack`.
      const running = loop.run(data, (input) => callHandler(input, amqpMessage, ...others));
      // golevelup would wait for a handler without a limit, and so would the standby.
      const ending = returnsOnClose ? untilAborted(running, graceEnded, () => message.handOver()) : running;
      await ending.finally(() => message.isKept || channel?.release(amqpMessage));
      if (!message.isAccepted && !message.isKept)
        throw new DeliveryError('The inbox has not processed the message, so it returns to its queue.');
    };
    for (const connection of subscribers.size === 0 ? connections : []) {
      const defersCancel = (queue: string): boolean => shutdown.signal.aborted && orderedQueues.has(queue);
      const watch = new SubscriptionWatch(connection, subscribers, defersCancel);
      watches.push(watch);
      handlers.inbox.health.watch(`RabbitMQ connection "${connection.configuration.name}"`, () => watch.state);
    }
    subscribers.add(subscriber);
    return subscriber;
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
  isAccepted = false;
  /** The message stays reserved, so golevelup's acknowledgement has no effect, and the close of its channel requeues it. */
  isKept = false;

  constructor(
    private readonly message: AmqpMessage,
    private readonly channel: InboxChannel | undefined,
    private readonly shutdown: InboxShutdown,
    private readonly options: { readonly returnsOnClose: boolean },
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

  extras(): object {
    return { properties: this.message.properties };
  }

  reserve(reservation: Reservation): void {
    this.channel?.reserve(this.message, reservation);
  }

  setWaiting(isWaiting: boolean): void {
    this.channel?.setWaiting(this.message, isWaiting);
  }

  accept(): void {
    this.isAccepted = true;
  }

  async deliverAgain(delayMs: number): Promise<void> {
    await waitFor(delayMs, this.shutdown.signal);
    if (this.shutdown.signal.aborted) await this.handOver();
  }

  /** Waits until the consumer ends. A message requeued earlier would come back, behind later ones, and use up deliveries. */
  async handOver(): Promise<void> {
    this.isKept = this.options.returnsOnClose;
    if (this.isKept) return;
    await this.shutdown.untilModulesAreDestroyed();
    await pause(HOLD_WHILE_STOPPING_MS);
  }
}
