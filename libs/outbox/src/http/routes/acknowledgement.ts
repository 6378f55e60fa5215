import { Logger } from '@nestjs/common';
import { type PlatformResponse, rewriteStatus } from '../../core/support/runtime/rewrite-status.js';

/** The status that replaces a 2xx status, or `allowed` when the response may report success. */
const VERDICTS = new WeakMap<PlatformResponse, number | 'allowed'>();

/** A sender treats any 2xx status as delivered, so a filter or interceptor must not choose one for an unprocessed event. */
export function withholdAcknowledgement(response: PlatformResponse): void {
  if (VERDICTS.has(response)) return;
  VERDICTS.set(response, 500);
  rewriteStatus(response, (status) => {
    const verdict = VERDICTS.get(response);
    if (status >= 300 || typeof verdict !== 'number') return status;
    new Logger('Inbox').error(
      `An exception filter, interceptor or middleware responded ${status} to an event that was not processed. The status was changed to ${verdict} so that the sender keeps the event.`,
    );
    return verdict;
  });
}

export function allowAcknowledgement(response: PlatformResponse): void {
  VERDICTS.set(response, 'allowed');
}

export function noteFailureStatus(response: PlatformResponse, status: number): void {
  if (status >= 400 && VERDICTS.get(response) !== 'allowed') VERDICTS.set(response, status);
}
