import 'reflect-metadata';
import { type ArgumentsHost, type ExceptionFilter, Logger } from '@nestjs/common';
import { EXCEPTION_FILTERS_METADATA } from '@nestjs/common/constants.js';
import { of, throwError } from 'rxjs';
import { describeError } from '../../support/errors/describe-error.js';
import { logLine } from '../../support/runtime/log-line.js';
import { messagesOf } from './attached-messages.js';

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
    const stopped = messages.filter(({ hasReachedInbox }) => !hasReachedInbox);
    for (const message of stopped) message.stoppedBy = error;
    if (stopped.length === 0) {
      const fields = { handler: this.where, error: describeError(error) };
      new Logger('Inbox').error(logLine('error outside the handler', fields));
    }
    // Nest's servers expect an Observable, and golevelup a promise. The error of an unguarded subclass stays an error.
    if (host.getType() === 'rpc') return messages.length > 0 ? of(undefined) : throwError(() => error);
    return messages.length > 0 ? Promise.resolve() : Promise.reject(error);
  }
}

/** Nest tries the last filter of a method first, so no filter of the application can discard the error. */
export function addBrokerErrorFilter(method: object, where: string): void {
  const filters: readonly unknown[] = Reflect.getMetadata(EXCEPTION_FILTERS_METADATA, method) ?? [];
  if (filters.some((filter) => filter instanceof BrokerErrorFilter)) return;
  Reflect.defineMetadata(EXCEPTION_FILTERS_METADATA, [...filters, new BrokerErrorFilter(method, where)], method);
}
