import type { ConsumerHealth } from '../../../core/inbox/consumer-health.js';
import { runDetached } from '../../../core/support/background.js';
import type { Holder, HoldStore } from './hold-store.js';

/** Another process can end a hold, and can begin one while this process is on standby. */
const WHILE_HELD_MS = 5000;
const OTHERWISE_MS = 60_000;
const MAX_LISTED_HOLDERS = 10;

/** Keeps the health of a process informed of the aggregates that its consumers hold. */
export class HoldWatch {
  private consumers: readonly string[] = [];
  private reading: Promise<void> = Promise.resolve();
  private timer: NodeJS.Timeout | undefined;
  /** Whether a reading is queued and has not begun. */
  private isQueued = false;

  constructor(
    private readonly store: HoldStore,
    private readonly health: ConsumerHealth,
    private readonly stopping: AbortSignal,
  ) {
    stopping.addEventListener('abort', () => clearTimeout(this.timer));
  }

  /** @param consumers those of this process that have a broker's handler. */
  start(consumers: readonly string[]): Promise<void> {
    this.consumers = consumers;
    return this.refresh();
  }

  /** A further hold can wait for the next reading, because it does not change the status. */
  noteHold(): void {
    if (this.health.heldAggregates.length === 0) void this.refresh();
  }

  /** Never rejects. While the database is unavailable, the last reading stays. */
  refresh(): Promise<void> {
    if (this.consumers.length === 0 || this.isQueued) return this.reading;
    this.isQueued = true;
    this.reading = runDetached(() => this.reading.then(() => this.read()));
    return this.reading;
  }

  private async read(): Promise<void> {
    const { health, stopping } = this;
    this.isQueued = false;
    if (stopping.aborted) return;
    health.heldAggregates = await this.describeHolds().catch(() => health.heldAggregates);
    clearTimeout(this.timer);
    if (stopping.aborted) return;
    this.timer = setTimeout(
      () => this.refresh(),
      health.heldAggregates.length > 0 ? WHILE_HELD_MS : OTHERWISE_MS,
    ).unref();
  }

  private async describeHolds(): Promise<string[]> {
    const reasons: string[] = [];
    for (const consumer of this.consumers) {
      const { holders, total } = await this.store.holders(consumer, MAX_LISTED_HOLDERS);
      reasons.push(...holders.map(describeHolder));
      if (total > holders.length) reasons.push(`${total} aggregates are blocked at consumer "${consumer}"`);
    }
    return reasons;
  }
}

function describeHolder({ consumer, id, messageId, followers }: Holder): string {
  return `parked message ${id} (event ${messageId}) blocks its aggregate at consumer "${consumer}", with ${followers} waiting. Redrive it, after fixing any error that it shows`;
}
