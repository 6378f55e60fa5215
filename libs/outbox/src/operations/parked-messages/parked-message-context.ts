import type { ParkedMessage } from '../../brokers/shared/parking/failed-message-store.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { InboundMessage, type Sender } from '../../core/inbox/inbound-message.js';
import { type RawMessage, toAmqpMessage } from '../../formats/message.js';

/**
 * The `@Ctx()` value for a parked message that is redriven. For one from RabbitMQ, it has the methods of `RmqContext`.
 *
 * It is not an instance of that class. Its headers are strings, and its channel only has methods that settle a message,
 * which do nothing. If your code uses the methods of `RmqContext`, and then denies the message or causes a TypeError, the
 * redrive tries once more without them.
 */
export class ParkedMessageContext {
  constructor(readonly message: RawMessage) {}
}

/**
 * Calls the handler of a parked message, with its guards and interceptors, and returns the message with its outcome.
 *
 * Compatibility: code that looks for the methods of `RmqContext` may then need more than was parked. If it has used them,
 * and has stopped the message or caused a TypeError, the call is repeated without them.
 */
export async function callInContext(
  parked: ParkedMessage,
  handler: GuardedHandler,
  sender: Sender,
  call: (message: InboundMessage, context: ParkedMessageContext) => Promise<unknown>,
): Promise<InboundMessage> {
  let hasUsedMethods = false;
  const methods = rmqMethods(parked, () => {
    hasUsedMethods = true;
  });
  const mayLackData = (error: unknown): boolean => hasUsedMethods && error instanceof TypeError;
  const failures: boolean[] = [];
  // Only the first failure is stored, because a missing method could cause the second.
  const fail: Sender['fail'] = async (failure, inbox) =>
    failures.push(mayLackData(failure.error)) === 1 ? sender.fail(failure, inbox) : undefined;
  const first = new InboundMessage(handler, { ...sender, fail });
  const [result] = await Promise.allSettled([call(first, Object.assign(new ParkedMessageContext(parked), methods))]);
  const thrown: unknown = result.status === 'rejected' ? result.reason : undefined;
  if ((hasUsedMethods && !first.hasReachedInbox) || failures[0] || mayLackData(thrown)) {
    const second = new InboundMessage(handler, { ...sender, fail });
    const [repeated] = await Promise.allSettled([call(second, new ParkedMessageContext(parked))]);
    if (repeated.status === 'fulfilled') return second;
  }
  if (result.status === 'rejected') throw thrown;
  return first;
}

/** Undefined for a message from another broker. */
function rmqMethods(parked: ParkedMessage, onUse: () => void): object | undefined {
  const message = toAmqpMessage(parked);
  if (message === undefined) return undefined;
  // The message was acknowledged when it was parked, so there is nothing to settle.
  const settle = (): void => undefined;
  const channel = { ack: settle, nack: settle, reject: settle, ackAll: settle, nackAll: settle };
  const getArgs = () => {
    onUse();
    return [message, channel, parked.eventType ?? message.fields.routingKey] as const;
  };
  return {
    getArgs,
    getArgByIndex: (index: number) => getArgs()[index],
    getMessage: () => getArgs()[0],
    getChannelRef: () => getArgs()[1],
    getPattern: () => getArgs()[2],
    getMetadata: () => getArgs()[0].properties.headers,
  };
}
