/** Short leases and delays, so that a destination recovers from a fault within seconds, and no event runs out of attempts. */
export const QUICK_RECOVERY = {
  leaseMs: 2000,
  publishTimeoutMs: 1500,
  maxAttempts: 1000,
  retryBaseMs: 100,
  retryCapMs: 500,
  pauseBaseMs: 100,
  pauseCapMs: 500,
};

/** For calls that wait for a handler. On a busy machine they exceed the limits above, and the repeats add to the load. */
export const QUICK_HANDLER_RECOVERY = { ...QUICK_RECOVERY, leaseMs: 5000, publishTimeoutMs: 4000 };
