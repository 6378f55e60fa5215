/** Uniform in [0, 1). The only source of randomness, so that a test can replace it. */
export type Random = () => number;

export const systemRandom: Random = () => Math.random();

/**
 * Full jitter: uniform in 0 to min(cap, base × 2^attempt) ms, so that calls that failed together are not retried
 * together (AWS Architecture Blog, "Exponential Backoff And Jitter").
 */
export function fullJitterMs(attempt: number, baseMs: number, capMs: number, random: Random): number {
  return random() * Math.min(capMs, baseMs * 2 ** Math.min(attempt, 40));
}

/** A random time between half of `ms` and `ms`. */
export function halfJitterMs(ms: number, random: Random): number {
  return ms * (0.5 + random() / 2);
}
