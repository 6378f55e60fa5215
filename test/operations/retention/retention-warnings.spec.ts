import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConfigurationError, InboxModule, PartitionService, RetentionService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { recordingListener } from '../../core/listeners/recording-listener.js';
import { captureLog } from '../../support/capture-log.js';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { DAY_MS, logEvents, makeDay, partitionOf, partitionsOf } from '../../support/partitioned-log.js';

const aggregateTypes = { phone: { deliveredForMs: 0 } };
let database: TestDatabase;
let app: OutboxApp | undefined;
let log: string[];
const warnings = () => log.filter((line) => /deliveredForMs|olderThanMs/.test(line));

beforeEach(async () => {
  database = await createMigratedDatabase();
  log = captureLog('warn');
});
afterEach(async () => {
  await app?.close();
  app = undefined;
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  await database.drop();
});

const countEvents = async () => (await database.query('select from outbox_event')).length;

function runWithConfig(outbox: object, ...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'outbox-retention-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  vi.stubGlobal('outboxOptions', outbox);
  const file = join(folder, 'config.mjs');
  writeFileSync(file, `export default { dataSource: { type: 'postgres' }, outbox: outboxOptions };`);
  return outboxHere([...args, '--config', file, '--url', database.url]);
}

describe.each([
  [{ deliveredForMs: null }, 'is null, so delivered events are deleted after 30 days', 1],
  [{ deliveredForMs: null, aggregateTypes }, 'is null, so delivered events are kept forever', 2],
  [{ aggregateTypes }, 'is missing, so delivered events are kept forever', 2],
])('the retention %j', (retention, warning, kept) => {
  beforeEach(async () => {
    for (const daysAgo of [29, 31]) await logEvents({ database } as never, { daysAgo, delivered: 1 });
  });

  it('states the period in effect once at startup', async () => {
    app = await startOutboxApp({ database, outbox: { retention: { ...retention, everyMs: 100 } as never } });
    const runs = vi.spyOn(app.module.get(RetentionService), 'enforce');
    await eventually(() => expect(runs.mock.calls.length).toBeGreaterThan(1));
    await eventually(async () => expect(await countEvents()).toBe(kept));
    expect(warnings()).toEqual([expect.stringContaining(warning)]);
  });

  it('states it in the command, unless --older-than replaces it', async () => {
    const run = (...flags: string[]) =>
      runWithConfig({ listeners: true, retention }, 'retention', 'run', '--yes', ...flags);
    expect(await run()).toMatchObject({ code: 0, err: expect.stringContaining(warning) });
    expect(await countEvents()).toBe(kept);
    expect(await run('--older-than', '40d')).toMatchObject({ code: 0, err: '' });
  });
});

it('a method refuses an unset period and deletes nothing, but accepts zero', async () => {
  app = await startOutboxApp({ database });
  await logEvents(app, { daysAgo: 3, delivered: 2 });
  const retention = app.module.get(RetentionService);
  for (const unset of [undefined, null] as never[]) {
    await expect(retention.enforce({ deliveredForMs: unset })).rejects.toThrow(ConfigurationError);
    await expect(retention.prune({ olderThanMs: unset })).rejects.toThrow(ConfigurationError);
  }
  await expect(retention.prune({ deliveredForMs: 30 * DAY_MS } as never)).rejects.toThrow('"olderThanMs" is missing');
  await retention.enforce({ deliveredForMs: Infinity });
  expect(await countEvents()).toBe(2);
  expect(await retention.enforce({ deliveredForMs: 0 })).toMatchObject({ events: 2 });
});

it('a method that receives an unset period beside aggregateTypes states the period in effect', async () => {
  app = await startOutboxApp({ database });
  await app.module.get(RetentionService).prune({ aggregateTypes } as never);
  await app.module.get(RetentionService).enforce({ deliveredForMs: null as never, aggregateTypes });
  expect(warnings()).toEqual([
    expect.stringContaining('"olderThanMs" is missing, so delivered events are kept forever'),
    expect.stringContaining('"deliveredForMs" is null, so delivered events are kept forever'),
  ]);
});

it('a period of null drops no partition', async () => {
  app = await startOutboxApp({ database });
  await app.module.get(PartitionService).partition();
  await makeDay(app, 3);
  await logEvents(app, { daysAgo: 3, delivered: 2 });
  await app.module.get(RetentionService).enforce({ deliveredForMs: null as never, aggregateTypes });
  expect(await countEvents()).toBe(2);
  const partitions = app.module.get(PartitionService);
  await expect(partitions.maintain({ deliveredForMs: null as never })).rejects.toThrow('"deliveredForMs" is null');
  await partitions.maintain({ deliveredForMs: undefined });
  expect(await countEvents()).toBe(2);
});

it('maintain() accepts null without partitions, and otherwise creates the coming ones before it refuses', async () => {
  app = await startOutboxApp({ database });
  const partitions = app.module.get(PartitionService);
  const options = { aheadDays: 20, deliveredForMs: null as never };
  expect(await partitions.maintain(options)).toMatchObject({ isPartitioned: false });
  await partitions.partition();
  await expect(partitions.maintain(options)).rejects.toThrow(ConfigurationError);
  expect(await partitionsOf(app)).toContain(partitionOf(-15));
});

it('enforce() reads a policy whose settings are getters of a class', async () => {
  class Policy {
    get deliveredForMs() {
      return 30 * DAY_MS;
    }
    get aheadDays() {
      return 30;
    }
  }
  app = await startOutboxApp({ database });
  await app.module.get(PartitionService).partition();
  await app.module.get(RetentionService).enforce(new Policy());
  const partitions = await database.query(`select from pg_inherits where inhparent = 'outbox_event'::regclass`);
  expect(partitions.length).toBeGreaterThan(20);
  expect(warnings()).toEqual([]);
});

it.each([
  ['OutboxModule', () => ({ outbox: { retention: null as never } })],
  ['InboxModule', () => ({ imports: [InboxModule.forRoot({ migrate: 'auto', retention: null as never })] })],
])('%s reports retention: null as a ConfigurationError', async (_, options) => {
  const started = (async () => startOutboxApp({ database, ...options() }))();
  await expect(started).rejects.toThrow(ConfigurationError);
  await expect(started).rejects.toThrow('"retention" is null');
});

it.each([
  ['Item', expect.stringMatching(/^Warning: .* names "Item", but no event class .* Known: "item"\..*\n$/)],
  ['item', ''],
])('the command checks the aggregate type %s against listeners.classes', async (type, err) => {
  const outbox = {
    listeners: { classes: [recordingListener('mail').provider] },
    retention: { deliveredForMs: Infinity, aggregateTypes: { [type]: { deliveredForMs: 0 } } },
  };
  expect(await runWithConfig(outbox, 'retention', 'run', '--yes')).toMatchObject({ code: 0, err });
});

it('doctor does not take listeners: true for a configuration without destinations', async () => {
  const { out } = await runWithConfig({ listeners: true, retention: { deliveredForMs: 7 * DAY_MS } }, 'doctor');
  expect(out).toMatch(/ok +lease +each lease exceeds its publish timeout/);
  expect(out).toMatch(/ok +retention +delivered events are kept for 7 days/);
  expect(out).toMatch(/ok +served destinations +listeners are not checked/);
});
