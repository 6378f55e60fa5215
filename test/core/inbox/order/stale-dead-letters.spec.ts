import { Controller, Post } from '@nestjs/common';
import { ClientProxyFactory, MessagePattern, Transport as NestTransport } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import {
  DeadLetterService,
  Inbox,
  InboxEvent,
  InboxModule,
  InboxRefusedError,
  NonRetryableError,
  OnOutboxEvent,
  ReplayService,
  type Transport,
} from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { describe, expect, it, onTestFinished } from 'vitest';
import { STALE_PROBLEM } from '../../../../libs/outbox/src/core/event/out-of-order.js';
import { closedAfterTest } from '../../../brokers/shared/server-harness.js';
import { OrderNoted, OrderStep, type OutboxApp, startOutboxApp, step } from '../../../support/outbox-app.js';
import { startRecordingServer } from '../../../support/recording-server.js';
import { SECRET, startInboxApp } from '../inbox-app.js';

type Work = () => void;

async function startSender(transport: Transport) {
  const routes = [{ events: [OrderStep, OrderNoted], to: ['ledger'] }];
  return closedAfterTest(await startOutboxApp({ outbox: { destinations: { ledger: { transport } }, routes } }));
}

async function toListener(work: Work) {
  class Ledger {
    @OnOutboxEvent('ledger', OrderStep)
    book(): void {
      work();
    }
  }
  const setup = { imports: [InboxModule.forRoot({ migrate: 'auto' })], providers: [Ledger] };
  const sender = closedAfterTest(await startOutboxApp({ ...setup, outbox: { listeners: true } }));
  return { sender, inbox: sender.database };
}

async function toRoute(work: Work) {
  @Controller()
  class Ledger {
    @Post('events')
    @Inbox('ledger')
    book(@InboxEvent(OrderStep) _event: OrderStep): void {
      work();
    }
  }
  const { url, database } = closedAfterTest(await startInboxApp({ controllers: [Ledger] }));
  return {
    sender: await startSender(new HttpTransport({ url: `${url}/events`, secret: SECRET, requireInbox: true })),
    inbox: database,
  };
}

async function toMessagePattern(work: Work) {
  @Controller()
  class Ledger {
    @MessagePattern('order.step')
    @Inbox('ledger')
    book(@InboxEvent(OrderStep) _event: OrderStep): void {
      work();
    }
  }
  const tcp = { transport: NestTransport.TCP, options: { host: '127.0.0.1', port: await findFreePort() } } as const;
  const { app, database } = closedAfterTest(
    await startInboxApp({
      controllers: [Ledger],
      prepare: (created) => void created.connectMicroservice(tcp, { inheritAppConfig: true }),
    }),
  );
  await app.startAllMicroservices();
  const client = ClientProxyFactory.create(tcp);
  onTestFinished(() => client.close());
  return { sender: await startSender(new ClientProxyTransport({ client, method: 'send' })), inbox: database };
}

async function emitSteps({ outbox, dispatcher }: OutboxApp, ...numbers: number[]): Promise<void> {
  await outbox.transaction(() => outbox.emit(numbers.map((number) => step('a', number))));
  await dispatcher.drain();
}

async function blockingOfDeadLetters({ module }: OutboxApp): Promise<boolean[]> {
  return (await module.get(DeadLetterService).list()).map(({ blocksKey }) => blocksKey);
}

describe.each([
  ['a listener', toListener],
  ['an HTTP route', toRoute],
  ['a @MessagePattern handler', toMessagePattern],
])('the dead letter of %s', (_, start) => {
  it('holds nothing if its event is stale', async () => {
    const { sender, inbox } = await start(() => undefined);
    await emitSteps(sender, 1, 2);
    await inbox.query('delete from processed_events'); // as retention does
    await sender.module.get(ReplayService).replay({ destination: 'ledger' }, { by: 'support', reason: 'test' });
    await sender.dispatcher.drain();
    expect(await blockingOfDeadLetters(sender)).toEqual([false]);
  });

  it('holds its aggregate if its error only quotes the sentence about stale events', async () => {
    const quote = `billing said: ${STALE_PROBLEM}`;
    const { sender } = await start(() => {
      throw start === toRoute ? new InboxRefusedError('no', 422, { problems: [quote] }) : new NonRetryableError(quote);
    });
    await emitSteps(sender, 1, 2);
    expect(await blockingOfDeadLetters(sender)).toEqual([true]);
  });
});

it.each([
  ['has the reason, in any wording', { reason: 'STALE_EVENT', problems: ['too late'] }, false],
  ['has only the sentence, as one of its problems', { problems: ['age is wrong', STALE_PROBLEM] }, true],
  ['has the sentence as its message', { message: STALE_PROBLEM }, true],
  ['has the reason, but the code of another service', { code: 'OTHER', reason: 'STALE_EVENT' }, true],
])('if a response %s, %j, the dead letter blocks: %s', async (_, fields, blocks) => {
  const body = JSON.stringify({ statusCode: 422, code: 'NON_RETRYABLE', ...fields });
  const server = await startRecordingServer(() => ({ status: 422, body }));
  onTestFinished(() => server.close());
  const sender = await startSender(new HttpTransport({ url: server.url, secret: SECRET, requireInbox: true }));
  await emitSteps(sender, 1);
  expect(await blockingOfDeadLetters(sender)).toEqual([blocks]);
});
