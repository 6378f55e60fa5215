import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { getDataSourceToken } from '@nestjs/typeorm';
import {
  getOutboxToken,
  InboxAttempt,
  InboxModule,
  InboxRetentionService,
  type ListenerAttempt,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { ModuleHarness, outboxOptions } from '../../support/module-harness.js';
import { noted, OrderNoted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { MailClient, mailModule } from './mail-module.js';

const BACKLOG = 500;
/** How long a mail takes, so that shutdown finds work in progress. */
const WORK_MS = 20;
const SHUTDOWN_WORK_MS = 300;

const harness = new ModuleHarness();
afterEach(() => harness.end());

const emit = (outbox: OutboxService, count = 1): Promise<unknown> =>
  outbox.transaction(() => outbox.emit(Array.from({ length: count }, () => noted(randomUUID()))));

function listenerOf(
  work: (attempt: ListenerAttempt) => Promise<void>,
  options: OnOutboxEventOptions = {},
): new () => object {
  @Injectable()
  class Listener {
    @OnOutboxEvent('mail', OrderNoted, options)
    onNoted(@InboxAttempt() attempt: ListenerAttempt): Promise<void> {
      return work(attempt);
    }
  }
  return Listener;
}

describe('a module that closes its client at shutdown, during a backlog', () => {
  it.each([
    { title: 'with a global outbox', isGlobal: true, name: undefined },
    { title: 'with an outbox that is not global', isGlobal: false, name: undefined },
    { title: 'with a named DataSource', isGlobal: true, name: 'orders' },
  ])('does not cause any event to spend an attempt, $title', async ({ isGlobal, name }) => {
    const database = await harness.database();
    const dataSource = getDataSourceToken(name);
    const leased = (): Promise<unknown[]> =>
      database.query(`select from outbox_event_status where state = 'processing'`);
    const mail: MailClient = new MailClient(() =>
      eventually(async () => expect(mail.rejected > 0 || (await leased()).length === 0).toBe(true)),
    );
    const options: OutboxRootOptions = {
      destinations: { mail: { transport: new InProcessTransport() } },
      routes: [{ events: [OrderNoted], to: ['mail'] }],
    };
    const app = await harness.start({
      imports: [
        await harness.typeOrm(database, { name }),
        InboxModule.forRoot({ isGlobal, dataSource }),
        OutboxModule.forRoot({ ...options, isGlobal, dataSource }),
        mailModule(mail),
      ],
      providers: [listenerOf(() => wait(WORK_MS).then(() => mail.send()))],
    });
    await emit(app.get(getOutboxToken(OutboxService, dataSource)), BACKLOG);
    await eventually(() => expect(mail.sent).toBeGreaterThan(0));

    await harness.endApplications();

    expect(mail.rejected).toBe(0);
    expect(
      await database.query(`select distinct state, attempts from outbox_event_status where state <> 'done'`),
    ).toEqual([{ state: 'pending', attempts: 0 }]);
  });
});

it('the library stops before application modules in the shutdown order of both Nest 10 and later versions', async () => {
  const app = await harness.start({
    imports: [await harness.typeOrm(await harness.database()), OutboxModule.forRoot(outboxOptions())],
  });
  const modules = [...app.get(ModulesContainer).values()].sort((one, other) => one.distance - other.distance);
  expect([modules[0]?.name, modules.at(-1)?.name]).toEqual(['OutboxShutdownModule', 'OutboxShutdownNest10Module']);
});

describe('before other modules close', () => {
  const listenersWithTimeout = (publishTimeoutMs: number) => ({
    transport: new InProcessTransport(),
    publishTimeoutMs,
    maxAttempts: 1,
  });

  async function start(mail: MailClient, outbox: OutboxRootOptions, ...providers: (new () => object)[]) {
    const app = await startOutboxApp({
      outbox,
      imports: [mailModule(mail), InboxModule.forRoot({ retention: { everyMs: 100 } })],
      providers,
    });
    await emit(app.outbox);
    return app;
  }

  it('shutdown waits for a hook', async () => {
    const mail = new MailClient();
    const app = await start(mail, { hooks: { onDelivered: () => wait(SHUTDOWN_WORK_MS).then(() => mail.send()) } });
    await app.dispatcher.drain();
    await app.close();
    expect(mail.sent).toBe(1);
  });

  it('shutdown waits for a listener without a transaction that has exceeded its timeout', async () => {
    const mail = new MailClient();
    const timedOut = gate();
    const listener = listenerOf(
      async ({ signal }) => {
        if (!signal.aborted) await once(signal, 'abort');
        timedOut.open();
        await wait(SHUTDOWN_WORK_MS);
        mail.send();
      },
      { transaction: false },
    );
    // The work must end well before the hard limit, six times the timeout.
    const app = await start(mail, { listeners: listenersWithTimeout(1000) }, listener);
    await Promise.all([app.dispatcher.drain(), timedOut.opened.then(() => app.close())]);
    expect(mail.sent).toBe(1);
  });

  it('shutdown waits for a listener without a transaction that has exceeded its hard limit', async () => {
    const mail = new MailClient();
    const abandoned = gate();
    const work = async (): Promise<void> => {
      await abandoned.opened;
      await wait(SHUTDOWN_WORK_MS);
      mail.send();
    };
    const app = await start(mail, { listeners: listenersWithTimeout(50) }, listenerOf(work, { transaction: false }));
    await app.dispatcher.drain();
    abandoned.open();
    await app.close();
    expect(mail.sent).toBe(1);
  });

  it('shutdown gives up on a hook that never ends, and logs it', async () => {
    const warnings = captureLog('warn');
    const hooks = { onDelivered: () => gate().opened };
    const app = await start(new MailClient(), { hooks, dispatcher: { shutdownGraceMs: 0 } });
    await app.dispatcher.drain();
    await app.close();
    expect(warnings.filter((line) => line.includes('unfinished'))).toHaveLength(1);
  });

  it('shutdown aborts the retention runs of the outbox and the inbox', async () => {
    const signals: (AbortSignal | undefined)[] = [];
    let stopped: unknown[] = [];
    const mail = new MailClient(() => {
      stopped = signals.map((signal) => signal?.aborted);
    });
    const app = await start(mail, { retention: { deliveredForMs: 2_592_000_000, everyMs: 100 } });
    const enforce = vi.spyOn(app.module.get(RetentionService), 'enforce');
    const prune = vi.spyOn(app.module.get(InboxRetentionService), 'prune');
    await eventually(() => expect(enforce.mock.calls.length * prune.mock.calls.length).toBeGreaterThan(0));
    signals.push(enforce.mock.calls[0]?.[1], prune.mock.calls[0]?.[1]);
    await app.close();
    expect(stopped).toEqual([true, true]);
  });
});

it('a module can still emit and call drain() in its own onModuleDestroy', async () => {
  const memory = new MemoryTransport();
  const mail = new MailClient(async () => {
    await emit(app.outbox);
    await app.dispatcher.drain();
  });
  const app: OutboxApp = await startOutboxApp({ memory, imports: [mailModule(mail)] });
  await app.close();
  expect(memory.accepted).toHaveLength(1);
});
