import type { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { DispatcherPool } from '../database/dispatcher-pool.js';
import type { OutboxNames } from '../database/table-names.js';
import { detachHooks, type UnfinishedWork } from '../support/background.js';
import { resolvesWithin } from '../support/deadline.js';
import { DeliveryError } from '../support/errors.js';
import { describeError, logLine } from '../support/log-text.js';
import { monotonicMs, systemRandom } from '../support/timing.js';
import type { OutboxTelemetry } from '../telemetry/outbox-telemetry.js';
import { MemoryBudget } from './claim/memory-budget.js';
import { DestinationDispatch } from './destination-dispatch.js';
import { DispatchLog } from './diagnostics/dispatch-log.js';
import { ProgressMeter } from './diagnostics/progress-meter.js';
import type { DispatchRun } from './dispatch-run.js';
import { addSummaries, type DispatchSummary, nothingDispatched } from './dispatch-summary.js';
import { CrashSuspectScheduler } from './publish/crash-suspect-scheduler.js';
import { PublishTimeLimiter } from './publish/publish-time-limiter.js';
import { PostgresDeliveryStore } from './store/postgres-delivery-store.js';
import { PostgresReceiverStore } from './store/postgres-receiver-store.js';

/** A transport that hangs while closing must not delay the shutdown for longer than this. */
const CLOSE_TIMEOUT_MS = 2000;
const PRUNE_RECEIVERS_EVERY_MS = 60_000;

/** Owns the connection pool and the DispatchRun of each destination. Stop it with `endRuns`, then `close`. */
export class DispatcherEngine {
  private draining = new AbortController();
  private cutOff = new AbortController();
  private readonly running = new Set<Promise<unknown>>();
  readonly pool: DispatcherPool;
  private readonly meters: ProgressMeter[] = [];
  private readonly dispatches: readonly DestinationDispatch[];
  /** By destination: its loop, or its latest run on a cron schedule. Each `drain()` has runs of its own. */
  private readonly runs = new Map<string, DispatchRun>();
  private readonly store: PostgresDeliveryStore;
  private readonly receivers: PostgresReceiverStore;
  private isPolling = false;
  private prunedAt = Number.NEGATIVE_INFINITY;

  constructor(
    dataSource: DataSource,
    names: OutboxNames,
    private readonly options: ResolvedOptions,
    private readonly logger: Logger,
    telemetry: OutboxTelemetry,
    unfinished: UnfinishedWork,
  ) {
    this.pool = new DispatcherPool(dataSource, {
      size: options.dispatcher.poolSize,
      leaseMs: Math.min(...[...options.destinations.values()].map(({ leaseMs }) => leaseMs)),
      preparesStatements: options.preparesStatements,
      onIdleError: (error) => logger.warn(logLine('dispatcher connection lost', { error: describeError(error) })),
    });
    this.store = new PostgresDeliveryStore(this.pool, names, options.completion);
    this.receivers = new PostgresReceiverStore(this.pool, names);
    const hooks = detachHooks(options.hooks ?? {}, unfinished, (line) => logger.warn(line));
    const externalHooks: typeof hooks = {
      ...hooks,
      onDeadLettered: (report) => hooks.onDeadLettered?.({ ...report, isExternal: true }),
    };
    const local = [...options.destinations.values()]
      .filter(({ name }) => !options.remoteDestinations.has(name))
      .map((destination) => ({ ...destination, ...destination.transport.fitLimits?.() }));
    const memory = new MemoryBudget();
    const timeLimiter = new PublishTimeLimiter();
    const suspectScheduler = local.length > 1 ? new CrashSuspectScheduler() : undefined;
    this.dispatches = local.map((destination) => {
      const log = new DispatchLog(logger, destination.name, names.schema);
      const owner = options.dispatcher.instanceName;
      const meter = new ProgressMeter(this.pool, names, destination.name);
      this.meters.push(meter);
      return new DestinationDispatch({
        destination,
        store: this.store,
        receivers: this.receivers,
        memory,
        timeLimiter,
        suspectScheduler,
        log,
        telemetry: telemetry.ofDestination(destination.name),
        hooks: destination.externalEndpoints ? externalHooks : hooks,
        owner,
        onDead: options.onDead,
        random: systemRandom,
        onDelivered: (count) => meter.add(count),
      });
    });
    for (const dispatch of this.dispatches) dispatch.noteStartup();
  }

  /** Aborts when the runs that are in progress now must end. */
  get ending(): AbortSignal {
    return this.draining.signal;
  }

  get destinations(): readonly string[] {
    return this.dispatches.map(({ name }) => name);
  }

  startLoops(): void {
    for (const dispatch of this.dispatches) {
      const loop = dispatch.loop(this.draining.signal, this.cutOff.signal, (error) =>
        this.reportFault(dispatch.name, error),
      );
      this.runs.set(dispatch.name, loop);
      this.track(loop.run());
    }
  }

  /** Wakes the loop of the given destination, or polls for all destinations if none is given. */
  wake(destination?: string): void {
    if (destination !== undefined) this.runs.get(destination)?.wake();
    else if (!this.isPolling) this.track(this.poll());
  }

  /** The destinations that may have work, or undefined if the query fails. It is one statement, so idle ones cost nothing. */
  async findBusy(): Promise<readonly string[] | undefined> {
    const [first] = this.dispatches;
    if (first === undefined) return [];
    this.pruneReceivers();
    // An outage of the database is logged once, under the first destination.
    const query = first.log.withAvailability('claim', () => this.store.findBusy(this.destinations));
    this.track(query);
    const busy = await query.catch(() => undefined);
    return busy && this.dispatches.flatMap(({ name, needsPoll }) => (needsPoll || busy.has(name) ? name : []));
  }

  /** Makes the destination's run look for due events. Returns false if none is running. */
  pollRun(destination: string): boolean {
    const run = this.runs.get(destination);
    if (!run?.isRunning) return false;
    run.poll();
    return true;
  }

  /** Starts a run that `pollRun` reaches, and that ends when nothing is due. Ignores a destination of another process. */
  async runUntilIdle(destination: string, hasTime: () => boolean): Promise<DispatchSummary> {
    const dispatch = this.dispatches.find(({ name }) => name === destination);
    if (dispatch === undefined) return nothingDispatched;
    const run = dispatch.untilIdle(this.ending, this.cutOff.signal, hasTime);
    this.runs.set(destination, run);
    return this.sum([run.run()]);
  }

  claimMs(destination: string): number {
    return this.runs.get(destination)?.claimMs ?? 0;
  }

  async dispatchOnce(): Promise<DispatchSummary> {
    return this.sum(
      this.dispatches.map(
        async (dispatch) =>
          (await dispatch.dispatchOnce(this.draining.signal, this.cutOff.signal)) ?? nothingDispatched,
      ),
    );
  }

  /**
   * @param destinations default: all.
   * @param ending stops the claims. It must abort when `this.ending` does, or earlier.
   */
  async drain(destinations?: ReadonlySet<string>, ending: AbortSignal = this.ending): Promise<DispatchSummary> {
    const chosen = this.dispatches.filter(({ name }) => destinations?.has(name) ?? true);
    return this.sum(chosen.map((dispatch) => dispatch.untilIdle(ending, this.cutOff.signal).run()));
  }

  /**
   * Stops claiming, lets running publishes finish within the grace period, and interrupts the rest. Writes every
   * outcome and releases the unsent deliveries. Afterwards `dispatchOnce` and `drain` work again.
   */
  async endRuns(): Promise<void> {
    const { draining, cutOff } = this;
    draining.abort();
    const grace = setTimeout(
      () => cutOff.abort(new DeliveryError('the dispatcher is shutting down')),
      this.options.dispatcher.shutdownGraceMs,
    );
    await Promise.allSettled(this.running);
    clearTimeout(grace);
    if (this.draining !== draining) return;
    this.draining = new AbortController();
    this.cutOff = new AbortController();
  }

  /** Closes the transports and the pool. Call it after `endRuns`. */
  async close(): Promise<void> {
    await this.closeTransports();
    await Promise.all(this.meters.map((meter) => meter.close()));
    await this.pool.close();
  }

  private async poll(): Promise<void> {
    this.isPolling = true;
    const busy = await this.findBusy();
    this.isPolling = false;
    for (const destination of busy ?? []) this.pollRun(destination);
  }

  /** Deletes the rows of endpoints that no longer fail. An error is ignored, because a later call repeats the work. */
  private pruneReceivers(): void {
    if (monotonicMs() - this.prunedAt < PRUNE_RECEIVERS_EVERY_MS) return;
    this.prunedAt = monotonicMs();
    const names = this.dispatches.filter(({ hasEndpoints }) => hasEndpoints).map(({ name }) => name);
    if (names.length > 0) this.track(this.receivers.prune(names));
  }

  private async sum(each: readonly Promise<DispatchSummary>[]): Promise<DispatchSummary> {
    this.pruneReceivers();
    for (const run of each) this.track(run);
    return (await Promise.all(each)).reduce(addSummaries, nothingDispatched);
  }

  private track(work: Promise<unknown>): void {
    const tracked: Promise<void> = work
      .then(
        () => undefined,
        () => undefined, // the caller handles the error
      )
      .finally(() => this.running.delete(tracked));
    this.running.add(tracked);
  }

  private async closeTransports(): Promise<void> {
    const close = async (dispatch: DestinationDispatch): Promise<void> => {
      try {
        await dispatch.close();
      } catch (error) {
        this.reportFault(dispatch.name, error);
      }
    };
    await resolvesWithin(CLOSE_TIMEOUT_MS, Promise.all(this.dispatches.map(close)), { ref: false });
  }

  private reportFault(destination: string, error: unknown): void {
    this.logger.error(logLine('dispatcher fault, continuing', { destination, error: describeError(error) }));
  }
}
