import { Logger } from '@nestjs/common';
import type { DestinationOptions, OutboxHooks } from 'nestjs-transactional-outbox';
import { resolveDestination } from '../../libs/outbox/src/core/config/resolve-destination.js';
import { MemoryBudget } from '../../libs/outbox/src/core/dispatch/claim/memory-budget.js';
import { DestinationDispatch } from '../../libs/outbox/src/core/dispatch/destination-dispatch.js';
import { DispatchLog } from '../../libs/outbox/src/core/dispatch/diagnostics/dispatch-log.js';
import type { DispatchSummary } from '../../libs/outbox/src/core/dispatch/dispatch-summary.js';
import { PublishTimeLimiter } from '../../libs/outbox/src/core/dispatch/publish/publish-time-limiter.js';
import type { OnDead } from '../../libs/outbox/src/core/event/definition.js';
import { monotonicMs, systemRandom } from '../../libs/outbox/src/core/support/timing.js';
import { OutboxTelemetry } from '../../libs/outbox/src/core/telemetry/outbox-telemetry.js';
import { DESTINATION, type QueueStore } from './outbox-queue.js';

/** Remembers what the dispatcher logged, a line each, and prints nothing. */
export class RecordingLogger extends Logger {
  readonly lines: string[] = [];

  override log(message: unknown): void {
    this.lines.push(`log ${String(message)}`);
  }

  override warn(message: unknown): void {
    this.lines.push(`warn ${String(message)}`);
  }

  override error(message: unknown): void {
    this.lines.push(`error ${String(message)}`);
  }

  /** The deliveries that `lease lost` warnings report. Each write has its own warning, and a claim can take several writes. */
  countLostLeases(): number {
    const counts = this.lines.map((line) => Number(/^warn lease lost .* count=(\d+)/.exec(line)?.[1] ?? 0));
    return counts.reduce((sum, count) => sum + count, 0);
  }
}

export interface BareDispatcherOptions extends DestinationOptions {
  readonly store: QueueStore;
  readonly owner?: string;
  readonly hooks?: OutboxHooks;
  readonly onDead?: OnDead | ((type: string | undefined) => OnDead);
}

/** The dispatch of one destination over a store of the test's choice: no timer, no loop, no Nest. */
export class BareDispatcher {
  readonly logger = new RecordingLogger();
  private readonly draining = new AbortController();
  private readonly cutOff = new AbortController();
  private readonly dispatch: DestinationDispatch;

  constructor({ store, hooks, owner = 'bare', onDead = 'block', ...options }: BareDispatcherOptions) {
    const destination = resolveDestination(DESTINATION, options);
    const log = new DispatchLog(this.logger, DESTINATION);
    this.dispatch = new DestinationDispatch({
      destination,
      store,
      hooks,
      owner,
      receivers: store.breakers,
      memory: new MemoryBudget(),
      timeLimiter: new PublishTimeLimiter(),
      log,
      telemetry: new OutboxTelemetry().ofDestination(DESTINATION),
      onDead: typeof onDead === 'function' ? (event) => onDead(event?.type) : () => onDead,
      random: systemRandom,
      onDelivered: () => undefined,
    });
  }

  /** One claim and what becomes of it; undefined when nothing was due. */
  dispatchOnce(): Promise<DispatchSummary | undefined> {
    return this.dispatch.dispatchOnce(this.draining.signal, this.cutOff.signal);
  }

  drain(): Promise<DispatchSummary> {
    return this.dispatch.untilIdle(this.draining.signal, this.cutOff.signal).run();
  }

  /** How long a loop would sleep; undefined for until it is woken. */
  dueInMs(): number | undefined {
    // biome-ignore lint/complexity/useLiteralKeys: the member is private, and only tests need this value.
    const { dueAt } = this.dispatch['parts'].planner;
    return Number.isFinite(dueAt) ? Math.max(0, dueAt - monotonicMs()) : undefined;
  }

  /** Starts nothing more, as a dispatcher that is shutting down. */
  startDraining(): void {
    this.draining.abort();
  }

  /** Interrupts what runs, as at the end of the grace. */
  interrupt(): void {
    this.cutOff.abort(new Error('the grace is over'));
  }
}
