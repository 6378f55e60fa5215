import { Logger } from '@nestjs/common';
import { type PlatformResponse, rewriteStatus } from '../../core/support/rewrite-status.js';

/** The status that replaces a 2xx status, or `allowed` when the response may report success. */
const REPLACEMENT_STATUS = new WeakMap<PlatformResponse, number | 'allowed'>();

/** For a request whose route is not certain yet: whether it would reach an inbox route now. */
const IS_EVENT = new WeakMap<PlatformResponse, () => boolean>();

/** Each response whose `writeHead` is wrapped, and the function that observes it. */
const OBSERVERS = new WeakMap<PlatformResponse, ((status: number) => void) | undefined>();

/**
 * Keeps filters and interceptors from responding 2xx to an unprocessed event, which senders treat as delivered.
 *
 * @param isEvent is asked when the status is written. A later call without it settles the question.
 */
export function withholdAcknowledgement(response: PlatformResponse, isEvent?: () => boolean): void {
  if (isEvent === undefined) IS_EVENT.delete(response);
  if (REPLACEMENT_STATUS.has(response)) return;
  if (isEvent !== undefined) IS_EVENT.set(response, isEvent);
  REPLACEMENT_STATUS.set(response, 500);
  interceptStatus(response);
}

/** Calls `observer` just before the headers are written, with the status that the application has chosen. */
export function observeStatus(response: PlatformResponse, observer: (status: number) => void): void {
  interceptStatus(response);
  OBSERVERS.set(response, observer);
}

function interceptStatus(response: PlatformResponse): void {
  if (OBSERVERS.has(response)) return;
  OBSERVERS.set(response, undefined);
  rewriteStatus(response, (status) => {
    OBSERVERS.get(response)?.(status);
    const replacement = REPLACEMENT_STATUS.get(response);
    if (status >= 300 || typeof replacement !== 'number' || IS_EVENT.get(response)?.() === false) return status;
    new Logger('Inbox').error(
      `An exception filter, interceptor, middleware or earlier route responded ${status} to an event that was not processed. The status was changed to ${replacement} so that the sender keeps the event.`,
    );
    return replacement;
  });
}

/**
 * An ordinary route may respond with any status, unless it hides the inbox route whose path the request has. If it calls
 * `next()` instead, the request can still reach an inbox route.
 */
export function noteOrdinaryRoute(response: PlatformResponse, { hidesInboxRoute }: { hidesInboxRoute: boolean }): void {
  IS_EVENT.set(response, () => hidesInboxRoute);
}

export function allowAcknowledgement(response: PlatformResponse): void {
  REPLACEMENT_STATUS.set(response, 'allowed');
}

export function noteFailureStatus(response: PlatformResponse, status: number): void {
  if (status >= 400 && REPLACEMENT_STATUS.get(response) !== 'allowed') REPLACEMENT_STATUS.set(response, status);
}

/** The handler was rolled back, so no later code may respond with a success. */
export function insistOnStatus(response: PlatformResponse, status: number): void {
  REPLACEMENT_STATUS.set(response, status);
}
