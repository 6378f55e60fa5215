import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import {
  type ArgumentsHost,
  type CallHandler,
  Catch,
  HttpCode,
  type INestApplication,
  InternalServerErrorException,
  type MiddlewareConsumer,
  Module,
  NotFoundException,
  UseFilters,
  UseInterceptors,
} from '@nestjs/common';
import { NonRetryableError, OutboxService, outsideTransaction } from 'nestjs-transactional-outbox';
import { catchError, defer, from, lastValueFrom, map, mergeWith, of, tap } from 'rxjs';
import { DataSource, type EntityManager } from 'typeorm';
import { describe, expect, it, vi } from 'vitest';
import { type Program, usePrograms } from '../../core/inbox/discovery/handler-app.js';
import { orderPlaced, PLATFORMS } from '../../core/inbox/inbox-app.js';
import { gate } from '../../support/gate.js';
import { filter, inTransaction, interceptor, NOTHING, ONCE, type Reply, route } from './scripted-route.js';

const startProgram = usePrograms();
const BODY = { error: 'try again' };
const setting = (status: number) => (reply: Reply) => reply.status(status) && BODY;
const sending = (status: number) => (reply: Reply) => void reply.status(status).send(BODY);
const failing = () => Promise.reject(new Error('the carrier is down'));
const linesAbout = (lines: string[]) => lines.filter((line) => line.includes('Shipping.take'));

const rawOf = (host: ArgumentsHost): ServerResponse => {
  const response = host.switchToHttp().getResponse();
  return response.raw ?? response;
};

@Catch(NotFoundException)
class OnlyNotFound {
  catch(error: unknown): never {
    throw error;
  }
}

@Module({})
class FailingMiddleware {
  configure(consumer: MiddlewareConsumer): void {
    consumer.apply(() => failing()).forRoutes('events');
  }
}

