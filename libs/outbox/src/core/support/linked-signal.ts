import { setMaxListeners } from 'node:events';
import { waitFor } from './timing.js';

/**
 * A signal that aborts with any of its sources until `unlink()`. From then on they do not refer to it, so it is freed
 * with every listener that was left on it. `AbortSignal.any()` has no such end: its sources keep a record of each derived
 * signal, and Node keeps one that has a listener.
 */
export class LinkedSignal {
  private readonly controller = new AbortController();
  readonly signal: AbortSignal = this.controller.signal;
  private readonly abort = (): void => this.controller.abort(this.sources.find(({ aborted }) => aborted)?.reason);

  constructor(private readonly sources: readonly AbortSignal[]) {
    // A source has a listener for each piece of work that is running.
    setMaxListeners(0, this.signal, ...sources);
    for (const source of sources) source.addEventListener('abort', this.abort);
    if (sources.some(({ aborted }) => aborted)) this.abort();
  }

  unlink(): void {
    for (const source of this.sources) source.removeEventListener('abort', this.abort);
  }
}

/** Like `waitFor`, but any of the signals ends the wait. */
export async function waitForAny(ms: number, signals: readonly AbortSignal[]): Promise<void> {
  const linked = new LinkedSignal(signals);
  await waitFor(ms, linked.signal);
  linked.unlink();
}
