import { Injectable } from '@nestjs/common';
import { AggregateId, OnOutboxEvent, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { expect, it } from 'vitest';
import { useApplications } from './listener-app.js';

@OutboxEvent('price.set', { aggregate: 'item' })
class V1 {
  @AggregateId() euros = 1;
}

@OutboxEvent('price.set', { aggregate: 'item', version: 2 })
class V2 {
  @AggregateId() cents = 200;
}

const { start } = useApplications();

it.each([
  [{}, /duplicates\. Handle all versions in one method/],
  [{ transaction: false }, /versions of one event type, use one method/],
])('a method for each version is told to become one method: %j', async (options, advice) => {
  @Injectable()
  class Prices {
    @OnOutboxEvent('prices', V1)
    onOld(event: V1) {
      return event;
    }

    @OnOutboxEvent('prices', V2, options)
    onNew(event: V2) {
      return event;
    }
  }
  await expect(start({ outbox: { listeners: true }, providers: [Prices] })).rejects.toThrow(advice);
});

it('one method gets each version once, as its own class', async () => {
  const received = new Set<object>();
  @Injectable()
  class Prices {
    @OnOutboxEvent('prices', V1, V2)
    on(event: V1 | V2) {
      received.add(event);
    }
  }
  const app = await start({ outbox: { listeners: true }, providers: [Prices] });
  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit([new V1(), new V2()]));
  await drain(app);
  expect(received).toStrictEqual(new Set([new V1(), new V2()]));
});
