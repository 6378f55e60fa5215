import { Injectable } from '@nestjs/common';
import { DeadLetterService, EventLogService, OnOutboxEvent, RetryLaterError } from '../index.js';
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
  async onChanged({ endpointId, change, sinceMs = 0 }: EndpointChanged): Promise<void> {
    const record = { by: 'WebhooksModule', reason: `the endpoint was ${change}` };
    const ofEndpoint = { destination: DESTINATION, endpoint: endpointId };
    if (change !== 'deleted') {
      await this.events.retryNow(ofEndpoint, record);
      if (change === 'enabled')
        await this.deadLetters.redrive({ ...ofEndpoint, createdAfter: new Date(sinceMs) }, record);
      return;
    }
    // A message has its endpoint's label only after a failure, but always its correlation id.
    const pending = { destination: DESTINATION, correlationId: endpointId };
    const { inFlight } = await this.events.discardPending(pending, record);
    await this.deadLetters.discard(ofEndpoint, record);
    if (inFlight > 0) throw new RetryLaterError('a request to the deleted endpoint is still running.', 2000);
  }
}
