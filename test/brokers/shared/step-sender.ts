import { IsString } from 'class-validator';
import { AggregateId, OutboxEvent, type Transport } from 'nestjs-transactional-outbox';
import { drain, FaultyTransport } from 'nestjs-transactional-outbox/testing';
import { startOutboxApp } from '../../support/outbox-app.js';
import { closedAfterTest } from './server-harness.js';

export const STEPS = ['a1', 'a2', 'a3', 'a4'];

/** The option `ordered` of the class and of the destination. */
export interface OrderOptions {
  readonly ofClass?: boolean;
  readonly ofDestination?: boolean;
}

export const OPT_OUTS: readonly OrderOptions[] = [
  { ofClass: false },
  { ofDestination: false },
  { ofClass: true, ofDestination: false },
];

/** Emits the `STEPS` of one aggregate, and delivers them through an outbox. The first publish of `a1` fails. */
export async function sendSteps(transport: Transport, { ofClass, ofDestination }: OrderOptions = {}): Promise<void> {
  @OutboxEvent('order.placed', { aggregate: 'order', ordered: ofClass })
  class Placed {
    @AggregateId()
    orderId = 'a';

    @IsString()
    step: string;
  }
  const faulty = new FaultyTransport(transport);
  faulty.answerNext(1, { kind: 'retry', error: 'the broker is busy' });
  const destinations = { memory: { transport: faulty, ordered: ofDestination } };
  const { outbox, module } = closedAfterTest(await startOutboxApp({ events: [Placed], outbox: { destinations } }));
  for (const step of STEPS) await outbox.transaction(() => outbox.emit(Object.assign(new Placed(), { step })));
  await drain(module, { retries: 'now', timeoutMs: 25_000 });
}
