import { randomUUID } from 'node:crypto';
import { Controller, type DynamicModule, Post } from '@nestjs/common';
import {
  enableInboxRoutes,
  Inbox,
  InboxModule,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { captureLog } from '../support/capture-log.js';
import { ModuleHarness, outboxOptions } from '../support/module-harness.js';
import { noted, OrderNoted } from '../support/outbox-app.js';

const KEY = Buffer.alloc(32, 1).toString('base64');
const secret = `whsec_${KEY}`;
const url = 'http://127.0.0.1/events';

const harness = new ModuleHarness();
let warnings: string[];
beforeEach(() => {
  warnings = captureLog('warn');
});
afterEach(() => harness.end());

const typeOrm = async () => harness.typeOrm(await harness.database());
const compile = async (...modules: DynamicModule[]) => harness.compile({ imports: [await typeOrm(), ...modules] });
const outbox = (options: object) => compile(OutboxModule.forRoot(outboxOptions(undefined, options)));
const inbox = (options: object) => compile(InboxModule.forRoot(options));
const events = [webhook('order.noted', OrderNoted, () => ({ tenant: 'acme', data: {} }))];
const webhooks = (options: object) =>
  compile(OutboxModule.forRoot({ listeners: true }), WebhooksModule.forRoot({ keys: [KEY], events, ...options }));

/** `ConfigService.get<boolean>()` returns the text of the variable. */
const untyped = (value: unknown): never => value as never;

describe('text in a boolean option', () => {
  it.each<[path: string, text: string, effect: unknown, create: (value: never) => unknown]>([
    ['dispatcher.enabled', 'false', true, (enabled) => outbox({ dispatcher: { enabled } })],
    ['dispatcher.wakeUp', '', false, (wakeUp) => outbox({ dispatcher: { wakeUp } })],
    ['preparedStatements', 'false', true, (preparedStatements) => outbox({ preparedStatements, listeners: true })],
    ['preparedStatements', '', false, (preparedStatements) => inbox({ preparedStatements })],
    ['listeners.externalEndpoints', 'true', false, (externalEndpoints) => outbox({ listeners: { externalEndpoints } })],
    ['isGlobal', 'false', true, (isGlobal) => OutboxModule.forRoot({ isGlobal })],
    ['isGlobal', '', false, (isGlobal) => InboxModule.forRootAsync({ isGlobal, useFactory: () => ({}) })],
    ['allowUnsigned', 'true', false, (allowUnsigned) => inbox({ allowUnsigned })],
    ['requireSignature', 'false', true, (requireSignature) => inbox({ secret, requireSignature })],
    ['requireSignature', '', 'unset', (requireSignature) => inbox({ secret, requireSignature })],
    ['requireSignature', 'true', 'unset', (requireSignature) => inbox({ allowUnsigned: true, requireSignature })],
    ['svixHeaders', 'true', false, (svixHeaders) => new HttpTransport({ url, svixHeaders })],
    ['allowHttp', 'true', false, (allowHttp) => webhooks({ allowHttp })],
    ['batch', 'true', false, (batch) => webhooks({ batch })],
    ['keepResult', 'false', true, (keepResult) => Inbox('mail', { keepResult })],
    ['ordered', 'false', true, (ordered) => OutboxEvent('sold', { aggregate: 'item', ordered })(class Sold {})],
    ['listeners', 'true', false, (listeners) => OutboxTestingModule.forRoot({ listeners })],
  ])('%s: %j gets one warning that it counts as %s, and a boolean gets none', async (path, text, effect, create) => {
    await create(untyped(false));
    expect(warnings).toEqual([]);
    await harness.end();
    await create(untyped(text));
    expect(warnings).toEqual([expect.stringContaining(`: "${path}" is not a boolean, and counts as ${effect}.`)]);
  });

  it('keeps its effect, and does not stop a start with strict checks', async () => {
    const drainWith = async (enabled: string) =>
      (await (await outbox({ dispatcher: { enabled }, startUpChecks: 'refuse' })).init()).get(OutboxDispatcher).drain();
    await expect(drainWith('false')).resolves.toMatchObject({ claimed: 0 });
    await harness.end();
    await expect(drainWith('')).rejects.toThrow('the dispatcher is disabled');
  });

  it('is reported once for all calls of emit()', async () => {
    const service = (await (await outbox({})).init()).get(OutboxService);
    for (const id of [randomUUID(), randomUUID()])
      await service.transaction(() => service.emit(noted(id), { moduleHeaders: untyped('') }));
    expect(warnings.filter((line) => line.startsWith('emit()'))).toEqual([
      expect.stringContaining('"moduleHeaders" is not a boolean, and counts as true.'),
    ]);
  });

  it('is not logged, because it can be a secret', async () => {
    await inbox({ secret, requireSignature: secret });
    expect(warnings).toEqual([expect.not.stringContaining(KEY)]);
  });

  it.each(['false', 'true', '', 0, {}])('ssrfGuard: %j is refused by its name', (value) => {
    expect(() => new HttpTransport({ url, ssrfGuard: untyped(value) })).toThrow('"ssrfGuard" must be true, false or');
  });

  it('ssrfGuard still takes a Set of addresses', () => {
    expect(() => new HttpTransport({ url, ssrfGuard: { allow: untyped(new Set(['127.0.0.1'])) } })).not.toThrow();
  });

  it.each([
    ['', 401],
    ['false', 401],
    [false, 201],
    [0, 201],
  ])('with a secret and requireSignature: %j, an unsigned request gets %i', async (value, status) => {
    @Controller()
    class Receiver {
      @Post()
      @Inbox('mail')
      receive(): string {
        return 'done';
      }
    }
    const imports = [await typeOrm(), InboxModule.forRoot({ secret, requireSignature: untyped(value) })];
    const app = (await harness.compile({ imports, controllers: [Receiver] })).createNestApplication();
    enableInboxRoutes(app);
    await app.listen(0, '127.0.0.1');
    const response = await fetch(await app.getUrl(), {
      method: 'POST',
      headers: { 'content-type': 'application/cloudevents+json' },
      body: JSON.stringify({ specversion: '1.0', id: '1', source: '/shop', type: 'sold', data: {} }),
    });
    await app.close();
    expect(response.status).toBe(status);
  });
});
