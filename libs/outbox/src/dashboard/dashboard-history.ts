import { Logger, type OnApplicationShutdown } from '@nestjs/common';
import { runDetached } from '../core/support/background.js';
import { describeError, logLine } from '../core/support/log-text.js';
import { waitFor, wallClockMs } from '../core/support/timing.js';
import type { DashboardFigures, DestinationFigures } from './dashboard-figures.js';

/** A visible page requests samples every five seconds. */
const IDLE_AFTER_MS = 12_000;
const KEPT_MS = 3_600_000;
/** A sample may reuse the count that an open page has just requested. */
const MAX_CACHE_AGE_MS = 1000;

export interface Sample {
  readonly atMs: number;
  /** By destination: deliveries per second since the previous sample (null if unknown), and the lag in ms. */
  readonly destinations: Readonly<Record<string, readonly [perSecond: number | null, oldestMs: number]>>;
}

/**
 * Samples the figures for the charts while a page is open, and keeps the last hour in memory. A failed sample leaves a gap.
 */
export class DashboardHistory implements OnApplicationShutdown {
  private readonly logger = new Logger('OutboxDashboard');
  private readonly stopping = new AbortController();
  private readonly samples: Sample[] = [];
  private counted = new Map<string, { readonly delivered: number; readonly atMs: number }>();
  private requestedAtMs = 0;
  private isFailing = false;
  private running: Promise<void> | undefined;

  constructor(
    private readonly figures: Pick<DashboardFigures, 'read'>,
    readonly sampleEveryMs: number,
  ) {}

  async onApplicationShutdown(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  /** Returns the samples after a time, oldest first. Starts or prolongs sampling. */
  since(atMs: number): readonly Sample[] {
    this.requestedAtMs = wallClockMs();
    this.running ??= runDetached(() => this.run(this.stopping.signal));
    return this.samples.filter((sample) => sample.atMs > atMs);
  }

  private async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted && wallClockMs() - this.requestedAtMs < IDLE_AFTER_MS) {
      await this.takeSample();
      await waitFor(this.sampleEveryMs, signal);
    }
    this.counted.clear();
    this.running = undefined;
  }

  private async takeSample(): Promise<void> {
    try {
      this.keep(wallClockMs(), await this.figures.read({ maxAgeMs: MAX_CACHE_AGE_MS }));
      this.isFailing = false;
    } catch (error) {
      if (!this.isFailing)
        this.logger.warn(logLine('could not sample dashboard metrics, retrying', { error: describeError(error) }));
      this.isFailing = true;
    }
  }

  private keep(atMs: number, figures: readonly DestinationFigures[]): void {
    const destinations = figures.map(({ name, delivered, oldestUndeliveredMs = 0 }) => {
      const before = this.counted.get(name);
      const perSecond = before === undefined ? null : rate(delivered - before.delivered, atMs - before.atMs);
      return [name, [perSecond, Math.round(oldestUndeliveredMs)] as const] as const;
    });
    this.counted = new Map(figures.map(({ name, delivered }) => [name, { delivered, atMs }]));
    this.samples.push({ atMs, destinations: Object.fromEntries(destinations) });
    while ((this.samples[0]?.atMs ?? atMs) < atMs - KEPT_MS) this.samples.shift();
  }
}

function rate(count: number, ms: number): number | null {
  return ms > 0 ? Math.max(0, Math.round((count * 10_000) / ms) / 10) : null;
}
