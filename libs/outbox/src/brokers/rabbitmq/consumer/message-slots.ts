import type { AmqpMessage } from '../../../formats/message.js';

interface Waiter {
  readonly tag: number;
  readonly start: () => void;
}

/**
 * Lets no more messages of a channel run than its prefetch limit allows, although extra consumers deliver more. A message
 * has a slot from its arrival until it is settled, unless it gives the slot up while it waits.
 */
export class MessageSlots {
  private readonly running = new Set<number>();
  private readonly arrivals: Waiter[] = [];
  private readonly retries: Waiter[] = [];
  private isTurnOfRetries = false;

  /** @param isNeeded false while RabbitMQ alone keeps to the limit. */
  constructor(
    private limit: number,
    private readonly isNeeded: () => boolean,
  ) {}

  /** Returns undefined if the message may run now. */
  take(message: AmqpMessage, kind: 'arrivals' | 'retries'): Promise<void> | undefined {
    const tag = deliveryTagOf(message);
    if (this.running.has(tag)) return undefined;
    const mustWait = this[kind].length > 0 || (this.running.size >= this.limit && this.isNeeded());
    if (mustWait) return new Promise((start) => this[kind].push({ tag, start }));
    this.running.add(tag);
    return undefined;
  }

  release(message: AmqpMessage): void {
    this.running.delete(deliveryTagOf(message));
    this.startWaiters();
  }

  /** For a call that settles several messages: all up to this one, or all. */
  releaseUpTo(message?: AmqpMessage): void {
    for (const tag of this.running)
      if (message === undefined || tag <= deliveryTagOf(message)) this.running.delete(tag);
    this.startWaiters();
  }

  /** Ends every wait, when the channel has closed. */
  lift(): void {
    this.limit = Number.POSITIVE_INFINITY;
    this.startWaiters();
  }

  /** Arrivals and retries take turns, because many retries would otherwise hold back the message that they wait for. */
  private startWaiters(): void {
    while (this.running.size < this.limit) {
      const [first, second] = this.isTurnOfRetries ? [this.retries, this.arrivals] : [this.arrivals, this.retries];
      const next = first.shift() ?? second.shift();
      if (next === undefined) return;
      this.isTurnOfRetries = !this.isTurnOfRetries;
      this.running.add(next.tag);
      next.start();
    }
  }
}

function deliveryTagOf({ fields }: AmqpMessage): number {
  return fields.deliveryTag ?? 0;
}
