import { within } from '../runtime/within.js';

/** Settles as `work` does, or rejects after `timeoutMs` or when `signal` aborts. The caller cancels the work. */
export function withDeadline<T>(
  peer: string,
  timeoutMs: number,
  work: Promise<T>,
  signal: AbortSignal = new AbortController().signal,
): Promise<T> {
  return within(timeoutMs, `${peer} did not respond within ${timeoutMs} ms.`, work, signal);
}
