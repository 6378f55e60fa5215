import { createRequire } from 'node:module';
import { TransactionHost } from '@nestjs-cls/transactional';
import type { TransactionalAdapterTypeOrm } from '@nestjs-cls/transactional-adapter-typeorm';
import type { DataSource, EntityManager } from 'typeorm';
import type { StyleName } from '../observation.js';

/** `tenant` is the copy of the DataSource that the work uses in its place. */
type Work = (manager: EntityManager, tenant?: DataSource) => Promise<unknown>;

/** The ways in which an application runs its work. */
export const STYLES: Record<StyleName, (dataSource: DataSource, work: Work) => Promise<unknown>> = {
  'no transaction': (dataSource, work) => work(dataSource.manager),
  'dataSource.transaction()': (dataSource, work) => dataSource.transaction((manager) => work(manager)),
  'a query runner': async (dataSource, work) => {
    const runner = dataSource.createQueryRunner();
    await runner.startTransaction();
    try {
      await work(runner.manager);
      await runner.commitTransaction();
    } catch (error) {
      await runner.rollbackTransaction();
      throw error;
    } finally {
      await runner.release();
    }
  },
  'runInTransaction()': async (dataSource, work) => {
    const { runInTransaction } = await import('typeorm-transactional');
    return runInTransaction(() => work(dataSource.manager));
  },
  'withTransaction()': (_dataSource, work) => {
    const host = TransactionHost.getInstance<TransactionalAdapterTypeOrm>();
    return host.withTransaction(() => work(host.tx));
  },
  'a tenant': (dataSource, work) => {
    const tenant = copyForTenant(dataSource);
    return work(tenant.manager, tenant);
  },
  'a transaction of a tenant': (dataSource, work) => {
    const tenant = copyForTenant(dataSource);
    return tenant.transaction((manager) => work(manager, tenant));
  },
};

function copyForTenant(dataSource: DataSource): DataSource {
  // Not an import, because only the project with TypeORM 0.3 has the package.
  const { RLSConnection } = createRequire(import.meta.url)('@avallone-io/rls');
  return new RLSConnection(dataSource, { tenantId: 'a', actorId: 'actor' });
}
