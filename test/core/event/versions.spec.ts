import { randomUUID } from 'node:crypto';
import { Controller, Post } from '@nestjs/common';
import { EventPattern, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { IsInt, IsString } from 'class-validator';
import { AggregateId, type EventClass, Inbox, InboxEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { resolveRoutes } from '../../../libs/outbox/src/core/config/resolve-routing.js';
import { startInboxMicroservice } from '../../brokers/shared/inbox-service.js';
import { rabbitmq } from '../../support/brokers.js';
import { ORDERED_QUEUE, openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { type InboxApp, startInboxApp } from '../inbox/inbox-app.js';

@OutboxEvent('priced', { aggregate: 'item' })
class V1 {
  @AggregateId() @IsInt() euros: number;
}

@OutboxEvent('priced', { aggregate: 'item', version: 2, upcast: {} })
class V2 {
  @AggregateId() @IsInt() cents: number;
}

@OutboxEvent('priced', {
  aggregate: 'item',
  version: 3,
  upcast: { 1: ({ euros }: V1) => ({ cents: euros * 100 }), 2: (old: V2) => Object.assign(old, { currency: 'EUR' }) },
})
class V3 extends V2 {
  @IsString() currency: string;
}

@OutboxEvent('priced', { aggregate: 'item', version: 3 })
class Bare extends V2 {}

const described = (event: object): object => ({ class: event.constructor.name, ...event });

@Controller()
class Receiver {
  @Post('both')
  @Inbox('both')
  both(@InboxEvent(V1, V2) event: object): object {
    return described(event);
  }

  @Post('newest')
  @Inbox('newest')
  newest(@InboxEvent(V3) event: V3): object {
    return described(event);
  }

  @Post('first')
  @Inbox('first')
  first(@InboxEvent(V1) event: V1): object {
    return described(event);
  }

  @Post('gap')
  @Inbox('gap')
  gap(@InboxEvent(V1, Bare) event: object): object {
    return described(event);
  }

  @Post('single')
  @Inbox('single')
  single(@InboxEvent(V2) event: V2): object {
    return described(event);
  }
}

let app: InboxApp;
beforeAll(async () => {
  app = await startInboxApp({ controllers: [Receiver] });
});
beforeEach(() => app.reset());
afterAll(() => app.close());

function send(path: string, dataversion: number, data: object, id = randomUUID()) {
  const message = { id, type: 'priced', data, dataversion };
  return app.deliver(message, { path });
}

it.each([
  ['/both', 1, { euros: 2 }, { class: 'V1', euros: 2 }],
  ['/both', 2, { cents: 2 }, { class: 'V2', cents: 2 }],
  ['/newest', 1, { euros: 2 }, { class: 'V3', cents: 200, currency: 'EUR' }],
  ['/newest', 2, { cents: 2 }, { class: 'V3', cents: 2, currency: 'EUR' }],
  ['/newest', 3, { cents: 2, currency: 'USD' }, { class: 'V3', cents: 2, currency: 'USD' }],
  ['/single', 2, { cents: 2 }, { class: 'V2', cents: 2 }],
])('%s receives version %i in the right class, once', async (path, version, data, expected) => {
  const id = randomUUID();
  expect((await send(path, version, data, id)).json).toEqual(expected);
  expect((await send(path, version, data, id)).headers.get('inbox-outcome')).toBe('duplicate');
});

it.each([
  ['/both', { cents: 2 }],
  ['/newest', { cents: 2, currency: 'EUR' }],
  ['/single', { price: '2' }],
  ['/first', { euros: 200 }],
])('%s defers a version that it does not know yet', async (path, data) => {
  const { status, headers, json } = await send(path, 4, data);
  expect([status, headers.get('retry-after'), json?.message]).toEqual([503, '5', expect.stringContaining('version 4')]);
  expect((await app.counts()).records).toBe(0);
});

it.each([
  ['/single', 1],
  ['/gap', 2],
])('%s rejects version %i, which no class converts, although its fields are valid', async (path, version) => {
  const { status, json } = await send(path, version, { cents: 2 });
  expect([status, json?.message]).toEqual([422, expect.stringContaining(`no class or upcast for version ${version}`)]);
});

it("the start fails if a handler's only class is above version 1 and has no upcast", async () => {
  @Controller()
  class Prices {
    @Post()
    @Inbox('prices')
    receive(@InboxEvent(Bare) event: Bare): object {
      return event;
    }
  }
  const module = Test.createTestingModule({ imports: [OutboxTestingModule], controllers: [Prices] });
  await expect(module.compile()).rejects.toThrow(/Prices.receive takes Bare, .* Add "upcast"/);
});

it.skipIf(rabbitmq.mayLack)('a broker keeps an unknown version until a consumer for it is deployed', async () => {
  const queue = await openRabbitmqQueue(ORDERED_QUEUE);
  onTestFinished(() => queue.close());
  const seen: object[] = [];
  const deploy = (eventClass: EventClass) => {
    @Controller()
    class Consumer {
      @EventPattern<string>('priced')
      @Inbox('prices')
      receive(@InboxEvent(eventClass) event: object): void {
        seen.push(described(event));
      }
    }
    const options = { urls: [rabbitmq.url], queue: queue.name, queueOptions: ORDERED_QUEUE, noAck: false };
    return startInboxMicroservice({ transport: Transport.RMQ, options }, { parkAfter: 1 }, [Consumer]);
  };
  const event = { specversion: '1.0', id: 'e1', source: '/a', type: 'priced', dataversion: 2, data: { cents: 2 } };
  queue.channel.sendToQueue(queue.name, Buffer.from(JSON.stringify(event)));
  const old = await deploy(V1);
  try {
    const failures = () => old.database.query('select attempts, parked_at from processed_events_failed');
    await expect.poll(failures).toEqual([{ attempts: 0, parked_at: null }]);
  } finally {
    await old.close();
  }
  onTestFinished((await deploy(V2)).close);
  await expect.poll(() => seen).toEqual([{ class: 'V2', cents: 2 }]);
});

it('the result of an upcast is validated', async () => {
  expect((await send('/newest', 1, {})).json).toMatchObject({
    statusCode: 422,
    problems: [expect.stringContaining('cents')],
  });
});

it('an upcast that skips a version is rejected when the class is defined', () => {
  expect(() => OutboxEvent('a', { aggregate: 'a', version: 3, upcast: { 1: Object } })(class {})).toThrow(
    'without gaps',
  );
});

it('routes can name several versions of a type', () => {
  expect(resolveRoutes([{ events: [V1, V2], to: ['a'] }], new Set('a')).destinationsOf('priced')).toEqual(['a']);
});
