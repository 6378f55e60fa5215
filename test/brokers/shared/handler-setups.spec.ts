import { Controller, UseGuards, UseInterceptors } from '@nestjs/common';
import { EventPattern, type MicroserviceOptions, ServerKafka, ServerRMQ } from '@nestjs/microservices';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import {
  Inbox,
  InboxConsumer,
  InboxGuard,
  InboxModule,
  NonRetryableError,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { of } from 'rxjs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { orderPlaced, structured } from '../../core/inbox/inbox-app.js';
import { createMigratedDatabase } from '../../support/database.js';
import { inboxController, on } from '../settlement/consumer.js';
import { CustomServer, compile, start, TRANSPORT } from './custom-server.js';

describe('a message with several handlers', () => {
  it('is acknowledged once, after all handlers, when they belong to different inboxes', async () => {
    const calls: string[] = [];
    const dataSource = getDataSourceToken('second');
    @Controller()
    class Handlers {
      @EventPattern<string>('orders')
      @Inbox('first')
      first() {
        calls.push('first');
      }

      @EventPattern<string>('orders')
      @Inbox('second', { dataSource })
      second() {
        calls.push('second');
      }
    }
    const second = await createMigratedDatabase();
    onTestFinished(() => second.drop());
    const imports = [
      TypeOrmModule.forRoot({ name: 'second', type: 'postgres', url: second.url }),
      InboxModule.forRoot({ dataSource }),
    ];
    const { server } = await start({ controllers: [Handlers], imports });
    expect(await server.receive()).toEqual(['accept']);
    expect(calls.toSorted()).toEqual(['first', 'second']);
    expect(await second.query('select consumer_name from processed_events')).toEqual([{ consumer_name: 'second' }]);
  });

  it('is acknowledged once, after all handlers, when only one of them names its transport', async () => {
    @Controller()
    class Handlers {
      @EventPattern<string>('orders')
      @Inbox('anywhere')
      anywhere() {
        return undefined;
      }

      @EventPattern<string>('orders', TRANSPORT)
      @Inbox('named')
      named() {
        throw new Error('the handler failed');
      }
    }
    const { server } = await start({ controllers: [Handlers] });
    expect(await server.receive()).toEqual(['deliver again']);
  });

  it('is acknowledged once, after all handlers, when they inherit one method', async () => {
    @UseGuards(InboxGuard)
    class Base {
      @EventPattern<string>('orders')
      onOrder() {
        return undefined;
      }
    }
    @Controller()
    @InboxConsumer('one')
    class One extends Base {}
    @Controller()
    @InboxConsumer('other')
    class Other extends Base {}
    const { server, database } = await start({ controllers: [One, Other] });
    expect(await server.receive()).toEqual(['accept']);
    expect(await database.query('select consumer_name from processed_events order by 1')).toEqual([
      { consumer_name: 'one' },
      { consumer_name: 'other' },
    ]);
  });

  it('is retried only for the handler that deferred it, and not for the handler that parked it', async () => {
    const calls = { parking: 0, deferring: 0 };
    @Controller()
    class Handlers {
      @EventPattern<string>('orders')
      @Inbox('parking')
      parking() {
        calls.parking += 1;
        throw new NonRetryableError('never');
      }

      @EventPattern<string>('orders')
      @Inbox('deferring')
      deferring() {
        calls.deferring += 1;
        if (calls.deferring < 3) throw new RetryLaterError('not yet', 5);
      }
    }
    const { server } = await start({ controllers: [Handlers] });
    const ordered = { ...JSON.parse(structured(orderPlaced())), aggregatetype: 'order', subject: 'o1', sequence: '1' };
    expect(await server.receive(JSON.stringify(ordered))).toEqual(['accept']);
    expect(calls).toEqual({ parking: 1, deferring: 3 });
  });
});

it('a message that a guard rejects is retried and parked in a hybrid application without inheritAppConfig', async () => {
  @Controller()
  @UseGuards({ canActivate: () => false })
  class Handlers {
    @EventPattern<string>('orders')
    @Inbox('shipping')
    onOrder() {
      return undefined;
    }
  }
  const { module, parked } = await compile({ controllers: [Handlers] });
  const app = module.createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  const server = new CustomServer();
  app.connectMicroservice<MicroserviceOptions>({ strategy: server });
  await app.startAllMicroservices();
  const body = structured(orderPlaced());
  expect([await server.receive(body), await server.receive(body)]).toEqual([['deliver again'], ['accept']]);
  expect(await parked.list()).toMatchObject([{ error: expect.stringContaining('Forbidden') }]);
});

it('a handler receives messages even if its @EventPattern metadata is changed after the module was compiled', async () => {
  @Controller()
  class Handlers {
    @EventPattern<string>('placeholder')
    @Inbox('shipping')
    onOrder() {
      return undefined;
    }
  }
  const { module } = await compile({ controllers: [Handlers] });
  Reflect.defineMetadata('microservices:pattern', ['orders'], Handlers.prototype.onOrder);
  const server = new CustomServer();
  const service = module.createNestMicroservice({ strategy: server });
  onTestFinished(() => service.close());
  await service.listen();
  expect(await server.receive()).toEqual(['accept']);
});

it.each([
  [
    'ServerKafka',
    'handleMessage',
    () => new ServerKafka({ client: { brokers: ['127.0.0.1:1'] }, run: { autoCommit: false } }),
  ],
  ['ServerRMQ', 'setupChannel', () => new ServerRMQ({ urls: ['amqp://127.0.0.1:1'], noAck: false })],
])('startup names the method when %s has no %s()', async (name, method, create) => {
  @Controller()
  class Handlers {
    @EventPattern<string>('orders')
    @Inbox('shipping')
    onOrder() {
      return undefined;
    }
  }
  const { module } = await compile({ controllers: [Handlers] });
  onTestFinished(() => module.close());
  const service = module.createNestMicroservice({ strategy: Object.assign(create(), { [method]: undefined }) });
  await expect(service.listen()).rejects.toThrow(`The inbox needs the method ${name}.${method}()`);
});

it.each([
  [
    'Kafka',
    'autoCommit: false',
    () => new (class Own extends ServerKafka {})({ client: { brokers: ['127.0.0.1:1'] } }),
  ],
  ['RabbitMQ', 'noAck: false', () => new (class Own extends ServerRMQ {})({ urls: ['amqp://127.0.0.1:1'] })],
])("startup refuses a subclass of Nest's %s server without %s", async (_, setting, create) => {
  const { module } = await compile({ controllers: [inboxController('shipping', on('orders'))] });
  onTestFinished(() => module.close());
  const strategy = Object.assign(create(), { listen: (callback: () => void) => callback() });
  await expect(module.createNestMicroservice({ strategy }).listen()).rejects.toThrow(setting);
});

describe('a redrive', () => {
  it('passes a message that was parked without a type to the matching handler', async () => {
    const calls: string[] = [];
    @Controller()
    class Handlers {
      @EventPattern<string>('payments')
      @Inbox('shipping', { events: ['order.paid'] })
      onPaid() {
        calls.push('paid');
      }

      @EventPattern<string>('orders')
      @Inbox('shipping', { events: ['order.placed'] })
      onPlaced() {
        calls.push('placed');
      }
    }
    const { database, parked } = await start({ controllers: [Handlers] });
    await database.query(
      `insert into processed_events_failed (consumer_name, message_id, last_error, parked_at, source, headers, body)
       values ('shipping', 'sha256:0', 'unreadable', now(), 'a test', '{}', $1)`,
      [Buffer.from(structured(orderPlaced()))],
    );
    expect((await parked.redrive()).processed).toHaveLength(1);
    expect(calls).toEqual(['placed']);
  });

  it('leaves a message parked if a class interceptor skips its handler', async () => {
    @Controller()
    @UseInterceptors({ intercept: () => of('cached') })
    class Handlers {
      @EventPattern<string>('orders')
      @Inbox('shipping')
      onOrder() {
        return undefined;
      }
    }
    const { server, parked } = await start({ controllers: [Handlers] });
    const body = structured(orderPlaced());
    for (const _ of [1, 2]) await server.receive(body);
    expect((await parked.redrive()).failed).toHaveLength(1);
    expect(await parked.list()).toHaveLength(1);
  });
});

it.each([
  ['a subscribed type', 'order.placed', 1],
  ['an unsubscribed type', 'order.paid', 0],
])('a message of %s that is nested 10,000 levels deep is acknowledged', async (_, type, parkedCount) => {
  @Controller()
  class Handlers {
    @EventPattern<string>('orders')
    @Inbox('shipping', { events: ['order.placed'] })
    onOrder() {
      return undefined;
    }
  }
  const { server, parked } = await start({ controllers: [Handlers] });
  const data = '['.repeat(10_000) + ']'.repeat(10_000);
  const body = `{"specversion":"1.0","source":"/shop","id":"1","type":"${type}","data":${data}}`;
  expect(await server.receive(body)).toEqual(['accept']);
  expect(await parked.list()).toHaveLength(parkedCount);
});
