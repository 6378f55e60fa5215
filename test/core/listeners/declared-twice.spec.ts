import { Controller, Post } from '@nestjs/common';
import { Inbox, InboxEvent, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { expect, it } from 'vitest';
import { ItemSold, routedTo, sell, useApplications } from './listener-app.js';
import { automatic } from './recording-listener.js';

const { start } = useApplications();

it.each([
  ['automatic', automatic],
  ['manual', () => routedTo(['stock'])],
])(
  'a controller method with @Inbox above @OnOutboxEvent is also called as a listener, with %s outbox routes',
  async (_, outbox) => {
    const seen: ItemSold[] = [];
    @Controller()
    class Stock {
      @Post('events')
      @Inbox('stock')
      @OnOutboxEvent('stock', ItemSold)
      onSold(@InboxEvent(ItemSold) event: ItemSold) {
        seen.push(event);
      }
    }
    const app = await start({ outbox: outbox(), controllers: [Stock], inbox: { allowUnsigned: true } });
    await sell(app);
    await drain(app);
    expect(seen).toHaveLength(1);
  },
);
