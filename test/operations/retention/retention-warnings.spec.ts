import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ConfigurationError, InboxModule, PartitionService, RetentionService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { recordingListener } from '../../core/listeners/recording-listener.js';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { DAY_MS, logEvents, makeDay } from '../../support/partitioned-log.js';

const aggregateTypes = { phone: { deliveredForMs: 0 } };
let database: TestDatabase;
let app: OutboxApp | undefined;

beforeEach(async () => {
  database = await createMigratedDatabase();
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
  [{ deliveredForMs: null }, 'deliveredForMs" is null'],
  [{ deliveredForMs: null, aggregateTypes }, 'deliveredForMs" is null'],
  [{ aggregateTypes }, 'deliveredForMs" is missing'],
  [{ deliveredForMs: DAY_MS, aggregatTypes: {} }, 'aggregatTypes" is not an option'],
])('the retention %j', (retention, message) => {
  it('is refused by the application and by the command, and deletes nothing', async () => {
    await logEvents({ database } as never, { daysAgo: 31, delivered: 1 });
    await expect(startOutboxApp({ database, outbox: { retention: retention as never } })).rejects.toThrow(message);
    const { code, err } = await runWithConfig({ listeners: true, retention }, 'retention', 'run', '--yes');
    expect(err).toContain(message);
    expect(code).not.toBe(0);
    expect(await countEvents()).toBe(1);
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

it('a period of null drops no partition', async () => {
  app = await startOutboxApp({ database });
  await app.module.get(PartitionService).partition();
  await makeDay(app, 3);
  await logEvents(app, { daysAgo: 3, delivered: 2 });
  const enforced = app.module.get(RetentionService).enforce({ deliveredForMs: null as never, aggregateTypes });
  await expect(enforced).rejects.toThrow('"deliveredForMs" is null');
  const partitions = app.module.get(PartitionService);
  await expect(partitions.maintain({ deliveredForMs: null as never })).rejects.toThrow('"deliveredForMs" is null');
  await partitions.maintain({ deliveredForMs: undefined });
  expect(await countEvents()).toBe(2);
});

it('maintain() refuses a period of null', async () => {
  app = await startOutboxApp({ database });
  const maintaining = app.module.get(PartitionService).maintain({ deliveredForMs: null as never });
  await expect(maintaining).rejects.toThrow(ConfigurationError);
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
