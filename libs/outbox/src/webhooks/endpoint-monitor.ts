import { createEvent, type EventHeaders, InvalidEventError, type OutboxService } from '../index.js';
import type { EndpointStore, StoredEndpoint, WebhookEndpoint } from './endpoint-store.js';
import { WebhookEndpointDisabled, WebhookEndpointFailing, WebhookEndpointRecovered } from './webhook-events.js';

/** A little less than the default retry schedule, so that an endpoint is disabled even if it has only one message. */
export const DISABLE_AFTER_MS = 48 * 3_600_000;
/** Longer than a customer's deployment or a short outage, which need no mail. */
const REPORT_AFTER_MS = 3_600_000;

/** What a request has shown about its endpoint. */
export type Verdict = 'works' | 'fails' | 'gone' | 'fails-test' | 'own-fault';

/**
 * Changes the state of an endpoint after a request, and emits the notice in the same transaction:
 *
 * healthy:  a failure makes it `failing`.
 * failing:  a failure after an hour makes it `reported` (WebhookEndpointFailing). A success makes it `healthy`.
 * reported: a failure after `disableAfterMs` makes it `disabled`. A success makes it `healthy` (WebhookEndpointRecovered).
 * disabled: also follows a 410 in any state (WebhookEndpointDisabled). It gets no requests until `enable()`.
 *
 * `enable()` and a new URL start the times again. A failed test message shows in `failingSince`, but starts neither time.
 * Both stand still during a fault of our own.
 */
export class EndpointMonitor {
  private readonly writes = new Map<string, Promise<void>>();

  constructor(
    private readonly store: EndpointStore,
    private readonly outbox: OutboxService,
    private readonly disableAfterMs: number = DISABLE_AFTER_MS,
  ) {}

  /**
   * Equal verdicts share a running write. Each would otherwise hold a connection while it waits for the endpoint's row.
   *
   * @param headers those of the message. A transport runs in an empty async context, so a notice takes them from there.
   */
  record(stored: StoredEndpoint, verdict: Verdict, headers: EventHeaders): Promise<void> {
    const key = `${stored.endpoint.id} ${stored.endpoint.url} ${verdict}`;
    const write = this.writes.get(key) ?? this.write(stored, verdict, headers).finally(() => this.writes.delete(key));
    this.writes.set(key, write);
    return write;
  }

  private write(stored: StoredEndpoint, verdict: Verdict, headers: EventHeaders): Promise<void> {
    switch (verdict) {
      case 'works':
        return this.recordSuccess(stored, headers);
      case 'fails':
        return this.recordFailure(stored.endpoint, headers);
      case 'gone':
        return this.disable(stored.endpoint, 'gone', headers);
      case 'fails-test':
        return this.store.recordFailedTest(stored.endpoint);
      case 'own-fault':
        return this.store.recordOwnFault(stored.endpoint);
    }
  }

  private async recordSuccess(before: StoredEndpoint, headers: EventHeaders): Promise<void> {
    const { endpoint, reportedAt } = (await this.store.recordSuccess(before.endpoint)) ?? before;
    if (reportedAt === undefined) return;
    const notice = createEvent(WebhookEndpointRecovered, subjectOf(endpoint));
    await this.notifyIf(() => this.store.clearReport(endpoint), notice, headers);
  }

  private async recordFailure(endpoint: WebhookEndpoint, headers: EventHeaders): Promise<void> {
    const stored = await this.store.recordFailure(endpoint);
    const failingSince = stored?.endpoint.failingSince;
    if (stored === undefined || failingSince === undefined) return;
    const failingMs = stored.now.getTime() - failingSince.getTime();
    if (failingMs >= this.disableAfterMs) return this.disable(endpoint, 'failing', headers);

    const isReported = stored.reportedAt !== undefined && stored.reportedAt >= failingSince;
    if (isReported || failingMs < Math.min(REPORT_AFTER_MS, this.disableAfterMs / 10)) return;
    const notice = createEvent(WebhookEndpointFailing, {
      ...subjectOf(endpoint),
      failingSince: failingSince.toISOString(),
    });
    await this.notifyIf(() => this.store.markReported(endpoint), notice, headers);
  }

  private disable(endpoint: WebhookEndpoint, reason: 'gone' | 'failing', headers: EventHeaders): Promise<void> {
    const notice = createEvent(WebhookEndpointDisabled, { ...subjectOf(endpoint), reason });
    return this.notifyIf(() => this.store.disable(endpoint, reason), notice, headers);
  }

  /** @param change resolves to false if another request has already made it. */
  private notifyIf(change: () => Promise<boolean>, notice: object, headers: EventHeaders): Promise<void> {
    return this.outbox.transaction(async () => {
      if (!(await change())) return;
      try {
        await this.outbox.emit(notice, { headers });
      } catch (error) {
        // The application's `headers` function may need a request, and there is none here.
        if (!(error instanceof InvalidEventError)) throw error;
        await this.outbox.emit(notice, { headers, moduleHeaders: false });
      }
    });
  }
}

function subjectOf({ id, tenant, url }: WebhookEndpoint): WebhookEndpointRecovered {
  return { endpointId: id, tenant, url };
}
