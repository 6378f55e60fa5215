import type { LockAttempt } from '../../core/database/maintenance-lock.js';
import { isLockTimeout, sqlStateOf } from '../../core/database/sql-state.js';
import { UpkeepPostponedError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { DAY_MS, fullJitterMs, systemRandom, waitFor } from '../../core/support/timing.js';
import { coversDay, type LogLayout, type LogPartition, startOfDay } from './log-layout.js';
import { type PartitionContents, PostgresLogConversion, PostgresPartitionStore } from './postgres-partition-store.js';

/**
 * Emits fail once their ids exceed the temporary bound constraint. If the process dies before the swap, maintenance has
 * this many days to drop the constraint.
 */
const LEGACY_DAYS = 7;
const PAUSE_BASE_MS = 50;
const PAUSE_CAP_MS = 2000;
const DEFAULT_AHEAD_DAYS = 7;
const INSUFFICIENT_PRIVILEGE = '42501';

const TEN_YEARS_MS = 3650 * 86_400_000;

/** The lock timeout for maintenance. */
export interface LockOptions {
  /**
   * Maximum wait for a lock in ms, which also limits how long other transactions queue behind the request; 1 to 60,000,
   * default 200.
   */
  readonly lockTimeoutMs?: number;
}

/** Options for converting the event log to a partitioned table. */
export interface PartitionOptions extends LockOptions {
  /**
   * Maximum attempts for a step that cannot lock the event log, with a random delay of up to 2 s between them; 1 to
   * 10,000, default 50.
   */
  readonly attempts?: number;
}

/** Options for creating and dropping daily partitions. */
export interface MaintainOptions extends LockOptions {
  /** Number of future days to create partitions for; 1 to 60, default 7. */
  readonly aheadDays?: number;
  /** Age in ms at which a fully delivered partition is dropped. If omitted or `Infinity`, no partition is dropped. */
  readonly deliveredForMs?: number;
  /** @internal Retention postpones what its role may not do, because the owner may maintain the partitions separately. */
  readonly onDenied?: OnDenied;
}

/** A partition that could not be dropped or created, with the reason. */
export interface KeptPartition {
  readonly name: string;
  readonly reason: string;
  /** The rows that prevent it from being dropped. */
  readonly contents?: PartitionContents;
}

/** The result of partition maintenance. */
export interface MaintainedPartitions {
  readonly isPartitioned: boolean;
  /** Names of the created partitions. */
  readonly made: readonly string[];
  readonly dropped: readonly string[];
  /** Number of events moved from the default partition to a daily one. */
  readonly moved: number;
  /** Partitions that need an operator's attention, for example because of dead letters. */
  readonly kept: readonly KeptPartition[];
  /** Partitions that could not be locked in time, or that retention's role may not create or drop. The next run tries again. */
  readonly postponed: readonly KeptPartition[];
  /** True if the run stopped because another process holds the maintenance lock. */
  readonly yielded: boolean;
}

/**
 * Manages daily partitions of the event log, so that retention can drop tables instead of deleting rows. A partition is
 * dropped only if it has no undelivered events, dead letters, retained deliveries or events within the retention
 * period. A default partition accepts events that have no daily partition.
 */
export class PartitionService {
  constructor(
    private readonly store: PostgresPartitionStore,
    private readonly conversion: PostgresLogConversion,
  ) {}

  /** Lists the partitions, oldest first. The list is empty if the event log is not partitioned. */
  async list(): Promise<readonly LogPartition[]> {
    return (await this.store.layout()).partitions;
  }

  /**
   * Converts the event log to a partitioned table while emits continue. Existing events, and those of today and the
   * next six days (UTC), share one partition; later days each have their own. It is safe to repeat after a failure or a
   * crash.
   *
   * @param signal stops between two attempts.
   * @returns `already` if the event log was already partitioned.
   * @throws ConfigurationError before any change, listing every obstacle, such as ids that are not version 7 UUIDs.
   */
  async partition(options: PartitionOptions = {}, signal?: AbortSignal): Promise<'partitioned' | 'already'> {
    checkOptions('partition()', options, { lockTimeoutMs: true, attempts: true });
    const timeoutMs = lockTimeoutMs(options.lockTimeoutMs);
    const attempts = wholeNumber('attempts', options.attempts, 50, 1, 10_000);
    const { isPartitioned, nowMs } = await this.store.layout();
    if (isPartitioned) return 'already';
    await this.conversion.requirePossible();
    const untilMs = startOfDay(nowMs) + LEGACY_DAYS * DAY_MS;
    const withRetries = <T>(step: () => Promise<LockAttempt<T>>): Promise<T> => repeat(step, attempts, signal);
    let isSwapped = false;
    try {
      for (;;) {
        if ((await withRetries(() => this.conversion.addBound(untilMs, timeoutMs))) === 'partitioned already') break;
        await withRetries(() => this.conversion.validateBound(timeoutMs));
        const swap = await withRetries(() => this.conversion.swap(untilMs, timeoutMs));
        if (swap === 'not prepared') continue; // another process replaced the constraint with its own
        isSwapped = swap === 'partitioned';
        break;
      }
    } catch (error) {
      await repeat(() => this.conversion.dropBound(timeoutMs), attempts).catch(() => {
        throw new UpkeepPostponedError(
          'partitioning the event log failed and left a temporary check constraint. Run maintain() within six days to remove it, or inserts will fail. Repeat that until its result has nothing in "postponed".',
          error,
        );
      });
      throw error;
    }
    await this.maintain({ lockTimeoutMs: timeoutMs });
    return isSwapped ? 'partitioned' : 'already';
  }

  /**
   * Creates future partitions and drops expired ones that are fully delivered. Concurrent calls are safe: one process
   * does the work and the others return.
   */
  async maintain(options: MaintainOptions = {}, signal?: AbortSignal): Promise<MaintainedPartitions> {
    checkOptions('maintain()', options, { lockTimeoutMs: true, aheadDays: true, deliveredForMs: true, onDenied: true });
    const aheadDays = wholeNumber('aheadDays', options.aheadDays, DEFAULT_AHEAD_DAYS, 1, 60);
    const timeoutMs = lockTimeoutMs(options.lockTimeoutMs);
    const layout = await this.store.layout();
    const report = new Report(layout.isPartitioned, options.onDenied ?? 'throw');
    if (!layout.isPartitioned) {
      await report.take('the log', () => this.conversion.dropBound(timeoutMs));
      return report;
    }
    const today = startOfDay(layout.nowMs);
    for (let day = 0; day <= aheadDays && report.shouldContinue(signal); day += 1) {
      // Every new day needs the same privileges and locks the default partition, so the others would fail too.
      if (report.postponed.length > 0) break;
      await this.makeDay(today + day * DAY_MS, layout, timeoutMs, report);
    }
    if (options.deliveredForMs === undefined || options.deliveredForMs === Infinity) return report;
    const deliveredForMs = ageMs('deliveredForMs', options.deliveredForMs);
    for (const partition of layout.partitions) {
      if (!report.shouldContinue(signal)) break;
      const { to } = partition;
      if (to === undefined || to.getTime() > layout.nowMs - deliveredForMs) continue;
      await this.drop(partition, deliveredForMs, timeoutMs, report);
    }
    if (report.dropped.length > 0) await this.store.pruneWebhookAttempts(deliveredForMs, signal);
    return report;
  }

  private async makeDay(startMs: number, { partitions }: LogLayout, timeoutMs: number, report: Report): Promise<void> {
    if (partitions.some((partition) => coversDay(partition, startMs))) return;
    const name = new Date(startMs).toISOString().slice(0, 10);
    const day = await report.take(name, () => this.store.makeDay(startMs, timeoutMs));
    if (day?.outcome === 'crowded') {
      const reason = `at least ${day.atLeast} events of that day are in the default partition, too many to move: they stay there until retention removes them`;
      report.kept.push({ name, reason });
    } else if (day?.outcome === 'made') {
      report.made.push(day.name);
      report.moved += day.moved;
    }
  }

  private async drop(partition: LogPartition, ageMs: number, timeoutMs: number, report: Report): Promise<void> {
    const { name } = partition;
    const drop = await report.take(name, () => this.store.drop(partition, ageMs, timeoutMs));
    if (drop?.outcome === 'dropped') report.dropped.push(name);
    else if (drop?.outcome === 'in use') report.postponed.push({ name, reason: `in use by ${drop.by}` });
    else if (drop?.outcome === 'kept')
      report.kept.push({ name, reason: reasonOf(drop.contents), contents: drop.contents });
  }
}

/** What to do with a step for which the role lacks a privilege. */
type OnDenied = 'throw' | 'postpone';

class Report implements MaintainedPartitions {
  readonly made: string[] = [];
  readonly dropped: string[] = [];
  readonly kept: KeptPartition[] = [];
  readonly postponed: KeptPartition[] = [];
  moved = 0;
  yielded = false;
  readonly #onDenied: OnDenied;

  constructor(
    readonly isPartitioned: boolean,
    onDenied: OnDenied,
  ) {
    this.#onDenied = onDenied;
  }

  shouldContinue(signal: AbortSignal | undefined): boolean {
    return !this.yielded && signal?.aborted !== true;
  }

  /** Returns the step's result, or undefined if another process is maintaining the partitions or the step is postponed. */
  async take<T>(name: string, step: () => Promise<LockAttempt<T>>): Promise<T | undefined> {
    try {
      const taken = await step();
      if (taken.isOurs) return taken.result;
      this.yielded = true;
    } catch (error) {
      const isDenied = this.#onDenied === 'postpone' && sqlStateOf(error) === INSUFFICIENT_PRIVILEGE;
      if (!isDenied && !isLockTimeout(error)) throw error;
      const reason = isDenied
        ? `${describeError(error)}; run PartitionService.maintain({ deliveredForMs }) as the owner of the tables, who needs CREATE on their schema`
        : 'lock timeout exceeded';
      this.postponed.push({ name, reason });
    }
    return undefined;
  }
}

/**
 * Retries a step while another process is maintaining the partitions or the locks are taken.
 *
 * @throws UpkeepPostponedError after the last attempt.
 */
async function repeat<T>(step: () => Promise<LockAttempt<T>>, attempts: number, signal?: AbortSignal): Promise<T> {
  const pause = signal ?? new AbortController().signal;
  let cause: unknown;
  for (let attempt = 1; attempt <= attempts; attempt += 1) {
    try {
      const taken = await step();
      if (taken.isOurs && taken.result !== 'in use') return taken.result;
    } catch (error) {
      if (!isLockTimeout(error)) throw error;
      cause = error;
    }
    await waitFor(fullJitterMs(attempt, PAUSE_BASE_MS, PAUSE_CAP_MS, systemRandom), pause);
    signal?.throwIfAborted();
  }
  throw new UpkeepPostponedError(
    `could not lock an outbox table after ${attempts} attempts, because of long transactions or maintenance by another process. Try again when they have finished.`,
    cause,
  );
}

function reasonOf({ undelivered, deadLetters, kept, young }: PartitionContents): string {
  return [
    [undelivered, 'undelivered'],
    [deadLetters, 'dead letters'],
    [kept, 'delivered and kept'],
    [young, 'within the retention period'],
  ]
    .filter(([count]) => count !== 0)
    .map(([count, what]) => `${count} ${what}`)
    .join(', ');
}

export const ageMs = (name: string, given: number): number => wholeNumber(name, given, 0, 0, TEN_YEARS_MS);

export const lockTimeoutMs = (given: number | undefined): number => wholeNumber('lockTimeoutMs', given, 200, 1, 60_000);
