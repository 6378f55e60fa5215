import { runDetached } from './detached.js';
import type { Random } from './random.js';
import { waitFor } from './wait.js';

const LONGEST_FIRST_WAIT_MS = 60_000;
/** Jitter shortens the interval between runs to no less than this fraction. */
const SHORTEST_SHARE = 0.75;

interface RecurrenceEvents {
  /** Called for the first of consecutive failures. */
  readonly onFailed: (error: unknown) => void;
  readonly onRecovered: () => void;
}

/**
 * Runs a function periodically until it is stopped, with jitter, so that processes which started together do not work
 * together. A failure does not end it.
 */
export class Recurrence {
  private readonly stopping = new AbortController();
  private running: Promise<void> | undefined;
  private isFailing = false;

  constructor(
    private readonly everyMs: number,
    private readonly work: (signal: AbortSignal) => Promise<void>,
    private readonly events: RecurrenceEvents,
    private readonly random: Random,
  ) {}

  start(): void {
    this.running ??= runDetached(() => this.repeat());
  }

  /** Resolves when the work that is being done has ended. Never rejects. */
  async stop(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  private async repeat(): Promise<void> {
    const { signal } = this.stopping;
    await waitFor(this.random() * Math.min(this.everyMs, LONGEST_FIRST_WAIT_MS), signal);
    while (!signal.aborted) {
      await this.once(signal);
      await waitFor(this.everyMs * (SHORTEST_SHARE + this.random() * (1 - SHORTEST_SHARE)), signal);
    }
  }

  private async once(signal: AbortSignal): Promise<void> {
    try {
      await this.work(signal);
      if (this.isFailing) this.events.onRecovered();
      this.isFailing = false;
    } catch (error) {
      if (!this.isFailing) this.events.onFailed(error);
      this.isFailing = true;
    }
  }
}
