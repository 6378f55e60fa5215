import { randomUUID } from 'node:crypto';
import type { DynamicModule } from '@nestjs/common';
import { EmitsEvent, Inbox, InboxModule, OutboxEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { OutboxTestingModule, RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { afterEach, describe, expect, it } from 'vitest';
import { ModuleHarness, outboxOptions } from '../support/module-harness.js';
import { noted, OrderNoted } from '../support/outbox-app.js';

const KEY = Buffer.alloc(32, 1).toString('base64');
const secret = `whsec_${KEY}`;
const url = 'http://127.0.0.1/events';

const harness = new ModuleHarness();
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
  it.each<[path: string, text: string, create: (value: never) => unknown]>([
    ['dispatcher.enabled', 'false', (enabled) => outbox({ dispatcher: { enabled } })],
    ['dispatcher.wakeUp', '', (wakeUp) => outbox({ dispatcher: { wakeUp } })],
    ['preparedStatements', 'false', (preparedStatements) => outbox({ preparedStatements, listeners: true })],
    ['preparedStatements', '', (preparedStatements) => inbox({ preparedStatements })],
    ['listeners.externalEndpoints', 'true', (externalEndpoints) => outbox({ listeners: { externalEndpoints } })],
    ['isGlobal', 'false', (isGlobal) => OutboxModule.forRoot({ isGlobal })],
    ['isGlobal', '', (isGlobal) => InboxModule.forRootAsync({ isGlobal, useFactory: () => ({}) })],
    ['allowUnsigned', 'true', (allowUnsigned) => inbox({ allowUnsigned })],
    ['requireSignature', 'false', (requireSignature) => inbox({ secret, requireSignature })],
    ['requireSignature', '', (requireSignature) => inbox({ secret, requireSignature })],
    ['requireSignature', 'true', (requireSignature) => inbox({ allowUnsigned: true, requireSignature })],
    ['svixHeaders', 'true', (svixHeaders) => new HttpTransport({ url, svixHeaders, requireInbox: false })],
    ['allowHttp', 'true', (allowHttp) => webhooks({ allowHttp })],
    ['batch', 'true', (batch) => webhooks({ batch })],
    ['keepResult', 'false', (keepResult) => Inbox('mail', { keepResult })],
    ['ordered', 'false', (ordered) => OutboxEvent('sold', { aggregate: 'item', ordered })(class Sold {})],
    ['listeners', 'true', (listeners) => OutboxTestingModule.forRoot({ listeners })],
  ])('%s: %j is refused, and a boolean is accepted', async (path, text, create) => {
    await create(untyped(false));
    await harness.end();
    await expect(async () => create(untyped(text))).rejects.toThrow(`: "${path}" must be true or false.`);
  });

  it('is refused by emit()', async () => {
    const service = (await (await outbox({})).init()).get(OutboxService);
    const emit = () => service.emit(noted(randomUUID()), { moduleHeaders: untyped('') });
    await expect(service.transaction(emit)).rejects.toThrow('"moduleHeaders" must be true or false.');
  });

  it('is refused if a function of @EmitsEvent returns it', async () => {
    class Orders {
      @EmitsEvent(OrderNoted, () => noted(randomUUID()), { moduleHeaders: (result: boolean) => result })
      async note(moduleHeaders: boolean): Promise<boolean> {
        return moduleHeaders;
      }
    }
    const orders = new Orders();
    new RecordingOutbox().attach(orders);
    expect(await orders.note(false)).toBe(false);
    await expect(orders.note(untyped('false'))).rejects.toThrow('"moduleHeaders" must be true or false.');
  });

  it('is not shown, because it can be a secret', async () => {
    await expect(inbox({ secret, requireSignature: secret })).rejects.toMatchObject({
      message: expect.not.stringContaining(KEY),
    });
  });

  it.each(['false', 'true', '', 0, {}])('ssrfGuard: %j is refused by its name', (value) => {
    expect(() => new HttpTransport({ url, ssrfGuard: untyped(value), requireInbox: false })).toThrow(
      '"ssrfGuard" must be true, false or',
    );
  });

  it('ssrfGuard still takes a Set of addresses', () => {
    expect(
      () => new HttpTransport({ url, ssrfGuard: { allow: untyped(new Set(['127.0.0.1'])) }, requireInbox: false }),
    ).not.toThrow();
  });
});

it.each<[message: string, create: () => unknown]>([
  ['"dispatcher" must be an object', () => compile(OutboxModule.forRoot({ dispatcher: untyped(false) }))],
  ['"retention" must be an object', () => inbox({ retention: false })],
  ['"dispatcher.enabled" must be true or false', () => outbox({ dispatcher: { enabled: null } })],
  ['"dedupeWindowMs" is null', () => inbox({ dedupeWindowMs: null })],
  ['"timeoutMs" is null', () => new HttpTransport({ url, timeoutMs: untyped(null), requireInbox: false })],
  [
    '"destinations.mail" must be a function',
    () =>
      compile(OutboxModule.forRoot({}), OutboxModule.forFeature({ routes: [], destinations: { mail: untyped({}) } })),
  ],
  [
    '"allowHttp" is not an option',
    () => WebhooksModule.forRootAsync(untyped({ events, allowHttp: true, useFactory: () => ({}) })),
  ],
])('a value that would be ignored or misread is refused: %s', async (message, create) => {
  await expect(async () => create()).rejects.toThrow(message);
});
