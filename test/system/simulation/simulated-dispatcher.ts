import { Logger } from '@nestjs/common';
import type { OnDeadRule } from '../../../libs/outbox/src/core/config/order.js';
import type { ResolvedDestination } from '../../../libs/outbox/src/core/config/resolve-destination.js';
import { MemoryBudget } from '../../../libs/outbox/src/core/dispatch/claim/memory-budget.js';
import { DestinationDispatch } from '../../../libs/outbox/src/core/dispatch/destination-dispatch.js';
import { DispatchLog } from '../../../libs/outbox/src/core/dispatch/diagnostics/dispatch-log.js';
import type { DispatchRun } from '../../../libs/outbox/src/core/dispatch/dispatch-run.js';
import { PublishTimeLimiter } from '../../../libs/outbox/src/core/dispatch/publish/publish-time-limiter.js';
import type { DispatchStore } from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { ReceiverStore } from '../../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import type { Random } from '../../../libs/outbox/src/core/support/timing.js';
import { OutboxTelemetry } from '../../../libs/outbox/src/core/telemetry/outbox-telemetry.js';
import type { Trace } from './trace.js';
import type { Owner, VirtualTime } from './virtual-time.js';

/** The destination and the stores as one process reaches them. */
export interface Connection {
  readonly destination: ResolvedDestination;
  readonly store: DispatchStore;
  readonly receivers: ReceiverStore;
}

export interface SimulatedDispatcherParts {
  readonly name: string;
  readonly time: VirtualTime;
  readonly trace: Trace;
  readonly pollMs: number;
  readonly retriesAtStartup?: boolean;
  readonly random: Random;
  readonly onDead: OnDeadRule;
  readonly onFault: (error: unknown) => void;
  readonly connect: (process: SimulatedDispatcher) => Connection;
}

/** A process with the real dispatcher code in it. It can die, stand still, or shut down, and does not come back. */
export class SimulatedDispatcher implements Owner {
  isDead = false;
  stalledUntil = 0;
  private readonly draining = new AbortController();
  private readonly cutOff = new AbortController();
  private loop: DispatchRun | undefined;

  constructor(private readonly parts: SimulatedDispatcherParts) {}

  get name(): string {
    return this.parts.name;
  }

  get isStopping(): boolean {
    return this.draining.signal.aborted;
  }

  start(): void {
    this.parts.trace.note(this.name, 'starts');
    this.parts.time.as(this, () => void this.dispatch());
  }

  /** Delivers a wake-up. */
  wake(): void {
    if (!this.isDead) this.parts.time.as(this, () => this.loop?.wake());
  }

  /** From one moment to the next nothing of it happens any more; what it had sent is on its way. */
  crash(): void {
    if (this.isDead) return;
    this.parts.trace.note(this.name, 'crashes');
    this.isDead = true;
  }

  stall(ms: number): void {
    if (this.isDead) return;
    this.parts.trace.note(this.name, `stands still for ${ms} ms`);
    this.stalledUntil = this.parts.time.now + ms;
  }

  /** As the engine stops its loops: nothing new, a grace for what runs, then it is interrupted. */
  shutDown(graceMs: number): void {
    const { time, trace } = this.parts;
    if (this.isDead || this.isStopping) return;
    trace.note(this.name, `shuts down within ${graceMs} ms`);
    time.as(this, () => this.draining.abort());
    void time.noticed(this, graceMs).then(() => {
      trace.note(this.name, 'grace is over');
      time.as(this, () => this.cutOff.abort(new Error('the dispatcher is shutting down')));
    });
  }

  private async dispatch(): Promise<void> {
    const { trace, onDead, onFault, random, pollMs, connect } = this.parts;
    const { destination, store, receivers } = connect(this);
    const log = new DispatchLog(new TraceLogger(this.name, trace), destination.name);
    const telemetry = new OutboxTelemetry().ofDestination(destination.name);
    const parts = {
      destination,
      store,
      receivers,
      memory: new MemoryBudget(),
      timeLimiter: new PublishTimeLimiter(),
      log,
      telemetry,
      onDead,
      random,
      owner: this.name,
      onDelivered: () => undefined,
    };
    const dispatch = new DestinationDispatch(parts);
    if (this.parts.retriesAtStartup) dispatch.noteStartup();
    const loop = dispatch.loop(this.draining.signal, this.cutOff.signal, onFault);
    this.loop = loop;
    const poll = setInterval(() => loop.poll(), pollMs);
    await loop.run();
    clearInterval(poll);
    trace.note(this.name, 'has shut down');
    this.isDead = true;
  }
}

class TraceLogger extends Logger {
  constructor(
    private readonly process: string,
    private readonly trace: Trace,
  ) {
    super();
  }

  override log(message: unknown): void {
    this.trace.note(this.process, `log: ${String(message)}`);
  }

  override warn(message: unknown): void {
    this.trace.note(this.process, `warn: ${String(message)}`);
  }

  override error(message: unknown): void {
    this.trace.note(this.process, `error: ${String(message)}`);
  }
}
