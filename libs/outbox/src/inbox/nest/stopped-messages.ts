import { type ArgumentsHost, type ExceptionFilter, type ExecutionContext, Logger } from '@nestjs/common';
import { EXCEPTION_FILTERS_METADATA } from '@nestjs/common/constants.js';
import { from, throwError } from 'rxjs';
import { describeError } from '../../errors/index.js';
import { logLine } from '../../runtime/index.js';
import { methodOf } from './discovery/handler-identity.js';

/** Settles a broker message that did not reach the inbox's interceptor. */
type Fallback = (cause: unknown) => Promise<unknown>;

/** By message, then by method. */
const FALLBACKS = new WeakMap<object, Map<unknown, Fallback>>();

export function expectArrival(context: ExecutionContext, fallback: Fallback): void {
  const message = context.getArgByIndex<object>(1);
  const known = FALLBACKS.get(message) ?? new Map<unknown, Fallback>();
  FALLBACKS.set(message, known.set(methodOf(context.getHandler()), fallback));
}

/**
 * The inbox settles the message from here on. If an outer interceptor ends the call early, as a timeout does, the server
 * must wait for that decision instead of acknowledging or redelivering the message itself.
 */
export function noteArrival(context: ExecutionContext, decision: Promise<unknown>): void {
  if (takeFallback(context, context.getHandler()) === undefined) return;
  expectArrival(context, async (cause) => {
    const answer = await decision;
    if (typeof cause !== 'string') logOuterError(context.getHandler().name, cause);
    return answer;
  });
}

function logOuterError(handler: string, error: unknown): void {
  new Logger('Inbox').error(logLine('error outside the handler', { handler, error: describeError(error) }));
}

/** Only the first caller receives the fallback, and becomes responsible for settling the message. */
export function takeFallback(host: ArgumentsHost, handler: object): Fallback | undefined {
  const known = FALLBACKS.get(host.getArgByIndex<object>(1));
  const fallback = known?.get(methodOf(handler));
  known?.delete(methodOf(handler));
  return fallback;
}

/** Nest tries the last filter of a method first, so no filter of the application can discard the error. */
export function putStoppedMessageFilter(method: object, where: string): void {
  const filters: readonly unknown[] = Reflect.getMetadata(EXCEPTION_FILTERS_METADATA, method) ?? [];
  if (filters.some((filter) => filter instanceof StoppedMessageFilter)) return;
  Reflect.defineMetadata(EXCEPTION_FILTERS_METADATA, [...filters, new StoppedMessageFilter(method, where)], method);
}

class StoppedMessageFilter implements ExceptionFilter {
  constructor(
    private readonly method: object,
    private readonly where: string,
  ) {}

  catch(error: unknown, host: ArgumentsHost): unknown {
    const settled = takeFallback(host, this.method)?.(error);
    // golevelup expects a promise, and requeues the message when it rejects.
    if (host.getType() !== 'rpc') return settled ?? Promise.reject(error);
    if (settled !== undefined) return from(settled);
    logOuterError(this.where, error);
    return throwError(() => error);
  }
}
