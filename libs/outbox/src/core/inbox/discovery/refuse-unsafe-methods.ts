import 'reflect-metadata';
import {
  REDIRECT_METADATA,
  RENDER_METADATA,
  RESPONSE_PASSTHROUGH_METADATA,
  SSE_METADATA,
} from '@nestjs/common/constants.js';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum.js';
import { ConfigurationError } from '../../support/errors.js';
import type { GuardedHandler } from '../guarded-handler.js';
import { findConsumer } from '../nest/consumer.decorator.js';
import { inboxParametersOf, parameterEntriesOf } from '../nest/parameter.decorators.js';
import type { HandlerMethod } from './handler-method.js';

/**
 * Fails startup for methods that the inbox cannot protect: those with inbox decorators but without InboxGuard, and
 * guarded routes that send their own response.
 *
 * @throws ConfigurationError
 */
export function refuseUnsafeMethods(methods: readonly HandlerMethod[]): void {
  for (const method of methods) {
    if (!method.isGuarded) refuseUnguarded(method);
    else if (method.isRoute) refuseEarlyResponse(method);
  }
  for (const controller of new Set(methods.map((method) => method.controller)))
    refuseUnusedConsumerName(controller, methods);
}

function refuseUnguarded({ where, method, controller, name }: HandlerMethod): void {
  const usesInbox = findConsumer(method) !== undefined || inboxParametersOf(controller.prototype, name) !== undefined;
  if (!usesInbox) return;
  throw new ConfigurationError(
    `${where} is an inbox handler, but InboxGuard does not guard it, so every delivery would be processed again. Use @Inbox('name'), or add @UseGuards(InboxGuard).`,
  );
}

/** A class with `@InboxConsumer` may have unguarded methods, but needs at least one guarded handler. */
function refuseUnusedConsumerName(controller: HandlerMethod['controller'], methods: readonly HandlerMethod[]): void {
  if (findConsumer(controller) === undefined) return;
  const own = methods.filter((method) => method.controller === controller);
  if (own.length === 0 || own.some((method) => method.isGuarded)) return;
  throw new ConfigurationError(
    `${controller.name} has @InboxConsumer, but InboxGuard guards none of its methods. Use @Inbox('name') on the class or on its handlers.`,
  );
}

function refuseEarlyResponse(method: HandlerMethod): void {
  const reason = findRespondingDecorator(method);
  if (reason === undefined) return;
  throw new ConfigurationError(
    `${method.where} uses ${reason}, so it would respond before the commit, and a duplicate would get no response. Return the response body instead; @Res({ passthrough: true }) may set headers.`,
  );
}

/** With these decorators, Nest responds regardless of the interceptor's result. */
const RESPONDING_DECORATORS = [
  [REDIRECT_METADATA, '@Redirect'],
  [SSE_METADATA, '@Sse'],
  [RENDER_METADATA, '@Render'],
] as const;

/**
 * Returns the decorator, if any, with which a handler sends its own response. The sender would then see success before
 * the commit, and a duplicate would get no response.
 */
function findRespondingDecorator({ controller, name, method }: HandlerMethod): string | undefined {
  const decorator = RESPONDING_DECORATORS.find(([key]) => Reflect.hasMetadata(key, method));
  if (decorator !== undefined) return decorator[1];
  if (Reflect.getMetadata(RESPONSE_PASSTHROUGH_METADATA, controller, name) === true) return undefined;
  const kinds = Object.keys(parameterEntriesOf(controller, name)).map((key) => Number(key.split(':')[0]));
  if (kinds.includes(RouteParamtypes.RESPONSE)) return '@Res() without { passthrough: true }';
  return kinds.includes(RouteParamtypes.NEXT) ? '@Next()' : undefined;
}

/**
 * Refuses two handlers that process the same event type under the same name: whichever gets an event second would take
 * it for a duplicate and never run.
 *
 * @throws ConfigurationError naming both.
 */
export function refuseSharedEvents(handlers: readonly GuardedHandler[]): void {
  for (const [index, handler] of handlers.entries()) {
    const rival = handlers.slice(index + 1).find((other) => sharesEvents(handler, other));
    if (rival === undefined) continue;
    throw new ConfigurationError(
      `${handler.where} and ${rival.where} are both consumer "${handler.consumer}" of the same event type; one of them would only see duplicates. Give each its own name, or name different types with @InboxEvent or "events".`,
    );
  }
}

function sharesEvents(one: GuardedHandler, other: GuardedHandler): boolean {
  if (one.consumer !== other.consumer) return false;
  const { types } = other;
  return one.types === undefined || types === undefined || [...one.types].some((type) => types.has(type));
}
