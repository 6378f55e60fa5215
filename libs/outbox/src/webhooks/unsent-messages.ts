import { Injectable } from '@nestjs/common';
import { DeadLetterService, EventLogService, type ManualChange, OnOutboxEvent, RetryLaterError } from '../index.js';
import { DESTINATION, EndpointChanged } from './webhook-events.js';

export const UNSENT = 'customer-webhooks-unsent';

/** Sends or discards the messages of an endpoint after its change has committed. Repeating either does no harm. */
@Injectable()
export class UnsentMessages {
  constructor(
    private readonly deadLetters: DeadLetterService,
    private readonly events: EventLogService,
  ) {}

  @OnOutboxEvent(UNSENT, EndpointChanged, { transaction: false })
  async onChanged(event: EndpointChanged): Promise<void> {
    const record = { by: 'WebhooksModule', reason: `the endpoint was ${event.change}` };
    await (event.change === 'deleted' ? this.discardAll(event, record) : this.send(event, record));
  }

  private async send(event: EndpointChanged, record: ManualChange): Promise<void> {
    const { endpointId, change, sinceMs = 0, discardSkipped, perSecond } = event;
    const ofEndpoint = { destination: DESTINATION, endpoint: endpointId };
    const retried = await this.events.retryNow(ofEndpoint, record, { perSecond });
    if (change !== 'enabled') return;

    const since = new Date(sinceMs);
    const pace = perSecond === undefined ? {} : { perSecond, delayMs: Math.ceil((retried * 1000) / perSecond) };
    await this.deadLetters.redrive({ ...ofEndpoint, createdAfter: since }, record, { ...pace, allowRepeats: true });
    if (!discardSkipped) return;
    const reason = 'the messages were skipped when the endpoint was enabled';
    await this.deadLetters.discard({ ...ofEndpoint, createdBefore: since }, { ...record, reason });
  }

  private async discardAll({ endpointId }: EndpointChanged, record: ManualChange): Promise<void> {
    // A message has its endpoint's label only after a failure, but always its correlation id.
    const pending = { destination: DESTINATION, correlationId: endpointId };
    const { inFlight } = await this.events.discardPending(pending, record);
    await this.deadLetters.discard({ destination: DESTINATION, endpoint: endpointId }, record);
    if (inFlight > 0) throw new RetryLaterError('a request to the deleted endpoint is still running.', 2000);
  }
}
