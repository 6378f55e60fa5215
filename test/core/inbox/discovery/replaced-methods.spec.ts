import { setImmediate } from 'node:timers/promises';
import { Controller, Post, Scope, type Type } from '@nestjs/common';
import { ModuleRef, NestFactory } from '@nestjs/core';
import { EventPattern } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { Inbox } from 'nestjs-transactional-outbox';
import { OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../../../support/capture-log.js';
import { orderPlaced, PLATFORMS } from '../inbox-app.js';
import { calls, handler, type Program, usePrograms } from './handler-app.js';

const start = usePrograms();
const REFUSAL = /^Billing\.take would get .* without verification/;
const UNSIGNED = { secret: null, headers: { 'content-type': 'application/json' } };
const route = () => handler('Billing', [Post('events'), Inbox('billing')]);

type Replace = (target: { take(): void }) => void;
const wrap: Replace = (target) => {
  const { take } = target;
  target.take = () => take.call(target);
};
const bind: Replace = (target) => {
  target.take = target.take.bind(target);
};

/** A global module that replaces the method of a controller in one of its hooks. */
function replacedIn(hook: string, replace: Replace, controller: Type = route()): Program {
  class Metrics {
    constructor(modules: ModuleRef) {
      Object.assign(this, { [hook]: () => replace(modules.get(controller, { strict: false })) });
    }
  }
  Reflect.defineMetadata('design:paramtypes', [ModuleRef], Metrics);
  return { controllers: [controller], imports: [{ module: Metrics, global: true }] };
}

const EARLY: Record<string, () => Program> = {
  'in the constructor, through an alias': () => {
    class Billing extends route() {
      constructor() {
        super();
        [this as never].forEach(wrap);
      }
    }
    return { controllers: [Billing] };
  },
  'before the application starts': () => {
    const controller = route();
    return { controllers: [controller], prepare: (app) => wrap(app.get(controller)) };
  },
  "in a module's configure()": () => replacedIn('configure', wrap),
};

/** The startup cannot see these. */
const LATE: Record<string, () => Program> = {
  'by a request-scoped controller': () => {
    @Controller({ scope: Scope.REQUEST })
    class Billing extends route() {
      constructor() {
        super();
        bind(this as never);
      }
    }
    return { controllers: [Billing] };
  },
  'by a proxy around a request-scoped controller': () => {
    @Controller({ scope: Scope.REQUEST })
    class Billing extends route() {
      constructor() {
        super();
        // biome-ignore lint/correctness/noConstructorReturn: tracing wrappers do this.
        return new Proxy(this, { get: (self, key) => (key === 'take' ? () => self.take() : Reflect.get(self, key)) });
      }
    }
    return { controllers: [Billing] };
  },
  "after an await in a module's configure()": () =>
    replacedIn('configure', async (target) => {
      await setImmediate();
      wrap(target);
    }),
};

describe.each(PLATFORMS)('on %s, a route whose method is replaced on the instance', (platform) => {
  it.each(Object.entries(EARLY))('%s is refused', async (_, program) => {
    await expect(start({ platform, ...program() })).rejects.toThrow(REFUSAL);
  });

  it.each(Object.entries(LATE))('%s runs for no request', async (_, program) => {
    const { errors, deliver } = await start({ platform, ...program() });
    expect(await deliver(orderPlaced(), UNSIGNED)).toMatchObject({ status: 500 });
    expect(calls).toEqual([]);
    expect(errors.join()).toContain('Do not bind the method');
  });

  it.each(['DEFAULT', 'REQUEST'] as const)('leaves a bound ordinary route alone in the scope %s', async (scope) => {
    @Controller({ scope: Scope[scope] })
    class Billing extends route() {
      constructor() {
        super();
        this.pay = this.pay.bind(this);
      }

      @Post('pay')
      pay() {
        return 'paid';
      }
    }
    const { post } = await start({ platform, controllers: [Billing] });
    expect(await post('/pay', '{}', UNSIGNED.headers)).toMatchObject({ status: 201, text: 'paid' });
    expect(await post('/events', '{}', UNSIGNED.headers)).toMatchObject({ status: 401 });
  });

  it('in onModuleInit() keeps its guard, and is not reported', async () => {
    const program = replacedIn('onModuleInit', bind);
    // The hooks of this module must run before those of the inbox.
    const { errors, deliver } = await start({ platform, ...program, inbox: { isGlobal: false } as never });
    expect(await deliver(orderPlaced(), UNSIGNED)).toMatchObject({ status: 401 });
    expect(errors).toEqual([]);
  });
});

it('an open route is refused with OutboxTestingModule too', async () => {
  const controller = route();
  const module = await Test.createTestingModule({
    imports: [OutboxTestingModule],
    controllers: [controller],
  }).compile();
  const app = module.createNestApplication();
  onTestFinished(() => app.close());
  wrap(app.get(controller));
  await expect(app.init()).rejects.toThrow(REFUSAL);
});

it("the check adds no warning to Nest's preview mode", async () => {
  const app = await NestFactory.create(OutboxTestingModule, { preview: true, logger: false });
  onTestFinished(() => app.close());
  const warnings = captureLog('warn');
  await app.init();
  expect(warnings).toEqual([]);
});

describe('a broker handler whose method is replaced in onModuleInit()', () => {
  const program = () =>
    replacedIn('onModuleInit', wrap, handler('Billing', [EventPattern<string[]>(['a', 'b']), Inbox('billing')]));

  it('is not reported if its server was connected earlier', async () => {
    const { errors } = await start({ ...program(), prepare: (app) => app.connectMicroservice({}) });
    expect(errors).toEqual([]);
  });

  it('is refused if its server is connected later', async () => {
    const { app } = await start(program());
    expect(() => app.connectMicroservice({})).toThrow(REFUSAL);
  });
});
