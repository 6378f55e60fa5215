import { type INestApplication, Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  createEvent,
  enableInboxRoutes,
  InboxModule,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { DataSource } from 'typeorm';
import { expect } from 'vitest';
import { ENDPOINT_AGGREGATE, MESSAGE_PREFIX } from '../../../libs/outbox/src/webhooks/webhook-events.js';
import { GITHUB, githubRequest, route } from '../../http/routes/background/background-app.js';
import { NO_RETRY, type TestDatabase } from '../../support/database.js';
import { OrderStep } from '../../support/outbox-app.js';

export const SCHEMA = 'outbox';

@OutboxEvent('report.filed', { aggregate: 'report' })
export class ReportFiled {
  @AggregateId() reportId: string;
  content: unknown;
}

@OutboxEvent('user.registered', { aggregate: 'user' })
export class UserRegistered {
  @AggregateId() userId: string;
}

@OutboxEvent('user.reset-requested', { aggregate: 'user' })
class ResetRequested {
  @AggregateId() userId: string;
  token: string;
}

/** The guide's filter does not name this type. */
@OutboxEvent('user.link-sent', { aggregate: 'user' })
class LinkSent extends UserRegistered {}

// These two stand in for the events of WebhooksModule.
@OutboxEvent(`${MESSAGE_PREFIX}user.registered`, { aggregate: 'user' })
class WebhookMessage extends UserRegistered {}

@OutboxEvent('endpoint.noted', { aggregate: ENDPOINT_AGGREGATE })
class EndpointNoted extends UserRegistered {}

export interface Shop {
  readonly app: INestApplication;
  readonly dataSource: DataSource;
  readonly outbox: OutboxService;
  /** The consumer name of each run of the listener and the background route. */
  readonly handled: readonly string[];
  receiveWebhook(): Promise<void>;
  /** Stores one event of each kind that must not reach Kafka. */
  emitPrivateEvents(): Promise<void>;
  close(): Promise<void>;
}

/**
 * One release of an application with its own schema, a listener, a background route and a running dispatcher.
 *
 * @param brokers those of the destination `shipping`; undefined for a release without it.
 * @param to the destinations of `OrderStep`.
 */
export async function startShop(
  database: TestDatabase,
  brokers: string[] | undefined,
  to: string[],
  { debezium = true } = {},
): Promise<Shop> {
  const handled: string[] = [];

  @Injectable()
  class ResetMail {
    @OnOutboxEvent('reset-mail', ResetRequested)
    async send(): Promise<void> {
      handled.push('reset-mail');
    }
  }

  const module = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url, ...NO_RETRY }),
      InboxModule.forRoot({ schema: SCHEMA, migrate: 'auto' }),
      OutboxModule.forRoot({
        schema: SCHEMA,
        migrate: 'auto',
        listeners: true,
        destinations: brokers
          ? { shipping: { transport: new KafkaTransport({ kafka: { brokers }, source: '/orders' }) } }
          : {},
        routes: [
          { events: [OrderStep], to, debezium },
          { events: [ReportFiled, UserRegistered], to: [], debezium },
          { events: [LinkSent, WebhookMessage, EndpointNoted], to: [] },
        ],
        dispatcher: { pollIntervalMs: 200 },
      }),
    ],
    controllers: [route('github', GITHUB, () => handled.push('github'))],
    providers: [ResetMail],
  }).compile();
  const app = module.createNestApplication({ bodyParser: false });
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  const outbox = app.get(OutboxService);
  async function receiveWebhook(): Promise<void> {
    expect((await fetch(`${await app.getUrl()}/github`, await githubRequest())).status).toBe(201);
  }
  let closed: Promise<void> | undefined;
  return {
    app,
    dataSource: app.get(DataSource),
    outbox,
    handled,
    receiveWebhook,
    async emitPrivateEvents() {
      const user = { userId: 'ada' };
      const reset = createEvent(ResetRequested, { ...user, token: 'secret' });
      await outbox.transaction(() =>
        outbox.emit([
          reset,
          createEvent(LinkSent, user),
          createEvent(WebhookMessage, user),
          createEvent(EndpointNoted, user),
        ]),
      );
      await receiveWebhook();
    },
    close: () => (closed ??= app.close()),
  };
}
