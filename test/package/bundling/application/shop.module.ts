import { type DynamicModule, Module } from '@nestjs/common';
import { ScheduleModule } from '@nestjs/schedule';
import { InboxModule, OutboxModule } from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { ShopController } from './shop.controller.js';

const { DATABASE = '', RECEIVER = '', KAFKA = '' } = process.env;
const brokers = [KAFKA];
const secret = `whsec_${Buffer.alloc(32, 1).toString('base64')}`;

// A bundler cannot see how TypeORM loads its driver.
const dataSource = new DataSource({ type: 'postgres', url: DATABASE, driver: pg });

const database: DynamicModule = {
  module: class Database {},
  global: true,
  providers: [{ provide: DataSource, useFactory: () => dataSource.initialize() }],
  exports: [DataSource],
};

/** Uses each part of the library that needs a file or a package after the import. */
@Module({
  imports: [
    database,
    ScheduleModule.forRoot(),
    OutboxModule.forRoot({
      migrate: 'auto',
      relay: 'wal',
      dispatcher: { schedule: '* * * * * *' },
      destinations: {
        http: { transport: new HttpTransport({ url: RECEIVER, source: '/shop', secret, requireInbox: false }) },
        kafka: { transport: new KafkaTransport({ kafka: { brokers, clientId: 'bundled-shop' }, source: '/shop' }) },
      },
      routes: [{ events: ['order.placed'], to: ['http', 'kafka'] }],
    }),
    InboxModule.forRoot({ migrate: 'auto', secret }),
    OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] }),
  ],
  controllers: [ShopController],
})
export class ShopModule {}
