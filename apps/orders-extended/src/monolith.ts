import type { DynamicModule } from '@nestjs/common';
import type { MigrationClass } from 'nestjs-transactional-outbox';
import { consumerModules, shippingEntities, shippingMigrations } from 'shipping-app';
import type { DataSourceOptions } from 'typeorm';
import { dataSourceOptions } from './database/data-source-options.js';

// With TRANSPORT=in-process, shipping and inventory are modules of this application and live in its database. Their
// handlers run where the dispatcher runs.

export function modulesInside(): DynamicModule[] {
  return consumerModules({ kind: 'in-process' });
}

export function monolithDataSourceOptions(url: string): DataSourceOptions {
  const own = dataSourceOptions(url);
  // Both applications list the inbox's migrations.
  const migrations = new Map(
    [...own.migrations, ...shippingMigrations()].map((step: MigrationClass) => [new step().name ?? step.name, step]),
  );
  return {
    ...own,
    entities: [...own.entities, ...shippingEntities],
    migrations: [...migrations.values()],
  };
}
