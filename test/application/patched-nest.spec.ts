import { AsyncLocalStorage } from 'node:async_hooks';
import { IncomingMessage, ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import { Controller, SetMetadata } from '@nestjs/common';
import { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { EventPattern, MessagePattern, ServerKafka, ServerRedis, ServerRMQ } from '@nestjs/microservices';
import { ExpressAdapter } from '@nestjs/platform-express';
import { Test } from '@nestjs/testing';
import { Cluster, Redis } from 'ioredis';
import { enableInboxRoutes, Inbox } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { closeClient } from '../../libs/outbox/src/brokers/redis-streams/redis-client.js';
import { rewriteStatus } from '../../libs/outbox/src/core/support/rewrite-status.js';
import { CustomServer, compile, start } from '../brokers/shared/custom-server.js';

const RESULT = Symbol('result');

@Controller()
class Handlers {
  @EventPattern<string>('orders')
  @Inbox('shipping')
  guarded(): void {
    // Only its registration matters.
  }

  @EventPattern<string>('metrics')
  ordinary(): void {
    // Only its registration matters.
  }

  @MessagePattern('sum')
  sum(): number {
    return 3;
  }
}

/** Replaces an inherited method on the object's class, as instrumentation that loads late does. */
function patchClassOf(target: object, name: string, replacement: (...args: never[]) => unknown = () => RESULT) {
  const prototype = Object.getPrototypeOf(target);
  const descriptor = Object.getOwnPropertyDescriptor(prototype, name);
  const patch = vi.fn(replacement);
  prototype[name] = patch;
  onTestFinished(() => {
    if (descriptor) Object.defineProperty(prototype, name, descriptor);
    else delete prototype[name];
  });
  return patch;
}

const call = (target: object, name: string, ...args: unknown[]) => Reflect.get(target, name).apply(target, args);

async function expectPassedOn(target: object, name: string, ...args: unknown[]): Promise<void> {
  const patch = patchClassOf(target, name);
  expect(await call(target, name, ...args, 'extra')).toBe(RESULT);
  expect(patch.mock.calls).toEqual([[...args, 'extra']]);
  expect(patch.mock.contexts[0]).toBe(target);
}

/** Registers the handlers with a server that does not connect. */
async function register<Server extends object>(server: Server): Promise<Server> {
  const { module } = await compile({ controllers: [Handlers] });
  const app = module.createNestApplication({ logger: false });
  app.connectMicroservice({ strategy: server });
  onTestFinished(() => module.close());
  return server;
}

const kafka = (options = {}) => register(new ServerKafka({ run: { autoCommit: false }, ...options }));
const delivery = (topic: string) => ({
  topic,
  partition: 0,
  message: { offset: '7' },
  heartbeat: async () => undefined,
});

describe('a later patch of a class runs, with the receiver, arguments and result of the call', () => {
  it.each(['post', 'put', 'patch', 'all'])('%s of the HTTP adapter', async (method) => {
    const adapter = new ExpressAdapter();
    const module = await Test.createTestingModule({}).compile();
    enableInboxRoutes(module.createNestApplication(adapter));
    await expectPassedOn(adapter, method, '/path', () => undefined);
  });

  it('writeHead of a response', async () => {
    const response = new (class extends ServerResponse {})(new IncomingMessage(new Socket()));
    rewriteStatus(response, (status) => status);
    await expectPassedOn(response, 'writeHead', 404);
  });

  it('addHandler of a server', async () => {
    const { server } = await start({ controllers: [Handlers] });
    const patch = patchClassOf(server, 'addHandler');
    expect(call(server, 'addHandler', 'other', () => undefined)).toBe(RESULT);
    call(server, 'addHandler', 'other', () => undefined, true, {}, 'extra');
    expect(patch.mock.calls.map((args) => args.length)).toEqual([2, 5]);
  });

  it('the methods of the Redis server', async () => {
    class Offline extends ServerRedis {
      override async listen(): Promise<void> {
        // Connects to nothing.
      }
    }
    const server = await register(new Offline({}));
    await expectPassedOn(server, 'listen');
    await expectPassedOn(server, 'parseMessage', '{}');
  });

  it('the methods of the RabbitMQ server and its channel', async () => {
    const server = await register(new ServerRMQ({ noAck: false }));
    await expectPassedOn(server, 'handleEvent', 'metrics', {}, {});
    class Channel {
      on() {
        return undefined;
      }
      ack() {
        return undefined;
      }
      nack() {
        return undefined;
      }
      reject() {
        return undefined;
      }
      consume() {
        return undefined;
      }
      cancel() {
        return undefined;
      }
    }
    const channel = new Channel();
    await expectPassedOn(server, 'setupChannel', channel, () => undefined);
    for (const method of ['ack', 'nack', 'reject']) await expectPassedOn(channel, method, { fields: {} }, false);
    for (const method of ['consume', 'cancel']) await expectPassedOn(channel, method, 'name');
  });

  it('the methods of the Kafka server and its parser', async () => {
    const server = await kafka();
    await expectPassedOn(server, 'bindEvents', { on: vi.fn(), subscribe: vi.fn() });
    await expectPassedOn(server, 'handleMessage', delivery('metrics'));
    await expectPassedOn(server, 'close');
    const parser = Reflect.get(server, 'parser');
    const parse = patchClassOf(parser, 'parse', () => ({ value: 1 }));
    expect(parser.parse({}, 'extra')).toEqual({ value: 1 });
    expect(parse).toHaveBeenCalledWith({}, 'extra');
  });
});

describe('beside an inbox handler', () => {
  it('an ordinary handler gets the receiver and the arguments of its call', async () => {
    const { server } = await start({ controllers: [Handlers] });
    const handler = vi.fn(async () => RESULT);
    server.addHandler('other', handler);
    expect(await server.getHandlerByPattern('other')?.call(server, 1, 2)).toBe(RESULT);
    expect(handler.mock.contexts[0]).toBe(server);
    expect(handler).toHaveBeenCalledWith(1, 2);
  });

  it('a server without inbox handlers calls its handlers in its own async context', async () => {
    const { module } = await compile({ controllers: [Handlers] });
    const server = new CustomServer();
    module.get(ModulesContainer).addRpcTarget(server);
    const storage = new AsyncLocalStorage<string>();
    onTestFinished(() => storage.disable());
    server.addHandler('other', async () => storage.enterWith('handler'));
    storage.run('server', () => {
      server.getHandlerByPattern('other')?.(1);
      expect(storage.getStore()).toBe('handler');
    });
  });

  it.each([
    ['RabbitMQ', (deserializer: never) => new ServerRMQ({ noAck: false, deserializer })],
    ['Redis', (deserializer: never) => new ServerRedis({ deserializer })],
  ])('the deserializer of the %s server keeps its members and arguments', async (_, create) => {
    class IncomingRequestDeserializer {
      readonly format = 'json';
      deserialize(...data: unknown[]) {
        return { pattern: 'metrics', data };
      }
    }
    const server = await register(create(new IncomingRequestDeserializer() as never));
    const deserializer = Reflect.get(server, 'deserializer');
    expect(deserializer).toBeInstanceOf(IncomingRequestDeserializer);
    expect(deserializer.format).toBe('json');
    expect((await deserializer.deserialize(1, {}, 'extra')).data).toEqual([1, {}, 'extra']);
  });

  it("no offset is committed for an ordinary handler's Kafka topic", async () => {
    const server = await kafka({ subscribe: { fromBeginning: false } });
    const commitOffsets = vi.fn();
    Object.assign(server, { consumer: { commitOffsets, seek: vi.fn() } });
    patchClassOf(server, 'handleMessage');
    for (const topic of ['metrics', 'sum', 'orders']) await call(server, 'handleMessage', delivery(topic));
    expect(commitOffsets.mock.calls).toEqual([[[{ topic: 'orders', partition: 0, offset: '7' }]]]);
  });

  it('a subclass of the Kafka server can subscribe to one topic, and its consumer is left as it was', async () => {
    const subscribe = vi.fn(async (_: object) => RESULT);
    const consumer = Object.create({ on: vi.fn(), subscribe });
    class OneByOne extends ServerKafka {
      override async bindEvents(): Promise<void> {
        for (const topic of ['metrics', 'orders']) expect(await consumer.subscribe({ topic })).toBe(RESULT);
      }
    }
    const server = await register(new OneByOne({ run: { autoCommit: false } }));
    onTestFinished(() => server.close());
    await call(server, 'bindEvents', consumer);
    expect(subscribe.mock.calls.flat()).toEqual([
      { topic: 'metrics' },
      { topic: 'orders' },
      { topics: ['orders'], fromBeginning: true },
    ]);
    expect(Object.keys(consumer)).toEqual([]);
  });

  it('an object derived from ExternalContextCreator keeps its overrides if there is a golevelup handler', async () => {
    @Controller()
    class Subscriber {
      @SetMetadata(Symbol('RABBIT_HANDLER'), { type: 'subscribe' })
      @Inbox('shipping')
      receive(): void {
        // Only its registration matters.
      }
      other(): void {
        // Only its registration matters.
      }
    }
    const { module } = await compile({ controllers: [Subscriber] });
    await module.init();
    onTestFinished(() => module.close());
    const creator = module.get(ExternalContextCreator);
    expect(Object.hasOwn(creator, 'create')).toBe(true);
    const derived = Object.assign(Object.create(creator), { transformToResult: () => RESULT });
    const instance = module.get(Subscriber);
    expect(await derived.create(instance, instance.other, 'other')()).toBe(RESULT);
  });
});

it.each([
  ['Redis', 'retryStrategy', (options: object) => new Redis(options)],
  ['Cluster', 'clusterRetryStrategy', (options: object) => new Cluster([], options)],
])('a duplicate of a supplied %s client keeps the retry strategy', async (kind, option, create) => {
  const client = create({ lazyConnect: true, [option]: (attempt: number) => attempt * 10 });
  await closeClient(client);
  const copy = (client as Redis).duplicate(); // The two classes declare different parameters.
  // These are the receivers with which ioredis calls the strategies.
  const delayOf = (one: Redis | Cluster) =>
    Reflect.get(one.options, option).call(kind === 'Redis' ? one.options : one, 3);
  expect([delayOf(client), delayOf(copy)]).toEqual([null, 30]);
});
