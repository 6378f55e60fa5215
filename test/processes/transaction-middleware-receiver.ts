import 'reflect-metadata';
import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Controller, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  enableInboxRoutes,
  Inbox,
  InboxEnvelope,
  InboxModule,
  InboxTransaction,
  OutboxModule,
  OutboxService,
  ParkedMessageService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import type { EntityManager } from 'typeorm';

// A route behind middleware that commits only after a 2xx response, and never for a request with the header `hang`.
// Redrives the parked events, and says `listens <url>`.

const { DATABASE, PLATFORM, POOL_SIZE } = process.env;

@Controller()
class Orders {
  @Post('events')
  @Inbox('shipping')
  async take(@InboxEnvelope() { id }: ReceivedEvent, @InboxTransaction() manager: EntityManager): Promise<void> {
    await manager.query("insert into booking values ($1, current_setting('app.tenant'))", [id]);
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, poolSize: Number(POOL_SIZE) }),
    OutboxModule.forRoot({ destinations: {}, routes: [], dispatcher: { enabled: false } }),
    InboxModule.forRoot({ allowUnsigned: true }),
  ],
  controllers: [Orders],
})
class AppModule {}

const adapter = PLATFORM === 'fastify' ? new FastifyAdapter() : new ExpressAdapter();
const app = await NestFactory.create(AppModule, adapter, { logger: ['error', 'warn'] });
enableInboxRoutes(app);
app.use((request: IncomingMessage, response: ServerResponse, next: () => void) => {
  const work = async (manager: EntityManager): Promise<void> => {
    await manager.query("select set_config('app.tenant', 'north', true)");
    next();
    await once(response, 'finish');
    if (response.statusCode >= 300) throw new Error('the request failed');
    if (request.headers.hang) await once(process, 'exit');
  };
  app
    .get(OutboxService)
    .transaction(work)
    .catch(() => undefined); // the rollback after an error status is intended
});
await app.listen(0, '127.0.0.1');
await app.get(ParkedMessageService).redrive();
process.stdout.write(`listens ${await app.getUrl()}\n`);
