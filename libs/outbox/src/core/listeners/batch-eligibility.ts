import { Logger } from '@nestjs/common';
import type { ReceivedEvent } from '../event/envelope.js';
import { monotonicMs } from '../support/timing.js';

/** A slow service can recover, so its events are tried together again after this time. */
const SLOW_FOR_MS = 60_000;

/**
 * Which events of a listener with `batch.isolate` may share a call. They may as long as nothing of one event, such as its
 * tenant, can reach another. That rules out:
 *
 * - Guards and interceptors. They run once for a call, so all of its events would get the context that they create.
 * - Statements for a single event. Any of them can change a setting of the transaction, for example in a stored function.
 */
export class BatchEligibility {
  private isRuledOut = false;
  /** By event type, in monotonic time. */
  private readonly aloneUntilMs = new Map<string, number>();

  constructor(
    private readonly where: string,
    private readonly hasEnhancers: boolean,
  ) {}

  allows({ type }: ReceivedEvent): boolean {
    if (this.hasEnhancers && !this.isRuledOut) {
      new Logger('Inbox').log(`${this.where} has guards or interceptors, so each event gets its own call.`);
      this.ruleOut();
    }
    return !this.isRuledOut && monotonicMs() >= (this.aloneUntilMs.get(type) ?? 0);
  }

  ruleOut(): void {
    this.isRuledOut = true;
  }

  ruleOutType({ type }: ReceivedEvent): void {
    this.aloneUntilMs.set(type, Number.POSITIVE_INFINITY);
  }

  noteSlow(event: ReceivedEvent): void {
    if (this.allows(event)) this.aloneUntilMs.set(event.type, monotonicMs() + SLOW_FOR_MS);
  }
}
