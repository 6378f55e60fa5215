import { Module } from '@nestjs/common';
import { ScheduleModule } from '@nestjs/schedule';
import { TypeOrmModule } from '@nestjs/typeorm';
import { InboxModule, OutboxModule, outboxAndInboxMigrations } from 'nestjs-transactional-outbox';
import { CreateOrders1764300000000 } from './database/1764300000000-create-orders.js';
import { OrdersModule } from './orders/orders.module.js';
import { PAYMENT_WEBHOOK_SECRET, PaymentsController } from './payments/payments.controller.js';
import { StatusListener } from './status-listener.js';

@Module({
  imports: [
    TypeOrmModule.forRoot({
      type: 'postgres',
      url: process.env.DATABASE_URL,
      autoLoadEntities: true,
      migrations: [CreateOrders1764300000000, ...outboxAndInboxMigrations()],
      migrationsRun: true,
      // The table's default, gen_random_uuid(), needs no extension.
      installExtensions: false,
    }),
    ScheduleModule.forRoot(),
    OutboxModule.forRoot({
      listeners: true,
      // A cron expression delivers events at its ticks. The loop delivers them after each commit.
      dispatcher: { schedule: process.env.DISPATCH_SCHEDULE || 'loop' },
      retention: { deliveredForMs: 30 * 86_400_000 },
    }),
    // For the payment webhook. Listeners do not need it. Its records are deleted after 30 days, too.
    InboxModule.forRoot({ retention: {} }),
    OrdersModule,
  ],
  controllers: [PaymentsController],
  providers: [StatusListener, { provide: PAYMENT_WEBHOOK_SECRET, useValue: process.env.PAYMENT_WEBHOOK_SECRET }],
})
export class AppModule {}
