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
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { EntityManager } from 'typeorm';
import { QUICK_HANDLER_RECOVERY } from './quick-recovery.js';

// A background route on PORT, which writes a row of `route_effects` in DATABASE for each event signed with SECRET.

const { DATABASE, PORT, SECRET } = process.env;

@Controller()
class Billing {
  @Post('events')
  @Inbox('billing', { background: true })
  async receive(
    @InboxEnvelope() { id, payload }: ReceivedEvent,
    @InboxTransaction() manager: EntityManager,
  ): Promise<void> {
    const { orderId, step } = payload as { orderId: string; step: number }; // written by the test
    await manager.query('insert into route_effects (event_id, order_id, step) values ($1, $2, $3)', [
      id,
      orderId,
      step,
    ]);
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE, retryAttempts: 0 }),
    InboxModule.forRoot({ migrate: 'auto', secret: SECRET, retryAfterSeconds: 1 }),
    OutboxModule.forRoot({
      migrate: 'auto',
      destinations: {},
      routes: [],
      listeners: { transport: new InProcessTransport(), ...QUICK_HANDLER_RECOVERY },
      dispatcher: { pollIntervalMs: 200 },
    }),
  ],
  controllers: [Billing],
})
class AppModule {}

const app = await NestFactory.create(AppModule, new ExpressAdapter(), { logger: ['error', 'warn'] });
enableInboxRoutes(app);
await app.listen(Number(PORT), '127.0.0.1');
process.stdout.write('ready\n');
