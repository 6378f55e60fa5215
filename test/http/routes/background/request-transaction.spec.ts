import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import type { INestApplication } from '@nestjs/common';
import { getDataSourceToken } from '@nestjs/typeorm';
import { ClsPluginTransactional, TransactionHost } from '@nestjs-cls/transactional';
import { TransactionalAdapterTypeOrm } from '@nestjs-cls/transactional-adapter-typeorm';
import { ClsModule } from 'nestjs-cls';
import { enableInboxRoutes, OutboxService } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished } from 'vitest';
import { type BackgroundAppOptions, GITHUB, route, startBackgroundApp } from './background-app.js';

type Transact = (app: INestApplication, work: () => Promise<void>) => Promise<void>;

const adapter = new TransactionalAdapterTypeOrm({ dataSourceToken: getDataSourceToken() });
const WITH_CLS = {
  imports: [ClsModule.forRoot({ global: true, plugins: [new ClsPluginTransactional({ adapter })] })],
  outbox: { currentManager: () => TransactionHost.getInstance<TransactionalAdapterTypeOrm>().tx },
};

it.each<[string, Transact, Partial<BackgroundAppOptions>]>([
  ['outbox.transaction()', (app, work) => app.get(OutboxService).transaction(work), {}],
  ['nestjs-cls', (app, work) => app.get(TransactionHost).withTransaction(work), WITH_CLS],
])('an acknowledged event survives the rollback of middleware that uses %s', async (_, transact, options) => {
  let transaction: Promise<unknown> | undefined;
  const app = await startBackgroundApp({
    ...options,
    controllers: [route('github', GITHUB)],
    prepare(application) {
      enableInboxRoutes(application);
      application.use((_request: unknown, response: ServerResponse, next: () => void) => {
        transaction = transact(application, async () => {
          next();
          await once(response, 'finish');
          throw new Error('rolled back');
        }).catch(String);
      });
    },
  });
  onTestFinished(() => app.close());
  expect((await app.github()).status).toBe(201);
  expect(await transaction).toContain('rolled back');
  expect(await app.stored()).toBe(1);
});
