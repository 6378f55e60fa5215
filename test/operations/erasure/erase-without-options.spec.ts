import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { sectionOf } from '../../docs/load-example.js';
import { ROOT } from '../../docs/pages.js';
import { type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { CustomerChanged, changed } from './people.js';

const ERASE = 'erase --aggregate-type customer --aggregate-id 42 --include-caused --reason asked'.split(' ');
const WARNING = /would drop 1 waiting delivery of caused events \(1 for memory\).*"retention.aggregateTypes".*--config/;

let app: OutboxApp;
let cwd: string;
beforeEach(async () => {
  app = await startOutboxApp({ events: [CustomerChanged] });
  cwd = mkdtempSync(join(tmpdir(), 'outbox-erase-'));
  return async () => {
    rmSync(cwd, { recursive: true });
    await app.close();
  };
});

function emitRequest(options = {}) {
  return app.outbox.transaction(async () => {
    const [id] = await app.outbox.emit(changed('42'));
    await app.outbox.emit(step('o', 1), { ...options, headers: { 'causation-id': String(id) } });
  });
}

const run = (args: string[], operator = {}) =>
  outboxHere(args, { cwd, env: { DATABASE_URL: app.database.url }, ...operator });
const connection = () => JSON.stringify({ type: 'postgres', url: app.database.url });

it.each(['pending', 'scheduled', 'dead'])('the preview warns about a %s caused event', async (state) => {
  await emitRequest(state === 'scheduled' ? { delayMs: 3_600_000 } : {});
  if (state === 'dead') await app.database.query('update outbox_delivery set status = 1');
  expect(await run([...ERASE, '--dry-run'])).toEqual({
    code: 0,
    out: expect.stringContaining('even those that "retention.aggregateTypes" would keep'),
    err: expect.stringMatching(WARNING),
  });
});

it('the question warns too', async () => {
  await emitRequest();
  const { err } = await run(ERASE, { answers: false });
  expect(err).toMatch(WARNING);
  expect(err).toContain('"retention.aggregateTypes" would keep. Continue?');
});

it('with --json and --yes, standard error has the warning and the document has no new key', async () => {
  await emitRequest();
  const preview = await run([...ERASE, '--json', '--dry-run']);
  expect(preview.err).toMatch(WARNING);
  expect(Object.keys(JSON.parse(preview.out)).join()).toBe(
    'dryRun,aggregateType,aggregateId,sides,outbox,inbox,waiting',
  );
  const { code, out, err } = await run([...ERASE, '--json', '--yes']);
  expect(err).toMatch(/dropped 1 waiting delivery of caused events.*"retention.aggregateTypes".*--config/);
  expect([code, Object.keys(JSON.parse(out))]).toEqual([0, ['outbox', 'inbox', 'waiting']]);
});

it('a request that arrives during the question is reported', async () => {
  expect((await run(ERASE, { answers: true, whileAsking: emitRequest })).err).toContain('dropped 1 waiting delivery');
});

it.each(['dataSource', '{ dataSource }'])('a configuration that exports only %s gets the warning', async (exported) => {
  await emitRequest();
  writeFileSync(
    join(cwd, 'data-source.cjs'),
    `const { DataSource } = require(${JSON.stringify(join(ROOT, 'node_modules/typeorm'))});
    const dataSource = new DataSource(${connection()});
    module.exports = ${exported};`,
  );
  expect((await run([...ERASE, '--dry-run', '--config', 'data-source.cjs'])).err).toMatch(WARNING);
});

it('there is no warning if only the events of the aggregate itself wait', async () => {
  await emitRequest();
  await app.dispatcher.drain();
  await app.outbox.transaction(() => app.outbox.emit(changed('42')));
  expect(await run([...ERASE, '--yes'])).toEqual({ code: 0, out: expect.stringContaining('1 for memory'), err: '' });
});

it('there is no warning with options that have no retention', async () => {
  await emitRequest();
  const config = `module.exports = { dataSource: ${connection()}, outbox: { listeners: true } }`;
  writeFileSync(join(cwd, 'outbox.config.cjs'), config);
  expect(await run([...ERASE, '--yes'])).toEqual({ code: 0, out: expect.stringContaining('2 for memory'), err: '' });
});

const SECTION = sectionOf('operations/personal-data.md', 'Erase an aggregate');
const wordsOf = (pattern: RegExp) => pattern.exec(SECTION)?.[1]?.match(/'.*'|\S+/g) ?? [];
const DOCUMENTED = [...wordsOf(/^npx outbox (.*) --dry-run$/m), '--yes'];

async function expectOnlyRequestAfter(args: string[]) {
  expect(await run(args)).toMatchObject({ code: 0, err: '' });
  await app.dispatcher.drain();
  expect(app.memory.accepted.map(({ envelope }) => envelope.type)).toEqual(['order.step']);
}

it("the manual's command leaves the request with only DATABASE_URL", async () => {
  await emitRequest();
  await expectOnlyRequestAfter(DOCUMENTED);
});

it("the manual's flags for caused events fail without the configuration, and leave the request with it", async () => {
  await emitRequest();
  const args = [...DOCUMENTED, ...wordsOf(/add `(--include-caused .*?)`/)];
  expect(await run(args)).toMatchObject({ code: 2 });
  writeFileSync(
    join(cwd, 'outbox.config.mjs'),
    `const retention = { deliveredForMs: Infinity, aggregateTypes: { order: { deliveredForMs: 0 } } };
    export default { dataSource: ${connection()}, outbox: { listeners: true, retention } };`,
  );
  await expectOnlyRequestAfter(args);
});
