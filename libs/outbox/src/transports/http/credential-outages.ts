import { type PublishOutcome, withCause } from '../publish-outcome.js';
import { deferral } from './host-breakers.js';

const MOST_REMEMBERED = 10_000;

/**
 * Treats a failed token or certificate as an outage, even if only one event is waiting. With a fixed URL, the event spends
 * an attempt only if a request that began after its previous failure has succeeded.
 */
export class CredentialOutages {
  /** By event: the number of requests that had begun at its last failure. */
  private readonly failedAt = new Map<string, number>();
  private begun = 0;
  private lastDelivered = 0;

  /** @param delayMs Set for a `url` function, where one receiver must not pause the others. */
  constructor(private readonly delayMs: number | undefined) {}

  async observe(request: () => Promise<PublishOutcome>): Promise<PublishOutcome> {
    this.begun += 1;
    const number = this.begun;
    const outcome = await request();
    if (outcome.kind === 'delivered') this.lastDelivered = Math.max(this.lastDelivered, number);
    return outcome;
  }

  failed(eventId: string, error: string, cause: unknown): PublishOutcome {
    if (this.delayMs !== undefined) return withCause(deferral(error, this.delayMs), cause);
    const previous = this.failedAt.get(eventId) ?? this.begun;
    if (this.failedAt.size >= MOST_REMEMBERED) this.failedAt.clear();
    this.failedAt.set(eventId, this.begun);
    return withCause({ kind: this.lastDelivered > previous ? 'retry' : 'unreachable', error }, cause);
  }
}
