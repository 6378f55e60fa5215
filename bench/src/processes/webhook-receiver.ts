import 'reflect-metadata';
import { Body, Controller, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  enableInboxRoutes,
  Inbox,
  InboxModule,
  OutboxDispatcher,
  OutboxModule,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';

// Sends its URL. For each message, it then delivers the stored events and sends its `Usage`.

/** Totals since the start of the process. */
export interface Usage {
  readonly calls: number;
  readonly cpuMs: number;
}

const [url, secret] = process.argv.slice(2);
const options = { source: standardWebhooksSource({ secret }), maxBodyBytes: 2 * 1024 * 1024 };
let calls = 0;

@Controller()
class Routes {
  @Post('plain')
  plain(@Body() _body: unknown): void {
    calls += 1;
  }

  @Post('request')
  @Inbox('request', options)
  request(): void {
    calls += 1;
  }

  @Post('background')
  @Inbox('background', { ...options, background: true })
  background(): void {
    calls += 1;
  }
}

const module = {
  module: class ReceiverModule {},
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url }),
    InboxModule.forRoot({ migrate: 'auto' }),
    OutboxModule.forRoot({
      migrate: 'auto',
      destinations: {},
      routes: [],
      listeners: { transport: new InProcessTransport() },
      dispatcher: { schedule: false },
    }),
  ],
  controllers: [Routes],
};
const app = await NestFactory.create<NestExpressApplication>(module, { logger: ['error'] });
enableInboxRoutes(app);
app.useBodyParser('json', { limit: options.maxBodyBytes });
await app.listen(0, '127.0.0.1');

process.on('message', async () => {
  await app.get(OutboxDispatcher).drain();
  const { user, system } = process.cpuUsage();
  process.send?.({ calls, cpuMs: (user + system) / 1000 } satisfies Usage);
});
process.once('disconnect', () => void app.close());
process.send?.(await app.getUrl());
