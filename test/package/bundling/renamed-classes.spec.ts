import type { ModulesContainer } from '@nestjs/core';
import { expect, it, vi } from 'vitest';
import { atMostOnceAdapter } from '../../../libs/outbox/src/brokers/client-proxy/consumer/at-most-once-adapter.js';
import { kafkaAdapter } from '../../../libs/outbox/src/brokers/kafka/consumer/kafka-adapter.js';
import { rabbitmqAdapter } from '../../../libs/outbox/src/brokers/rabbitmq/consumer/rabbitmq-adapter.js';
import { refuseUnsafeSubscribers } from '../../../libs/outbox/src/brokers/rabbitmq/golevelup/subscriber-settings.js';
import type { GuardedServer } from '../../../libs/outbox/src/brokers/shared/broker-message.js';
import { type HandlerMethod, throwIfNack } from '../../../libs/outbox/src/core/inbox/discovery/handler-method.js';
import { connectNestjsCls } from '../../../libs/outbox/src/core/transaction/libraries/nestjs-cls.js';

function modulesWith(provider: object): ModulesContainer {
  // Only the providers are read.
  return new Map([['module', { providers: new Map([['provider', provider]]) }]]) as unknown as ModulesContainer;
}

it("an unsafe setting of golevelup's renamed connection is refused", () => {
  class _AmqpConnection {
    readonly configuration = { defaultHandler: '', defaultSubscribeErrorBehavior: 'ACK' };
  }
  const handler = { where: 'Orders.on', golevelup: {} } as HandlerMethod; // Only these members are read.
  const handlers = { all: [{ method: handler }], guardedMethods: [handler] };
  const modules = modulesWith({ instance: new _AmqpConnection() });
  expect(() => refuseUnsafeSubscribers(modules, handlers as never)).toThrow('Orders.on would lose events');
});

it("automatic acknowledgements are reported for Nest's renamed RabbitMQ server", () => {
  class _ServerRMQ {
    readonly noAck = true;
    readonly setupChannel = vi.fn();
  }
  expect(rabbitmqAdapter.findUnsafeSetting?.(new _ServerRMQ())).toContain('Set "noAck: false"');
});

it("a handler that returns golevelup's renamed Nack fails", () => {
  class Nack2 {
    readonly requeue = true;
  }
  expect(() => throwIfNack(new Nack2())).toThrow('returned a Nack');
});

it("a large number keeps its digits if Nest's deserializer was renamed", () => {
  class _IncomingRequestDeserializer {
    deserialize(packet: { data: unknown }): { data: unknown } {
      return packet;
    }
  }
  const server = { deserializer: new _IncomingRequestDeserializer(), parseMessage: JSON.parse };
  atMostOnceAdapter.attach(server, {} as GuardedServer); // It is not read.
  const sent = '{"id":9007199254740993}';
  const { data } = server.deserializer.deserialize(server.parseMessage(`{"pattern":"orders","data":${sent}}`));
  const message = atMostOnceAdapter.messageOf({ getChannel: () => 'orders' }, data);
  expect(String(message?.raw().body)).toBe(sent);
});

it("a custom server whose name resembles Nest's does not need the methods of Nest's server", () => {
  class ServerKafka2 {}
  class ServerRMQ2 {
    readonly noAck = false;
  }
  const guarded = {} as GuardedServer; // It is not read.
  expect(() => kafkaAdapter.attach(new ServerKafka2(), guarded)).not.toThrow();
  expect(() => rabbitmqAdapter.attach(new ServerRMQ2(), guarded)).not.toThrow();
});

it("a class whose name resembles nestjs-cls's host keeps its propagation modes", () => {
  class TransactionHost2 {}
  const methods = { withTransaction: vi.fn(), withoutTransaction: vi.fn() };
  Object.assign(TransactionHost2.prototype, methods);
  connectNestjsCls(modulesWith({ metatype: TransactionHost2 }));
  expect(Reflect.get(TransactionHost2.prototype, 'withTransaction')).toBe(methods.withTransaction);
});
