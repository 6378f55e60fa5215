import type { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../config/index.js';
import { DeliveryError, describeError } from '../errors/index.js';
import type { OnDead } from '../event/index.js';
import { detachHooks, logLine, systemRandom, type UnfinishedWork } from '../runtime/index.js';
import { DispatcherPool, type OutboxNames } from '../store/db/index.js';
import { PostgresBreakerStore, PostgresDestinationStore } from '../store/destinations/index.js';
import { PostgresDeliveryStore } from '../store/queue/index.js';
import type { OutboxTelemetry } from '../telemetry/index.js';
import { Breaker } from './breaker.js';
import { DestinationDispatch } from './destination-dispatch.js';
import { DispatchLog } from './dispatch-log.js';
import type { DispatchRun } from './dispatch-run.js';
import { addSummaries, type DispatchSummary, nothingDispatched } from './dispatch-summary.js';
import { ProgressMeter } from './progress-meter.js';

/** Longest wait for transports to close at the end; a hung one must not keep the process. */
const CLOSE_TIMEOUT_MS = 2000;

/** A started dispatcher: its pool, its destinations and what runs. Ended by `endRuns` and `close`. */
export class DispatcherEngine {
  private draining = new AbortController();
  private cutOff = new AbortController();
  private readonly running = new Set<Promise<unknown>>();
  /** Connections of the dispatcher's own. */
  readonly pool: DispatcherPool;
  private readonly meters: ProgressMeter[] = [];
  private readonly dispatches: readonly DestinationDispatch[];
  private readonly loops = new Map<string, DispatchRun>();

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
    const store = new PostgresDeliveryStore(this.pool, names, options.completion);
    const breakers = new PostgresBreakerStore(this.pool, names);
    const progress = new PostgresDestinationStore(this.pool, names);
    const onDead = (type: string | undefined): OnDead =>
      (type === undefined ? undefined : options.routes.definitionOf(type)?.onDead) ?? 'block';
    const hooks = detachHooks(options.hooks ?? {}, unfinished, (line) => logger.warn(line));
    const local = [...options.destinations.values()].filter(({ name }) => !options.remoteDestinations.has(name));
    this.dispatches = local.map((destination) => {
      const log = new DispatchLog(logger, destination.name);
      const breaker = new Breaker(destination, breakers, log, systemRandom, hooks);
      const owner = options.dispatcher.instanceName;
      const meter = new ProgressMeter(progress, destination.name);
      this.meters.push(meter);
      return new DestinationDispatch({
        destination,
        store,
        breaker,
        log,
        telemetry: telemetry.ofDestination(destination.name),
        hooks,
        owner,
        onDead,
        random: systemRandom,
        onDelivered: (count) => meter.add(count),
      });
    });
  }

  /** Aborts when the runs that are in progress now must end. */
  get ending(): AbortSignal {
    return this.draining.signal;
  }

  startLoops(): void {
    for (const dispatch of this.dispatches) {
      const loop = dispatch.loop(this.draining.signal, this.cutOff.signal, (error) =>
        this.reportFault(dispatch.name, error),
      );
      this.loops.set(dispatch.name, loop);
      this.track(loop.run());
    }
  }

  /** Wakes the loop of one destination, or all of them. */
  wake(destination?: string): void {
    for (const [name, loop] of this.loops) if (destination === undefined || name === destination) loop.wake();
  }

  /** One batch of each destination. */
  async dispatchOnce(): Promise<DispatchSummary> {
    return this.sum(
      this.dispatches.map(
        async (dispatch) =>
          (await dispatch.dispatchOnce(this.draining.signal, this.cutOff.signal)) ?? nothingDispatched,
      ),
    );
  }

  /** Batches of each destination until nothing is due. */
  async drain(): Promise<DispatchSummary> {
    return this.sum(this.dispatches.map((dispatch) => dispatch.drain(this.draining.signal, this.cutOff.signal)));
  }

  /**
   * Ends the loops and every call in progress: claims nothing more, finishes what runs within the grace, interrupts the rest,
   * writes every outcome and releases what was not tried. Afterwards `dispatchOnce` and `drain` work again.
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

  private async sum(each: readonly Promise<DispatchSummary>[]): Promise<DispatchSummary> {
    for (const run of each) this.track(run);
    return (await Promise.all(each)).reduce(addSummaries, nothingDispatched);
  }

  private track(work: Promise<unknown>): void {
    const tracked: Promise<void> = work
      .then(
        () => undefined,
        () => undefined, // whoever asked for the work gets its error; here only its end matters
      )
      .finally(() => this.running.delete(tracked));
    this.running.add(tracked);
  }

  private async closeTransports(): Promise<void> {
    const timeout = new Promise<void>((resolve) => setTimeout(resolve, CLOSE_TIMEOUT_MS).unref());
    const close = async (dispatch: DestinationDispatch): Promise<void> => {
      try {
        await dispatch.close();
      } catch (error) {
        this.reportFault(dispatch.name, error);
      }
    };
    await Promise.race([Promise.all(this.dispatches.map(close)), timeout]);
  }

  private reportFault(destination: string, error: unknown): void {
    this.logger.error(logLine('dispatcher fault, continuing', { destination, error: describeError(error) }));
  }
}
