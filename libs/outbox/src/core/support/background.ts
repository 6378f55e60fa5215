import { AsyncResource } from 'node:async_hooks';
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { describeError, logLine } from './log-text.js';
import { LogThrottle } from './log-throttle.js';
import { type Random, waitFor } from './timing.js';

const RESOURCE_TYPE = 'OutboxBackgroundWork';
/** The symbols under which an AsyncResource keeps its AsyncLocalStorage values: until Node 22, and from Node 24. */
const CONTEXT_SYMBOLS: readonly unknown[] = ['kResourceStore', 'context_frame'];

const EMPTY_CONTEXT: AsyncResource = createEmptyContext();

/**
 * Runs `work` without the value of any AsyncLocalStorage. Background work starts here: it would otherwise keep the tenant,
 * user and transaction of whichever request started or woke it.
 */
export function runDetached<T>(work: () => T): T {
  return EMPTY_CONTEXT.runInAsyncScope(() => withoutClsHooked(() => runIsolated(work)));
}

/**
 * Runs `work` in a copy of the current context, so that `enterWith()` inside it does not affect the caller. Background work
 * calls the application's code through this, because the caller goes on to other events.
 */
export function runIsolated<T>(work: () => T): T {
  return new AsyncResource(RESOURCE_TYPE).runInAsyncScope(work);
}

export function isolated<Args extends unknown[], Result>(
  callback: (...args: Args) => Result,
): (...args: Args) => Result {
  return (...args) => runIsolated(() => callback(...args));
}

/** cls-hooked, the default storage of typeorm-transactional, keeps its context in a field of each of its namespaces. */
function withoutClsHooked<T>(work: () => T): T {
  const registered: Record<string, { active: unknown } | null> | undefined = Reflect.get(process, 'namespaces');
  const namespaces = Object.values(registered ?? {}).filter((namespace) => namespace !== null);
  const contexts = namespaces.map(({ active }) => active);
  for (const namespace of namespaces) namespace.active = null;
  try {
    return work();
  } finally {
    for (const [index, namespace] of namespaces.entries()) namespace.active = contexts[index];
  }
}

/**
 * Node has no API for an empty async context. This captures the context in which the module is imported, and clears it
 * in case the import happens inside a request. If Node renames the symbols, only that case is affected.
 */
function createEmptyContext(): AsyncResource {
  const resource = new AsyncResource(RESOURCE_TYPE);
  for (const symbol of Object.getOwnPropertySymbols(resource)) {
    if (CONTEXT_SYMBOLS.includes(symbol.description)) Reflect.set(resource, symbol, undefined);
  }
  return resource;
}

/**
 * Tells listeners in this process that something happened. A hint only: nothing may depend on its arrival. Listeners do not
 * see the async context of the caller.
 */
export class LocalNotifier<T> {
  private readonly listeners = new Set<(value: T) => void>();

  /** @param onFault receives a listener's error, which must affect neither the caller nor other listeners. */
  constructor(private readonly onFault: (error: unknown) => void) {}

  subscribe(listener: (value: T) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Never throws. */
  announce(value: T): void {
    for (const listener of this.listeners) {
      try {
        runDetached(() => listener(value));
      } catch (error) {
        this.onFault(error);
      }
    }
  }
}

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
  const throttle = new LogThrottle();
  const warnThrottled = (error: string): void => {
    if (throttle.admit(name)) warn(logLine('hook failed', { hook: name, error }));
  };
  return (info) => {
    if (unfinished >= MAX_UNFINISHED)
      return warnThrottled(`${unfinished} calls are unfinished, so further calls are dropped`);
    unfinished += 1;
    const end = calls.begin();
    // The shutdown waits for this call, and fake timers would stop the global function.
    void yieldToEventLoop().then(async () => {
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

const LONGEST_FIRST_WAIT_MS = 60_000;
/** Jitter shortens the interval between runs to no less than this fraction. */
const SHORTEST_SHARE = 0.75;

interface RecurrenceEvents {
  /** Called for the first of consecutive failures. */
  readonly onFailed: (error: unknown) => void;
  readonly onRecovered: () => void;
}

/**
 * Runs a function periodically until it is stopped, with jitter, so that processes which started together do not work
 * together. A failure does not end it.
 */
export class Recurrence {
  private readonly stopping = new AbortController();
  private running: Promise<void> | undefined;
  private isFailing = false;

  constructor(
    private readonly everyMs: number,
    private readonly work: (signal: AbortSignal) => Promise<void>,
    private readonly events: RecurrenceEvents,
    private readonly random: Random,
  ) {}

  start(): void {
    this.running ??= runDetached(() => this.repeat());
  }

  /** Resolves when the work that is being done has ended. Never rejects. */
  async stop(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  private async repeat(): Promise<void> {
    const { signal } = this.stopping;
    await waitFor(this.random() * Math.min(this.everyMs, LONGEST_FIRST_WAIT_MS), signal);
    while (!signal.aborted) {
      await this.once(signal);
      await waitFor(this.everyMs * (SHORTEST_SHARE + this.random() * (1 - SHORTEST_SHARE)), signal);
    }
  }

  private async once(signal: AbortSignal): Promise<void> {
    try {
      await this.work(signal);
      if (this.isFailing) this.events.onRecovered();
      this.isFailing = false;
    } catch (error) {
      if (!this.isFailing) this.events.onFailed(error);
      this.isFailing = true;
    }
  }
}
