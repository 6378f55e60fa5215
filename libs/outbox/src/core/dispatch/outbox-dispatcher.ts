import {
  Logger,
  type OnApplicationBootstrap,
  type OnApplicationShutdown,
  type OnModuleDestroy,
  type OnModuleInit,
} from '@nestjs/common';
import type { ModuleRef } from '@nestjs/core';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { finishCancelRequests } from '../database/finish-cancel-requests.js';
import type { OutboxNames } from '../database/table-names.js';
import type { TableOwnership } from '../database/table-ownership.js';
import type { EventRelay, RunningRelay } from '../emit/store/event-relay.js';
import { SCHEDULED_WAKE_UP } from '../emit/store/event-store.js';
import { PostgresScheduledStore, presenceOf, ScheduledEvents } from '../scheduled/scheduled-events.js';
import { type LocalNotifier, runDetached, runIsolated, UnfinishedWork } from '../support/background.js';
import { ConfigurationError } from '../support/errors.js';
import { logLine } from '../support/log-text.js';
import type { ShutdownOrder } from '../support/shutdown.js';
import { monotonicMs } from '../support/timing.js';
import type { OutboxTelemetry } from '../telemetry/outbox-telemetry.js';
import type { TransportHost } from '../transport/transport.js';
import { warnAboutUnreadableSchedule } from './diagnostics/unreadable-schedule.js';
import { type DispatchSummary, nothingDispatched } from './dispatch-summary.js';
import { DispatcherEngine } from './dispatcher-engine.js';
import { CronTicks } from './schedule/cron-ticks.js';
import { DeliveryStart } from './schedule/delivery-start.js';
import { DispatchSchedule } from './schedule/dispatch-schedule.js';
import { Drain } from './schedule/drain.js';
import { WakeUp } from './wake-up/wake-up.js';

/** Hooks and interrupted listeners get this long, even if publishes have used up the grace period. */
const SHORTEST_FINAL_WAIT_MS = 1000;

export interface OutboxDispatcherParts {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  readonly options: ResolvedOptions;
  readonly emitted: LocalNotifier<string>;
  /** Raised at each poll of the loop, and at each tick of a cron schedule. */
  readonly polled: LocalNotifier<void>;
  readonly relay: EventRelay;
  readonly moduleRef: ModuleRef;
  readonly telemetry: OutboxTelemetry;
  readonly shutdown: ShutdownOrder;
  readonly ownership: TableOwnership;
  /** Name of the schedule in the SchedulerRegistry. */
  readonly scheduleName: string;
}

/**
 * Delivers the committed events of one outbox to their destinations, at least once. Unless it is disabled, it starts
 * and stops with the application.
 *
 * To follow one event through the source, read these files of core/dispatch in order:
 *
 * 1. wake-up/wake-up.ts receives the hint that the event was committed.
 * 2. dispatcher-engine.ts wakes the run of the event's destination.
 * 3. dispatch-run.ts starts each of the following steps.
 * 4. claim/claim-planner.ts builds the claim request.
 * 5. store/postgres-delivery-store.ts leases the delivery.
 * 6. publish/publish-chains.ts calls the transport.
 * 7. finalize/settle-outcomes.ts turns the outcome into what is stored.
 * 8. finalize/outcome-writer.ts writes that through the store.
 *
 * retry/retry-rule.ts has the same list for a call that fails.
 */
export class OutboxDispatcher implements OnModuleInit, OnApplicationBootstrap, OnModuleDestroy, OnApplicationShutdown {
  private readonly logger = new Logger('OutboxDispatcher');
  private readonly schedule: DispatchSchedule;
  private readonly deliveryStart: DeliveryStart;
  /** Hooks, and listeners that outlived their publish. */
  private readonly unfinished = new UnfinishedWork();
  private engine: DispatcherEngine | undefined;
  private scheduled: ScheduledEvents | undefined;
  private wakeUp: WakeUp | undefined;
  private relay: RunningRelay | undefined;
  /** Other processes have been notified to take over, and nothing has been claimed since. */
  private hasHandedOver = false;

