import { AsyncResource } from 'node:async_hooks';

/** @param isOnItsOwn false if all waiting requests are sent at once. */
type Ask = (isOnItsOwn: boolean) => void;

/**
 * Limits the requests that borrowers have in the queue of the application's pool. The pool cannot cancel a request that the
 * reserve has served, and each one costs a login if the application prepares its connections. A request is:
 *
 *   deferred  The limit is reached. It is sent when an earlier one has been answered, or by `sendAll()`.
 *   sent      It counts until the pool has answered it.
 */
export class PoolRequests {
  private sent = 0;
  /** Oldest first. */
  private readonly deferred = new Map<object, Ask>();

  constructor(private readonly limit: number) {}

  /** How often each of the pool's connections must be checked out to answer the requests that have been sent. */
  get rounds(): number {
    return Math.max(1, Math.ceil(this.sent / this.limit));
  }

  /** Calls `ask` now or later, in the caller's async context, where a pool class looks for its tenant. */
  add(key: object, ask: Ask): void {
    if (this.sent >= this.limit) this.deferred.set(key, AsyncResource.bind(ask));
    else ask(false);
  }

  /** @returns true if the request was deferred. */
  withdraw(key: object): boolean {
    return this.deferred.delete(key);
  }

  /** Counts a request until `answered` resolves. */
  async count(answered: Promise<void>): Promise<void> {
    this.sent += 1;
    await answered;
    this.sent -= 1;
    this.sendUpTo(this.limit);
  }

  sendAll(): void {
    this.sendUpTo(Number.POSITIVE_INFINITY);
  }

  private sendUpTo(limit: number): void {
    for (const [key, ask] of this.deferred) {
      if (this.sent >= limit) return;
      this.deferred.delete(key);
      ask(limit === this.limit);
    }
  }
}
