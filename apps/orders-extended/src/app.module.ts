import { type DynamicModule, Module } from '@nestjs/common';
import { InboxModule, OutboxModule, type OutboxRootOptions } from 'nestjs-transactional-outbox';
import { OrdersModule } from 'orders-app/orders/orders.module.js';
import { databaseModule } from 'sample-support';
import { customerWebhooks } from './customer-webhooks/customer-webhooks.js';
import { dashboard } from './dashboard/dashboard.js';
import { dataSourceOptions } from './database/data-source-options.js';
import type { Environment } from './environment.js';
import { HealthModule } from './health/health.module.js';
import { payments } from './payments/payments.module.js';

@Module({})
class AppModule {}

/**
 * Composes the modules of apps/orders with those that the environment asks for.
 *
 * @param surroundings modules that a process adds.
 */
export async function appModule(
  environment: Environment,
  outbox: OutboxRootOptions,
  ...surroundings: readonly DynamicModule[]
): Promise<DynamicModule> {
  // The code of shipping is loaded only where it belongs to this application.
  const monolith = environment.TRANSPORT === 'in-process' ? await import('./monolith.js') : undefined;
  return {
    module: AppModule,
    imports: [
      databaseModule({
        url: environment.DATABASE_URL,
        dataSourceOptions: monolith?.monolithDataSourceOptions ?? dataSourceOptions,
        migrations: environment.MIGRATIONS,
        migrationLock: 1_764_300_000,
      }),
      OutboxModule.forRoot(outbox),
      // For the payment provider's webhook. Listeners do not need it. Its records are kept until they are pruned manually.
      InboxModule.forRoot({ retention: undefined }),
      OrdersModule,
      ...customerWebhooks(environment),
      ...(monolith?.modulesInside() ?? []),
      ...(environment.ROLE === 'dispatcher' ? [] : [HealthModule, ...dashboard(environment), ...payments(environment)]),
      ...surroundings,
    ],
  };
}