describe.each(PLATFORMS)('an inbox route on %s', (platform) => {
  const start = (program: Program) => startProgram({ platform, ...program });

  it("responds without the path of a URL in the handler's error", async () => {
    const error = new NonRetryableError('https://example.com/hush?key=hush is gone');
    const app = await start({ controllers: route(() => Promise.reject(error)) });
    expect((await app.deliver(orderPlaced())).json).toMatchObject({ message: 'https://example.com[path] is gone' });
  });

  it.each([400, 404, 429, 500, 503])('rolls back if it sets the status %i, and processes the retry', async (status) => {
    const onError = vi.fn();
    const app = await start({
      controllers: route(vi.fn().mockImplementationOnce(setting(status))),
      prepare: (nest) => nest.useGlobalFilters(filter(onError)),
    });
    const event = orderPlaced();
    const answer = await app.deliver(event);
    expect([answer.status, answer.json, answer.headers.get('inbox-receipt')]).toEqual([status, BODY, null]);
    expect(await app.counts()).toEqual(NOTHING);
    expect(await app.deliver(event)).toMatchObject({ status: 201 });
    expect(await app.counts()).toEqual(ONCE);
    expect(linesAbout(app.warnings)).toEqual([expect.stringContaining('it set an error status')]);
    expect(onError).not.toHaveBeenCalled();
  });

  it.each<[string, Program]>([
    ['it sends the response itself', { controllers: route(sending(500)) }],
    [
      'an interceptor of its method sets the status',
      {
        controllers: route(
          failing,
          UseInterceptors(interceptor((next, reply) => next.handle().pipe(catchError(() => of(setting(500)(reply)))))),
        ),
      },
    ],
    ['it has joined a transaction', { controllers: route(setting(500)), prepare: inTransaction }],
    [
      'it has joined a transaction, and sends the response itself',
      { controllers: route(sending(500)), prepare: inTransaction },
    ],
    [
      'aroundHandler replaces errors',
      { controllers: route(setting(500)), inbox: { aroundHandler: (_, next) => next().catch(failing) } },
    ],
    [
      'it has a filter, and a global interceptor then sets 200',
      {
        controllers: route(setting(500), UseFilters(filter(sending(200)))),
        prepare: (nest) =>
          nest.useGlobalInterceptors(interceptor((next, reply) => next.handle().pipe(tap(() => reply.status(200))))),
      },
    ],
  ])('rolls back and responds 500 if %s', async (_, program) => {
    const app = await start(program);
    const event = orderPlaced();
    // The second request waits for the transaction of the first, and would be a duplicate after a commit.
    expect([await app.deliver(event), await app.deliver(event)]).toMatchObject([
      { status: 500, json: BODY },
      { status: 500, json: BODY },
    ]);
    expect(await app.counts()).toEqual(NOTHING);
  });

  it.each<[string, Program]>([
    ['in a transaction that it has joined', { controllers: route(setting(503)), prepare: inTransaction }],
    [
      'beside an interceptor',
      { controllers: route(sending(503), UseInterceptors(interceptor((next) => next.handle()))) },
    ],
    ['with @HttpCode', { controllers: route(undefined, HttpCode(503)) }],
  ])('rolls back if it sets the status 503 %s', async (_, program) => {
    const app = await start(program);
    const event = orderPlaced();
    expect([await app.deliver(event), await app.deliver(event)]).toMatchObject([{ status: 503 }, { status: 503 }]);
    expect(await app.counts()).toEqual(NOTHING);
  });

  it('stores a refusal that it returns with a 2xx status', async () => {
    const app = await start({ controllers: route(setting(202)) });
    expect(await app.send()).toMatchObject({ status: 202, json: BODY });
    expect(await app.counts()).toEqual(ONCE);
  });

  it.each<[string, Program]>([
    ['a filter on its method', { controllers: route(failing, UseFilters(filter(sending(200)))) }],
    [
      'a global filter, beside a filter on its method for another error',
      {
        controllers: route(failing, UseFilters(OnlyNotFound)),
        prepare: (nest) => nest.useGlobalFilters(filter(sending(200))),
      },
    ],
    [
      'a global filter, after an error of middleware',
      {
        controllers: route(),
        imports: [FailingMiddleware],
        prepare: (nest) => nest.useGlobalFilters({ catch: (_, host) => rawOf(host).writeHead(200).end() }),
      },
    ],
    [
      'an interceptor that hides the rollback of its transaction',
      {
        controllers: route(),
        prepare(nest) {
          nest.useGlobalInterceptors(interceptor((next) => next.handle().pipe(catchError(() => of({})))));
          inTransaction(nest, failing);
        },
      },
    ],
  ])('is not acknowledged by %s', async (_, program) => {
    const app = await start(program);
    expect(await app.send()).toMatchObject({ status: 500 });
    expect(await app.counts()).toEqual(NOTHING);
  });

  it('is rolled back if it returns an exception', async () => {
    const app = await start({ controllers: route(() => new InternalServerErrorException()) });
    expect(await app.send()).toMatchObject({ status: 500 });
    expect(await app.counts()).toEqual(NOTHING);
  });

  it('commits if it sends 200 early, although the sender gets 500', async () => {
    const app = await start({ controllers: route(sending(200)) });
    expect(await app.send()).toMatchObject({ status: 500 });
    await expect.poll(app.counts).toEqual(ONCE);
  });

  describe('that is slower than a timeout', () => {
    const timeout = (expired: Promise<void>) =>
      interceptor((next) => next.handle().pipe(mergeWith(from(expired.then(failing)))));
    const respondLate = (expired: Promise<void>) =>
      interceptor((next, reply) => {
        void expired.then(() => sending(504)(reply));
        return next.handle();
      });

    function slowRoute(finish?: (reply: Reply) => unknown) {
      const [began, mayEnd] = [gate(), gate()];
      const controllers = route(async (reply) => {
        began.open();
        await mayEnd.opened;
        return finish?.(reply);
      });
      return { controllers, expired: began.opened, end: mayEnd.open };
    }

    it.each<[string, (nest: INestApplication, expired: Promise<void>) => unknown]>([
      [
        'an interceptor',
        (nest, expired) => nest.useGlobalInterceptors(timeout(expired)).useGlobalFilters(filter(sending(504))),
      ],
      [
        'middleware',
        (nest, expired) =>
          nest.use((_: unknown, response: ServerResponse, next: () => void) => {
            void expired.then(() => response.writeHead(504).end());
            next();
          }),
      ],
      [
        'an interceptor in the same transaction',
        (nest, expired) => {
          inTransaction(nest);
          nest.useGlobalInterceptors(respondLate(expired));
        },
      ],
      [
        'an interceptor behind middleware with a transaction',
        (nest, expired) =>
          nest
            .useGlobalInterceptors(timeout(expired))
            .useGlobalFilters(filter(sending(504)))
            .use((_: unknown, response: ServerResponse, next: () => void) => {
              void nest.get(OutboxService).transaction(() => {
                next();
                return once(response, 'finish');
              });
            }),
      ],
      [
        "code in another request's transaction",
        (nest, expired) =>
          nest.use((_: unknown, response: ServerResponse, next: () => void) => {
            void expired.then(() =>
              nest.get(OutboxService).transaction(async () => void response.writeHead(504).end()),
            );
            next();
          }),
      ],
    ])('commits after %s has responded', async (_, addTimeout) => {
      const { controllers, expired, end } = slowRoute();
      const app = await start({ controllers, prepare: (nest) => addTimeout(nest, expired) });
      expect(await app.send()).toMatchObject({ status: 504 });
      end();
      await expect.poll(app.counts).toEqual(ONCE);
    });

    it('commits silently after a timeout has responded 408', async () => {
      const { controllers, expired, end } = slowRoute();
      const app = await start({
        controllers,
        prepare: (nest) => nest.useGlobalInterceptors(timeout(expired)).useGlobalFilters(filter(sending(408))),
      });
      expect(await app.send()).toMatchObject({ status: 408 });
      end();
      await expect.poll(app.counts).toEqual(ONCE);
      expect(linesAbout(app.warnings)).toEqual([]);
    });

    it.each([
      ['another error status', setting(500)],
      ['the same status', setting(504)],
      ['an error status outside its transaction', (reply: Reply) => outsideTransaction(() => setting(500)(reply))],
    ])('rolls back if it then sets %s', async (_, finish) => {
      const { controllers, expired, end } = slowRoute(finish);
      const app = await start({
        controllers,
        prepare: (nest) => nest.useGlobalInterceptors(timeout(expired)).useGlobalFilters(filter(sending(504))),
      });
      expect(await app.send()).toMatchObject({ status: 504 });
      end();
      await app.database.query('begin; lock table shipments; commit'); // waits for the end of the handler's transaction
      expect(await app.counts()).toEqual(NOTHING);
      expect(linesAbout(app.warnings)).toContainEqual(expect.stringContaining('error status'));
    });

    it('rolls back if it had set an error status before the timeout replaced it', async () => {
      const [expired, end] = [gate(), gate()];
      const cleanUp = (reply: Reply) => {
        reply.status(500);
        expired.open();
        return end.opened;
      };
      const app = await start({
        controllers: route(cleanUp),
        prepare: (nest) => nest.useGlobalInterceptors(timeout(expired.opened)).useGlobalFilters(filter(sending(504))),
      });
      expect(await app.send()).toMatchObject({ status: 504 });
      end.open();
      await app.database.query('begin; lock table shipments; commit');
      expect(await app.counts()).toEqual(NOTHING);
    });

    it('commits if the filter of a second timeout sets another status', async () => {
      const { controllers, expired, end } = slowRoute();
      const second = gate();
      const lateFilter = filter((reply) => {
        reply.status(408);
        setImmediate(end);
      });
      const app = await start({
        controllers,
        prepare: (nest) =>
          nest.useGlobalInterceptors(timeout(second.opened), respondLate(expired)).useGlobalFilters(lateFilter),
      });
      expect(await app.send()).toMatchObject({ status: 504 });
      second.open();
      await app.database.query('begin; lock table shipments; commit');
      expect(await app.counts()).toEqual(ONCE);
    });

    it('commits while a filter has set its status, but has not responded yet', async () => {
      const { controllers, expired, end } = slowRoute();
      const mayRespond = gate();
      const slowFilter = filter(async (reply) => {
        reply.status(504);
        setImmediate(end);
        await mayRespond.opened;
        reply.send(BODY);
      });
      const app = await start({
        controllers,
        prepare: (nest) => nest.useGlobalInterceptors(timeout(expired)).useGlobalFilters(slowFilter),
      });
      const answer = app.send();
      try {
        await expect.poll(app.counts).toEqual(ONCE);
      } finally {
        mayRespond.open();
      }
      expect(await answer).toMatchObject({ status: 504 });
    });
  });

  describe('that writes through the manager of an interceptor, which then rolls back', () => {
    type Work = (manager: EntityManager) => Promise<unknown>;

    async function startWith(transaction: (nest: INestApplication, work: Work) => Promise<unknown>) {
      let outer: EntityManager;
      const app = await start({
        controllers: route(() => outer.query('insert into shipments default values')),
        prepare: (nest) =>
          nest.useGlobalInterceptors(
            interceptor((next) =>
              defer(() =>
                transaction(nest, (manager) => {
                  outer = manager;
                  return lastValueFrom(next.handle().pipe(map(failing)));
                }),
              ),
            ),
          ),
      });
      await app.send();
      return { counts: await app.counts(), lines: linesAbout([...app.errors, ...app.warnings]) };
    }

    it.each<[string, Parameters<typeof startWith>[0]]>([
      ['dataSource.transaction()', (nest, work) => nest.get(DataSource).transaction(work)],
      [
        'a query runner',
        async (nest, work) => {
          const runner = nest.get(DataSource).createQueryRunner();
          await runner.startTransaction();
          await work(runner.manager).catch(() => runner.rollbackTransaction());
          await runner.release();
        },
      ],
    ])('fails and records nothing with %s', async (_, transaction) => {
      expect((await startWith(transaction)).counts).toEqual(NOTHING);
    });

    it('is applied if it only reads there', async () => {
      let outer: EntityManager;
      const work = (nest: INestApplication, next: CallHandler) =>
        nest.get(DataSource).transaction((manager) => {
          outer = manager;
          return lastValueFrom(next.handle());
        });
      const app = await start({
        controllers: route(() => outer.query('select 1')),
        prepare: (nest) => nest.useGlobalInterceptors(interceptor((next) => defer(() => work(nest, next)))),
      });
      expect(await app.send()).toMatchObject({ status: 201 });
      expect(await app.counts()).toEqual(ONCE);
    });

    it('records nothing with outbox.transaction(), which it joins', async () => {
      expect(await startWith((nest, work) => nest.get(OutboxService).transaction(work))).toEqual({
        counts: NOTHING,
        lines: [],
      });
    });
  });
});
