import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { InboxModule, OutboxModule, outboxAndInboxMigrations } from 'nestjs-transactional-outbox';
import { Order, OrdersController, OrdersService } from './orders';
import { outboxOptions } from './outbox.options';
import { Shipment, ShippingController } from './shipping';

/** Runs the sender and the receiver of docs/guides/consuming.md in one process. */
@Module({
  imports: [
    TypeOrmModule.forRoot({
      type: 'postgres',
      url: process.env.DATABASE_URL,
      autoLoadEntities: true,
      synchronize: true,
      migrations: [...outboxAndInboxMigrations()],
      migrationsRun: true,
    }),
    TypeOrmModule.forFeature([Order, Shipment]),
    OutboxModule.forRoot(outboxOptions),
    InboxModule.forRoot({ secret: process.env.WEBHOOK_SECRET ?? '' }),
  ],
  controllers: [OrdersController, ShippingController],
  providers: [OrdersService],
})
export class AppModule {}
