import { runDetached } from './detached.js';

/**
 * Tells listeners in this process that something happened. A hint only: nothing may depend on its arrival. Listeners do not
 * see the async context of the caller.
 */
export class Signal<T> {
  private readonly listeners = new Set<(value: T) => void>();

  /** @param onFault receives a listener's error, which must affect neither the caller nor other listeners. */
  constructor(private readonly onFault: (error: unknown) => void) {}

  subscribe(listener: (value: T) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Never throws. */
  announce(value: T): void {
    for (const listener of this.listeners) {
      try {
        runDetached(() => listener(value));
      } catch (error) {
        this.onFault(error);
      }
    }
  }
}
