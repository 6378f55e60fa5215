import { promises as dns, type LookupOptions } from 'node:dns';
import { readFile } from 'node:fs/promises';
import type { LookupFunction } from 'node:net';
import { ConnectionError } from '../../core/support/errors.js';
import { monotonicMs, untilAborted, waitFor } from '../../core/support/timing.js';

/** Most lookups end sooner, so those that wait behind them cause no additional query. */
const PROBE_AFTER_MS = 50;
/** A name server that takes longer to fail counts as unresponsive. */
const SLOW_MS = 1000;
const DISTRUST_PROBE_MS = 300_000;
/** The errors that are answers: the name, or an address of that family, does not exist. */
const ANSWERS: readonly string[] = ['ENOTFOUND', 'ENODATA'];
const MOST_REMEMBERED = 10_000;

type LookupResult = Parameters<Parameters<LookupFunction>[2]>;

interface Waiter {
  readonly hostname: string;
  readonly start: (admission: 'turn' | 'probe') => void;
}

/**
 * Keeps unresponsive name servers from occupying more than one thread. `dns.lookup` cannot be canceled, and by default
 * libuv runs only two at once. `dns.Resolver` needs no thread, but knows no hosts file, search domain or address order.
 * So every result comes from the system's resolver, and `dns.Resolver` only decides when that is called:
 *
 * Turn:    one lookup at a time runs without any check.
 * Waiting: the others wait for the turn, those that have stalled before last. Meanwhile each probes its name servers.
 * Probed:  they have answered or failed promptly, or the hosts file has the name, so the lookup runs at once. If it
 *          stalls nevertheless, that name has to wait for its turn for the next five minutes.
 */
class LookupQueue {
  private isTurnTaken = false;
  private readonly waiting = new Set<Waiter>();
  /** The names whose last lookup failed slowly, each with the time from which a probe may admit it. */
  private readonly stalled = new Map<string, number>();

  /** Never settles if `signal` aborts before the lookup starts. `lookUp` must not reject. */
  async run(hostname: string, lookUp: () => Promise<LookupResult>, signal: AbortSignal): Promise<LookupResult> {
    const admission = this.isTurnTaken ? await this.wait(hostname, signal) : 'turn';
    if (admission === 'turn') this.isTurnTaken = true;
    const startedMs = monotonicMs();
    const result = await lookUp();
    const [error] = result;
    if (this.stalled.size >= MOST_REMEMBERED) this.stalled.clear();
    if (!error || monotonicMs() - startedMs < SLOW_MS) this.stalled.delete(hostname);
    else if (admission === 'probe') this.stalled.set(hostname, monotonicMs() + DISTRUST_PROBE_MS);
    else if (!this.stalled.has(hostname)) this.stalled.set(hostname, 0);
    if (admission === 'turn') this.passTurn();
    return result;
  }

  private wait(hostname: string, signal: AbortSignal): Promise<'turn' | 'probe'> {
    return new Promise((start) => {
      const waiter = { hostname, start };
      this.waiting.add(waiter);
      signal.addEventListener('abort', () => this.waiting.delete(waiter));
      void this.probeWhileWaiting(waiter, signal);
    });
  }

  /** Probes repeatedly, because a packet can be lost. */
  private async probeWhileWaiting(waiter: Waiter, signal: AbortSignal): Promise<void> {
    if (monotonicMs() < (this.stalled.get(waiter.hostname) ?? 0)) return;
    await waitFor(PROBE_AFTER_MS, signal);
    while (this.waiting.has(waiter)) {
      // Where `dns.Resolver` is unusable, nothing is known against the name.
      const mayStart = await willNotStall(waiter.hostname, signal).catch(() => true);
      if (mayStart && this.waiting.delete(waiter)) waiter.start('probe');
    }
  }

  private passTurn(): void {
    const waiters = [...this.waiting];
    const next = waiters.find(({ hostname }) => !this.stalled.has(hostname)) ?? waiters[0];
    this.isTurnTaken = next !== undefined;
    if (next === undefined) return;
    this.waiting.delete(next);
    next.start('turn');
  }
}

/** A new resolver asks the system's name servers, as `dns.lookup` does, regardless of `dns.setServers()`. */
async function willNotStall(hostname: string, signal: AbortSignal): Promise<boolean> {
  if (await isInHostsFile(hostname)) return true;
  const resolver = new dns.Resolver({ timeout: 3 * SLOW_MS, tries: 2 });
  const startedMs = monotonicMs();
  const isAnswered = (query: Promise<unknown>): Promise<boolean> =>
    query.then(
      () => true,
      ({ code }) => ANSWERS.includes(code) || monotonicMs() - startedMs < SLOW_MS,
    );
  const answers = Promise.all([resolver.resolve4(hostname), resolver.resolve6(hostname)].map(isAnswered));
  try {
    return (await untilAborted(answers, signal, () => [false])).every(Boolean);
  } finally {
    resolver.cancel();
  }
}

async function isInHostsFile(hostname: string): Promise<boolean> {
  const text = await readFile('/etc/hosts', 'utf8').catch(() => ''); // not every system has one
  return text.replaceAll(/#.*/g, '').toLowerCase().split(/\s+/).includes(hostname);
}

/** All transports share it, because they share the thread pool. */
const queue = new LookupQueue();

/**
 * Wraps the system's resolver for host names that others control. Concurrent lookups of a name share one call, and fail
 * after `timeoutMs` or when `closing` aborts.
 */
export function queuedLookup(systemLookup: LookupFunction, timeoutMs: number, closing: AbortSignal): LookupFunction {
  const running = new Map<string, Promise<LookupResult>>();

  const lookUpInTime = async (hostname: string, options: LookupOptions): Promise<LookupResult> => {
    const lookUp = (): Promise<LookupResult> =>
      new Promise<LookupResult>((resolve) => systemLookup(hostname, options, (...result) => resolve(result))).catch(
        (error: Error) => [error, ''],
      );
    const deadline = new AbortController();
    const abort = (): void => deadline.abort();
    const timer = setTimeout(abort, timeoutMs);
    closing.addEventListener('abort', abort);
    try {
      return await untilAborted(queue.run(hostname, lookUp, deadline.signal), deadline.signal, timedOut);
    } finally {
      clearTimeout(timer);
      closing.removeEventListener('abort', abort);
      abort();
    }
  };

  return (hostname, options, callback) => {
    const key = JSON.stringify([hostname, options]);
    const shared = running.get(key) ?? lookUpInTime(hostname, options).finally(() => running.delete(key));
    running.set(key, shared);
    void shared.then((result) => callback(...result));
  };
}

function timedOut(): LookupResult {
  return [new ConnectionError('the host name was not resolved in time'), ''];
}
