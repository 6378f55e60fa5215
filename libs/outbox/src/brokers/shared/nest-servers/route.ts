import { defaultIfEmpty, from, mergeAll, type Observable } from 'rxjs';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { attachMessages } from '../../../core/inbox/nest/attached-messages.js';
import { valuesOf } from '../../../core/inbox/nest/inbox.interceptor.js';
import { runIsolated } from '../../../core/support/runtime/detached.js';
import { withExactNumbers } from '../../../formats/exact-numbers.js';
import type { AggregateQueues } from '../aggregate-queues.js';
import type { BrokerMessage } from '../broker-message.js';
import { RetryLoop } from '../retry-loop.js';
import { BrokerRequest } from './broker-request.js';

/** A handler with its guards, interceptors and filters. Nest links the event handlers of one pattern through `next`. */
export type NestHandler = ((...args: unknown[]) => Promise<unknown>) & { next?: unknown };

export interface RouteMember {
  readonly call: NestHandler;
  /** Empty if it does not use the inbox. Subclasses that inherit one method cannot be told apart, so each lists all. */
  readonly guarded: readonly GuardedHandler[];
}

type Values = readonly unknown[];

/**
 * The handlers of one pattern, at least one of which uses the inbox. They are called one by one instead of through Nest's
 * chain, so that a handler without the inbox runs once for each delivery, and cannot delay or fail the others.
 */
export class Route {
  private readonly handlers: readonly [GuardedHandler, ...GuardedHandler[]];

  constructor(
    private readonly members: readonly RouteMember[],
    private readonly queues: AggregateQueues,
  ) {
    const handlers = new Set(members.flatMap(({ guarded }) => guarded));
    this.handlers = [...handlers] as [GuardedHandler, ...GuardedHandler[]]; // at least one member is guarded
    for (const { call } of members) call.next = undefined;
  }

  /** A pattern has one request handler. */
  reply(broker: BrokerMessage, call: NestHandler, [data, context, ...others]: Values): Promise<unknown> {
    const handler = this.handlers.at(-1) ?? this.handlers[0];
    const request = new BrokerRequest(broker, handler);
    attachMessages(Object(context), [request.message]);
    const input = handler.source ? withExactNumbers(data, broker.raw().body) : data;
    return request.reply(() => runIsolated(() => call(input, context, ...others)));
  }

  /** Emits the results of the handlers after the message is settled. */
  receiveEvent(broker: BrokerMessage, [data, context, ...others]: Values): Observable<unknown> {
    const loop = new RetryLoop(broker, this.handlers, this.queues);
    attachMessages(Object(context), loop.messages);
    const callAll = (members: readonly RouteMember[], input: unknown): Promise<Values> =>
      valuesOfAll(members.map(async ({ call }) => valuesOf(await call(input, context, ...others))));

    const unguarded = this.members.filter(({ guarded }) => guarded.length === 0);
    let unguardedValues: Promise<Values> | undefined;
    const guardedValues = loop.run(data, (input) => {
      unguardedValues ??= handledLater(callAll(unguarded, input));
      const due = this.members.filter(({ guarded }) => guarded.some((handler) => loop.isDue(handler)));
      return callAll(due, input);
    });
    const values = guardedValues.then(async (first = []) => [...first, ...((await unguardedValues) ?? [])]);
    return from(handledLater(values)).pipe(mergeAll(), defaultIfEmpty(undefined));
  }
}

/** Waits for every call before it reports a failure. */
async function valuesOfAll(calls: readonly Promise<Values>[]): Promise<Values> {
  await Promise.allSettled(calls);
  return (await Promise.all(calls)).flat();
}

/** The server gets the error when it subscribes. */
function handledLater<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => undefined);
  return promise;
}
