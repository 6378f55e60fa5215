import 'reflect-metadata';
import { Controller, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  enableInboxRoutes,
  Inbox,
  InboxEnvelope,
  InboxModule,
  InboxTransaction,
  OutboxModule,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { githubSource } from 'nestjs-transactional-outbox/github';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { EntityManager } from 'typeorm';

// A background route on DATABASE. Says `listens <url>`, and `wrote <id>` before each commit of its method.
// MODE is `store` (the method never starts), `hang` (it never returns) or `finish`.

const { DATABASE, GITHUB_SECRET, MODE } = process.env;

@Controller()
class Hooks {
  @Post('github')
  @Inbox('github', {
    source: githubSource({ secret: GITHUB_SECRET }),
    background: { leaseMs: 3000, publishTimeoutMs: 2500 },
  })
  async receive(@InboxEnvelope() { id }: ReceivedEvent, @InboxTransaction() manager: EntityManager): Promise<void> {
    await manager.query('insert into effects values ($1)', [id]);
    process.stdout.write(`wrote ${id}\n`);
    if (MODE === 'hang') await new Promise(() => undefined);
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE }),
    InboxModule.forRoot({}),
    OutboxModule.forRoot({
      destinations: {},
      routes: [],
      listeners: { transport: new InProcessTransport() },
      dispatcher: { schedule: MODE === 'store' ? false : 'loop', pollIntervalMs: 100 },
    }),
  ],
  controllers: [Hooks],
})
class AppModule {}

const app = await NestFactory.create(AppModule, new ExpressAdapter(), { logger: ['error'] });
enableInboxRoutes(app);
await app.listen(0, '127.0.0.1');
process.stdout.write(`listens ${await app.getUrl()}\n`);
