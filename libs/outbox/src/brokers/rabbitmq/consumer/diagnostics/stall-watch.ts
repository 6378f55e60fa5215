import { Logger } from '@nestjs/common';
import { halfJitterMs, systemRandom } from '../../../../core/support/timing.js';
import type { AmqpMessage } from '../../../../formats/message.js';

/** A check follows after 50 to 100% of this time. At a fixed time, it could always coincide with a retry. */
const CHECK_MS = 2000;
const WARNED_SERVERS = new WeakSet<object>();

/** Warns once for a server when waiting events fill the prefetch limit of its channel. */
export class StallWatch {
  private readonly waiting = new Set<AmqpMessage>();
  /** Stays set after the warning. */
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly server: { readonly queue: string },
    private readonly limit: number,
    private readonly consumer: { countsTowardLimit(message: AmqpMessage): boolean },
  ) {}

  /** Counts a message as waiting until `wait` settles. */
  noteWait(message: AmqpMessage, wait: Promise<unknown>): void {
    this.waiting.add(message);
    void Promise.allSettled([wait]).then(() => this.waiting.delete(message));
    if (this.timer !== undefined || this.waiting.size < this.limit) return;
    this.timer = setTimeout(
      () => {
        const counted = [...this.waiting].filter((one) => this.consumer.countsTowardLimit(one));
        if (counted.length >= this.limit) return this.warn();
        this.timer = undefined;
      },
      halfJitterMs(CHECK_MS, systemRandom),
    ).unref();
  }

  private warn(): void {
    if (WARNED_SERVERS.has(this.server)) return;
    WARNED_SERVERS.add(this.server);
    new Logger('Inbox').warn(
      `events that wait for a retry fill "prefetchCount" (${this.limit}) of RabbitMQ queue "${this.server.queue}". Later messages may wait until one of them succeeds or is parked. See "Events that wait" in docs/transports/rabbitmq.md.`,
    );
  }
}
