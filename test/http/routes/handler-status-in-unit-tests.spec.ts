import { Controller, Post, Res } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { enableInboxRoutes, Inbox } from 'nestjs-transactional-outbox';
import { OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { expect, it, onTestFinished } from 'vitest';
import { cloudEventHeaders, orderPlaced, structured } from '../../core/inbox/inbox-app.js';
import type { Reply } from './scripted-route.js';

it('OutboxTestingModule does not record the event of a route that sends the status 500', async () => {
  @Controller()
  class Shipping {
    @Post()
    @Inbox('shipping')
    take(@Res({ passthrough: true }) reply: Reply) {
      reply.status(500).send('try again');
    }
  }
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule], controllers: [Shipping] }).compile();
  const app = module.createNestApplication();
  onTestFinished(() => app.close());
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  const event = orderPlaced();
  const request = { method: 'POST', headers: cloudEventHeaders(event), body: structured(event) };
  const send = async () => (await fetch(await app.getUrl(), request)).text();
  expect([await send(), await send()]).toEqual(['try again', 'try again']);
});
