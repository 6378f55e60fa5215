import type { OutboxHooks, ResolvedDestination } from '../config/index.js';
import { DeliveryError, storableText } from '../errors/index.js';
import { monotonicMs, type Random } from '../runtime/index.js';
import type { BreakerStore } from '../store/destinations/index.js';
import type { DispatchLog } from './dispatch-log.js';
import { rateOf } from './rate-limit.js';

/** A pause is looked at again this often at least: another dispatcher may have reached the destination meanwhile. */
const LONGEST_WAIT_MS = 1000;

export interface TripCause {
  /** The original error, if one was thrown. */
  readonly cause?: unknown;
  readonly isProbe: boolean;
  /** The failures may be those of bad events. The pause then stays short, because good events wait for it. */
  readonly isInferred: boolean;
}

/**
 * Leaves a destination alone while it cannot be reached. The state is shared by all dispatchers (BreakerStore); here is
 * only what this one remembers, so as not to ask at every wake-up.
 */
export class Breaker {
  /** As far as this dispatcher knows. */
  isOpen = false;
  /** How often this dispatcher has opened it. */
  trips = 0;
  /** Failures that arrive together share one statement. */
  private tripping: Promise<number> | undefined;
  /** Monotonic time at which it was last known to be open. */
  private openAt = 0;
  private askAgainAt = 0;
  /** Monotonic time at which a probe of this dispatcher got through last. */
  private reachedAt = Number.NEGATIVE_INFINITY;
  private isReportedOpen = false;
  private failedConnects = 0;
  private isPausedByHand = false;

  constructor(
    private readonly destination: ResolvedDestination,
    private readonly store: BreakerStore,
    private readonly log: DispatchLog,
    private readonly random: Random,
    private readonly hooks: OutboxHooks = {},
  ) {}

  /** Milliseconds for which there is no point in claiming. */
  remainingMs(): number {
    if (this.tripping !== undefined) return LONGEST_WAIT_MS;
    return Math.max(0, this.askAgainAt - monotonicMs());
  }

  /**
   * Whether a probe has got through since `askedAt`, in monotonic ms: that the destination is paused, as an answer to what was
   * asked before, is no longer true.
   */
  hasReachedSince(askedAt: number): boolean {
    return askedAt <= this.reachedAt;
  }

  /** The destination is paused. */
  noteResume(resumeMs: number): void {
    this.isOpen = true;
    this.openAt = monotonicMs();
    this.askAgainAt = monotonicMs() + Math.min(resumeMs, LONGEST_WAIT_MS);
  }

  /** A claim that was sent at `askedAt` found it closed. Returns whether that is news. */
  noteClosed(askedAt: number): boolean {
    if (askedAt <= this.openAt || this.tripping !== undefined) return false;
    this.reportClosed();
    if (!this.isOpen) return false;
    this.isOpen = false;
    return true;
  }

  /** Whether the last claim found that somebody has paused the destination; it is looked at again in a moment. */
  notePausedByHand(isPaused: boolean): void {
    if (isPaused) this.askAgainAt = monotonicMs() + LONGEST_WAIT_MS;
    if (isPaused === this.isPausedByHand) return;
    this.isPausedByHand = isPaused;
    if (isPaused) this.log.pausedByHand();
    else this.log.resumedByHand();
  }

  /**
   * The destination could not be reached.
   *
   * @returns for how long it is left alone, in ms.
   */
  trip(error: string, cause: TripCause): Promise<number> {
    if (this.tripping !== undefined && !cause.isProbe) return this.tripping;
    this.trips += 1;
    this.reportOpened(cause.cause ?? new DeliveryError(error));
    this.tripping = this.open(error, cause).finally(() => {
      this.tripping = undefined;
    });
    return this.tripping;
  }

  private async open(error: string, { isProbe, isInferred }: TripCause): Promise<number> {
    const { destination } = this;
    const { name } = destination;
    // Probes respect the rate limit, and the jitter can halve a pause.
    const pauseBaseMs = Math.max(destination.pauseBaseMs, 2 * (rateOf(destination)?.spacingMs ?? 0));
    const longestMs = Math.max(destination.pauseCapMs, pauseBaseMs);
    const pauseCapMs = isInferred ? Math.min(longestMs, 2 * pauseBaseMs) : longestMs;
    const jitter = this.jitter();
    const pauseMs = await this.written(pauseBaseMs * jitter, () =>
      this.store.trip({
        destination: name,
        isProbe,
        baseMs: pauseBaseMs,
        capMs: pauseCapMs,
        jitter,
        error: storableText(error),
      }),
    );
    if (!this.isOpen || (isProbe && !isInferred)) this.log.unreachable(error, pauseMs);
    this.noteResume(pauseMs);
    return pauseMs;
  }

  /**
   * This process could not connect. Others may be connected, so it waits alone: were it to trip the breaker of all, again
   * and again, none of them would ever come to the end of the pause.
   */
  noteUnconnected(error: string, cause?: unknown): void {
    this.reportOpened(cause);
    const { pauseBaseMs, pauseCapMs } = this.destination;
    const pauseMs = Math.min(pauseCapMs, pauseBaseMs * 2 ** Math.min(this.failedConnects, 40)) * this.jitter();
    this.failedConnects += 1;
    this.log.unreachable(error, pauseMs);
    this.askAgainAt = monotonicMs() + pauseMs;
  }

  /** A probe got through. */
  async close(): Promise<void> {
    await this.tripping;
    await this.written(undefined, () => this.store.close(this.destination.name));
    this.isOpen = false;
    this.askAgainAt = 0;
    this.reachedAt = monotonicMs();
    this.log.reachable();
    this.reportClosed();
  }

  /** A probe found nothing to try. */
  async giveProbeBack(): Promise<void> {
    await this.written(undefined, () => this.store.giveProbeBack(this.destination.name));
    this.noteResume(LONGEST_WAIT_MS);
  }

  private reportOpened(error: unknown): void {
    if (!this.isReportedOpen) this.hooks.onCircuitOpened?.({ destination: this.destination.name, error });
    this.isReportedOpen = true;
  }

  private reportClosed(): void {
    if (this.isReportedOpen) this.hooks.onCircuitClosed?.({ destination: this.destination.name });
    this.isReportedOpen = false;
  }

  private jitter(): number {
    return 0.5 + this.random() / 2;
  }

  /** PostgreSQL may be away too; then nobody claims anything, and the breaker's state is as good as it was. */
  private async written<T>(fallback: T, write: () => Promise<T>): Promise<T> {
    try {
      return await this.log.askingDatabase('breaker', write);
    } catch {
      return fallback;
    }
  }
}
