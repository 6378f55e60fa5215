import 'reflect-metadata';
import type { ExecutionContext } from '@nestjs/common';
import type { InboundMessage } from '../inbound-message.js';

const METHOD = Symbol('nestjs-transactional-outbox:method');

/**
 * Nest creates a new ExecutionContext for each guard, interceptor and parameter. They have one argument in common, the
 * carrier: the HTTP request, the `@Ctx()` value, or golevelup's AMQP message. It has one message for each of its handlers.
 */
const MESSAGES = new WeakMap<object, readonly InboundMessage[]>();

/** By the type of the context. */
const CARRIER_ARGUMENT: Readonly<Record<string, number>> = { http: 0, rpc: 1, rmq: 1 };

export function attachMessages(carrier: object, messages: readonly InboundMessage[]): void {
  MESSAGES.set(carrier, messages);
}

export function messagesOf(carrier: unknown): readonly InboundMessage[] {
  return MESSAGES.get(carrier as object) ?? []; // a WeakMap has no entry for a value that is not an object
}

/** The message for the handler that Nest is calling. Undefined if that handler is not guarded. */
export function messageOf(context: ExecutionContext): InboundMessage | undefined {
  const index = CARRIER_ARGUMENT[context.getType()];
  const messages = index === undefined ? [] : messagesOf(context.getArgByIndex(index));
  const controller = context.getClass();
  const method = context.getHandler();
  return messages.find(
    ({ handler }) =>
      handler.controller === controller && (handler.method === method || handler.method === methodOf(method)),
  );
}

/** Marks a method, so that `methodOf` can find it from a wrapper that has copied its metadata. */
export function rememberMethod(method: object): void {
  Reflect.defineMetadata(METHOD, method, method);
}

/** The method behind a handler. golevelup, for example, binds a method to its instance and copies its metadata. */
export function methodOf(handler: object): unknown {
  return Reflect.getMetadata(METHOD, handler) ?? handler;
}
