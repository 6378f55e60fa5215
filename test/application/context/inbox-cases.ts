import { connect } from '@nats-io/transport-node';
import { Controller, Injectable, Post, UseGuards } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { Redis } from 'ioredis';
import {
  type AroundHandler,
  Inbox,
  InboxAttempt,
  InboxEnvelope,
  InboxEvent,
  InboxModule,
  InboxService,
  type ListenerAttempt,
  NonRetryableError,
  nestClientSource,
  OnOutboxEvent,
  OutboxEvent,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { expect, onTestFinished } from 'vitest';
import { startInboxMicroservice } from '../../brokers/shared/inbox-service.js';
import { startInboxApp } from '../../core/inbox/inbox-app.js';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { eventually } from '../../support/eventually.js';
import { OrderNoted } from '../../support/outbox-app.js';
import {
  type Broker,
  temporaryNatsStream,
  temporaryRabbitmqQueue,
  temporaryRedisName,
} from '../../support/temporary-brokers.js';
import type { CallbackCase, ContextProbe } from './context-probe.js';
import { asEachTenant, EVENT_COUNT, requests, serveTenants, startInRequest } from './tenants.js';

/** Uses `enterWith()`, whose effect does not end with the handler. */
const restoreTenant: AroundHandler = (event, next) => {
  requests.enterWith(event.headers.tenant ?? 'no tenant');
  return next();
};

/** A consumer that starts inside a request parks every message, and the tenants then redrive them. */
function brokerCase(
  title: string,
  { mayLack, callbacks }: { readonly mayLack: boolean; readonly callbacks: readonly string[] },
  open: (probe: ContextProbe) => Promise<Broker>,
): CallbackCase {
  return {
    title,
    mayLack,
    callbacks: ['guard', 'handler', 'InboxHooks.onParked', ...callbacks],
    async run(probe) {
      let isFailing = true;
      const guard = { canActivate: probe.background('guard', () => true) };
      @Controller()
      @UseGuards(guard)
      class Consumer {
        @Inbox('consumer')
        @EventPattern<string>('order.noted')
        async onNoted(@InboxEnvelope() { headers }: ReceivedEvent): Promise<void> {
          probe.expectContext('handler', headers?.tenant);
          if (isFailing) throw new NonRetryableError('failed');
        }
      }
      const { transport, server } = await open(probe);
      const hooks = { onParked: probe.background('InboxHooks.onParked', () => undefined) };
      const consumer = await requests.run('first request', () =>
        startInboxMicroservice(server, { aroundHandler: restoreTenant, hooks }, [Consumer]),
      );
      onTestFinished(() => consumer.close());
      await serveTenants({ outbox: { destinations: { memory: { transport } } } });
      await eventually(async () => expect(await consumer.parked.list()).toHaveLength(EVENT_COUNT));
      isFailing = false;
      await asEachTenant(() => consumer.parked.redrive());
      expect(await consumer.parked.list()).toEqual([]);
    },
  };
}

export const INBOX_CASES: readonly CallbackCase[] = [
  {
    title: 'listeners that wait for a slot',
    callbacks: ['listener', 'InboxModuleOptions.aroundHandler'],
    async run(probe) {
      @Injectable()
      class Listener {
        @OnOutboxEvent('listener', OrderNoted)
        async onNoted(@InboxEnvelope() { headers }: ReceivedEvent): Promise<void> {
          probe.expectContext('listener', headers?.tenant);
          requests.enterWith('left by a listener');
        }
      }
      const aroundHandler = probe.background('InboxModuleOptions.aroundHandler', restoreTenant);
      await serveTenants({
        outbox: { listeners: { transport: new InProcessTransport() } },
        imports: [InboxModule.forRoot({ migrate: 'auto', aroundHandler, listenerConcurrency: 2 })],
        providers: [Listener],
      });
    },
  },

  {
    title: 'a listener of the built-in inbox',
    callbacks: ['listener', 'OutboxRootOptions.aroundHandler'],
    async run(probe) {
      @Injectable()
      class Listener {
        @OnOutboxEvent('listener', OrderNoted)
        async onNoted(@InboxEnvelope() { headers }: ReceivedEvent): Promise<void> {
          probe.expectContext('listener', headers?.tenant);
          requests.enterWith('left by a listener');
        }
      }
      const aroundHandler = probe.background('OutboxRootOptions.aroundHandler', restoreTenant);
      await serveTenants({ outbox: { aroundHandler, listeners: true as never }, providers: [Listener] });
    },
  },

  {
    title: 'a listener without a transaction, and the backoff beside it',
    callbacks: ['listener', 'DestinationOptions.backoff'],
    async run(probe) {
      const backoff = probe.background('DestinationOptions.backoff', () => 0);
      @Injectable()
      class Listener {
        @OnOutboxEvent('listener', OrderNoted, { transaction: false, backoff })
        async onNoted(@InboxEnvelope() { headers }: ReceivedEvent, @InboxAttempt() { number }: ListenerAttempt) {
          probe.expectContext('listener', headers?.tenant);
          requests.enterWith('left by a listener');
          if (number === 1) throw new Error('failed');
        }
      }
      await serveTenants({
        outbox: { listeners: { transport: new InProcessTransport() } },
        imports: [InboxModule.forRoot({ migrate: 'auto', aroundHandler: restoreTenant })],
        providers: [Listener],
      });
    },
  },

  {
    title: 'a batch listener that groups by tenant',
    callbacks: ['listener', 'ListenerBatchOptions.groupBy'],
    async run(probe) {
      const groupBy = probe.background('ListenerBatchOptions.groupBy', ({ headers }: ReceivedEvent) => headers.tenant);
      @Injectable()
      class Listener {
        @OnOutboxEvent('listener', OrderNoted, { batch: { waitMs: 50, groupBy } })
        async onNoted(@InboxEnvelope() events: ReceivedEvent[]): Promise<void> {
          for (const { headers } of events) probe.expectContext('listener', headers.tenant);
          requests.enterWith('left by a listener');
        }
      }
      await serveTenants({
        outbox: { listeners: { transport: new InProcessTransport() } },
        imports: [InboxModule.forRoot({ migrate: 'auto', aroundHandler: restoreTenant })],
        providers: [Listener],
      });
    },
  },

  brokerCase("Nest's RabbitMQ server", { mayLack: rabbitmq.mayLack, callbacks: [] }, temporaryRabbitmqQueue),

  brokerCase(
    'RedisStreamsServer',
    { mayLack: redis.mayLack, callbacks: ['RedisStreamsServerOptions.redis'] },
    async (probe) => {
      const stream = temporaryRedisName();
      const createClient = probe.background('RedisStreamsServerOptions.redis', () => new Redis(redis.url));
      return {
        transport: new RedisStreamsTransport({ redis: redis.url, stream: () => stream }),
        server: {
          strategy: new RedisStreamsServer({
            activeConsumer: false,
            redis: createClient,
            streams: [stream],
            group: 'group',
          }),
        },
      };
    },
  ),

  brokerCase(
    'JetStreamServer',
    { mayLack: nats.mayLack, callbacks: ['JetStreamServerOptions.nats'] },
    async (probe) => {
      const stream = await temporaryNatsStream();
      const createConnection = probe.background('JetStreamServerOptions.nats', () => connect({ servers: nats.url }));
      return {
        transport: new NatsTransport({ nats: nats.url, subject: () => stream }),
        server: {
          strategy: new JetStreamServer({ activeConsumer: false, nats: createConnection, stream, durable: 'durable' }),
        },
      };
    },
  ),

  {
    title: 'the callbacks of an HTTP request',
    callbacks: [
      'InboxSourceFactory.useFactory',
      'InboxSource.verify',
      'InboxSource.read',
      'SourceOptions.map',
      'OutboxEventOptions.upcast',
    ],
    async run(probe) {
      const upcast = (payload: { tenant: string }): object => {
        probe.expectContext('OutboxEventOptions.upcast', payload.tenant);
        return payload;
      };
      @OutboxEvent('tenant.seen', { aggregate: 'tenant', version: 2, upcast: { 1: upcast } })
      class TenantSeen {}

      const mapped = nestClientSource({
        map({ tenant }) {
          probe.expectContext('SourceOptions.map', tenant);
          return { id: tenant, type: 'tenant.seen', version: 1 };
        },
      });
      const useFactory = (): typeof mapped => {
        probe.expectContext('InboxSourceFactory.useFactory', 'first request');
        return {
          verify(message) {
            probe.expectContext('InboxSource.verify', message.json.tenant);
            return true;
          },
          read(message) {
            probe.expectContext('InboxSource.read', message.json.tenant);
            return mapped.read(message);
          },
        };
      };
      @Controller()
      class Webhooks {
        @Post('events')
        @Inbox('webhooks', { source: { useFactory } })
        async onSeen(@InboxEvent(TenantSeen) event: TenantSeen): Promise<TenantSeen> {
          return event;
        }
      }
      const enterRequest = (request: { headers: { tenant: string } }, _: unknown, next: () => void): void =>
        requests.run(request.headers.tenant, next);
      const inbox = await requests.run('first request', () =>
        startInboxApp({ controllers: [Webhooks], prepare: (app) => app.use(enterRequest) }),
      );
      onTestFinished(() => inbox.close());
      await asEachTenant(async (tenant) => {
        const headers = { 'content-type': 'application/json', tenant };
        expect(await inbox.post('/events', JSON.stringify({ tenant }), headers)).toMatchObject({ status: 201 });
      });
    },
  },

  {
    title: 'currentManager of the inbox',
    callbacks: ['InboxModuleOptions.currentManager'],
    async run(probe) {
      let caller: string | undefined;
      const currentManager = (): undefined => void probe.expectContext('InboxModuleOptions.currentManager', caller);
      const app = await startInRequest({ imports: [InboxModule.forRoot({ migrate: 'auto', currentManager })] });
      onTestFinished(() => app.close());
      // The callback has no argument that identifies its caller, so the tenants take turns.
      for (caller of ['north', 'south']) {
        const message = { consumer: 'consumer', event: { id: caller, type: 'seen', payload: {} } };
        await requests.run(caller, () => app.module.get(InboxService).process(message, async () => undefined));
      }
    },
  },
];
