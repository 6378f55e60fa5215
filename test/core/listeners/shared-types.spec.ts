import { Injectable, type Type } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { AggregateId, OnOutboxEvent, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { drain, OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { expect, it } from 'vitest';
import { Mail, sell, useApplications } from './listener-app.js';

const { start } = useApplications();
const MESSAGE = /"item.sold" is declared by two classes/;

@OutboxEvent('item.sold', { aggregate: 'item' })
class ItemReturned {
  @AggregateId()
  readonly sku = 'lamp';
}

function listenerOf(eventClass: Type<object>, consumer = 'refunds') {
  @Injectable()
  class Refunds {
    readonly seen: object[] = [];

    @OnOutboxEvent(consumer, eventClass)
    take(event: object): void {
      this.seen.push(event);
    }
  }
  return Refunds;
}

const Refunds = listenerOf(ItemReturned);

it.each([
  ['two listeners', { listeners: true }, [Mail, Refunds]],
  ['a listener in another process', { listeners: { classes: [Mail, Refunds] } }, [Mail]],
  ['a route and a listener', { listeners: true, routes: [{ events: [ItemReturned], to: [] }] }, [Mail]],
])('the startup fails if two classes share a type and version, in %s', async (_, outbox, providers) => {
  await expect(start({ outbox, providers })).rejects.toThrow(MESSAGE);
});

it('a unit test fails in the same way', async () => {
  const builder = Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Mail, Refunds] });
  await expect(builder.compile()).rejects.toThrow(MESSAGE);
});

it('an emit of the second class is refused if nothing else names it', async () => {
  const app = await start({ outbox: { listeners: true }, providers: [Mail] });
  const outbox = app.get(OutboxService);
  await expect(outbox.transaction(() => outbox.emit(new ItemReturned()))).rejects.toThrow(MESSAGE);
  expect(await drain(app)).toMatchObject({ delivered: 0 });
});

it('a unit test refuses that emit too', async () => {
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Mail] }).compile();
  await expect(module.get(OutboxService).emit(new ItemReturned())).rejects.toThrow(MESSAGE);
});

function startWithClasses(...names: string[]): Promise<unknown> {
  const providers = names.map((name, index) => {
    @OutboxEvent('item.sold', { aggregate: 'item' })
    class Copy {
      @AggregateId()
      sku!: string;
    }
    Object.defineProperty(Copy, 'name', { value: name });
    return listenerOf(Copy, `listener-${index}`);
  });
  return start({ outbox: { listeners: true }, providers });
}

it('the startup fails for classes that are named as two versions, but have the same one', async () => {
  await expect(startWithClasses('SoldV1', 'SoldV2')).rejects.toThrow(MESSAGE);
});

it.each([
  ['_Sold', 'Sold'],
  ['SoldV1', 'SoldV1$1'],
  ['SoldV1', '_SoldV12'],
  ['Sold2', 'Sold3', 'Sold'],
])('the startup accepts copies that a bundler has renamed, such as %s and %s', async (...names) => {
  await expect(startWithClasses(...names)).resolves.toBeDefined();
});

it('a module may keep its own copy of an event class', async () => {
  @OutboxEvent('item.sold', { aggregate: 'item', ordered: false })
  class ItemSold {
    @AggregateId()
    sku!: string;
  }
  const Copying = listenerOf(ItemSold);
  const app = await start({ outbox: { listeners: true }, providers: [Copying, Mail] });
  await sell(app);
  await drain(app);
  expect([app.get(Copying).seen, app.get(Mail).seen]).toEqual([[{ sku: 'lamp' }], ['lamp']]);
});
