import { ConnectionError, describeError } from '../errors/index.js';
import { waitFor } from '../runtime/index.js';
import type { DispatchParts } from './dispatch-parts.js';

/** Registers the destination and connects its transport before the first claim. */
export class TransportConnection {
  isConnected = false;
  private connecting: Promise<void> | undefined;

  constructor(private readonly parts: DispatchParts) {}

  /** A failure pauses only this process. */
  async open(draining: AbortSignal): Promise<boolean> {
    if (this.isConnected) return true;
    const { destination, store, breaker, log } = this.parts;
    try {
      await log.askingDatabase('claim', () => store.prepare(destination.name));
    } catch {
      return false;
    }
    try {
      // Somebody else who asked may have connected it during that look.
      if (!this.isConnected) await this.connect(draining);
    } catch (error) {
      breaker.noteUnconnected(describeError(error), error);
    }
    return this.isConnected;
  }

  /** One attempt at a time, whoever asks. One that hangs counts as failed, and is waited for again after the pause. */
  private async connect(draining: AbortSignal): Promise<void> {
    const { publishTimeoutMs } = this.parts.destination;
    this.connecting ??= this.startConnecting();
    const over = new AbortController();
    const tooLate = waitFor(publishTimeoutMs, AbortSignal.any([draining, over.signal])).then(() => {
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
    const connecting = (async () => {
      try {
        await this.parts.destination.transport.connect?.();
        this.isConnected = true;
      } finally {
        this.connecting = undefined;
      }
    })();
    connecting.catch(() => undefined); // reported to whoever waits; nobody may wait any more when it fails late
    return connecting;
  }
}
