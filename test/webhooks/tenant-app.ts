import type { AddressInfo } from 'node:net';
import type { CallHandler, ExecutionContext, Type } from '@nestjs/common';
import { ValidationPipe } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule, OutboxService, outboxAndInboxMigrations } from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { WebhooksModule, webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { from, lastValueFrom } from 'rxjs';
import { onTestFinished } from 'vitest';
import { loadExample } from '../docs/load-example.js';
import { createTestDatabase } from '../support/database.js';
import { events, KEY } from './webhook-app.js';

export const POOL_SIZE = 10;

/** The guide's set-up and controller, with a transaction for each request. The header `x-tenant` stands for authentication. */
export async function startTenantApp() {
  const { WebhookEndpointsController } = await loadExample<{ WebhookEndpointsController: Type }>(
    'guides/sending-webhooks.md',
    'A controller for your customers',
  );
  const database = await createTestDatabase();
  const migrations = [...outboxAndInboxMigrations(), ...webhookMigrations()];
  const module = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({
        type: 'postgres',
        url: database.url,
        poolSize: POOL_SIZE,
        migrations,
        migrationsRun: true,
      }),
      OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false } }),
      WebhooksModule.forRoot({ keys: [KEY], events, allowHttp: true, http: { ssrfGuard: { allow: ['127.0.0.1'] } } }),
      OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] }),
    ],
    controllers: [WebhookEndpointsController],
  }).compile();
  const app = module.createNestApplication({ logger: false });
  const hooks = { inTransaction: async (): Promise<unknown> => undefined };
  app.useGlobalPipes(new ValidationPipe({ whitelist: true, transform: true }));
  app.useGlobalInterceptors({
    intercept(context: ExecutionContext, next: CallHandler) {
      const request = context.switchToHttp().getRequest();
      request.user = { tenantId: request.headers['x-tenant'] ?? 'operator' };
      const respond = app.get(OutboxService).transaction(async (manager) => {
        await manager.query("select set_config('app.tenant', $1, true)", [request.user.tenantId]);
        await hooks.inTransaction();
        return lastValueFrom(next.handle());
      });
      return from(respond);
    },
  });
  await app.listen(0, '127.0.0.1');
  onTestFinished(() => app.close().then(() => database.drop()));
  const origin = `http://127.0.0.1:${(app.getHttpServer().address() as AddressInfo).port}`;

  async function request(
    method: string,
    path: string,
    { tenant = 'acme', body = undefined as object | undefined } = {},
  ) {
    const response = await fetch(origin + path, {
      method,
      headers: { 'x-tenant': tenant, 'x-outbox-dashboard': '1', ...(body && { 'content-type': 'application/json' }) },
      body: JSON.stringify(body),
    });
    const text = await response.text();
    return { status: response.status, body: text && JSON.parse(text) };
  }
  return { app, database, origin, hooks, request };
}
