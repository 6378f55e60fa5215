import { Logger } from '@nestjs/common';
import { type PlatformResponse, rewriteStatus } from '../../core/support/rewrite-status.js';

/** The status that replaces a 2xx status, or `allowed` when the response may report success. */
const REPLACEMENT_STATUS = new WeakMap<PlatformResponse, number | 'allowed'>();

/** Keeps filters and interceptors from responding 2xx to an unprocessed event, which senders treat as delivered. */
export function withholdAcknowledgement(response: PlatformResponse): void {
  if (REPLACEMENT_STATUS.has(response)) return;
  REPLACEMENT_STATUS.set(response, 500);
  rewriteStatus(response, (status) => {
    const replacement = REPLACEMENT_STATUS.get(response);
    if (status >= 300 || typeof replacement !== 'number') return status;
    new Logger('Inbox').error(
      `An exception filter, interceptor or middleware responded ${status} to an event that was not processed. The status was changed to ${replacement} so that the sender keeps the event.`,
    );
    return replacement;
  });
}

export function allowAcknowledgement(response: PlatformResponse): void {
  REPLACEMENT_STATUS.set(response, 'allowed');
}

export function noteFailureStatus(response: PlatformResponse, status: number): void {
  if (status >= 400 && REPLACEMENT_STATUS.get(response) !== 'allowed') REPLACEMENT_STATUS.set(response, status);
}
