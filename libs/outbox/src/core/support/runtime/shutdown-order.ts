import { runDetached } from './detached.js';

/** Stops the background work of one application. It is called before any other module is destroyed. */
export class ShutdownOrder {
  private readonly stops: (() => Promise<void>)[] = [];
  private stopped: Promise<unknown> | undefined;

  /** @param onFault receives the error of a stop, which must not keep the application from closing. */
  constructor(private readonly onFault: (error: unknown) => void) {}

  /** @param stop must start nothing more from the moment that it is called, and resolve within its own deadline. */
  stopFirst(stop: () => Promise<void>): void {
    this.stops.push(stop);
  }

  /** Runs all stops together, once. Never rejects. */
  async stopAll(): Promise<void> {
    this.stopped ??= Promise.all(this.stops.map((stop) => runDetached(stop).catch(this.onFault)));
    await this.stopped;
  }
}
