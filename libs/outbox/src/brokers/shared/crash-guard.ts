import { SharedLock } from './shared-lock.js';

/** The messages that a crash took with it return within this time. */
const REMEMBER_CRASH_MS = 60_000;

/** What the CrashWatches of an application share, across its inboxes. */
export class CrashGuard {
  readonly lock = new SharedLock();
  /** For each message that is marked or about to be, the function that removes its mark. */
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
