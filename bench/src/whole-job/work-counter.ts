import { type Profiler, Session } from 'node:inspector';
import { promiseHooks } from 'node:v8';

export interface Work {
  /** Calls of JavaScript functions, including those of Node, of all packages and of the benchmark. */
  readonly calls: number;
  readonly promises: number;
  readonly timers: number;
}

/** Counts what this process does. It turns V8's optimizer off for good, so nothing may be timed after it was created. */
export class WorkCounter {
  private readonly session = new Session();
  private promises = 0;

  constructor() {
    this.session.connect();
    this.session.post('Profiler.enable');
    this.session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
    promiseHooks.onInit(() => {
      this.promises += 1;
    });
  }

  reset(): void {
    this.takeCalls();
    this.promises = 0;
  }

  /** The work since the last reset, divided by the number of events. */
  perEvent(events: number): Work {
    let [calls, timers] = [0, 0];
    for (const { url, functions } of this.takeCalls()) {
      if (url === import.meta.url) continue;
      for (const { functionName, ranges } of functions) {
        const count = ranges[0]?.count ?? 0;
        calls += count;
        if (url === 'node:internal/timers' && functionName === 'Timeout') timers += count;
      }
    }
    return { calls: calls / events, promises: this.promises / events, timers: timers / events };
  }

  /** A session on the same thread responds at once. Each call sets the counts to zero. */
  private takeCalls(): Profiler.ScriptCoverage[] {
    let scripts: Profiler.ScriptCoverage[] | undefined;
    this.session.post('Profiler.takePreciseCoverage', (_error, coverage) => {
      scripts = coverage?.result;
    });
    if (scripts === undefined) throw new Error('V8 did not report its call counts');
    return scripts;
  }
}
