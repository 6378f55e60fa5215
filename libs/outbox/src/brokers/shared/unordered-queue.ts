import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';

/** A queue that can give the events of one aggregate to several processes at once. */
export interface UnorderedQueue {
  /** Continues "can get ordered events from". */
  readonly description: string;
  /** The sentence that says how to get a queue that keeps the order. */
  readonly remedy: string;
}

/** Describes the handlers that expect an order which the queue does not keep. Empty if there are none. */
export function describeMissingOrder(queue: UnorderedQueue, handlers: readonly GuardedHandler[]): string[] {
  const names = new Set(handlers.filter(expectsOrder).map(({ where }) => where));
  if (names.size === 0) return [];
  return [
    `${[...names].join(', ')} can get ordered events from ${queue.description}, so an aggregate's events can be applied out of order, even with "ordered: true". ${queue.remedy} To stay on this queue, set one of two values in the options of @Inbox or @InboxConsumer. "ordered: false" runs events in any order. With "ordered: 'arrival-per-process'", each process runs an aggregate's events in the order in which it receives them, but two processes, as in a rolling deployment, do not wait for each other.`,
  ];
}

function expectsOrder({ ordered, source, types, knownClasses = [] }: GuardedHandler): boolean {
  // Only a source knows whether its events are ordered.
  const asksForOrder = ordered === undefined ? source === undefined : ordered === true;
  if (!asksForOrder) return false;
  const mayBeOrdered = (type: string): boolean => {
    const classes = knownClasses.filter((one) => one.type === type);
    return classes.length === 0 || classes.some((one) => one.ordered !== false);
  };
  return types === undefined || [...types].some(mayBeOrdered);
}
