import { Logger, type OnApplicationBootstrap } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { isListener } from '../../core/config/resolve-destination.js';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { type LocalNotifier, Recurrence } from '../../core/support/background.js';
import { logLine } from '../../core/support/log-text.js';
import type { ShutdownOrder } from '../../core/support/shutdown.js';
import { systemRandom, untilAborted, wallClockMs } from '../../core/support/timing.js';
import { lowestIdAt } from '../partitions/log-layout.js';
import { LogScanClient } from './log-scan-client.js';
import { missedEventAdvice } from './missed-event-advice.js';
import { sampleEventsSql, sampleScheduledSql } from './missed-events.sql.js';

/** The time between two checks, and the time that a rolling deployment gets to end. */
const TEN_MINUTES_MS = 600_000;

interface Parts {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  readonly options: ResolvedOptions;
  readonly polled: LocalNotifier<void>;
}

interface Sampled {
  readonly type: string;
  readonly destinations: readonly string[];
  readonly count: number;
}

/** One type of one listener. */
interface Expectation {
  readonly listener: string;
  readonly type: string;
  /** Since the listener last got such an event. */
  missed: number;
  /** The latest sample with this type had an event for the listener. */
  wasMet: boolean;
}

/**
 * Warns once about each listener of this process for which another process stores no events, because it does not know
 * the listener. Each check samples the events since the previous one, and changes nothing.
 *
 * A check waits for the dispatcher's next poll, so that it does not wake a sleeping database. A listener that has been
 * getting a type must miss it in two checks, because a deployment that removes the listener looks the same for a while.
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
    this.recurrence = new Recurrence(TEN_MINUTES_MS, check, events, systemRandom);
    shutdown.stopFirst(() => this.recurrence.stop());
  }

  onApplicationBootstrap(): void {
    const { dispatcher, startUpChecks } = this.parts.options;
    if (!dispatcher.enabled || dispatcher.schedule === false || startUpChecks === 'off') return;
    this.expectations = expectationsOf(this.parts.options);
    this.startedAtMs = wallClockMs();
    this.fromMs = this.startedAtMs + TEN_MINUTES_MS;
    if (this.expectations.length > 0) this.recurrence.start();
  }

  private async check(signal: AbortSignal): Promise<void> {
    if (this.expectations.length === 0) return;
    await this.nextPoll();
    const untilMs = wallClockMs();
    if (signal.aborted || untilMs <= this.fromMs) return;
    const { names } = this.parts;
    const types = this.expectations.map(({ type }) => type);
    const stored = await this.sample(sampleEventsSql(names), [lowestIdAt(this.fromMs), lowestIdAt(untilMs), types]);
    const unmet = this.expectations.filter((one) => countMissed(stored, one) > 0 && !isMet(stored, one));
    // Events that were scheduled before the listener existed lack it, although the emitting process may know it now.
    const scheduled = unmet.length === 0 ? [] : await this.sample(sampleScheduledSql(names), []);
    this.fromMs = untilMs;

    for (const one of this.expectations) if (isMet(stored, one)) Object.assign(one, { missed: 0, wasMet: true });
    const unexplained = unmet.filter((one) => !scheduled.some((events) => lacksListener(events, one)));
    const listeners = new Set(unexplained.flatMap(({ listener, wasMet }) => (wasMet ? [] : listener)));
    for (const one of unexplained) Object.assign(one, { missed: one.missed + countMissed(stored, one), wasMet: false });
    for (const listener of listeners) this.warnAbout(listener);
  }

  private nextPoll(): Promise<void> {
    return new Promise((resolve) => {
      const unsubscribe = this.parts.polled.subscribe(() => {
        unsubscribe();
        resolve();
      });
    });
  }

  private async sample(sql: string, values: readonly unknown[]): Promise<readonly Sampled[]> {
    const { rows } = await new LogScanClient(this.parts.dataSource).query(sql, values);
    return rows as unknown as Sampled[]; // the columns of the statements
  }

  private warnAbout(listener: string): void {
    const missing = this.expectations.filter((one) => one.listener === listener && one.missed > 0);
    this.expectations = this.expectations.filter((one) => one.listener !== listener);
    const line = logLine('listener is missing events', {
      destination: listener,
      types: missing.map(({ type }) => type).join(', '),
      atLeast: missing.reduce((sum, { missed }) => sum + missed, 0),
    });
    const { options, names } = this.parts;
    this.logger.warn(
      `${line}. ${missedEventAdvice(listener, options.routes, names.schema, new Date(this.startedAtMs))}`,
    );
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
      .filter((type) => routes.conditionalRoutesOf(type) === undefined && !typesRoutedToNone.has(type))
      .map((type) => ({ listener: name, type, missed: 0, wasMet: false })),
  );
}

function lacksListener(events: Sampled, { listener, type }: Expectation): boolean {
  return events.type === type && !events.destinations.includes(listener);
}

function isMet(stored: readonly Sampled[], expectation: Expectation): boolean {
  return stored.some((events) => events.type === expectation.type && !lacksListener(events, expectation));
}

function countMissed(stored: readonly Sampled[], expectation: Expectation): number {
  return stored.reduce((sum, events) => sum + (lacksListener(events, expectation) ? events.count : 0), 0);
}
