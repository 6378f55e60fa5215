import { readFileSync } from 'node:fs';
import { Controller, type INestApplication, Injectable, type ModuleMetadata, Post } from '@nestjs/common';
import type { AbstractHttpAdapter } from '@nestjs/core';
import {
  ClientProxyFactory,
  Ctx,
  EventPattern,
  MessagePattern,
  type MicroserviceOptions,
  Transport as NestTransport,
  Payload,
} from '@nestjs/microservices';
import {
  CloudEventDeserializer,
  type DestinationSettings,
  Inbox,
  InboxAttempt,
  InboxEnvelope,
  InboxEvent,
  type ListenerAttempt,
  OnOutboxEvent,
  type ReceivedEvent,
  runForEvent,
  type Transport,
} from 'nestjs-transactional-outbox';
import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { OrderStep, takeStep } from './memory-work.js';

// The set-ups of memory-app.ts. URL is the address of the receiver or broker, and PLACE a name that belongs to this run.
// Each imports its own clients, which keeps the start short.

const { URL: url = '', PLACE: place = '', PROXY: proxy, CA_FILE: caFile = '' } = process.env;

export const SECRET = Buffer.alloc(32, 1).toString('base64');
const TIMEOUT_MS = 1000;
const HTTP_TIMEOUT_MS = 900;
export const QUICK_RETRIES: DestinationSettings = {
  leaseMs: 4000,
  publishTimeoutMs: TIMEOUT_MS,
  maxAttempts: 1000,
  retryBaseMs: 10,
  retryCapMs: 100,
  pauseBaseMs: 10,
  pauseCapMs: 100,
};

/** One way from an emit to its end. */
export interface EventPath extends Pick<ModuleMetadata, 'imports' | 'controllers' | 'providers'> {
  readonly transport?: Transport;
  /** The transport of a further destination, which gets no events. */
  readonly idleTransport?: Transport;
  readonly server?: MicroserviceOptions;
  /** Listens at URL. */
  readonly httpAdapter?: AbstractHttpAdapter;
  /** The destination whose receiver is outside this process. */
  readonly lastDestination?: string;
  prepare?(app: INestApplication): Promise<unknown>;
}

@Controller()
class BrokerHandler {
  @EventPattern<string>('order.step')
  @Inbox('shipping', { onStale: 'apply' })
  take(@InboxEvent(OrderStep) step: OrderStep, @InboxAttempt() { signal }: ListenerAttempt): Promise<void> {
    return takeStep(step, signal);
  }
}

function overHttp(options: Partial<HttpTransportOptions>): HttpTransport {
  return new HttpTransport({ url, secret: SECRET, timeoutMs: HTTP_TIMEOUT_MS, maxRetryAfterMs: 10, ...options });
}

function toOutside(transport: Transport): EventPath {
  return { transport, lastDestination: 'shipping' };
}

function toRoute(httpAdapter: AbstractHttpAdapter, background?: DestinationSettings): EventPath {
  @Controller()
  class Route {
    @Post()
    @Inbox('route', { onStale: 'apply', background })
    take(@InboxEvent(OrderStep) step: OrderStep, @InboxAttempt() { signal }: ListenerAttempt): Promise<void> {
      return takeStep(step, signal, signal);
    }
  }
  return { transport: overHttp({ requireInbox: true }), httpAdapter, controllers: [Route] };
}

function toListener(transaction: boolean): EventPath {
  @Injectable()
  class Listener {
    @OnOutboxEvent('listener', OrderStep, { transaction, timeoutMs: TIMEOUT_MS, ordered: true })
    take(step: OrderStep, @InboxAttempt() { signal }: ListenerAttempt): Promise<void> {
      return takeStep(step, signal, signal);
    }
  }
  return { providers: [Listener] };
}

function toBatchListener(isolate: boolean): EventPath {
  @Injectable()
  class Listener {
    @OnOutboxEvent('listener', OrderStep, { batch: { isolate, size: 25 }, timeoutMs: TIMEOUT_MS })
    async take(
      steps: OrderStep[],
      @InboxEnvelope() envelopes: ReceivedEvent[],
      @InboxAttempt() { signal }: ListenerAttempt,
    ): Promise<void> {
      for (const [index, step] of steps.entries()) {
        const take = (): Promise<void> => takeStep(step, signal, signal);
        const envelope = envelopes[index];
        await (isolate && envelope ? runForEvent(envelope, take) : take());
      }
    }
  }
  return { providers: [Listener] };
}