  constructor(private readonly parts: OutboxDispatcherParts) {
    this.schedule = new DispatchSchedule(parts.scheduleName, parts.options.dispatcher, parts.moduleRef);
    this.deliveryStart = new DeliveryStart(parts.emitted, this.logger);
    const { enabled, schedule } = parts.options.dispatcher;
    if (enabled && schedule !== false) this.deliveryStart.waitForInit();
    parts.shutdown.startLast(() => this.deliveryStart.hooksEnded());
    parts.shutdown.stopFirst(() => this.stopClaiming(this.engine));
    parts.shutdown.flushBeforeDisconnect(async () => this.wakeUp?.flush());
  }

  /** Called by Nest. */
  onModuleInit(): void {
    this.deliveryStart.stopWaiting();
  }

  /** Prepares the loop or the cron job selected by `schedule`, which delivers after the last such hook. Called by Nest. */
  async onApplicationBootstrap(): Promise<void> {
    await this.parts.ownership.acquireFor(() => this.start());
  }

  private async start(): Promise<void> {
    await runDetached(async () => {
      const { dataSource, names, options, emitted, polled, relay, moduleRef, telemetry } = this.parts;
      if (options.dispatcher.enabled) attachTransports(options, moduleRef, this.unfinished);
      const engine = options.dispatcher.enabled
        ? new DispatcherEngine(dataSource, names, options, this.logger, telemetry, this.unfinished)
        : undefined;
      this.engine = engine;
      const scheduledStore = engine && new PostgresScheduledStore(engine.pool, names, presenceOf(options));
      this.scheduled = scheduledStore && new ScheduledEvents(scheduledStore, emitted, this.logger);
      const runsLoop = engine !== undefined && options.dispatcher.schedule === 'loop';
      const ticks =
        engine && this.scheduled && !runsLoop ? new CronTicks(engine, this.scheduled, emitted, this.logger) : undefined;
      let isDelivering = false;
      let hasMissedTick = false;
      const wake = (destination?: string): void => {
        if (!isDelivering) return;
        if (destination !== SCHEDULED_WAKE_UP) engine?.wake(destination);
        if (destination === SCHEDULED_WAKE_UP || destination === undefined) this.scheduled?.wake();
      };
      const tick = (): void => {
        hasMissedTick = !isDelivering;
        if (hasMissedTick) return;
        if (ticks === undefined) wake();
        else void runDetached(() => ticks.tick());
        polled.announce();
      };
      // The schedule is registered now, so that the application's hooks find it in the SchedulerRegistry.
      if (engine !== undefined) await this.schedule.start(tick);
      this.wakeUp = new WakeUp({
        dataSource,
        names,
        emitted,
        destinations: new Set([...options.destinations.keys(), SCHEDULED_WAKE_UP]),
        logger: this.logger,
        betweenProcesses: options.dispatcher.wakeUp,
      });
      this.wakeUp.start(
        runsLoop
          ? {
              wake,
              claimMs: (destination) => engine.claimMs(destination),
              relyOnWakeUps: (areArriving) => this.schedule.relyOnWakeUps(areArriving),
            }
          : undefined,
      );
      if (engine === undefined) return warnAboutUnreadableSchedule(options.dispatcher.schedule, this.logger);
      const deliver = (): void => {
        isDelivering = true;
        if (runsLoop) {
          engine.startLoops();
          this.scheduled?.wake();
        } else if (hasMissedTick) tick();
        this.relay = relay.start(engine.pool);
        const schedule = options.dispatcher.schedule || 'none, call drain() or dispatchOnce()';
        this.logger.log(logLine('dispatcher started', { schedule, destinations: engine.destinations.join(', ') }));
      };
      if (options.dispatcher.schedule === false) deliver();
      else this.deliveryStart.waitForHooks(deliver);
    });
  }

