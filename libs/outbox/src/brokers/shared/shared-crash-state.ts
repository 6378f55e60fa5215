import { Module } from '@nestjs/common';
import { SHUTDOWN_MODULES, ShutdownOrder } from '../../core/support/shutdown.js';

/** Brokers redeliver the messages that were in progress during a crash within this time. */
const REMEMBER_CRASH_MS = 60_000;

/** What the PoisonMessageDetectors of an application share, across its inboxes. */
export class SharedCrashState {
  readonly lock = new SharedLock();
  /** For each message that has or is about to get a crash mark, the function that removes it. */
  readonly marked = new Map<string, () => Promise<void>>();
  isStopping = false;
  private crashTimer: NodeJS.Timeout | undefined;
  private lastStep: Promise<unknown> = Promise.resolve();

  get hasSeenCrash(): boolean {
    return this.crashTimer !== undefined;
  }

  noteCrash(): void {
    clearTimeout(this.crashTimer);
    this.crashTimer = setTimeout(() => {
      this.crashTimer = undefined;
    }, REMEMBER_CRASH_MS).unref();
  }

  /**
   * Resolves in the order of the calls, so that no message overtakes another while that one waits for a query.
   *
   * @param step must not reject.
   */
  inOrder<T>(step: Promise<T> | T): Promise<T> {
    const result = this.lastStep.then(() => step);
    this.lastStep = result;
    return result;
  }

  /** Removes all marks, because a shutdown that cuts a handler short is not a crash. */
  async stop(): Promise<void> {
    this.isStopping = true;
    await Promise.all([...this.marked.values()].map((unmark) => unmark()));
  }
}

type Mode = 'shared' | 'exclusive';

/** Limits the wait for the lock, so that a stuck handler does not block every other message. */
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

function createCrashState(order: ShutdownOrder): SharedCrashState {
  const state = new SharedCrashState();
  order.stopFirst(() => state.stop());
  return state;
}

/**
 * Gives all inboxes of an application one SharedCrashState, because a crash ends them all. Nest logs the module's name at
 * startup.
 */
@Module({
  imports: [...SHUTDOWN_MODULES],
  providers: [{ provide: SharedCrashState, useFactory: createCrashState, inject: [ShutdownOrder] }],
  exports: [SharedCrashState],
})
export class InboxSharedModule {}
