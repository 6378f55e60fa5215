import type { HandlerSlots } from '../../../event/index.js';

interface ConsumerState {
  running: number;
  readonly waiting: Set<() => void>;
}

/**
 * Limits how many listeners run at once, because each holds a connection of the application's pool. A free slot goes to
 * the consumer that has the fewest, and one of several consumers never takes all of them.
 */
export class ListenerSlots implements HandlerSlots {
  /** Least recently served first. */
  private readonly consumers = new Map<string, ConsumerState>();
  private readonly limitPerConsumer: number;
  private running = 0;

  constructor(
    private readonly limit: number,
    consumerCount: number,
  ) {
    this.limitPerConsumer = consumerCount > 1 ? Math.max(1, limit - 1) : limit;
  }

  acquire(consumer: string, signal: AbortSignal): Promise<(() => void) | undefined> {
    if (signal.aborted) return Promise.resolve(undefined);
    const { waiting } = this.stateOf(consumer);
    return new Promise((resolve) => {
      const leave = (): void => {
        waiting.delete(leave);
        signal.removeEventListener('abort', leave);
        resolve(signal.aborted ? undefined : this.occupy(consumer));
      };
      signal.addEventListener('abort', leave);
      waiting.add(leave);
      this.admitNext();
    });
  }

  occupy(consumer: string): () => void {
    const state = this.stateOf(consumer);
    this.consumers.delete(consumer);
    this.consumers.set(consumer, state);
    state.running += 1;
    this.running += 1;
    return () => {
      state.running -= 1;
      this.running -= 1;
      this.admitNext();
    };
  }

  private admitNext(): void {
    if (this.running >= this.limit) return;
    const [next] = [...this.consumers.values()]
      .filter(({ running, waiting }) => waiting.size > 0 && running < this.limitPerConsumer)
      .sort((one, other) => one.running - other.running);
    const [admit] = next?.waiting ?? [];
    admit?.();
  }

  private stateOf(consumer: string): ConsumerState {
    const state = this.consumers.get(consumer) ?? { running: 0, waiting: new Set() };
    this.consumers.set(consumer, state);
    return state;
  }
}
