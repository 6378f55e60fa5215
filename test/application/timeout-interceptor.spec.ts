import { Controller, type NestInterceptor } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { Inbox } from 'nestjs-transactional-outbox';
import { catchError, of, timeout } from 'rxjs';
import { expect, it, onTestFinished } from 'vitest';
import { MessageServer, readParts } from '../../libs/outbox/src/brokers/shared/message-server/message-server.js';
import { inboxImports, orderPlaced, structured } from '../core/inbox/inbox-app.js';
import { createMigratedDatabase } from '../support/database.js';
import { gate } from '../support/gate.js';

class RecordingServer extends MessageServer {
  constructor() {
    super({ concurrency: 1, requestTimeoutMs: 60_000, stalledAfterMs: 60_000 });
  }

  open = async () => [];
  renew = async () => undefined;
  disconnect = async () => undefined;
  redeliveryTimeoutMs = () => 60_000;
  unwrap = <T>() => undefined as T;

  /** Resolves with whether the message was acknowledged. */
  receive(body: string) {
    const message = { source: 'a test', contentType: '', headers: {}, body: Buffer.from(body) };
    const settlement = { accept: async () => undefined, deliverAgain: async () => undefined };
    return this.take(message, readParts(message, undefined, 'place'), settlement);
  }
}

it.each([
  ['is not acknowledged when the timeout is swallowed and the handler then fails', false],
  ['is not redelivered when the timeout is thrown and the handler then succeeds', true],
])('under a global timeout interceptor, a message %s', async (_, succeeds) => {
  const timedOut = gate();
  @Controller()
  class Shipping {
    @Inbox('shipping')
    @EventPattern<string>('order.placed')
    async onPlaced() {
      await timedOut.opened;
      if (!succeeds) throw new Error('the handler failed');
    }
  }
  const onTimeout = (error: unknown) => {
    timedOut.open();
    return succeeds ? Promise.reject(error) : of(null);
  };
  const interceptor: NestInterceptor = {
    intercept: (_, next) => next.handle().pipe(timeout(1), catchError(onTimeout)),
  };
  const database = await createMigratedDatabase();
  const module = await Test.createTestingModule({ imports: inboxImports(database), controllers: [Shipping] }).compile();
  const strategy = new RecordingServer();
  const service = module.createNestMicroservice({ strategy }).useGlobalInterceptors(interceptor);
  onTestFinished(() => service.close().then(() => database.drop()));
  await service.listen();
  expect(await strategy.receive(structured(orderPlaced()))).toBe(succeeds);
});
