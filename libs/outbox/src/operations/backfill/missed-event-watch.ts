import { Logger, type OnApplicationBootstrap } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { isListener } from '../../core/config/resolve-destination.js';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import { DataSourceClient } from '../../core/database/application-clients.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { readAccess } from '../../core/scheduled/scheduled-tables.js';
import { type LocalNotifier, Recurrence } from '../../core/support/background.js';
import { logLine } from '../../core/support/log-text.js';
import type { ShutdownOrder } from '../../core/support/shutdown.js';
import { systemRandom, untilAborted, wallClockMs } from '../../core/support/timing.js';
import { lowestIdAt } from '../partitions/log-layout.js';
import { queryRows } from '../query-rows.js';
import { WEBHOOK_DESTINATIONS } from './backfill.sql.js';
import { LogScanClient } from './log-scan-client.js';
import { type Gap, missedEventAdvice } from './missed-event-advice.js';
import { DEPLOYMENT_MS, OPEN_GAPS, openGapsSql, sampleScheduledSql } from './missed-events.sql.js';

const CHECK_EVERY_MS = 120_000;

interface Parts {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  readonly options: ResolvedOptions;
  readonly polled: LocalNotifier<void>;
}

interface Scheduled {
  readonly type: string;
  readonly destinations: readonly string[];
}

/** One type of one listener. */
interface Expectation {
  readonly listener: string;
  readonly type: string;
  /** The names to which this process sends the type. */
  readonly routed: readonly string[];
  /** Until then, events that were scheduled without the listener may have become due. */
  exemptUntilMs: number;
}

/**
 * Opens a gap for each listener of this process for which another process has stored no events, because it does not know the
 * listener. Health and retention read the gap from the database.
 *
 * An event counts if this process had started when it was emitted. It is checked ten minutes later, so a deployment that
 * removes the listener opens no gap. A check waits for the dispatcher's next poll, so that it does not wake a sleeping database.
 */
export class MissedEventWatch implements OnApplicationBootstrap {
  private readonly logger = new Logger('OutboxListeners');
  private readonly recurrence: Recurrence;
  private expectations: readonly Expectation[] = [];
  private startedAtMs = 0;
  /** The events before this time have been checked. */
  private checkedUntilMs = 0;
  /** The latest sample. */
  private scheduled: readonly Scheduled[] = [];

  constructor(
    private readonly parts: Parts,
    shutdown: ShutdownOrder,
  ) {
    // A role may lack a grant that only this check needs, and the dispatcher reports an outage.
    const events = { onFailed: () => undefined, onRecovered: () => undefined };
    const check = (signal: AbortSignal): Promise<void> => untilAborted(this.check(signal), signal, () => undefined);
    this.recurrence = new Recurrence(CHECK_EVERY_MS, check, events, systemRandom);
    shutdown.stopFirst(() => this.recurrence.stop());
  }

  /** Call it before the dispatcher starts, because scheduled events can become due before the first check. Never rejects. */
  async prepare(): Promise<void> {
    if (expectationsOf(this.parts.options).length === 0) return;
    // The first check samples again, and the startup checks name the likely causes of a failure.
    this.scheduled = await this.sampleScheduled().catch(() => []);
  }

  onApplicationBootstrap(): void {
    this.startedAtMs = wallClockMs();
    this.checkedUntilMs = this.startedAtMs;
    this.expectations = expectationsOf(this.parts.options);
    if (this.expectations.length > 0) this.recurrence.start();
  }

  private async check(signal: AbortSignal): Promise<void> {
    await this.nextPoll();
    if (signal.aborted) return;
    const { dataSource, names } = this.parts;
    await this.exemptScheduled();
    const untilMs = wallClockMs() - DEPLOYMENT_MS;
    if (untilMs <= this.checkedUntilMs) return;
    const expectations = this.expectations.map((one) => ({ ...one, fromId: lowestIdAt(this.countsFromMs(one)) }));
    const values = OPEN_GAPS.values({
      fromId: lowestIdAt(this.checkedUntilMs),
      untilId: lowestIdAt(untilMs),
      expectations: JSON.stringify(expectations),
      startedAt: new Date(this.startedAtMs),
      deployedId: lowestIdAt(this.startedAtMs + DEPLOYMENT_MS),
    });
    const gaps = await queryRows<Gap>(new LogScanClient(dataSource), openGapsSql(names), values);
    this.checkedUntilMs = untilMs;
    for (const gap of gaps) {
      const line = logLine('listener is missing events', { destination: gap.destination });
      this.logger.error(`${line}: ${missedEventAdvice(gap, names.schema)}.`);
    }
  }

  /** Webhooks cannot be backfilled, so the report of a deployment's gap would leave nothing to repair. */
  private countsFromMs({ listener, exemptUntilMs }: Expectation): number {
    const isWebhook = WEBHOOK_DESTINATIONS.includes(listener);
    return Math.max(exemptUntilMs, this.startedAtMs + (isWebhook ? DEPLOYMENT_MS : 0));
  }

  /** Events that were scheduled before the listener existed lack it. Once they are due, they look like any other. */
  private async exemptScheduled(): Promise<void> {
    const earlier = this.scheduled;
    this.scheduled = await this.sampleScheduled();
    for (const one of this.expectations) {
      const lacksListener = ({ type, destinations }: Scheduled): boolean =>
        type === one.type && !destinations.includes(one.listener);
      if ([...earlier, ...this.scheduled].some(lacksListener)) one.exemptUntilMs = wallClockMs();
    }
  }

  private async sampleScheduled(): Promise<readonly Scheduled[]> {
    const { dataSource, names } = this.parts;
    const { isGranted, isUsed } = await readAccess(new DataSourceClient(dataSource), names);
    return isGranted && isUsed ? queryRows<Scheduled>(new LogScanClient(dataSource), sampleScheduledSql(names)) : [];
  }

  private nextPoll(): Promise<void> {
    return new Promise((resolve) => {
      const unsubscribe = this.parts.polled.subscribe(() => {
        unsubscribe();
        resolve();
      });
    });
  }
}

/** None if this process does not check. */
function expectationsOf(options: ResolvedOptions): Expectation[] {
  const { destinations, remoteDestinations, routes, typesRoutedToNone, dispatcher, startUpChecks } = options;
  if (!dispatcher.enabled || dispatcher.schedule === false || startUpChecks === 'off') return [];
  const listeners = [...destinations.values()].filter(isListener).map(({ name }) => name);
  // A rename keeps the old listener for a while, behind a `when` that is always false.
  const routedNames = (type: string): readonly string[] =>
    routes.destinationsOf(type)?.filter((name) => !(listeners.includes(name) && isFiltered(routes, type, name))) ?? [];
  return listeners
    .filter((listener) => !remoteDestinations.has(listener))
    .flatMap((listener) =>
      routes
        .typesTo(listener)
        .filter((type) => !isFiltered(routes, type, listener) && !typesRoutedToNone.has(type))
        .map((type) => ({ listener, type, routed: routedNames(type), exemptUntilMs: 0 })),
    );
}

/** Whether each route of the type to the listener has a `when`. */
function isFiltered(routes: ResolvedOptions['routes'], type: string, listener: string): boolean {
  return (
    routes.conditionalRoutesOf(type)?.every(({ to, when }) => when !== undefined || !to.includes(listener)) ?? false
  );
}
