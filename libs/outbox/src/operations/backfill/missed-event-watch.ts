import { Logger, type OnApplicationBootstrap } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { isListener } from '../../core/config/resolve-destination.js';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { readAccess } from '../../core/scheduled/scheduled-tables.js';
import { type LocalNotifier, Recurrence } from '../../core/support/background.js';
import { logLine } from '../../core/support/log-text.js';
import type { ShutdownOrder } from '../../core/support/shutdown.js';
import { systemRandom, untilAborted, wallClockMs } from '../../core/support/timing.js';
import { lowestIdAt } from '../partitions/log-layout.js';
import { queryRows } from '../query-rows.js';
import { LogScanClient } from './log-scan-client.js';
import { type Gap, missedEventAdvice } from './missed-event-advice.js';
import { OPEN_GAPS, openGapsSql, sampleScheduledSql } from './missed-events.sql.js';

const CHECK_EVERY_MS = 120_000;
/** The time that a rolling deployment gets to end. */
const DEPLOYMENT_MS = 600_000;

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
  /** Events with lower ids do not count. */
  fromId: string;
  /** At the latest check, events of the type were scheduled without the listener. */
  wasScheduledWithout: boolean;
}

/**
 * Opens a gap for each listener of this process for which another process stores no events, because it does not know the
 * listener. Health and retention read the gap from the database.
 *
 * An event counts only if this process has run from ten minutes before it until ten minutes after it, so a deployment that
 * adds or removes the listener opens none. A check waits for the dispatcher's next poll, so that it does not wake a sleeping
 * database.
 */
export class MissedEventWatch implements OnApplicationBootstrap {
  private readonly logger = new Logger('OutboxListeners');
  private readonly recurrence: Recurrence;
  private expectations: readonly Expectation[] = [];
  private startedAtMs = 0;
  private fromMs = 0;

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

  onApplicationBootstrap(): void {
    const { dispatcher, startUpChecks } = this.parts.options;
    if (!dispatcher.enabled || dispatcher.schedule === false || startUpChecks === 'off') return;
    this.expectations = expectationsOf(this.parts.options);
    this.startedAtMs = wallClockMs();
    this.fromMs = this.startedAtMs + DEPLOYMENT_MS;
    if (this.expectations.length > 0) this.recurrence.start();
  }

  private async check(signal: AbortSignal): Promise<void> {
    await this.nextPoll();
    if (signal.aborted) return;
    const { dataSource, names } = this.parts;
    const client = new LogScanClient(dataSource);
    await this.exemptScheduled(client);
    const untilMs = wallClockMs() - DEPLOYMENT_MS;
    if (untilMs <= this.fromMs) return;
    const values = OPEN_GAPS.values({
      fromId: lowestIdAt(this.fromMs),
      untilId: lowestIdAt(untilMs),
      expectations: JSON.stringify(this.expectations),
      startedAt: new Date(this.startedAtMs),
    });
    const gaps = await queryRows<Gap>(client, openGapsSql(names), values);
    this.fromMs = untilMs;
    for (const gap of gaps) {
      const line = logLine('listener is missing events', { destination: gap.destination });
      this.logger.error(`${line}: ${missedEventAdvice(gap, names.schema)}.`);
    }
  }

  /** Events that were scheduled before the listener existed lack it. Once they are due, they look like any other. */
  private async exemptScheduled(client: SqlClient): Promise<void> {
    const { names } = this.parts;
    const { isGranted, isUsed } = await readAccess(client, names);
    const scheduled = isGranted && isUsed ? await queryRows<Scheduled>(client, sampleScheduledSql(names)) : [];
    for (const one of this.expectations) {
      const isScheduledWithout = scheduled.some(
        ({ type, destinations }) => type === one.type && !destinations.includes(one.listener),
      );
      if (isScheduledWithout || one.wasScheduledWithout) one.fromId = lowestIdAt(wallClockMs());
      one.wasScheduledWithout = isScheduledWithout;
    }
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

function expectationsOf({
  destinations,
  remoteDestinations,
  routes,
  typesRoutedToNone,
}: ResolvedOptions): Expectation[] {
  const listeners = [...destinations.values()].filter((one) => isListener(one) && !remoteDestinations.has(one.name));
  return listeners.flatMap(({ name }) =>
    routes
      .typesTo(name)
      .filter((type) => !isFiltered(routes, type, name) && !typesRoutedToNone.has(type))
      .map((type) => ({ listener: name, type, fromId: lowestIdAt(0), wasScheduledWithout: false })),
  );
}

/** Whether each route of the type to the listener has a `when`. */
function isFiltered(routes: ResolvedOptions['routes'], type: string, listener: string): boolean {
  return (
    routes.conditionalRoutesOf(type)?.every(({ to, when }) => when !== undefined || !to.includes(listener)) ?? false
  );
}
