import { runIsolated } from '../runtime/index.js';
import { ClaimPlanner } from './claim-planner.js';
import type { DispatchParts } from './dispatch-parts.js';
import { DispatchRun, type RunParts } from './dispatch-run.js';
import type { DispatchSummary } from './dispatch-summary.js';
import { OutageWatch } from './outage-watch.js';
import { TransportConnection } from './transport-connection.js';

/** Dispatches for one destination. Destinations share no window, so a slow one does not delay the others. */
export class DestinationDispatch {
  private readonly parts: RunParts;

  constructor(parts: DispatchParts) {
    const outages = new OutageWatch(parts);
    const planner = new ClaimPlanner(parts, outages);
    this.parts = { ...parts, outages, planner, connection: new TransportConnection(parts) };
  }

  get name(): string {
    return this.parts.destination.name;
  }

  /** Milliseconds until the end of a pause or the next retry; undefined if unknown. */
  dueInMs(): number | undefined {
    return this.parts.planner.dueInMs();
  }

  /** One claim and what becomes of it; undefined when nothing is due, the destination is paused or PostgreSQL away. */
  async dispatchOnce(draining: AbortSignal, cutOff: AbortSignal): Promise<DispatchSummary | undefined> {
    const summary = await new DispatchRun(this.parts, { mode: 'once', draining, cutOff }).run();
    return summary.claimed === 0 ? undefined : summary;
  }

  /** Dispatches until nothing is due. */
  drain(draining: AbortSignal, cutOff: AbortSignal): Promise<DispatchSummary> {
    return new DispatchRun(this.parts, { mode: 'drain', draining, cutOff }).run();
  }

  /** Returns a run that sleeps while nothing is due, and ends after `draining` aborts. */
  loop(draining: AbortSignal, cutOff: AbortSignal, onFault: (error: unknown) => void): DispatchRun {
    return new DispatchRun(this.parts, { mode: 'loop', draining, cutOff, onFault });
  }

  async close(): Promise<void> {
    await runIsolated(() => this.parts.destination.transport.close?.());
  }
}
