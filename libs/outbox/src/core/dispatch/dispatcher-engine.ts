import type { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { capabilitiesOf } from '../config/resolve-destination.js';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { DispatcherPool } from '../database/dispatcher-pool.js';
import type { OutboxNames, SqlClient } from '../database/sql.js';
import type { OnDead } from '../event/definition.js';
import { detachHooks, runIsolated, type UnfinishedWork } from '../support/background.js';
import { DeliveryError } from '../support/errors.js';
import { describeError, logLine } from '../support/log-text.js';
import { monotonicMs, systemRandom } from '../support/timing.js';
import type { OutboxTelemetry } from '../telemetry/outbox-telemetry.js';
import { ClaimPlanner } from './claim/claim-planner.js';
import { MemoryBudget } from './claim/memory-budget.js';
import { DispatchLog, type DispatchParts } from './dispatch-parts.js';
import { DispatchRun } from './dispatch-run.js';
import { addSummaries, type DispatchSummary, nothingDispatched } from './dispatch-summary.js';
import { CallLimiter } from './publish/call-limits.js';
import { TransportConnection } from './publish/transport-connection.js';
import { noteProgressSql } from './queue/destinations.sql.js';
import { PostgresDeliveryStore } from './queue/postgres-delivery-store.js';
import { Breakers } from './retry/breakers.js';
import { EndpointGate } from './retry/endpoint-gate.js';
import { PostgresReceiverStore } from './retry/postgres-receiver-store.js';
import { ReceiverMonitor } from './retry/receiver-monitor.js';
import type { RunParts } from './run-parts.js';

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
  private readonly loops = new Map<string, DispatchRun>();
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
    this.store = new PostgresDeliveryStore(this.pool, names, options.completion, () =>
      logger.warn(
        `the dispatcher's role may not write to the archive, so delivered events keep no history of failed attempts. Run \`grant insert on ${names.archive} to <role>\` and restart.`,
      ),
    );
    this.receivers = new PostgresReceiverStore(this.pool, names);
    const onDead = (type: string | undefined): OnDead =>
      (type === undefined ? undefined : options.routes.definitionOf(type)?.onDead) ?? 'block';
    const hooks = detachHooks(options.hooks ?? {}, unfinished, (line) => logger.warn(line));
    const local = [...options.destinations.values()].filter(({ name }) => !options.remoteDestinations.has(name));
    const memory = new MemoryBudget();
    const limiter = new CallLimiter();
    this.dispatches = local.map((destination) => {
      const log = new DispatchLog(logger, destination.name);
      const owner = options.dispatcher.instanceName;
      const meter = new ProgressMeter(this.pool, names, destination.name);
      this.meters.push(meter);
      return new DestinationDispatch({
        destination,
        store: this.store,
        receivers: this.receivers,
        memory,
        limiter,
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

  /** Wakes the loop of the given destination, or polls for all destinations if none is given. */
  wake(destination?: string): void {
    if (destination !== undefined) this.loops.get(destination)?.wake();
    else if (!this.isPolling) this.track(this.poll());
  }

  claimMs(destination: string): number {
    return this.loops.get(destination)?.claimMs ?? 0;
  }

  async dispatchOnce(): Promise<DispatchSummary> {
    return this.sum(
      this.dispatches.map(
        async (dispatch) =>
          (await dispatch.dispatchOnce(this.draining.signal, this.cutOff.signal)) ?? nothingDispatched,
      ),
    );
  }

  async drain(): Promise<DispatchSummary> {
    return this.sum(this.dispatches.map((dispatch) => dispatch.drain(this.draining.signal, this.cutOff.signal)));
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

  /** One statement finds the destinations with queued deliveries, so idle ones cost nothing. */
  private async poll(): Promise<void> {
    const [first] = this.dispatches;
    if (first === undefined) return;
    this.isPolling = true;
    this.pruneReceivers();
    // An outage of the database is logged once, under the first destination.
    const busy = await first.log
      .withAvailability('claim', () => this.store.findBusy([...this.loops.keys()]))
      .catch(() => undefined);
    this.isPolling = false;
    if (busy === undefined) return;
    for (const { name, needsPoll } of this.dispatches) if (needsPoll || busy.has(name)) this.loops.get(name)?.poll();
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

  /** Milliseconds until the next retry; undefined if unknown. */
  dueInMs(): number | undefined {
    const { dueAt } = this.parts.planner;
    return Number.isFinite(dueAt) ? Math.max(0, dueAt - monotonicMs()) : undefined;
  }

  /** Claims and publishes one batch. Returns undefined if nothing was claimed. */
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

const WRITE_PROGRESS_EVERY_MS = 1000;

/**
 * Adds the number of delivered events to the destination's row once a second, for monitoring. A crash loses only the
 * count of the last second.
 */
class ProgressMeter {
  private delivered = 0;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    private readonly destination: string,
  ) {}

  add(delivered: number): void {
    if (delivered === 0) return;
    this.delivered += delivered;
    this.timer ??= setTimeout(() => void this.write(), WRITE_PROGRESS_EVERY_MS).unref();
  }

  async close(): Promise<void> {
    clearTimeout(this.timer);
    await this.write();
  }

  private async write(): Promise<void> {
    this.timer = undefined;
    const { delivered } = this;
    if (delivered === 0) return;
    this.delivered = 0;
    try {
      await this.client.query(noteProgressSql(this.names), [this.destination, delivered]);
    } catch {
      // The next claim logs the outage, and the next write includes this count.
      this.delivered += delivered;
    }
  }
}
