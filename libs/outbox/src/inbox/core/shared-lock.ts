type Mode = 'shared' | 'exclusive';

/** A lock that many can share or one can hold alone. It is granted in the order of the requests. */
export class SharedLock {
  private readonly waiting: { readonly mode: Mode; readonly grant: () => void }[] = [];
  private holders = 0;
  private mode: Mode = 'shared';

  /** Resolves with the function that releases the lock. Call that once. */
  acquire(mode: Mode): Promise<() => void> {
    return new Promise((resolve) => {
      this.waiting.push({ mode, grant: () => resolve(() => this.release()) });
      this.grantNext();
    });
  }

  private release(): void {
    this.holders -= 1;
    this.grantNext();
  }

  private grantNext(): void {
    for (let next = this.waiting[0]; next !== undefined && this.isFreeFor(next.mode); next = this.waiting[0]) {
      this.waiting.shift();
      this.holders += 1;
      this.mode = next.mode;
      next.grant();
    }
  }

  private isFreeFor(mode: Mode): boolean {
    return this.holders === 0 || (mode === 'shared' && this.mode === 'shared');
  }
}
