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
const REFUSAL = {
  code: 2,
  out: '',
  err: expect.stringMatching(/"retention.aggregateTypes".*--config.*Nothing was changed/),
};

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

function emitRequest() {
  return app.outbox.transaction(async () => {
    const [id] = await app.outbox.emit(changed('42'));
    await app.outbox.emit(step('o', 1), { headers: { 'causation-id': String(id) } });
  });
}

const run = (args: string[]) => outboxHere(args, { cwd, env: { DATABASE_URL: app.database.url } });
const connection = () => JSON.stringify({ type: 'postgres', url: app.database.url });

it.each(['--yes', '--dry-run'])(
  '--include-caused with %s is refused without the options of the outbox',
  async (flag) => {
    await emitRequest();
    expect(await run([...ERASE, flag])).toEqual(REFUSAL);
    expect(await app.database.query('select from outbox_event')).toHaveLength(2);
  },
);

it.each(['dataSource', '{ dataSource }'])('a configuration that exports only %s is refused too', async (exported) => {
  await emitRequest();
  writeFileSync(
    join(cwd, 'data-source.cjs'),
    `const { DataSource } = require(${JSON.stringify(join(ROOT, 'node_modules/typeorm'))});
    const dataSource = new DataSource(${connection()});
    module.exports = ${exported};`,
  );
  expect(await run([...ERASE, '--yes', '--config', 'data-source.cjs'])).toEqual(REFUSAL);
});

it('options that have no retention are enough', async () => {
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
