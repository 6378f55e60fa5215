import type { LoggerService } from '@nestjs/common';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { fullJitterMs, systemRandom, waitFor } from '../../../core/support/timing.js';

const RETRY_BASE_MS = 200;
const RETRY_CAP_MS = 5000;

/** Work that a server repeats for as long as it runs. */
export interface Activity {
  /** Unique within the server; appears in logs and health, for example `receiving from SQS queue "orders"`. */
  readonly name: string;
  /** @param failures how many consecutive steps have failed. */
  step(failures: number): Promise<void>;
  /** The pause between two steps, and the longest back-off. Omitted when the step itself waits. */
  intervalMs?(): number;
}

/** Repeats a server's activities and tracks which of them fail. Each outage and each recovery is logged once. */
export class ServerActivities {
  private readonly problems = new Map<string, string>();

  constructor(private readonly logger: LoggerService) {}

  get problem(): string | undefined {
    return [...this.problems].map(([activity, error]) => `${activity}: ${error}`).join('; ') || undefined;
  }

  /** Resolves after `signal` aborts. Never rejects. */
  async repeat({ name, step, intervalMs }: Activity, signal: AbortSignal): Promise<void> {
    for (let failures = 0; !signal.aborted;) {
      try {
        await step(failures);
        if (signal.aborted) return;
        failures = 0;
        this.succeeded(name);
        if (intervalMs !== undefined) await waitFor(intervalMs(), signal);
      } catch (error) {
        if (signal.aborted) return;
        failures += 1;
        this.failed(name, describeError(error));
        const capMs = Math.min(RETRY_CAP_MS, intervalMs?.() ?? RETRY_CAP_MS);
        await waitFor(fullJitterMs(failures, RETRY_BASE_MS, capMs, systemRandom), signal);
      }
    }
  }

  failed(activity: string, error: string): void {
    if (!this.problems.has(activity)) this.logger.warn(logLine('consumer is down', { activity, error }));
    this.problems.set(activity, error);
  }

  succeeded(activity: string): void {
    if (this.problems.delete(activity)) this.logger.log(logLine('consumer recovered', { activity }));
  }
}
