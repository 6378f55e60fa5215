import { Controller, Get, Injectable, type ModuleMetadata, Post } from '@nestjs/common';
import { HealthCheckService, TerminusModule } from '@nestjs/terminus';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  createEvent,
  enableInboxRoutes,
  Inbox,
  InboxEvent,
  InboxModule,
  InboxRefusedError,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  Sensitive,
} from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { InboxHealthIndicator, OutboxHealthIndicator } from 'nestjs-transactional-outbox/health';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { WebhookEndpoints, WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { onTestFinished } from 'vitest';
import { createTestDatabase } from '../support/database.js';
import { startRecordingServer } from '../support/recording-server.js';
import { KEY } from '../webhooks/webhook-app.js';

/** Each value has one word that every encoding of a text leaves as it is. */
export const MARKS = {
  payload: 'zzpayload',
  sensitive: 'zzsensitive',
  sensitiveAtReceiver: 'zzreceiver',
  error: 'zzerror',
  signingSecret: Buffer.from('zzsigningzzsigningzzsigning').toString('base64'),
  bearerToken: 'zzbearer',
  urlToken: 'zzurltoken',
  webhookKey: KEY,
  webhookHeader: 'zzwebhookheader',
};

/** Quotes, a line break, markup, an SQL statement, terminal commands and a change of direction. */
export const HOSTILE = `'"); drop table outbox_event; --\r\nFORGED: 1<img src=x onerror=alert(1)>\u001b[2J\u009b2J\u202e\u2028end`;

@OutboxEvent('person.joined', { aggregate: 'person' })
class PersonJoined {
  @AggregateId() personId: string;
  city: string;
  note: string;
  @Sensitive() email: string;
}

@OutboxEvent('person.screened', { aggregate: 'person', ordered: false })
class PersonScreened {
  @AggregateId() personId: string;
  illness: string;
}

@OutboxEvent('person.screened', { aggregate: 'person' })
class ReceivedScreening {
  @AggregateId() personId: string;
  @Sensitive() illness: string;
}

@Injectable()
class Mailer {
  @OnOutboxEvent('mailer', PersonJoined)
  send({ email, note }: PersonJoined): void {
    throw new Error(`${MARKS.error} for ${email}: ${note}`);
  }
}

@Controller()
class Clinic {
  @Post('screenings')
  @Inbox('clinic')
  take(@InboxEvent(ReceivedScreening) { illness }: ReceivedScreening): void {
    throw new InboxRefusedError(`${illness} is unknown`, 422, { problems: [`illness ${illness} is unknown`] });
  }
}

@Controller('health')
class Health {
  constructor(
    private readonly health: HealthCheckService,
    private readonly outbox: OutboxHealthIndicator,
    private readonly inbox: InboxHealthIndicator,
  ) {}

  @Get()
  check() {
    return this.health.check([() => this.outbox.isHealthy('outbox'), () => this.inbox.isHealthy('inbox')]);
  }
}

async function startApplication(url: string, { imports = [], ...metadata }: ModuleMetadata) {
  const typeOrm = TypeOrmModule.forRoot({ type: 'postgres', url });
  const inbox = InboxModule.forRoot({ migrate: 'auto', secret: MARKS.signingSecret });
  const module = await Test.createTestingModule({ imports: [typeOrm, inbox, ...imports], ...metadata }).compile();
  const app = module.createNestApplication({ logger: false });
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  onTestFinished(() => app.close());
  return app;
}

/**
 * An application in which every delivery of the marked values has failed: to a listener, to a service with an inbox, and to a
 * partner and a customer's webhook, whose server repeats the whole request in its response.
 */
export async function failEverywhere() {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const echo = await startRecordingServer((request) => ({
    status: 400,
    body: `${request.url} ${JSON.stringify(request.headers)} ${request.body}`,
  }));
  onTestFinished(() => echo.close());
  const receiver = await startApplication(database.url, { controllers: [Clinic] });
  const responses: string[] = [];
  const http = (url: string, requireInbox: boolean) => ({
    maxAttempts: 1,
    transport: new HttpTransport({
      url: `${url}?token=${MARKS.urlToken}`,
      secret: MARKS.signingSecret,
      headers: { authorization: `Bearer ${MARKS.bearerToken}` },
      requireInbox,
      onAttempt: (_, { responseStart }) =>
        void (requireInbox && responses.push(new TextDecoder().decode(responseStart))),
    }),
  });
  const outboxModule = OutboxModule.forRoot({
    destinations: {
      partner: http(`${echo.url}/partner/${MARKS.urlToken}`, false),
      clinic: http(`${await receiver.getUrl()}/screenings`, true),
    },
    routes: [
      { events: [PersonJoined], to: ['partner'] },
      { events: [PersonScreened], to: ['clinic'] },
    ],
    listeners: { transport: new InProcessTransport(), maxAttempts: 1 },
    migrate: 'auto',
    dispatcher: { schedule: false },
  });
  const app = await startApplication(database.url, {
    imports: [
      outboxModule,
      TerminusModule,
      OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] }),
      WebhooksModule.forRoot({
        keys: [MARKS.webhookKey],
        events: [webhook('person.joined', PersonJoined, (event) => ({ tenant: 'acme', data: { ...event } }))],
        migrate: 'auto',
        allowHttp: true,
        http: { ssrfGuard: { allow: ['127.0.0.1'] } },
      }),
    ],
    controllers: [Health],
    providers: [Mailer, OutboxHealthIndicator, InboxHealthIndicator],
  });
  const endpoint = await app
    .get(WebhookEndpoints)
    .of('acme')
    .create({ url: `${echo.url}/customer`, headers: { 'x-api-key': MARKS.webhookHeader } });
  const outbox = app.get(OutboxService);
  const joined = { personId: HOSTILE, city: MARKS.payload, note: HOSTILE, email: `${MARKS.sensitive}@example.com` };
  const events = [
    createEvent(PersonJoined, joined),
    createEvent(PersonScreened, { personId: '2', illness: MARKS.sensitiveAtReceiver }),
  ];
  await outbox.transaction(() => outbox.emit(events, { headers: { note: HOSTILE } }));
  while ((await app.get(OutboxDispatcher).drain()).claimed > 0);
  return {
    app,
    database,
    url: await app.getUrl(),
    requests: echo.requests,
    responses,
    endpointSecret: endpoint.secret,
  };
}
