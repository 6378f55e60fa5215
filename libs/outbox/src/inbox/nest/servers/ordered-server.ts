import { from, isObservable, lastValueFrom } from 'rxjs';
import { waitFor } from '../../../runtime/index.js';
import type { RawMessage } from '../../../store/inbox/index.js';
import { type MessageSource, reservationOf } from '../../core/message-source.js';
import { AggregateQueues, type Place } from '../../core/order/aggregate-queues.js';
import { type Position, positionOf } from '../../core/order/position.js';
import { copyInput } from '../../core/save-input.js';
import { readMessage } from '../../sources/read-message.js';
import type { ReplyingServer } from './request-replies.js';

/** One call of all handlers of an ordered message. The inbox sets `retryInMs` instead of requesting a redelivery. */
export interface Turn {
  retryInMs?: number;
}

const TURNS = new WeakMap<object, Turn>();
/** By server, which several inboxes can share. */
const QUEUES = new WeakMap<object, AggregateQueues>();
/** Part of `sequence` and of Debezium's `aggregateSequence`. */
const SEQUENCE_HINT = 'equence';

export function turnOf(message: object): Turn | undefined {
  return TURNS.get(message);
}

/**
 * Makes a server run the ordered events of an aggregate one at a time, and retry them in place. It wraps the complete
 * handler, because an asynchronous guard or interceptor could reorder messages before the inbox sees them.
 *
 * @param patterns of the guarded handlers, as JSON.
 */
export function keepOrder(
  server: ReplyingServer,
  patterns: readonly string[],
  sources: readonly MessageSource[],
): void {
  const queues = QUEUES.get(server) ?? new AggregateQueues();
  QUEUES.set(server, queues);
  const apply = (handler: (...args: unknown[]) => Promise<unknown>, _: unknown, args: unknown[]): Promise<unknown> => {
    const [data, message] = [args[0], Object(args[1])];
    // The first handler of a pattern calls the others; a request-scoped one adds an argument.
    const source = args.length > 2 || TURNS.has(message) ? undefined : sources.find((one) => one.isSourceOf(message));
    const position = source && canWait(source, message) && readPosition(() => source.raw(message, data));
    if (!source || !position) return handler(...args);
    // Each try gets a copy. A server that never retries finds the text of its message by the identity of the data.
    const done = runInOrder(queues.join(position), source, message, () =>
      handler(source.redelivers ? copyInput(data) : data, message),
    );
    // Nest's servers expect errors in an Observable.
    return Promise.allSettled([done]).then(() => from(done));
  };
  const addHandler = server.addHandler.bind(server);
  server.addHandler = (pattern, handler, isEventHandler, extras) => {
    const isGuarded = isEventHandler && patterns.includes(JSON.stringify(pattern));
    // A proxy, because Nest links the handlers of a pattern through a property of the function.
    addHandler(pattern, isGuarded ? new Proxy(handler, { apply }) : handler, isEventHandler, extras);
  };
}

async function runInOrder(
  place: Place,
  source: MessageSource,
  message: object,
  call: () => Promise<unknown>,
): Promise<void> {
  const signal = reservationOf(source, message) ?? new AbortController().signal;
  const idle = (wait: Promise<void> | undefined): unknown => wait && (source.idle?.(message, wait) ?? wait);
  try {
    for (;;) {
      await idle(place.takeTurn());
      // Later events share the signal, so none of them runs after this one has gone back to the broker.
      if (signal.aborted) return await source.deliverAgain?.(message, 0);
      const turn: Turn = {};
      TURNS.set(message, turn);
      const result = await call();
      if (isObservable(result))
        await lastValueFrom(result, { defaultValue: undefined }).catch((error: unknown) => {
          if (turn.retryInMs === undefined) throw error;
        });
      if (turn.retryInMs === undefined) return;
      place.pause();
      await idle(waitFor(turn.retryInMs, signal));
    }
  } finally {
    TURNS.delete(message);
    place.leave();
  }
}

/** A custom server without a signal does not keep a waiting message reserved. */
function canWait(source: MessageSource, message: object): boolean {
  return !source.redelivers || reservationOf(source, message) !== undefined;
}

function readPosition(read: () => RawMessage): Position | undefined {
  try {
    const raw = read();
    // Spares unordered messages a second parse.
    const mayBeOrdered =
      Object.keys(raw.headers).some((name) => name.includes(SEQUENCE_HINT)) || raw.body.includes(SEQUENCE_HINT);
    return mayBeOrdered ? positionOf(readMessage(raw)) : undefined;
  } catch {
    return undefined; // The guard reports why it is unreadable.
  }
}
