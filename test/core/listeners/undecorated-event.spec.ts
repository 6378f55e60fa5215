import { Injectable, type Type, ValidationPipe } from '@nestjs/common';
import { APP_PIPE } from '@nestjs/core';
import { Payload } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { IsDate, IsInt } from 'class-validator';
import {
  AggregateId,
  InboxEnvelope,
  InProcessContext,
  OnOutboxEvent,
  OutboxEvent,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';

@OutboxEvent('price.set', { aggregate: 'item' })
class PriceSetV1 {
  @AggregateId()
  sku = 'a';

  at = new Date(1000).toISOString();

  constructor(readonly euros: number) {}
}

@OutboxEvent('price.set', {
  aggregate: 'item',
  version: 2,
  upcast: { 1: ({ euros, ...rest }) => ({ ...rest, cents: euros * 100 }) },
})
class PriceSet {
  @AggregateId()
  sku = 'a';

  @IsDate()
  at = new Date(1000);

  @IsInt()
  cents = 200;
}

@OutboxEvent('item.removed', { aggregate: 'item' })
class ItemRemoved {
  @AggregateId()
  sku = 'a';
}

const VALID = new PriceSetV1(2);
const INVALID = new PriceSetV1(0.001);
const called = vi.fn<(...args: unknown[]) => void>();

@Injectable()
class Plain {
  @OnOutboxEvent('prices', PriceSet)
  on(event: PriceSet, context?: InProcessContext): void {
    called(event, context);
  }
}

async function deliver(listener: Type, event: object): Promise<void> {
  const pipe = new ValidationPipe({ validateCustomDecorators: true, transform: true, whitelist: true });
  const providers = [listener, { provide: APP_PIPE, useValue: pipe }];
  const app = closedAfterTest(await Test.createTestingModule({ imports: [OutboxTestingModule], providers }).compile());
  await app.get(TestListeners).deliver(event);
}

beforeEach(() => void called.mockReset());

describe('a listener without @InboxEvent', () => {
  it('receives the upcast instance, and the context as its second argument', async () => {
    await deliver(Plain, VALID);
    expect(called.mock.calls).toStrictEqual([[new PriceSet(), expect.any(InProcessContext)]]);
  });

  it('is not called with an invalid event', async () => {
    await expect(deliver(Plain, INVALID)).rejects.toThrow('is not valid');
    expect(called).not.toHaveBeenCalled();
  });

  it('receives the instance beside decorated parameters', async () => {
    @Injectable()
    class Mixed {
      @OnOutboxEvent('prices', PriceSet)
      on(event: PriceSet, @InboxEnvelope() { version }: ReceivedEvent): void {
        called(event, version);
      }
    }
    await deliver(Mixed, VALID);
    expect(called.mock.calls).toStrictEqual([[new PriceSet(), 1]]);
  });

  it('receives the unvalidated payload with @Payload()', async () => {
    @Injectable()
    class Raw {
      @OnOutboxEvent('prices', PriceSet)
      on(@Payload() payload: unknown): void {
        called(payload);
      }
    }
    await deliver(Raw, INVALID);
    expect(called.mock.calls).toStrictEqual([[{ ...INVALID }]]);
  });

  it('skips validation if it has no parameter, even if the method that it overrides has an event parameter', async () => {
    @Injectable()
    class Counting extends Plain {
      @OnOutboxEvent('prices', PriceSet, ItemRemoved)
      override on(): void {
        called();
      }
    }
    await deliver(Counting, INVALID);
    expect(called).toHaveBeenCalledOnce();
  });

  it('receives instances of the classes in its own @OnOutboxEvent when it overrides an inherited listener', async () => {
    @Injectable()
    class Removals extends Plain {
      @OnOutboxEvent('removals', ItemRemoved)
      override on(event: object): void {
        called(event);
      }
    }
    await deliver(Removals, new ItemRemoved());
    expect(called.mock.calls).toStrictEqual([[new ItemRemoved()]]);
  });
});
