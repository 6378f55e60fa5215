import { capabilitiesOf } from '../config/resolve-destination.js';
import { runIsolated } from '../support/background.js';
import { ClaimPlanner } from './claim/claim-planner.js';
import type { DispatchLog } from './diagnostics/dispatch-log.js';
import type { DispatchParts } from './dispatch-parts.js';
import { DispatchRun } from './dispatch-run.js';
import type { DispatchSummary } from './dispatch-summary.js';
import { TransportConnection } from './publish/transport-connection.js';
import { Breakers } from './retry/breakers.js';
import { EndpointGate } from './retry/endpoint-gate.js';
import { ReceiverMonitor } from './retry/receiver-monitor.js';
import type { RunParts } from './run-parts.js';

/** Dispatches for one destination. Destinations share no window, so a slow one does not delay the others. */
export class DestinationDispatch {
  private readonly parts: RunParts;

  constructor(parts: DispatchParts) {
    const { destination } = parts;
    const breakers = new Breakers(parts);
    const hasEndpoints = destination.transport.locate !== undefined && !capabilitiesOf(destination).batch;
    const endpoints = hasEndpoints ? new EndpointGate(parts, breakers) : undefined;
    const planner = new ClaimPlanner(parts, breakers, endpoints);
    this.parts = {
      ...parts,
      breakers,
      endpoints,
      planner,
      monitor: new ReceiverMonitor(parts, breakers, planner),
      calls: new Map(),
      connection: new TransportConnection(parts, breakers),
    };
  }

  get name(): string {
    return this.parts.destination.name;
  }

  get log(): DispatchLog {
    return this.parts.log;
  }

  get hasEndpoints(): boolean {
    return this.parts.endpoints !== undefined;
  }

  /** Whether a poll must claim even if the queue is empty, to connect or to detect a recovery. */
  get needsPoll(): boolean {
    const { connection, breakers, log } = this.parts;
    return !connection.isConnected || breakers.isDestinationReportedDown || log.isDatabaseDown;
  }

  /** Lets the first claims retry the events that a deployment may have repaired. */
  noteStartup(): void {
    this.parts.planner.earlyRetrier.noteStartup();
  }

  /** Claims and publishes one batch. Returns undefined if nothing was claimed. */
  async dispatchOnce(draining: AbortSignal, cutOff: AbortSignal): Promise<DispatchSummary | undefined> {
    const summary = await new DispatchRun(this.parts, { mode: 'once', draining, cutOff }).run();
    return summary.claimed === 0 ? undefined : summary;
  }

  /** Returns a run that ends when nothing is due. */
  untilIdle(draining: AbortSignal, cutOff: AbortSignal, hasTime?: () => boolean): DispatchRun {
    return new DispatchRun(this.parts, { mode: 'drain', draining, cutOff, hasTime });
  }

  /** Returns a run that sleeps while nothing is due, and ends after `draining` aborts. */
  loop(draining: AbortSignal, cutOff: AbortSignal, onFault: (error: unknown) => void): DispatchRun {
    return new DispatchRun(this.parts, { mode: 'loop', draining, cutOff, onFault });
  }

  async close(): Promise<void> {
    await runIsolated(() => this.parts.destination.transport.close?.());
  }
}
