import { Global, Module, type ModuleMetadata, type Provider } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { Transport } from '@nestjs/microservices';
import { ScheduleModule, SchedulerRegistry } from '@nestjs/schedule';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxDispatcher, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { cronJobOf, RARELY } from '../../../support/cron.js';
import { NO_RETRY } from '../../../support/database.js';
import { gate } from '../../../support/gate.js';
import { ItemSold, sell, useApplications } from '../../listeners/listener-app.js';
import { recordingListener } from '../../listeners/recording-listener.js';

const { start, logs } = useApplications();
const LOOP = { listeners: true, dispatcher: { pollIntervalMs: 20 } };
const EARLY = 'Delivery starts although';
const logged = (text: string): string[] => logs.filter((line) => line.includes(text));

afterEach(() => void vi.restoreAllMocks());

function atBootstrap(hook: (get: ModuleRef['get']) => unknown): Provider {
  return {
    provide: 'hook',
    useFactory: (modules: ModuleRef) => ({
      onApplicationBootstrap: () => hook((token: never) => modules.get(token, { strict: false })),
    }),
    inject: [ModuleRef],
  };
}

function inGlobalModule(provider: Provider): ModuleMetadata {
  @Global()
  @Module({ providers: [provider] })
  class Templates {}
  return { imports: [Templates] };
}

/** Leaves events for the listener `mail`, as a restart does. */
async function leaveEvents(count: number): Promise<void> {
  const app = await start({ outbox: { listeners: true }, providers: [recordingListener('mail').provider] });
  await sell(app, count);
  await app.close();
}

function emit(outbox: OutboxService): Promise<unknown> {
  return outbox.transaction(() => outbox.emit(Object.assign(new ItemSold(), { sku: 'lamp' })));
}

it.each<[string, (provider: Provider) => ModuleMetadata]>([
  ['the root module', (provider) => ({ providers: [provider] })],
  ['a global module', inGlobalModule],
])('waiting events are delivered after a bootstrap hook of %s', async (_, place) => {
  await leaveEvents(50);
  const mail = recordingListener('mail');
  let callsDuringHook: number | undefined;
  const { imports, providers = [] } = place(
    atBootstrap(async (get) => {
      await get(DataSource).query('select pg_sleep(0.5)');
      callsDuringHook = mail.calls.length;
    }),
  );
  await start({ outbox: LOOP, imports, providers: [mail.provider, ...providers] });
  await expect.poll(() => mail.calls).toHaveLength(50);
  expect([callsDuringHook, logged(EARLY)]).toEqual([0, []]);
});

it('a cron tick during a bootstrap hook is made up for after it', async () => {
  await leaveEvents(1);
  const mail = recordingListener('mail');
  let callsDuringHook: number | undefined;
  const hook = atBootstrap(async (get) => {
    await get(SchedulerRegistry).getCronJob('outbox-dispatcher').fireOnTick();
    await get(DataSource).query('select pg_sleep(0.5)');
    callsDuringHook = mail.calls.length;
  });
  const outbox = { listeners: true, dispatcher: { schedule: RARELY } };
  await start({ outbox, imports: [ScheduleModule.forRoot()], providers: [mail.provider, hook] });
  await expect.poll(() => mail.calls).toHaveLength(1);
  expect(callsDuringHook).toBe(0);
});

describe('a bootstrap hook does not hang', () => {
  it('if it drains', async () => {
    await leaveEvents(1);
    const mail = recordingListener('mail');
    await start({ outbox: LOOP, providers: [mail.provider, atBootstrap((get) => get(OutboxDispatcher).drain())] });
    expect([mail.calls.length, logged(EARLY)]).toEqual([1, []]);
  });

  it('if it waits for the delivery of its own event', async () => {
    const mail = recordingListener('mail');
    const { opened, open } = gate();
    mail.work = open;
    const hook = atBootstrap((get) => emit(get(OutboxService)).then(() => opened));
    await start({ outbox: LOOP, providers: [mail.provider, hook] });
    expect([logged(EARLY).length, logged('dispatcher started').length]).toEqual([1, 1]);
  });

  it('if it waits for an event of another process', async () => {
    await leaveEvents(1);
    const mail = recordingListener('mail');
    const { opened, open } = gate();
    mail.work = open;
    const timers = vi.spyOn(globalThis, 'setTimeout');
    const hook = atBootstrap(() => {
      const [afterOneMinute] = timers.mock.calls.findLast(([{ name }]) => name === 'onOverdue') ?? [];
      afterOneMinute?.();
      return opened;
    });
    await start({ outbox: LOOP, providers: [mail.provider, hook] });
    expect(logged(EARLY)).toHaveLength(1);
  });
});

it('a hybrid application without init() is told to call it, and then delivers', async () => {
  const { url } = Object((await start({})).get(DataSource).options);
  const mail = recordingListener('mail');
  const log = (line: string): void => void logs.push(line);
  const module = await Test.createTestingModule({
    imports: [TypeOrmModule.forRoot({ type: 'postgres', url, ...NO_RETRY }), OutboxModule.forRoot(LOOP)],
    providers: [mail.provider],
  })
    .setLogger({ log, warn: log, error: log })
    .compile();
  const app = module.createNestApplication();
  onTestFinished(() => app.close());
  app.connectMicroservice({ transport: Transport.TCP, options: { host: '127.0.0.1', port: 0 } });
  await app.startAllMicroservices();
  await emit(app.get(OutboxService));
  await expect.poll(() => logged('add `await app.init()`'), { timeout: 40_000 }).toHaveLength(1);
  await app.init();
  await expect.poll(() => mail.calls).toHaveLength(1);
  await app.close();
});

it('a cron tick whose time passes while it is computed still fires, and the job goes on', async () => {
  await leaveEvents(1);
  const mail = recordingListener('mail');
  const outbox = { listeners: true, dispatcher: { schedule: RARELY } };
  const job = cronJobOf(await start({ outbox, imports: [ScheduleModule.forRoot()], providers: [mail.provider] }));
  await job.stop();
  const passed = { toMillis: () => Date.now() - 1000 };
  vi.spyOn(job.cronTime, 'sendAt').mockReturnValueOnce(passed as never);
  job.start();
  await expect.poll(() => mail.calls).toHaveLength(1);
  expect(job.isActive).toBe(true);
});