  /** Ends calls of `dispatchOnce()` and `drain()`, and closes the transports and connections. Called by Nest. */
  async onModuleDestroy(): Promise<void> {
    await runDetached(async () => {
      const { engine } = this;
      this.engine = undefined;
      await Promise.all([this.stopClaiming(engine), this.scheduled?.stop()]);
      await engine?.close();
    });
  }

  /** Stops wake-ups last, because requests in progress can commit events until this point. Called by Nest. */
  async onApplicationShutdown(): Promise<void> {
    await this.wakeUp?.stop();
  }

  /**
   * Claims one batch for each destination, publishes it and records the outcomes.
   *
   * @throws ConfigurationError if the dispatcher is disabled or not running.
   */
  async dispatchOnce(): Promise<DispatchSummary> {
    return runDetached(async () => {
      const engine = this.requireEngine();
      const { ending } = engine;
      this.hasHandedOver = false;
      await this.scheduled?.promoteBatch();
      return ending.aborted ? nothingDispatched : engine.dispatchOnce();
    });
  }

  /**
   * Dispatches until no event is due. Events that wait for a retry are not due. It then dispatches the events that
   * its deliveries have emitted in this process, for up to 20 rounds or 10 seconds, and leaves the rest queued.
   *
   * @throws ConfigurationError if the dispatcher is disabled or not running.
   */
  async drain(): Promise<DispatchSummary> {
    return runDetached(() => this.createDrain().run());
  }

  private createDrain(): Drain {
    const engine = this.requireEngine();
    this.hasHandedOver = false;
    return new Drain(engine, this.scheduled, this.parts.emitted);
  }

  /**
   * Runs before any other module is destroyed. It waits up to `shutdownGraceMs` for the deliveries in flight and releases the
   * rest. Transports stay open, because a module may call `drain()` in its own `onModuleDestroy`.
   */
  private async stopClaiming(engine: DispatcherEngine | undefined): Promise<void> {
    this.deliveryStart.stopWaiting();
    const deadlineMs = monotonicMs() + this.parts.options.dispatcher.shutdownGraceMs;
    await Promise.all([engine?.endRuns(), this.schedule.stop(), this.relay?.stop(), this.wakeUp?.leaveLoop()]);
    if (engine !== undefined && !this.hasHandedOver) await this.wakeUp?.notifyOtherProcesses();
    this.hasHandedOver = true;
    const count = await this.unfinished.finish(Math.max(deadlineMs - monotonicMs(), SHORTEST_FINAL_WAIT_MS));
    if (count > 0) this.logger.warn(logLine('shutting down with unfinished listeners or hooks', { count }));
    await finishCancelRequests(this.parts.dataSource, deadlineMs - monotonicMs());
  }

  private requireEngine(): DispatcherEngine {
    if (this.engine !== undefined) return this.engine;
    throw new ConfigurationError(
      this.parts.options.dispatcher.enabled
        ? 'the dispatcher is not running: the application has not started yet, or is shutting down. Call this method after init() and before close(). In a test, compile() does not call init().'
        : 'the dispatcher is disabled in this process by "dispatcher.enabled": false. Call this method in a process with a running dispatcher.',
    );
  }
}

/** Calls `attach` on each transport of this process. An error of a transport fails the startup. */
function attachTransports(
  { destinations, routes, remoteDestinations }: ResolvedOptions,
  modules: ModuleRef,
  unfinished: UnfinishedWork,
): void {
  for (const { name, transport } of destinations.values()) {
    if (remoteDestinations.has(name)) continue;
    const host: TransportHost = {
      destination: name,
      types: routes.typesTo(name),
      findAll: <T>(token: symbol) => findAll<T>(modules, token),
      waitAtShutdown: (work) => unfinished.add(work),
    };
    runIsolated(() => transport.attach?.(host));
  }
}

function findAll<T>(modules: ModuleRef, token: symbol): readonly T[] {
  try {
    return modules.get<T, T>(token, { strict: false, each: true });
  } catch {
    return []; // Nest throws if no module provides the token
  }
}
