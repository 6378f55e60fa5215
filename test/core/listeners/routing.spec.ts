import { LazyModuleLoader } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { type ListenerOptions, OutboxModule } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { ItemSold, Mail, routedTo, type Setup, Stock, sell, useApplications } from './listener-app.js';

const { start } = useApplications();
const automatic = (classes?: ListenerOptions['classes']) => ({
  listeners: { transport: new InProcessTransport(), maxAttempts: 2, classes },
});
const API_ONLY = { dispatcher: { enabled: false } };

describe('automatic listeners', () => {
  it.each([
    ['the shared settings', {}, 2],
    ['the settings of a destination with its name', routedTo(['stock']).destinations, 1],
  ])('each fail independently, with %s', async (_name, destinations, attempts) => {
    const app = await start({ outbox: { ...automatic(), destinations }, providers: [Stock, Mail] });
    app.get(Stock).work = () => Promise.reject(new Error('empty shelf'));
    await sell(app);
    expect((await drain(app, { retries: 'now' })).left).toMatchObject([{ destination: 'stock', attempts }]);
    expect(app.get(Mail).seen).toEqual(['lamp']);
  });

  it.each<[string, Setup]>([
    ['lists their classes', { outbox: { ...automatic([Stock, Mail]), ...API_ONLY } }],
    ['provides them', { outbox: { ...automatic('provided'), ...API_ONLY }, providers: [Stock, Mail] }],
  ])('receive, in separate workers, the events of an API-only process that %s', async (_name, api) => {
    await sell(await start(api));
    for (const listener of [Stock, Mail]) {
      const worker = await start({ outbox: automatic([Stock, Mail]), providers: [listener] });
      expect(await drain(worker)).toMatchObject({ delivered: 1, dead: 0 });
      expect(worker.get<Stock | Mail>(listener).seen).toEqual(['lamp']);
    }
  });

  it.each<[string, Setup, RegExp]>([
    ['the option is not set', { outbox: routedTo(['stock']), providers: [Stock, Mail] }, /Mail\.onSold.*no events/],
    [
      'an API-only process does not declare them',
      { outbox: { ...automatic(), ...API_ONLY } },
      /classes" to one list.*share that list between all processes\.$/,
    ],
    [
      'the list of classes omits a listener',
      { outbox: automatic([Stock]), providers: [Stock, Mail] },
      /Mail\.onSold.*listeners\.classes/,
    ],
    ['a listed class has no listener', { outbox: automatic([ItemSold]) }, /classes\[0\].*@OnOutboxEvent/],
    [
      'a factory provides a listener',
      { outbox: automatic(), providers: [{ provide: 'mail', useFactory: () => new Mail() }] },
      /Mail\.onSold.*useFactory/,
    ],
    [
      'an external destination has the same name',
      { outbox: { ...automatic(), destinations: { mail: { transport: new MemoryTransport() } } }, providers: [Mail] },
      /Mail\.onSold.*"mail"/,
    ],
    [
      'the transport cannot call them',
      { outbox: { listeners: { transport: new MemoryTransport() } } },
      /InProcessTransport/,
    ],
  ])('fail at startup when %s', async (_name, setup, message) => {
    await expect(start(setup)).rejects.toThrow(message);
  });
});

describe('OutboxModule.forFeature', () => {
  const feature = (to: string) => OutboxModule.forFeature({ routes: [{ events: [ItemSold], to: [to] }] });

  it('merges the routes of every feature', async () => {
    const { destinations } = routedTo(['stock', 'mail']);
    const app = await start({
      outbox: { destinations },
      imports: [feature('stock'), feature('mail')],
      providers: [Stock, Mail],
    });
    await sell(app);
    expect(await drain(app)).toMatchObject({ delivered: 2, left: [] });
  });

  it('rejects an unknown destination', async () => {
    await expect(start({ imports: [feature('stok')] })).rejects.toThrow(/forFeature.*"stok"/);
  });

  it('fails without OutboxModule.forRoot(), and in a module that is lazily loaded after startup', async () => {
    await expect(Test.createTestingModule({ imports: [feature('stock')] }).compile()).rejects.toThrow(/forRoot/);
    const app = await start({});
    await expect(app.get(LazyModuleLoader).load(() => feature('stock'))).rejects.toThrow(/after startup/);
  });
});
