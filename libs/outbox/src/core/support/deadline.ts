import { AsyncResource } from 'node:async_hooks';
import { performance } from 'node:perf_hooks';
import { runDetached } from './background.js';
import { ConnectionError } from './errors.js';
import { onAbort } from './timing.js';

/** Deadlines that start within this time form a group. */
const GROUP_OPEN_MS = 100;
/** The duration of a group's timer. A shorter deadline has its own timer from the start. */
const SHARED_MS = 500;

/** Only real timers are shared, because a test can count or clear fake ones. Those of Jest and Vitest have a `clock`. */
const realSetTimeout = 'clock' in setTimeout ? undefined : setTimeout;

interface Group {
  readonly pending: Set<Deadline>;
  readonly openUntilMs: number;
  readonly timer: NodeJS.Timeout;
  /** How many of the pending deadlines keep the process alive. */
  references: number;
}

let newestGroup: Group | undefined;

/**
 * A timeout that is nearly always canceled within moments. It gets a timer of its own only if it is still pending when the
 * shared timer of its group fires. Like a timer, it calls back in the async context that created it.
 */
export class Deadline {
  private readonly context = new AsyncResource('OutboxDeadline');
  private readonly dueAtMs: number;
  private readonly group: Group | undefined;
  private timer: NodeJS.Timeout | undefined;

  /** @param ref whether it keeps the process alive. */
  constructor(
    ms: number,
    private readonly onReached: () => void,
    private readonly ref = false,
  ) {
    const nowMs = performance.now();
    this.dueAtMs = nowMs + ms;
    if (ms <= SHARED_MS || setTimeout !== realSetTimeout) {
      this.startTimer(setTimeout, ms);
      return;
    }
    if (newestGroup === undefined || nowMs > newestGroup.openUntilMs) newestGroup = Deadline.createGroup(nowMs);
    this.group = newestGroup;
    this.group.pending.add(this);
    if (ref && this.group.references++ === 0) this.group.timer.ref();
  }

  cancel(): void {
    if (this.timer !== undefined) clearTimeout(this.timer);
    else if (this.group?.pending.delete(this) && this.ref && --this.group.references === 0) this.group.timer.unref();
  }

  private startTimer(create: typeof setTimeout, ms: number): void {
    this.timer = create(() => this.context.runInAsyncScope(this.onReached), ms);
    if (!this.ref) this.timer.unref();
  }

  private static createGroup(nowMs: number): Group {
    const pending = new Set<Deadline>();
    const create = setTimeout;
    const close = (): void => {
      if (newestGroup?.pending === pending) newestGroup = undefined;
      for (const deadline of pending)
        deadline.startTimer(create, Math.max(0, Math.ceil(deadline.dueAtMs - performance.now())));
      pending.clear();
    };
    const timer = runDetached(() => create(close, SHARED_MS).unref());
    return { pending, openUntilMs: nowMs + GROUP_OPEN_MS, timer, references: 0 };
  }
}

/**
 * Settles as `work` does, or rejects with a ConnectionError after `ms` or when `signal` aborts. It does not cancel
 * `work`, and ignores a late result.
 */
export function within<T>(ms: number, message: string, work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => {
      forget();
      reject(error);
    };
    const giveUp = (): void => fail(new ConnectionError(message));
    const deadline = new Deadline(ms, giveUp, true);
    const stopListening = onAbort(signal, giveUp);
    const forget = (): void => {
      deadline.cancel();
      stopListening();
    };
    if (signal.aborted) giveUp();
    work.then((value) => {
      forget();
      resolve(value);
    }, fail);
  });
}

/** Waits at most `ms` for `work`, which continues regardless. Returns whether it resolved in time. */
export function resolvesWithin(
  ms: number,
  work: Promise<unknown>,
  options?: { readonly ref?: boolean },
): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const deadline = new Deadline(ms, () => resolve(false), options?.ref !== false);
    work.then(
      () => {
        deadline.cancel();
        resolve(true);
      },
      (error: unknown) => {
        deadline.cancel();
        reject(error);
      },
    );
  });
}

/** Settles as `work` does, or rejects after `timeoutMs` or when `signal` aborts. The caller cancels the work. */
export function withDeadline<T>(
  peer: string,
  timeoutMs: number,
  work: Promise<T>,
  signal: AbortSignal = new AbortController().signal,
): Promise<T> {
  return within(timeoutMs, `${peer} did not respond within ${timeoutMs} ms.`, work, signal);
}
