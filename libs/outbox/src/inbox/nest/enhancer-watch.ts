import type { CallHandler, CanActivate, ExecutionContext, NestInterceptor } from '@nestjs/common';
import { EXCEPTION_FILTERS_METADATA } from '@nestjs/common/constants.js';
import type { ApplicationConfig } from '@nestjs/core';
import { concatWith, defer, ignoreElements, type Observable } from 'rxjs';
import { allowAcknowledgement, withholdAcknowledgement } from '../adapters/http/acknowledgement.js';
import { ParkedMessageContext } from '../adapters/redrive/parked-message-context.js';
import type { InboxHandlers } from './discovery/inbox-handlers.js';
import { hasInboxInterceptor } from './inbox.interceptor.js';
import type { InboxEntrance } from './inbox-entrance.js';
import { openRequest } from './servers/request-replies.js';
import { expectArrival, takeFallback } from './stopped-messages.js';

/**
 * Runs before the application's global guards and interceptors, so that an event which they stop is neither acknowledged
 * nor left unsettled. It never rejects a call.
 */
export class EnhancerWatch implements CanActivate, NestInterceptor {
  constructor(private readonly entrance: InboxEntrance) {}

  /** Must be called before Nest registers routes and message handlers. */
  install(config: ApplicationConfig, { hasRoutes, hasSubscriptions }: InboxHandlers): this {
    if (hasRoutes || hasSubscriptions) config.getGlobalGuards().unshift(this);
    if (hasSubscriptions) config.getGlobalInterceptors().unshift(this);
    return this;
  }

  canActivate(context: ExecutionContext): boolean {
    if (context.getType() === 'http') this.watchRequest(context);
    else this.watchMessage(context);
    return true;
  }

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    if (this.entrance.handlerOf(context)?.answersRequests !== false) return next.handle();
    const settle = async () => takeFallback(context, context.getHandler())?.('the handler was not called');
    return next.handle().pipe(concatWith(defer(settle).pipe(ignoreElements())));
  }

  private watchRequest(context: ExecutionContext): void {
    const method = context.getHandler();
    const response = context.switchToHttp().getResponse();
    // Nest also reports "http" when another library calls a method without naming a context type.
    if (typeof response !== 'object' || response === null) return;
    // A filter on the method itself was written for these events and may acknowledge them deliberately.
    if (!hasInboxInterceptor(method) || Reflect.hasMetadata(EXCEPTION_FILTERS_METADATA, method))
      allowAcknowledgement(response);
    else if (this.entrance.handlerOf(context) !== undefined) withholdAcknowledgement(response);
  }

  private watchMessage(context: ExecutionContext): void {
    const handler = this.entrance.handlerOf(context);
    const message = context.getArgByIndex<object>(1);
    if (handler === undefined || message instanceof ParkedMessageContext) return;
    expectArrival(context, (cause) => this.entrance.fail(context, handler, cause));
    if (!handler.answersRequests) return;
    const method = context.getHandler();
    openRequest(message, {
      trustsFilter: Reflect.hasMetadata(EXCEPTION_FILTERS_METADATA, method),
      // The caller has already received the error.
      release: () => void takeFallback(context, method)?.('the handler was not called').catch(() => undefined),
    });
  }
}
