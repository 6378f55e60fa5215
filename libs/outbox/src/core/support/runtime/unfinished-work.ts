import { describeError } from '../errors/describe-error.js';
import { monotonicMs } from './clock.js';
import { runDetached } from './detached.js';
import { logLine } from './log-line.js';
import { waitFor } from './wait.js';

/** Work that no caller awaits, kept so that shutdown can wait for it. */
export class UnfinishedWork {
  private readonly running = new Set<() => void>();
  private readonly waiting = new Set<AbortController>();

  /** Returns the function that marks the work as finished. It creates no promise, because hooks call it for every event. */
  begin(): () => void {
    const end = (): void => {
      this.running.delete(end);
      if (this.running.size > 0) return;
      for (const finished of this.waiting) finished.abort();
    };
    this.running.add(end);
    return end;
  }

  /** Ignores the result, including a rejection. */
  add(work: Promise<unknown>): void {
    const end = this.begin();
    work.then(end, end);
  }

  /**
   * Waits for all work, including what begins meanwhile. Work that outlasts the timeout is not waited for again.
   *
   * @returns how many pieces of work outlasted it.
   */
  async finish(timeoutMs: number): Promise<number> {
    if (this.running.size === 0) return 0;
    const finished = new AbortController();
    this.waiting.add(finished);
    await waitFor(timeoutMs, finished.signal);
    this.waiting.delete(finished);
    if (finished.signal.aborted) return 0;
    const abandoned = this.running.size;
    this.running.clear();
    return abandoned;
  }
}

/** Calls of a hook are dropped while this many of them are unfinished, which bounds the memory that a hung hook holds. */
const MAX_UNFINISHED = 10_000;
const WARN_EVERY_MS = 60_000;

/** Wraps each hook so that it runs later and in an empty async context, is not awaited and cannot throw. */
export function detachHooks<Hooks extends object>(
  hooks: Hooks,
  calls: UnfinishedWork,
  warn: (line: string) => void,
): Hooks {
  const entries = Object.entries(hooks).map(([name, hook]) => [name, detach(name, hook, calls, warn)]);
  return Object.fromEntries(entries);
}

function detach(
  name: string,
  hook: (info: unknown) => unknown,
  calls: UnfinishedWork,
  warn: (line: string) => void,
): (info: unknown) => void {
  let unfinished = 0;
  let warnedAt = Number.NEGATIVE_INFINITY;
  const warnThrottled = (error: string): void => {
    if (monotonicMs() - warnedAt < WARN_EVERY_MS) return;
    warnedAt = monotonicMs();
    warn(logLine('hook failed', { hook: name, error }));
  };
  return (info) => {
    if (unfinished >= MAX_UNFINISHED)
      return warnThrottled(`${unfinished} calls are unfinished, so further calls are dropped`);
    unfinished += 1;
    const end = calls.begin();
    setImmediate(async () => {
      try {
        await runDetached(() => hook(info));
      } catch (error) {
        warnThrottled(describeError(error));
      }
      unfinished -= 1;
      end();
    });
  };
}
