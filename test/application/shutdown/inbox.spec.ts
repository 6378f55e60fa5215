import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { Controller, Post } from '@nestjs/common';
import { ClientProxyFactory, EventPattern, MessagePattern, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import {
  type HandlerAttempt,
  Inbox,
  InboxAttempt,
  type InboxModuleOptions,
  NonRetryableError,
} from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startInboxMicroservice } from '../../brokers/shared/inbox-service.js';
import { inboxImports, SECRET, startInboxApp } from '../../core/inbox/inbox-app.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { rabbitmq, redis } from '../../support/brokers.js';
import { createMigratedDatabase } from '../../support/database.js';
import { gate } from '../../support/gate.js';
import { type Broker, temporaryRabbitmqQueue, temporaryRedisName } from '../../support/temporary-brokers.js';
import { MailClient, mailModule } from './mail-module.js';

/** Long enough that work is still running when shutdown starts, or that a message can arrive during it. */
const WORK_MS = 300;

async function openRedisStream(): Promise<Broker> {
  const stream = temporaryRedisName();
  return {
    transport: new RedisStreamsTransport({ redis: redis.url, stream: () => stream }),
    server: {
      strategy: new RedisStreamsServer({ activeConsumer: false, redis: redis.url, streams: [stream], group: 'mail' }),
    },
  };
}

async function interrupted(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, 'abort');
  signal.throwIfAborted();
}

describe.each([
  { name: "Nest's RabbitMQ server", mayLack: rabbitmq.mayLack, open: temporaryRabbitmqQueue },
  { name: 'RedisStreamsServer', mayLack: redis.mayLack, open: openRedisStream },
])('at shutdown, $name', ({ mayLack, open }) => {
  async function start(mail: MailClient, work: (signal: AbortSignal) => unknown, inbox: InboxModuleOptions = {}) {
    const started = gate();
    @Controller()
    class Consumer {
      @Inbox('mail')
      @EventPattern<string>('order.placed')
      async onPlaced(@InboxAttempt() { signal }: HandlerAttempt): Promise<void> {
        started.open();
        await work(signal);
      }
    }
    const database = await createMigratedDatabase();
    const { transport, server } = await open();
    const module = await Test.createTestingModule({
      imports: inboxImports(database, { inbox, imports: [mailModule(mail)] }),
      controllers: [Consumer],
    }).compile();
    const app = module.createNestApplication({ logger: false });
    app.connectMicroservice(server);
    await app.init();
    await app.startAllMicroservices();
    onTestFinished(async () => {
      await transport.close?.();
      await database.drop();
    });
    const publish = (): Promise<unknown> =>
      publishOne(transport, outgoingEvent({ id: randomUUID(), type: 'order.placed' }));
    await publish();
    await started.opened;
    const failures = (): Promise<unknown[]> => database.query('select from processed_events_failed');
    return { app, database, publish, failures };
  }

  it.skipIf(mayLack)('finishes a running handler before other modules close, and starts no other', async () => {
    const mail: MailClient = new MailClient(() => consumer.publish().then(() => wait(2 * WORK_MS)));
    const consumer = await start(mail, () => wait(WORK_MS).then(() => mail.send()));
    await consumer.app.close();
    expect(mail).toMatchObject({ sent: 1, rejected: 0 });
    expect(await consumer.failures()).toEqual([]);
  });

  it.skipIf(mayLack)('records no failure for a handler that was interrupted by its abort signal', async () => {
    const { app, failures } = await start(new MailClient(), interrupted, { parkAfter: 1, shutdownGraceMs: 10 });
    await app.close();
    expect(await failures()).toEqual([]);
  });

  it.skipIf(mayLack)(
    'stops waiting for a handler after shutdownGraceMs, and records no failure if that handler throws later',
    async () => {
      const closed = gate();
      const mail = new MailClient(() => {
        closed.open();
        return wait(WORK_MS);
      });
      const { app, failures } = await start(mail, () => closed.opened.then(() => mail.send()), { shutdownGraceMs: 10 });
      await app.close();
      expect(mail.rejected).toBe(1);
      expect(await failures()).toEqual([]);
    },
  );

  it.skipIf(mayLack)('waits for onParked before other modules close', async () => {
    const mail = new MailClient();
    const parked = gate();
    const onParked = async (): Promise<void> => {
      parked.open();
      await wait(WORK_MS);
      mail.send();
    };
    const { app } = await start(mail, () => Promise.reject(new NonRetryableError('failed')), { hooks: { onParked } });
    await parked.opened;
    await app.close();
    expect(mail.sent).toBe(1);
  });
});

it('an HTTP handler that fails during shutdown costs its sender no attempt', async () => {
  const outcomes: string[] = [];
  const mail: MailClient = new MailClient(async () => {
    outcomes.push((await publishOne(transport)).kind);
    await transport.close();
  });
  @Controller()
  class Consumer {
    @Post('events')
    @Inbox('mail')
    async onEvent(): Promise<void> {
      mail.send();
    }
  }
  const inbox = await startInboxApp({ controllers: [Consumer], imports: [mailModule(mail)] });
  const transport = new HttpTransport({ url: `${inbox.url}/events`, secret: SECRET, requireInbox: false });
  await inbox.close();
  expect(mail.rejected).toBe(1);
  expect(outcomes).toEqual(['defer']);
});

it.skipIf(redis.mayLack)(
  'a standalone microservice, whose server closes first, parks no interrupted message',
  async () => {
    const started = gate();
    @Controller()
    class Consumer {
      @Inbox('mail')
      @EventPattern<string>('order.placed')
      onPlaced(@InboxAttempt() { signal }: HandlerAttempt): Promise<void> {
        started.open();
        return interrupted(signal);
      }
    }
    const parked: unknown[] = [];
    const hooks = { onParked: (report: unknown) => parked.push(report) };
    const { transport, server } = await openRedisStream();
    onTestFinished(() => transport.close?.());
    const consumer = await startInboxMicroservice(server, { parkAfter: 1, shutdownGraceMs: 10, hooks }, [Consumer]);
    await Promise.all([publishOne(transport), started.opened]);
    await consumer.close();
    expect(parked).toEqual([]);
  },
);

it.skipIf(redis.mayLack)('a request handler that fails during shutdown costs its sender no attempt', async () => {
  const pattern = randomUUID();
  const outcomes: string[] = [];
  const { hostname: host, port } = new URL(redis.url);
  const connection = { transport: Transport.REDIS, options: { host, port: Number(port) } } as const;
  const client = ClientProxyFactory.create(connection);
  onTestFinished(() => client.close());
  const transport = new ClientProxyTransport({ client, method: 'send', pattern: () => pattern });
  const mail = new MailClient(async () => outcomes.push((await publishOne(transport)).kind));
  @Controller()
  class Consumer {
    @Inbox('mail')
    @MessagePattern(pattern)
    async onEvent(): Promise<void> {
      mail.send();
    }
  }
  const inbox = await startInboxApp({
    controllers: [Consumer],
    imports: [mailModule(mail)],
    prepare: (app) => app.connectMicroservice(connection),
  });
  await inbox.app.startAllMicroservices();
  await inbox.close();
  expect(mail.rejected).toBe(1);
  expect(outcomes).toEqual(['defer']);
});
