import type { OutboxHooks } from '../config/module-options.js';
import type { OnDeadRule } from '../config/order.js';
import type { ResolvedDestination } from '../config/resolve-destination.js';
import type { Random } from '../support/timing.js';
import type { DestinationTelemetry } from '../telemetry/destination-telemetry.js';
import type { MemoryBudget } from './claim/memory-budget.js';
import type { DispatchLog } from './diagnostics/dispatch-log.js';
import type { CrashSuspectScheduler } from './publish/crash-suspect-scheduler.js';
import type { PublishTimeLimiter } from './publish/publish-time-limiter.js';
import type { DispatchStore } from './store/delivery-store.js';
import type { ReceiverStore } from './store/receiver-store.js';

export interface DispatchParts {
  readonly destination: ResolvedDestination;
  readonly store: DispatchStore;
  readonly receivers: ReceiverStore;
  readonly memory: MemoryBudget;
  readonly timeLimiter: PublishTimeLimiter;
  /** Undefined if the dispatcher has one destination, whose claims already take one isolated delivery at a time. */
  readonly suspectScheduler?: CrashSuspectScheduler | undefined;
  readonly log: DispatchLog;
  readonly telemetry: DestinationTelemetry;
  readonly onDead: OnDeadRule;
  readonly hooks?: OutboxHooks;
  readonly random: Random;
  /** Written into `lease_owner`. */
  readonly owner: string;
  /** Called after each finalize with the number of delivered events. */
  readonly onDelivered: (count: number) => void;
}
