import { Injectable } from '@nestjs/common';
import { trace } from '@opentelemetry/api';
import { OnOutboxEvent, OutboxDispatcher } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished } from 'vitest';
import { Telemetry } from '../../support/telemetry.js';
import { ItemSold, routedTo, sell, useApplications } from '../listeners/listener-app.js';

const { start } = useApplications();

@Injectable()
class Totals {
  spanId: string | undefined;

  @OnOutboxEvent('totals', ItemSold, { batch: {} })
  async onSold(_events: ItemSold[]) {
    this.spanId = trace.getActiveSpan()?.spanContext().spanId;
  }
}

it.each([1, 3])('a batch listener runs in a span that links to the emits of its %i events', async (count) => {
  const telemetry = new Telemetry().start();
  onTestFinished(() => telemetry.stop());
  const app = await start({ providers: [Totals], outbox: routedTo(['totals']) });
  for (let sold = 0; sold < count; sold += 1) await sell(app);
  await app.get(OutboxDispatcher).dispatchOnce();

  const span = telemetry.span('process totals');
  expect(app.get(Totals).spanId).toBe(span.spanContext().spanId);
  expect(span.links.map(({ context }) => context.spanId)).toEqual(
    telemetry.spans('emit').map((emit) => emit.spanContext().spanId),
  );
  expect(span.attributes['messaging.batch.message_count']).toBe(count);
});
