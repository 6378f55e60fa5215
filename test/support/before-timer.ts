import { setTimeout } from 'node:timers/promises';

/**
 * Returns the result of `work`, or throws if a timer of `ms` fires first. Use it for work that a shorter timer of this process
 * ends. Timers fire in order, so a stalled machine does not fail it, as it would fail a comparison of elapsed time.
 */
export async function beforeTimer<Result>(ms: number, work: Promise<Result> | Result): Promise<Result> {
  const settled = new AbortController();
  const timer = setTimeout(ms, undefined, { signal: settled.signal }).then(() => {
    throw new Error(`The work was still pending when a timer of ${ms} ms fired.`);
  });
  try {
    return await Promise.race([work, timer]);
  } finally {
    settled.abort();
  }
}
