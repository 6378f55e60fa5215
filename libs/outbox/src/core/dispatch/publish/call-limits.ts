import type { ResolvedDestination } from '../../config/resolve-destination.js';
import { type ClaimedDelivery, TIMEOUT_PHRASE } from '../queue/delivery-store.js';

const HARD_LIMIT_FACTOR = 6;
const EXTENDED_LIMIT_MINUTES = 15;

interface TimeLimit {
  /** Counted from the start of the call. */
  readonly ms: number;
  /** Says what the limit was, and which option changes it. */
  readonly error: string;
}

export interface CallLimits {
  /** The call's signal aborts. */
  readonly timeout: TimeLimit;
  /** The call counts as failed, and a listener's transaction is rolled back. */
  readonly hardLimit: TimeLimit;
}

/**
 * A listener that is slow cannot be told from one that hangs. Unless the application has chosen a timeout, the first call
 * gets the short hard limit, which frees the locks of one that hangs. After a timeout, the event gets a long one.
 */
export function callLimits(destination: ResolvedDestination, { hasTimedOut }: ClaimedDelivery): CallLimits {
  const { publishTimeoutMs, isChosen, transport } = destination;
  const isListener = transport.attach !== undefined;
  const timeout = limitOf(publishTimeoutMs, isListener ? ', which is publishTimeoutMs' : '');
  const isExtendable = isListener && !isChosen.publishTimeoutMs;
  if (isExtendable && hasTimedOut) {
    const origin = ', the default limit after a timeout. Set publishTimeoutMs to a sixth of the time to allow';
    return { timeout, hardLimit: limitOf(EXTENDED_LIMIT_MINUTES * 60_000, origin) };
  }
  const outlook = isExtendable ? `. Further attempts get ${EXTENDED_LIMIT_MINUTES} minutes` : '';
  const origin = `, which is ${HARD_LIMIT_FACTOR} times publishTimeoutMs${outlook}`;
  return { timeout, hardLimit: limitOf(HARD_LIMIT_FACTOR * publishTimeoutMs, origin) };
}

function limitOf(ms: number, origin: string): TimeLimit {
  return { ms, error: `${TIMEOUT_PHRASE} ${ms} ms${origin}` };
}
