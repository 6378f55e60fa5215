import 'reflect-metadata';
import {
  type ArgumentsHost,
  type CallHandler,
  type ExceptionFilter,
  type ExecutionContext,
  Logger,
  type NestInterceptor,
} from '@nestjs/common';
import { EXCEPTION_FILTERS_METADATA, INTERCEPTORS_METADATA } from '@nestjs/common/constants.js';
import { defer, finalize, from, lastValueFrom, mergeMap, type Observable, of, throwError, toArray } from 'rxjs';
import type { ReceivedEvent } from '../../event/envelope.js';
import { describeError, logLine } from '../../support/log-text.js';
import { isObservable } from '../../transaction/refuse-lazy-result.js';
import { type InboundMessage, messageOf, messagesOf, rememberMethod } from '../inbound-message.js';

/**
 * Runs the handler inside the transaction that records its message; the response leaves after the commit. It has no state,
 * so applications that share a controller class can share it. A call without a message passes, because a method can be
 * guarded in one subclass and not in another.
 */
export class InboxInterceptor implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const message = messageOf(context);
    if (message === undefined) return next.handle();
    let values: readonly unknown[] = [];
    // Both the call and the subscription must happen inside the transaction, or the handler is not in its context.
    const callHandler = async (): Promise<unknown> => {
      // Nest treats an Observable from another copy of rxjs as a plain value. Subscribe, or its work never runs.
      values = await valuesOf(next.handle().pipe(mergeMap((value) => (isObservable(value) ? value : of(value)))));
      return values.at(-1);
    };
    // A broker request is replied to with all of the Observable's values. Only the last is kept for duplicates.
    return defer(() => {
      message.isAwaited = true;
      return message.process(callHandler);
    }).pipe(
      finalize(() => {
        message.isAwaited = false;
      }),
      mergeMap((result) => (context.getType() === 'rpc' && values.length > 1 ? from(values) : of(result))),
    );
  }
}

/** Runs behind the application's interceptors of a method, where it sees how each call of the method ends. */
const METHOD_TRACKER: NestInterceptor = {
  intercept: (context, next) => messageOf(context)?.trackMethod(next.handle()) ?? next.handle(),
};

/** Every value of an Observable, or the one value that a handler returned instead. */
export function valuesOf(result: unknown): Promise<readonly unknown[]> {
  return isObservable(result) ? lastValueFrom(result.pipe(toArray())) : Promise.resolve([result]);
}

/** Adds the interceptor to a method, once. It must be there when Nest registers the routes, before `onModuleInit`. */
export function addInboxInterceptor(method: object): void {
  if (hasInboxInterceptor(method)) return;
  rememberMethod(method);
  const others = interceptorsOf(method);
  const inner = others.length === 0 ? [] : [...others, METHOD_TRACKER];
  Reflect.defineMetadata(INTERCEPTORS_METADATA, [new InboxInterceptor(), ...inner], method);
}

export function hasInboxInterceptor(method: object): boolean {
  return interceptorsOf(method).some((interceptor) => interceptor instanceof InboxInterceptor);
}

/**
 * Returns the event that InboxGuard admitted, for use in interceptors. The event may be a duplicate.
 *
 * @returns undefined if the handler has no guard or is a batch listener, or the message is not one of its events.
 */
export function receivedEventOf(context: ExecutionContext): ReceivedEvent | undefined {
  const message = messageOf(context);
  return message?.sender.isBatch ? undefined : message?.event;
}

export function hasOtherInterceptors(target: object): boolean {
  return interceptorsOf(target).some((interceptor) => !(interceptor instanceof InboxInterceptor));
}

function interceptorsOf(method: object): readonly unknown[] {
  return (Reflect.getMetadata(INTERCEPTORS_METADATA, method) as readonly unknown[] | undefined) ?? [];
}

/**
 * Catches what the application's guards and interceptors throw around the handler of a broker event, so that the message is
 * retried or parked with that cause. Errors of the handler itself do not get here.
 */
class BrokerErrorFilter implements ExceptionFilter {
  constructor(
    private readonly method: object,
    private readonly where: string,
  ) {}

  catch(error: unknown, host: ArgumentsHost): unknown {
    const messages = messagesOf(host.getArgByIndex(1)).filter(({ handler }) => handler.method === this.method);
    noteOutsideError(messages, this.where, error);
    // Nest's servers expect an Observable, and golevelup a promise. The error of an unguarded subclass stays an error.
    if (host.getType() === 'rpc') return messages.length > 0 ? of(undefined) : throwError(() => error);
    return messages.length > 0 ? Promise.resolve() : Promise.reject(error);
  }
}

/** Makes the error the cause of the messages that it has kept from the inbox, or logs it if there are none. */
export function noteOutsideError(messages: readonly InboundMessage[], where: string, error: unknown): void {
  const stopped = messages.filter(({ hasReachedInbox }) => !hasReachedInbox);
  for (const message of stopped) message.stoppedBy = error;
  if (stopped.length > 0) return;
  new Logger('Inbox').error(logLine('error outside the handler', { handler: where, error: describeError(error) }));
}

/** Appends the filter. Nest tries a method's last filter first, so no application filter can discard the error. */
export function addBrokerErrorFilter(method: object, where: string): void {
  const filters: readonly unknown[] = Reflect.getMetadata(EXCEPTION_FILTERS_METADATA, method) ?? [];
  if (filters.some((filter) => filter instanceof BrokerErrorFilter)) return;
  Reflect.defineMetadata(EXCEPTION_FILTERS_METADATA, [...filters, new BrokerErrorFilter(method, where)], method);
}