async function expressAdapter(): Promise<AbstractHttpAdapter> {
  return new (await import('@nestjs/platform-express')).ExpressAdapter();
}

async function rabbitmqTransport(): Promise<Transport> {
  const { RabbitmqTransport } = await import('nestjs-transactional-outbox/rabbitmq');
  return new RabbitmqTransport({ url, exchange: place, format: 'cloudevents' });
}

async function overRedisStreams(): Promise<EventPath> {
  const { RedisStreamsTransport } = await import('nestjs-transactional-outbox/redis-streams');
  const { RedisStreamsServer } = await import('nestjs-transactional-outbox/redis-streams/server');
  const options = { redis: url, streams: [place], group: 'shipping', concurrency: 32, takeOverAfterMs: 1000 };
  return {
    transport: new RedisStreamsTransport({ redis: url, stream: () => place }),
    server: { strategy: new RedisStreamsServer({ ...options, activeConsumer: true }) },
  };
}

export const PATHS = {
  async http() {
    return toOutside(overHttp({ requireInbox: false }));
  },

  async httpsThroughProxy() {
    const tls = { ca: readFileSync(caFile) };
    return toOutside(overHttp({ requireInbox: false, proxy, tls, headers: async () => ({ 'x-token': 'token' }) }));
  },

  async webhooks() {
    const { WebhookEndpoints, WebhooksModule, webhook } = await import('nestjs-transactional-outbox/webhooks');
    const module = WebhooksModule.forRoot({
      keys: [SECRET],
      events: [webhook('order.step', OrderStep, ({ stepId }) => ({ tenant: 'customer', data: { stepId } }))],
      batch: true,
      destination: QUICK_RETRIES,
      migrate: 'auto',
      allowHttp: true,
      http: { ssrfGuard: { allow: ['127.0.0.1', '::1'] }, timeoutMs: HTTP_TIMEOUT_MS },
    });
    return {
      imports: [module],
      lastDestination: 'customer-webhooks',
      prepare: (app) => app.get(WebhookEndpoints).of('customer').create({ url }),
    };
  },

  express: async () => toRoute(await expressAdapter()),
  fastify: async () => toRoute(new (await import('@nestjs/platform-fastify')).FastifyAdapter()),
  backgroundRoute: async () => toRoute(await expressAdapter(), { timeoutMs: TIMEOUT_MS }),

  async kafkajs() {
    const { KafkaTransport } = await import('nestjs-transactional-outbox/kafka');
    const client = { brokers: [url], retry: { initialRetryTime: 10, maxRetryTime: 100 }, requestTimeout: 5000 };
    const consumer = { groupId: place, sessionTimeout: 3000, heartbeatInterval: 300, maxWaitTimeInMs: 100 };
    const run = { autoCommit: false, partitionsConsumedConcurrently: 3 };
    return {
      transport: new KafkaTransport({ kafka: client, topic: () => 'order.step' }),
      server: {
        transport: NestTransport.KAFKA,
        options: { client, consumer: { ...consumer, rebalanceTimeout: 3000 }, run, subscribe: { fromBeginning: true } },
      },
      controllers: [BrokerHandler],
    };
  },

  async platformatic() {
    const { KafkaTransport } = await import('nestjs-transactional-outbox/kafka');
    const { platformaticProducer } = await import('nestjs-transactional-outbox/kafka/platformatic');
    return toOutside(
      new KafkaTransport({ kafka: platformaticProducer({ clientId: 'orders', bootstrapBrokers: [url] }) }),
    );
  },

  async rabbitmq() {
    const options = { urls: [url], queue: place, noAssert: true, noAck: false, prefetchCount: 100 };
    const socketOptions = { reconnectTimeInSeconds: 0.05 };
    return {
      transport: await rabbitmqTransport(),
      server: {
        transport: NestTransport.RMQ,
        options: { ...options, socketOptions, deserializer: new CloudEventDeserializer() },
      },
      controllers: [BrokerHandler],
    };
  },

  async golevelup() {
    const { RabbitMQModule, RabbitSubscribe } = await import('@golevelup/nestjs-rabbitmq');
    @Injectable()
    class Subscriber {
      @RabbitSubscribe({ queue: place, createQueueIfNotExists: false, allowNonJsonMessages: true })
      @Inbox('shipping', { onStale: 'apply' })
      take(@InboxEvent(OrderStep) step: OrderStep, @InboxAttempt() { signal }: ListenerAttempt): Promise<void> {
        return takeStep(step, signal);
      }
    }
    const module = RabbitMQModule.forRoot({
      uri: url,
      prefetchCount: 100,
      connectionInitOptions: { timeout: 30_000 },
      connectionManagerOptions: { reconnectTimeInSeconds: 0.05 },
    });
    return { transport: await rabbitmqTransport(), imports: [module], providers: [Subscriber] };
  },

  async jetStream() {
    const { NatsTransport } = await import('nestjs-transactional-outbox/nats');
    const { JetStreamServer } = await import('nestjs-transactional-outbox/nats/server');
    const nats = { servers: url, reconnectTimeWait: 50 };
    const options = { nats, stream: place, durable: 'shipping', concurrency: 32, ackWaitMs: 1000 };
    return {
      transport: new NatsTransport({ nats, subject: () => place }),
      server: { strategy: new JetStreamServer({ ...options, activeConsumer: false, requestTimeoutMs: TIMEOUT_MS }) },
      controllers: [BrokerHandler],
    };
  },

  redisStreams: async () => ({ ...(await overRedisStreams()), controllers: [BrokerHandler] }),

  async withoutInbox() {
    @Controller()
    class PlainHandler {
      @EventPattern<string>('order.step')
      take(@Payload() step: OrderStep, @Ctx() { signal }: { signal: AbortSignal }): Promise<void> {
        // Nothing would park a refused message, and a failed one returns only after a long delay.
        return takeStep({ ...step, fate: 'succeeds' }, signal);
      }
    }
    return { ...(await overRedisStreams()), controllers: [PlainHandler] };
  },

  async sqs() {
    const { SqsTransport } = await import('nestjs-transactional-outbox/sqs');
    const { SqsServer } = await import('nestjs-transactional-outbox/sqs/server');
    const credentials = { accessKeyId: 'test', secretAccessKey: 'test' };
    const queue = {
      queueUrl: place,
      sqs: { region: 'eu-central-1', credentials, endpoint: url, useQueueUrlAsEndpoint: false },
    };
    return {
      transport: new SqsTransport(queue),
      server: { strategy: new SqsServer({ ...queue, visibilitySeconds: 2, waitSeconds: 1, concurrency: 32 }) },
      controllers: [BrokerHandler],
    };
  },

  async bullmq() {
    const { BullmqTransport } = await import('nestjs-transactional-outbox/bullmq');
    return toOutside(new BullmqTransport({ redis: url, queue: place }));
  },

  async clientProxy() {
    const { ClientProxyTransport } = await import('nestjs-transactional-outbox/client-proxy');
    @Controller()
    class RequestHandler {
      @MessagePattern<string>('order.step')
      @Inbox('shipping', { onStale: 'apply' })
      take(@InboxEvent(OrderStep) step: OrderStep, @InboxAttempt() { signal }: ListenerAttempt): Promise<void> {
        return takeStep(step, signal);
      }
    }
    const { hostname, port } = new URL(url);
    const tcp = { transport: NestTransport.TCP, options: { host: hostname, port: Number(port) } } as const;
    const transport = new ClientProxyTransport({ client: ClientProxyFactory.create(tcp), method: 'send' });
    return { transport, server: tcp, controllers: [RequestHandler] };
  },

  async listener() {
    const idleTransport = Object.assign(new MemoryTransport(), { connect: () => Promise.reject(new Error('refused')) });
    return { ...toListener(true), idleTransport };
  },

  listenerWithoutTransaction: async () => toListener(false),
  batchListener: async () => toBatchListener(false),
  isolatingBatchListener: async () => toBatchListener(true),

  async eventBus() {
    const { CqrsModule, EventsHandler } = await import('@nestjs/cqrs');
    const { DurableHandler } = await import('nestjs-transactional-outbox/cqrs');
    @DurableHandler('listener')
    @EventsHandler(OrderStep)
    class Handler {
      handle(step: OrderStep): Promise<void> {
        return takeStep(step);
      }
    }
    return { imports: [CqrsModule.forRoot()], providers: [Handler] };
  },
} satisfies Record<string, () => Promise<EventPath>>;

export type PathName = keyof typeof PATHS;
