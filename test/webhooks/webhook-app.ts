import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import {
  AggregateId,
  createEvent,
  type InboxModuleOptions,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxEvent,
  type OutboxRootOptions,
  OutboxService,
  Sensitive,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import {
  WebhookEndpointDisabled,
  WebhookEndpointFailing,
  WebhookEndpointRecovered,
  WebhookEndpoints,
  WebhooksModule,
  webhook,
} from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { useApplications } from '../core/listeners/listener-app.js';

export const newKey = () => randomBytes(32).toString('base64');
export const KEY = newKey();

@OutboxEvent('invoice.paid', { aggregate: 'invoice' })
export class InvoicePaid {
  @AggregateId() invoiceId!: string;
  customerId!: string;
  @Sensitive() email!: string;
}

export const events = [
  webhook('invoice.paid', InvoicePaid, ({ customerId, invoiceId, email }) => ({
    tenant: customerId,
    data: { invoiceId, to: email },
  })),
  webhook('invoice.large', InvoicePaid, ({ customerId, invoiceId }) =>
    invoiceId === 'large' ? { tenant: customerId, data: {} } : undefined,
  ),
];

@Injectable()
export class Notices {
  readonly seen: WebhookEndpointDisabled[] = [];
  readonly incidents: object[] = [];

  @OnOutboxEvent('incidents', WebhookEndpointFailing, WebhookEndpointRecovered)
  async onIncident(event: object) {
    this.incidents.push(event);
  }

  @OnOutboxEvent('notices', WebhookEndpointDisabled)
  async onDisabled(event: WebhookEndpointDisabled) {
    this.seen.push(event);
  }
}

/** Applications that share one database for each test, and dispatch only on request. */
export function useWebhookApps() {
  const { start, logs } = useApplications();
  return async (
    options: Partial<Parameters<typeof WebhooksModule.forRoot>[0]> = {},
    outboxOptions: OutboxRootOptions = {},
    inbox: InboxModuleOptions = {},
  ) => {
    const local = { allowHttp: true, http: { ssrfGuard: { allow: ['127.0.0.1'] } } };
    const app = await start({
      outbox: { listeners: { transport: new InProcessTransport() }, ...outboxOptions },
      inbox,
      imports: [WebhooksModule.forRoot({ keys: [KEY], events, migrate: 'auto', ...local, ...options })],
      providers: [Notices],
    });
    const outbox = app.get(OutboxService);
    const endpoints = app.get(WebhookEndpoints);
    const emit = (invoiceId = '1', customerId = 'acme') =>
      outbox.transaction(() =>
        outbox.emit(createEvent(InvoicePaid, { invoiceId, customerId, email: 'ann@example.com' })),
      );
    const dispatch = async (): Promise<void> => {
      if ((await app.get(OutboxDispatcher).drain()).claimed > 0) await dispatch();
    };
    return {
      app,
      logs,
      outbox,
      endpoints,
      emit,
      dispatch,
      acme: endpoints.of('acme'),
      notices: app.get(Notices).seen,
      incidents: app.get(Notices).incidents,
      query: (sql: string) => app.get(DataSource).query(sql),
      pay: (invoiceId?: string, customerId?: string) => emit(invoiceId, customerId).then(dispatch),
      retry: () => makeRetriesDue(app).then(dispatch),
    };
  };
}

/** As `useWebhookApps()`, with one endpoint of `acme` whose receiver responds with the status. */
export function useEndpoint() {
  const start = useWebhookApps();
  return async (status: number, ...options: Parameters<typeof start>) => {
    const receiver = await startReceiver(() => ({ status }));
    const scene = await start(...options);
    const { id } = await scene.acme.create({ url: receiver.url });
    return {
      ...scene,
      id,
      receiver,
      requests: receiver.requests,
      recover: () => receiver.answerWith(() => ({ status: 204 })),
      states: async () => (await scene.acme.deliveries(id)).deliveries.map(({ state }) => state),
    };
  };
}
