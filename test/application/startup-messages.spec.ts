import { randomUUID } from 'node:crypto';
import { ModulesContainer } from '@nestjs/core';
import { type DispatcherOptions, InboxModule, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { clearOutbox, drain } from 'nestjs-transactional-outbox/testing';
import { afterEach, describe, expect, it } from 'vitest';
import { Mail, Stock } from '../core/listeners/listener-app.js';
import { captureLog } from '../support/capture-log.js';
import { RARELY } from '../support/cron.js';
import { ModuleHarness, outboxOptions } from '../support/module-harness.js';
import { noted } from '../support/outbox-app.js';

const harness = new ModuleHarness();
afterEach(() => harness.end());

describe('the log at startup', () => {
  it.each<[DispatcherOptions, string[]]>([
    [{ schedule: undefined }, ['dispatcher started schedule="loop" destinations="memory, mail"']],
    [{ schedule: RARELY }, [`dispatcher started schedule="${RARELY}" destinations="memory, mail"`]],
    [
      { schedule: false },
      ['dispatcher started schedule="none, call drain() or dispatchOnce()" destinations="memory, mail"'],
    ],
    [{ enabled: false }, []],
  ])('says what this process dispatches with %j', async (dispatcher, expected) => {
    const lines = captureLog('log');
    const options = outboxOptions(new MemoryTransport(), { dispatcher });
    await harness.start({
      imports: [
        await harness.typeOrm(await harness.database()),
        OutboxModule.forRoot({ ...options, listeners: { classes: [Mail, Stock] } }),
      ],
      providers: [Mail],
    });
    expect(lines.filter((line) => line.startsWith('dispatcher'))).toEqual(expected);
  });

  it('lists no module whose name suggests a crash', async () => {
    const app = await harness.start({
      imports: [await harness.typeOrm(await harness.database()), InboxModule.forRoot({ allowUnsigned: true })],
    });
    const names = [...app.get(ModulesContainer).values()].map(({ name }) => name);
    expect(names).toContain('InboxModule');
    expect(names.filter((name) => /crash/i.test(name))).toEqual([]);
  });
});

it('a test that omits init() is told to call it, and then works', async () => {
  const app = await harness.compile({
    imports: [await harness.typeOrm(await harness.emptyDatabase()), OutboxModule.forRoot(outboxOptions())],
  });
  const outbox = app.get(OutboxService);
  const emit = () => outbox.transaction(() => outbox.emit(noted(randomUUID())));
  for (const call of [emit, () => drain(app), () => clearOutbox(app)]) await expect(call()).rejects.toThrow('init()');

  await app.init();
  await emit();
  expect(await drain(app)).toMatchObject({ delivered: 1 });
});
