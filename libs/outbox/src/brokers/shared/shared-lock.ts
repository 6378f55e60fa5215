type Mode = 'shared' | 'exclusive';

/** A holder that is stuck must not stop every other message. */
const LONGEST_WAIT_MS = 30_000;

/**
 * A lock that many can share or one can hold alone. It is granted in the order of the requests. When the first request has
 * waited for 30 seconds, the holders lose the lock.
 */
export class SharedLock {
  private readonly waiting: { readonly mode: Mode; readonly grant: (release: () => void) => void }[] = [];
  private readonly holders = new Set<object>();
  private mode: Mode = 'shared';
  private expiry: NodeJS.Timeout | undefined;

  /** Resolves with the function that releases the lock. */
  acquire(mode: Mode): Promise<() => void> {
    return new Promise((grant) => {
      this.waiting.push({ mode, grant });
      this.grantNext();
    });
  }

  private grantNext(): void {
    for (let next = this.waiting[0]; next !== undefined && this.isFreeFor(next.mode); next = this.waiting[0]) {
      const holder = next;
      this.waiting.shift();
      this.holders.add(holder);
      this.mode = holder.mode;
      clearTimeout(this.expiry);
      this.expiry = undefined;
      holder.grant(() => this.release(holder));
    }
    if (this.waiting.length > 0) this.expiry ??= setTimeout(() => this.expire(), LONGEST_WAIT_MS).unref();
  }

  private release(holder: object): void {
    this.holders.delete(holder);
    this.grantNext();
  }

  private expire(): void {
    this.holders.clear();
    this.grantNext();
  }

  private isFreeFor(mode: Mode): boolean {
    return this.holders.size === 0 || (mode === 'shared' && this.mode === 'shared');
  }
}
