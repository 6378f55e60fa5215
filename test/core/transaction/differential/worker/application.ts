import { type DynamicModule, type LoggerService } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClsPluginTransactional } from '@nestjs-cls/transactional';
import { TransactionalAdapterTypeOrm } from '@nestjs-cls/transactional-adapter-typeorm';
import { ClsModule } from 'nestjs-cls';
import { DataSource, type Logger } from 'typeorm';
import type { Setup } from '../observation.js';
import { ENTITIES, NoteSubscriber } from './entities.js';
import { injectedFrom } from './operations.js';

export interface Application {
  readonly injected: ReturnType<typeof injectedFrom>;
  /** `outbox.transaction()`, if the application has the library. */
  readonly call?: (work: () => Promise<unknown>) => Promise<unknown>;
}

export function connect(url: string, setup: Setup, logQuery: Logger['logQuery']): Promise<DataSource> {
  const ignore = () => undefined;
  const server = (name: string) => ({ url: `${url}?application_name=${name}` });
  return new DataSource({
    type: 'postgres',
    ...(setup === 'replication'
      ? { replication: { master: server('primary'), slaves: [server('replica')] } }
      : server('primary')),
    entities: ENTITIES,
    subscribers: [NoteSubscriber],
    synchronize: true,
    cache: true,
    logger: {
      logQuery,
      logQueryError: ignore,
      logQuerySlow: ignore,
      logSchemaBuild: ignore,
      logMigration: ignore,
      log: ignore,
    },
    // No operation waits for a lock unless it is on the wrong connection.
    extra: { options: '-c lock_timeout=1s -c synchronous_commit=off' },
  }).initialize();
}

/** Imports the library only if `hasLibrary` is set, and then makes a first call. */
export async function startApplication(
  dataSource: DataSource,
  { setup, hasLibrary, logger }: { setup: Setup; hasLibrary: boolean; logger: LoggerService },
): Promise<Application> {
  if (setup === 'typeorm-transactional, initialized first') await initializeTransactional(dataSource);
  // That package must patch TypeORM before a repository is created.
  const early = setup === 'typeorm-transactional, initialized last' ? undefined : injectedFrom(dataSource);

  const library = hasLibrary ? await import('nestjs-transactional-outbox') : undefined;
  const providers = [{ provide: DataSource, useValue: dataSource }];
  const imports: DynamicModule[] = [{ module: class Database {}, global: true, providers, exports: [DataSource] }];
  if (library) imports.push(library.OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false } }));
  if (setup === 'nestjs-cls') {
    const adapter = new TransactionalAdapterTypeOrm({ dataSourceToken: DataSource });
    imports.push(ClsModule.forRoot({ plugins: [new ClsPluginTransactional({ adapter })] }));
  }
  const app = await NestFactory.createApplicationContext(
    { module: class Root {}, imports },
    { logger, abortOnError: false },
  );
  const outbox = library && app.get(library.OutboxService);
  await outbox?.transaction(() => dataSource.query('select 1'));

  if (setup === 'typeorm-transactional, initialized last') await initializeTransactional(dataSource);
  return { injected: early ?? injectedFrom(dataSource), call: outbox && ((work) => outbox.transaction(work)) };
}

async function initializeTransactional(dataSource: DataSource): Promise<void> {
  const { initializeTransactionalContext, addTransactionalDataSource } = await import('typeorm-transactional');
  initializeTransactionalContext();
  addTransactionalDataSource(dataSource);
}
