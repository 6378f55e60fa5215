import { Logger } from '@nestjs/common';
import type { DestinationSettings } from '../index.js';

export const REQUEST_TIMEOUT_MS = 15_000;
/** What an attempt may take beyond its request, and a lease beyond an attempt. */
const MARGIN_MS = 5000;
const PUBLISH_TIMEOUT_MS = REQUEST_TIMEOUT_MS + MARGIN_MS;
/** The default of any other destination. */
const SHORT_PUBLISH_TIMEOUT_MS = 10_000;
const LEASE_MS = 30_000;
const LONGEST_LEASE_MS = 86_400_000;

type Limits = Required<Pick<DestinationSettings, 'publishTimeoutMs' | 'leaseMs'>>;

/**
 * The limits of the destination. Those that the application has not set grow, so that they do not end a request early.
 *
 * @param requestMs the option `http.timeoutMs`.
 */
export function limitsFor({ publishTimeoutMs, leaseMs }: DestinationSettings = {}, requestMs?: number): Limits {
  const wantedMs = Math.min((requestMs ?? 0) + MARGIN_MS, (leaseMs ?? LONGEST_LEASE_MS) - MARGIN_MS);
  const isShortLease = leaseMs !== undefined && leaseMs <= PUBLISH_TIMEOUT_MS;
  const publishMs =
    publishTimeoutMs ?? (isShortLease ? SHORT_PUBLISH_TIMEOUT_MS : Math.max(PUBLISH_TIMEOUT_MS, wantedMs));
  if (requestMs !== undefined && publishMs < requestMs) {
    const limit = publishTimeoutMs === undefined ? 'leaseMs' : 'publishTimeoutMs';
    new Logger('Webhooks').warn(
      `"http.timeoutMs" is ${requestMs}, but "destination.${limit}" ends a request after ${publishMs} ms. Remove that limit, or raise it.`,
    );
  }
  const fittingMs = publishMs < LEASE_MS ? LEASE_MS : Math.min(publishMs + MARGIN_MS, LONGEST_LEASE_MS);
  return { publishTimeoutMs: publishMs, leaseMs: leaseMs ?? fittingMs };
}
