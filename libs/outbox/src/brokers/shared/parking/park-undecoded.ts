import type { ReceivedEvent } from '../../../core/event/envelope.js';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { InboxRefusedError } from '../../../core/support/errors.js';
import { declaredType } from '../../../formats/declared-type.js';
import { peekHeaders } from '../../../formats/read-message.js';
import type { AggregateQueues } from '../aggregate-queues.js';
import { type BrokerMessage, type GuardedServer, trySettle } from '../broker-message.js';
import { RetryLoop } from '../retry-loop.js';

/**
 * Parks a message that Nest refuses to decode, once for each consumer that may take it. Only its headers are read,
 * because parsing a very large body can exhaust the memory.
 */
export async function parkUndecoded(
  broker: BrokerMessage,
  candidates: readonly GuardedHandler[],
  guarded: GuardedServer,
  reason: string,
): Promise<void> {
  const raw = broker.raw();
  const type = declaredType(raw.headers, undefined);
  const takers = candidates.filter((handler) => mayTake(handler, type));
  const event = takers.some(({ source }) => source) ? undefined : peekHeaders(raw);
  const error = new InboxRefusedError(`${reason} A redrive decodes the message without that limit.`, 413);
  const parking = parkFor(broker, takers, guarded.queues, error, event);
  if (parking !== undefined) return parking;
  guarded.countSkip(String(type), raw.source);
  return trySettle(broker, () => broker.accept?.());
}

/** Parks and settles a message, once for each consumer among the handlers. Returns undefined if there is none. */
export function parkFor(
  broker: BrokerMessage,
  handlers: readonly GuardedHandler[],
  queues: AggregateQueues,
  error: InboxRefusedError,
  event: ReceivedEvent | undefined,
): Promise<void> | undefined {
  const [first, ...others] = handlers.filter(
    (one) => one === handlers.find(({ consumer, inbox }) => consumer === one.consumer && inbox === one.inbox),
  );
  return first && new RetryLoop(broker, [first, ...others], queues).park(error, event);
}

/** Whether the handler may take a message with this type in its headers. A source may find another type and id in the body. */
export function mayTake({ types, source }: GuardedHandler, type: string | undefined): boolean {
  return type === undefined || source !== undefined || (types?.has(type) ?? true);
}
