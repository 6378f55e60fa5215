import { monotonicMs } from './timing.js';

const QUIET_MS = 60_000;

/** Admits the first log line of each kind, and then at most one per minute. Kinds are never forgotten, so keep them few. */
export class LogThrottle {
  private readonly last = new Map<string | number, { readonly atMs: number; suppressed: number }>();

  /** Returns undefined if the line must be left out, and otherwise how many were left out since the previous one. */
  admit(kind: string | number): { readonly suppressed: number | undefined } | undefined {
    const last = this.last.get(kind);
    if (last !== undefined && monotonicMs() - last.atMs < QUIET_MS) {
      last.suppressed += 1;
      return undefined;
    }
    this.last.set(kind, { atMs: monotonicMs(), suppressed: 0 });
    return { suppressed: last?.suppressed };
  }
}
