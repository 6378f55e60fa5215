import type { ConsumerInfo, JsMsg } from '@nats-io/jetstream';
import { monotonicMs } from '../../../core/support/runtime/clock.js';

/**
 * NATS delivers new messages while older ones are still assigned to a dead process or were lost with a connection. That
 * shows as a gap in the delivery sequence. Messages are then withheld until every unacknowledged one is in this process.
 */
export class DeliveryGaps {
  private readonly withheld: JsMsg[] = [];
  private nextDelivery: number | undefined;
  private waitingSinceMs: number | undefined;

  get isOpen(): boolean {
    return this.nextDelivery === undefined;
  }

  /** Milliseconds since the first call for the current gap. */
  waitedMs(): number {
    this.waitingSinceMs ??= monotonicMs();
    return monotonicMs() - this.waitingSinceMs;
  }

  /** False if the message is withheld. */
  admit(message: JsMsg): boolean {
    const { deliverySequence } = message.info;
    this.nextDelivery = deliverySequence === this.nextDelivery ? deliverySequence + 1 : undefined;
    if (this.isOpen) this.withheld.push(message);
    return !this.isOpen;
  }

  /** Call it when no message is missing. Returns the withheld ones in stream order. */
  close({ delivered }: ConsumerInfo): JsMsg[] {
    const messages = this.reset();
    this.nextDelivery = delivered.consumer_seq + 1;
    return messages;
  }

  /** Removes and returns the withheld messages, and assumes a gap. */
  reset(): JsMsg[] {
    this.nextDelivery = undefined;
    this.waitingSinceMs = undefined;
    return this.withheld.splice(0).sort((one, other) => one.seq - other.seq);
  }
}
