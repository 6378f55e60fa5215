import type { ExternalContextCreator } from '@nestjs/core';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { attachMessages } from '../../../core/inbox/nest/attached-messages.js';
import { wrapMethod } from '../../../core/inbox/nest/wrap-method.js';
import type { AmqpMessage } from '../../../formats/amqp-message.js';
import { AggregateQueues } from '../../shared/aggregate-queues.js';
import { RetryLoop } from '../../shared/retry-loop.js';
import { GolevelupMessage } from './golevelup-message.js';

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
