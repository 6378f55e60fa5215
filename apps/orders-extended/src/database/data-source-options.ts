import { outboxAndInboxMigrations } from 'nestjs-transactional-outbox';
import { webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { CreateOrders1764300000000 } from 'orders-app/database/1764300000000-create-orders.js';
import { Order } from 'orders-app/orders/order.entity.js';
import type { DataSourceOptions } from 'typeorm';

/** The application's own tables and those of its outbox live in one database, so that one transaction covers both. */
export function dataSourceOptions(url: string) {
  return {
    type: 'postgres',
    url,
    applicationName: 'orders',
    entities: [Order],
    migrations: [CreateOrders1764300000000, ...outboxAndInboxMigrations(), ...webhookMigrations()],
    // gen_random_uuid() is part of PostgreSQL itself.
    uuidExtension: 'pgcrypto',
    installExtensions: false,
  } satisfies DataSourceOptions;
}
