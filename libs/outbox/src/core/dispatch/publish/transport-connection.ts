import { ConnectionError } from '../../support/errors.js';
import { waitForAny } from '../../support/linked-signal.js';
import { describeError } from '../../support/log-text.js';
import { halfJitterMs, monotonicMs } from '../../support/timing.js';
import { AT_ONCE, type NextClaim } from '../claim/claim-state.js';
import type { DispatchParts } from '../dispatch-parts.js';
import type { Breakers } from '../retry/breakers.js';

/**
 * Registers the destination and connects its transport before the first claim. A failure pauses only this process,
 * because a shared pause, extended by each failure, would also stop the processes that are connected.
 */
export class TransportConnection {
  isConnected = false;
  private opening: Promise<NextClaim> | undefined;
  private connecting: Promise<void> | undefined;
  private failures = 0;
  /** Monotonic time of the earliest next connection attempt. */
  private retryAt = 0;

  constructor(
    private readonly parts: DispatchParts,
    private readonly breakers: Breakers,
  ) {}

  /** Concurrent callers share one attempt. The result determines when the first claim starts. */
  open(draining: AbortSignal): Promise<NextClaim> {
    this.opening ??= this.tryToOpen(draining).finally(() => {
      this.opening = undefined;
    });
    return this.opening;
  }

  private async tryToOpen(draining: AbortSignal): Promise<NextClaim> {
    const { destination, store, log, random } = this.parts;
    if (this.retryAt > monotonicMs()) return { kind: 'pause', ms: this.retryAt - monotonicMs() };
    try {
      await log.withAvailability('claim', () => store.prepare(destination.name));
    } catch {
      return { kind: 'pause', ms: destination.pauseBaseMs };
    }
    try {
      // An attempt that hung may have succeeded meanwhile.
      if (!this.isConnected) await this.connect(draining);
      return AT_ONCE;
    } catch (error) {
      const { pauseBaseMs, pauseCapMs } = destination;
      const pauseMs = halfJitterMs(Math.min(pauseCapMs, pauseBaseMs * 2 ** Math.min(this.failures, 40)), random);
      this.failures += 1;
      this.retryAt = monotonicMs() + pauseMs;
      this.breakers.reportUnconnected(error);
      log.unreachable(describeError(error), pauseMs);
      return { kind: 'pause', ms: pauseMs };
    }
  }

  /** Callers share one attempt. An attempt that hangs counts as failed, and is awaited again after the pause. */
  private async connect(draining: AbortSignal): Promise<void> {
    const { publishTimeoutMs } = this.parts.destination;
    this.connecting ??= this.startConnecting();
    const over = new AbortController();
    const tooLate = waitForAny(publishTimeoutMs, [draining, over.signal]).then(() => {
      if (!draining.aborted && !over.signal.aborted)
        throw new ConnectionError(`no connection within ${publishTimeoutMs} ms`);
    });
    try {
      await Promise.race([this.connecting, tooLate]);
    } finally {
      over.abort();
    }
  }

  private startConnecting(): Promise<void> {
    const connect = async (): Promise<void> => {
      await this.parts.destination.transport.connect?.();
      this.isConnected = true;
    };
    const connecting = connect().finally(() => {
      this.connecting = undefined;
    });
    connecting.catch(() => undefined); // a late failure has no caller left to handle it
    return connecting;
  }
}
