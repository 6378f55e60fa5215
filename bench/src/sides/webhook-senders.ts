import { AsyncLocalStorage } from 'node:async_hooks';
import { randomBytes, randomUUID } from 'node:crypto';
import type { DynamicModule } from '@nestjs/common';
import { type AroundHandler, InboxModule } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { WebhookEndpoints, WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import type { BenchDatabase } from '../measure/bench-server.js';
import { BenchNoted, FILLER } from './bench-events.js';
import { type Library, startLibrary } from './library.js';

export const SENDERS = { bare: 'bare transport', single: 'module', batch: 'module with batch' } as const;

export interface SenderOptions {
  readonly kind: keyof typeof SENDERS;
  /** Each tenant has one endpoint. */
  readonly tenants: readonly number[];
  /** Gives each event its own request id, which `aroundHandler` restores and its message inherits. */
  readonly hasRequestIds?: boolean;
  tenantOf(event: number): number;
  urlOf(tenant: number): string;
}

const LOOPBACK = { ssrfGuard: { allow: ['127.0.0.1'] } };
const requestIds = new AsyncLocalStorage<string | undefined>();
const restoreRequestId: AroundHandler = (event, next) => requestIds.run(event.headers['request-id'], next);

/** A running application that signs each event and sends it to its tenant's endpoint, with default settings. */
export async function startSender(database: BenchDatabase, options: SenderOptions): Promise<Library> {
  const { kind, tenants, hasRequestIds, tenantOf, urlOf } = options;
  const dispatcher = { shutdownGraceMs: 0 };
  const headers = hasRequestIds ? () => ({ 'request-id': requestIds.getStore() ?? randomUUID() }) : undefined;
  if (kind === 'bare') {
    const transport = new HttpTransport({
      ...LOOPBACK,
      url: ({ envelope }) => urlOf(tenantOf(Number(envelope.aggregateId))),
      secret: `whsec_${randomBytes(32).toString('base64')}`,
    });
    return startLibrary(database, { destination: { transport }, dispatcher, headers });
  }
  const inbox = InboxModule.forRoot({ migrate: 'auto', aroundHandler: hasRequestIds ? restoreRequestId : undefined });
  const library = await startLibrary(database, { imports: [inbox, webhooksModule(options)], dispatcher, headers });
  const endpoints = library.app.get(WebhookEndpoints);
  await Promise.all(tenants.map((tenant) => endpoints.of(tenant).create({ url: urlOf(tenant) })));
  return library;
}

/** Emits in one transaction. */
export function emitNumbered({ outbox }: Library, numbers: readonly number[]): Promise<unknown> {
  const toEvent = (number: number): BenchNoted =>
    Object.assign(new BenchNoted(), { benchId: String(number), number, filler: FILLER });
  return outbox.transaction(() => outbox.emit(numbers.map(toEvent)));
}

function webhooksModule({ kind, tenantOf }: SenderOptions): DynamicModule {
  return WebhooksModule.forRootAsync({
    events: [webhook('bench.noted', BenchNoted, (event) => ({ tenant: tenantOf(event.number), data: event }))],
    batch: kind === 'batch',
    useFactory: () => ({
      keys: [randomBytes(32).toString('base64')],
      allowHttp: true,
      http: LOOPBACK,
      migrate: 'auto',
    }),
  });
}
