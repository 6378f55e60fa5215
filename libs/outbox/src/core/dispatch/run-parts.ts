import type { ClaimPlanner } from './claim/claim-planner.js';
import type { DispatchParts } from './dispatch-parts.js';
import type { CallOutcome } from './finalize/settle-outcomes.js';
import type { TransportConnection } from './publish/transport-connection.js';
import type { Breakers } from './retry/breakers.js';
import type { EndpointGate } from './retry/endpoint-gate.js';
import type { ReceiverMonitor } from './retry/receiver-monitor.js';

export interface RunParts extends DispatchParts {
  readonly connection: TransportConnection;
  readonly planner: ClaimPlanner;
  readonly breakers: Breakers;
  readonly monitor: ReceiverMonitor;
  /** The calls of a transport without batches that are running, by delivery id. */
  readonly calls: Map<string, Promise<readonly CallOutcome[]>>;
  /** Undefined if the transport has no endpoints. */
  readonly endpoints: EndpointGate | undefined;
}

export interface RunOptions {
  /** `once` ends after one claim, `drain` when nothing is due, and `loop` only when `draining` aborts. */
  readonly mode: 'once' | 'drain' | 'loop';
  /** When this signal aborts, no further claim or publish starts. */
  readonly draining: AbortSignal;
  /** When this signal aborts, running publishes are interrupted. */
  readonly cutOff: AbortSignal;
  /** While this returns false, nothing is claimed, and waiting jobs are released. Unlike `draining`, that is reversible. */
  readonly hasTime?: () => boolean;
  /** Receives unexpected errors. Without it, the run stops claiming and rejects. */
  readonly onFault?: (error: unknown) => void;
}
